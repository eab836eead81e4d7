// The lines of a demo's periods, with the base flows and flags that the chain has since forgotten.
import { present } from '../../../core/src/assert.js';
import type { Caller } from '../../../client/src/agent/news.js';
import { pagesOf } from '../../../operator/src/connection/allPages.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';

/** With all its lines. */
export type PeriodLines = ResultOf<'market_lines'>;

/** Periods that are remembered: more than a day has. */
const KEPT = 400n;

export class LineHistory {
  readonly #market: string;
  readonly #onLines: (lines: PeriodLines) => void;
  readonly #seen = new Map<bigint, PeriodLines>();

  constructor(market: string, onLines: (lines: PeriodLines) => void) {
    this.#market = market;
    this.#onLines = onLines;
  }

  async fetch(node: Caller, period: bigint): Promise<PeriodLines> {
    const asked = { market: this.#market, period: String(period) };
    const pages = await pagesOf((more) => node.call('market_lines', { ...asked, ...more }));
    const before = this.#seen.get(period)?.lines;
    const lines = pages
      .flatMap((page) => page.lines)
      .map((line, i) => ({
        ...line,
        baseWh: line.baseWh ?? before?.[i]?.baseWh ?? null,
        flags: line.flags.length > 0 ? line.flags : (before?.[i]?.flags ?? []),
      }));
    const whole = { ...present(pages[0], 'a first page'), lines };
    this.#seen.set(period, whole).delete(period - KEPT);
    this.#onLines(whole);
    return whole;
  }
}

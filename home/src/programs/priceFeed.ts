// Records the result of every delivery period of a market, in order, also of those that passed
// while the home was off. A node reports them as it does to any household.
import { z } from 'zod';
import { largest, least } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MY_MAX_EVENTS } from '../../../core/src/programLimits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { goneBy } from '../../../state/src/boundary/timing.js';
import type { ChainClock } from '../../../client/src/agent/clock.js';
import { hasResult } from '../../../client/src/agent/outcome.js';
import type { Nodes } from '../../../client/src/nodes.js';
import type { EventLog } from './eventLog.js';

export interface PriceFeedOptions {
  readonly nodes: Pick<Nodes, 'ask'>;
  readonly clock: ChainClock;
  readonly log: Pick<EventLog, 'add' | 'findLast'>;
  readonly isClosed: () => boolean;
}

/** While a result is overdue or no node answers, the feed asks so many times in a period. */
const RETRIES_PER_PERIOD = 150;
const MIN_PAUSE_MS = 200;

/** A node may send anything, and what is recorded stays. */
const digits = z.string().regex(/^\d{1,20}$/);
const pricesSchema = z.object({
  from: digits,
  prices: z.array(digits.nullable()),
  energies: z.array(digits),
  cursor: z.string().optional(),
});

export class PriceFeed {
  readonly #market: MarketConfig;
  readonly #options: PriceFeedOptions;
  /** The first period without an event. */
  #next: bigint;
  /** Chain ms. */
  #dueMs = 0;

  constructor(market: MarketConfig, options: PriceFeedOptions) {
    this.#market = market;
    this.#options = options;
    const lastStart = options.log.findLast((event) =>
      event.type === 'price' && event.market === market.id ? event.start : undefined,
    );
    this.#next = BigInt(lastStart ?? Math.floor(options.clock.now())) / market.periodMs + 1n;
  }

  async turn(): Promise<void> {
    const { clock } = this.#options;
    if (clock.now() < this.#dueMs) return;
    this.#dueMs = Number.POSITIVE_INFINITY;
    const periodMs = Number(this.#market.periodMs);
    const waitMs = await this.#fetch().catch((error: unknown) => {
      if (!(error instanceof ProtocolError)) throw error;
      return 0;
    });
    const pauseMs = Math.max(periodMs / RETRIES_PER_PERIOD, MIN_PAUSE_MS * clock.rate);
    // No node can make the feed sleep for longer than a period.
    this.#dueMs = clock.now() + Math.max(pauseMs, Math.min(waitMs || 0, periodMs));
  }

  /** Returns the chain ms until the next result can exist. */
  async #fetch(): Promise<number> {
    const { nodes, clock, log, isClosed } = this.#options;
    const { id: market, periodMs, params } = this.#market;
    const nowMs = BigInt(Math.floor(clock.now()));
    // After a very long break, the chain has forgotten the oldest periods.
    const first = largest(this.#next, (goneBy(this.#market, nowMs) ?? -1n) + 1n);
    // Periods that are surely settled are fetched together.
    const settled = (nowMs - params.readingDeadlineMs) / periodMs - 2n;
    const last = settled > first ? least(settled, first + BigInt(MY_MAX_EVENTS)) : first;
    const result = await nodes.ask(
      async (node) => {
        const view = await node.call('market_period', { market, period: String(last) });
        if (hasResult(this.#market.mechanism, view)) {
          const periods = String(last - first + 1n);
          const to = String(last + 1n);
          return pricesSchema.parse(await node.call('market_prices', { market, to, periods }));
        }
        const ends = view.phases.map(({ end }) => Number(end));
        const isLate = view.phase === 'closing' || view.phase === 'clearing';
        return isLate ? 0 : (ends.find((end) => end > Number(view.time)) ?? 0) - clock.now();
      },
      { mayRefuse: true },
    );
    if (typeof result === 'number') return result;
    // A node reads a limited number of trades at once, and returns more when it is asked again.
    if (isClosed() || (result.from !== String(first) && result.cursor !== undefined)) return 0;
    for (let period = first; period <= last; period++) {
      const index = Number(period) - Number(result.from);
      const [price = null, energyWh] = [result.prices[index], result.energies[index]];
      if (energyWh !== undefined)
        log.add({ type: 'price', market, start: String(period * periodMs), price, energyWh });
      this.#next = period + 1n;
    }
    return 0;
  }
}

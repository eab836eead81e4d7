// The live line of a run: rewritten on a terminal, a line every ten periods elsewhere. Always on
// stderr, so that stdout holds the summary alone.
import type { Writable } from 'node:stream';
import type { PeriodNews } from '../../../client/src/agent/news.js';
import { formatCount } from '../../../core/src/plural.js';
import { soldIn } from './sold.js';
import { createMoneyFormat, kWh, whole } from './show.js';
import { timeOfDay } from '../../../operator/src/chainTime.js';

export interface ProgressState {
  readonly done: number;
  readonly of: number;
  readonly startMs: number;
  readonly news: PeriodNews;
  readonly height: bigint;
  readonly finalityMs: number;
  readonly priceDecimals: number;
  readonly currency: string;
}

export interface ProgressTarget extends Pick<Writable, 'write'> {
  readonly isTTY?: boolean;
  readonly columns?: number;
}

const EVERY = 10;
const WIDTH = 20;

function textOf(state: ProgressState): string {
  const { news, height, finalityMs } = state;
  const { energyWh, price } = soldIn(news);
  const at = price === undefined ? '' : ` at ${createMoneyFormat(state).price(price)}`;
  const verb = news.shared === undefined ? 'traded' : 'shared';
  const result = news.isVoid ? 'VOID' : `${kWh(energyWh)} kWh ${verb}${at}`;
  const bids = news.shared === undefined ? `${formatCount(news.sealed, 'bid')}  ` : '';
  return (
    `delivery ${timeOfDay(state.startMs)}  ${result}  ` +
    `${bids}height ${height}  final in ${whole(finalityMs)} ms`
  );
}

type Step = Pick<ProgressState, 'done' | 'of'>;

const bar = ({ done, of }: Step): string => {
  const full = Math.floor((WIDTH * done) / Math.max(1, of));
  return `[${'#'.repeat(full)}${'.'.repeat(WIDTH - full)}]`;
};

export class Progress {
  readonly #out: ProgressTarget;
  #open = false;

  constructor(out: ProgressTarget) {
    this.#out = out;
  }

  /** A period was cleared. */
  show(state: ProgressState): void {
    this.showStep(state, textOf(state), state.news.isVoid);
  }

  /** `isNotable`: the line is also written where most lines are left out. */
  showStep(step: Step, words: string, isNotable = false): void {
    const text = `${String(step.done).padStart(3)}/${step.of}  ${words}`;
    if (this.#out.isTTY === true) {
      const line = `${bar(step)} ${text}`;
      this.#out.write(`\r\u001b[2K${line.slice(0, (this.#out.columns ?? 120) - 1)}`);
      this.#open = true;
    } else if (step.done % EVERY === 0 || isNotable) this.say(text);
  }

  /** A line of its own, above the live one. */
  say(text: string): void {
    this.end();
    this.#out.write(`${text}\n`);
  }

  end(): void {
    if (this.#open) this.#out.write('\n');
    this.#open = false;
  }
}

// What a home expected of periods that are over: its forecast, made again from what its meter had
// counted when a bid was due. Each is made once, with a pause for whatever else the program does.
import type { MarketConfig } from '../../../core/src/markets.js';
import { DAY_MS } from '../../../core/src/time.js';
import { guessOf } from './decide.js';
import type { Guess } from './forecast.js';
import { changesUntilMs } from './habits.js';
import type { HomeOptions } from './home.js';
import { type Past, PAST_DAYS } from './past.js';
import type { Promises } from './promises.js';

export interface HindsightOptions {
  readonly home: HomeOptions;
  readonly promises: Promises;
  /** That settles the meter. */
  readonly market: MarketConfig;
}

export interface Expected {
  /** Of the delivery period, chain ms. */
  readonly startMs: number;
  readonly guess: Guess;
}

const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

export class Hindsight {
  readonly #options: HindsightOptions;
  /** By the start of the period; undefined: nobody could tell. */
  readonly #made = new Map<number, Guess | undefined>();

  constructor(options: HindsightOptions) {
    this.#options = options;
  }

  /** Of periods that have begun, oldest first. */
  async of(fromMs: number, toMs: number, nowMs: number): Promise<readonly Expected[]> {
    const periodMs = Number(this.#options.market.periodMs);
    const oldestMs = nowMs - PAST_DAYS * DAY_MS;
    for (const startMs of this.#made.keys()) if (startMs < oldestMs) this.#made.delete(startMs);
    const found: Expected[] = [];
    const firstMs = Math.ceil(Math.max(fromMs, oldestMs) / periodMs) * periodMs;
    for (let startMs = firstMs; startMs < Math.min(toMs, nowMs); startMs += periodMs) {
      if (!this.#made.has(startMs)) {
        this.#made.set(startMs, this.#guess(startMs));
        await pause();
      }
      const guess = this.#made.get(startMs);
      if (guess !== undefined) found.push({ startMs, guess });
    }
    return found;
  }

  #guess(startMs: number): Guess | undefined {
    const { home, promises, market } = this.#options;
    const dueMs = changesUntilMs(market, BigInt(startMs) / market.periodMs);
    const past = pastUntil(home.past, dueMs);
    if (past.of(Number(market.periodMs)).length === 0) return undefined;
    return guessOf({
      ...{ home: { ...home, past }, promises, market, startMs },
      once: () => false,
      tell: () => undefined,
      guessed: undefined,
    });
  }
}

/** What had been counted at a moment, chain ms. */
const pastUntil = (past: Past, atMs: number): Past => ({
  of: (periodMs) => past.of(periodMs).filter(({ startMs }) => startMs + periodMs <= atMs),
  since: (fromMs) => past.since(fromMs).filter(({ endMs }) => endMs <= atMs),
  add: () => undefined,
});

// From what the meter shows at moments of its own to registers at the ends of periods: those are
// kept for forecasts and sent to the chain. Also when it was heard of last.
import { hasFallen, registersAtEnd } from './ends.js';
import type { MeterShows } from './meter.js';

export interface CounterOptions {
  /** Of the market that settles the meter, chain ms; undefined: not known yet. */
  readonly periodMs: () => number | undefined;
  /** The newest that was counted before; undefined: nothing was. */
  readonly last: MeterShows | undefined;
  /** At the end of a period. */
  readonly onEnd: (registers: MeterShows) => void;
  /** Wall ms. */
  readonly now: () => number;
  /** Chain ms. */
  readonly chainNow: () => number;
  /** The clock was ahead when something was counted, and is right again. */
  readonly onClockBack: () => void;
}

/** So much may lie between two looks at a clock, chain ms. */
const AHEAD_MS = 60_000;

export class Counter {
  readonly #options: CounterOptions;
  #last: MeterShows | undefined;
  #heardAt: number | undefined;
  /** Since when the meter shows less than before, chain ms. */
  #fallenAt: number | undefined;

  constructor(options: CounterOptions) {
    this.#options = options;
    this.#last = options.last;
  }

  get last(): MeterShows | undefined {
    return this.#last;
  }

  /** Wall ms; undefined: not since the program runs. */
  get heardAt(): number | undefined {
    return this.#heardAt;
  }

  readonly take = (shown: MeterShows): void => {
    const { periodMs, onEnd, now } = this.#options;
    this.#heardAt = now();
    const length = periodMs();
    if (length === undefined) return;
    this.#checkClock();
    const before = this.#last;
    if (before === undefined) this.#last = shown;
    if (before === undefined || shown.atMs <= before.atMs) return;
    if (hasFallen(before, shown)) return this.#doubt(shown, length);
    this.#fallenAt = undefined;
    const end = registersAtEnd(before, shown, length);
    // Where it cannot be written down, it is counted once more with what the meter shows next.
    if (end !== undefined) onEnd(end);
    this.#last = shown;
  };

  /** Devices that start show 0 for a while; a new meter goes on to count from there. */
  #doubt(shown: MeterShows, periodMs: number): void {
    this.#fallenAt ??= shown.atMs;
    if (shown.atMs - this.#fallenAt < periodMs) return;
    this.#fallenAt = undefined;
    this.#last = shown;
  }

  #checkClock(): void {
    const { chainNow, onClockBack } = this.#options;
    if (this.#last === undefined || this.#last.atMs <= chainNow() + AHEAD_MS) return;
    this.#last = undefined;
    this.#fallenAt = undefined;
    onClockBack();
  }
}

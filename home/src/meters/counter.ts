// Turns the values of a meter, from any kind of source, into registers at the ends of periods. A
// value counts once later ones confirm it (unconfirmed.ts), or when its reading is due and its rise
// is usual for this meter. Falls and leaps are recognised here. See docs/households/meters.md,
// "When a value counts".
import { ProtocolError } from '../../../core/src/errors.js';
import type { CounterStore } from './counterState.js';
import { hasFallen, registersAtEnd } from './ends.js';
import { classifyRise, type Stall } from './leaps.js';
import type { MeterShows } from './meter.js';
import { UnconfirmedValues } from './unconfirmed.js';
import { isUsualRise, NO_PEAK, type PeakPower, REGISTERS, updatePeak } from './usualPower.js';

/** What a counter reports about its meter. */
export type Finding =
  | { readonly kind: 'discarded'; readonly value: MeterShows }
  | { readonly kind: 'stall'; readonly stall: Stall };

export interface CounterOptions {
  /** Of the market that settles the meter, chain ms; undefined: not known yet. */
  readonly periodMs: () => number | undefined;
  /** How long after the end of a period its reading is in time, chain ms. */
  readonly deadlineMs?: () => number | undefined;
  /** The newest period end that was counted before; undefined: none was. */
  readonly last: MeterShows | undefined;
  readonly store?: CounterStore;
  /** Whether the chain would take these registers next: after a rollover or an exchange it does. */
  readonly followsChain?: (value: MeterShows) => boolean;
  /** Each value, once it counts. */
  readonly onValue?: (value: MeterShows) => void;
  /** At the end of a period. */
  readonly onEnd: (registers: MeterShows) => void;
  /**
   * The period ends after this moment were wrong: the clock was ahead, or the meter had stalled.
   */
  readonly onRetract: (afterMs: number) => void;
  readonly onFinding?: (finding: Finding) => void;
  /** Asks the source for one more value now, if it can be asked. */
  readonly readAgain?: () => void;
  /** Wall ms. */
  readonly now: () => number;
  /** Chain ms. */
  readonly chainNow: () => number;
}

/** Consecutive values below the newest one that counts. */
export interface Fall {
  readonly first: MeterShows;
  readonly newest: MeterShows;
}

/** So much may lie between two looks at a clock, chain ms. */
const AHEAD_MS = 60_000;
/** While the market is unknown: the shortest default deadline, 4 minutes of a period of 15. */
const DEADLINE_PER_PERIOD = 4 / 15;
/**
 * Part of the deadline for which a repeated value waits; a source with shorter intervals is fast.
 */
const REPEAT_PART = 1 / 4;
/** Part of the deadline after which a slow source is asked for a confirming value. */
const READ_AGAIN_PART = 1 / 8;

export class Counter {
  readonly #options: CounterOptions;
  readonly #values = new UnconfirmedValues((value) => this.#report({ kind: 'discarded', value }));
  #last: MeterShows | undefined;
  #lastEnd: MeterShows | undefined;
  #newest: MeterShows | undefined;
  #heardAt: number | undefined;
  #fall: Fall | undefined;
  #stall: Stall | undefined;
  #stillSinceMs: number;
  #intervalMs: number | undefined;
  #peak: PeakPower = NO_PEAK;
  /** Chain ms of the first tick: values from before a restart wait anew from then. */
  #startedMs: number | undefined;
  #readAgainFor: MeterShows | undefined;
  #savedKey = '';

  constructor(options: CounterOptions) {
    const { last, store } = options;
    this.#options = options;
    this.#last = last;
    this.#lastEnd = last;
    this.#stillSinceMs = last?.atMs ?? 0;
    const saved = store?.load();
    this.#peak = saved?.peak ?? NO_PEAK;
    this.#intervalMs = saved?.intervalMs;
    this.#stall = saved?.stall;
    if (saved !== undefined && (last === undefined || (saved.last?.atMs ?? -1) >= last.atMs)) {
      this.#last = saved.last;
      this.#stillSinceMs = saved.stillSinceMs;
      for (const value of saved.waiting) this.#values.add(value, this.#peak);
    }
    this.#newest = this.#values.rival ?? this.#values.waiting.at(-1) ?? this.#last;
  }

  /** What the meter showed last, whether or not it counts. */
  get newest(): MeterShows | undefined {
    return this.#newest;
  }

  /** The newest value that counts. */
  get counted(): MeterShows | undefined {
    return this.#last;
  }

  /** Wall ms; undefined: not since the program runs. */
  get heardAt(): number | undefined {
    return this.#heardAt;
  }

  get fall(): Fall | undefined {
    return this.#fall;
  }

  /** The end of a period counts only once a later value has confirmed it. */
  get awaitsConfirmation(): boolean {
    const periodMs = this.#options.periodMs();
    return periodMs !== undefined && this.#findClosing(periodMs) !== undefined;
  }

  /** The most recent one. */
  get stall(): Stall | undefined {
    return this.#stall;
  }

  /** Throws STORE_WRITE; what could not be written is counted again with the next value. */
  readonly take = (shown: MeterShows): void => {
    this.#heardAt = this.#options.now();
    const periodMs = this.#options.periodMs();
    if (periodMs === undefined) return;
    this.#checkClock();
    if (this.#newest !== undefined && shown.atMs <= this.#newest.atMs) return;
    this.#newest = shown;
    if (this.#isSetAside(shown, periodMs)) return;
    this.#values.add(shown, this.#peak);
    const repeatMs = this.#findDeadline(periodMs) * REPEAT_PART;
    while (this.#values.findConfirmed({ last: this.#last, peak: this.#peak, repeatMs }))
      this.#countOldest(periodMs);
    this.#save(periodMs);
  };

  /** Call several times within a deadline: it counts a value whose reading is due. */
  tick(): void {
    const nowMs = this.#options.chainNow();
    this.#startedMs ??= nowMs;
    const periodMs = this.#options.periodMs();
    const value = periodMs === undefined ? undefined : this.#findClosing(periodMs);
    if (periodMs === undefined || value === undefined) return;
    const deadlineMs = this.#findDeadline(periodMs);
    const lateMs = Math.floor(value.atMs / periodMs) * periodMs + deadlineMs;
    // A reading that is late anyway loses nothing by waiting for confirmation.
    if (nowMs >= lateMs) return;
    const sinceMs = Math.max(value.atMs, this.#startedMs);
    const newest = this.#newest ?? value;
    if (newest !== this.#readAgainFor && nowMs >= newest.atMs + deadlineMs * READ_AGAIN_PART) {
      this.#readAgainFor = newest;
      this.#options.readAgain?.();
    }
    if (nowMs < (sinceMs + lateMs) / 2) return;
    // A fast source that came back just before the deadline is about to send its next value.
    const isFast = (this.#intervalMs ?? deadlineMs) < deadlineMs * REPEAT_PART;
    if (value === newest && isFast && lateMs - sinceMs < deadlineMs / 2) return;
    this.#countDue(value, periodMs);
    this.#save(periodMs);
  }

  /** Before the program ends: stores the newest values, so that counting goes on from them. */
  close(): void {
    const periodMs = this.#options.periodMs();
    if (periodMs === undefined || this.#heardAt === undefined) return;
    this.#savedKey = '';
    try {
      this.#save(periodMs);
    } catch (error) {
      // With a full disk, counting goes on from what was stored before, as after a power cut.
      if (!(error instanceof ProtocolError)) throw error;
    }
  }

  #findDeadline(periodMs: number): number {
    return this.#options.deadlineMs?.() ?? periodMs * DEADLINE_PER_PERIOD;
  }

  /** The first value of the newest period, if the end before it is not counted yet. */
  #findClosing(periodMs: number): MeterShows | undefined {
    const { waiting, rival } = this.#values;
    const [from, newest] = [this.#last ?? waiting[0], rival ?? waiting.at(-1)];
    if (from === undefined || newest === undefined) return undefined;
    const endMs = Math.floor(newest.atMs / periodMs) * periodMs;
    if (endMs <= from.atMs) return undefined;
    return waiting.find(({ atMs }) => atMs >= endMs) ?? rival;
  }

  /** Counts the values up to `closing`, if each has a successor or rises as usual. */
  #countDue(closing: MeterShows, periodMs: number): void {
    const { rival } = this.#values;
    if (rival !== undefined) {
      if (this.#last === undefined || !isUsualRise(this.#last, rival, this.#peak)) return;
      this.#values.preferRival();
    }
    for (;;) {
      const [oldest, next] = this.#values.waiting;
      if (oldest === undefined || (this.#last?.atMs ?? -1) >= closing.atMs) return;
      const [from, to] = this.#last === undefined ? [oldest, next] : [this.#last, oldest];
      const isBacked = this.#last !== undefined && next !== undefined;
      if (!isBacked && (to === undefined || !isUsualRise(from, to, this.#peak))) return;
      if (this.#values.isOpeningInDoubt(this.#last, this.#peak)) return;
      this.#countOldest(periodMs);
    }
  }

  #countOldest(periodMs: number): void {
    const [to, next] = this.#values.waiting;
    if (to === undefined) return;
    const from = this.#last;
    if (from !== undefined) {
      const rise = { from, to, next, stillSinceMs: this.#stillSinceMs };
      const leap = classifyRise(rise, this.#peak, periodMs);
      if (leap === undefined) this.#countEnd(registersAtEnd(from, to, periodMs));
      else this.#retract(from, periodMs);
      if (leap === 'stall') {
        const leapWh = Number(to.importWh - from.importWh + to.exportWh - from.exportWh);
        this.#stall = { sinceMs: this.#stillSinceMs, untilMs: to.atMs, leapWh };
        this.#report({ kind: 'stall', stall: this.#stall });
      }
      // One interruption does not turn a fast source into a slow one.
      this.#intervalMs = Math.min(to.atMs - from.atMs, 2 * (this.#intervalMs ?? periodMs));
    }
    if (REGISTERS.some((name) => to[name] !== from?.[name])) this.#stillSinceMs = to.atMs;
    this.#last = to;
    this.#values.removeOldest();
    this.#options.onValue?.(to);
  }

  #countEnd(end: MeterShows | undefined): void {
    if (end === undefined) return;
    this.#options.onEnd(end);
    if (this.#lastEnd !== undefined && end.atMs > this.#lastEnd.atMs)
      this.#peak = updatePeak(this.#peak, this.#lastEnd, end);
    this.#lastEnd = end;
  }

  /** No period of the history may hold a leap, or the standstill before it. */
  #retract(from: MeterShows, periodMs: number): void {
    const endMs = Math.floor(from.atMs / periodMs) * periodMs;
    this.#options.onRetract(Math.min(this.#stillSinceMs, endMs - 1));
    this.#lastEnd = undefined;
  }

  /**
   * A value below the newest that counts is set aside. After a whole period of such values counting
   * starts anew from them, but only if they rise or the chain expects them: a constant 0 never
   * counts.
   */
  #isSetAside(shown: MeterShows, periodMs: number): boolean {
    const last = this.#last;
    if (last === undefined || !hasFallen(last, shown)) {
      this.#fall = undefined;
      return false;
    }
    if (this.#fall === undefined) this.#report({ kind: 'discarded', value: shown });
    const first = this.#fall && !hasFallen(this.#fall.first, shown) ? this.#fall.first : shown;
    this.#fall = { first, newest: shown };
    const countsOn = REGISTERS.some(
      (name) => first[name] < shown[name] && shown[name] < last[name],
    );
    const isNewStart = countsOn || this.#options.followsChain?.(shown) === true;
    if (shown.atMs - first.atMs < periodMs || !isNewStart) return true;
    this.#startAnew();
    return false;
  }

  #startAnew(): void {
    this.#last = undefined;
    this.#lastEnd = undefined;
    this.#fall = undefined;
    this.#values.clear();
  }

  #checkClock(): void {
    const nowMs = this.#options.chainNow();
    if (this.#newest === undefined || this.#newest.atMs <= nowMs + AHEAD_MS) return;
    this.#startAnew();
    this.#newest = undefined;
    this.#startedMs = undefined;
    this.#stall = undefined;
    this.#options.onRetract(nowMs);
  }

  #report(finding: Finding): void {
    this.#options.onFinding?.(finding);
  }

  /** Writes about twice a period: when a period end begins to wait, and when it is counted. */
  #save(periodMs: number): void {
    const closing = this.#findClosing(periodMs);
    const { waiting: all, rival } = this.#values;
    const key = [closing?.atMs, closing && rival?.atMs, this.#stall?.untilMs].join();
    if (key === this.#savedKey) return;
    const needed = all.filter(({ atMs }) => atMs <= (closing?.atMs ?? Number.POSITIVE_INFINITY));
    this.#options.store?.save({
      last: this.#last,
      waiting: [...needed.slice(-2), ...(rival ? [rival] : [])],
      stillSinceMs: this.#stillSinceMs,
      intervalMs: this.#intervalMs,
      peak: this.#peak,
      stall: this.#stall,
    });
    this.#savedKey = key;
  }
}

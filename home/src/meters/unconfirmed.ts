// The values of a meter that do not count yet. A register never falls, so a value that is too high
// is exposed by the next ones, and one that is too low by the one before it. This file decides
// which values are confirmed and which are discarded; counter.ts decides when a deadline cannot
// wait.
import { hasFallen } from './ends.js';
import type { MeterShows } from './meter.js';
import { computePower, isUsualRise, type PeakPower, REGISTERS } from './usualPower.js';

/** What the waiting values are judged against. */
export interface Baseline {
  /** The newest value that counts. No waiting value is below it. */
  readonly last: MeterShows | undefined;
  readonly peak: PeakPower;
  /** An adapter may serve one wrong value repeatedly: repeats confirm it only after this time. */
  readonly repeatMs: number;
}

/** Reached only by a source that sends many values a second, or while the disk is full. */
const MAX_WAITING = 1024;
/** A pause of this many of the source's intervals is an interruption. */
const INTERRUPTION_INTERVALS = 3;

export class UnconfirmedValues {
  readonly #onDiscard: (value: MeterShows) => void;
  /** Oldest first; none is below the one before it. */
  #waiting: MeterShows[] = [];
  /** The newest value, if it is below a waiting one: the next value decides between them. */
  #rival: MeterShows | undefined;
  #hasSkippedOpening = false;

  constructor(onDiscard: (value: MeterShows) => void) {
    this.#onDiscard = onDiscard;
  }

  get waiting(): readonly MeterShows[] {
    return this.#waiting;
  }

  get rival(): MeterShows | undefined {
    return this.#rival;
  }

  add(value: MeterShows, peak: PeakPower): void {
    if (this.#rival !== undefined) this.#resolveDispute(this.#rival, value, peak);
    const newest = this.#waiting.at(-1);
    if (newest !== undefined && hasFallen(newest, value)) {
      this.#rival = value;
      return;
    }
    if (this.#waiting.length >= MAX_WAITING) this.#waiting.pop();
    this.#waiting.push(value);
  }

  /** Discards the waiting values that the rival contradicts, and lets the rival wait instead. */
  preferRival(): void {
    const rival = this.#rival;
    if (rival === undefined) return;
    this.#discardAbove(rival);
    this.#waiting.push(rival);
    this.#rival = undefined;
  }

  /** The oldest waiting value, if later ones confirm it. It waits until `removeOldest`. */
  findConfirmed(baseline: Baseline): MeterShows | undefined {
    if (this.isOpeningInDoubt(baseline.last, baseline.peak)) {
      // The second value may be the wrong one: wait for a third that does not contradict it.
      if (this.#waiting.length < 3) return undefined;
      this.#waiting.shift();
      this.#hasSkippedOpening = true;
    }
    const { last, repeatMs } = baseline;
    const [oldest, newest] = [this.#waiting[0], this.#waiting.at(-1)];
    if (oldest === undefined || newest === undefined || oldest === newest) return undefined;
    if (this.#rival !== undefined) return undefined;
    const hasMovedOn =
      last === undefined
        ? REGISTERS.some((name) => newest[name] > oldest[name])
        : REGISTERS.every((name) => oldest[name] === last[name] || newest[name] > oldest[name]);
    return hasMovedOn || newest.atMs - oldest.atMs >= repeatMs ? oldest : undefined;
  }

  removeOldest(): void {
    this.#waiting.shift();
    this.#hasSkippedOpening = false;
  }

  clear(): void {
    this.#waiting = [];
    this.#rival = undefined;
    this.#hasSkippedOpening = false;
  }

  #resolveDispute(rival: MeterShows, next: MeterShows, peak: PeakPower): void {
    const disputed = this.#waiting.filter((value) => hasFallen(value, rival));
    if (disputed.some((value) => hasFallen(value, next))) {
      this.preferRival();
      return;
    }
    // `next` fits both sides. One value against one cannot be decided, so neither counts, unless
    // only the rival needs an unusual rise to reach `next`.
    const isRivalWrong =
      disputed.length > 1 ||
      (!isUsualRise(rival, next, peak) && disputed.every((one) => isUsualRise(one, next, peak)));
    if (isRivalWrong) this.#onDiscard(rival);
    else this.#discardAbove(rival);
    this.#rival = undefined;
  }

  #discardAbove(limit: MeterShows): void {
    const wrong = this.#waiting.find((value) => hasFallen(value, limit));
    this.#waiting = this.#waiting.filter((value) => !hasFallen(value, limit));
    if (wrong !== undefined) this.#onDiscard(wrong);
  }

  /**
   * The very first value, and the first after an interruption, has no recent predecessor to show
   * that it is too low. It is in doubt if the rise to the next value is unusual.
   */
  isOpeningInDoubt(last: MeterShows | undefined, peak: PeakPower): boolean {
    const [first, second] = this.#waiting;
    if (first === undefined || second === undefined || this.#hasSkippedOpening) return false;
    const pauseMs = last === undefined ? Number.POSITIVE_INFINITY : first.atMs - last.atMs;
    const isOpening = pauseMs > INTERRUPTION_INTERVALS * (second.atMs - first.atMs);
    const isLoadGoingOn =
      last !== undefined &&
      REGISTERS.every(
        (name) => computePower(first, second, name) <= 2 * computePower(last, first, name),
      );
    return isOpening && !isLoadGoingOn && !isUsualRise(first, second, peak);
  }
}

// A clock that stands still until its owner moves it. Its timers fire only when the owner asks.
import type { Cancel, Clock, Revert } from '../../../rpc/src/client/clock.js';

interface Timer {
  dueMs: number;
  readonly action: () => void;
}

export class SteppedClock implements Clock {
  /** A node has only a few timers at a time, so they are searched instead of sorted. */
  readonly #timers = new Set<Timer>();
  readonly lastRevert: Revert | undefined;
  #nowMs: number;

  constructor(startMs: number, lastRevert?: Revert) {
    this.#nowMs = startMs;
    this.lastRevert = lastRevert;
  }

  readonly wallMs = (): number => this.#nowMs;
  readonly monotonicMs = this.wallMs;

  readonly after = (ms: number, action: () => void): Cancel => {
    const timer = { dueMs: this.#nowMs + Math.ceil(ms), action };
    this.#timers.add(timer);
    return () => void this.#timers.delete(timer);
  };

  /** The time of the earliest timer; infinite if there is none. */
  get dueMs(): number {
    return this.#findFirst()?.dueMs ?? Number.POSITIVE_INFINITY;
  }

  moveTo(wallMs: number): void {
    this.#nowMs = wallMs;
  }

  /** Brings every timer forward, while the time stays the same. */
  shortenTimers(ms: number): void {
    for (const timer of this.#timers) timer.dueMs -= ms;
  }

  /** Fires the timers that are due, the earliest first. */
  fireDue(): void {
    for (let timer = this.#findFirst(); timer && timer.dueMs <= this.#nowMs;) {
      this.#timers.delete(timer);
      timer.action();
      timer = this.#findFirst();
    }
  }

  #findFirst(): Timer | undefined {
    let first: Timer | undefined;
    for (const timer of this.#timers)
      if (first === undefined || timer.dueMs < first.dueMs) first = timer;
    return first;
  }
}

// What a device was told to do, and whether it did. A target is a power, so that one can take the
// place of another in the middle of a period.
import { largest, magnitude } from '../../../../core/src/amount.js';
import type { DeviceName } from './names.js';
import { findHold, type Step } from './plan.js';
import { energyOf, powerOf, type Range, within } from './slot.js';

export interface Target {
  /** Chain ms. */
  readonly fromMs: number;
  readonly toMs: number;
  /** It takes; below 0 it gives. */
  readonly powerW: bigint;
  /** A device that sees the meter leaves its power to keep the meter between these. */
  readonly meterLeastW: bigint | undefined;
  readonly meterMostW: bigint | undefined;
}

/** undefined: the device is not in the plan. */
export function targetOf(step: Step, name: DeviceName, mostW: bigint): Target | undefined {
  const { startMs, lengthMs } = step.slot;
  const wh = step[name]?.wh;
  if (wh === undefined) return undefined;
  const { leastWh, mostWh } = findHold(step, name);
  return {
    fromMs: startMs,
    toMs: startMs + lengthMs,
    powerW: within(powerOf(wh, lengthMs), { leastWh: -mostW, mostWh: mostW }),
    meterLeastW: leastWh && powerOf(leastWh, lengthMs),
    meterMostW: mostWh && powerOf(mostWh, lengthMs),
  };
}

export const holdIn = ({ meterLeastW, meterMostW }: Target, ms: number): Range => ({
  leastWh: meterLeastW && energyOf(meterLeastW, ms),
  mostWh: meterMostW && energyOf(meterMostW, ms),
});

/** What came of a period. */
export interface Outcome {
  readonly startMs: number;
  readonly periodMs: number;
  readonly movedWh: bigint;
  readonly meterWh: bigint;
  /** It is full, or was unplugged; it is empty. */
  readonly cannotTake: boolean;
  readonly cannotGive: boolean;
}

export interface Astray {
  readonly askedWh: bigint;
  readonly movedWh: bigint;
}

/** No device is exact: it may be off by so much, or by such a part of what was asked. */
const OFF_WH = 100n;
const OFF_PART = 4n;
/** The first target of a period may be late by such a part of it. */
const LATE_PART = 10;
/** One period may be bad luck. */
const IN_A_ROW = 2;

export class Targets {
  /** Each ends where the next begins, or before. */
  #given: Target[] = [];
  #missed: Astray[] = [];
  #judgedMs = Number.NEGATIVE_INFINITY;
  #astrayMs = Number.NEGATIVE_INFINITY;

  /** Start of the last period in which it was astray, chain ms. */
  get astrayMs(): number {
    return this.#astrayMs;
  }

  /** The newest period, where it has not followed for some. */
  get astray(): Astray | undefined {
    return this.#missed.length >= IN_A_ROW ? this.#missed.at(-1) : undefined;
  }

  give(target: Target, keptFromMs: number): void {
    const { fromMs } = target;
    const older = this.#given.filter((one) => one.fromMs < fromMs && one.toMs > keptFromMs);
    this.#given = [...older.map((one) => ({ ...one, toMs: Math.min(one.toMs, fromMs) })), target];
  }

  askedWh(fromMs: number, toMs: number): bigint {
    return this.#given.reduce((sum, one) => {
      const ms = Math.min(toMs, one.toMs) - Math.max(fromMs, one.fromMs);
      return sum + energyOf(one.powerW, Math.max(0, ms));
    }, 0n);
  }

  /** Each period once, and only those that had targets from their start. */
  judge({ startMs, periodMs, movedWh, meterWh, cannotTake, cannotGive }: Outcome): void {
    const own = this.#given.filter(
      ({ fromMs }) => fromMs >= startMs && fromMs < startMs + periodMs,
    );
    const last = own.at(-1);
    const isWhole = own.some(({ fromMs }) => fromMs <= startMs + periodMs / LATE_PART);
    if (startMs <= this.#judgedMs || last === undefined || !isWhole) return;
    this.#judgedMs = startMs;
    const askedWh = this.askedWh(startMs, startMs + periodMs);
    const restWh = meterWh - movedWh;
    const heldWh = within(restWh + askedWh, holdIn(last, periodMs)) - restWh;
    // Anything from its power alone to holding the meter is as it should be.
    const [leastWh, mostWh] = askedWh < heldWh ? [askedWh, heldWh] : [heldWh, askedWh];
    const offWh = movedWh - within(movedWh, { leastWh, mostWh });
    const isExcused = offWh < 0n ? cannotTake && movedWh >= 0n : cannotGive && movedWh <= 0n;
    const isOff = magnitude(offWh) > largest(OFF_WH, magnitude(askedWh) / OFF_PART);
    this.#missed =
      isOff && !isExcused ? [...this.#missed, { askedWh, movedWh }].slice(-IN_A_ROW) : [];
    if (this.astray !== undefined) this.#astrayMs = startMs;
  }
}

// Whether a confirmed rise of the registers is a leap: energy that cannot have flowed between two
// values, because the adapter had frozen or was showing another register. Operators find the same
// fault from the chain alone, by rpc/src/methods/stalls.ts.
import { HOUR_MS } from '../../../core/src/time.js';
import type { MeterShows } from './meter.js';
import { computePower, computeUsualPower, type PeakPower, REGISTERS } from './usualPower.js';

/** All registers stood still from `sinceMs` (chain ms), and then leapt by `leapWh` at `untilMs`. */
export interface Stall {
  readonly sinceMs: number;
  readonly untilMs: number;
  readonly leapWh: number;
}

export interface Rise {
  readonly from: MeterShows;
  readonly to: MeterShows;
  /** The value after `to`, if there is one yet. */
  readonly next: MeterShows | undefined;
  /** Since when the registers had shown `from`, chain ms. */
  readonly stillSinceMs: number;
}

const MIN_STILL_PERIODS = 2;
const MIN_LEAP_WH = 200;
/** The coarsest meters count whole kWh. */
const MAX_STEP_WH = 1000;
/** Times the usual power: a rise that is a leap even without a standstill before it. */
const JUMP_FACTOR = 20;

const findDivisor = (a: bigint, b: bigint): bigint => (b === 0n ? a : findDivisor(b, a % b));

/** 'stall': a leap after a standstill. 'jump': a leap that no standstill explains. */
export function classifyRise(
  { from, to, next, stillSinceMs }: Rise,
  peak: PeakPower,
  periodMs: number,
): 'stall' | 'jump' | undefined {
  for (const name of REGISTERS) {
    const stepWh = Math.min(MAX_STEP_WH, Number(findDivisor(to[name], from[name])));
    const riseWh = Number(to[name] - from[name]) - Math.max(MIN_LEAP_WH, 2 * stepWh);
    const usualWhPerMs = computeUsualPower(peak, name) / HOUR_MS;
    if (riseWh <= usualWhPerMs * (to.atMs - from.atMs)) continue;
    // A large load that was switched on keeps the register rising.
    if (next && 2 * computePower(to, next, name) >= computePower(from, to, name)) continue;
    if (from.atMs - stillSinceMs >= MIN_STILL_PERIODS * periodMs) return 'stall';
    if (riseWh > JUMP_FACTOR * usualWhPerMs * (to.atMs - stillSinceMs)) return 'jump';
  }
  return undefined;
}

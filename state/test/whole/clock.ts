// The time of the next block: mostly at or next to a phase boundary of a market with homes,
// sometimes anywhere, and sometimes after an outage.
import { largest, least, type PeriodIndex } from '../../../core/src/amount.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { periodTimes } from '../../src/boundary/timing.js';
import type { Random } from './random.js';
import { scheduleOf } from '../../src/schedules.js';

/** Each period of an outage is settled once readings come, so this bounds the time of a seed. */
const LONGEST_OUTAGE_PERIODS = 150n;

function findNextBoundary(market: MarketConfig, afterMs: bigint): bigint {
  const running = afterMs / market.periodMs;
  const { windows } = scheduleOf(market, (running + 1n) as PeriodIndex);
  const { markReading, settle } = periodTimes(market, (running - 1n) as PeriodIndex);
  const times = [markReading, settle, ...windows.flatMap(({ startMs, endMs }) => [startMs, endMs])];
  return times.filter((time) => time > afterMs).reduce(least, (running + 1n) * market.periodMs);
}

export interface Clock {
  readonly random: Random;
  /** Markets whose phases the blocks follow. */
  readonly markets: readonly MarketConfig[];
  /** Probability that the chain stands still before a block. */
  readonly outageRate: number;
  /** A market cleared in one of the last two blocks, and homes are about to react. */
  readonly isLively: boolean;
}

export function drawNextTime(clock: Clock, parentMs: bigint): bigint {
  const { random, markets, outageRate, isLively } = clock;
  const periods = markets.map(({ periodMs }) => periodMs);
  const [shortest, longest] = [periods.reduce(least), periods.reduce(largest)];
  if (random.chance(outageRate)) {
    // With long periods this outlasts the notice for a new key, and `correctionDays`.
    const mostMs = random.chance(0.85) ? longest * 5n : shortest * LONGEST_OUTAGE_PERIODS;
    return parentMs + random.amount(shortest / 2n, mostMs);
  }
  // Generators see a step's result one block later, so many blocks follow their parent closely.
  if (random.chance(isLively ? 0.8 : 0.2)) return parentMs + random.magnitude(1n, shortest / 30n);
  if (random.chance(0.1)) return parentMs + random.amount(1n, shortest);
  const boundary = markets.map((market) => findNextBoundary(market, parentMs)).reduce(least);
  const shift = random.pick([0n, 0n, 0n, 1n, -1n, random.amount(0n, shortest / 50n)]);
  return largest(boundary + shift, parentMs + 1n);
}

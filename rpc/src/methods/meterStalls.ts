// The stalls of a meter within a range of periods, for meter_gaps. A stall may begin before the
// range and end after it, so the periods around the range are read too. The rule itself: stalls.ts.
import { z } from 'zod';
import type { PeriodIndex } from '../../../core/src/amount.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { SETTLEMENTS } from '../../../state/src/schema.js';
import { count, integer, marketId } from './forms.js';
import type { Leaves } from './read.js';
import { findStalls, isStill, STALL_CONTEXT_PERIODS } from './stalls.js';

export const stallForm = z.object({
  market: marketId,
  startMs: integer('start of its first period within this page, chain ms'),
  endMs: integer('end of its last period within this page, chain ms'),
  periods: count('number of periods that would otherwise count as measured'),
  leapWh: integer('energy of the period in which the registers jumped'),
});
type Stall = z.output<typeof stallForm>;

export interface PeriodRange {
  readonly account: AccountId;
  readonly first: bigint;
  /** The first period after the range. */
  readonly end: bigint;
}

export function listStalls(
  { read }: Leaves,
  { id: market, periodMs }: MarketConfig,
  { account, first, end }: PeriodRange,
): readonly Stall[] {
  if (end <= first) return [];
  const readPeriod = (period: bigint) =>
    period < 0n ? undefined : read(SETTLEMENTS, { market, period: period as PeriodIndex, account });
  let [from, to] = [first, end];
  while (isStill(readPeriod(from - 1n))) from -= 1n;
  while (isStill(readPeriod(to))) to += 1n;
  from -= BigInt(STALL_CONTEXT_PERIODS);
  to += BigInt(STALL_CONTEXT_PERIODS);
  const periods = Array.from({ length: Number(to - from) }, (_, i) => readPeriod(from + BigInt(i)));
  return findStalls(periods).flatMap((stall) => {
    const start = Math.max(stall.first, Number(first - from));
    const stop = Math.min(stall.last + 1, Number(end - from));
    const metered = periods.slice(start, stop).filter((one) => one?.quality === 'metered');
    if (metered.length === 0) return [];
    const [startMs, endMs] = [(from + BigInt(start)) * periodMs, (from + BigInt(stop)) * periodMs];
    return [{ market, startMs, endMs, periods: metered.length, leapWh: stall.leapWh }];
  });
}

// Which periods of a gap can no longer be settled or corrected one by one (meters-and-grid "Long
// gaps"). A period is "old" once it is too late to give it a new deadline.
import { type ChainMs, largest, least, type PeriodIndex } from '../../../core/src/amount.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { supports } from '../../../core/src/rules.js';
import { firstPeriodFrom, goneBy, keepMs } from '../boundary/timing.js';
import type { Chain } from '../chain.js';
import { isParked } from '../parking/hold.js';
import { PARKED } from '../parking/tables.js';
import { CLOSED, PERIODS, SETTLEMENTS } from '../schema.js';
import { needsSettlement } from '../ties/retention.js';
import { type ChainAt, listEnrolments } from './enrolments.js';
import {
  findRegisterRange,
  isSettledBy,
  type MarketPeriod,
  type MeterEntry,
  type MeterPeriod,
  type TimeRange,
} from './periods.js';

/** The newest period that is too old to get a new deadline; -1 where none is. */
export const findLastOldPeriod = (market: MarketConfig, timeMs: bigint): bigint =>
  goneBy(market, timeMs + market.params.readingDeadlineMs) ?? -1n;

/** Whether a gap begins early enough to have old periods of the market. */
export const reachesOldPeriods = (market: MarketConfig, timeMs: bigint, gap: TimeRange): boolean =>
  findLastOldPeriod(market, timeMs) >= gap.startMs / market.periodMs;

/** Older rules may have forgotten earlier periods without noting their estimates. */
export function findFirstSquaredPeriod(chain: Chain, market: MarketConfig): PeriodIndex {
  const upgrade = chain.upgrades.find(
    ({ from, to }) => supports(to, 'squaresGaps') && !supports(from, 'squaresGaps'),
  );
  const startMs = upgrade?.markets.find((one) => one.market === market.id)?.startMs ?? 0n;
  return firstPeriodFrom(market, largest(startMs - keepMs(market), 0n));
}

/** Whether new registers can still change what a home is billed for this very period. */
export function isBillable(context: ChainAt, account: AccountId, at: MarketPeriod): boolean {
  const { world, timeMs } = context;
  const key = { market: at.market.id, period: at.period };
  if (at.period > findLastOldPeriod(at.market, timeMs)) return true;
  if (world.get(CLOSED, key) !== undefined)
    return world.get(SETTLEMENTS, { ...key, account }) !== undefined;
  if (isParked(world, key)) return true;
  const record = world.get(PERIODS, key);
  return (
    record !== undefined && (timeMs < record.settleAtMs || needsSettlement(world, key, record))
  );
}

type MeterGap = MeterEntry & { readonly range: TimeRange };

/** The old periods of a gap that an outage, a dispute or a fault has kept in the state. */
export function listHeldPeriods(context: ChainAt, gap: MeterGap): readonly MeterPeriod[] {
  const { world, chain, timeMs } = context;
  const { meterId, meter, range } = gap;
  return chain.markets.flatMap((market) => {
    if (!reachesOldPeriods(market, timeMs, range)) return [];
    const lastOld = findLastOldPeriod(market, timeMs);
    const records = [
      ...world.entries(CLOSED, market.id),
      ...world.entries(PERIODS, market.id),
      ...world.entries(PARKED).filter(({ key }) => key.market === market.id),
    ];
    return [...new Set(records.map(({ key }) => key.period).filter((one) => one <= lastOld))]
      .map((period) => ({ market, period }))
      .filter((at) => isSettledBy(context, gap, at) && isBillable(context, meter.participant, at))
      .map((at) => ({ ...at, ...findRegisterRange(context, meterId, at) }));
  });
}

/** Consecutive periods of one market, with the times of the registers at their ends. */
export interface PeriodRun extends TimeRange {
  readonly market: MarketConfig;
  readonly first: bigint;
  readonly last: bigint;
}

/** The old periods that end in a gap, held or not: one run for each enrolment, oldest first. */
export function listOldRuns(context: ChainAt, { meterId, range }: MeterGap): readonly PeriodRun[] {
  const { chain, timeMs } = context;
  const markets = chain.markets.filter((market) => reachesOldPeriods(market, timeMs, range));
  if (markets.length === 0) return [];
  return listEnrolments(context, meterId).flatMap((span) => {
    const market = markets.find(({ id }) => id === span.market);
    if (market === undefined) return [];
    const { periodMs } = market;
    const opening = firstPeriodFrom(market, span.fromMs);
    const first = [opening, range.startMs / periodMs, findFirstSquaredPeriod(chain, market)].reduce(
      largest,
    );
    const untilMs = least(range.endMs, span.toMs ?? range.endMs);
    const last = least(findLastOldPeriod(market, timeMs), untilMs / periodMs - 1n);
    if (first > last) return [];
    const startMs = (first === opening ? span.fromMs : first * periodMs) as ChainMs;
    return [{ market, first, last, startMs, endMs: ((last + 1n) * periodMs) as ChainMs }];
  });
}

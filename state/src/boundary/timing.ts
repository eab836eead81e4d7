// When the phases of a market begin and end and when its steps are due (parameters 4), in chain
// ms, by delivery period m. What every market has is in PeriodTimes, the rest in its schedule.
import { type ChainMs, least, type PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { MAX_LISTING_PERIODS } from '../../../core/src/limits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { type PhaseName, startOf, type Window } from './schedule.js';
import { scheduleOf } from '../schedules.js';

/** What every market has. */
export interface PeriodTimes {
  /** First moment at which anything of the period is taken. */
  readonly opens: bigint;
  readonly deliveryStart: bigint;
  readonly deliveryEnd: bigint;
  readonly markReading: bigint;
  readonly readingLate: bigint;
  readonly settle: bigint;
}

export function periodTimes(market: MarketConfig, period: PeriodIndex): PeriodTimes {
  const deliveryStart = startOf(market, period);
  const deliveryEnd = deliveryStart + market.periodMs;
  const reading = market.params.readingDeadlineMs;
  return {
    opens: scheduleOf(market, period).windows[0]?.startMs ?? deliveryStart,
    deliveryStart,
    deliveryEnd,
    markReading: deliveryEnd + reading / 2n,
    readingLate: deliveryEnd + (reading * 3n) / 4n,
    settle: deliveryEnd + reading,
  };
}

/** The markets whose contracts market `id` settles: itself, and those that name it in `beside`. */
export const listTradingMarkets = (markets: readonly MarketConfig[], id: string): MarketConfig[] =>
  markets.filter((one) => one.id === id || one.params.beside.includes(id));

/** When trading for a period begins. A negotiated contract also covers later periods. */
export function findTradingStart(
  markets: readonly MarketConfig[],
  market: MarketConfig,
  period: PeriodIndex,
): bigint {
  const firstListed = (period - BigInt(MAX_LISTING_PERIODS - 1)) as PeriodIndex;
  return listTradingMarkets(markets, market.id)
    .filter(({ mechanism }) => hasTrait(mechanism, 'negotiatesContracts'))
    .map((one) => periodTimes(one, firstListed).opens)
    .reduce(least, periodTimes(market, period).opens);
}

/** No trade of the period is made before this time. */
export function findMatchingStart(market: MarketConfig, period: PeriodIndex): bigint {
  const [first] = scheduleOf(market, period).windows;
  if (first === undefined) return startOf(market, period);
  return hasTrait(market.mechanism, 'tradesAtOnce') ? first.startMs : first.endMs;
}

/** The phase of that name, or undefined where the mechanism has none. */
export const windowOf = (
  market: MarketConfig,
  period: PeriodIndex,
  name: PhaseName,
  biddingRound = 1,
): Window | undefined =>
  scheduleOf(market, period).windows.find(
    (window) => window.name === name && window.biddingRound === biddingRound,
  );

/** From here on markReveal is late: the last quarter of the reveal window. */
export function revealLateOf(market: MarketConfig, period: PeriodIndex, biddingRound = 1): bigint {
  const window = windowOf(market, period, 'reveal', biddingRound);
  const { startMs, endMs } = present(window, 'a market with reveals');
  return startMs + ((endMs - startMs) * 3n) / 4n;
}

const FIRST = 0n as PeriodIndex;

/** The first period that opens after a time. */
export const firstOpenedAfter = (market: MarketConfig, time: bigint): PeriodIndex =>
  ((time - periodTimes(market, FIRST).opens) / market.periodMs + 1n) as PeriodIndex;

/**
 * The last delivery period that the market has at a time: its orders are open, or have been; in a
 * bilateral one its last listings are in.
 */
export function tradingPeriod(market: MarketConfig, time: ChainMs): PeriodIndex {
  const givenMs = windowOf(market, FIRST, 'listing')?.endMs ?? periodTimes(market, FIRST).opens;
  return ((time - givenMs) / market.periodMs) as PeriodIndex;
}

/** First period that starts at or after a time. */
export const firstPeriodFrom = (market: MarketConfig, time: bigint): PeriodIndex =>
  ((time + market.periodMs - 1n) / market.periodMs) as PeriodIndex;

/** Whole Wh that a connection of so many W can carry in a period (settlement 2.1). */
export const mostWh = (watts: bigint, ms: bigint): bigint => (watts * ms) / 3_600_000n;

/** How long what settlement read stays in the state (settlement 3.5). */
export const keepMs = (market: MarketConfig): bigint =>
  BigInt(market.params.correctionDays) * 86_400_000n;

/** The newest period that may be gone from the state by a time; undefined: none is. */
export function goneBy(market: MarketConfig, timeMs: bigint): PeriodIndex | undefined {
  const period = (timeMs - keepMs(market)) / market.periodMs - 1n;
  return period < 0n ? undefined : (period as PeriodIndex);
}

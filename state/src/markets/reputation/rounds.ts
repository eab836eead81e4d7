// The number of bidding rounds of a period in a market with `adaptiveRounds`
// (market-reputation 1.3).
import type { PeriodIndex } from '../../../../core/src/amount.js';
import type { MarketConfig } from '../../../../core/src/markets.js';
import { estimateDuration, RECENT_DURATIONS } from '../../../../market/src/reputation/duration.js';
import type { ReadLeaf, World } from '../../world.js';
import { PERIOD_ROUNDS, RECENT_ROUNDS } from './tables.js';

/** A period's first sealed bid fixes the number; until then it is the current estimate. */
export function findRounds(read: ReadLeaf, market: MarketConfig, period: PeriodIndex): number {
  const { adaptiveRounds, biddingRounds } = market.params;
  if (!adaptiveRounds) return biddingRounds;
  const fixed = read(PERIOD_ROUNDS, { market: market.id, period });
  if (fixed !== undefined) return fixed.rounds;
  const needed = read(RECENT_ROUNDS, market.id)?.needed ?? [];
  return estimateDuration(needed, { step: 1, shortest: 1, longest: biddingRounds });
}

/** Returns the market with the period's own number of bidding rounds, which gives its schedule. */
export function limitRounds(
  read: ReadLeaf,
  market: MarketConfig,
  period: PeriodIndex,
): MarketConfig {
  if (!market.params.adaptiveRounds) return market;
  const biddingRounds = findRounds(read, market, period);
  return { ...market, params: { ...market.params, biddingRounds } };
}

export function recordNeededRounds(world: World, market: MarketConfig, rounds: number): void {
  const before = world.get(RECENT_ROUNDS, market.id)?.needed ?? [];
  world.set(RECENT_ROUNDS, market.id, { needed: [...before, rounds].slice(-RECENT_DURATIONS) });
}

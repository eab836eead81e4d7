// limits (market-metered 1, 2): the terms of a home in a market where nobody bids. They hold from
// the first period that starts after their block, so nobody sets them by what the meter has shown.
import {
  type ChainMs,
  largest,
  least,
  type PeriodIndex,
  type Price,
} from '../../../../core/src/amount.js';
import { hasParam, type MarketConfig } from '../../../../core/src/markets.js';
import { hasPool } from '../../../../core/src/mechanismTraits.js';
import { defaultTerms, type Terms } from '../../../../market/src/metered/share.js';
import { supports } from '../../../../core/src/rules.js';
import { marketOf, marketWith } from '../../chain.js';
import { PERIODS } from '../../schema.js';
import { meterOf, type TxRule } from '../../tx/context.js';
import type { ReadLeaf, World } from '../../world.js';
import { listParkedPeriods } from '../../parking/hold.js';
import { type DatedTerms, LIMITS, type LimitsKey, MAX_TERMS } from './tables.js';

export const limits: TxRule<'limits'> = ({ world, chain, sender: home, timeMs }, tx) => {
  const { sellFrom, buyUpTo, preferGreen } = tx.body;
  // Limits may be set before a vote turns residual sharing on.
  const market = supports(chain.version, 'limitsEverywhere')
    ? (marketOf(chain, tx.body.market) ?? 'UNKNOWN_MARKET')
    : marketWith(chain, 'metered', { market: tx.body.market });
  if (typeof market === 'string') return market;
  if (!hasPool(market) && !hasParam(market.mechanism, 'residualSharing')) return 'WRONG_MECHANISM';
  if (home.role !== 'prosumer') return 'NOT_ALLOWED';
  // Where it is enrolled from a later period on, its terms may be there before.
  if (meterOf(world, home)?.market !== market.id) return 'NOT_ENROLLED';
  const fromPeriod = (timeMs / market.periodMs + 1n) as PeriodIndex;
  const key = { market: market.id, account: tx.sender };
  const parked = listParkedPeriods(world, market.id);
  const before = stillNeeded(world, market, { key, timeMs, parked });
  const others = before.filter((one) => one.fromPeriod < fromPeriod);
  if (parked.length > 0 && others.length >= MAX_TERMS) return 'PERIOD_PARKED';
  const terms = [...others, { fromPeriod, sellFrom, buyUpTo, preferGreen }];
  return () => world.set(LIMITS, key, { terms: terms.slice(-MAX_TERMS) });
};

/** Terms that a period which is not settled yet may have. */
function stillNeeded(
  world: World,
  market: MarketConfig,
  {
    key,
    timeMs,
    parked,
  }: { readonly key: LimitsKey; readonly timeMs: ChainMs; readonly parked: readonly bigint[] },
): readonly DatedTerms[] {
  const terms = world.get(LIMITS, key)?.terms ?? [];
  const oldest = oldestOpen(world, market, timeMs);
  return terms.filter(({ fromPeriod }, i) => {
    const next = terms[i + 1];
    if (next === undefined || next.fromPeriod > oldest) return true;
    return parked.some((period) => period >= fromPeriod && period < next.fromPeriod);
  });
}

/** The first period that is not settled yet; an outage moves deadlines (consensus 5a.6). */
function oldestOpen(world: World, market: MarketConfig, timeMs: ChainMs): bigint {
  const usual = largest(timeMs - market.params.readingDeadlineMs, 0n) / market.periodMs;
  const waiting = world.entries(PERIODS, market.id).find(({ value }) => value.settleAtMs > timeMs);
  return waiting === undefined ? usual : least<bigint>(usual, waiting.key.period);
}

/** What a home has said for a period. */
export function limitsAt(
  read: ReadLeaf,
  market: MarketConfig,
  { account, period }: { readonly account: LimitsKey['account']; readonly period: PeriodIndex },
): Terms {
  const { feedIn, retail } = market.params;
  const own = read(LIMITS, { market: market.id, account })?.terms ?? [];
  return (
    own.filter(({ fromPeriod }) => fromPeriod <= period).at(-1) ??
    defaultTerms({ feedIn: feedIn as Price, retail: retail as Price })
  );
}

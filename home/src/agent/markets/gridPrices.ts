// How a home answers to the DSO's prices in a `reputation` market: a clean seller passes the
// subsidy on (market-reputation 1.15), and a buyer weighs congestion fees against its limit (1.9).
import { largest, sumOf } from '../../../../core/src/amount.js';
import { lowerAsk } from '../../../../market/src/reputation/subsidyGame.js';
import { limitsOf } from '../limits.js';
import type { QuoteNews } from '../news.js';
import type { PeriodWork } from '../periodWork.js';

/** The ask with which a home earns as much as it would with `ask` and no subsidy. */
export function passOnSubsidy(
  { home, market, subsidy }: Pick<PeriodWork, 'home' | 'market' | 'subsidy'>,
  ask: bigint,
): bigint {
  if (subsidy === 0n || home.account()?.isClean !== true) return ask;
  return lowerAsk(ask, subsidy, { tick: market.params.tick, lowestAsk: market.params.feedIn });
}

/** Per kWh: a pair pays for each congested branch that lies between the two. */
const computeFee = (buyer: QuoteNews, seller: QuoteNews): bigint =>
  sumOf(
    (buyer.congested ?? [])
      .filter(({ line }) => seller.congested?.some((one) => one.line === line))
      .map(({ fee }) => fee),
  );

/**
 * The sellers whose price with the fee is within the buyer's limit, cheapest first.
 * undefined: the fees change nothing, so the buyer need not name anybody.
 */
export function weighFees(
  { home, market }: Pick<PeriodWork, 'home' | 'market'>,
  own: QuoteNews,
  sellers: readonly QuoteNews[],
): readonly QuoteNews[] | undefined {
  // An order by hand may bid above the owner's usual limit.
  const limit = largest(own.price, limitsOf(market, home.terms()).buyUpTo);
  // Twice the price, so that the mean of bid and ask stays whole.
  const costs = sellers.map((seller) => {
    const fee = computeFee(own, seller);
    return { seller, fee, cost: own.price + seller.price + 2n * fee };
  });
  if (costs.every(({ fee }) => fee === 0n)) return undefined;
  const ranked = costs
    .filter(({ cost }) => cost <= 2n * limit)
    .sort((a, b) => Number(a.cost - b.cost))
    .map(({ seller }) => seller);
  return sellers.every((seller, i) => ranked[i] === seller) ? undefined : ranked;
}

// How a home answers to the DSO's prices in a `reputation` market: a clean seller passes the
// subsidy on (market-reputation 1.17), and a buyer weighs congestion fees against its limit (1.9).
import { largest, sumOf } from '../../../../core/src/amount.js';
import { lowerAsk } from '../../../../market/src/reputation/subsidyGame.js';
import { limitsOf } from '../limits.js';
import type { PeriodNews, QuoteNews } from '../news.js';
import type { PeriodWork } from '../periodWork.js';

/** What the boards have told a home about the subsidy that it earns. */
export class Subsidies {
  #isClean = false;
  #newest: Pick<PeriodNews, 'market' | 'period' | 'subsidies'> | undefined;

  see({ market, period, subsidies, sellers = [] }: PeriodNews, account: string): void {
    if (subsidies === undefined) return;
    if (market === this.#newest?.market && period < this.#newest.period) return;
    this.#newest = { market, period, subsidies };
    this.#isClean = sellers.find((one) => one.account === account)?.isClean ?? this.#isClean;
  }

  /** Per kWh; 0 if it is not known. */
  find(market: string, period: bigint): bigint {
    if (!this.#isClean || market !== this.#newest?.market) return 0n;
    return this.#newest.subsidies?.[Number(period - this.#newest.period)] ?? 0n;
  }
}

/** The ask with which a home earns as much as it would with `ask` and no subsidy. */
export function passOnSubsidy(
  { market, subsidy = 0n }: Pick<PeriodWork, 'market' | 'subsidy'>,
  ask: bigint,
): bigint {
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
  { sellers, maxLossFee }: { readonly sellers: readonly QuoteNews[]; readonly maxLossFee: bigint },
): readonly QuoteNews[] | undefined {
  // An order by hand may bid above the owner's usual limit.
  const limit = largest(own.price, limitsOf(market, home.terms()).buyUpTo);
  // Twice the price, so that the mean of bid and ask stays whole.
  const costs = sellers.map((seller) => {
    const fee = computeFee(own, seller) + maxLossFee;
    return { seller, fee, cost: own.price + seller.price + 2n * fee };
  });
  if (costs.every(({ fee }) => fee === 0n)) return undefined;
  const ranked = costs
    .filter(({ cost }) => cost <= 2n * limit)
    .sort((a, b) => Number(a.cost - b.cost))
    .map(({ seller }) => seller);
  return sellers.every((seller, i) => ranked[i] === seller) ? undefined : ranked;
}

// What follows from the terms of an owner where they limit nothing, or leave nothing to trade.
// Such terms are taken, since tariffs change; but often a price was meant in cents.
import { largest, least } from '../../../core/src/amount.js';
import { everyPrice, type MarketConfig } from '../../../core/src/markets.js';
import { type MarketTerms, termsOf, withTerms } from '../../../core/src/marketTerms.js';
import { limitsOf } from './limits.js';
import type { Terms } from './terms.js';

export const REMARKS = ['nobodyBuys', 'sellNeverLimits', 'buyNeverLimits', 'nobodySells'] as const;
export type Remark = (typeof REMARKS)[number];

type Prices = Pick<Terms, 'sellFrom' | 'buyUpTo'>;

/** Prices of the grid, and of the neighbours in a market: base units per kWh. */
interface Grid {
  readonly feedIn: bigint;
  readonly retail: bigint;
  /** That a neighbour pays. */
  readonly most: bigint;
  readonly wheeling: bigint;
}

/**
 * Lists each market at every price that a limit can meet from `nowMs` (chain ms) on: in each tariff
 * band of its present terms and of those that are approved for later.
 */
export function listPricesAhead(
  markets: readonly MarketConfig[],
  terms: readonly MarketTerms[],
  nowMs: bigint,
): readonly MarketConfig[] {
  return withTerms(markets, terms).flatMap((market) => {
    const own = termsOf(terms, market.id);
    if (own.length === 0) return everyPrice(market);
    return own
      .filter(({ closed }, index) => !closed && (own[index + 1]?.fromMs ?? nowMs + 1n) > nowMs)
      .flatMap((one) => everyPrice(one.market));
  });
}

/** `markets`: the result of `listPricesAhead`. A remark has to hold in all of them. */
export function remarksOn(
  { sellFrom, buyUpTo }: Prices,
  markets: readonly MarketConfig[],
): readonly Remark[] {
  const remarks: Remark[] = [];
  const grids = markets.map((market): Grid => {
    const { feedIn, retail } = market.params;
    const others = limitsOf(market, { sellFrom: undefined, buyUpTo: undefined });
    return { feedIn, retail, most: others.buyUpTo, wheeling: retail - others.buyUpTo };
  });
  if (grids.length === 0) return remarks;
  const inAll = (is: (one: Grid) => boolean): boolean => grids.every(is);
  if (sellFrom !== undefined && inAll(({ most }) => sellFrom > most)) remarks.push('nobodyBuys');
  else if (sellFrom !== undefined && inAll(({ feedIn }) => sellFrom < feedIn))
    remarks.push('sellNeverLimits');
  if (buyUpTo !== undefined && inAll(({ retail }) => buyUpTo > retail))
    remarks.push('buyNeverLimits');
  else if (buyUpTo !== undefined && inAll(({ feedIn, wheeling }) => buyUpTo - wheeling < feedIn))
    remarks.push('nobodySells');
  return remarks;
}

/** A sentence for each; `price` writes one for people. */
export function remarkSentences(
  prices: Prices,
  markets: readonly MarketConfig[],
  price: (value: bigint) => string,
): readonly string[] {
  const { sellFrom = 0n, buyUpTo = 0n } = prices;
  if (markets.length === 0) return [];
  const describe = (name: 'feedIn' | 'retail'): string => {
    const values: readonly bigint[] = markets.map(({ params }) => params[name]);
    const low = values.reduce((a, b) => least(a, b));
    const high = values.reduce((a, b) => largest(a, b));
    if (low === high) return price(low);
    return name === 'feedIn' ? `at least ${price(low)}` : `at most ${price(high)}`;
  };
  const [sell, buy] = [sellFrom, buyUpTo].map(price);
  const [pays, charges] = [describe('feedIn'), describe('retail')];
  const sentences: Readonly<Record<Remark, string>> = {
    nobodyBuys: `Nobody will buy at ${sell} or more, because the grid charges ${charges}.`,
    sellNeverLimits:
      `A minimum selling price of ${sell} has no effect, ` + `because the grid pays ${pays}.`,
    buyNeverLimits:
      `A maximum buying price of ${buy} has no effect, ` + `because the grid charges ${charges}.`,
    nobodySells: `Nobody will sell at ${buy} or less, because the grid pays ${pays}.`,
  };
  return remarksOn(prices, markets).map((remark) => sentences[remark]);
}

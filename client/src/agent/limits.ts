// The prices that a home trades within: its owner's, and where the grid is better than a neighbour.
import { wheelingOf, type MarketConfig } from '../../../core/src/markets.js';
import type { Terms } from './terms.js';

export interface Limits {
  /** On the tick, base units per kWh. */
  readonly sellFrom: bigint;
  /** Without the grid's fees, which a buyer pays besides. */
  readonly buyUpTo: bigint;
}

export function limitsOf(
  market: MarketConfig,
  { sellFrom, buyUpTo }: Pick<Terms, 'sellFrom' | 'buyUpTo'>,
): Limits {
  const { feedIn, retail, tick } = market.params;
  const from = sellFrom === undefined || sellFrom < feedIn ? feedIn : sellFrom;
  const upTo = buyUpTo === undefined || buyUpTo > retail ? retail : buyUpTo;
  return {
    sellFrom: ((from + tick - 1n) / tick) * tick,
    buyUpTo: ((upTo - wheelingOf(market)) / tick) * tick,
  };
}

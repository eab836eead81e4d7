// The prices that a home trades within: its owner's, and where the grid is better than a neighbour.
import { largest, least } from '../../../core/src/amount.js';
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

/**
 * With residual sharing, energy without a contract still gets the pool's price, but only pro rata
 * where its side is the larger one. To be served first, a home gives up at most this part of the
 * span between the grid's prices.
 */
export const POOL_MARGIN_PERCENT = 10;

/** How far the built-in strategy concedes: a contract must not be worse than the pool. */
export function computeConcessionLimits(
  market: MarketConfig,
  terms: Pick<Terms, 'sellFrom' | 'buyUpTo'>,
): Limits {
  const limits = limitsOf(market, terms);
  const { residualSharing, price, feedIn, retail, tick } = market.params;
  if (!residualSharing) return limits;
  const margin = (((retail - feedIn) * BigInt(POOL_MARGIN_PERCENT)) / 100n / tick) * tick;
  return {
    sellFrom: largest(limits.sellFrom, price - margin),
    buyUpTo: least(limits.buyUpTo, price + margin),
  };
}

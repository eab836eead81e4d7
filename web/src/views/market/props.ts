// What the parts of the view of a market are handed.
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';

export type Market = ResultOf<'market_list'>['markets'][number];

export type Period = ResultOf<'market_period'>;

export interface OfMarket {
  readonly market: Market;
  /** Whose orders are shown; undefined: nobody's. */
  readonly account: string | undefined;
  /** Chain ms. */
  readonly nowMs: number;
}

/** With the period that is traded now. */
export interface OfPeriod extends OfMarket {
  readonly period: Period;
}

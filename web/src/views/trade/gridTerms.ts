// Chooses the grid prices by which the trace of a delivery period explains its bill.
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';
import { type GridTerms, hasNetting } from '../../../../core/src/gridOnly.js';

type Market = Pick<ResultOf<'market_period'>['parameters'], 'mechanism' | 'params' | 'since'>;

/**
 * Returns the prices of the period itself. If the node has forgotten the period, today's prices
 * serve only in a market whose prices have never varied; otherwise the result is undefined.
 */
export function findGridTerms(today: Market, ofPeriod: Market | undefined): GridTerms | undefined {
  const { tariffs } = today.params;
  const varies = today.since !== undefined || (Array.isArray(tariffs) && tariffs.length > 0);
  if (ofPeriod === undefined && varies) return undefined;
  const market = ofPeriod ?? today;
  const { retail, feedIn } = market.params;
  const isNetted = hasNetting(market);
  return { retail: BigInt(String(retail)), feedIn: BigInt(String(feedIn)), isNetted };
}

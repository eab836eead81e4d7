// The market parameters of one delivery period. Tariff bands and approved proposals make them
// differ from those in `market_list`, which are of the period that ran when the page asked.
import { useTold } from '../../source/live.js';
import type { Period } from './props.js';

export type Params = Period['parameters']['params'];

/** A proposal can still change a period that is not open for trade, so the page asks again. */
const EVERY_MS = 30_000;

/** Returns undefined until the node has answered. */
export function useParams(market: string, period: number): Params | undefined {
  const asked = { market, period: String(period) };
  return useTold('market_period', asked, EVERY_MS).value?.value.parameters.params;
}

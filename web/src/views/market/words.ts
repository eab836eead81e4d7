// What the view of the market says.
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';
import { marketPart } from '../../../../messages/generated/market.js';
import { selectWords } from '../../show/language.js';
import { energy } from '../../show/numbers.js';

export type Phase = ResultOf<'market_period'>['phase'];

export const marketWords = selectWords(marketPart, 'view');

export const worthWords = selectWords(marketPart, 'worth');

/** `wh` is positive if the home takes it. */
export function describeFlow(wh: number, isCertain: boolean): string {
  const kWh = `${isCertain ? '' : '≈\u00A0'}${energy(Math.abs(wh), 2)}`;
  return worthWords()[wh > 0 ? 'takes' : 'gives']({ kWh });
}

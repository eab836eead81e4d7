// The sentences for a bid that took no part in its auction, the same in every view.
import type { Outcome } from '../../../client/src/agent/bid.js';
import { householdPart } from '../../../messages/generated/household.js';
import { selectWords } from './language.js';
import { formatSmallMoney } from './smallMoney.js';

const words = selectWords(householdPart, 'missedBid');

export type Miss = Exclude<Outcome, 'filled' | 'unmatched'>;

export const isMiss = (name: string | undefined): name is Miss =>
  name === 'notSent' || name === 'void' || name === 'forfeited';

/** `forfeited` is in base units; undefined: it is not known here. */
export function describeMiss(outcome: Miss, forfeited?: string): string {
  const say = words();
  if (outcome !== 'forfeited' || forfeited === undefined) return say[outcome];
  return `${say.forfeited} ${say.cost({ amount: formatSmallMoney(forfeited) })}`;
}

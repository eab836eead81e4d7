// A bid that would not be opened in time is none: its bond would be lost (settlement 2.2).
// Neither does a home lock a bond for a bid that the floor price excludes (market-reputation 1.4).
import type { Price } from '../../../core/src/amount.js';
import { checkFloor } from '../../../market/src/reputation/quote.js';
import { decide, decideWish, type Deciding, type Decision } from './decide.js';
import { habitOf } from './habits.js';
import type { Wished } from './wishes.js';

/** `wished`: by the owner's hand; undefined: the agent decides. */
export function decideInTime(deciding: Deciding, wished: Wished | undefined): Decision {
  const decision = wished === undefined ? decide(deciding) : decideWish(deciding, wished);
  if (!('bid' in decision)) return decision;
  const { home, market, lastPrices } = deciding;
  const { side, price } = decision.bid;
  if (checkFloor({ side, price: price as Price }, lastPrices?.floor) !== undefined)
    return { why: 'floor', wanted: decision.bid };
  const isLate = habitOf(market)?.isSealed === true && home.isLate?.() === true;
  return isLate ? { why: 'late', wanted: decision.bid } : decision;
}

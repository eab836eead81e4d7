// What a home does in which market. A mechanism is a file of markets/ and a line here.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import type { MarketConfig, Mechanism } from '../../../core/src/markets.js';
import { windowOf } from '../../../state/src/boundary/timing.js';
import type { Habit } from './habit.js';
import { bilateral } from './markets/bilateral.js';
import { auction, internalPrice } from './markets/neighbourhood.js';
import { openOrder, twoRound } from './markets/open.js';
import { reputation } from './markets/reputation.js';
import { sealed } from './markets/sealed.js';

const call: Habit = { keepsPrice: true, ...sealed };
const book: Habit = { keepsPrice: true, ...openOrder };

const HABITS: { readonly [M in Mechanism]: (market: MarketConfig) => Habit | undefined } = {
  call: () => call,
  'two-round': () => twoRound,
  uniform: () => book,
  continuous: () => book,
  neighbourhood: ({ params }) => (params.pricing === 'internal' ? internalPrice : auction),
  reputation: () => reputation,
  bilateral: () => bilateral,
  metered: () => undefined,
  sharing: () => undefined,
};

/** undefined: nobody bids there (markets/metered.ts). */
export const habitOf = (market: MarketConfig): Habit | undefined =>
  HABITS[market.mechanism](market);

/** Until when an owner can have it another way, chain ms. */
export function changesUntilMs(market: MarketConfig, period: bigint): number {
  const habit = habitOf(market);
  if (habit === undefined) return Number(period * market.periodMs);
  const { phase, changesUntilMs: until } = habit;
  const window = windowOf(market, period as PeriodIndex, phase);
  return Number(until?.(market, period) ?? present(window, `the phase ${phase}`).endMs);
}

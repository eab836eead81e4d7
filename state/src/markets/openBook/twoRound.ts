// The two-round auction on the chain (market-two-round 1-9): round 1 at `clear`, references, quotes
// of the agents by `adjust` transactions, round 2 at the step `adjust`. Reserves never come here.
import type { Price } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import { quotesPerPrice } from '../../../../market/src/twoRound/adjust.js';
import { clearRound1, clearRound2 } from '../../../../market/src/twoRound/clear.js';
import type { MarketStep, StepResult } from '../../boundary/step.js';
import { periodGroup, REFERENCES } from '../../schema.js';
import { byTrades } from '../../settlement/trades.js';
import type { ChainMechanism } from '../mechanism.js';
import { applyLockPrice, type BookOrder, bookTrades, putOrder, tradedOff } from './book.js';
import { clearBook, closeRest, dealsOf, isLate, listOpenOrders, stepBook } from './clear.js';
import { cancel, terms } from './openOrders.js';

const optionsOf = ({ market }: MarketStep) => ({
  tick: market.params.tick,
  mode: market.params.mode as 'repeat' | 'single',
});

const clear = (step: MarketStep): StepResult =>
  clearBook(step, (at, orders) => {
    const { trades, remainingWh, references } = clearRound1(
      listOpenOrders(step, orders),
      optionsOf(step),
    );
    bookTrades(at, dealsOf(orders, trades));
    orders.forEach((one, i) => {
      const left = present(remainingWh[i], 'a remainder per order');
      const order = tradedOff(at.market, one.order, one.order.energyWh - left);
      putOrder(at, one, left === 0n ? undefined : order);
    });
    for (const { type = '', askMax, bidMin } of references)
      step.world.set(REFERENCES, { ...at.key, type }, { askMax, bidMin });
    return { status: 'adjust' };
  });

const referencesOf = ({ world, due }: MarketStep) => world.entries(REFERENCES, periodGroup(due));

const adjust = (step: MarketStep): StepResult =>
  stepBook(step, (at, orders) => {
    // Round 2 too late is void by itself: the trades of round 1 stand (consensus 5a.6d).
    const { trades, remainingWh } = isLate(step)
      ? { trades: [], remainingWh: orders.map(({ order }) => order.energyWh) }
      : round2(step, orders);
    const priced = { chain: step.chain, market: step.market, period: step.due.period };
    const locked = orders.map(({ account, order }) => ({
      account,
      order: applyLockPrice(priced, order),
    }));
    bookTrades(at, dealsOf(locked, trades));
    closeRest(at, locked, remainingWh);
    for (const { key } of referencesOf(step)) step.world.delete(REFERENCES, key);
    return { status: 'cleared', live: 0 };
  });

const round2 = (step: MarketStep, orders: readonly BookOrder[]) =>
  clearRound2(
    {
      orders: listOpenOrders(step, orders),
      remainingWh: orders.map(({ order }) => order.energyWh),
      references: referencesOf(step).map(({ key, value }) => ({
        type: key.type,
        askMax: value.askMax as Price | undefined,
        bidMin: value.bidMin as Price | undefined,
      })),
      quotes: (index, number, before) => orders[index]?.order.quotes[number - 1] ?? before,
    },
    {
      ...optionsOf(step),
      maxSteps: step.market.params.maxSteps,
      perPrice: quotesPerPrice(step.chain.priceDecimals),
    },
  );

export const twoRound: ChainMechanism = {
  ...byTrades,
  bids: { cancel, terms },
  steps: { clear, adjust },
};

// The two-round auction on the chain (market-two-round 1-9): round 1 at `clear`, references, quotes
// of the agents by `adjust` transactions, round 2 at the step `adjust`. Reserves never come here.
import type { Price } from '../../../../core/src/amount.js';
import type { OpenTrade } from '../../../../market/src/openBook.js';
import { quotesPerPrice } from '../../../../market/src/twoRound/adjust.js';
import { clearRound1, clearRound2 } from '../../../../market/src/twoRound/clear.js';
import { type MarketStep, periodKey, type StepResult } from '../../boundary/step.js';
import { tallyBook } from '../../confirmation/itemise.js';
import { periodGroup, REFERENCES } from '../../schema.js';
import { byTrades } from '../../settlement/trades.js';
import { type Clearing, runClearing } from '../clearing.js';
import type { ChainMechanism } from '../mechanism.js';
import { applyLockPrice, type BookOrder, closeOrder, putOrder } from './book.js';
import {
  CLEARED,
  closeRest,
  findOnlyOrder,
  isLate,
  listOpenOrders,
  matchBook,
  openBook,
  takeTraded,
} from './clear.js';
import { cancel, terms } from './openOrders.js';

const optionsOf = ({ market }: MarketStep) => ({
  tick: market.params.tick,
  mode: market.params.mode as 'repeat' | 'single',
});

function runRound1(step: MarketStep, orders: readonly BookOrder[]): readonly OpenTrade[] {
  const open = listOpenOrders(step, orders);
  const { trades, references } = clearRound1(open, optionsOf(step));
  tallyBook(step, 'book', { owners: orders, orders: open, trades });
  for (const { type = '', askMax, bidMin } of references)
    step.world.set(REFERENCES, { type, ...periodKey(step) }, { askMax, bidMin });
  return trades;
}

const ROUND_1: Clearing = {
  match: (step) => matchBook(step, (orders) => runRound1(step, orders), isLate(step)),
  booksTradesFirst: true,
  bookBidder(step, bidder, isVoid) {
    const [at, one] = [openBook(step), findOnlyOrder(step, bidder)];
    if (isVoid) closeOrder(at, one, 'VOID');
    const rest = isVoid ? undefined : takeTraded(at, one, bidder);
    if (rest !== undefined) putOrder(at, one, rest.order);
  },
  finish: (_, isVoid) => (isVoid ? CLEARED : { status: 'adjust' }),
};

const referencesOf = ({ world, due }: MarketStep) => world.entries(REFERENCES, periodGroup(due));

const ROUND_2: Clearing = {
  // Round 2 too late is void by itself: the trades of round 1 stand (consensus 5a.6d).
  match: (step) => matchBook(step, (orders) => (isLate(step) ? [] : runRound2(step, orders))),
  booksTradesFirst: true,
  bookBidder(step, bidder) {
    const { account, order } = findOnlyOrder(step, bidder);
    const priced = { chain: step.chain, market: step.market, period: step.due.period };
    closeRest(openBook(step), { account, order: applyLockPrice(priced, order) }, bidder);
  },
  finish(step) {
    for (const { key } of referencesOf(step)) step.world.delete(REFERENCES, key);
    return CLEARED;
  },
};

const clear = (step: MarketStep): StepResult => runClearing(step, ROUND_1);
const adjust = (step: MarketStep): StepResult => runClearing(step, ROUND_2);

function runRound2(step: MarketStep, orders: readonly BookOrder[]): readonly OpenTrade[] {
  const open = listOpenOrders(step, orders);
  const { trades } = clearRound2(
    {
      orders: open,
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
  const quoted = open.map((one, i) => ({ quotes: orders[i]?.order.quotes ?? [], ...one }));
  tallyBook(step, 'round2', { owners: orders, orders: quoted, trades });
  return trades;
}

export const twoRound: ChainMechanism = {
  ...byTrades,
  bids: { cancel, terms },
  steps: { clear, adjust },
};

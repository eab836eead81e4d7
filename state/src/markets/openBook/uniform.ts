// The uniform-price market on the chain (market-uniform 1-5): open orders until `clear`, one price.
import { compareBytes } from '../../../../core/src/bytes.js';
import { present } from '../../../../core/src/assert.js';
import type { OpenTrade } from '../../../../market/src/openBook.js';
import { clearUniform } from '../../../../market/src/uniform/clear.js';
import type { MarketStep, StepResult } from '../../boundary/step.js';
import { listTieBreakers, tallyBook } from '../../confirmation/itemise.js';
import { byTrades } from '../../settlement/trades.js';
import { type Clearing, runClearing } from '../clearing.js';
import type { ChainMechanism } from '../mechanism.js';
import { type BookOrder, closeOrder } from './book.js';
import {
  CLEARED,
  closeRest,
  findOnlyOrder,
  isLate,
  listOpenOrders,
  matchBook,
  openBook,
} from './clear.js';
import { cancel, terms } from './openOrders.js';

function runAuction(step: MarketStep, orders: readonly BookOrder[]): readonly OpenTrade[] {
  const ids = listTieBreakers(
    step,
    orders.map(({ account }) => account),
  );
  const findId = (index: number) => present(ids[index], 'an order of the book');
  const open = listOpenOrders(step, orders);
  const { trades } = clearUniform(open, {
    tick: step.market.params.tick,
    compareIds: (a, b) => compareBytes(findId(a), findId(b)),
  });
  tallyBook(step, 'book', { owners: orders, orders: open, trades });
  return trades;
}

const AUCTION: Clearing = {
  match: (step) => matchBook(step, (orders) => runAuction(step, orders), isLate(step)),
  booksTradesFirst: true,
  bookBidder(step, bidder, isVoid) {
    const one = findOnlyOrder(step, bidder);
    if (isVoid) closeOrder(openBook(step), one, 'VOID');
    else closeRest(openBook(step), one, bidder);
  },
  finish: () => CLEARED,
};

const clear = (step: MarketStep): StepResult => runClearing(step, AUCTION);

export const uniform: ChainMechanism = {
  ...byTrades,
  bids: { cancel, terms },
  steps: { clear },
};

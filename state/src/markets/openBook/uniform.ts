// The uniform-price market on the chain (market-uniform 1-5): open orders until `clear`, one price.
import { compareIds } from '../../../../core/src/bytes.js';
import { present } from '../../../../core/src/assert.js';
import type { OpenTrade } from '../../../../market/src/openBook.js';
import { clearUniform } from '../../../../market/src/uniform/clear.js';
import type { MarketStep, StepResult } from '../../boundary/step.js';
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
  const accountOf = (index: number) => present(orders[index], 'an order of the book').account;
  return clearUniform(listOpenOrders(step, orders), {
    tick: step.market.params.tick,
    compareIds: (a, b) => compareIds(accountOf(a), accountOf(b)),
  }).trades;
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

// The uniform-price market on the chain (market-uniform 1-5): open orders until `clear`, one price.
import { compareIds } from '../../../../core/src/bytes.js';
import { present } from '../../../../core/src/assert.js';
import { clearUniform } from '../../../../market/src/uniform/clear.js';
import type { MarketStep, StepResult } from '../../boundary/step.js';
import { byTrades } from '../../settlement/trades.js';
import type { ChainMechanism } from '../mechanism.js';
import { bookTrades } from './book.js';
import { clearBook, closeRest, dealsOf, listOpenOrders } from './clear.js';
import { cancel, terms } from './openOrders.js';

const clear = (step: MarketStep): StepResult =>
  clearBook(step, (at, orders) => {
    const accountOf = (index: number) => present(orders[index], 'an order of the book').account;
    const { trades, remainingWh } = clearUniform(listOpenOrders(step, orders), {
      tick: step.market.params.tick,
      compareIds: (a, b) => compareIds(accountOf(a), accountOf(b)),
    });
    bookTrades(at, dealsOf(orders, trades));
    closeRest(at, orders, remainingWh);
    return { status: 'cleared', live: 0 };
  });

export const uniform: ChainMechanism = {
  ...byTrades,
  bids: { cancel, terms },
  steps: { clear },
};

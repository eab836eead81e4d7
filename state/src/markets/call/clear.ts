// clear: forfeits the bonds of what was not revealed, runs the call auction, and turns locks of
// orders into locks of trades (settlement 2, market-call 6-11). A void period gives all back.
import { addMoney, type Money } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { clearCall } from '../../../../market/src/call/clear.js';
import { unwindsUndivided } from '../../boundary/batches.js';
import { type MarketStep, periodKey, type StepResult } from '../../boundary/step.js';
import type { Bidder } from '../../boundary/tables.js';
import { periodTimes } from '../../boundary/timing.js';
import { tallyBook } from '../../confirmation/itemise.js';
import {
  type Order,
  type OrderKey,
  ORDERS,
  periodGroup,
  PERIODS,
  type Trade,
} from '../../schema.js';
import { orderKey } from '../../settlement/homes.js';
import { findGreenRole, isInGreenClass, selectPeriod } from '../../sources/lookUp.js';
import type { Entry } from '../../table.js';
import { collateralOf, releaseLock, returnBond } from '../../tx/locks.js';
import { type Clearing, type Matching, runClearing } from '../clearing.js';
import {
  forfeit,
  isRevealMissed,
  keepBid,
  keepLock,
  keepUnrevealed,
  splitBond,
} from '../sealed.js';
import { computeForfeit, measureTurnout } from '../bonds.js';

const CALL: Clearing = {
  match,
  booksTradesFirst: false,
  bookBidder,
  finish: () => ({ status: 'cleared' }),
};

export const clear = (step: MarketStep): StepResult => runClearing(step, CALL);

function match(step: MarketStep): Matching {
  const { world, market, due } = step;
  const period = present(world.get(PERIODS, periodKey(step)), 'clear is due where a record is');
  const orders = world.entries(ORDERS, periodGroup(due));
  const isLate = step.timeMs >= periodTimes(market, due.period).deliveryStart;
  const isVoid = period.void || isLate || isRevealMissed(step, period);
  const opened = isVoid ? [] : orders.filter(({ value }) => value.revealed);
  const accounts = orders.map(({ key }) => key.account);
  const forfeits = new Map<AccountId, Money>();
  if ((market.params.bondByBid || unwindsUndivided(step)) && !isVoid) {
    const turnout = measureTurnout(
      period,
      opened.map(({ value }) => value),
    );
    for (const { key, value } of orders.filter((order) => !order.value.revealed)) {
      const bid = { bond: value.bond, declared: value };
      forfeits.set(key.account, computeForfeit(market, bid, turnout));
    }
  }
  return { accounts, orders: orders.length, trades: runAuction(step, opened), isVoid, forfeits };
}

/** The auction over the opened orders, in the order of time. */
function runAuction(step: MarketStep, opened: readonly Entry<OrderKey, Order>[]): readonly Trade[] {
  const at = selectPeriod(step);
  const book = opened.map(({ key: { account }, value: { side, energyWh, price, place } }) => {
    const green = isInGreenClass(at, account, side);
    const greenRole = findGreenRole(at, account, side);
    return { account, place, side, energyWh, price, green, greenRole };
  });
  book.sort((a, b) => (a.place < b.place ? -1 : 1));
  const accountOf = (order: number) => present(book[order], 'an order of the book').account;
  const { trades } = clearCall(book, { tick: step.market.params.tick });
  tallyBook(step, 'book', { owners: book, orders: book, trades });
  return trades.map(({ sell, buy, energyWh, price, biddingRound, queue }) => ({
    seller: accountOf(sell),
    buyer: accountOf(buy),
    energyWh,
    price,
    biddingRound,
    green: queue === 'green',
  }));
}

function bookBidder(step: MarketStep, bidder: Bidder, isVoid: boolean): void {
  const { world, ledger, market } = step;
  const { account, tradedWh, amount } = bidder;
  const key = orderKey(step, account);
  const order = present(world.get(ORDERS, key), 'a bidder has its order');
  world.delete(ORDERS, key);
  const { id, side, energyWh, lock, bond, revealed } = order;
  const bid = { key, id, side, energyWh, lock };
  if (isVoid) {
    (revealed ? releaseLock : returnBond)(ledger, account, addMoney(bond, lock));
    keepBid(step, bid, { outcome: 'VOID' });
  } else if (revealed)
    keepLock(step, bid, { wh: tradedWh, amount, sellerLock: collateralOf(market, tradedWh) });
  else if (market.params.bondByBid && bidder.forfeit !== undefined) {
    splitBond(step, account, { bond, forfeited: bidder.forfeit });
    keepUnrevealed(step, bid, bidder.forfeit);
  } else {
    forfeit(step, account, bond);
    keepBid(step, bid, { outcome: 'NOT_REVEALED' });
  }
}

// clear: forfeits the bonds of what was not revealed, runs the call auction, and turns locks of
// orders into locks of trades (settlement 2, market-call 6-11). A void period gives all back.
import { addMoney } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import { clearCall } from '../../../../market/src/call/clear.js';
import { done, type MarketStep, periodKey, type StepResult } from '../../boundary/step.js';
import { periodTimes } from '../../boundary/timing.js';
import { findGreenRole, isInGreenClass, selectPeriod } from '../../sources/lookUp.js';
import { payArrears } from '../../ledger/arrears.js';
import { type Order, ORDERS, periodGroup, PERIODS } from '../../schema.js';
import { collateralOf, releaseLock, returnBond } from '../../tx/locks.js';
import {
  type Bid,
  type Deal,
  forfeit,
  isRevealMissed,
  keepBid,
  keepLocks,
  storeDeals,
} from '../sealed.js';

type OpenedBid = Bid & Pick<Order, 'price' | 'place'>;

export function clear(step: MarketStep): StepResult {
  const { world, ledger, market, due } = step;
  const key = periodKey(step);
  const period = present(world.get(PERIODS, key), 'clear is due where a record is');
  const orders = world.entries(ORDERS, periodGroup(key));
  const isLate = step.timeMs >= periodTimes(market, due.period).deliveryStart;
  const isVoid = period.void || isLate || isRevealMissed(step, period);
  const opened: OpenedBid[] = [];
  for (const { key: at, value } of orders) {
    world.delete(ORDERS, at);
    const { id, side, energyWh, lock, price, place } = value;
    const bid = { key: at, id, side, energyWh, lock, price, place };
    if (value.revealed && !isVoid) opened.push(bid);
    else if (!isVoid) forfeit(step, at.account, value.bond);
    else if (value.revealed) releaseLock(ledger, at.account, addMoney(value.bond, value.lock));
    else returnBond(ledger, at.account, addMoney(value.bond, value.lock));
    if (isVoid) keepBid(step, bid, { outcome: 'VOID' });
    else if (!value.revealed) keepBid(step, bid, { outcome: 'NOT_REVEALED' });
  }
  const deals = dealsOf(step, opened);
  keepLocks(step, opened, { deals, sellerLock: (wh) => collateralOf(market, wh) });
  storeDeals(step, deals);
  world.set(PERIODS, key, { ...period, status: 'cleared', void: isVoid, trades: deals.length });
  payArrears(ledger);
  return done(orders.length);
}

/** The auction over the opened orders, in the order of time. */
function dealsOf(step: MarketStep, opened: OpenedBid[]): readonly Deal[] {
  opened.sort((a, b) => (a.place < b.place ? -1 : 1));
  const at = selectPeriod(step);
  const book = opened.map(({ key, side, energyWh, price }) => {
    const green = isInGreenClass(at, key.account, side);
    return { side, energyWh, price, green, greenRole: findGreenRole(at, key.account, side) };
  });
  const accountOf = (order: number) => present(opened[order], 'an order of the book').key.account;
  const { trades } = clearCall(book, { tick: step.market.params.tick });
  return trades.map(({ sell, buy, energyWh, price, biddingRound, queue }) => ({
    seller: accountOf(sell),
    buyer: accountOf(buy),
    energyWh,
    buyPrice: price,
    sellPrice: price,
    biddingRound,
    green: queue === 'green',
  }));
}

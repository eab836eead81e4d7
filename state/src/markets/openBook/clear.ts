// Steps that clear a book of open orders: what they have in common, and how trades by index become
// deals between orders. Which orders trade, the market says.
import { present } from '../../../../core/src/assert.js';
import type { OpenOrder, OpenTrade } from '../../../../market/src/openBook.js';
import { done, type MarketStep, periodKey, type StepResult } from '../../boundary/step.js';
import { periodTimes } from '../../boundary/timing.js';
import { payArrears } from '../../ledger/arrears.js';
import { findGreenRole, selectPeriod } from '../../sources/lookUp.js';
import type { PeriodRecord } from '../../schema.js';
import { changePeriod } from '../../tx/orders.js';
import {
  type BookAt,
  type BookDeal,
  bookOf,
  type BookOrder,
  closeOrder,
  putOrder,
  tradedOff,
} from './book.js';

/** Does something with all orders of a book; gives what is new in the record of the period. */
type Clearing = (at: BookAt, orders: readonly BookOrder[]) => Partial<PeriodRecord>;

export function stepBook(step: MarketStep, clearing: Clearing): StepResult {
  const { world, ledger, market } = step;
  const at = { world, ledger, market, key: periodKey(step) };
  const orders = bookOf(world, at.key);
  const change = clearing(at, orders);
  changePeriod(world, at.key, () => change);
  payArrears(ledger);
  return done(orders.length);
}

/** Executed at or past the start of delivery: the period is void (consensus 5a.6c). */
export const isLate = ({ market, due, timeMs }: MarketStep): boolean =>
  timeMs >= periodTimes(market, due.period).deliveryStart;

/** As `stepBook`; where it is late every order goes back, and the period is void. */
export const clearBook = (step: MarketStep, clearing: Clearing): StepResult =>
  stepBook(step, (at, orders) => {
    if (!isLate(step)) return clearing(at, orders);
    for (const one of orders) closeOrder(at, one, 'VOID');
    return { status: 'cleared', void: true, live: 0 };
  });

/** What the pure rules see of the orders. */
export const listOpenOrders = (
  step: MarketStep,
  orders: readonly BookOrder[],
): readonly OpenOrder[] =>
  orders.map(({ account, order }) => ({
    side: order.side,
    energyWh: order.energyWh,
    price: order.price,
    type: order.type,
    greenRole: findGreenRole(selectPeriod(step), account, order.side),
  }));

/** Trades by index as deals between orders of the book. */
export function dealsOf(
  orders: readonly BookOrder[],
  trades: readonly OpenTrade[],
): readonly BookDeal[] {
  const at = (index: number): BookOrder => present(orders[index], 'an order of the book');
  return trades.map(({ sell, buy, energyWh, price, biddingRound }) => ({
    seller: at(sell),
    buyer: at(buy),
    energyWh,
    price,
    biddingRound,
  }));
}

/** What was not traded of each order leaves the book. */
export function closeRest(
  at: BookAt,
  orders: readonly BookOrder[],
  remainingWh: readonly bigint[],
): void {
  orders.forEach((one, i) => {
    const traded = one.order.energyWh - present(remainingWh[i], 'a remainder per order');
    const order = tradedOff(at.market, one.order, traded);
    if (order.energyWh === 0n) putOrder(at, one, undefined);
    else closeOrder(at, { account: one.account, order }, 'UNMATCHED');
  });
}

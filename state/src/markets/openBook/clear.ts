// Steps that clear a book of open orders: what they have in common, and how trades by index become
// trades between accounts. Which orders trade, the market says.
import { assert, present } from '../../../../core/src/assert.js';
import type { OpenOrder, OpenTrade } from '../../../../market/src/openBook.js';
import { type MarketStep, periodKey } from '../../boundary/step.js';
import type { Bidder } from '../../boundary/tables.js';
import { periodTimes } from '../../boundary/timing.js';
import { BOOK, periodGroup, type PeriodRecord } from '../../schema.js';
import { orderKey } from '../../settlement/homes.js';
import { findGreenRole, selectPeriod } from '../../sources/lookUp.js';
import { openLockOf } from '../../tx/locks.js';
import type { Matching } from '../clearing.js';
import { growPosition } from '../deals.js';
import {
  type BookAt,
  type BookOrder,
  closeOrder,
  listBook,
  orderKeyOf,
  putOrder,
  tradedOff,
} from './book.js';

export const CLEARED: Partial<PeriodRecord> = { status: 'cleared', live: 0 };

export const openBook = (step: MarketStep): BookAt => ({
  world: step.world,
  ledger: step.ledger,
  market: step.market,
  key: periodKey(step),
});

/** Executed at or past the start of delivery: the period is void (consensus 5a.6c). */
export const isLate = ({ market, due, timeMs }: MarketStep): boolean =>
  timeMs >= periodTimes(market, due.period).deliveryStart;

/** Gets all orders of a book, earliest first. */
type Matcher = (orders: readonly BookOrder[]) => readonly OpenTrade[];

export function matchBook(step: MarketStep, matcher: Matcher, isVoid = false): Matching {
  const { world, due } = step;
  const entries = world.entries(BOOK, periodGroup(due));
  const orders = listBook(entries);
  const findAccount = (index: number) => present(orders[index], 'an order of the book').account;
  const trades = (isVoid ? [] : matcher(orders)).map((trade) => ({
    seller: findAccount(trade.sell),
    buyer: findAccount(trade.buy),
    energyWh: trade.energyWh,
    price: trade.price,
    biddingRound: trade.biddingRound,
    green: false,
  }));
  return { accounts: entries.map(({ key }) => key.account), orders: orders.length, trades, isVoid };
}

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

/** The orders of a bidder, earliest first. */
export function listOwnOrders(step: MarketStep, { account }: Bidder): readonly BookOrder[] {
  const key = orderKey(step, account);
  return listBook([{ key, value: present(step.world.get(BOOK, key), 'a bidder has orders') }]);
}

/** A market that matches at a step takes one order from each account. */
export function findOnlyOrder(step: MarketStep, bidder: Bidder): BookOrder {
  const orders = listOwnOrders(step, bidder);
  assert(orders.length === 1, 'a bidder has one order');
  return orders[0] as BookOrder;
}

/**
 * Moves the traded part of an order to its position, with its lock; no money moves. Returns the
 * rest of the order, which the caller puts back or closes, or undefined where none is left.
 */
export function takeTraded(at: BookAt, one: BookOrder, bidder: Bidder): BookOrder | undefined {
  const { account, tradedWh: energyWh, amount } = bidder;
  const { side, id, price } = one.order;
  if (energyWh > 0n) {
    const lock = openLockOf(at.market, { side, price, energyWh });
    growPosition(at.world, orderKeyOf(at, account), { side, id, energyWh, amount, lock });
  }
  const order = tradedOff(at.market, one.order, energyWh);
  if (order.energyWh > 0n) return { account, order };
  putOrder(at, one, undefined);
  return undefined;
}

/** What was not traded of an order leaves the book. */
export function closeRest(at: BookAt, one: BookOrder, bidder: Bidder): void {
  const rest = takeTraded(at, one, bidder);
  if (rest !== undefined) closeOrder(at, rest, 'UNMATCHED');
}

// The continuous market on the chain (market-uniform "continuous"): an order trades in the block
// that contains it, with the best resting orders at their prices; what rests at the gate goes back.
import type { WattHour } from '../../../../core/src/amount.js';
import { equalBytes } from '../../../../core/src/bytes.js';
import { present } from '../../../../core/src/assert.js';
import { matchArrival } from '../../../../market/src/continuous/arrival.js';
import type { GreenRole } from '../../../../market/src/green.js';
import { contractKeyOf } from '../../../../core/src/listing.js';
import { recordArrival, recordFill, recordRest, recordRole } from '../../confirmation/arrivals.js';
import { BOOK, type TradeKey } from '../../schema.js';
import type { MarketStep, StepResult } from '../../boundary/step.js';
import { byTrades } from '../../settlement/trades.js';
import { findGreenRole } from '../../sources/lookUp.js';
import { openLockOf, releaseLock } from '../../tx/locks.js';
import { changePeriod } from '../../tx/orders.js';
import { moveRight, tradeOf } from '../bilateral/rights.js';
import {
  type BookAt,
  type BookDeal,
  type BookOrder,
  bookTrades,
  closeOrder,
  orderKeyOf,
  putOrder,
  tradedOff,
} from './book.js';
import { type IndexedOrder, openIndex } from './bookIndex.js';
import { type Clearing, runClearing } from '../clearing.js';
import type { ChainMechanism } from '../mechanism.js';
import { CLEARED, listOwnOrders, matchBook, openBook } from './clear.js';
import { cancel, terms } from './openOrders.js';

/** A resold contract has the source of its first seller. */
function findRole(at: BookAt, { account, order }: BookOrder): GreenRole | undefined {
  const { world, market, key, ledger } = at;
  const resold =
    order.right && tradeOf(world, ledger.chain, { market: market.id, contract: order.right });
  return findGreenRole(
    { world, market, period: key.period },
    resold?.trade.seller ?? account,
    order.side,
  );
}

/** Records the arriving order for the tally, and returns the resting orders that it may take. */
function openArrival(at: BookAt, one: BookOrder): Iterable<IndexedOrder> {
  const greenRole = findRole(at, one);
  recordArrival(at, one, greenRole);
  return openIndex(at).listPartners(one.order, greenRole, (other) =>
    recordRole(at, other, { greenRole: findRole(at, other), place: one.order.place }),
  );
}

/** Trades an order that was just locked for, and rests what is left of it. */
export function arrive(at: BookAt, one: BookOrder): void {
  const { account, order } = one;
  const resting = openArrival(at, one);
  const { fills, remainingWh, selfTradeWh } = matchArrival(
    {
      side: order.side,
      energyWh: order.energyWh,
      price: order.price,
      owns: (other) => equalBytes(other.account, account),
    },
    resting,
  );
  for (const { resting: met, energyWh, price } of fills) {
    for (const party of [one, met]) recordFill(at, party, energyWh, price);
    const left = tradedOff(at.market, met.order, energyWh);
    putOrder(at, met, left.energyWh === 0n ? undefined : left);
  }
  const deals = fills.map(({ resting: met, energyWh, price }) => ({
    seller: order.side === 'sell' ? one : met,
    buyer: order.side === 'sell' ? met : one,
    energyWh,
    price,
    biddingRound: 1,
  }));
  const isRight = (deal: BookDeal): boolean => deal.seller.order.right !== undefined;
  bookTrades(
    at,
    deals.filter((deal) => !isRight(deal)),
  );
  for (const deal of deals) if (isRight(deal)) sellRight(at, deal, one.order.place);
  if (selfTradeWh > 0n) sayReduced(at, one, { code: 'SELF_TRADE', energyWh: selfTradeWh });
  restOrder(at, one, { remainingWh, selfTradeWh });
  for (const { resting: met } of fills) dropOtherSide(at, met, order.place);
  if (fills.length > 0) dropOtherSide(at, one, order.place);
  changePeriod(at.world, at.key, () => ({ live: openIndex(at).countOrders() }));
}

function restOrder(
  at: BookAt,
  one: BookOrder,
  left: { readonly remainingWh: WattHour; readonly selfTradeWh: WattHour },
): void {
  const { account, order } = one;
  const traded = order.energyWh - left.remainingWh - left.selfTradeWh;
  const before = tradedOff(at.market, order, traded);
  const rest = tradedOff(at.market, order, order.energyWh - left.remainingWh);
  releaseLock(at.ledger, account, (before.lock - rest.lock) as typeof rest.lock);
  if (rest.energyWh > 0n) putOrder(at, one, rest);
}

function sayReduced(
  { ledger, key }: BookAt,
  { account }: BookOrder,
  { code, energyWh }: { readonly code: string; readonly energyWh: bigint },
): void {
  const fields = [key.market, key.period, code, energyWh];
  ledger.line({ kind: 'refused', account, fields });
}

/** The contract moves to the buyer; what its order had locked pays for it (settlement 7.4). */
function sellRight(at: BookAt, deal: BookDeal, place: bigint): void {
  const { seller, buyer, energyWh, price } = deal;
  const { right, id } = seller.order;
  const named = present(right, 'an order that sells a right');
  const found = contractKeyOf(at.ledger.chain.chainId, [at.market.id], named);
  const key = present(found, 'a right in the book names a contract of its market') as TradeKey;
  const { side, price: bid } = buyer.order;
  releaseLock(at.ledger, buyer.account, openLockOf(at.market, { side, price: bid, energyWh }));
  moveRight(at, { key, taker: buyer.account, energyWh, price, id, place });
}

/**
 * Whoever has traded is on that side of the period: its orders of the other side go (settlement
 * 7.4). A right is of no side.
 */
function dropOtherSide(at: BookAt, { account, order }: BookOrder, place: bigint): void {
  if (order.right !== undefined) return;
  const orders = at.world.get(BOOK, orderKeyOf(at, account))?.orders ?? [];
  for (const other of orders) {
    if (other.side === order.side || other.right !== undefined) continue;
    const one = { account, order: other };
    releaseLock(at.ledger, account, other.lock);
    putOrder(at, one, undefined);
    recordRest(at, one, 0n, place);
    sayReduced(at, one, { code: 'WRONG_SIDE', energyWh: other.energyWh });
  }
}

/** The gate: what rests goes to the grid; trades stand, also where the gate is late (5a.6c). */
const GATE: Clearing = {
  match: (step) => matchBook(step, () => []),
  booksTradesFirst: true,
  bookBidder(step, bidder) {
    for (const one of listOwnOrders(step, bidder)) closeOrder(openBook(step), one, 'UNMATCHED');
  },
  finish: () => CLEARED,
};

const clear = (step: MarketStep): StepResult => runClearing(step, GATE);

export const continuous: ChainMechanism = {
  ...byTrades,
  bids: { cancel, terms },
  steps: { clear },
};

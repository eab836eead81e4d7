// The open orders of a period (two-round, uniform, continuous): reading the book in order of time,
// and what a trade or the end of the book does to locks and positions. Which orders trade, the
// mechanism says. A traded part keeps its lock until settlement (settlement 2).
import {
  cost,
  NO_ENERGY,
  NO_MONEY,
  type PeriodIndex,
  type Price,
  type WattHour,
} from '../../../../core/src/amount.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { present } from '../../../../core/src/assert.js';
import type { MarketConfig } from '../../../../core/src/markets.js';
import { supports } from '../../../../core/src/rules.js';
import { quotesPerPrice } from '../../../../market/src/twoRound/adjust.js';
import type { Chain } from '../../chain.js';
import type { Ledger } from '../../ledger/ledger.js';
import {
  BOOK,
  type OpenOrder,
  type OrderKey,
  periodGroup,
  type PeriodKey,
  PERIODS,
  POSITIONS,
  TRADES,
} from '../../schema.js';
import type { Entry } from '../../table.js';
import { findPeriodVersion } from '../../versions/versions.js';
import type { World } from '../../world.js';
import { growPosition, saleLines } from '../deals.js';
import { openLockOf, releaseLock } from '../../tx/locks.js';

export interface BookAt {
  readonly world: World;
  readonly ledger: Ledger;
  readonly market: MarketConfig;
  readonly key: PeriodKey;
}

export interface BookOrder {
  readonly account: AccountId;
  readonly order: OpenOrder;
}

type BookEntry = Pick<Entry<OrderKey, { readonly orders: readonly OpenOrder[] }>, 'key' | 'value'>;

/** The orders of some accounts, earliest first. */
export const listBook = (entries: readonly BookEntry[]): readonly BookOrder[] =>
  entries
    .flatMap((e) => e.value.orders.map((order) => ({ account: e.key.account, order })))
    .sort((a, b) => (a.order.place < b.order.place ? -1 : 1));

/** Every open order of the period, earliest first. */
export const bookOf = (world: World, key: PeriodKey): readonly BookOrder[] =>
  listBook(world.entries(BOOK, periodGroup(key)));

export const orderKeyOf = ({ key }: BookAt, account: AccountId): OrderKey => ({
  market: key.market,
  period: key.period,
  account,
});

/** Puts an order of an account in its place, or takes it away (undefined). */
export function putOrder(at: BookAt, one: BookOrder, next: OpenOrder | undefined): void {
  const key = orderKeyOf(at, one.account);
  const rest = (at.world.get(BOOK, key)?.orders ?? []).filter((o) => o.place !== one.order.place);
  const orders = next === undefined ? rest : [...rest, next];
  if (orders.length === 0) at.world.delete(BOOK, key);
  else at.world.set(BOOK, key, { orders });
}

export interface BookDeal {
  readonly seller: BookOrder;
  readonly buyer: BookOrder;
  readonly energyWh: WattHour;
  readonly price: Price;
  readonly biddingRound: number;
}

/** Books trades: the record of each, positions and locks of both sides, lines for both. */
export function bookTrades(at: BookAt, deals: readonly BookDeal[]): void {
  const { world, key } = at;
  if (deals.length === 0) return;
  const period = present(world.get(PERIODS, key), 'a period with orders has its record');
  deals.forEach((deal, i) => {
    const { energyWh, price, biddingRound } = deal;
    const [seller, buyer] = [deal.seller.account, deal.buyer.account];
    const trade = { seller, buyer, energyWh, price, biddingRound, green: false };
    world.set(
      TRADES,
      { market: key.market, period: key.period, index: BigInt(period.trades + i) },
      trade,
    );
    // The lock of the traded part moves from the order to the position; no money moves.
    for (const { account, order } of [deal.seller, deal.buyer]) {
      const { side, id } = order;
      const lock = openLockOf(at.market, { side, price: order.price, energyWh });
      const more = { side, id, energyWh, amount: cost(energyWh, price), lock };
      growPosition(world, orderKeyOf(at, account), more);
    }
    saleLines(at, trade);
  });
  world.set(PERIODS, key, { ...period, trades: period.trades + deals.length });
}

const NO_POSITION = {
  declaredWh: NO_ENERGY,
  tradedWh: NO_ENERGY,
  amount: NO_MONEY,
  lock: NO_MONEY,
};

/**
 * Returns an order at the price that its lock has to cover. From version 6 that is a buyer's last
 * quote for round 2, which is its highest (market-two-round 4.12).
 */
export function applyLockPrice(
  { chain, market, period }: Pick<BookAt, 'market'> & { chain: Chain; period: PeriodIndex },
  order: OpenOrder,
): OpenOrder {
  const quote = order.side === 'buy' ? order.quotes.at(-1) : undefined;
  if (quote === undefined) return order;
  if (!supports(findPeriodVersion(chain, market, period), 'coversAdjustedQuotes')) return order;
  return { ...order, price: (quote / quotesPerPrice(chain.priceDecimals)) as Price };
}

/** An order after `energyWh` of it was traded: its lock falls by that of the traded part. */
export function tradedOff(market: MarketConfig, order: OpenOrder, energyWh: bigint): OpenOrder {
  const rest = (order.energyWh - energyWh) as WattHour;
  return { ...order, energyWh: rest, lock: openLockOf(market, { ...order, energyWh: rest }) };
}

/** An order leaves the book: its lock is free again, its rest is for the grid. */
export function closeOrder(at: BookAt, one: BookOrder, outcome: 'UNMATCHED' | 'VOID'): void {
  const { account, order } = one;
  releaseLock(at.ledger, account, order.lock);
  putOrder(at, one, undefined);
  // What was not sold on of a right is under contract all the same.
  if (order.right !== undefined) return;
  const key = orderKeyOf(at, account);
  const position = at.world.get(POSITIONS, key);
  const declaredWh = ((position?.declaredWh ?? 0n) + order.energyWh) as WattHour;
  const fresh = { ...NO_POSITION, side: order.side, order: order.id, outcome };
  if (position === undefined) at.world.set(POSITIONS, key, { ...fresh, declaredWh });
  else if (position.tradedWh > 0n)
    at.world.set(POSITIONS, key, { ...position, declaredWh, outcome: 'PARTLY' });
  else at.world.set(POSITIONS, key, { ...position, declaredWh });
}

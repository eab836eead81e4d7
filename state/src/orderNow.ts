// What has become of the order of an account in a period, whatever the market: sealed, open,
// traded. Read from single leaves, so that who has proofs of them alone can tell it too.
import { divHalfAway, type Money, type WattHour } from '../../core/src/amount.js';
import type { Hash } from '../../core/src/hash.js';
import type { Side } from '../../core/src/tx.js';
import { FLEXES, REQUESTS } from './markets/neighbourhood/tables.js';
import { type Quote, QUOTES } from './markets/reputation/tables.js';
import {
  BOOK,
  type Order,
  type OrderKey,
  ORDERS,
  type PeriodKey,
  type Position,
  POSITIONS,
} from './schema.js';
import type { ReadLeaf } from './world.js';

export const ORDER_STATES = [
  'none',
  'open',
  'sealed',
  'revealed',
  'traded',
  'partly',
  'unmatched',
  'forfeited',
  'cancelled',
  'void',
] as const;
export type OrderState = (typeof ORDER_STATES)[number];

export interface OrderNow extends PeriodKey {
  readonly state: OrderState;
  readonly id?: Hash;
  /** Commitment of a sealed bid that is not opened. */
  readonly hash?: Hash;
  readonly side?: Side;
  readonly energyWh?: WattHour;
  /** Once it is revealed and until it is cleared. */
  readonly price?: bigint;
  readonly bond?: Money;
  readonly lock?: Money;
  readonly tradedWh?: WattHour;
  /** Of its trades, on average. */
  readonly tradedPrice?: bigint;
  /** Money of its trades. */
  readonly amount?: Money;
}

const OUTCOMES: Readonly<Record<string, OrderState>> = {
  TRADED: 'traded',
  PARTLY: 'partly',
  UNMATCHED: 'unmatched',
  NOT_REVEALED: 'forfeited',
  VOID: 'void',
  CANCELLED: 'cancelled',
};

/** Newest first: an account may have several in an open book, and one or none elsewhere. */
export function ordersNow(read: ReadLeaf, key: OrderKey): readonly OrderNow[] {
  const open = openOrders(read, key);
  return open.length > 0 ? open : [closedOrder(read, key)];
}

/** The newest; `none` where the account had no order. */
export const orderNow = (read: ReadLeaf, key: OrderKey): OrderNow =>
  ordersNow(read, key)[0] as OrderNow;

function openOrders(read: ReadLeaf, key: OrderKey): readonly OrderNow[] {
  const { market, period } = key;
  const orders = read(BOOK, key)?.orders ?? [];
  return orders
    .map(
      ({ id, side, energyWh, price, lock }): OrderNow => ({
        ...{ market, period, state: 'open', id, side, energyWh, price, lock },
      }),
    )
    .reverse();
}

function closedOrder(read: ReadLeaf, key: OrderKey): OrderNow {
  const live = read(ORDERS, key);
  if (live !== undefined) return sealedOrder(key, live);
  const bid = neighbourhoodBid(read, key);
  if (bid !== undefined) return bid;
  const cleared = read(POSITIONS, key);
  if (cleared !== undefined) return clearedOrder(key, cleared);
  const quote = read(QUOTES, key);
  if (quote !== undefined) return quotedOrder(key, quote);
  return { market: key.market, period: key.period, state: 'none' };
}

function sealedOrder({ market, period }: OrderKey, order: Order): OrderNow {
  const { id, side, energyWh, bond, lock } = order;
  const common = { market, period, id, side, energyWh, bond, lock };
  return order.revealed
    ? { ...common, state: 'revealed', price: order.price }
    : { ...common, state: 'sealed', hash: order.hash };
}

function clearedOrder({ market, period }: OrderKey, position: Position): OrderNow {
  const { side, order: id, declaredWh: energyWh, tradedWh, amount, lock, outcome } = position;
  return {
    market,
    period,
    state: OUTCOMES[outcome] ?? 'none',
    id,
    side,
    energyWh,
    lock,
    tradedWh,
    ...(tradedWh > 0n && { tradedPrice: divHalfAway(amount, tradedWh) }),
    amount,
  };
}

/** A quote of reputation before its period is closed. */
function quotedOrder({ market, period }: OrderKey, quote: Quote): OrderNow {
  const { id, side, bond, lock, price, restWh: energyWh, seals } = quote;
  const common = { market, period, id, bond, lock };
  if (side !== undefined) return { ...common, state: 'revealed', side, energyWh, price };
  if (seals > 0) return { ...common, state: 'sealed' };
  return { ...common, state: quote.unrevealed?.forfeited === 0n ? 'void' : 'forfeited' };
}

/** The live bid of an account in a neighbourhood; undefined: there is none. */
function neighbourhoodBid(read: ReadLeaf, key: OrderKey): OrderNow | undefined {
  const { market, period } = key;
  const request = read(REQUESTS, key);
  if (request !== undefined) {
    const { id, hash, side, energyWh, price, bond, lock } = request;
    return side === undefined
      ? { market, period, id, hash, bond, lock, state: 'sealed' }
      : { market, period, id, side, energyWh, price, bond, lock, state: 'revealed' };
  }
  const flex = read(FLEXES, key);
  if (flex === undefined) return undefined;
  const { id, side, g, demand, lock } = flex;
  return { market, period, id, side, energyWh: side === 'buy' ? demand : g, lock, state: 'open' };
}

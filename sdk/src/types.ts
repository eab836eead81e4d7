// The values and methods that a connection to a home and one to a node have in common.
import type { ChainEvent } from '../../client/src/verify/decodeEvent.js';
import type { Amount } from './amounts.js';
import type { ErrorCode, ProtocolError } from './errors.js';
import type { CallOptions } from './transport.js';

export interface WriteOptions extends CallOptions {
  /** Calls with the same key take effect once. By default it is random. */
  readonly key?: string | undefined;
}

export interface WatchOptions {
  /** Continues after the item that had this cursor. */
  readonly cursor?: string | undefined;
  /** Ends the iteration without an error. */
  readonly signal?: AbortSignal | undefined;
  /** Called for each failure after which the iterator tries again. */
  readonly onRetry?: ((error: ProtocolError) => void) | undefined;
}

export interface InMarket {
  /** By default the market that settles the account's meter. */
  readonly market?: string | undefined;
}

interface MarketPeriod {
  readonly market: string;
  readonly start: Date;
  readonly end: Date;
  /** What the grid charges per kWh. */
  readonly retail: Amount;
  /** What the grid pays per kWh. */
  readonly feedIn: Amount;
  readonly cursor: string;
}

/** A delivery period that has not begun. */
export interface Period extends MarketPeriod {
  /** Until when it takes orders; null: the market takes none. */
  readonly deadline: Date | null;
}

/** What the whole market traded in a delivery period. */
export interface Price extends MarketPeriod {
  /** The mean price per kWh; null: nothing was traded. */
  readonly price: Amount | null;
  readonly kwh: Amount;
}

export interface Balance {
  readonly available: Amount;
  /** Held for orders and trades. */
  readonly locked: Amount;
}

export interface BalanceEvent extends Balance {
  readonly type: 'balance';
  readonly time: Date;
  readonly cursor: string;
}

export interface OrderRequest extends InMarket {
  readonly side: 'buy' | 'sell';
  readonly kwh: Amount;
  /**
   * Per kWh: the most that a buyer pays, or the least that a seller takes. In a market with
   * `pricing = "internal"`, a buyer pays up to the retail price whatever this says.
   */
  readonly price: Amount;
  /** The start of the delivery period; by default the first that still takes orders. */
  readonly start?: Date | undefined;
}

export interface Order {
  readonly id: string;
  readonly market: string;
  readonly start: Date;
  readonly side: 'buy' | 'sell';
  readonly kwh: Amount;
  readonly price: Amount;
  /** `filled` includes a partial fill. */
  readonly state:
    | 'placed'
    | 'revealed'
    | 'filled'
    | 'unmatched'
    | 'cancelled'
    | 'replaced'
    | 'refused';
  /** Until this is true the state can change, even that of a cancelled order. */
  readonly isFinal: boolean;
  readonly filledKwh: Amount;
  /** The average price of its trades; null: it has none. */
  readonly filledPrice: Amount | null;
  /** Why it was refused. */
  readonly code: ErrorCode | null;
  /**
   * How a final order ended; absent if it was cancelled or replaced, or if that is unknown. Only
   * `unmatched` and `filled` say anything about its price.
   */
  readonly outcome?: 'notSent' | 'void' | 'unmatched' | 'filled' | 'forfeited';
  /** What the chain took of a forfeited order's bond. */
  readonly forfeited?: Amount;
  /**
   * How much better off the member is than was expected without a bid; negative: worse off. In a
   * market with residual sharing, only a home can tell that of a filled order.
   */
  readonly gain?: Amount;
}

/** The fields show the order when it was placed or looked up. */
export interface PlacedOrder extends Order {
  /** Waits until the order is final, also across lost connections. */
  result(options?: CallOptions): Promise<Order>;
  cancel(options?: CallOptions): Promise<Order>;
}

/** An order as the chain records it, whoever placed it. Null: the chain lacks that field. */
export interface BookedOrder {
  readonly market: string;
  readonly start: Date;
  /** `forfeited`: a sealed bid was not revealed. `void`: the market set the order aside. */
  readonly state:
    | 'placed'
    | 'revealed'
    | 'filled'
    | 'unmatched'
    | 'cancelled'
    | 'forfeited'
    | 'void';
  readonly side: 'buy' | 'sell' | null;
  /** Of an order in an open book: what is still open. */
  readonly kwh: Amount | null;
  /** The order's limit, which the chain keeps from the reveal until clearing. */
  readonly price: Amount | null;
  readonly filledKwh: Amount | null;
  readonly filledPrice: Amount | null;
  /** The value of its trades. */
  readonly amount: Amount | null;
  readonly cursor: string;
}

/** Energy as it was agreed or shared. The bill says what was delivered of it. */
export interface Trade {
  readonly market: string;
  /** The number of the delivery period, by which events name it. */
  readonly period: string;
  readonly start: Date;
  readonly side: 'buy' | 'sell';
  /** Null: the energy was shared, or traded over a tie. */
  readonly counterparty: string | null;
  readonly kwh: Amount;
  /** Per kWh; rounded where it is the mean of two quotes. */
  readonly price: Amount;
  /** The value of the energy, without fees. */
  readonly amount: Amount;
  /** When the chain booked it. */
  readonly time: Date;
  /** The place of its event, for `verifyEvent`. */
  readonly place: string;
  readonly cursor: string;
}

export interface HistoryOptions extends CallOptions {
  /** Default: seven days before `to`. */
  readonly from?: Date | undefined;
  /** Exclusive; by default the list begins with the newest. */
  readonly to?: Date | undefined;
  /** Default: 100. Items with the same cursor stay together, so a list can be a little longer. */
  readonly count?: number | undefined;
  /** Continues after the item that had this cursor. */
  readonly cursor?: string | undefined;
}

export interface EventRequest {
  /** The content of the community's genesis file, from a source that you trust. */
  readonly genesis: string | Uint8Array;
  /** "height:receipt:line", as a trade or a journal entry has it. */
  readonly place: string;
}

export type VerifiedEvent = ChainEvent & {
  readonly place: string;
  readonly height: string;
  readonly time: Date;
  /** The id of the transaction or boundary step that emitted it. */
  readonly cause: string;
};

export interface Transfer {
  /** An account id: bb1... */
  readonly to: string;
  readonly amount: Amount;
  /** At most 64 bytes, which stay on the chain for ever. */
  readonly memo?: string | undefined;
}

/** A transaction that is in a final block. */
export interface Receipt {
  readonly id: string;
  readonly height: string;
}

export interface ListOptions extends InMarket, CallOptions {
  readonly count?: number | undefined;
}

export interface Markets<Upcoming extends Period = Period> {
  /** Such as "EUR". */
  readonly currency: string;
  /** The newest periods whose price is final, oldest first; default: 96. */
  getPrices(options?: ListOptions): Promise<Price[]>;
  /** The next periods that take orders; default: 4. */
  getPeriods(options?: ListOptions): Promise<Upcoming[]>;
  /** Yields the newest final price, and then each later one. */
  watchPrices(options?: WatchOptions & InMarket): AsyncIterableIterator<Price>;
  /** Yields each period once it is the next to take orders. It skips those that have closed. */
  watchPeriods(options?: WatchOptions & InMarket): AsyncIterableIterator<Upcoming>;
  /**
   * Returns the event at a place, once it is proved from the genesis file. Throws CONFLICT if the
   * chain no longer holds a block that an earlier call on this connection verified.
   */
  verifyEvent(request: EventRequest, options?: CallOptions): Promise<VerifiedEvent>;
}

/** What a program can do at a home and at a node alike. */
export interface Trader<Upcoming extends Period = Period> extends Markets<Upcoming> {
  readonly account: string;
  getBalance(options?: CallOptions): Promise<Balance>;
  /** Resolves once the order is stored. It replaces an earlier order for the same period. */
  placeOrder(order: OrderRequest, options?: WriteOptions): Promise<PlacedOrder>;
  getOrder(id: string, options?: CallOptions): Promise<PlacedOrder>;
  /** The orders for periods that begin between `from` and `to`, newest first. */
  getOrders(options?: HistoryOptions & InMarket): Promise<BookedOrder[]>;
  /** The trades in all markets that were booked between `from` and `to`, newest first. */
  getTrades(options?: HistoryOptions): Promise<Trade[]>;
  /** Resolves once the payment is final. */
  transfer(transfer: Transfer, options?: WriteOptions): Promise<Receipt>;
}

/** Signs with Ed25519. A hardware module or a remote service can stand behind it. */
export interface Signer {
  readonly publicKey: Uint8Array;
  sign(message: Uint8Array): Uint8Array | Promise<Uint8Array>;
}

/** Text by name. A `Map` fits; `set` must not return or resolve before the value is safe. */
export interface Store {
  get(name: string): string | null | undefined | Promise<string | null | undefined>;
  set(name: string, value: string): unknown;
  delete(name: string): unknown;
}

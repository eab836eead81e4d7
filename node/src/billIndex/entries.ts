// A household's two records in a segment: where its `total` events stand, and its trade facts.
// Both are lists in the order of the chain, in which an entry states what differs from the last.
import { present } from '../../../core/src/assert.js';
import type { AccountId } from '../../../core/src/ids.js';
import { TRADE_KINDS, type TradeFact } from '../../../rpc/src/methods/tradeKinds.js';
import type { TradeSegment } from '../../../rpc/src/methods/view.js';
import { Column } from '../store/columns/column.js';

/** Flags in an entry's first byte, above the three bits of its kind. */
const [NEW_HEIGHT, NEW_MARKET, NEXT_PERIOD, OTHER_PERIOD, SHORT_FORM] = [8, 16, 32, 64, 128];
const KIND_BITS = 7;

/** The height counts from the segment's first block; the market is its position in the segment. */
export interface Position {
  readonly offset: number;
  readonly market: number;
  readonly period: number;
}

/** Seven bits to a byte, with the sign in the lowest bit. */
export function putSigned(column: Column, value: bigint): void {
  let rest = value < 0n ? -2n * value - 1n : 2n * value;
  for (; rest > Number.MAX_SAFE_INTEGER; rest >>= 7n) column.put(128 + Number(rest & 127n));
  column.putCount(Number(rest));
}

export function takeSigned(column: Column): bigint {
  let value = 0n;
  for (let shift = 0n, byte = 128; byte >= 128; shift += 7n) {
    byte = column.take();
    value |= BigInt(byte & 127) << shift;
  }
  return value & 1n ? -(value >> 1n) - 1n : value >> 1n;
}

/** Writes or reads one list. Its fields are those of the entry that it handled last. */
class EntryList implements Position {
  readonly column: Column;
  offset = 0;
  market = 0;
  period = 0;
  count = 0;

  constructor(stored?: Uint8Array) {
    this.column = new Column(stored);
  }

  protected putHead(bits: number, { offset, market, period }: Position): void {
    const { column } = this;
    const step = period - this.period;
    const periodFlag = step === 0 ? 0 : step === 1 ? NEXT_PERIOD : OTHER_PERIOD;
    const heightFlag = offset === this.offset ? 0 : NEW_HEIGHT;
    const marketFlag = market === this.market ? 0 : NEW_MARKET;
    column.put(bits | heightFlag | marketFlag | periodFlag);
    if (heightFlag) column.putCount(offset - this.offset);
    if (marketFlag) column.putCount(market);
    if (periodFlag === OTHER_PERIOD) putSigned(column, BigInt(step));
    this.offset = offset;
    this.market = market;
    this.period = period;
    this.count += 1;
  }

  protected takeHead(): number {
    const { column } = this;
    const head = column.take();
    if (head & NEW_HEIGHT) this.offset += column.takeCount();
    if (head & NEW_MARKET) this.market = column.takeCount();
    if (head & NEXT_PERIOD) this.period += 1;
    if (head & OTHER_PERIOD) this.period += Number(takeSigned(column));
    return head;
  }

  /** A reader's position is the length of `written`. */
  protected isAtEnd(stored: Uint8Array): boolean {
    return this.column.written.length >= stored.length;
  }
}

export interface LinePlace {
  readonly receipt: number;
  readonly line: number;
}

/** In the short form an event has the same place in its block as the last one. */
export class PlaceList extends EntryList {
  #receipt = 0;
  #line = 0;

  add(position: Position, { receipt, line }: LinePlace): void {
    const isSame = receipt === this.#receipt && line === this.#line;
    this.putHead(isSame ? SHORT_FORM : 0, position);
    if (isSame) return;
    this.column.putCount(receipt);
    this.column.putCount(line);
    this.#receipt = receipt;
    this.#line = line;
  }

  /** Finds the last `total` event of a block, market and period. */
  static find(stored: Uint8Array, wanted: Position): LinePlace | undefined {
    const list = new PlaceList(stored);
    let found: LinePlace | undefined;
    while (!list.isAtEnd(stored) && list.offset <= wanted.offset) {
      if (!(list.takeHead() & SHORT_FORM)) {
        list.#receipt = list.column.takeCount();
        list.#line = list.column.takeCount();
      }
      const { offset, market, period } = list;
      if (offset === wanted.offset && market === wanted.market && period === wanted.period)
        found = { receipt: list.#receipt, line: list.#line };
    }
    return found;
  }
}

interface TradeContext {
  readonly first: bigint;
  /** Later entries are not read. */
  readonly last: bigint;
  readonly markets: readonly string[];
  readonly findAccount: (number: number) => AccountId;
}

const isPrice = (kind: TradeFact['kind']): boolean => kind === 'price' || kind === 'nettedPrice';
const isContract = (kind: TradeFact['kind']): boolean => kind === 'sold' || kind === 'bought';

/** In the short form a price repeats the last one, and a payment is a multiple of it. */
export class TradeList extends EntryList {
  #price = 1n;

  /** `neighbour` is the number of that account. */
  add(position: Position, { kind, amount, worth }: TradeFact, neighbour: number): void {
    const price = this.#price;
    const isShort = isPrice(kind) ? amount === price : price > 0n && amount % price === 0n;
    this.putHead(TRADE_KINDS.indexOf(kind) | (isShort ? SHORT_FORM : 0), position);
    if (!isShort) putSigned(this.column, amount);
    else if (!isPrice(kind)) putSigned(this.column, amount / price);
    if (isContract(kind)) putSigned(this.column, worth);
    if (isPrice(kind)) this.#price = amount;
    else this.column.putCount(neighbour);
  }

  /** Returns the newest first. */
  static read(stored: Uint8Array, context: TradeContext): TradeSegment['trades'] {
    const list = new TradeList(stored);
    const trades = [];
    while (!list.isAtEnd(stored)) {
      const head = list.takeHead();
      const height = context.first + BigInt(list.offset);
      if (height > context.last) break;
      const kind = present(TRADE_KINDS[head & KIND_BITS], 'three bits name a kind');
      const market = present(context.markets[list.market], 'the segment has the market');
      const unit = head & SHORT_FORM ? list.#price : 1n;
      const amount = head & SHORT_FORM && isPrice(kind) ? unit : unit * takeSigned(list.column);
      const worth = isContract(kind) ? takeSigned(list.column) : 0n;
      const neighbour = isPrice(kind) ? undefined : context.findAccount(list.column.takeCount());
      if (isPrice(kind)) list.#price = amount;
      const fact = { kind, market, period: BigInt(list.period), amount, neighbour, worth };
      trades.push({ height, fact });
    }
    return trades.reverse();
  }
}

// A segment of the bill index covers consecutive blocks, usually those of one day. It has a record
// of its own, which is written last, and up to two records for each household (entries.ts).
import { present } from '../../../core/src/assert.js';
import { concatBytes, keyBytes, keyText, u32be, u64be } from '../../../core/src/bytes.js';
import { bin, decode, encode, list, record } from '../../../core/src/codec/codec.js';
import { hash, market } from '../../../core/src/fields.js';
import type { Hash } from '../../../core/src/hash.js';
import { headerHash } from '../../../core/src/header.js';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import { readMover } from '../../../rpc/src/methods/movements.js';
import { readTradeFact } from '../../../rpc/src/methods/tradeFacts.js';
import { type Chain, marketOf } from '../../../state/src/chain.js';
import { forEachTotal } from '../query/totalLines.js';
import type { BillRecords } from '../store/billRecords.js';
import { Column } from '../store/columns/column.js';
import { seal } from '../store/envelope.js';
import { heightKey, keyIn, SPACE, type Space } from '../store/keys.js';
import type { KvWrite } from '../store/kv.js';
import { createAccountRecords, findAccountNumber } from './accounts.js';
import { PlaceList, type Position, putSigned, TradeList, takeSigned } from './entries.js';
import type { StoredBlock } from './excerpt.js';

/** This bounds the memory of an open segment. A day of 100 households has about 30,000. */
const MAX_ENTRIES = 1_000_000;
const MAX_BLOCKS = 8192;
const MOST = 2 ** 30;

const segmentField = record('segment', {
  /** A light client that starts from genesis asks for the first header of the chain. */
  firstHeader: bin({ maxLength: MOST }),
  lastHash: hash,
  markets: list(market, MOST),
  /** For each block, the milliseconds since the one before. */
  steps: bin({ maxLength: MOST }),
  /** For each account number, which records it has: a lost one must not pass for an empty one. */
  recordFlags: bin({ maxLength: MOST }),
});

export const HOME_RECORDS = {
  bills: { space: SPACE.billPlaces, flag: 1 },
  events: { space: SPACE.billTrades, flag: 2 },
} as const;

/** Further bits of `recordFlags`. Release 0.9.0 and earlier set neither, and ignore both. */
export const MOVEMENT_FLAGS = { isKnown: 4, hasAny: 8 } as const;

export const decodeSegment = (payload: Uint8Array) =>
  decode(segmentField, payload, { maxBytes: MOST });

export function readBlockTime(steps: Uint8Array, offset: number): bigint {
  const column = new Column(steps);
  let timeMs = 0n;
  for (let block = 0; block <= offset; block++) timeMs += takeSigned(column);
  return timeMs;
}

export const createHomeKey = (space: Space, first: bigint, number: number): Uint8Array =>
  keyIn(space, concatBytes(u64be(first), u32be(number)));

interface Home {
  readonly number: number;
  places: PlaceList | undefined;
  trades: TradeList | undefined;
}

export interface SegmentNeeds {
  readonly records: BillRecords;
  readonly first: bigint;
  /** The number that the next new account gets. */
  readonly accountCount: number;
  /** Chain time plus this is a whole number of hours when a local hour begins. */
  readonly hourShiftMs: number;
}

export class OpenSegment {
  readonly first: bigint;
  /** The height of the block that it takes next. */
  next: bigint;
  accountCount: number;
  readonly #needs: SegmentNeeds;
  readonly #homes = new Map<string, Home>();
  readonly #newAccounts: string[] = [];
  readonly #markets: string[] = [];
  /** The numbers of the accounts with a top-up, payout or transfer. */
  readonly #movers = new Set<number>();
  readonly #steps = new Column();
  /** Blocks, by offset, with a household's last `total` event before an hour began. */
  readonly #wanted = new Set<number>();
  readonly #excerpted = new Set<number>();
  #ends: { readonly firstHeader: Uint8Array; readonly lastHash: Hash } | undefined;
  #timeMs = 0n;
  #entries = 0;

  constructor(needs: SegmentNeeds) {
    this.#needs = needs;
    this.first = needs.first;
    this.next = needs.first;
    this.accountCount = needs.accountCount;
  }

  /** Whether the segment has to be closed before a block of this time. */
  isFull(timeMs: bigint, maxBlocks = MAX_BLOCKS): boolean {
    if (this.next === this.first) return false;
    const isNewDay = timeMs / BigInt(DAY_MS) !== this.#timeMs / BigInt(DAY_MS);
    return isNewDay || this.#entries >= MAX_ENTRIES || this.next - this.first >= maxBlocks;
  }

  /** Returns whether the block settles the last period of an hour, and so needs an excerpt. */
  add(block: StoredBlock, chain: Chain): boolean {
    const offset = Number(this.next - this.first);
    const firstHeader = this.#ends?.firstHeader ?? Uint8Array.from(block.header);
    this.#ends = { firstHeader, lastHash: headerHash(block.header) };
    putSigned(this.#steps, block.timeMs - this.#timeMs);
    this.#timeMs = block.timeMs;
    this.next += 1n;
    this.#addTrades(block, offset, chain);
    this.#addTotals(block, offset, chain);
    return this.#excerpted.has(offset);
  }

  /** The number of an account in this segment, once it is stored. */
  findStoredNumber(account: Uint8Array): number | undefined {
    const number = this.#homes.get(keyText(account))?.number;
    return number !== undefined && number < this.#needs.accountCount ? number : undefined;
  }

  #addTrades({ receipts }: StoredBlock, offset: number, chain: Chain): void {
    for (const { lines } of receipts)
      for (const bytes of lines) {
        const mover = readMover(bytes);
        if (mover !== undefined) this.#movers.add(this.#findHome(keyText(mover)).number);
        const found = readTradeFact(chain, bytes);
        if (found === undefined) continue;
        const { market, period, neighbour } = found.fact;
        const home = this.#findHome(keyText(found.account));
        const position = { offset, market: this.#findMarket(market), period: Number(period) };
        home.trades ??= new TradeList();
        home.trades.add(
          position,
          found.fact,
          neighbour ? this.#findHome(keyText(neighbour)).number : 0,
        );
        this.#entries += 1;
      }
  }

  #addTotals({ receipts }: StoredBlock, offset: number, chain: Chain): void {
    forEachTotal(receipts, ({ account, market, period }, receipt, line) => {
      const periodMs = Number(marketOf(chain, market)?.periodMs ?? HOUR_MS);
      const findHour = (of: number): number =>
        Math.floor((of * periodMs + this.#needs.hourShiftMs) / HOUR_MS);
      const position: Position = { offset, market: this.#findMarket(market), period };
      const home = this.#findHome(account);
      const last = home.places;
      if (last && (last.market !== position.market || findHour(last.period) !== findHour(period)))
        this.#wanted.add(last.offset);
      if (findHour(period) !== findHour(period + 1)) this.#excerpted.add(offset);
      home.places ??= new PlaceList();
      home.places.add(position, { receipt, line });
      this.#entries += 1;
    });
  }

  /** Further blocks that need an excerpt, as when a household paused or left within an hour. */
  listMissingExcerpts(): readonly bigint[] {
    for (const { places } of this.#homes.values()) if (places) this.#wanted.add(places.offset);
    return [...this.#wanted]
      .filter((offset) => !this.#excerpted.has(offset))
      .sort((a, b) => a - b)
      .map((offset) => this.first + BigInt(offset));
  }

  /** In the order in which they must reach the disk. */
  *listRecords(): Generator<KvWrite> {
    const { records, accountCount } = this.#needs;
    const last = this.next - 1n;
    for (const [i, account] of this.#newAccounts.entries())
      yield* createAccountRecords(keyBytes(account), accountCount + i);
    const recordFlags = new Uint8Array(this.accountCount).fill(MOVEMENT_FLAGS.isKnown);
    for (const number of this.#movers)
      recordFlags[number] = MOVEMENT_FLAGS.isKnown | MOVEMENT_FLAGS.hasAny;
    for (const kept of ['bills', 'events'] as const) {
      if (this.first < records.readMark(kept)) continue;
      const { space, flag } = HOME_RECORDS[kept];
      for (const { number, places, trades } of this.#homes.values()) {
        const entries = kept === 'bills' ? places : trades;
        if (entries === undefined) continue;
        recordFlags[number] = (recordFlags[number] ?? 0) | flag;
        yield seal(createHomeKey(space, this.first, number), last, entries.column.written);
      }
    }
    const ends = present(this.#ends, 'a segment has a block');
    const own = { markets: this.#markets, steps: this.#steps.written, recordFlags, ...ends };
    yield seal(heightKey(SPACE.billSegment, this.first), last, encode(segmentField, own));
  }

  #findMarket(id: string): number {
    const index = this.#markets.indexOf(id);
    return index < 0 ? this.#markets.push(id) - 1 : index;
  }

  #findHome(account: string): Home {
    const known = this.#homes.get(account);
    if (known !== undefined) return known;
    let number = findAccountNumber(this.#needs.records, keyBytes(account));
    if (number === undefined) {
      number = this.accountCount++;
      this.#newAccounts.push(account);
    }
    const home = { number, places: undefined, trades: undefined };
    this.#homes.set(account, home);
    return home;
  }
}

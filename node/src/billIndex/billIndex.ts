// The bill index answers what statements ask about old blocks without unpacking the archive
// (consensus 8.2k). It is derived data: where it has no answer or is damaged, its methods return
// undefined and the caller reads the block. indexer.ts builds it.
import { assert, present } from '../../../core/src/assert.js';
import { keyText } from '../../../core/src/bytes.js';
import type { BlockEventProof } from '../../../core/src/eventProof.js';
import type { Hash } from '../../../core/src/hash.js';
import { decodeHeader } from '../../../core/src/header.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { BillIndexView, PlacedLine, TradeSegment } from '../../../rpc/src/methods/view.js';
import type { TotalsKey } from '../../../state/src/totals/tables.js';
import type { BillRecords } from '../store/billRecords.js';
import { heightKey, heightOfKey, SPACE } from '../store/keys.js';
import type { Kept } from '../store/retention.js';
import type { BlockStore } from '../store/store.js';
import { readAccount } from './accounts.js';
import { type LinePlace, PlaceList, TradeList } from './entries.js';
import { Excerpts } from './excerpt.js';
import {
  createHomeKey,
  decodeSegment,
  HOME_RECORDS,
  MOVEMENT_FLAGS,
  readBlockTime,
} from './segment.js';

export interface Covered {
  readonly first: bigint;
  readonly last: bigint;
}

type Store = Pick<BlockStore, 'bills' | 'tip' | 'heightOf' | 'lastTotals' | 'retention'>;

export class BillIndex implements BillIndexView {
  readonly #store: Store;
  readonly #records: BillRecords;
  readonly #excerpts: Excerpts;
  /** Consecutive and ascending. */
  #segments: Covered[] = [];
  readonly #numbers = new Map<string, number>();

  constructor(store: Store) {
    this.#store = store;
    this.#records = store.bills;
    this.#excerpts = new Excerpts(store.bills);
  }

  /** Returns whether the stored segments cover this store from its first block, without a gap. */
  async load(accountCount: number): Promise<boolean> {
    const segments: Covered[] = [];
    let lastHash: Hash | undefined;
    let next = this.#store.tip()?.base;
    for await (const { key, height: last, payload } of this.#records.list(SPACE.billSegment)) {
      if (heightOfKey(key) !== next) return false;
      segments.push({ first: next, last });
      const segment = decodeSegment(payload);
      assert(segment.recordFlags.length <= accountCount, 'the index has its accounts');
      lastHash = segment.lastHash;
      next = last + 1n;
    }
    if (lastHash === undefined || this.#store.heightOf(lastHash) !== segments.at(-1)?.last)
      return false;
    this.#segments = segments;
    return true;
  }

  /** Call it once the segment's records are stored. */
  addSegment(segment: Covered): void {
    this.#segments.push(segment);
  }

  async clear(): Promise<void> {
    this.#segments = [];
    this.#numbers.clear();
    await this.#records.clear();
  }

  findLastHeight(): bigint {
    return this.#records.damage === undefined ? (this.#segments.at(-1)?.last ?? 0n) : 0n;
  }

  findBlockTime(height: bigint): bigint | undefined {
    return this.#guard(() => {
      const segment = this.#readSegment(height);
      return segment && readBlockTime(segment.steps, Number(height - segment.first));
    });
  }

  findHeader(height: bigint): Uint8Array | undefined {
    return this.#guard(() =>
      height === this.#segments[0]?.first
        ? this.#readSegment(height)?.firstHeader
        : this.#excerpts.readBlock(height)?.header,
    );
  }

  /** Knows the blocks before and after each excerpt, one of which its history path begins with. */
  findBlockHash(height: bigint): Hash | undefined {
    return this.#guard(() => {
      const next = this.#excerpts.readBlock(height + 1n)?.header;
      return next
        ? decodeHeader(next)?.parentHash
        : this.#excerpts.readBlock(height - 1n)?.nextHash;
    });
  }

  /** The last `total` event of a period in a block; null if the household has none there. */
  findTotal(of: TotalsKey, period: bigint, height: bigint): LinePlace | null | undefined {
    return this.#guard(() => {
      const found = this.#readHome(of.account, height, 'bills');
      if (found === undefined) return undefined;
      const offset = Number(height - found.first);
      const market = found.markets.indexOf(of.market);
      return PlaceList.find(found.stored, { offset, market, period: Number(period) }) ?? null;
    });
  }

  readTrades(account: AccountId, height: bigint): TradeSegment | undefined {
    const accounts = new Map<number, AccountId>();
    const findAccount = (number: number): AccountId => {
      const id = accounts.get(number) ?? readAccount(this.#records, number);
      accounts.set(number, id);
      return id;
    };
    return this.#guard(() => {
      const found = this.#readHome(account, height, 'events');
      if (found === undefined) return undefined;
      const { first, markets, stored } = found;
      return {
        first,
        trades: TradeList.read(stored, { first, last: height, markets, findAccount }),
      };
    });
  }

  findMovements(account: AccountId, height: bigint): ReturnType<BillIndexView['findMovements']> {
    return this.#guard(() => {
      const segment = this.#readSegment(height);
      if (segment === undefined || segment.first < this.#records.findFirst('events'))
        return undefined;
      const { first, recordFlags } = segment;
      if (!((recordFlags[0] ?? 0) & MOVEMENT_FLAGS.isKnown)) return undefined;
      const flags = recordFlags[this.#findNumber(account, recordFlags.length) ?? -1] ?? 0;
      return { first, hasAny: (flags & MOVEMENT_FLAGS.hasAny) !== 0 };
    });
  }

  readBillLines(account: AccountId, height: bigint): readonly PlacedLine[] | undefined {
    const kept = this.#store.lastTotals.list(account).filter((one) => one.height === height);
    if (kept.length === 0 || !this.#store.retention.mayLack(height))
      return this.#guard(() => this.#findExcerpts(height)?.readBillLines(account, height));
    return kept.flatMap(({ receipt, lines }) =>
      lines.map((line) => {
        const proof = present(this.proveLine(height, receipt, line), 'last totals have proofs');
        return { receipt, line, bytes: proof.line };
      }),
    );
  }

  proveLine(height: bigint, receipt: number, line: number): BlockEventProof | undefined {
    return (
      this.#guard(() => this.#findExcerpts(height)?.proveLine(height, receipt, line)) ??
      this.#store.lastTotals.readProof(height, receipt, line)
    );
  }

  #findExcerpts(height: bigint): Excerpts | undefined {
    return height < this.#records.findFirst('bills') ? undefined : this.#excerpts;
  }

  #readHome(account: AccountId, height: bigint, kept: Kept) {
    const segment = this.#readSegment(height);
    if (segment === undefined || segment.first < this.#records.findFirst(kept)) return undefined;
    const { first, markets, recordFlags } = segment;
    const { space, flag } = HOME_RECORDS[kept];
    const number = this.#findNumber(account, recordFlags.length);
    if (number === undefined || !((recordFlags[number] ?? 0) & flag))
      return { first, markets, stored: new Uint8Array(0) };
    const record = this.#records.read(createHomeKey(space, first, number));
    return { first, markets, stored: present(record, "a household's record is stored").payload };
  }

  /** It reads accounts by number: a lost record by account would pass for an unknown household. */
  #findNumber(account: AccountId, count: number): number | undefined {
    for (let number = this.#numbers.size; number < count; number++) {
      const known = keyText(readAccount(this.#records, number));
      assert(!this.#numbers.has(known), 'an account has one number');
      this.#numbers.set(known, number);
    }
    return this.#numbers.get(keyText(account));
  }

  #readSegment(height: bigint) {
    const found = this.#segments.findLast(({ first }) => first <= height);
    if (found === undefined || height > found.last) return undefined;
    const record = this.#records.read(heightKey(SPACE.billSegment, found.first));
    return { first: found.first, ...decodeSegment(present(record, 'a segment is stored').payload) };
  }

  #guard<T>(read: () => T): T | undefined {
    if (this.#records.damage !== undefined || this.#segments.length === 0) return undefined;
    try {
      return read();
    } catch (error) {
      this.#records.noteDamage(error);
      return undefined;
    }
  }
}

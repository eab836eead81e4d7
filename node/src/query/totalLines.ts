// Where the total lines of homes stand (settlement 9), by home and period: the bill of any span is
// the difference of two of them, and a year has 35,000. Of one period the newest line counts, with
// the corrections that came before the next period was settled.
// From rules version 6 a home has an entry only where a streak of consecutive periods begins, and
// each block notes its periods: the other lines are found in the receipts of those blocks.
import { least, type PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { decodeReceipts, type Receipt } from '../../../core/src/block.js';
import {
  concatBytes,
  keyText,
  readU64be,
  u32be,
  u64be,
  utf8ToBytes,
} from '../../../core/src/bytes.js';
import { internText } from '../../../core/src/codec/read.js';
import { ProtocolError, isPruned } from '../../../core/src/errors.js';
import type { Header } from '../../../core/src/header.js';
import { ACCOUNT_ID_BYTES } from '../../../core/src/ids.js';
import { isLineOf } from '../../../core/src/receipt.js';
import { showLine } from '../../../rpc/src/methods/show.js';
import type { TotalLineAt } from '../../../rpc/src/methods/view.js';
import type { Pace } from '../../../rpc/src/server/budget.js';
import type { TotalsKey } from '../../../state/src/totals/tables.js';
import { measureSmall } from '../store/columns/small.js';
import { INDEX } from '../store/keys.js';
import type { KvWrite } from '../store/kv.js';
import { FIRST_COMPACT_VERSION } from '../store/parts.js';
import { createDroppedError } from '../store/retention.js';
import type { BlockStore } from '../store/store.js';

const ANYBODY = new Uint8Array(0);
/** Part of the format: no streak crosses a multiple of it. */
const STREAK_PERIODS = 1024;
/** After the head of the list, the kind and the head of the account. */
const ACCOUNT_END = 6 + ACCOUNT_ID_BYTES;
/** More blocks than can settle or correct one period. */
const MAX_BLOCKS = 1_000_000;
/** A query about all homes then reads each block once: two periods of 100,000 homes. */
const MAX_SEARCHED_PLACES = 200_000;

const prefixOf = ({ account, market }: TotalsKey): Uint8Array =>
  concatBytes(
    Uint8Array.of(INDEX.totals),
    account,
    Uint8Array.of(market.length),
    utf8ToBytes(market),
  );

const createBlocksPrefix = (market: string, period: bigint): Uint8Array =>
  concatBytes(Uint8Array.of(INDEX.totalBlocks, market.length), utf8ToBytes(market), u64be(period));

/** With the budget to which reads of the archive are charged. */
type Asked = TotalsKey & { readonly pace?: Pace | undefined };

type Place = Omit<TotalLineAt, 'isClosed'>;
/** The error: the search has met a block without receipts. */
type Outcome = Place | ProtocolError | undefined;

export interface FirstTotal {
  readonly period: bigint;
  readonly number: bigint;
}

export const createTotalEntry = (of: TotalsKey, period: bigint, place: Place): KvWrite => ({
  key: concatBytes(prefixOf(of), u64be(period)),
  value: concatBytes(u64be(place.height), u32be(place.receipt), u32be(place.line)),
});

function placeIn(value: Uint8Array): Place {
  const view = new DataView(value.buffer, value.byteOffset, 16);
  return { height: view.getBigUint64(0), receipt: view.getUint32(8), line: view.getUint32(12) };
}

type Store = Pick<BlockStore, 'scanIndex' | 'tip' | 'receipts'> &
  Partial<Pick<BlockStore, 'archive' | 'retention' | 'lastTotals'>>;

/** Reads only the start of a total line, [22, account, n, market, period: every home has one. */
function readStart(line: Uint8Array): { account: string; market: string; period: number } {
  const tag = ACCOUNT_END + measureSmall(line[ACCOUNT_END] as number);
  const from = tag + (line[tag] === 0xd9 ? 2 : 1);
  const to = from + (line[tag] === 0xd9 ? (line[tag + 1] as number) : (line[tag] as number) - 0xa0);
  return {
    account: keyText(line.subarray(ACCOUNT_END - ACCOUNT_ID_BYTES, ACCOUNT_END)),
    market: internText(line, from, to),
    period: Number(readU64be(line, to + 1)),
  };
}

export function forEachTotal(
  receipts: readonly Receipt[],
  visit: (start: ReturnType<typeof readStart>, receipt: number, line: number) => void,
): void {
  receipts.forEach(({ lines }, receipt) => {
    lines.forEach((bytes, line) => {
      if (isLineOf(bytes, 'total', ANYBODY)) visit(readStart(bytes), receipt, line);
    });
  });
}

/** The bill index: null if the block has no such line, undefined if the index cannot tell. */
interface KnownPlaces {
  findTotal(
    of: TotalsKey,
    period: bigint,
    height: bigint,
  ): Omit<Place, 'height'> | null | undefined;
}

export class TotalLines {
  readonly #store: Store;
  readonly #bills: KnownPlaces | undefined;
  /** By account and market: the period of the newest line that this process has noted. */
  readonly #newest = new Map<string, number>();
  /** The places in the unindexed blocks that were searched last, by account, period and market. */
  readonly #searched = new Map<bigint, ReadonlyMap<string, Place>>();
  #searchedPlaces = 0;

  constructor(store: Store, bills?: KnownPlaces) {
    this.#store = store;
    this.#bills = bills;
  }

  /** For the batch of a block. */
  notesOf(
    { height, version }: Pick<Header, 'height' | 'version'>,
    receipts: readonly Receipt[],
  ): readonly KvWrite[] {
    const notes: KvWrite[] = [];
    const periods = new Set<string>();
    forEachTotal(receipts, ({ account, market, period }, receipt, line) => {
      if (version >= FIRST_COMPACT_VERSION) {
        if (periods.size < periods.add(`${period}/${market}`).size) {
          const key = concatBytes(createBlocksPrefix(market, BigInt(period)), u64be(height));
          notes.push({ key, value: ANYBODY });
        }
        const before = this.#newest.get(account + market);
        this.#newest.set(account + market, period);
        if (before === period || (before === period - 1 && period % STREAK_PERIODS !== 0)) return;
      }
      const of = { account: Buffer.from(account, 'latin1') as never, market };
      notes.push(createTotalEntry(of, BigInt(period), { height, receipt, line }));
    });
    return notes;
  }

  /** The first line of a home in this store. Its number is 0 if its block has expired. */
  async findFirst(of: TotalsKey): Promise<FirstTotal | undefined> {
    const prefix = prefixOf(of);
    const [found] = (await this.#store.scanIndex({ prefix, limit: 1 })).items;
    if (found === undefined) return undefined;
    const number = await this.#numberAt(placeIn(found.value)).catch(() => 0n);
    return { number, period: readU64be(found.key, prefix.length) };
  }

  /** The blocks with lines of a period, oldest first. Rules before version 6 noted none. */
  async listHeights(market: string, period: bigint): Promise<bigint[]> {
    const prefix = createBlocksPrefix(market, period);
    const { items } = await this.#store.scanIndex({ prefix, limit: MAX_BLOCKS });
    return items.map(({ key }) => readU64be(key, prefix.length));
  }

  /** `lines`: how many the state says that the home has. Throws HISTORY_PRUNED. */
  async newest(
    { period, ...of }: Asked & { readonly period: PeriodIndex },
    lines = 0n,
  ): Promise<TotalLineAt | undefined> {
    // Before the scans: the check of the history may lower the base while they pass over its lines.
    const base = this.#store.tip()?.base ?? 0n;
    const prefix = prefixOf(of);
    // What is later comes first: a line that is stored meanwhile must not close an older one.
    const after = concatBytes(prefix, u64be(period));
    const [later] = (await this.#store.scanIndex({ prefix, after, limit: 1 })).items;
    const isClosed = later !== undefined || (await this.hasLine(of, period + 1n));
    const next = concatBytes(prefix, u64be(period + 1n));
    const { items } = await this.#store.scanIndex({ prefix, after: next, limit: 1, reverse: true });
    const [found] = items;
    if (found !== undefined) {
      const place = await this.#findLast(of, readU64be(found.key, prefix.length), period);
      return { ...(place ?? placeIn(found.value)), isClosed };
    }
    if (base > 1n || this.#store.retention?.isCopied) await this.#checkFirst(later?.value, lines);
    return undefined;
  }

  /** The newest line up to a period, in the streak that begins with `first`. */
  async #findLast(of: Asked, first: bigint, period: bigint): Promise<Place | undefined> {
    const length = BigInt(STREAK_PERIODS);
    let [low, high] = [first, least(period, first - (first % length) + length - 1n)];
    let found: Outcome;
    // Nearly always the first attempt finds it. A streak has no gaps, so bisection finds its end.
    for (let at = high; low <= high; at = (low + high) / 2n) {
      const place = await this.#findIn(of, at);
      if (place === undefined) high = at - 1n;
      else [found, low] = [place, at + 1n];
    }
    if (!(found instanceof ProtocolError)) return found;
    const place = await this.#findAmongExpired(of, first, high);
    if (place === undefined) throw found;
    return place;
  }

  /**
   * For a streak that ends among periods with expired blocks, where bisection cannot tell whose
   * lines these had. A line that came late can still be in a block that is kept.
   */
  async #findAmongExpired(of: Asked, first: bigint, end: bigint): Promise<Place | undefined> {
    const last = this.#store.lastTotals?.list(of.account).find((one) => one.market === of.market);
    let place: Place | undefined;
    if (last === undefined || last.period < first) {
      for (let at = end; at >= first && place === undefined; at--)
        place = await this.#findKept(of, at);
      return place;
    }
    for (let at = last.period; at <= end; at++) {
      const kept = await this.#findKept(of, at);
      if (kept === undefined && at > last.period) break;
      place = kept ?? { height: last.height, receipt: last.receipt, line: last.lines[0] as number };
    }
    return place;
  }

  /** Whether a line of exactly this period is known. Rules before version 6 noted none. */
  async hasLine(of: TotalsKey, period: bigint): Promise<boolean> {
    return (await this.#findKept(of, period)) !== undefined;
  }

  async #findKept(of: Asked, period: bigint): Promise<Place | undefined> {
    const found = await this.#findIn(of, period);
    return found instanceof ProtocolError ? undefined : found;
  }

  /** The newest line of exactly one period, in the blocks that are noted for it. */
  async #findIn({ account, market, pace }: Asked, period: bigint): Promise<Outcome> {
    const prefix = createBlocksPrefix(market, period);
    const { items } = await this.#store.scanIndex({ prefix, limit: MAX_BLOCKS, reverse: true });
    for (const { key } of items) {
      const height = readU64be(key, prefix.length);
      const indexed = this.#bills?.findTotal({ account, market }, period, height);
      if (indexed) return { height, ...indexed };
      if (indexed === null) continue;
      const places = await this.#readPlaces(height, pace).catch((error: unknown) => {
        if (isPruned(error)) return error;
        throw error;
      });
      if (places instanceof ProtocolError) return places;
      const place = places.get(`${keyText(account)}${period}/${market}`);
      if (place !== undefined) return place;
    }
    return undefined;
  }

  async #readPlaces(height: bigint, pace?: Pace): Promise<ReadonlyMap<string, Place>> {
    const known = this.#searched.get(height);
    if (known !== undefined) return known;
    const places = new Map<string, Place>();
    const receipts = await this.#readReceipts(height, pace);
    forEachTotal(receipts, ({ account, market, period }, receipt, line) => {
      places.set(`${account}${period}/${market}`, { height, receipt, line });
    });
    for (const [oldest, { size }] of this.#searched) {
      if (this.#searchedPlaces <= MAX_SEARCHED_PLACES) break;
      this.#searched.delete(oldest);
      this.#searchedPlaces -= size;
    }
    this.#searched.set(height, places);
    this.#searchedPlaces += places.size;
    return places;
  }

  async #readReceipts(height: bigint, pace?: Pace): Promise<readonly Receipt[]> {
    const read = (): Uint8Array | undefined => this.#store.receipts(height);
    const { archive, retention } = this.#store;
    if (height < (retention?.findFirst('bills') ?? 0n)) throw createDroppedError(height);
    const bytes = await (archive === undefined ? read() : archive.read(read, pace));
    if (bytes === undefined) throw createDroppedError(height);
    return present(decodeReceipts(bytes, true), 'stored receipts decode');
  }

  /** A store that begins in the middle of the chain lacks the lines of before. */
  async #checkFirst(first: Uint8Array | undefined, lines: bigint): Promise<void> {
    const before = first === undefined ? lines : (await this.#numberAt(placeIn(first))) - 1n;
    if (before > 0n)
      throw new ProtocolError(
        'HISTORY_PRUNED',
        "this node's history starts after that time: query a node that has all blocks",
      );
  }

  async #numberAt({ height, receipt, line }: Place): Promise<bigint> {
    const lines = (await this.#readReceipts(height))[receipt]?.lines;
    const bytes = present(lines?.[line], 'the index names a line that is there');
    return showLine(bytes).fields.number as bigint;
  }
}

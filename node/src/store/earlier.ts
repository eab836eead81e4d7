// The blocks below the base of a store that began with a snapshot, while its node checks them
// (consensus 8.2i). They are written in their final form: bundles, and index entries in their usual
// places. Each record has the height of its block, by which the store hides it, so one small write
// that lowers the base publishes all of them.
import { setImmediate as pause } from 'node:timers/promises';
import { largest, least } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { equalBytes, keyText, readU64be, u64be } from '../../../core/src/bytes.js';
import { decode, encode, record, u64, type ValueOf } from '../../../core/src/codec/codec.js';
import { repack, shortKey } from './archive.js';
import { type BlockBatch, sealHeightOfHash, sealLocation, sealWithin } from './blockBatch.js';
import { readSealed, seal, unseal } from './envelope.js';
import { isCompact, openBundle, packBundle } from './formats.js';
import { heightKey, keyIn, rangeOf, SPACE } from './keys.js';
import type { Kv, KvEntry, KvRange, KvWrite, WriteInTurn } from './kv.js';
import { type BlockParts, headerOf } from './parts.js';
import type { Retention } from './retention.js';
import { readTip, type Tip, tipWrite } from './tip.js';
import type { TxIndex } from './txIndex.js';

const markField = record('earlier blocks', {
  /** The first height that is not stored. */
  end: u64,
  /** Blocks below it are stored without their transactions. */
  bodiesFrom: u64,
  /** The block at which the last check failed; 0 if none has. */
  failedAt: u64,
});
type Mark = ValueOf<typeof markField>;

const NO_BLOCKS: Mark = { end: 1n, bodiesFrom: 1n, failedAt: 0n };
const MARK_KEY = keyIn(SPACE.earlier);
/** After so many rewritten bundles, the space of the old ones goes back to the disk. */
const COMPACT_BUNDLES = 16;

export interface EarlierBlock extends Omit<BlockBatch, 'stateWrites' | 'sheetWrites'> {
  /** The pages of the transaction index's run that ends before this block. */
  readonly txPages: readonly KvWrite[];
}

/** What stays of a block that has expired. */
export interface EarlierHeader
  extends Pick<BlockBatch, 'height' | 'hash' | 'certificateBytes' | 'indexWrites'> {
  readonly header: Uint8Array;
}

/** What completes the blocks, once they have led to the block of the base. */
export interface Joint {
  /** The index entries of that block. */
  readonly indexWrites: readonly KvWrite[];
  /** The last run of the transaction index; undefined if no earlier block is in that index. */
  readonly txRuns: ReturnType<TxIndex['close']>;
  /** The blocks below it were stored by `addHeaders`. */
  readonly receiptsFrom?: bigint;
  /** Replaces the index entries that the snapshot's import made up. Called in the last write. */
  readonly correctIndex: () => readonly KvWrite[];
}

interface Needs {
  readonly kv: Kv;
  readonly write: WriteInTurn;
  readonly txIndex: TxIndex;
  readonly store: {
    readonly archive: { extendTo(end: bigint): KvWrite };
    readonly retention: Retention;
    tip(): Tip | undefined;
    firstBlock(): bigint | undefined;
    maintain<T>(work: () => Promise<T>): Promise<T>;
  };
  readonly lowerBase: (bodiesFrom: bigint) => void;
}

export class EarlierBlocks {
  readonly #needs: Needs;
  #mark: Mark;

  /** Throws STORE_DAMAGED. */
  constructor(needs: Needs) {
    this.#needs = needs;
    const stored = readSealed(needs.kv, MARK_KEY);
    this.#mark = stored ? decode(markField, stored.payload, { maxBytes: 64 }) : NO_BLOCKS;
  }

  get mark(): Mark {
    return this.#mark;
  }

  get isEmpty(): boolean {
    return this.#mark.end === 1n;
  }

  get #base(): bigint {
    return this.#needs.store.tip()?.base ?? 0n;
  }

  /** Whether the node has pruned some of its own blocks, which are all newer than these. */
  #hasPruned(): boolean {
    return (this.#needs.store.firstBlock() ?? 0n) > this.#base;
  }

  /** Stores the next blocks as one bundle. */
  async add(blocks: readonly EarlierBlock[]): Promise<void> {
    const { end: first, bodiesFrom } = this.#mark;
    const end = first + BigInt(blocks.length);
    const isPruned = bodiesFrom === first && this.#hasPruned();
    const { packed } = await packBundle(blocks.map((block) => selectParts(block, isPruned)));
    const writes: KvWrite[] = [seal(heightKey(SPACE.bundle, first), first, packed)];
    for (const block of blocks) writes.push(sealHeightOfHash(block));
    // A run that ends with the last pruned block is never searched.
    const firstPage = isPruned ? blocks.length : bodiesFrom === first ? 1 : 0;
    writes.push(...blocks.slice(firstPage).flatMap(({ txPages }) => txPages));
    await this.#save({ end, bodiesFrom: isPruned ? end : bodiesFrom }, () => [
      ...writes,
      ...blocks.flatMap(({ height, indexWrites }) => this.#sealIndex(height, indexWrites)),
      ...(isPruned ? [] : this.#locateTxs(blocks)),
    ]);
  }

  /** Stores the next blocks as one bundle. All blocks before them have expired too. */
  async addHeaders(blocks: readonly EarlierHeader[]): Promise<void> {
    const first = this.#mark.end;
    const end = first + BigInt(blocks.length);
    const gone = { block: undefined, committeeCertificate: undefined, receipts: undefined };
    const { packed } = await packBundle(
      blocks.map(({ header, certificateBytes: certificate }) => ({ header, certificate, ...gone })),
    );
    await this.#save({ end, bodiesFrom: end }, () => [
      seal(heightKey(SPACE.bundle, first), first, packed),
      ...blocks.map(sealHeightOfHash),
      ...blocks.flatMap(({ height, indexWrites }) => this.#sealIndex(height, indexWrites)),
    ]);
  }

  readFirstHeader(): Uint8Array | undefined {
    const stored = readSealed(this.#needs.kv, heightKey(SPACE.bundle, 1n));
    return stored && openBundle(stored.payload).part(0, 'header');
  }

  /** The node's own blocks are newer, so their entries stay. */
  #sealIndex(height: bigint, entries: readonly KvWrite[]): readonly KvWrite[] {
    const base = this.#base;
    return sealWithin(SPACE.index, height, entries).filter(
      ({ key }) => (readSealed(this.#needs.kv, key)?.height ?? 0n) < base,
    );
  }

  /** For rules before version 6: a short record, unless another id begins alike. */
  #locateTxs(blocks: readonly EarlierBlock[]): readonly KvWrite[] {
    const taken = new Set<string>();
    return blocks.flatMap(({ height, blockBytes, txIds }) =>
      (isCompact(headerOf(blockBytes)) ? [] : txIds).map((id, index) => {
        const key = shortKey(id);
        const isTaken = taken.has(keyText(key)) || this.#needs.kv.get(key) !== undefined;
        taken.add(keyText(key));
        return isTaken ? sealLocation(id, height, index) : { key, value: u64be(height) };
      }),
    );
  }

  async #save(change: Partial<Mark>, list: () => readonly KvWrite[] = () => []): Promise<void> {
    // Before the write: from then on, readers have to pass over hidden entries.
    this.#mark = { ...this.#mark, ...change };
    const mark = seal(MARK_KEY, 0n, encode(markField, this.#mark));
    await this.#needs.write(() => [...list(), mark], { sync: true });
  }

  noteFailure(height: bigint): Promise<void> {
    return this.#save({ failedAt: height });
  }

  /**
   * Deletes what is stored from `first` on, where a bundle begins. It is not merely overwritten,
   * because a peer may now send other certificates, or the blocks of another branch.
   */
  async discardFrom(first: bigint, signal: AbortSignal): Promise<void> {
    if (first >= this.#mark.end) return;
    const { kv, write } = this.#needs;
    const base = this.#base;
    const sweep = async (range: KvRange, readHeight?: (entry: KvEntry) => bigint) => {
      for await (const page of kv.pages({ ...range, keysOnly: readHeight === undefined })) {
        signal.throwIfAborted();
        const found = page.filter((entry) => {
          const height = readHeight?.(entry) ?? first;
          return first <= height && height < base;
        });
        const deletions = found.map(([key]) => ({ key }));
        if (deletions.length > 0) await write(deletions, { sync: false });
      }
      await kv.compact(range);
    };
    for (const space of [SPACE.heightOfHash, SPACE.index, SPACE.locationOfTx])
      await sweep(rangeOf(space), ([key, value]) => unseal(key, value).height);
    await sweep(rangeOf(SPACE.shortLocation), ([, value]) => readU64be(value));
    await sweep({ from: heightKey(SPACE.bundle, first), to: heightKey(SPACE.bundle, base) });
    await sweep({ from: heightKey(SPACE.txPage, first), to: heightKey(SPACE.txPage, base + 1n) });
    await this.#save({ end: first, bodiesFrom: least(first, this.#mark.bodiesFrom) });
  }

  /** Lowers the base to 1. All blocks below it are stored and verified. */
  adopt(
    { indexWrites, txRuns, receiptsFrom = 1n, correctIndex }: Joint,
    signal: AbortSignal,
  ): Promise<void> {
    const { kv, store, txIndex, write, lowerBase } = this.#needs;
    return store.maintain(async () => {
      const base = this.#base;
      await this.#ageLikeStore(signal);
      const bodiesFrom = this.#hasPruned() ? (store.firstBlock() ?? 0n) : this.#mark.bodiesFrom;
      const pages = bodiesFrom < base ? (txRuns?.pages ?? []) : [];
      await write(() => [...pages, ...this.#sealIndex(base, indexWrites)], { sync: true });
      // In memory first, and without a wait: every later block has to store the new base.
      lowerBase(bodiesFrom);
      const expired = receiptsFrom > 1n ? store.retention.noteExpired(receiptsFrom) : [];
      this.#mark = NO_BLOCKS;
      const archived = store.archive.extendTo(base);
      const sealRuns = txRuns && txIndex.extendTo(txRuns.since);
      const listWrites = (): readonly KvWrite[] => {
        const tip = present(readTip(kv), 'a store with a base has a tip');
        return [
          tipWrite({ ...tip, base: 1n }),
          archived,
          ...expired,
          { key: MARK_KEY },
          ...(bodiesFrom > 1n ? [seal(keyIn(SPACE.pruned), bodiesFrom, new Uint8Array(0))] : []),
          ...(sealRuns ? [sealRuns()] : []),
          ...sealWithin(SPACE.index, tip.height, correctIndex()),
        ];
      };
      await write(listWrites, { sync: true });
    });
  }

  /** Pruning and retention never look back, so these blocks lose now what newer ones have lost. */
  async #ageLikeStore(signal: AbortSignal): Promise<void> {
    if (!this.#hasPruned()) return;
    const { kv, store } = this.#needs;
    const dropped = store.retention.findFirst('bills') > 0n;
    let first = dropped ? 1n : this.#mark.bodiesFrom;
    while (first < this.#mark.end) {
      const from = heightKey(SPACE.bundle, first);
      for (let count = 0; count < COMPACT_BUNDLES && first < this.#mark.end; count++) {
        signal.throwIfAborted();
        first = await this.#pruneBundle(first, dropped);
      }
      await kv.compact({ from, to: heightKey(SPACE.bundle, first) });
    }
  }

  /** Returns the first height after the bundle. */
  async #pruneBundle(first: bigint, dropped: boolean): Promise<bigint> {
    const { kv, txIndex } = this.#needs;
    const key = heightKey(SPACE.bundle, first);
    const bundle = openBundle(present(readSealed(kv, key), 'earlier blocks have no gap').payload);
    const writes = [
      await repack({ first, bundle }, (receipts) => (dropped ? undefined : receipts)),
    ];
    for (let place = 0; place < bundle.length; place++) {
      const [height, header] = [first + BigInt(place), bundle.part(place, 'header')];
      writes.push(...txIndex.prune(height));
      for (const id of isCompact(header) ? [] : bundle.txIds(place)) {
        const short = kv.get(shortKey(id));
        if (short && equalBytes(short, u64be(height))) writes.push({ key: shortKey(id) });
        writes.push({ key: keyIn(SPACE.locationOfTx, id) });
      }
      await pause();
    }
    const end = first + BigInt(bundle.length);
    await this.#save({ bodiesFrom: largest(end, this.#mark.bodiesFrom) }, () => writes);
    return end;
  }
}

const selectParts = (block: EarlierBlock, isPruned: boolean): BlockParts => ({
  block: isPruned ? undefined : block.blockBytes,
  header: isPruned ? headerOf(block.blockBytes) : undefined,
  certificate: block.certificateBytes,
  committeeCertificate: undefined,
  receipts: block.receiptsBytes,
});

// Blocks, certificates, receipts, state leaves and indices on disk. A block is one atomic, synced
// batch (reliability D13); nothing of it may be shown to anyone before `commitBlock` resolves. What
// the bytes mean is the caller's business. The first write that fails is the last one: the process
// stops and recovers from disk (D16).
import { assert } from '../../../core/src/assert.js';
import { concatBytes, keyText } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { writeFailed } from '../../../platform/src/trouble.js';
import { Archive, type TxLocation } from './archive.js';
import { type BlockBatch, sealBlock, sealLocation } from './blockBatch.js';
import { BillRecords } from './billRecords.js';
import { Changes } from './changes.js';
import { countBytes, DeferringKv } from './deferred.js';
import { EarlierBlocks } from './earlier.js';
import { type Opened, readSealed, seal, tryOpen, unseal } from './envelope.js';
import { heightKey, heightOfKey, keyIn, rangeOf, restOf, SPACE, type Space } from './keys.js';
import type { Kv, KvRange, KvWrite, WriteInTurn } from './kv.js';
import { isCompact } from './formats.js';
import {
  type BlockParts,
  headerOf,
  listTxIds,
  missingPart,
  type NamedPart,
  PART_NAMES,
} from './parts.js';
import { type Refusal, Refusals } from './refusals.js';
import { Records } from './records.js';
import { Retention } from './retention.js';
import { Settling } from './settling.js';
import { SheetStore } from './sheets.js';
import { readTip, type Tip, tipWrite } from './tip.js';
import { TxIndex } from './txIndex.js';
import { LastTotals } from './lastTotals.js';
import { Scrubber } from './scrubber.js';

/** What stays of a block in `SPACE.header`, and what went with the rest. */
export interface PrunedBlock {
  readonly height: bigint;
  readonly header: Uint8Array;
  readonly txIds: readonly Uint8Array[];
}

export interface StoredItem {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly height: bigint;
}

export interface ScanOptions {
  readonly prefix: Uint8Array;
  /** The `cursor` of the page before. */
  readonly after?: Uint8Array;
  readonly limit: number;
  readonly reverse?: boolean;
}

export interface ScanPage {
  readonly items: readonly StoredItem[];
  /** Where to go on; absent at the end. */
  readonly cursor?: Uint8Array;
}

/** In place of all leaves: so many from a key on. */
type SomeLeaves = Pick<KvRange, 'from' | 'limit'>;

export interface StateNow {
  readonly tip: Tip;
  readonly pages: AsyncIterable<readonly StoredItem[]>;
}

export interface JournalEntry {
  readonly id: Uint8Array;
  readonly bytes: Uint8Array;
}

/** Takes the first write error; the node stops with exit code 74. */
export type OnFatal = (error: ProtocolError) => void;

export class BlockStore {
  readonly archive: Archive;
  readonly bills: BillRecords;
  readonly changes: Changes;
  readonly earlier: EarlierBlocks;
  readonly sheets: SheetStore;
  readonly retention: Retention;
  readonly refusals: Refusals;
  readonly lastTotals: LastTotals;
  readonly scrubber: Scrubber;
  readonly records: Records;
  /** Told the key of each leaf that a block is about to write. */
  readonly beforeLeafWrite = new Set<(key: Uint8Array) => void>();
  readonly #kv: DeferringKv;
  readonly #onFatal: OnFatal;
  readonly #txIndex: TxIndex;
  #tip: Tip | undefined;
  /** Of older blocks that are here the header, certificate and receipts are left. */
  #bodiesFrom: bigint;
  /** Both ends when the space below them was last given back, or when the store was opened. */
  #compacted: { readonly pruned: bigint; readonly archived: bigint };
  #broken = false;
  #writes: Promise<void> = Promise.resolve();
  #upkeep: Promise<unknown> = Promise.resolve();
  /** Ids in the journal, so that a block deletes only what is there. */
  readonly #journaled = new Set<string>();
  /** undefined while nobody knows whether all blocks up to the tip are here. */
  #settling: Settling | undefined;

  /** Throws STORE_DAMAGED where the tip is not readable. */
  constructor(database: Kv, onFatal: OnFatal) {
    const kv = new DeferringKv(database, (bytes) => this.#settling?.wrote(bytes));
    this.#kv = kv;
    this.#onFatal = onFatal;
    this.#tip = readTip(kv);
    if (this.#tip === undefined) this.#settling = new Settling(kv);
    this.#bodiesFrom = this.#get(SPACE.pruned)?.height ?? 0n;
    const write: WriteInTurn = (...batch) => this.#write(...batch);
    this.archive = new Archive(kv, write);
    this.changes = new Changes(kv, write);
    this.refusals = new Refusals(kv, write);
    this.lastTotals = new LastTotals(kv, write);
    this.records = new Records(kv, write);
    this.scrubber = new Scrubber(kv, write);
    this.sheets = new SheetStore(kv, onFatal);
    this.retention = new Retention(kv, this.archive);
    this.bills = new BillRecords(kv, write, this.retention);
    this.#txIndex = new TxIndex(kv, this.#tip?.height ?? 0n);
    this.#compacted = { pruned: this.#bodiesFrom, archived: this.archive.end };
    this.earlier = new EarlierBlocks({
      kv,
      store: this,
      txIndex: this.#txIndex,
      write,
      lowerBase: (bodiesFrom) => {
        this.#tip &&= { ...this.#tip, base: 1n };
        this.#bodiesFrom = bodiesFrom;
      },
    });
  }

  /** Runs work that moves the limits of old blocks, after such work that began before. */
  maintain<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#upkeep.then(work);
    this.#upkeep = done.catch(() => undefined);
    return done;
  }

  /** The last block committed; undefined in an empty store. */
  tip(): Tip | undefined {
    return this.#tip;
  }

  /**
   * The next block, durable when it resolves. Rejects with STORE_WRITE; whether the batch is on the
   * disk then is unknown until the next start.
   */
  async commitBlock(batch: BlockBatch): Promise<void> {
    const { height, hash, stateRoot, isDeferred = false } = batch;
    assert(
      this.#tip === undefined || height === this.#tip.height + 1n,
      'blocks are stored in order',
    );
    for (const tell of this.beforeLeafWrite) for (const { key } of batch.stateWrites) tell(key);
    const tip: Tip = { height, hash, stateRoot, base: this.#tip?.base ?? height };
    const journaled = this.#journaled.size === 0 ? [] : batch.txIds;
    const dropped = journaled.filter((id) => this.#journaled.has(keyText(id)));
    const indexed = isCompact(headerOf(batch.blockBytes))
      ? this.#txIndex.prepare(height, batch.txIds)
      : undefined;
    const settled = isDeferred ? undefined : this.#tip && this.#settling?.before(this.#tip.height);
    const writes = [
      ...sealBlock(batch),
      ...(batch.sheetWrites ?? []),
      ...(indexed?.writes ?? batch.txIds.map((id, i) => sealLocation(id, height, i))),
      ...this.changes.notesOf(height, batch.stateWrites),
      tipWrite(tip),
      ...(settled === undefined ? [] : [wholeMark(settled)]),
      ...dropped.map(journalDrop),
    ];
    const kv = this.#kv;
    await this.#inTurn(() => (isDeferred ? kv.defer(height, writes) : kv.write(writes, true)));
    if (!isDeferred) this.#settling?.wrote(countBytes(writes));
    // The base may have been lowered meanwhile.
    this.#tip = { ...tip, base: this.#tip?.base ?? height };
    indexed?.finish();
    for (const id of dropped) this.#journaled.delete(keyText(id));
  }

  /**
   * Leaves of the state at a height, before the first block is stored: of a snapshot. On the disk
   * when it resolves. Until that block is there the store is of no use.
   */
  async beginState(height: bigint, leaves: readonly KvWrite[]): Promise<void> {
    assert(this.#tip === undefined, 'a store begins once');
    const writes = leaves.flatMap(({ key, value }) =>
      value === undefined ? [] : [seal(keyIn(SPACE.state, key), height, value)],
    );
    await this.#write(writes, { sync: true });
  }

  /** The same for pages of sheets, from `sealPiece`. */
  async beginSheets(writes: readonly KvWrite[]): Promise<void> {
    assert(this.#tip === undefined, 'a store begins once');
    await this.#write(writes, { sync: true });
  }

  /** Proves nothing but "confirmed"; not synced. */
  async setCommitteeCertificate(height: bigint, bytes: Uint8Array): Promise<void> {
    const key = heightKey(SPACE.committeeCertificate, height);
    await this.#write([seal(key, height, bytes)], { sync: false });
  }

  /** Height of the first block that is here with its transactions; undefined in an empty store. */
  firstBlock(): bigint | undefined {
    const base = this.#tip?.base;
    return base === undefined || base > this.#bodiesFrom ? base : this.#bodiesFrom;
  }

  /** The next blocks after those pruned before lose their transactions. All of them, or none. */
  async prune(blocks: readonly PrunedBlock[]): Promise<void> {
    const last = blocks.at(-1)?.height;
    if (last === undefined) return;
    assert(blocks[0]?.height === this.firstBlock(), 'blocks are pruned in order');
    assert(last < (this.#tip?.height ?? 0n), 'the newest block stays');
    const archived: (readonly KvWrite[] | undefined)[] = [];
    for (const { height } of blocks) archived.push(await this.archive.pruning(height));
    // Before: a reader must not take for damage what has just gone.
    this.#bodiesFrom = last + 1n;
    const writes = blocks.flatMap(({ height, header, txIds }, i) => [
      ...(archived[i] ?? [seal(heightKey(SPACE.header, height), height, header)]),
      { key: heightKey(SPACE.block, height) },
      { key: heightKey(SPACE.committeeCertificate, height) },
      ...(isCompact(header)
        ? this.#txIndex.prune(height)
        : txIds.map((id) => ({ key: keyIn(SPACE.locationOfTx, id) }))),
    ]);
    const mark = seal(keyIn(SPACE.pruned), this.#bodiesFrom, new Uint8Array(0));
    await this.#write([...writes, mark], { sync: false });
  }

  /** Gives the space of pruned and archived blocks back to the disk; `all`: of everything. */
  async compact(all = false): Promise<void> {
    if (all) return this.#kv.compact({ from: Uint8Array.of(0), to: Uint8Array.of(0xff) });
    const [before, pruned, archived] = [this.#compacted, this.#bodiesFrom, this.archive.end];
    this.#compacted = { pruned, archived };
    const between = (space: Space, from: bigint, to: bigint) =>
      this.#kv.compact({ from: heightKey(space, from), to: heightKey(space, to) });
    if (pruned > before.pruned) await between(SPACE.bundle, before.pruned, pruned);
    const rewritten = this.retention.takeRewritten();
    if (rewritten !== undefined) await between(SPACE.bundle, ...rewritten);
    if (archived > before.archived)
      for (const name of PART_NAMES) await between(SPACE[name], 0n, archived);
  }

  /** Also of a pruned block. It unpacks no archived transactions. */
  header(height: bigint): Uint8Array | undefined {
    // The block first: the write that puts the header in its place may be under way.
    return headerOf(this.#get(SPACE.block, height)?.payload) ?? this.#part('header', height);
  }
  block(height: bigint): Uint8Array | undefined {
    return height < this.#bodiesFrom ? undefined : this.#part('block', height);
  }
  certificate(height: bigint): Uint8Array | undefined {
    return this.#part('certificate', height);
  }
  receipts(height: bigint): Uint8Array | undefined {
    return this.retention.mayLack(height)
      ? this.#find('receipts', height)
      : this.#part('receipts', height);
  }
  committeeCertificate(height: bigint): Uint8Array | undefined {
    return height < this.#bodiesFrom ? undefined : this.#find('committeeCertificate', height);
  }
  heightOf(hash: Uint8Array): bigint | undefined {
    return this.#unlessEarlier(this.#get(SPACE.heightOfHash, hash))?.height;
  }
  locationOf(txId: Uint8Array): TxLocation | undefined {
    const opened = this.#unlessEarlier(this.#get(SPACE.locationOfTx, txId));
    if (opened === undefined)
      return (
        this.#txIndex.find(txId, this.#bodiesFrom, (height) => listTxIds(this.block(height))) ??
        this.archive.locationOf(txId, this.earlier.isEmpty ? 0n : this.#tip?.base)
      );
    const view = new DataView(opened.payload.buffer, opened.payload.byteOffset, 4);
    return { height: opened.height, index: view.getUint32(0) };
  }
  state(key: Uint8Array): Uint8Array | undefined {
    return this.#get(SPACE.state, key)?.payload;
  }
  index(key: Uint8Array): Uint8Array | undefined {
    return this.#unlessEarlier(this.#get(SPACE.index, key))?.payload;
  }

  /** All state leaves in key order, page by page; every checksum checked. */
  async *states(some?: SomeLeaves): AsyncGenerator<readonly StoredItem[]> {
    const all = rangeOf(SPACE.state);
    const range = some ? { ...all, ...some, from: keyIn(SPACE.state, some.from) } : all;
    for await (const page of this.#kv.pages(range)) yield page.map(itemOf);
  }

  /**
   * The newest block, and some leaves of the state after it, whatever is written meanwhile. Throws
   * NOT_READY in an empty store.
   */
  async stateNow(some: SomeLeaves): Promise<StateNow> {
    // Between two writes: a database reads on as it was at the first page.
    const begun = this.#writes.then(async () => {
      const tip = readTip(this.#kv);
      if (tip === undefined) throw new ProtocolError('NOT_READY', 'there is no block yet');
      const pages = this.states(some);
      return { tip, pages: after(await pages.next(), pages) };
    });
    this.#writes = Promise.allSettled([begun]).then(() => undefined);
    return begun;
  }

  /**
   * Heights of the blocks outside the archive, ascending. LevelDB reads the blocks to get at their
   * keys: ask for no more than has to be looked at.
   */
  async *heights(from = 0n): AsyncGenerator<bigint> {
    const { to } = rangeOf(SPACE.block);
    const range = { from: heightKey(SPACE.block, from), to, keysOnly: true };
    for await (const page of this.#kv.pages(range))
      for (const [key] of page) yield heightOfKey(key);
  }

  /**
   * No block up to this height can go without an error of the database: a start looks for holes
   * from here on. undefined in a store that nobody has looked through yet.
   */
  wholeTo(): bigint | undefined {
    const key = keyIn(SPACE.whole);
    const value = this.#kv.get(key);
    // A damaged one is as good as none: the start looks at everything.
    return value && tryOpen(key, value)?.height;
  }

  /**
   * What was found whole since the store was opened: opening has put all logs into tables. Call it
   * before the first block is stored; later it says nothing new.
   */
  async noteWhole(height: bigint): Promise<void> {
    if (this.#settling !== undefined) return;
    if (height !== this.wholeTo()) await this.#write([wholeMark(height)], { sync: false });
    if (height === this.#tip?.height) this.#settling ??= new Settling(this.#kv);
  }

  /** Index entries about blocks that are here. Not synced: who needs them can make them again. */
  async noteIndex(entries: readonly KvWrite[]): Promise<void> {
    const height = this.#tip?.height ?? 0n;
    const writes = entries.flatMap(({ key, value }) =>
      value === undefined ? [] : [seal(keyIn(SPACE.index, key), height, value)],
    );
    await this.#write(writes, { sync: false });
  }

  /** One page of the index under a prefix. */
  async scanIndex(options: ScanOptions): Promise<ScanPage> {
    const { prefix, after, limit, reverse = false } = options;
    const whole = rangeOf(SPACE.index, prefix);
    const bound = after && keyIn(SPACE.index, after);
    const from = bound && !reverse ? concatBytes(bound, Uint8Array.of(0)) : whole.from;
    const to = bound && reverse ? bound : whole.to;
    const items: StoredItem[] = [];
    // Entries of earlier blocks are passed over, and must not count towards the limit.
    const most = this.earlier.isEmpty ? { limit: limit + 1 } : {};
    for await (const page of this.#kv.pages({ from, to, reverse, ...most })) {
      for (const entry of page) {
        const item = items.length <= limit && this.#unlessEarlier(itemOf(entry));
        if (item) items.push(item);
      }
      if (items.length > limit) break;
    }
    if (items.length <= limit) return { items };
    const kept = items.slice(0, limit);
    return { items: kept, cursor: (kept.at(-1) as StoredItem).key };
  }

  /** Accepted transactions, for restarts. Without `sync`, a power cut may take the newest. */
  async journalTxs(entries: readonly JournalEntry[], sync = false): Promise<void> {
    const height = this.#tip?.height ?? 0n;
    const writes = entries.map(({ id, bytes }) => seal(keyIn(SPACE.journal, id), height, bytes));
    for (const { id } of entries) this.#journaled.add(keyText(id));
    await this.#write(writes, { sync });
  }

  isJournaled(id: Uint8Array): boolean {
    return this.#kv.get(keyIn(SPACE.journal, id)) !== undefined;
  }

  /** Writes the codes first, so that a crash cannot leave a transaction without either record. */
  async giveUpTxs(refusals: readonly Refusal[]): Promise<void> {
    const added = this.refusals.add(refusals, this.#tip?.height ?? 0n);
    await Promise.all([added, this.dropJournal(refusals.map(({ id }) => id))]);
  }

  /** What the journal holds, by id. Damaged entries are left out: the sender offers them again. */
  async readJournal(): Promise<readonly JournalEntry[]> {
    const entries: JournalEntry[] = [];
    for await (const page of this.#kv.pages(rangeOf(SPACE.journal)))
      for (const [key, value] of page) {
        this.#journaled.add(keyText(restOf(key)));
        const opened = tryOpen(key, value);
        if (opened !== undefined) entries.push({ id: restOf(key), bytes: opened.payload });
      }
    return entries;
  }

  /** For transactions that ran out or became invalid; those in blocks leave by themselves. */
  async dropJournal(ids: readonly Uint8Array[]): Promise<void> {
    const there = ids.filter((id) => this.#journaled.delete(keyText(id)));
    if (there.length > 0) await this.#write(there.map(journalDrop), { sync: false });
  }

  /** Bytes on the disk. */
  rawSize(): number {
    return this.#kv.size();
  }

  hasDeferred(): boolean {
    return this.#kv.durableHeight !== undefined;
  }

  findDurableHeight(): bigint {
    return this.#kv.durableHeight ?? this.#tip?.height ?? 0n;
  }

  /** Resolves when the deferred blocks are durable. Rejects with STORE_WRITE. */
  async flush(): Promise<void> {
    if (this.hasDeferred()) await this.#write([], { sync: false });
  }

  /** After the writes under way. */
  async close(): Promise<void> {
    await this.#writes;
    await this.#kv.close();
  }

  /** Of a block that has to be here it is damage, not an answer, where a part is missing. */
  #part(name: NamedPart, height: bigint): Uint8Array | undefined {
    const found = this.#find(name, height);
    const isStored = this.#tip && height >= this.#tip.base && height <= this.#tip.height;
    if (found === undefined && isStored === true) throw missingPart(name, height);
    return found;
  }

  #find(name: keyof BlockParts, height: bigint): Uint8Array | undefined {
    if (height < (this.#tip?.base ?? 0n)) return undefined;
    return this.#get(SPACE[name], height)?.payload ?? this.archive.part(height, name);
  }

  /** Hides the records of blocks below the base, which are not verified yet (earlier.ts). */
  #unlessEarlier<T extends { readonly height: bigint }>(found: T | undefined): T | undefined {
    return found && found.height > 0n && found.height < (this.#tip?.base ?? 0n) ? undefined : found;
  }

  #get(space: Space, rest?: Uint8Array | bigint): Opened | undefined {
    const key = typeof rest === 'bigint' ? heightKey(space, rest) : keyIn(space, rest);
    return readSealed(this.#kv, key);
  }

  #write(...[writes, { sync }]: Parameters<WriteInTurn>): Promise<void> {
    return this.#inTurn(() =>
      this.#kv.write(typeof writes === 'function' ? writes() : writes, sync),
    );
  }

  /** One after another, in the order of the calls. */
  #inTurn(write: () => Promise<void>): Promise<void> {
    const done = this.#writes.then(async () => {
      if (this.#broken) throw new ProtocolError('STORE_WRITE', 'an earlier write failed');
      try {
        await write();
      } catch (cause) {
        this.#broken = true;
        const error = cause instanceof ProtocolError ? cause : writeFailed('store', cause);
        this.#onFatal(error);
        throw error;
      }
    });
    this.#writes = done.catch(() => undefined);
    return done;
  }
}

async function* after<T>(first: IteratorResult<T>, rest: AsyncGenerator<T>): AsyncGenerator<T> {
  if (first.done !== true) yield first.value;
  yield* rest;
}

const wholeMark = (height: bigint): KvWrite => seal(keyIn(SPACE.whole), height, new Uint8Array(0));

const journalDrop = (id: Uint8Array): KvWrite => ({ key: keyIn(SPACE.journal, id) });

function itemOf([key, value]: readonly [Uint8Array, Uint8Array]): StoredItem {
  const { payload, height } = unseal(key, value);
  return { key: restOf(key), value: payload, height };
}

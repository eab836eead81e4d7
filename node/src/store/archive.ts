// Old blocks in less space (decision 0038): bundles replace the records of each height, and short
// records replace those of transactions that have one. One batch writes the new form and deletes
// the old one, and the store looks for the old one first. archiving.ts says when blocks are old.
import { setImmediate as pause } from 'node:timers/promises';
import { present } from '../../../core/src/assert.js';
import { equalBytes, keyText, readU64be, u64be } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { COLUMN_BLOCKS } from './columns/bundle.js';
import { readSealed, seal } from './envelope.js';
import { isCompact, openBundle, packBundle, unpackInSlices } from './formats.js';
import { heightKey, keyIn, SPACE } from './keys.js';
import type { Kv, KvWrite, WriteInTurn } from './kv.js';
import { type BlockParts, type Bundle, PART_NAMES } from './parts.js';
import { readTip, tipWrite } from './tip.js';

/** Of an id. One that begins like an earlier one keeps its long record. */
const SHORT_BYTES = 5;
/** Bundles that stay unpacked: the daily walk, a peer that catches up, some clients. */
const OPEN_BUNDLES = 3;
const NOTHING = new Uint8Array(0);

const shortKey = (id: Uint8Array): Uint8Array =>
  keyIn(SPACE.shortLocation, id.subarray(0, SHORT_BYTES));

export interface TxLocation {
  readonly height: bigint;
  readonly index: number;
}

interface Found {
  readonly first: bigint;
  readonly bundle: Bundle;
}

const endOf = ({ first, bundle }: Found): bigint => first + BigInt(bundle.length);
const holds = (found: Found, height: bigint): boolean =>
  found.first <= height && height < endOf(found);

/** Ends an attempt of `Archive.read` that needs a part which is not unpacked. */
class ColdRead extends Error {
  readonly height: bigint;
  readonly part: keyof BlockParts;

  constructor(height: bigint, part: keyof BlockParts) {
    super(`block ${height} is not unpacked yet`);
    this.height = height;
    this.part = part;
  }
}

/** Runs work when its turn has come. */
export type Pace = <T>(work: () => Promise<T>) => Promise<T>;

interface Reading<T> {
  readonly query: () => T;
  readonly pace: Pace;
  /** What its attempts have read, so that each gets further, whichever bundles are still open. */
  readonly parts: Map<string, Uint8Array | undefined>;
}

const namePart = (height: bigint, name: keyof BlockParts): string => `${height}/${name}`;

export class Archive {
  /** How long reading has held the event loop in all, wall ms. */
  spentMs = 0;
  readonly #kv: Kv;
  readonly #write: WriteInTurn;
  #end: bigint;
  #wantedSince: bigint | undefined;
  /** The one used last comes first. */
  #open: readonly Found[] = [];
  /** Set while an attempt of `read` runs. */
  #reading: Reading<unknown> | undefined;
  #unpacking: Promise<unknown> = Promise.resolve();
  /** How often receipts were dropped: a bundle that was opened before may be outdated. */
  #rewrites = 0;

  constructor(kv: Kv, write: WriteInTurn) {
    this.#kv = kv;
    this.#write = write;
    this.#end = readSealed(kv, keyIn(SPACE.archived))?.height ?? 0n;
    const wanted = readSealed(kv, keyIn(SPACE.archiveWanted));
    if (wanted !== undefined && wanted.height === readTip(kv)?.height)
      this.#wantedSince = readU64be(wanted.payload);
  }

  /** First height that is not in it; 0 while it is empty. */
  get end(): bigint {
    return this.#end;
  }

  /** The tip at the first time that this was called since an older program stored a block. */
  wantedSince(tip: bigint): bigint {
    return (this.#wantedSince ??= tip);
  }

  /** For the batch of a block, while the first bundle waits: an older program writes none. */
  notesOf(height: bigint): readonly KvWrite[] {
    if (this.#wantedSince === undefined || this.#end > 0n) return [];
    return [seal(keyIn(SPACE.archiveWanted), height, u64be(this.#wantedSince))];
  }

  /** A pruned block stays in its bundle until the last one there is pruned. */
  part(height: bigint, name: keyof BlockParts): Uint8Array | undefined {
    if (height >= this.#end) return undefined;
    const parts = this.#reading?.parts;
    if (parts?.has(namePart(height, name))) return parts.get(namePart(height, name));
    if (parts !== undefined && !this.#isUnpacked(height, name)) throw new ColdRead(height, name);
    const startedMs = performance.now();
    const found = this.#find(height);
    const bytes = found?.bundle.part(Number(height - found.first), name);
    this.spentMs += performance.now() - startedMs;
    parts?.set(namePart(height, name), bytes);
    return bytes;
  }

  /**
   * Runs a query without unpacking a whole bundle in one turn of the event loop, which would hold
   * up consensus. Where it needs a packed part before its first wait, it is abandoned, and runs
   * again once that part is unpacked: so it must change nothing before it has read.
   */
  read<T>(query: () => T, pace: Pace = (work) => work()): T | Promise<Awaited<T>> {
    return this.#end === 0n ? query() : this.#attempt({ query, pace, parts: new Map() });
  }

  #attempt<T>(reading: Reading<T>): T | Promise<Awaited<T>> {
    const retry = (error: unknown): Promise<Awaited<T>> => {
      if (error instanceof ColdRead) return this.#retry(reading, error);
      throw error;
    };
    const outer = this.#reading;
    this.#reading = reading;
    try {
      const result = reading.query();
      return result instanceof Promise ? result.catch(retry) : result;
    } catch (error) {
      return retry(error);
    } finally {
      this.#reading = outer;
    }
  }

  async #retry<T>(reading: Reading<T>, { height, part }: ColdRead): Promise<Awaited<T>> {
    // The result is boxed, because its turn must not wait for a later turn of the same query.
    const unpack = async (): Promise<{ readonly result: T | Promise<Awaited<T>> }> => {
      await pause();
      let startedMs = performance.now();
      const [found, rewrites] = [this.#find(height), this.#rewrites];
      this.spentMs += performance.now() - startedMs;
      const unpackedMs = found === undefined ? 0 : await unpackInSlices(found.bundle, part);
      const spentMs = this.spentMs + unpackedMs;
      startedMs = performance.now();
      // Other reads may have closed it meanwhile.
      if (found !== undefined && rewrites === this.#rewrites) this.#keepOpen(found);
      const bytes = found?.bundle.part(Number(height - found.first), part);
      reading.parts.set(namePart(height, part), bytes);
      try {
        return { result: this.#attempt(reading) };
      } finally {
        this.spentMs = spentMs + performance.now() - startedMs;
      }
    };
    // One bundle at a time: each slice delays consensus, and each bundle takes memory.
    const { result } = await reading.pace(() => {
      const done = this.#unpacking.then(unpack);
      this.#unpacking = done.catch(() => undefined);
      return done;
    });
    return await result;
  }

  #isUnpacked(height: bigint, name: keyof BlockParts): boolean {
    const found = this.#open.find((one) => holds(one, height));
    return found !== undefined && found.bundle.findStep(name) === undefined;
  }

  /**
   * A short record is a bare height, and the block is its checksum: it has a transaction whose id
   * begins so (reliability D14). Throws STORE_DAMAGED.
   */
  locationOf(id: Uint8Array): TxLocation | undefined {
    const key = shortKey(id);
    const value = this.#end === 0n ? undefined : this.#kv.get(key);
    if (value === undefined) return undefined;
    const height = readU64be(value);
    const found = this.#find(height);
    const ids = found?.bundle.txIds(Number(height - found.first)) ?? [];
    const index = ids.findIndex((one) => equalBytes(one, id));
    if (index >= 0) return { height, index };
    if (ids.some((one) => equalBytes(shortKey(one), key))) return undefined;
    throw new ProtocolError('STORE_DAMAGED', `block ${height}: a transaction is missing`, {
      height: `${height}`,
    });
  }

  /** The next blocks, from `first` on. Not while blocks are being pruned. */
  async add(first: bigint, blocks: readonly BlockParts[]): Promise<void> {
    const { packed, bundle } = await packBundle(blocks);
    const writes: KvWrite[] = [seal(heightKey(SPACE.bundle, first), first, packed)];
    const taken = new Set<string>();
    blocks.forEach((block, place) => {
      const height = first + BigInt(place);
      for (const name of PART_NAMES)
        if (block[name] !== undefined) writes.push({ key: heightKey(SPACE[name], height) });
      const value = u64be(height);
      for (const id of isCompact(bundle.part(place, 'header')) ? [] : bundle.txIds(place)) {
        const key = shortKey(id);
        if (taken.has(keyText(key)) || this.#kv.get(key) !== undefined) continue;
        taken.add(keyText(key));
        writes.push({ key, value }, { key: keyIn(SPACE.locationOfTx, id) });
      }
    });
    // Before: a reader must find here what has just gone, and the next block must keep the tag.
    this.#end = endOf({ first, bundle });
    writes.push(seal(keyIn(SPACE.archived), this.#end, NOTHING));
    // In its turn: a block may be on its way to the disk.
    const tip = () => tipWrite(present(readTip(this.#kv), 'a store with blocks has a tip'), true);
    await this.#write(() => [...writes, tip()], { sync: true });
  }

  /** What to write when the block of a height is pruned; undefined where it is not here. */
  async pruning(height: bigint): Promise<readonly KvWrite[] | undefined> {
    const found = this.#find(height);
    if (found === undefined) return undefined;
    const { first, bundle } = found;
    const isIndexed = isCompact(bundle.part(Number(height - first), 'header'));
    const shorts = (isIndexed ? [] : bundle.txIds(Number(height - first)))
      .map((id) => ({ key: shortKey(id) }))
      .filter(({ key }) => equalBytes(this.#kv.get(key) ?? NOTHING, u64be(height)));
    if (height + 1n < endOf(found)) return shorts;
    return [...shorts, await repack(found, (receipts) => receipts)];
  }

  /** The first height after the bundle that holds a height; undefined if none does. */
  findBundleEnd(height: bigint): bigint | undefined {
    const found = this.#find(height);
    return found && endOf(found);
  }

  /** Rewrites a pruned bundle with the receipts that `keep` accepts, in one batch with `mark`. */
  async dropReceipts(
    height: bigint,
    keep: (receipts: Uint8Array) => boolean,
    mark: KvWrite,
  ): Promise<void> {
    const found = present(this.#find(height), 'the height is in the archive');
    const write = await repack(found, (receipts) =>
      receipts && keep(receipts) ? receipts : undefined,
    );
    await this.#write([write, mark], { sync: false });
    this.#rewrites += 1;
    this.#open = this.#open.filter(({ first }) => first !== found.first);
  }

  #find(height: bigint): Found | undefined {
    if (height >= this.#end) return undefined;
    const found = this.#open.find((one) => holds(one, height)) ?? this.#readUpTo(height);
    if (found === undefined || !holds(found, height)) return undefined;
    this.#keepOpen(found);
    return found;
  }

  #keepOpen(found: Found): void {
    const others = this.#open.filter(({ first }) => first !== found.first);
    this.#open = [found, ...others].slice(0, OPEN_BUNDLES);
  }

  /** Key by key: readers do not wait, and LevelDB has no other way that does not. */
  #readUpTo(height: bigint): Found | undefined {
    for (let first = height; first >= 0n && height - first < COLUMN_BLOCKS; first--) {
      const opened = readSealed(this.#kv, heightKey(SPACE.bundle, first));
      if (opened !== undefined) return { first, bundle: openBundle(opened.payload) };
    }
    return undefined;
  }
}

/** The record of a bundle without its transactions, and with the receipts that `choose` gives. */
async function repack(
  { first, bundle }: Found,
  choose: (receipts: Uint8Array | undefined) => Uint8Array | undefined,
): Promise<KvWrite> {
  await unpackInSlices(bundle, 'receipts');
  const blocks: BlockParts[] = [];
  for (let place = 0; place < bundle.length; place++) {
    blocks.push({
      block: undefined,
      header: bundle.part(place, 'header'),
      certificate: present(bundle.part(place, 'certificate'), 'a block has its certificate'),
      committeeCertificate: undefined,
      receipts: choose(bundle.part(place, 'receipts')),
    });
    await pause();
  }
  return seal(heightKey(SPACE.bundle, first), first, (await packBundle(blocks)).packed);
}

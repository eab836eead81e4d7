// Old blocks in less space (decision 0038): bundles replace the records of each height, and short
// records replace those of transactions that have one. One batch writes the new form and deletes
// the old one, and the store looks for the old one first. archiving.ts says when blocks are old.
import { setImmediate as pause } from 'node:timers/promises';
import { present } from '../../../core/src/assert.js';
import { equalBytes, keyText, readU64be, u64be } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Pace } from '../../../rpc/src/server/budget.js';
import { readSealed, seal } from './envelope.js';
import { isCompact, packBundle } from './formats.js';
import { heightKey, keyIn, SPACE } from './keys.js';
import type { Kv, KvWrite, WriteInTurn } from './kv.js';
import { endOf, type Found, OpenBundles } from './openBundles.js';
import { type BlockParts, listTxIds, PART_NAMES } from './parts.js';
import { type Resume, SlicedReader, UNPACED, unpackInSlices } from './reading.js';

/** Of an id. One that begins like an earlier one keeps its long record. */
const SHORT_BYTES = 5;
const NOTHING = new Uint8Array(0);

export const shortKey = (id: Uint8Array): Uint8Array =>
  keyIn(SPACE.shortLocation, id.subarray(0, SHORT_BYTES));

export interface TxLocation {
  readonly height: bigint;
  readonly index: number;
}

export class Archive {
  readonly #kv: Kv;
  readonly #write: WriteInTurn;
  #end: bigint;
  readonly #bundles: OpenBundles;
  readonly #reader: SlicedReader;

  constructor(kv: Kv, write: WriteInTurn) {
    this.#kv = kv;
    this.#write = write;
    this.#bundles = new OpenBundles(kv);
    this.#reader = new SlicedReader(this.#bundles);
    this.#end = readSealed(kv, keyIn(SPACE.archived))?.height ?? 0n;
  }

  /** First height that is not in it; 0 while it is empty. */
  get end(): bigint {
    return this.#end;
  }

  /** A pruned block stays in its bundle until the last one there is pruned. */
  part(height: bigint, name: keyof BlockParts): Uint8Array | undefined {
    return height < this.#end ? this.#reader.readPart(height, name) : undefined;
  }

  /**
   * Runs a query without unpacking much in one turn of the event loop, which would hold up
   * consensus. Where it needs a packed part, it is abandoned, and runs again once that part is
   * unpacked: so it must change nothing before it has read. After a wait it reads through `resume`.
   */
  read<T>(query: (resume: Resume) => T, pace: Pace = UNPACED): T | Promise<Awaited<T>> {
    return this.#reader.read(query, pace);
  }

  /**
   * Repeats a step, which is a query as for `read`, until it returns a result. It gives way between
   * two steps, also among recent blocks. Other queries wait meanwhile, so read no more than a page.
   */
  scan<T>(step: () => T | undefined, pace: Pace = UNPACED): T | Promise<T> {
    return this.#reader.scan(step, pace);
  }

  /**
   * A short record is a bare height, and the block is its checksum: it has a transaction whose id
   * begins so (reliability D14). Throws STORE_DAMAGED.
   */
  locationOf(id: Uint8Array, hiddenBelow = 0n): TxLocation | undefined {
    const key = shortKey(id);
    const value = this.#end === 0n ? undefined : this.#kv.get(key);
    if (value === undefined) return undefined;
    const height = readU64be(value);
    if (height < hiddenBelow) return undefined;
    const ids = listTxIds(this.part(height, 'block'));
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
    // Before: a reader must find here what has just gone.
    this.#end = endOf({ first, bundle });
    writes.push(seal(keyIn(SPACE.archived), this.#end, NOTHING));
    await this.#write(writes, { sync: true });
  }

  /** Takes in the bundles below `end` (earlier.ts). Returns the record that makes this last. */
  extendTo(end: bigint): KvWrite {
    if (end > this.#end) this.#end = end;
    return seal(keyIn(SPACE.archived), this.#end, NOTHING);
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

  /** Rewrites a pruned bundle without its receipts, in one batch with `mark`. */
  async dropReceipts(height: bigint, mark: KvWrite): Promise<void> {
    const found = present(this.#find(height), 'the height is in the archive');
    const write = await repack(found, () => undefined);
    await this.#write([write, mark], { sync: false });
    this.#bundles.forget(found.first);
  }

  #find(height: bigint): Found | undefined {
    return height < this.#end ? this.#bundles.find(height) : undefined;
  }
}

/** The record of a bundle without its transactions, and with the receipts that `choose` gives. */
export async function repack(
  { first, bundle }: Found,
  choose: (receipts: Uint8Array | undefined) => Uint8Array | undefined,
): Promise<KvWrite> {
  const blocks: BlockParts[] = [];
  for (let place = 0; place < bundle.length; place++) {
    await unpackInSlices(bundle, { name: 'receipts', place });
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

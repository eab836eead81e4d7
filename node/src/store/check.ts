// What is looked at when (reliability D17, decision 0024). At every start: no height is missing
// among those that damage could have taken without an error of LevelDB, and the newest blocks are
// readable and linked; the caller recomputes the state root, since it builds the tree anyway. While
// the node runs `descend` goes through all blocks (watch.ts). Each record has its checksum besides.
import { largest } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { decodeHeader, headerHash } from '../../../core/src/header.js';
import type { BlockStore } from './store.js';

/** What a caller reads out of block bytes; undefined where they are no block. */
export interface BlockLinks {
  readonly hash: Hash;
  readonly parentHash: Hash;
}

export type LinksOf = (blockBytes: Uint8Array) => BlockLinks | undefined;

export interface StoreCheckOptions {
  readonly linksOf: LinksOf;
  /** Blocks looked into, from the tip down; default 1,000. `Infinity` is the full check. */
  readonly depth?: number;
  /** Told now and then where many heights are to be looked at: after an older version. */
  readonly onProgress?: (progress: { readonly height: bigint; readonly tip: bigint }) => void;
}

/** Heights between two notes of how far the look has come: LevelDB reads them in a second or so. */
const NOTE_EVERY = 10_000n;
const PAUSE_EVERY = 64;

const damaged = (height: bigint, why: string): ProtocolError =>
  new ProtocolError('STORE_DAMAGED', `block ${height}: ${why}`, { height: String(height) });

const same = (a: Uint8Array, b: Uint8Array): boolean => Buffer.compare(a, b) === 0;

/** Notes how far it came, so that a start that is cut short goes on from there. */
async function checkContiguity(store: BlockStore, options: StoreCheckOptions): Promise<void> {
  const tip = store.tip();
  if (tip === undefined) return;
  const isFull = options.depth === Number.POSITIVE_INFINITY;
  const settled = isFull ? 0n : (store.wholeTo() ?? 0n);
  // Blocks in the archive were whole when they went there, and `descend` looks into them.
  const from = largest(largest(settled, store.firstBlock() ?? 0n), store.archive.end);
  let next = from;
  for await (const height of store.heights(from)) {
    if (height !== next) throw damaged(next, `missing; the next stored block is ${height}`);
    if (height > from && (height - from) % NOTE_EVERY === 0n) {
      await store.noteWhole(height);
      options.onProgress?.({ height, tip: tip.height });
    }
    next++;
  }
  if (next !== tip.height + 1n)
    throw damaged(next, `missing, although the store ends at block ${tip.height}`);
  await store.noteWhole(tip.height);
}

function linksIn(header: Uint8Array | undefined): BlockLinks | undefined {
  const parentHash = header && decodeHeader(header)?.parentHash;
  return header && parentHash && { hash: headerHash(header), parentHash };
}

/**
 * Looks into the blocks from the tip down to the first, one at each step; gives its height. Throws
 * STORE_DAMAGED.
 */
export function* descend(store: BlockStore, linksOf: LinksOf): Generator<bigint> {
  const tip = store.tip();
  if (tip === undefined) return;
  let wanted: Hash = tip.hash;
  for (let height = tip.height; height >= tip.base; height--) {
    // The checksum of a bundle covers all its parts, so only its headers are unpacked.
    const isArchived = height < store.archive.end;
    const isWhole = !isArchived && height >= (store.firstBlock() ?? 0n);
    const bytes = isWhole ? store.block(height) : store.header(height);
    const links = bytes && (isWhole ? linksOf : linksIn)(bytes);
    if (links === undefined) throw damaged(height, 'unreadable');
    if (!same(links.hash, wanted))
      throw damaged(height, 'its hash differs from the one in the next block');
    if (store.heightOf(wanted) !== height)
      throw damaged(height, 'wrong entry in the index by hash');
    // Throw where they are missing.
    store.certificate(height);
    if (!isArchived) store.receipts(height);
    yield height;
    wanted = links.parentHash;
  }
}

/** Throws STORE_DAMAGED with the height. Call it before blocks are stored. */
export async function checkStore(store: BlockStore, options: StoreCheckOptions): Promise<void> {
  await checkContiguity(store, options);
  const depth = options.depth ?? 1000;
  let seen = 0;
  for (const _ of descend(store, options.linksOf)) {
    if (++seen >= depth) return;
    if (seen % PAUSE_EVERY === 0) await new Promise((resolve) => setImmediate(resolve));
  }
}

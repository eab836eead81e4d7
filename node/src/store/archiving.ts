// Which blocks go into the archive, and when (decision 0038): those older than a week. The first
// ones wait another week, in which an operator can still go back to a program that knows none.
import { setImmediate as pause } from 'node:timers/promises';
import { present } from '../../../core/src/assert.js';
import { PRUNE_LEAST_BLOCKS } from '../../../core/src/limits.js';
import { BUNDLE_BLOCKS } from './bundle.js';
import { COLUMN_BLOCKS } from './columns/bundle.js';
import { isCompact } from './formats.js';
import { type BlockParts, PART_NAMES } from './parts.js';
import { DAY_MS, timeOf } from './prune.js';
import type { BlockStore } from './store.js';

/** Who reads one old block waits until so much is unpacked. A larger block is a bundle alone. */
const BUNDLE_BYTES = 1536 * 1024;
/** Columns state each account and its balances once, so they gain from holding many periods. */
const COLUMN_BYTES = 24 * 1024 * 1024;

/** The limits of a bundle that begins with this header. */
export const findBundleLimits = (
  header: Uint8Array | undefined,
): { readonly blocks: number; readonly bytes: number } =>
  isCompact(header)
    ? { blocks: COLUMN_BLOCKS, bytes: COLUMN_BYTES }
    : { blocks: BUNDLE_BLOCKS, bytes: BUNDLE_BYTES };

export interface ArchiveOptions {
  /** Blocks stay as they are so long, chain ms. */
  readonly keepMs?: bigint;
  /** So many stay, whatever their age. */
  readonly least?: bigint;
  /** A bundle gets no more blocks than this. */
  readonly most?: number;
  /** Ends a bundle after a day, because a bundle can only expire as a whole. */
  readonly isDaily?: boolean;
}

const partsAt = (store: BlockStore, height: bigint): BlockParts => ({
  block: store.block(height),
  header: height < (store.firstBlock() ?? 0n) ? store.header(height) : undefined,
  certificate: present(store.certificate(height), 'a stored block has its certificate'),
  committeeCertificate: store.committeeCertificate(height),
  receipts: present(store.receipts(height), 'a stored block has its receipts'),
});

/** Makes one bundle, and gives how many blocks it has; 0: too few are old enough. */
export async function archiveSome(
  store: BlockStore,
  {
    keepMs = 7n * DAY_MS,
    least = PRUNE_LEAST_BLOCKS,
    most = COLUMN_BLOCKS,
    isDaily,
  }: ArchiveOptions = {},
): Promise<number> {
  const { archive } = store;
  const { height: tip = 0n, base = 0n } = store.tip() ?? {};
  const first = archive.end > base ? archive.end : base;
  const inColumns = isCompact(store.header(first));
  const limits = findBundleLimits(store.header(first));
  const last = first + BigInt(Math.min(most, limits.blocks) - 1);
  const isOld = (height: bigint): boolean =>
    height <= tip &&
    // A block dated after the newest is annulled, and must not hold up the archive.
    (timeOf(store, height) + keepMs <= timeOf(store, tip) ||
      timeOf(store, height) > timeOf(store, tip));
  if (last > tip - least || !isOld(last)) return 0;
  if (archive.end === 0n && !isOld(archive.wantedSince(tip))) return 0;
  const blocks: BlockParts[] = [];
  let bytes = 0;
  for (let height = first; height <= last; height++) {
    if (isDaily && timeOf(store, height) >= timeOf(store, first) + DAY_MS) break;
    const parts = partsAt(store, height);
    for (const name of PART_NAMES) bytes += parts[name]?.length ?? 0;
    if (height > first && bytes > limits.bytes) break;
    blocks.push(parts);
    if (inColumns) await pause();
  }
  await archive.add(first, blocks);
  return blocks.length;
}

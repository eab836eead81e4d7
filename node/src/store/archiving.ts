// Which blocks go into the archive, and when (decision 0038): those older than a week.
import { setImmediate as pause } from 'node:timers/promises';
import { present } from '../../../core/src/assert.js';
import { PRUNE_LEAST_BLOCKS } from '../../../core/src/limits.js';
import { COLUMN_BLOCKS } from './columns/bundle.js';
import { type BlockParts, PART_NAMES } from './parts.js';
import { DAY_MS, timeOf } from './prune.js';
import type { BlockStore } from './store.js';

/** Columns state each account and its balances once, so they gain from holding many periods. */
export const BUNDLE_LIMITS = { blocks: COLUMN_BLOCKS, bytes: 24 * 1024 * 1024 } as const;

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
  const last = first + BigInt(Math.min(most, BUNDLE_LIMITS.blocks) - 1);
  const isOld = (height: bigint): boolean =>
    height <= tip &&
    // A block dated after the newest is annulled, and must not hold up the archive.
    (timeOf(store, height) + keepMs <= timeOf(store, tip) ||
      timeOf(store, height) > timeOf(store, tip));
  if (last > tip - least || !isOld(last)) return 0;
  const blocks: BlockParts[] = [];
  let bytes = 0;
  for (let height = first; height <= last; height++) {
    if (isDaily && timeOf(store, height) >= timeOf(store, first) + DAY_MS) break;
    const parts = partsAt(store, height);
    for (const name of PART_NAMES) bytes += parts[name]?.length ?? 0;
    if (height > first && bytes > BUNDLE_LIMITS.bytes) break;
    blocks.push(parts);
    await pause();
  }
  await archive.add(first, blocks);
  return blocks.length;
}

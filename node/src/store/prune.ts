// Drops the transactions of old blocks, where the operator wants that (consensus 8.2e). Headers,
// certificates and receipts stay: they prove bills, statements and all movements of money.
import { largest } from '../../../core/src/amount.js';
import { decodeBlock } from '../../../core/src/block.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { decodeHeader } from '../../../core/src/header.js';
import { PRUNE_LEAST_BLOCKS } from '../../../core/src/limits.js';
import { txIdOf } from '../../../core/src/tx.js';
import type { Kept, RetentionDays } from './retention.js';
import type { BlockStore, PrunedBlock } from './store.js';

export const DAY_MS = 86_400_000n;

export interface PruneOptions {
  readonly chainId: Hash;
  /** Blocks stay so long, chain ms. */
  readonly keepMs: bigint;
  /** So many stay, whatever their age. */
  readonly least?: bigint;
  /** In place of `least`: the first height that stays. */
  readonly end?: bigint;
}

/** One write takes no more of them, so that a block need not wait for it. */
const MOST_BLOCKS = 64;
const MOST_BYTES = 1024 * 1024;

const damaged = (height: bigint): ProtocolError =>
  new ProtocolError('STORE_DAMAGED', `block ${height}: unreadable`, { height: `${height}` });

export function timeOf(store: BlockStore, height: bigint): bigint {
  const bytes = store.header(height);
  const head = bytes && decodeHeader(bytes);
  if (head === undefined) throw damaged(height);
  return head.time;
}

/** The oldest blocks that are due. */
function due(store: BlockStore, options: PruneOptions): readonly PrunedBlock[] {
  const { chainId, keepMs, least = PRUNE_LEAST_BLOCKS } = options;
  const { height: tip = 0n } = store.tip() ?? {};
  const { end = tip - least + 1n } = options;
  const tipMs = tip === 0n ? 0n : timeOf(store, tip);
  const before = tipMs - keepMs;
  const found: PrunedBlock[] = [];
  let bytes = 0;
  for (let height = store.firstBlock() ?? end; height < end; height++) {
    const block = store.block(height);
    const decoded = block && decodeBlock(block);
    if (block === undefined || decoded === undefined) throw damaged(height);
    // A block dated after the newest is annulled, and as old as the one before it.
    if (decoded.head.time >= before && decoded.head.time <= tipMs) break;
    const txIds = decoded.txs.map((tx) => txIdOf(chainId, tx));
    // A copy: the rest of the block need not stay in memory until it is written.
    found.push({ height, header: decoded.header.slice(), txIds });
    bytes += block.length;
    if (found.length === MOST_BLOCKS || bytes > MOST_BYTES) break;
  }
  return found;
}

/** Gives how many blocks lost their transactions; 0: no other is old enough. */
export async function pruneSome(store: BlockStore, options: PruneOptions): Promise<number> {
  const blocks = await store.archive.read(() => due(store, options));
  await store.prune(blocks);
  return blocks.length;
}

/**
 * Drops receipts from the next bundle, if all its blocks are pruned and older than `keepMs`.
 * Returns the number of its blocks, or 0.
 */
async function dropFromBundle(store: BlockStore, kept: Kept, keepMs: bigint): Promise<number> {
  const { height: tip = 0n, base = 0n } = store.tip() ?? {};
  const first = largest(store.retention.findFirst(kept), base);
  const end = store.archive.findBundleEnd(first);
  if (end === undefined || end > (store.firstBlock() ?? 0n)) return 0;
  // Annulled blocks are dated after the tip, so the last block before them counts.
  let last = end - 1n;
  while (last > largest(base, 1n) && timeOf(store, last) > timeOf(store, tip)) last--;
  if (timeOf(store, last) + keepMs > timeOf(store, tip)) return 0;
  await store.retention.drop(kept, first, end);
  return Number(end - first);
}

/** Returns how many blocks it has rewritten; 0: no others are old enough. */
export async function dropSome(store: BlockStore, days: RetentionDays): Promise<number> {
  const drop = async (kept: Kept, keepDays: number | undefined): Promise<number> =>
    keepDays === undefined ? 0 : dropFromBundle(store, kept, BigInt(keepDays) * DAY_MS);
  return (await drop('bills', days.bills)) || drop('events', days.events);
}

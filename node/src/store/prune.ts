// Drops the transactions of blocks that have expired (retention 4). Headers and certificates stay.
import { decodeBlock } from '../../../core/src/block.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { decodeHeader } from '../../../core/src/header.js';
import { txIdOf } from '../../../core/src/tx.js';
import type { BlockStore, PrunedBlock } from './store.js';

export const DAY_MS = 86_400_000n;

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

/** The oldest blocks below `end` that still have their transactions. */
function due(store: BlockStore, chainId: Hash, end: bigint): readonly PrunedBlock[] {
  const found: PrunedBlock[] = [];
  let bytes = 0;
  for (let height = store.firstBlock() ?? end; height < end; height++) {
    const block = store.block(height);
    const decoded = block && decodeBlock(block);
    if (block === undefined || decoded === undefined) throw damaged(height);
    const txIds = decoded.txs.map((tx) => txIdOf(chainId, tx));
    // A copy: the rest of the block need not stay in memory until it is written.
    found.push({ height, header: decoded.header.slice(), txIds });
    bytes += block.length;
    if (found.length === MOST_BLOCKS || bytes > MOST_BYTES) break;
  }
  return found;
}

/** `end` is the first height that keeps its transactions. */
export async function pruneBelow(store: BlockStore, chainId: Hash, end: bigint): Promise<void> {
  while ((store.firstBlock() ?? end) < end)
    await store.prune(await store.archive.read(() => due(store, chainId, end)));
}

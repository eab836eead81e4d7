// The header of a stored block, also where its transactions were pruned.
import { headerBytesIn } from '../../../rpc/src/methods/read.js';
import type { BlockStore } from '../store/store.js';

export type WithHeaders = Pick<BlockStore, 'block' | 'prunedHeader'>;

/** undefined: the store begins later, or the block is not there yet. */
export function headerBytesAt(store: WithHeaders, height: bigint): Uint8Array | undefined {
  const block = store.block(height);
  return block === undefined ? store.prunedHeader(height) : headerBytesIn(block);
}

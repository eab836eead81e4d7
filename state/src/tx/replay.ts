// No transaction twice: the ids of each block stand in one leaf until the last of their windows has
// ended. One leaf per block and not per id, so that the tree does not grow and shrink with every
// transaction (docs/decisions/0016).
import type { ChainMs } from '../../../core/src/amount.js';
import { concatBytes } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import type { Tx } from '../../../core/src/tx.js';
import { HashSet } from '../hashSet.js';
import { REPLAY } from '../schema.js';
import type { World } from '../world.js';

/** Ids of the block under way. */
export class BlockIds {
  private readonly ids: Hash[] = [];
  private readonly known = new HashSet();
  private lastMs = 0n as ChainMs;

  has(id: Hash): boolean {
    return this.known.has(id);
  }

  add(tx: Pick<Tx, 'id' | 'validUntil'>): void {
    if (!this.known.has(tx.id)) this.ids.push(tx.id);
    this.known.addAll(tx.id);
    if (tx.validUntil > this.lastMs) this.lastMs = tx.validUntil;
  }

  /** The leaf of the block; none where it has no transactions. */
  writeTo(world: World, height: bigint): void {
    if (this.ids.length === 0) return;
    const { lastMs } = this;
    world.set(REPLAY, { height, lastMs }, { lastMs, ids: concatBytes(...this.ids) });
  }
}

/** Whether a transaction stands in a block of the decided state, its window not yet over. */
export const isInChain = (world: World, id: Hash): boolean => world.isMember(REPLAY, id);

/** Whether the transaction stands in an earlier block, or in this one already. */
export function isReplay(world: World, block: BlockIds | undefined, { id }: Tx): boolean {
  return block?.has(id) === true || world.isMember(REPLAY, id);
}

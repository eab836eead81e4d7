// Deletes the copies of a node's data beside its store, which would outlast the chain's retention.
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { DAY_MS } from '../store/prune.js';
import { dropReplacedStore } from './damagedStore.js';
import { type JumpCopyNeeds, dropJumpCopies } from './jumpCopies.js';
import { SnapshotReader } from '../snapshot/read.js';
import { hasRetention } from '../ownRetention.js';

const LOOK_EVERY_MS = 3_600_000n;

/** A damaged file counts as old. */
function readSnapshotMs(file: string): bigint {
  const reader = new SnapshotReader(file);
  try {
    return reader.base(() => undefined).block.head.time;
  } catch {
    return 0n;
  } finally {
    reader.close();
  }
}

/** The operator has a day to take away a snapshot or the store from before a repair. */
function dropLeftovers({ dataDir, genesis, executor }: JumpCopyNeeds): void {
  const findMadeMs = (name: string): bigint | undefined => {
    if (name === 'snapshot') return readSnapshotMs(join(dataDir, name));
    // An interrupted repair begins again, and can run only while the node is stopped.
    if (name === 'repair') return 0n;
    return genesis.annulled?.find(({ lastHeight }) => name === `before-repair-${lastHeight}`)
      ?.timeMs;
  };
  for (const name of readdirSync(dataDir)) {
    const madeMs = findMadeMs(name);
    if (madeMs !== undefined && madeMs + DAY_MS < executor.at.parent.timeMs)
      rmSync(join(dataDir, name), { recursive: true, force: true });
  }
}

/** Returns what the node calls after each block. */
export function createLeftoverSweep(needs: JumpCopyNeeds): () => void {
  const { executor, store, log } = needs;
  let nextMs = 0n;
  return () => {
    if (executor.at.parent.timeMs < nextMs) return;
    nextMs = executor.at.parent.timeMs + LOOK_EVERY_MS;
    try {
      dropJumpCopies(needs);
      dropReplacedStore(needs.dataDir);
      if (hasRetention(executor) && store.retention.findFirst('bills') > 0n) dropLeftovers(needs);
    } catch (error) {
      log.warn({ error: (error as Error).message }, 'could not delete an old copy of the store');
    }
  };
}

// Brings a restored store up to the end of the block log.
import { decodeBlock } from '../../../core/src/block.js';
import { decodeCertificate } from '../../../core/src/vote.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { openOfflineEngine } from '../engine/offline.js';
import { withStore } from '../store/stopped.js';
import { findBackupKey } from './lock.js';
import { readLog } from './logFile.js';

export interface Replayed {
  readonly height: bigint;
  /** The chain time of that block; undefined before block 1. */
  readonly blockTimeMs: bigint | undefined;
  /** How many blocks came from the log. */
  readonly replayed: number;
}

/** Stops at the first block that does not fit. Throws STORE_DAMAGED, WRONG_CHAIN, STORE_WRITE. */
export function replayLogs(
  dataDir: string,
  genesis: Genesis,
  chains: readonly string[],
): Promise<Replayed> {
  return withStore(dataDir, async (store) => {
    const { executor, append } = await openOfflineEngine(store, genesis, { dataDir });
    const [{ at }, key] = [executor, findBackupKey(dataDir)];
    for (const chain of chains)
      for await (const logged of readLog(chain, executor.at.parent.height, key)) {
        const block = decodeBlock(logged.block);
        const certificate = decodeCertificate(logged.certificate);
        if (!block || !certificate || (await append(block, certificate)) !== undefined) break;
      }
    const { height, timeMs } = executor.at.parent;
    const replayed = Number(height - at.parent.height);
    return { height, blockTimeMs: height === 0n ? undefined : timeMs, replayed };
  });
}

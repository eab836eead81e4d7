// The store of a node that is stopped, for commands: one that runs has its store to itself.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Hash, installSha256 } from '../../../core/src/hash.js';
import { installCommitments } from '../../../core/src/sharingCommitments.js';
import { loadNativeCommitments } from '../../../platform/src/crypto/commitments.js';
import { nativeSha256 } from '../../../platform/src/crypto/sha256.js';
import { giveTo, ownerOf } from '../process/owner.js';
import { openStore } from './open.js';
import { STORE_DIR } from './storeDir.js';
import { DAY_MS, dropSome, pruneSome } from './prune.js';
import type { RetentionDays } from './retention.js';
import type { BlockStore } from './store.js';

const fatal = (error: Error): never => {
  throw error;
};

export const hasStore = (dataDir: string): boolean => existsSync(join(dataDir, STORE_DIR));

/** Throws STORE_LOCKED while the node runs. */
export async function withStore<T>(
  dataDir: string,
  use: (store: BlockStore) => Promise<T>,
): Promise<T> {
  installSha256(nativeSha256());
  installCommitments(loadNativeCommitments());
  const owner = ownerOf(dataDir);
  try {
    const store = await openStore(dataDir, fatal);
    return await use(store).finally(() => store.close());
  } finally {
    // LevelDB writes a log also where the store is in use.
    giveTo(owner, dataDir);
  }
}

export interface Pruned {
  readonly blocks: number;
  /** The first one that is left whole. */
  readonly firstBlock: bigint;
  readonly bytesBefore: number;
  readonly bytes: number;
}

export interface PruneStopped {
  readonly chainId: Hash;
  /** Blocks of so many days stay. */
  readonly days: number;
  readonly retentionDays?: RetentionDays | undefined;
  readonly onBlocks?: (blocks: number) => void;
}

/** All old blocks at once (prune.ts), and their space back to the disk. */
export const pruneStopped = (
  dataDir: string,
  { chainId, days, retentionDays = {}, onBlocks }: PruneStopped,
): Promise<Pruned> =>
  withStore(dataDir, async (store) => {
    const bytesBefore = store.rawSize();
    let blocks = 0;
    for (;;) {
      const some = await pruneSome(store, { chainId, keepMs: BigInt(days) * DAY_MS });
      if (some === 0) break;
      blocks += some;
      onBlocks?.(blocks);
    }
    while ((await dropSome(store, retentionDays)) > 0) onBlocks?.(blocks);
    await store.bills.trim().catch(() => store.bills.clear());
    await store.compact(true);
    return { blocks, firstBlock: store.firstBlock() ?? 0n, bytesBefore, bytes: store.rawSize() };
  });

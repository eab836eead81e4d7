// The store of a node that is stopped, for commands: one that runs has its store to itself.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { installSha256 } from '../../../core/src/hash.js';
import { installCommitments } from '../../../core/src/sharingCommitments.js';
import { loadNativeCommitments } from '../../../platform/src/crypto/commitments.js';
import { nativeSha256 } from '../../../platform/src/crypto/sha256.js';
import { giveTo, ownerOf } from '../process/owner.js';
import { openStore } from './open.js';
import { STORE_DIR } from './storeDir.js';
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

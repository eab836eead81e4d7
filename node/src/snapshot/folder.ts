// Snapshots of the data directory of a node that is stopped. One that runs has its store to itself,
// and is asked over JSON-RPC.
import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { syncDirectory } from '../../../platform/src/directory.js';
import { dropOlderState } from '../signer/olderState.js';
import { openStore } from '../store/open.js';
import { STORE_DIR } from '../store/storeDir.js';
import type { BlockStore } from '../store/store.js';
import { withStore } from '../store/stopped.js';
import { type Loaded, type LoadOptions, loadSnapshot } from './load.js';
import { type Saved, saveSnapshot } from './save.js';

export const fatal = (error: Error): never => {
  throw error;
};

export const exportFrom = (dataDir: string, file: string): Promise<Saved> =>
  withStore(dataDir, (store) => saveSnapshot(store, file));

/** Where a store is made. What a power cut leaves there is thrown away by the next import. */
const MAKING = 'import';

function checkEmpty(store: BlockStore): void {
  if (store.tip() !== undefined)
    throw new ProtocolError(
      'USAGE',
      'this node already has blocks: a snapshot can only be imported into an empty node',
    );
}

/** Throws STORE_LOCKED while the node runs, USAGE where it has blocks. */
export const checkWithoutBlocks = (dataDir: string): Promise<void> =>
  withStore(dataDir, async (store) => checkEmpty(store));

export const withStaged = <T>(
  dataDir: string,
  use: (store: BlockStore) => Promise<T>,
): Promise<T> => withStore(join(dataDir, MAKING), use);

export const dropStaged = (dataDir: string): void =>
  rmSync(join(dataDir, MAKING), { recursive: true, force: true });

/** Verifies a snapshot into a second store. The caller holds the lock of the node's own. */
export async function stageSnapshot(
  dataDir: string,
  file: string,
  options: LoadOptions,
): Promise<Loaded> {
  dropStaged(dataDir);
  // A write that fails rejects too.
  const store = await openStore(join(dataDir, MAKING), () => undefined);
  try {
    return await loadSnapshot(file, store, options).finally(() => store.close());
  } catch (error) {
    dropStaged(dataDir);
    throw error;
  }
}

/**
 * Replaces the node's store, which is closed. A kill leaves that store, none, or the new one.
 * Returns whether the sign-state was too old to keep.
 */
export function installStaged(
  dataDir: string,
  height: bigint,
  { keepsBlankSignState = false } = {},
): boolean {
  const making = join(dataDir, MAKING);
  // First: a node that begins between the two steps must not take an old copy for the newest.
  const doubtful = dropOlderState(dataDir, height, keepsBlankSignState);
  renameSync(join(dataDir, STORE_DIR), join(making, 'empty'));
  renameSync(join(making, STORE_DIR), join(dataDir, STORE_DIR));
  syncDirectory(dataDir);
  dropStaged(dataDir);
  return doubtful;
}

/** Begins an empty node. `doubtful`: what it has signed is not known, and it waits to vote. */
export async function importInto(
  dataDir: string,
  file: string,
  options: LoadOptions,
): Promise<Loaded & { readonly doubtful: boolean }> {
  const loaded = await withStore(dataDir, async (own) => {
    checkEmpty(own);
    return stageSnapshot(dataDir, file, options);
  });
  return { ...loaded, doubtful: installStaged(dataDir, loaded.height) };
}

// The word of an operator in place of a lost sign-state (consensus 8.4): no other process has the
// key of this data directory, and no validator a final block above `height`.
import { join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { giveTo, ownerOf } from '../process/owner.js';
import { openStore } from '../store/open.js';
import { openFileDevice } from './device.js';
import { LockFile } from './lockFile.js';
import { isAhead, isBlank, LOCK_FILE, SIGN_STATE_FILE, type SignFiles, stateOf } from './signer.js';
import { SignState } from './signState.js';

/**
 * Throws STORE_LOCKED while the node runs, USAGE for a height that its store has passed, and
 * SIGN_STATE where the files are good: they know better than anybody.
 */
export async function assertKeyUnused(dataDir: string, height: bigint): Promise<void> {
  const owner = ownerOf(dataDir);
  // The lock of the store is what keeps a node from starting meanwhile.
  const store = await openStore(dataDir, (error) => {
    throw error;
  });
  const files: SignFiles = {
    signState: new SignState(openFileDevice(join(dataDir, SIGN_STATE_FILE))),
    lockFile: new LockFile(openFileDevice(join(dataDir, LOCK_FILE))),
  };
  try {
    const tipHeight = store.tip()?.height ?? 0n;
    if (height < tipHeight)
      throw new ProtocolError(
        'USAGE',
        `--height: must be at least ${tipHeight}, the newest block of this node`,
      );
    const { signState } = files;
    const isIntact = stateOf(files, tipHeight) === 'good' && !isAhead(signState, tipHeight);
    // What was founded before the first block says nothing about those that came since.
    if (isIntact && !(isBlank(signState) && tipHeight > 0n))
      throw new ProtocolError(
        'SIGN_STATE',
        "the sign-state is intact, so assert-unused is not needed: the node's record of what " +
          'it has signed is complete',
      );
    files.signState.vouch(height);
  } finally {
    files.signState.close();
    files.lockFile.close();
    await store.close();
    giveTo(owner, dataDir);
  }
}

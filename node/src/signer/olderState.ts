// A sign-state that ends before a snapshot (consensus 8.2, 8.4): either its node was off for long,
// or it is a copy of old days, and the key has signed more since. Nobody can tell, so it counts as
// lost: the node votes again some blocks later, when that is safe either way.
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { syncDirectory } from '../../../platform/src/directory.js';
import { openFileDevice } from './device.js';
import { isBlank, LOCK_FILE, SIGN_STATE_FILE } from './signer.js';
import { SignState } from './signState.js';

/**
 * Whether there was one that ended before this height; then it is gone. A blank one may stay: a
 * node distrusts it as soon as it finds that its key was a validator's (engine/votingStart.ts).
 */
export function dropOlderState(dataDir: string, height: bigint, keepsBlank = false): boolean {
  const path = join(dataDir, SIGN_STATE_FILE);
  if (!existsSync(path)) return false;
  const signState = new SignState(openFileDevice(path));
  const { last } = signState;
  const isKept = keepsBlank && isBlank(signState);
  signState.close();
  if (isKept || last === undefined || last.height >= height) return false;
  for (const name of [SIGN_STATE_FILE, LOCK_FILE]) rmSync(join(dataDir, name), { force: true });
  syncDirectory(dataDir);
  return true;
}

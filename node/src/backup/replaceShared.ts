// Replaces a file that several threads and processes write, and that root may write for another
// user. A reader finds the old content or the new.
import { randomBytes } from 'node:crypto';
import { lchownSync, linkSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { syncDirectory } from '../../../platform/src/directory.js';

export const PART = '.part';

export interface ReplaceOptions {
  readonly isSynced?: boolean;
  /** An existing file stays as it is. */
  readonly keepsExisting?: boolean;
}

/** The node's user must be able to use what root has written into that user's folder. */
export function inheritOwner(path: string): void {
  if (process.getuid?.() !== 0) return;
  const { uid, gid } = statSync(dirname(path));
  try {
    if (uid !== 0) lchownSync(path, uid, gid);
  } catch {
    // Network storage and FAT give every file the same owner.
  }
}

/** Throws what the disk says. */
export function replaceShared(
  path: string,
  content: string | Uint8Array,
  { isSynced = true, keepsExisting = false }: ReplaceOptions = {},
): void {
  const part = `${path}.${randomBytes(4).toString('hex')}${PART}`;
  try {
    writeFileSync(part, content, { mode: 0o600, flush: isSynced });
    inheritOwner(part);
    if (keepsExisting) linkSync(part, path);
    else renameSync(part, path);
    if (isSynced) syncDirectory(dirname(path));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  } finally {
    rmSync(part, { force: true });
  }
}

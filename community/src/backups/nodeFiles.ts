// Repairs the small files of a community from its backup: options, keys, tokens and the lists
// beside the register. It finds the backup without them, because any may be the damaged one.
import { join } from 'node:path';
import { recordDamage } from '../../../node/src/backup/damage.js';
import { DATA } from '../../../node/src/backup/files.js';
import { findBackupKey } from '../../../node/src/backup/lock.js';
import type { Manifest, StoredFile } from '../../../node/src/backup/manifest.js';
import { repairFiles } from '../../../node/src/backup/repair.js';
import { classifyFailure, findBackupProblem, findState } from '../../../node/src/backup/state.js';

/** These have checks of their own. */
const LARGE = /^register\/(sources\/|register\.db)/;

export const selectSmallFiles = ({ files }: Manifest): StoredFile[] =>
  files.filter(({ name }) => !LARGE.test(name));

/** It touches the backup's disk only for a file that is damaged. */
export function repairNodeFiles(dir: string): void {
  const dataDir = join(dir, DATA);
  const { repository = '', files = [] } = findState(dataDir, 'saved') ?? {};
  if (files.length === 0 || findBackupProblem(dataDir)?.kind === 'hanging') return;
  const from = { repository, key: findBackupKey(dataDir) };
  try {
    recordDamage(dataDir, 'files', repairFiles(files, { from, locate: (name) => join(dir, name) }));
  } catch (error) {
    // The save that follows reports what is wrong with the backup's disk.
    if (classifyFailure(error) === undefined) throw error;
  }
}

// What a node's backups take of its own disk, and what is wrong with them. The disk of continuous
// backups is never touched here, because it may hang.
import {
  describeBackupProblem,
  findBackupProblem,
  findState,
} from '../../../node/src/backup/state.js';
import type { NodeOptions } from '../../../node/src/config.js';
import { type Finding, warning } from './finding.js';

/** Backups stay below twice the store. */
const BACKUP_RATIO = 2;

/** By how many bytes the backups on the node's own disk grow with each byte of the store. */
export function computeBackupRatio({ console: site, dataDir }: NodeOptions): number {
  const isInside = site !== undefined && site.backups === undefined;
  return (findState(dataDir, 'saved')?.isOnSameDisk ?? isInside) ? BACKUP_RATIO : 0;
}

const NEXT = 'see docs/operators/backup.md';

/** A running node reports a present problem itself. */
export function listBackupFindings(options: NodeOptions, isRunning: boolean): readonly Finding[] {
  const { dataDir } = options;
  const claim = findState(dataDir, 'claim');
  if (claim === undefined) return [];
  const found: Finding[] = [];
  const problem = isRunning ? undefined : findBackupProblem(dataDir);
  if (problem !== undefined) {
    const what = `at the last attempt, ${describeBackupProblem(claim.repository, problem)}`;
    found.push(warning('disk', what, NEXT));
  }
  const damage = findState(dataDir, 'saved')?.damage;
  if (damage !== undefined) {
    const what =
      `the last check of the backup found ${damage.files} damaged files and wrote the current ` +
      `backup again; ${damage.lostPoints} restore points are lost`;
    found.push(warning('disk', what, 'replace the backup disk if this happens again'));
  }
  return found;
}

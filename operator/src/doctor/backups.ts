// What a node's backups take of its own disk, and what is wrong with them. The disk of continuous
// backups is never touched here, because it may hang.
import { join } from 'node:path';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { type Damage, listDamage } from '../../../node/src/backup/damage.js';
import { isSilentlyDamaged } from '../../../node/src/backup/repair.js';
import {
  describeBackupProblem,
  findBackupProblem,
  findState,
} from '../../../node/src/backup/state.js';
import type { NodeOptions } from '../../../node/src/config.js';
import { explainDamage } from './damage.js';
import { type Finding, fault, warning } from './finding.js';

/** Backups stay below twice the store. */
const BACKUP_RATIO = 2;

/** By how many bytes the backups on the node's own disk grow with each byte of the store. */
export function computeBackupRatio({ console: site, dataDir }: NodeOptions): number {
  const isInside = site !== undefined && site.backups === undefined;
  return (findState(dataDir, 'saved')?.isOnSameDisk ?? isInside) ? BACKUP_RATIO : 0;
}

const NEXT = 'see docs/operators/backup.md';

/** Any of these may be the file that the other findings come from, so nothing else is read. */
export function listDamagedFiles(dir: string): readonly Finding[] {
  const { files = [] } = findState(join(dir, 'data'), 'saved') ?? {};
  const next = 'connect the backup disk and start Busbar, which repairs the file from the backup';
  return files
    .filter((file) => isSilentlyDamaged(join(dir, file.name), file))
    .map(({ name }) => fault('files', `${join(dir, name)} was damaged by its disk`, next));
}

function listDamageFindings(damage: Damage, isRunning: boolean): Finding[] {
  // A running node reports its damaged store itself.
  const shown = isRunning && damage.subject === 'store' ? { ...damage, remaining: [] } : damage;
  return explainDamage(shown).map((why) => warning('disk', formatEnglish(why), NEXT));
}

/** A running node reports a present problem itself. */
export function listBackupFindings(options: NodeOptions, isRunning: boolean): readonly Finding[] {
  const { dataDir } = options;
  const claim = findState(dataDir, 'claim');
  const found = listDamage(dataDir).flatMap((damage) => listDamageFindings(damage, isRunning));
  if (claim === undefined) return found;
  const problem = isRunning ? undefined : findBackupProblem(dataDir);
  if (problem !== undefined) {
    const what = `at the last attempt, ${describeBackupProblem(claim.repository, problem)}`;
    found.push(warning('disk', what, NEXT));
  }
  return found;
}

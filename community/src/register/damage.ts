// The register's part in its node's report of damage.
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { findDamage, recordDamage } from '../../../node/src/backup/damage.js';
import { findBackupProblem } from '../../../node/src/backup/state.js';
import type { Register } from './database.js';
import { findNode } from './trustedDate.js';

export function noteRepairedImport(register: Register, hash: string): void {
  const dataDir = findNode(register)?.dataDir;
  if (dataDir === undefined) return;
  const remaining = findDamage(dataDir, 'imports')?.remaining.filter((one) => one !== hash) ?? [];
  recordDamage(dataDir, 'imports', { repaired: 1, remaining });
}

/** The restore that must follow would lose a change. Throws BACKUP_FAILING. */
export function checkNotDamaged(register: Register): void {
  const dataDir = findNode(register)?.dataDir;
  if (dataDir !== undefined && findBackupProblem(dataDir)?.kind === 'registerDamaged')
    throw new ExplainedError('BACKUP_FAILING', explain('errors.damage.noChanges'));
}

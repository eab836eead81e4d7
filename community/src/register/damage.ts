// The register's entries in its node's report of damage.
import { findDamage, recordDamage } from '../../../node/src/backup/damage.js';
import type { Register } from './database.js';
import { findNode } from './trustedDate.js';

export function noteRepairedImport(register: Register, hash: string): void {
  const dataDir = findNode(register)?.dataDir;
  if (dataDir === undefined) return;
  const remaining = findDamage(dataDir, 'imports')?.remaining.filter((one) => one !== hash) ?? [];
  recordDamage(dataDir, 'imports', { repaired: 1, remaining });
}

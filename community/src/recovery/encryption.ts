// Encrypts backups under the recovery code (docs/operators/backup.md).
import { relative } from 'node:path';
import { toHex } from '../../../core/src/bytes.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import {
  adoptKey,
  findClosedLock,
  lockBackups,
  opensWith,
  readLocks,
} from '../../../node/src/backup/lock.js';
import { findBackupProblem, findState } from '../../../node/src/backup/state.js';
import { loadOptions } from '../../../node/src/config.js';
import { isDemoNode } from '../../../node/src/process/genesisFile.js';
import { updateClaim } from '../backups/claim.js';
import type { BackupOffice } from '../backups/continuous.js';
import type { Register } from '../register/database.js';
import {
  createRecoveryCode,
  findRecoveryKey,
  readRecoveryCode,
  removeRecoveryCode,
  useRecoveryKey,
} from './code.js';

/** `newCode`: a new code was not typed back yet, or a restore has brought back another one. */
export type Encryption = 'noCode' | 'off' | 'on' | 'newCode';

export function readEncryption({ config, register }: BackupOffice): Encryption {
  const [lock, own] = [findClosedLock(loadOptions(config).dataDir), findRecoveryKey(register)];
  if (lock === undefined) return own === undefined ? 'noCode' : 'off';
  const isOwn = opensWith(lock, Buffer.from(own?.publicKey ?? '', 'hex'));
  return isOwn && Object.keys(lock.sealed).length === 1 ? 'on' : 'newCode';
}

export const isEncrypted = (config: string): boolean =>
  findClosedLock(loadOptions(config).dataDir) !== undefined;

/** Makes a code of the register or of the backups the only one. Throws USAGE, NOT_ALLOWED. */
export async function startEncrypting(
  { config, register }: BackupOffice,
  code: string,
): Promise<void> {
  const [{ dataDir }, keys] = [loadOptions(config), readRecoveryCode(code)];
  const isLocked = findBackupProblem(dataDir)?.kind === 'locked';
  const locks = isLocked ? await readLocks(updateClaim(config).repository) : [];
  if (locks.length > 0 && adoptKey(locks, { dataDir, keys }) === undefined)
    throw new ExplainedError('NOT_ALLOWED', explain('errors.backup.needsCode'));
  if (toHex(keys.publicKey) !== findRecoveryKey(register)?.publicKey) {
    if (!opensWith(findClosedLock(dataDir), keys.publicKey))
      throw new ExplainedError('NOT_ALLOWED', explain('errors.backup.otherCode'));
    useRecoveryKey(register, keys);
  }
  lockBackups(dataDir, keys.publicKey);
}

/** `code` turns the encryption on. Throws NOT_READY if it stays off, and as `startEncrypting`. */
export async function requireEncryption(office: BackupOffice, code?: string): Promise<void> {
  if (code !== undefined) await startEncrypting(office, code);
  if (!isEncrypted(office.config))
    throw new ExplainedError('NOT_READY', explain('errors.backup.notEncrypted'));
}

/** The paths of the backups that were written as one file. */
export const listWholeFiles = (register: Register): string[] =>
  register
    .all<{ path: string }>("SELECT path FROM backups WHERE path NOT LIKE '%.point'")
    .map(({ path }) => path);

/** Whether backups leave the community's folder unencrypted, as earlier releases allowed. */
export function needsEncryption({ config, register }: BackupOffice): boolean {
  const options = loadOptions(config);
  const isOutside =
    options.console?.backups !== undefined ||
    findState(options.dataDir, 'saved')?.isOnSameDisk === false ||
    listWholeFiles(register).some((path) => relative(register.dir, path).startsWith('..'));
  return isOutside && !isEncrypted(config) && !isDemoNode(options);
}

/** Returns a new code, which also opens the encrypted backups. */
export function renewRecoveryCode({ config, register }: BackupOffice): string {
  const [{ dataDir }, code] = [loadOptions(config), createRecoveryCode(register)];
  const lock = findClosedLock(dataDir);
  if (lock !== undefined) lockBackups(dataDir, readRecoveryCode(code).publicKey, lock);
  return code;
}

/** Throws CONFLICT while the backups need the code. */
export function endRecoveryCode({ config, register }: BackupOffice): void {
  if (isEncrypted(config)) throw new ExplainedError('CONFLICT', explain('errors.backup.codeInUse'));
  removeRecoveryCode(register);
}

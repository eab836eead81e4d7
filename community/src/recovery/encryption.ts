// The setting that encrypts backups under the recovery code (docs/operators/backup.md).
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import {
  findClosedLock,
  lockBackups,
  unlockBackups,
  unlockRepository,
} from '../../../node/src/backup/lock.js';
import { findBackupProblem } from '../../../node/src/backup/state.js';
import { loadOptions } from '../../../node/src/config.js';
import { updateClaim } from '../backups/claim.js';
import type { BackupOffice } from '../backups/continuous.js';
import {
  createRecoveryCode,
  findRecoveryKey,
  readRecoveryCode,
  removeRecoveryCode,
} from './code.js';

/** `newCode`: an earlier code still opens the backups, because the newest was not typed back. */
export type Encryption = 'noCode' | 'off' | 'on' | 'newCode';

export function readEncryption({ config, register }: BackupOffice): Encryption {
  const lock = findClosedLock(loadOptions(config).dataDir);
  if (lock !== undefined) return lock.sealed.length > 1 ? 'newCode' : 'on';
  return findRecoveryKey(register) === undefined ? 'noCode' : 'off';
}

/** From now on only this code opens the backups. Throws USAGE, NOT_ALLOWED. */
export async function startEncrypting(
  { config, register }: BackupOffice,
  code: string,
): Promise<void> {
  const [{ dataDir }, keys] = [loadOptions(config), readRecoveryCode(code)];
  if (findBackupProblem(dataDir)?.kind === 'locked')
    await unlockRepository(updateClaim(config).repository, { dataDir, keys }).catch((error) => {
      if (!(error instanceof ProtocolError)) throw error;
      throw new ExplainedError('NOT_ALLOWED', explain('errors.backup.needsCode'));
    });
  else if (toHex(keys.publicKey) !== findRecoveryKey(register)?.publicKey)
    throw new ExplainedError('NOT_ALLOWED', explain('errors.backup.otherCode'));
  lockBackups(dataDir, keys.publicKey);
}

export const stopEncrypting = ({ config }: BackupOffice): void =>
  unlockBackups(loadOptions(config).dataDir);

/** Returns a new code, which also opens the encrypted backups. */
export function renewRecoveryCode({ config, register }: BackupOffice): string {
  const [{ dataDir }, code] = [loadOptions(config), createRecoveryCode(register)];
  const lock = findClosedLock(dataDir);
  if (lock !== undefined) lockBackups(dataDir, readRecoveryCode(code).publicKey, lock);
  return code;
}

/** Throws CONFLICT while the backups need the code. */
export function endRecoveryCode({ config, register }: BackupOffice): void {
  if (findClosedLock(loadOptions(config).dataDir) !== undefined)
    throw new ExplainedError('CONFLICT', explain('errors.backup.codeInUse'));
  removeRecoveryCode(register);
}

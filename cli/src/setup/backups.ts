// The options of `busbar setup` that move the backups and encrypt them (docs/operators/backup.md).
import { dirname } from 'node:path';
import { setBackupFolder } from '../../../community/src/backups/folder.js';
import { useRegister } from '../../../community/src/office/openRegister.js';
import { createFirstCode } from '../../../community/src/recovery/code.js';
import { isEncrypted, requireEncryption } from '../../../community/src/recovery/encryption.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { askLine } from '../../../platform/src/askLine.js';
import { printDiagnostic } from '../../../platform/src/print.js';
import { describeNewCode } from '../recovery/code.js';
import { canAsk } from './questions.js';

interface BackupOptions {
  readonly backups?: string | undefined;
  readonly recoveryCode?: string;
  readonly restore?: string;
}

/** Only a person can give back a code that does not exist yet. Throws USAGE. */
export function checkNewBackups({ backups, recoveryCode }: BackupOptions): void {
  if (recoveryCode === undefined && (backups === undefined || canAsk())) return;
  throw new ProtocolError(
    'USAGE',
    'backups in another folder are encrypted under the recovery code, which a new community ' +
      'prints: set it up without --backups and --recovery-code, keep the code, and then run ' +
      'busbar setup --backups DIR --recovery-code CODE',
  );
}

/** Returns the code of a new community, if it had to make it. Throws NOT_READY, NOT_ALLOWED. */
export async function applyBackups(
  config: string,
  { backups, recoveryCode, restore }: BackupOptions,
): Promise<string | undefined> {
  if (backups === undefined && (recoveryCode === undefined || restore !== undefined)) return;
  const firstCode = await useRegister(dirname(config), async (register) => {
    const made = canAsk() ? createFirstCode(register) : undefined;
    for (const line of made === undefined ? [] : describeNewCode(made)) printDiagnostic(line);
    const ask = () => askLine('To encrypt the backups, type the recovery code from your note: ');
    await requireEncryption(
      { config, register },
      isEncrypted(config) ? undefined : (recoveryCode ?? (await ask())),
    );
    return made;
  });
  if (backups !== undefined) setBackupFolder(config, backups);
  return firstCode;
}

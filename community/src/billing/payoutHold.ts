// The register notes which payouts are still to be listed, so that an interruption loses none. A
// payout list leaves only once the backup holds its redemptions.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { loadOptions } from '../../../node/src/config.js';
import { isFollowed } from '../backups/claim.js';
import { saveContinuous } from '../backups/continuous.js';
import { hasRegister, useRegister } from '../office/openRegister.js';
import { defineMeta, type Register } from '../register/database.js';
import { explainBackupFailure } from './backupFailure.js';

const META = defineMeta('unlistedPayouts', z.array(z.string()));

const readUnlisted = (register: Register): string[] => register.readMeta(META) ?? [];

export interface PayoutHold {
  /** The references of payouts that an earlier run may have redeemed without listing them. */
  readonly unlisted: ReadonlySet<string>;
  /** Before any points are redeemed. Throws BACKUP_FAILING. */
  begin(references: readonly string[]): Promise<void>;
  /** Before the list leaves. Throws BACKUP_FAILING. */
  backUp(): Promise<void>;
  /** After it has left. */
  finish(references: readonly string[]): Promise<void>;
}

/** `dir` has the register. Undefined if it has none. */
export async function openPayoutHold(dir: string | undefined): Promise<PayoutHold | undefined> {
  if (dir === undefined || !hasRegister(dir)) return undefined;
  const config = join(dir, 'node.toml');
  const needsBackup = existsSync(config) && isFollowed(config, loadOptions(config));
  const update = (change: (references: string[]) => string[]): Promise<void> =>
    useRegister(dir, (register) =>
      register.transact(() => register.writeMeta(META, change(readUnlisted(register)))),
    );
  const save = async (what: 'changes' | 'point'): Promise<void> => {
    if (!needsBackup) return;
    try {
      await useRegister(dir, (register) => saveContinuous({ config, register }, { what }));
    } catch (error) {
      const why = explainBackupFailure(error);
      throw new ExplainedError('BACKUP_FAILING', explain('errors.backup.payoutsHeld', { why }));
    }
  };
  return {
    unlisted: new Set(await useRegister(dir, readUnlisted)),
    async begin(references) {
      await update((before) => [...new Set([...before, ...references])]);
      await save('changes');
    },
    backUp: () => save('point'),
    finish: (references) => update((before) => before.filter((one) => !references.includes(one))),
  };
}

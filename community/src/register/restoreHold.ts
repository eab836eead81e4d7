// A restored register may lack payments and bank files, and would collect or pay them again. It
// therefore creates no file until the operator has compared it with the bank account.
import { z } from 'zod';
import { findToday } from './community.js';
import { defineMeta, type Register } from './database.js';

const holdSchema = z.object({
  restoreDay: z.number(),
  isHeld: z.boolean(),
  /** Whether a run that ended before the restore has been closed or adopted since. */
  isBilledAgain: z.boolean().optional(),
});

const META = defineMeta('bankHold', holdSchema);

export const areFilesHeld = (register: Register): boolean =>
  register.readMeta(META)?.isHeld === true;

/** Of the last restore, if there was any. */
export const findRestoreDay = (register: Register): number | undefined =>
  register.readMeta(META)?.restoreDay;

/** An adopted run has no new documents, and a run that ends after the restore renews no hold. */
export const hasBilledSinceRestore = (register: Register): boolean =>
  register.readMeta(META)?.isBilledAgain === true ||
  register.get('SELECT 1 FROM documents WHERE day >= ?', findRestoreDay(register) ?? 0) !==
    undefined;

/** Inside the transaction of a restore. */
export function holdFiles(register: Register): void {
  register.writeMeta(META, { restoreDay: findToday(register), isHeld: true });
}

/** Inside the transaction of a close. The lost register may have collected for these days. */
export function renewHold(register: Register, lastDay: number): void {
  const hold = register.readMeta(META);
  if (hold !== undefined && lastDay < hold.restoreDay)
    register.writeMeta(META, { ...hold, isHeld: true, isBilledAgain: true });
}

export function liftHold(register: Register): void {
  register.transact(() => {
    const hold = register.readMeta(META);
    if (hold !== undefined) register.writeMeta(META, { ...hold, isHeld: false });
  });
}

// A restored register may lack payments and bank files, and would collect or pay them again. It
// therefore creates no file until the operator has compared it with the bank account.
import { findToday } from './community.js';
import type { Register } from './database.js';

interface Hold {
  readonly restoreDay: number;
  readonly isHeld: boolean;
}

const META = 'bankHold';

export const areFilesHeld = (register: Register): boolean =>
  register.readMeta<Hold>(META)?.isHeld === true;

/** Inside the transaction of a restore. */
export function holdFiles(register: Register): void {
  register.writeMeta(META, { restoreDay: findToday(register), isHeld: true });
}

/** Inside the transaction of a close. The lost register may have collected for these days. */
export function renewHold(register: Register, lastDay: number): void {
  const hold = register.readMeta<Hold>(META);
  if (hold !== undefined && lastDay < hold.restoreDay)
    register.writeMeta(META, { ...hold, isHeld: true });
}

export function liftHold(register: Register): void {
  register.transact(() => {
    const hold = register.readMeta<Hold>(META);
    if (hold !== undefined) register.writeMeta(META, { ...hold, isHeld: false });
  });
}

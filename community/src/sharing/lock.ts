// Lets one command at a time publish a community's books. The lock is an open transaction on an
// empty SQLite file, which the operating system releases when the process dies.
import { join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { locateRegister, Register } from '../register/database.js';

/** Throws CONFLICT while another command holds the lock. */
export async function holdBooks<Result>(
  register: Register,
  work: () => Promise<Result>,
): Promise<Result> {
  const lock = new Register(join(locateRegister(register.dir).folder, 'close.lock'), register.now);
  try {
    lock.exec('PRAGMA busy_timeout = 0; BEGIN IMMEDIATE');
  } catch (error) {
    lock.close();
    if (!(error instanceof ProtocolError) || error.code !== 'NOT_READY') throw error;
    const why = 'another command is closing a run or publishing prices: wait until it has ended';
    throw new ProtocolError('CONFLICT', why);
  }
  try {
    return await work();
  } finally {
    lock.exec('ROLLBACK');
    lock.close();
  }
}

// Repairs the register's copy of a file when the original is imported again.
import { findSoundFile, hashContent } from '../../../platform/src/fileGroup.js';
import { noteRepairedImport } from '../register/damage.js';
import { locateRegister, type Register } from '../register/database.js';
import { listSourcesOfHash, repairSourceFile } from '../register/sources.js';

/** Returns whether the copy was damaged or missing. Throws STORE_WRITE. */
export function repairCopy(register: Register, bytes: Uint8Array): boolean {
  const name = hashContent(bytes);
  const sources = listSourcesOfHash(register, Buffer.from(name, 'hex'));
  if (!sources.some(({ isStored }) => isStored === 1)) return false;
  if (findSoundFile(locateRegister(register.dir).sources, name) !== undefined) return false;
  if (repairSourceFile(register, bytes) === undefined) return false;
  noteRepairedImport(register, name);
  return true;
}

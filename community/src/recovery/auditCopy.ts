// The auditor's copy of the register, without anything that gives access (docs/operators/audit.md).
import { cpSync, existsSync } from 'node:fs';
import { ProtocolError } from '../../../core/src/errors.js';
import { makeFolder } from '../../../formats/src/files/write.js';
import { locateRegister, Register } from '../register/database.js';
import { LOCAL_TABLES } from './contents.js';

/** Writes the folder `register` in `dir`. Throws CONFLICT, STORE_WRITE. */
export function copyForAudit(register: Register, dir: string): void {
  const [from, to] = [locateRegister(register.dir), locateRegister(dir)];
  if (existsSync(to.folder))
    throw new ProtocolError('CONFLICT', `${to.folder} exists: name a new folder for the copy`);
  makeFolder(to.folder);
  register.run('VACUUM INTO ?', to.database);
  const copy = new Register(to.database, register.now);
  for (const table of [...LOCAL_TABLES, 'links']) copy.exec(`DELETE FROM ${table}`);
  copy.close();
  if (existsSync(from.sources)) cpSync(from.sources, to.sources, { recursive: true });
}

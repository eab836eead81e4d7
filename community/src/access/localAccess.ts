// The token with which a script on the community's machine calls the console. The server draws a
// new one at each start. It is as well protected as the register beside it, and in no backup.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import { locateRegister } from '../register/database.js';

const form = z.object({ url: z.string(), token: z.string() });

/** `url` is the console's server on this machine, and ends in a slash. */
export type LocalAccess = z.output<typeof form>;

export const locateLocalAccess = (dir: string): string =>
  join(locateRegister(dir).folder, 'local-access.json');

/**
 * `dir` has the register. Undefined if the console has never run, or if this user may not enter the
 * register's folder. Throws FILE_FORMAT.
 */
export function readLocalAccess(dir: string): LocalAccess | undefined {
  const file = locateLocalAccess(dir);
  if (!existsSync(file)) return undefined;
  const text = readTextFile(file);
  try {
    return form.parse(JSON.parse(text));
  } catch {
    throw new ProtocolError('FILE_FORMAT', `${file} is damaged: restart the node to replace it`);
  }
}

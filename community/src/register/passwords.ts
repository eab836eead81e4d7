// The passwords of the mail server and of the inbox's sources. They have a file of their own, so
// that only an encrypted backup holds them (docs/operators/backup.md).
import { existsSync } from 'node:fs';
import { z } from 'zod';
import { replaceFile } from '../../../platform/src/directory.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import { handOverRegister, locateRegister, type Register } from './database.js';

/** A password is given only to the server and user for which it was entered. */
export interface Login {
  readonly host: string;
  readonly user: string;
}

const fileSchema = z.record(
  z.string(),
  z.object({ host: z.string(), user: z.string(), password: z.string() }),
);

/** A damaged file counts as empty, so the console asks for its passwords again. */
function readPasswords({ dir }: Register): z.output<typeof fileSchema> {
  const { passwords } = locateRegister(dir);
  if (!existsSync(passwords)) return {};
  const text = readTextFile(passwords);
  try {
    return fileSchema.parse(JSON.parse(text));
  } catch {
    return {};
  }
}

/** Empty if none is stored. `owner` names the setting that the login belongs to. */
export function findPassword(register: Register, owner: string, { host, user }: Login): string {
  const stored = readPasswords(register)[owner];
  return stored?.host === host && stored.user === user ? stored.password : '';
}

/** Inside a transaction, which keeps out other writers. An empty password deletes the entry. */
export function storePassword(
  register: Register,
  owner: string,
  { host, user, password }: Login & { readonly password: string },
): void {
  const { [owner]: before, ...others } = readPasswords(register);
  if (before === undefined && password === '') return;
  const all = password === '' ? others : { ...others, [owner]: { host, user, password } };
  replaceFile(locateRegister(register.dir).passwords, JSON.stringify(all));
  handOverRegister(register.dir);
}

const MAX_REPLY_CHARS = 300;

/** A server's reply as it may be logged and shown: one short line, without the password. */
export const cleanReply = (text: string, password: string): string =>
  (password === '' ? text : text.replaceAll(password, '***'))
    .replace(/[\p{Cc}\u2028\u2029]+/gu, ' ')
    .trim()
    .slice(0, MAX_REPLY_CHARS);

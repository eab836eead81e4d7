// The two keys of a home, made here and never sent anywhere. They are encrypted with a password. A
// home starts by itself after a power cut at night, so unless its owner wants to type one, the
// password is a random one that stands beside them, for this user alone: copies of the key files
// are then of no use, and whoever has the whole folder has the home.
import { randomBytes } from 'node:crypto';
import { existsSync, renameSync } from 'node:fs';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type AccountId, accountIn, printAccount } from '../../../core/src/ids.js';
import { readKeyFile, writeKeyFile } from '../../../platform/src/keyfile.js';
import {
  makeFolder,
  readIfThere,
  readJsonIfThere,
  writeDurably,
  writeJsonDurably,
} from './durable.js';
import { homePaths } from './paths.js';

/** Ed25519 seeds. */
export interface HomeKeys {
  readonly owner: Uint8Array;
  readonly meter: Uint8Array;
}

/** scrypt with 32 MB: a home has little memory, and needs its keys at each start. */
const SCRYPT_N = 2 ** 15;
/** A random password of 256 bits is not guessed, however quick a guess is. */
const SCRYPT_N_RANDOM = 2 ** 12;

export const makeKeys = (): HomeKeys => ({
  owner: new Uint8Array(randomBytes(32)),
  meter: new Uint8Array(randomBytes(32)),
});

/** `password` undefined: one is made, and kept beside the keys. Throws KEY_FILE, STORE_WRITE. */
export function writeKeys(dir: string, keys: HomeKeys, password: string | undefined): void {
  const paths = homePaths(dir);
  makeFolder(dir);
  makeFolder(paths.keys);
  const random = password === undefined ? randomBytes(32).toString('hex') : undefined;
  if (random !== undefined) writeDurably(paths.password, `${random}\n`);
  const protection =
    random === undefined
      ? { password: password ?? '', n: SCRYPT_N }
      : { password: random, n: SCRYPT_N_RANDOM };
  // Of a first try that ended between the two: nobody knows that key.
  if (existsSync(paths.ownerKey)) renameSync(paths.ownerKey, `${paths.ownerKey}.old`);
  for (const [path, secret] of [
    [paths.ownerKey, keys.owner],
    [paths.meterKey, keys.meter],
  ] as const)
    writeKeyFile(path, { kind: 'ed25519', secret, publicKey: publicKeyOf(secret) }, protection);
}

export const hasKeys = (dir: string): boolean => existsSync(homePaths(dir).meterKey);

/** Throws KEY_FILE: damaged, or the password is missing or wrong. */
export function readKeys(dir: string, given?: string): HomeKeys {
  const paths = homePaths(dir);
  const password = readIfThere(paths.password)?.trim() ?? given;
  if (password === undefined)
    throw new ProtocolError(
      'KEY_FILE',
      `${paths.ownerKey}: the key is encrypted: give its password with --password-file FILE`,
      { path: paths.ownerKey },
    );
  return {
    owner: readKeyFile(paths.ownerKey, { password }).secret,
    meter: readKeyFile(paths.meterKey, { password }).secret,
  };
}

/** Of keys that have replaced lost ones; absent: the id is made of the key. */
export type HomeAccounts = { readonly [K in keyof HomeKeys]?: AccountId | undefined };

/** Throws STORE_WRITE. */
export function writeAccounts(dir: string, { owner, meter }: HomeAccounts): void {
  if (owner === undefined && meter === undefined) return;
  const printed = { owner: owner && printAccount(owner), meter: meter && printAccount(meter) };
  writeJsonDurably(homePaths(dir).accounts, printed);
}

/** Throws FILE_FORMAT. */
export function readAccounts(dir: string): HomeAccounts {
  const path = homePaths(dir).accounts;
  const json = (readJsonIfThere(path) ?? {}) as Readonly<Record<string, unknown>>;
  const idOf = (field: keyof HomeKeys): AccountId | undefined => {
    const id = accountIn(String(json[field]));
    if (id !== undefined || json[field] === undefined) return id;
    const why = 'expected an account id: recreate the folder with busbar home recover';
    throw new ProtocolError('FILE_FORMAT', `${path}: ${field}: ${why}`, { path, field });
  };
  return { owner: idOf('owner'), meter: idOf('meter') };
}

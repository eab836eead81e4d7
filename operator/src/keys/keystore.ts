// Keys of the person at the keyboard. They are read here, sign here, and never go to a node.
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { publicKeyOf, sign } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { homePaths } from '../../../home/src/folder/paths.js';
import type { KeyPair } from '../../../core/src/ids.js';
import { askSecret } from '../../../platform/src/askLine.js';
import { readKeyFile } from '../../../platform/src/keyfile.js';
import { readKeyInfo } from './keyInfo.js';
import { readText } from '../../../formats/src/files/read.js';

export interface KeyOptions {
  readonly key?: string;
  readonly passwordFile?: string;
}

const MAX_PASSWORD_BYTES = 4096;

/** From the file, the environment, or the person; undefined where there is nobody to ask. */
export async function passwordOf(
  options: KeyOptions,
  prompt = 'Password of the key: ',
): Promise<string | undefined> {
  return passwordGiven(options) ?? (process.stdin.isTTY ? askSecret(prompt) : undefined);
}

/** From the file or the environment: nobody is asked. */
export function passwordGiven({ passwordFile }: KeyOptions): string | undefined {
  const { BUSBAR_PASSWORD, BUSBAR_PASSWORD_FILE: kept } = process.env;
  if (passwordFile !== undefined) return firstLineOf(passwordFile);
  if (BUSBAR_PASSWORD !== undefined) return BUSBAR_PASSWORD;
  // As the scripts in deploy/ have it.
  return kept === undefined ? undefined : firstLineOf(kept);
}

/** For the keys of a home. One that keeps its own password ignores a variable meant for a node. */
export const findHomePassword = (dir: string, options: KeyOptions): string | undefined =>
  existsSync(homePaths(dir).password) ? undefined : passwordGiven(options);

/** The key of a home's owner, with the password that the home keeps for it. */
export function findHomeKey(
  dir: string,
  options: KeyOptions,
): KeyOptions & { readonly key: string } {
  const { ownerKey, password } = homePaths(dir);
  const { key = ownerKey, passwordFile = existsSync(password) ? password : undefined } = options;
  return { key, passwordFile };
}

/** Reads the file `password`, which `setup` and `restore` write beside node.toml. */
export function findKeptPassword(keyFile: string): string | undefined {
  const dir = join(dirname(keyFile), '..');
  const file = join(dir, 'password');
  const isOwn = ['node.json', 'grid.json'].includes(basename(keyFile));
  return isOwn && existsSync(join(dir, 'node.toml')) && existsSync(file)
    ? firstLineOf(file)
    : undefined;
}

export const firstLineOf = (file: string): string =>
  readText(file, MAX_PASSWORD_BYTES).split(/\r?\n/)[0] ?? '';

/** Opens the key of `--key`; one in plain text only for a demo chain. */
export async function openSigner(options: KeyOptions, demo: boolean): Promise<KeyPair> {
  const { key } = options;
  if (key === undefined)
    throw new ProtocolError('USAGE', 'no signing key was named: give --key FILE');
  const password = readKeyInfo(key).plain
    ? undefined
    : (passwordGiven(options) ?? findKeptPassword(key) ?? (await passwordOf(options)));
  const stored = readKeyFile(key, {
    allowPlain: demo,
    ...(password !== undefined && { password }),
  });
  if (stored.kind !== 'ed25519')
    throw new ProtocolError('KEY_FILE', `${key} does not contain a key that can sign transactions`);
  const { secret } = stored;
  return { publicKey: publicKeyOf(secret), sign: (message) => sign(secret, message) };
}

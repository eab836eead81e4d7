// Private keys at rest: JSON of the shape of EIP-2335 (scrypt, AES-128-CTR, SHA-256 checksum), mode
// 0600. A key in plain text is written and read only where the caller says so: demo networks.
// One file holds one key; participants' and meters' keys never come to a node.
import { createCipheriv, createDecipheriv, randomBytes, randomUUID, scryptSync } from 'node:crypto';
import { closeSync, fstatSync, fsyncSync, openSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { assert } from '../../core/src/assert.js';
import { concatBytes, equalBytes, toHex } from '../../core/src/bytes.js';
import { installKeyPairs, publicKeyOf } from '../../core/src/ed25519.js';
import { ProtocolError } from '../../core/src/errors.js';
import { createNodeKeyPair } from './crypto/nodeKeyPair.js';
import { syncDirectory } from './directory.js';
import { readTextFile } from './textFile.js';
import {
  bytesIn,
  checksumOf,
  cipherKeyOf,
  type EncryptedForm,
  encryptedFormOf,
  isOpenedBy,
  IV_BYTES,
  type KeyForm,
  keyFormIn,
  type KeyKind,
  MAX_KEY_FILE_BYTES,
  passwordText,
  printKeyForm,
  SALT_BYTES,
  SECRET_BYTES,
  type StoredKey,
} from '../../core/src/keyForm.js';

export type { KeyKind, StoredKey };

// Every command and thread with a private key loads this file before it uses the key.
installKeyPairs(createNodeKeyPair);

/** 0.3 to 1 s per file. */
export const SCRYPT_N = 2 ** 18;
/** For networks whose keys protect nothing: about 10 ms. */
export const SCRYPT_N_DEMO = 2 ** 12;

const refuse = (path: string, why: string): ProtocolError =>
  new ProtocolError('KEY_FILE', `${path}: ${why}`, { path });

function derive(password: string, salt: Uint8Array, n: number): Uint8Array {
  const [r, p] = [8, 1];
  const maxmem = 128 * n * r + 64 * 1024 * 1024;
  return scryptSync(passwordText(password), salt, 32, { N: n, r, p, maxmem });
}

/** `password`: encrypted with scrypt N (default SCRYPT_N); 'plain': as text, for demos only. */
export type Protection = 'plain' | { readonly password: string; readonly n?: number };

function encrypt(plain: Uint8Array, password: string, n: number) {
  const salt = randomBytes(SALT_BYTES);
  const iv = randomBytes(IV_BYTES);
  const derived = derive(password, salt, n);
  const cipher = createCipheriv('aes-128-ctr', cipherKeyOf(derived), iv);
  const message = concatBytes(cipher.update(plain), cipher.final());
  return { n, salt, iv, derived, message };
}

function decipher(derived: Uint8Array, iv: Uint8Array, message: Uint8Array): Uint8Array {
  const opened = createDecipheriv('aes-128-ctr', cipherKeyOf(derived), iv);
  return concatBytes(opened.update(message), opened.final());
}

const encrypted = (key: StoredKey, password: string, n: number): EncryptedForm =>
  encryptedFormOf({ key, uuid: randomUUID(), ...encrypt(key.secret, password, n) });

const CHECKSUM_BYTES = 32;

/** Encrypts any bytes as a key file does its secret. Returns salt, IV, checksum and message. */
export function encryptBytes(plain: Uint8Array, password: string, n: number): Uint8Array {
  const { salt, iv, derived, message } = encrypt(plain, password, n);
  return concatBytes(salt, iv, checksumOf(derived, message), message);
}

/** Undefined for a wrong password or a damaged message. The checksum does not cover the IV. */
export function decryptBytes(bytes: Uint8Array, password: string, n: number) {
  const ivEnd = SALT_BYTES + IV_BYTES;
  const checksum = bytes.subarray(ivEnd, ivEnd + CHECKSUM_BYTES);
  const message = bytes.subarray(ivEnd + CHECKSUM_BYTES);
  const derived = derive(password, bytes.subarray(0, SALT_BYTES), n);
  if (!equalBytes(checksumOf(derived, message), checksum)) return undefined;
  return decipher(derived, bytes.subarray(SALT_BYTES, ivEnd), message);
}

/** Writes a new file, mode 0600, synced. Throws KEY_FILE where one exists already. */
export function writeKeyFile(path: string, key: StoredKey, protection: Protection): void {
  assert(key.secret.length === SECRET_BYTES, 'a secret has 32 bytes');
  const { kind } = key;
  const content: KeyForm =
    protection === 'plain'
      ? { version: 'plain', kind, pubkey: toHex(key.publicKey), secret: toHex(key.secret) }
      : encrypted(key, protection.password, protection.n ?? SCRYPT_N);
  let fd: number;
  try {
    fd = openSync(path, 'wx', 0o600);
  } catch (cause) {
    throw refuse(path, (cause as Error).message);
  }
  try {
    writeFileSync(fd, printKeyForm(content));
    fsyncSync(fd);
  } finally {
    closeSync(fd);
  }
  syncDirectory(dirname(path));
}

export interface ReadKeyOptions {
  readonly password?: string;
  /** Plain files are read only with this. */
  readonly allowPlain?: boolean;
}

/** Reads a file that only its owner may read. Throws KEY_FILE, with `advice` if it is missing. */
export function readPrivateFile(path: string, maxBytes: number, advice?: string): string {
  let fd: number;
  try {
    fd = openSync(path, 'r');
  } catch (cause) {
    throw refuse(path, `${(cause as Error).message}${advice === undefined ? '' : `; ${advice}`}`);
  }
  try {
    if ((fstatSync(fd).mode & 0o077) === 0) return readTextFile(fd, maxBytes);
  } catch (cause) {
    throw refuse(
      path,
      cause instanceof ProtocolError ? 'file is too large' : (cause as Error).message,
    );
  } finally {
    closeSync(fd);
  }
  throw refuse(path, 'other users can read or change this file: run chmod 600 on it');
}

function parseForm(path: string, text: string): KeyForm {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw refuse(path, 'invalid JSON');
  }
  const found = keyFormIn(json);
  if (found === undefined) throw refuse(path, 'not a key file');
  return found;
}

function decrypt(path: string, file: EncryptedForm, password: string | undefined): Uint8Array {
  if (password === undefined)
    throw refuse(
      path,
      'the key is encrypted: give its password with --password-file FILE or BUSBAR_PASSWORD',
    );
  const { kdf, cipher } = file.crypto;
  const derived = derive(password, bytesIn(kdf.params.salt), kdf.params.n);
  if (!isOpenedBy(file, derived)) throw refuse(path, 'wrong password, or the file is damaged');
  return decipher(derived, bytesIn(cipher.params.iv), bytesIn(cipher.message));
}

/** Throws KEY_FILE: missing, readable by others, damaged, plain without leave, wrong password. */
export function readKeyFile(path: string, options: ReadKeyOptions): StoredKey {
  const file = parseForm(path, readPrivateFile(path, MAX_KEY_FILE_BYTES));
  if (file.version === 'plain' && options.allowPlain !== true)
    throw refuse(path, 'the key is not encrypted; only demo networks accept such files');
  const secret =
    file.version === 'plain' ? bytesIn(file.secret) : decrypt(path, file, options.password);
  const publicKey = bytesIn(file.pubkey);
  if (file.kind === 'ed25519' && !equalBytes(publicKeyOf(secret), publicKey))
    throw refuse(path, 'the public key does not match the secret key');
  return { kind: file.kind, secret, publicKey };
}

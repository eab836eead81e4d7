// Opens and makes key files in a browser: the same files that `busbar` has (keyForm.ts), with the
// ciphers of the browser.
import { present } from '../../core/src/assert.js';
import { equalBytes } from '../../core/src/bytes.js';
import { publicKeyOf } from '../../core/src/ed25519.js';
import { ProtocolError } from '../../core/src/errors.js';
import { slowKeyOf } from '../../core/src/scrypt.js';
import {
  bytesIn,
  cipherKeyOf,
  type EncryptedForm,
  encryptedFormOf,
  isOpenedBy,
  IV_BYTES,
  type KeyForm,
  keyFormIn,
  MAX_KEY_FILE_BYTES,
  passwordText,
  printKeyForm,
  SALT_BYTES,
  SECRET_BYTES,
} from '../../core/src/keyForm.js';

/** Why a key file does not open; in `data.why` of KEY_FILE. */
export type WhyNot = 'passphrase' | 'damaged' | 'other' | 'memory';

/** 128 MB and about a second: phones have to open it, too. */
const SCRYPT_N = 2 ** 17;

const refuse = (why: WhyNot, text: string): ProtocolError =>
  new ProtocolError('KEY_FILE', text, { why });

export const randomBytes = (length: number): Uint8Array<ArrayBuffer> =>
  crypto.getRandomValues(new Uint8Array(length));

function derive(passphrase: string, salt: Uint8Array, n: number): Uint8Array {
  try {
    return slowKeyOf(passwordText(passphrase), salt, n);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw refuse('memory', 'this device has too little memory to open the file');
  }
}

/** AES-128-CTR: the same both ways. */
async function crypted(derived: Uint8Array, iv: Uint8Array, bytes: Uint8Array) {
  const raw = new Uint8Array(cipherKeyOf(derived));
  const key = await crypto.subtle.importKey('raw', raw, 'AES-CTR', false, ['encrypt']);
  const how = { name: 'AES-CTR', counter: new Uint8Array(iv), length: 128 };
  return new Uint8Array(await crypto.subtle.encrypt(how, key, new Uint8Array(bytes)));
}

/** Throws KEY_FILE with why: it is none, or not that of a home. */
export function readForm(text: string): KeyForm {
  let json: unknown;
  try {
    json = text.length > MAX_KEY_FILE_BYTES ? undefined : JSON.parse(text);
  } catch {
    // A key file that was cut off still begins as one.
    if (/^\s*\{\s*"version"/.test(text)) throw refuse('damaged', 'the file is truncated');
  }
  const form = keyFormIn(json);
  if (form === undefined) {
    const isOne = typeof json === 'object' && json !== null && 'pubkey' in json;
    throw refuse(isOne ? 'damaged' : 'other', 'not a key file');
  }
  if (form.kind !== 'ed25519') throw refuse('other', 'this is the key of a validator');
  return form;
}

/** The seed. Throws KEY_FILE with why. */
export async function openForm(form: KeyForm, passphrase: string): Promise<Uint8Array> {
  const seed = form.version === 'plain' ? bytesIn(form.secret) : await decrypt(form, passphrase);
  if (equalBytes(publicKeyOf(seed), bytesIn(form.pubkey))) return seed;
  throw refuse('damaged', 'the public key does not match the secret key');
}

async function decrypt({ ...form }: EncryptedForm, passphrase: string): Promise<Uint8Array> {
  const { kdf, cipher } = form.crypto;
  const derived = derive(passphrase, bytesIn(kdf.params.salt), kdf.params.n);
  if (!isOpenedBy(form, derived)) throw refuse('passphrase', 'wrong passphrase');
  return crypted(derived, bytesIn(cipher.params.iv), bytesIn(cipher.message));
}

/** The text of a new file. `seed` undefined: a new key. */
export async function makeFile(
  passphrase: string,
  seed: Uint8Array = randomBytes(SECRET_BYTES),
): Promise<string> {
  const [salt, iv] = [randomBytes(SALT_BYTES), randomBytes(IV_BYTES)];
  const derived = derive(passphrase, salt, SCRYPT_N);
  const message = await crypted(derived, iv, seed);
  const key = { kind: 'ed25519', publicKey: publicKeyOf(seed) } as const;
  const uuid = present(crypto.randomUUID(), 'a browser makes them');
  return printKeyForm(encryptedFormOf({ key, uuid, n: SCRYPT_N, salt, iv, derived, message }));
}

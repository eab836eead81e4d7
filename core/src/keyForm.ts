// The form of a key file: JSON of the shape of EIP-2335 (scrypt, AES-128-CTR, SHA-256 checksum), or
// the key in plain text. Pure: programs (keyfile.ts) and browsers (web/src/keys) bring the ciphers
// of their platform, and open each other's files.
import { present } from './assert.js';
import { concatBytes, equalBytes, fromHex, toHex } from './bytes.js';
import { sha256 } from './hash.js';

/** 'ed25519': signing key of a node or account. 'beacon': BLS key of consensus 4.5. */
export type KeyKind = 'ed25519' | 'beacon';

export interface StoredKey {
  readonly kind: KeyKind;
  /** 32 bytes: the seed of an Ed25519 key, or the BLS scalar. */
  readonly secret: Uint8Array;
  readonly publicKey: Uint8Array;
}

/** What scrypt may cost whoever opens a file: 1 GB. */
const MAX_SCRYPT_N = 2 ** 20;
export const MAX_KEY_FILE_BYTES = 8192;
export const SECRET_BYTES = 32;
export const SALT_BYTES = 32;
export const IV_BYTES = 16;

export interface PlainForm {
  readonly version: 'plain';
  readonly kind: KeyKind;
  readonly pubkey: string;
  readonly secret: string;
}

export interface EncryptedForm {
  readonly version: 4;
  readonly kind: KeyKind;
  readonly uuid: string;
  readonly path: '';
  readonly pubkey: string;
  readonly crypto: {
    readonly kdf: {
      readonly function: 'scrypt';
      readonly params: {
        readonly dklen: 32;
        readonly n: number;
        readonly r: 8;
        readonly p: 1;
        readonly salt: string;
      };
      readonly message: '';
    };
    readonly checksum: {
      readonly function: 'sha256';
      readonly params: Readonly<Record<string, never>>;
      readonly message: string;
    };
    readonly cipher: {
      readonly function: 'aes-128-ctr';
      readonly params: { readonly iv: string };
      readonly message: string;
    };
  };
}

export type KeyForm = PlainForm | EncryptedForm;

/** What a value has to be, or for an object: each of its fields, and no other. */
type Shape = ((value: unknown) => boolean) | { readonly [name: string]: Shape };

const one =
  (...allowed: readonly unknown[]): Shape =>
  (value) =>
    allowed.includes(value);
const hex =
  (bytes?: number): Shape =>
  (value) =>
    typeof value === 'string' && value !== '' && fromHex(value, bytes) !== undefined;
const costs: Shape = (n) =>
  typeof n === 'number' && n >= 2 && n <= MAX_SCRYPT_N && Number.isInteger(Math.log2(n));

const common = { kind: one('ed25519', 'beacon'), pubkey: hex() };
const PLAIN: Shape = { ...common, version: one('plain'), secret: hex(SECRET_BYTES) };
const ENCRYPTED: Shape = {
  ...common,
  version: one(4),
  uuid: (value) => typeof value === 'string',
  path: one(''),
  crypto: {
    kdf: {
      function: one('scrypt'),
      params: { dklen: one(32), n: costs, r: one(8), p: one(1), salt: hex(SALT_BYTES) },
      message: one(''),
    },
    checksum: { function: one('sha256'), params: {}, message: hex(32) },
    cipher: {
      function: one('aes-128-ctr'),
      params: { iv: hex(IV_BYTES) },
      message: hex(SECRET_BYTES),
    },
  },
};

function fits(shape: Shape, value: unknown): boolean {
  if (typeof shape === 'function') return shape(value);
  if (typeof value !== 'object' || value === null) return false;
  const fields = value as Readonly<Record<string, unknown>>;
  const names = Object.keys(shape);
  return (
    Object.keys(fields).length === names.length &&
    names.every((name) => Object.hasOwn(fields, name) && fits(shape[name] as Shape, fields[name]))
  );
}

/** undefined: it is not the content of a key file. */
export const keyFormIn = (json: unknown): KeyForm | undefined =>
  fits(PLAIN, json) || fits(ENCRYPTED, json) ? (json as KeyForm) : undefined;

export const bytesIn = (text: string): Uint8Array => present(fromHex(text), 'checked by the form');

/** EIP-2335: NFKD, without control characters; UTF-8 of it goes into scrypt. */
export const passwordText = (password: string): string =>
  password.normalize('NFKD').replace(/\p{Cc}/gu, '');

/** Of the 32 bytes that scrypt gives: what AES takes, and what proves the password. */
export const cipherKeyOf = (derived: Uint8Array): Uint8Array => derived.slice(0, 16);
export const checksumOf = (derived: Uint8Array, message: Uint8Array): Uint8Array =>
  sha256(concatBytes(derived.subarray(16), message));

/** Whether scrypt was given the right password, and the file is whole. */
export const isOpenedBy = ({ crypto }: EncryptedForm, derived: Uint8Array): boolean =>
  equalBytes(checksumOf(derived, bytesIn(crypto.cipher.message)), bytesIn(crypto.checksum.message));

export interface Sealed {
  readonly key: Pick<StoredKey, 'kind' | 'publicKey'>;
  readonly uuid: string;
  readonly n: number;
  readonly salt: Uint8Array;
  readonly iv: Uint8Array;
  readonly derived: Uint8Array;
  /** The secret, encrypted. */
  readonly message: Uint8Array;
}

export function encryptedFormOf(sealed: Sealed): EncryptedForm {
  const { key, uuid, n, salt, iv, derived, message } = sealed;
  const checksum = toHex(checksumOf(derived, message));
  return {
    version: 4,
    kind: key.kind,
    uuid,
    path: '',
    pubkey: toHex(key.publicKey),
    crypto: {
      kdf: {
        function: 'scrypt',
        params: { dklen: 32, n, r: 8, p: 1, salt: toHex(salt) },
        message: '',
      },
      checksum: { function: 'sha256', params: {}, message: checksum },
      cipher: { function: 'aes-128-ctr', params: { iv: toHex(iv) }, message: toHex(message) },
    },
  };
}

/** As it stands in the file. */
export const printKeyForm = (content: KeyForm): string => `${JSON.stringify(content, null, 2)}\n`;

// Encrypts the pieces of the register's copy with libsodium's sealed boxes. The centre needs only
// the public key. A sealed box does not reveal that key and no other node learns it, so whatever
// the recovery code opens was made by the centre.
import { createHash } from 'node:crypto';
import { ProtocolError } from '../../../core/src/errors.js';
import { loadBinary } from '../../../platform/src/crypto/native.js';

type Sodium = typeof import('sodium-native');

export interface RecoveryKeys {
  readonly publicKey: Uint8Array;
  readonly secretKey: Uint8Array;
}

const KEY_BYTES = 32;
const findSodium = (): Sodium | undefined => loadBinary<Sodium>('sodium-native');

export const canSeal = (): boolean => findSodium() !== undefined;

export function loadSodium(): Sodium {
  const sodium = findSodium();
  if (sodium !== undefined) return sodium;
  throw new ProtocolError(
    'CONFIG',
    'a recovery code needs sodium-native, which does not load on this machine',
  );
}

export function deriveRecoveryKeys(secret: Uint8Array): RecoveryKeys {
  const seed = createHash('sha256').update('busbar register copy').update(secret).digest();
  const keys = { publicKey: new Uint8Array(KEY_BYTES), secretKey: new Uint8Array(KEY_BYTES) };
  loadSodium().crypto_box_seed_keypair(keys.publicKey, keys.secretKey, seed);
  return keys;
}

export function seal(plain: Uint8Array, publicKey: Uint8Array): Uint8Array {
  const sodium = loadSodium();
  const sealed = new Uint8Array(plain.length + sodium.crypto_box_SEALBYTES);
  sodium.crypto_box_seal(sealed, plain, publicKey);
  return sealed;
}

/** Undefined if the bytes were sealed for another key, or changed. */
export function unseal(sealed: Uint8Array, keys: RecoveryKeys): Uint8Array | undefined {
  const sodium = loadSodium();
  if (sealed.length < sodium.crypto_box_SEALBYTES) return undefined;
  const plain = new Uint8Array(sealed.length - sodium.crypto_box_SEALBYTES);
  const isOpen = sodium.crypto_box_seal_open(plain, sealed, keys.publicKey, keys.secretKey);
  return isOpen ? plain : undefined;
}

// Who lives in a simulated town: keys by number, and signatures that cost nothing. Nobody here
// signs with the key of another, so a hash over key and bytes is as good as a signature.
import { concatBytes, equalBytes, u32be, utf8ToBytes } from '../../../../core/src/bytes.js';
import { publicKeyOf } from '../../../../core/src/ed25519.js';
import { sha256 } from '../../../../core/src/hash.js';
import type { PublicKey } from '../../../../core/src/ids.js';

const keys = new Map<number, PublicKey>();

/** The genesis file takes none but real ones; each takes a millisecond to make. */
export function keyOfPerson(person: number): PublicKey {
  const seed = sha256(concatBytes(utf8ToBytes('simulated person'), u32be(person)));
  const key = keys.get(person) ?? publicKeyOf(seed);
  keys.set(person, key);
  return key;
}

export function sealWith(key: PublicKey, message: Uint8Array): Uint8Array {
  const hash = sha256(concatBytes(key, message));
  return concatBytes(hash, hash);
}

export const isSealOf = (key: PublicKey, message: Uint8Array, seal: Uint8Array): boolean =>
  equalBytes(sealWith(key, message), seal);

// Ed25519 key pairs by OpenSSL, which every Node.js has.
import { createPrivateKey, createPublicKey, sign } from 'node:crypto';
import { assert } from '../../../core/src/assert.js';
import { SEED_BYTES } from '../../../core/src/ed25519.js';
import { type KeyPair, PUBLIC_KEY_BYTES, type PublicKey } from '../../../core/src/ids.js';

const PKCS8_PREFIX = Buffer.from('302e020100300506032b657004220420', 'hex');

export function createNodeKeyPair(seed: Uint8Array): KeyPair {
  assert(seed.length === SEED_BYTES, 'a seed has 32 bytes');
  const der = Buffer.concat([PKCS8_PREFIX, seed]);
  const key = createPrivateKey({ key: der, format: 'der', type: 'pkcs8' });
  const spki = createPublicKey(key).export({ format: 'der', type: 'spki' });
  return {
    publicKey: new Uint8Array(spki.subarray(-PUBLIC_KEY_BYTES)) as PublicKey,
    sign: (message) => new Uint8Array(sign(null, message, key)),
  };
}

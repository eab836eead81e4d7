// The key of a libp2p host. The library would derive the public key in JavaScript, which is slow.
import { privateKeyFromRaw } from '@libp2p/crypto/keys';
import { concatBytes } from '../../../../core/src/bytes.js';
import { publicKeyOf } from '../../../../core/src/ed25519.js';

export const createHostKey = (seed: Uint8Array): ReturnType<typeof privateKeyFromRaw> =>
  privateKeyFromRaw(concatBytes(seed, publicKeyOf(seed)));

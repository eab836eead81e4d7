// Takes most of the cost of cryptography out of the randomised test. Hashes are the same as in a
// node; signatures are not checked.
import { installSha256 } from '../../../core/src/hash.js';
import { nativeSha256 } from '../../../platform/src/crypto/sha256.js';

export const ACCEPT_SIGNATURES = { verify: (): boolean => true, verifyBeacon: (): boolean => true };

const SHA256 = nativeSha256();

export const installFastCrypto = (): void => installSha256(SHA256);

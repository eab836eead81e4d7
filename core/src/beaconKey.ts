// Keys of the beacon (consensus 4.5f): a validator has one beside its Ed25519 key, made of the same
// secret, so that there is no second file to lose. They are BLS keys, since nobody can make two
// signatures of one message: a herald has no choice of values.
import { bls12_381 } from '@noble/curves/bls12-381.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { BEACON_KEY_BYTES, BEACON_SIGNATURE_BYTES } from './beaconBytes.js';
import { concatBytes, utf8ToBytes } from './bytes.js';
import { encodeWire } from './codec/codec.js';
import type { Hash } from './hash.js';
import type { PublicKey } from './ids.js';

const { longSignatures: bls, fields } = bls12_381;
const { Fr } = fields;

/** The ciphersuite of the basic scheme: its tag is in every hash, so it is fixed for good. */
export const BEACON_SUITE = 'BLS_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_NUL_';

const KEYGEN_SALT = sha256(utf8ToBytes('BLS-SIG-KEYGEN-SALT-'));
/** Bytes of which a scalar is made, so that all are equally likely; also what is told to HKDF. */
const OKM_BYTES = 48;

/** `KeyGen` of the BLS standard over the seed of a node's key: also the master key of EIP-2333. */
function secretOf(seed: Uint8Array): Uint8Array {
  const material = concatBytes(seed, Uint8Array.of(0));
  const okm = hkdf(sha256, material, KEYGEN_SALT, Uint8Array.of(0, OKM_BYTES), OKM_BYTES);
  return Fr.toBytes(Fr.create(okm.reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n)));
}

export interface BeaconKey {
  readonly publicKey: Uint8Array;
  sign(message: Uint8Array): Uint8Array;
}

/** The beacon key of whoever has this Ed25519 seed. */
export function beaconKeyOf(seed: Uint8Array): BeaconKey {
  const secret = secretOf(seed);
  return {
    publicKey: bls.getPublicKey(secret).toBytes(),
    sign: (message) => backend.sign(secret, message),
  };
}

export type VerifyBeacon = (
  beaconKey: Uint8Array,
  message: Uint8Array,
  signature: Uint8Array,
) => boolean;

export interface BlsBackend {
  sign(secret: Uint8Array, message: Uint8Array): Uint8Array;
  readonly verify: VerifyBeacon;
}

/** 20 ms and more for each. */
let backend: BlsBackend = {
  sign: (secret, message) =>
    bls.Signature.toBytes(bls.sign(bls.hash(message, BEACON_SUITE), secret)),
  verify: (key, message, signature) => bls.verify(signature, bls.hash(message, BEACON_SUITE), key),
};

/** Replaces the implementation by a faster one with equal results, if any. For shells, at start. */
export function installBls(implementation: BlsBackend | undefined): void {
  backend = implementation ?? backend;
}

/** Never throws; other lengths, points of other groups and infinity are refused. */
export const verifyBeacon: VerifyBeacon = (beaconKey, message, signature) =>
  beaconKey.length === BEACON_KEY_BYTES &&
  signature.length === BEACON_SIGNATURE_BYTES &&
  backend.verify(beaconKey, message, signature);

/** What the herald of a height signs: [tag, chainId, height, b(height - 1)]. */
export const heraldBytes = (chainId: Hash, height: bigint, beacon: Hash): Uint8Array =>
  encodeWire(['beacon', chainId, height, beacon]);

/** What shows that somebody has a beacon key; of all chains, since genesis names it. */
const possessionBytes = (publicKey: PublicKey, beaconKey: Uint8Array): Uint8Array =>
  encodeWire(['beacon-pop', publicKey, beaconKey]);

/** A beacon key as it is registered. */
export interface BeaconClaim {
  readonly beaconKey: Uint8Array;
  readonly beaconProof: Uint8Array;
}

export const claimOf = (publicKey: PublicKey, key: BeaconKey): BeaconClaim => ({
  beaconKey: key.publicKey,
  beaconProof: key.sign(possessionBytes(publicKey, key.publicKey)),
});

/** Whether the owner of an Ed25519 key has the beacon key that stands beside it. */
export const isOwnBeaconKey = (
  publicKey: PublicKey,
  { beaconKey, beaconProof }: BeaconClaim,
  verify: VerifyBeacon = verifyBeacon,
): boolean => verify(beaconKey, possessionBytes(publicKey, beaconKey), beaconProof);

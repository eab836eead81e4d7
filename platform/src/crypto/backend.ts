// Native speed for signatures: our module, else libsodium, else node:crypto. Each stands behind
// core's `precheck`, so that all give the verdict of conventions "Signatures" (the grid in
// test/compliance holds them to it). Which keys are admitted is decided by core's `checkKey`.
import { type KeyObject, createPublicKey, verify as cryptoVerify } from 'node:crypto';
import * as pure from '../../../core/src/ed25519.js';
import { installSha256 } from '../../../core/src/hash.js';
import type { KeyPair, PublicKey } from '../../../core/src/ids.js';
import { installCommitments } from '../../../core/src/sharingCommitments.js';
import { loadNativeCommitments } from './commitments.js';
import { loadBinary, nativeModule } from './native.js';
import { createNodeKeyPair } from './nodeKeyPair.js';
import { nativeSha256 } from './sha256.js';
import { packItems, type VerifyItem } from './verifyJob.js';

export interface CryptoBackend {
  readonly name: 'module' | 'sodium' | 'node:crypto' | 'noble';
  /** The strict predicate; never throws on bad input. */
  verify(publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean;
  /** Where many in one call are faster than one by one. */
  verifyMany?(items: readonly VerifyItem[]): boolean[];
  /** Key pair of a 32-byte seed. */
  keyPair(seed: Uint8Array): KeyPair;
}

/** Memory that every call of the module uses again; fresh memory costs a microsecond a call. */
const PACKING_BYTES = 64 * 1024;

/** The verdict of each item, in their order. */
export const verdictsOf = (backend: CryptoBackend, items: readonly VerifyItem[]): boolean[] =>
  backend.verifyMany?.(items) ??
  items.map(({ publicKey, message, signature }) => backend.verify(publicKey, message, signature));

/**
 * undefined without the native module. What the module refuses, another library judges again: its
 * arithmetic differs by processor, and a mistake in it would show as a good signature that this
 * node alone does not take.
 */
export function moduleBackend(native = nativeModule()): CryptoBackend | undefined {
  if (native === undefined) return undefined;
  const other = sodiumBackend() ?? nodeBackend();
  const room = new ArrayBuffer(PACKING_BYTES);
  const verifyMany = (items: readonly VerifyItem[]): boolean[] => {
    const verdicts = Buffer.allocUnsafe(items.length);
    native.verify(packItems(items, room), verdicts);
    return items.map(
      ({ publicKey, message, signature }, i) =>
        verdicts[i] === 1 || other.verify(publicKey, message, signature),
    );
  };
  return {
    name: 'module',
    verifyMany,
    verify: (publicKey, message, signature) =>
      verifyMany([{ publicKey, message, signature }])[0] === true,
    keyPair: other.keyPair,
  };
}

/** libsodium, or undefined where no prebuilt binary loads. */
export function sodiumBackend(): CryptoBackend | undefined {
  const sodium = loadBinary<typeof import('sodium-native')>('sodium-native');
  if (sodium === undefined) return undefined;
  return {
    name: 'sodium',
    verify: (publicKey, message, signature) =>
      pure.precheck(publicKey, signature) &&
      sodium.crypto_sign_verify_detached(signature, message, publicKey),
    keyPair(seed) {
      const publicKey = new Uint8Array(32);
      const secretKey = new Uint8Array(64);
      sodium.crypto_sign_seed_keypair(publicKey, secretKey, seed);
      const signed = (message: Uint8Array): Uint8Array => {
        const signature = new Uint8Array(pure.SIGNATURE_BYTES);
        sodium.crypto_sign_detached(signature, message, secretKey);
        return signature;
      };
      return { publicKey: publicKey as PublicKey, sign: signed };
    },
  };
}

const SPKI_PREFIX = Buffer.from('302a300506032b6570032100', 'hex');
/** Building a KeyObject costs as much as half a verification. */
const KEY_CACHE_SIZE = 4096;

/** OpenSSL through node:crypto: half the speed of libsodium, always there. */
export function nodeBackend(): CryptoBackend {
  const cache = new Map<string, KeyObject>();
  const keyOf = (publicKey: Uint8Array): KeyObject => {
    const name = Buffer.from(publicKey).toString('latin1');
    const known = cache.get(name);
    if (known !== undefined) return known;
    const der = Buffer.concat([SPKI_PREFIX, publicKey]);
    const made = createPublicKey({ key: der, format: 'der', type: 'spki' });
    if (cache.size >= KEY_CACHE_SIZE) cache.clear();
    cache.set(name, made);
    return made;
  };
  return {
    name: 'node:crypto',
    verify: (publicKey, message, signature) =>
      pure.precheck(publicKey, signature) &&
      cryptoVerify(null, message, keyOf(publicKey), signature),
    keyPair: createNodeKeyPair,
  };
}

/** Pure JavaScript: the yardstick of the others, twenty times slower. */
export const nobleBackend = (): CryptoBackend => ({
  name: 'noble',
  verify: pure.verifyStrict,
  keyPair: pure.createPureKeyPair,
});

export const fastestBackend = (): CryptoBackend =>
  moduleBackend() ?? sodiumBackend() ?? nodeBackend();

/** The fastest backend, and native hashes; `notice` hears when only Node's own is there. */
export function openCrypto(notice: (message: string) => void): CryptoBackend {
  const backend = fastestBackend();
  if (backend.name === 'node:crypto')
    notice(
      'sodium-native failed to load: verifying signatures with node:crypto, at half the speed',
    );
  pure.installKeyPairs(backend.keyPair);
  installSha256(nativeSha256());
  installCommitments(loadNativeCommitments());
  return backend;
}

// The one place where consensus messages are signed: lock record, sign-state and key together, so
// that no signature leaves before the disk knows of it (consensus 3.5, 6.1).
// When a node may vote again after a lost sign-state is decided by its caller (8.4).
import { join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { type Hash, sha256 } from '../../../core/src/hash.js';
import type { KeyPair, PublicKey } from '../../../core/src/ids.js';
import { PRECOMMIT, voteBytes } from '../../../core/src/vote.js';
import { type Device, openFileDevice } from './device.js';
import { KeyWatch } from './keyWatch.js';
import { LockFile, type LockRecord } from './lockFile.js';
import type { SignStep } from '../../../consensus/src/input.js';
import { isVouched, type SignEntry, SignState } from './signState.js';

/** Why nothing may be signed, or 'good'. */
export type SignerState = 'good' | 'missing' | 'damaged' | 'lock-missing';

export interface SignPlace {
  readonly height: bigint;
  readonly round: number;
  readonly step: SignStep;
  /** What is signed for; empty: nil. */
  readonly blockHash: Uint8Array;
}

export interface Signer {
  readonly publicKey: PublicKey;
  /** The lock written last; in force if its height is not decided yet. */
  readonly lock: LockRecord | undefined;
  /** What was signed last, for a restart in the same round and step (3.6e). */
  readonly last: SignEntry | undefined;
  /** Entries of the two slots, newest first. */
  readonly recent: readonly SignEntry[];
  /** Doubtful when the newest entry is above `tipHeight` and names a lock that is not there. */
  stateAt(tipHeight: bigint): SignerState;
  /** Good, but founded above the tip: the chain has to get there before this key signs. */
  isAheadOf(tipHeight: bigint): boolean;
  /** Founded before there was a block, and never since. */
  readonly isBlank: boolean;
  /** The files do not say what this key has signed: nothing more until they are founded anew. */
  distrust(): void;
  /** Whether another process signs with this key. */
  readonly watch: KeyWatch;
  /** At the start of this process the sign-state rested on the word of an operator (8.4). */
  readonly wasVouched: boolean;
  /** Durable when it returns. */
  writeLock(lock: LockRecord): void;
  /** Signs once the sign-state is durable; throws DOUBLE_SIGN, SIGN_STATE or STORE_WRITE. */
  signVote(place: SignPlace, bytes: Uint8Array): Uint8Array;
  /** For what may be signed twice (status, open, transactions): no sign-state. */
  signOther(bytes: Uint8Array): Uint8Array;
  /** A new sign-state: nothing at or below `height` will be signed (8.4). */
  found(height: bigint): void;
  close(): void;
}

export interface SignerOptions {
  readonly keyPair: KeyPair;
  readonly chainId: Hash;
  readonly signStateDevice: Device;
  readonly lockDevice: Device;
}

export const SIGN_STATE_FILE = 'sign-state';
export const LOCK_FILE = 'lock-record';

/** Signer over the two files in `dir`, which are outside the database. */
export const openSigner = (dir: string, keyPair: KeyPair, chainId: Hash): Signer =>
  createSigner({
    keyPair,
    chainId,
    signStateDevice: openFileDevice(join(dir, SIGN_STATE_FILE)),
    lockDevice: openFileDevice(join(dir, LOCK_FILE)),
  });

export interface SignFiles {
  readonly signState: SignState;
  readonly lockFile: LockFile;
}

/** Whether the two files say what this key has signed above the tip. */
export function stateOf({ signState, lockFile }: SignFiles, tipHeight: bigint): SignerState {
  if (signState.state !== 'good') return signState.state;
  const { last } = signState;
  if (last === undefined || last.height <= tipHeight || isVouched(last)) return 'good';
  const named = last.lockChecksum;
  return named.length === 0 || lockFile.has(named) ? 'good' : 'lock-missing';
}

export const isAhead = ({ isFounded, last }: SignState, tipHeight: bigint): boolean =>
  isFounded && last !== undefined && last.height > tipHeight;

export const isBlank = ({ isFounded, last }: SignState): boolean =>
  isFounded && last?.height === 0n;

/** The entry that the newest lock stands for (consensus 6.1a). */
function precommitOf(lockFile: LockFile, chainId: Hash): SignEntry | undefined {
  if (lockFile.newest === undefined) return undefined;
  const { height, round, blockHash } = lockFile.newest;
  const digest = sha256(voteBytes(chainId, { step: PRECOMMIT, height, round, blockHash }));
  const lockChecksum = lockFile.checksumAt(height);
  return { height, round, step: 'precommit', blockHash, digest, lockChecksum };
}

export function createSigner(options: SignerOptions): Signer {
  const { keyPair, chainId } = options;
  const signState = new SignState(options.signStateDevice);
  const lockFile = new LockFile(options.lockDevice);
  signState.catchUp(precommitOf(lockFile, chainId));
  const watch = new KeyWatch(signState.state === 'good' ? signState.recent : []);
  let doubtful = false;
  let isLost = false;
  return {
    watch,
    publicKey: keyPair.publicKey,
    wasVouched: signState.recent.some(isVouched),
    get lock() {
      return lockFile.newest;
    },
    get last() {
      return signState.last;
    },
    get recent() {
      return signState.recent;
    },
    stateAt(tipHeight) {
      const state = isLost ? 'missing' : stateOf({ signState, lockFile }, tipHeight);
      doubtful = state !== 'good';
      return state;
    },
    isAheadOf: (tipHeight) => isAhead(signState, tipHeight),
    get isBlank() {
      return isBlank(signState);
    },
    distrust() {
      isLost = true;
      doubtful = true;
      watch.forget();
    },
    writeLock: (lock) => lockFile.write(lock),
    signVote(place, bytes) {
      if (doubtful)
        throw new ProtocolError(
          'SIGN_STATE',
          'the sign-state is missing signatures or the consensus lock that it refers to',
        );
      const lockChecksum = lockFile.checksumAt(place.height);
      const locked = place.step === 'precommit' ? precommitOf(lockFile, chainId) : undefined;
      signState.guard({ digest: sha256(bytes), lockChecksum, ...place }, locked);
      watch.signed(place);
      return keyPair.sign(bytes);
    },
    signOther: (bytes) => keyPair.sign(bytes),
    found(height) {
      signState.found(height);
      watch.founded(height);
      doubtful = false;
      isLost = false;
    },
    close() {
      signState.close();
      lockFile.close();
    },
  };
}

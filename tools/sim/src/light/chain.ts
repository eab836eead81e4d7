// A chain of headers in memory whose validators change, with real signatures: what a light client
// follows when it comes back after weeks. Headers are linked when it is made; a commit is signed
// when somebody asks for it.
import type { ChainMs } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import { utf8ToBytes, u32be, concatBytes } from '../../../../core/src/bytes.js';
import { EMPTY_HASH, type Hash, sha256 } from '../../../../core/src/hash.js';
import { encodeHeader, type Header, headerHash } from '../../../../core/src/header.js';
import { accountIdOf, type KeyPair } from '../../../../core/src/ids.js';
import { appendPeak, NO_PEAKS, rootOfPeaks } from '../../../../core/src/merkle.js';
import { NEWEST_VERSION } from '../../../../core/src/rules.js';
import {
  faultyOf,
  setListRoot,
  setRootOf,
  sortById,
  type Validator,
} from '../../../../core/src/validators.js';
import {
  type Certificate,
  packCertificate,
  PRECOMMIT,
  voteBytes,
  type VoteSubject,
} from '../../../../core/src/vote.js';
import type { TrustedHeader } from '../../../../light/src/believe.js';
import type { Hop } from '../../../../light/src/follow.js';
import type { HeightFacts, PlannedHop } from '../../../../light/src/plan.js';
import type { CryptoBackend } from '../../../../platform/src/crypto/backend.js';
import { createPrng } from '../../../../lab/src/discreteEvents/prng.js';

const hashOf = (text: string): Hash => sha256(utf8ToBytes(text));
const BLOCK_MS = 15_000n;

export interface ChainPlan {
  readonly seed: number;
  readonly blocks: number;
  readonly validators: number;
  /** How often, and how many at a time, validators are replaced. */
  readonly changes: number;
  readonly replaced: number;
  /** Roots of state and receipts, where proofs are to lead to them. */
  readonly rootsOf?: (height: number) => Partial<Pick<Header, 'stateRoot' | 'receiptRoot'>>;
  readonly crypto: CryptoBackend;
}

export interface Member extends Validator {
  readonly key: KeyPair;
}

interface MadeHeader {
  readonly head: Header;
  readonly bytes: Uint8Array;
  readonly hash: Hash;
}

export class MadeChain {
  readonly chainId: Hash;
  /** Block 1 follows on it. */
  readonly start: TrustedHeader;
  /** Place 0 is block 1. */
  readonly headers: readonly MadeHeader[];
  readonly #plan: ChainPlan;
  readonly #sets: readonly (readonly Member[])[];

  constructor(plan: ChainPlan) {
    this.#plan = plan;
    this.chainId = hashOf(`chain ${plan.seed}`);
    this.#sets = makeSets(plan, this.chainId);
    this.headers = this.#link();
    this.start = { height: 0n, hash: this.chainId, time: 0n, nextSet: this.setOf(1) };
  }

  setOf(height: number): readonly Member[] {
    const { blocks, changes } = this.#plan;
    const place = Math.floor(((height - 1) * (changes + 1)) / blocks);
    return present(this.#sets[Math.min(place, changes)], 'a set of each height');
  }

  at(height: number): MadeHeader {
    return present(this.headers[height - 1], 'a header of each height');
  }

  trustedAt(height: number): TrustedHeader {
    const { hash, head } = this.at(height);
    return { height: head.height, hash, time: head.time, nextSet: this.setOf(height + 1) };
  }

  /** What a node would answer to the plan of hops. */
  factsOf(height: bigint): HeightFacts {
    const at = Number(height);
    return {
      set: this.setOf(at),
      nextSet: this.setOf(at + 1),
      certificate: this.commitOf(at),
    };
  }

  /** Signed by a quorum or more, the same ones each time. */
  commitOf(height: number): Certificate {
    const set = this.setOf(height);
    const chance = createPrng(height ^ this.#plan.seed);
    const places = chance.shuffle(set.map((_, i) => i));
    const missing = chance.below(faultyOf(set.length) + 1);
    const subject: VoteSubject = {
      step: PRECOMMIT,
      height: BigInt(height),
      round: chance.below(3),
      blockHash: this.at(height).hash,
    };
    return signedBy({ chainId: this.chainId, subject, set }, places.slice(missing));
  }

  hopOf({ height, certificate }: PlannedHop): Hop {
    const at = Number(height);
    const [set, after] = [this.setOf(at), this.setOf(at + 1)];
    const beaconListRoot = BEACONS;
    const next = after === set ? undefined : { set: after, beaconListRoot };
    return { header: this.at(at).bytes, certificate, set, beaconListRoot, next };
  }

  #link(): readonly MadeHeader[] {
    const made: MadeHeader[] = [];
    let [parentHash, history] = [this.chainId, NO_PEAKS];
    for (let height = 1; height <= this.#plan.blocks; height++) {
      const head: Header = {
        ...EMPTY_HEADER,
        chainId: this.chainId,
        height: BigInt(height),
        time: (BigInt(height) * BLOCK_MS) as ChainMs,
        proposer: present(this.setOf(height)[0], 'a set has members').publicKey,
        parentHash,
        setRoot: rootOf(this.setOf(height)),
        nextSetRoot: rootOf(this.setOf(height + 1)),
        historyRoot: rootOfPeaks(history),
        ...this.#plan.rootsOf?.(height),
      };
      const bytes = encodeHeader(head);
      const hash = headerHash(bytes);
      made.push({ head, bytes, hash });
      history = appendPeak(history, hash);
      parentHash = hash;
    }
    return made;
  }
}

interface Ballot {
  readonly chainId: Hash;
  readonly subject: VoteSubject;
  readonly set: readonly Member[];
}

/** A certificate with the signatures of these places of the set. */
export function signedBy(
  { chainId, subject, set }: Ballot,
  places: readonly number[],
): Certificate {
  const message = voteBytes(chainId, subject);
  const votes = places.map((index) => ({
    index,
    signature: present(set[index], 'a place of the set').key.sign(message),
  }));
  return packCertificate(subject, set.length, votes);
}

export const BEACONS = hashOf('beacon keys');

const roots = new WeakMap<readonly Validator[], Hash>();
export function rootOf(set: readonly Validator[]): Hash {
  const root = roots.get(set) ?? setRootOf(setListRoot(set), BEACONS);
  roots.set(set, root);
  return root;
}

function makeSets(plan: ChainPlan, chainId: Hash): readonly (readonly Member[])[] {
  const { seed, validators, changes, replaced, crypto } = plan;
  let count = 0;
  const newcomer = (): Member => {
    const key = crypto.keyPair(sha256(concatBytes(chainId, u32be(count++))));
    return { key, publicKey: key.publicKey, id: accountIdOf(chainId, key.publicKey) };
  };
  const chance = createPrng(seed);
  let set = sortById(Array.from({ length: validators }, newcomer));
  const sets = [set];
  for (let change = 0; change < changes; change++) {
    const leaving = new Set(chance.shuffle(set).slice(0, replaced));
    set = sortById(set.map((member) => (leaving.has(member) ? newcomer() : member)));
    sets.push(set);
  }
  return sets;
}

const EMPTY_HEADER = {
  tag: 'header',
  version: NEWEST_VERSION,
  round: 0,
  commitHash: EMPTY_HASH,
  txRoot: EMPTY_HASH,
  receiptRoot: EMPTY_HASH,
  stateRoot: EMPTY_HASH,
  drawRoot: EMPTY_HASH,
  paramsRoot: EMPTY_HASH,
  beacon: EMPTY_HASH,
  beaconProof: new Uint8Array(0),
  flags: 0,
} as const;

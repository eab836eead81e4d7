// One chain of a simulation of ties: the real state machine, with headers that its validators sign.
// There is no consensus, and each block is executed once.
import type { ChainMs } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import { concatBytes, u32be } from '../../../../core/src/bytes.js';
import { type Hash, ZERO_HASH } from '../../../../core/src/hash.js';
import type { Header } from '../../../../core/src/header.js';
import { type AccountId, accountIdOf, type PublicKey } from '../../../../core/src/ids.js';
import { inclusionPath } from '../../../../core/src/merkle.js';
import type { HeaderUpdate } from '../../../../core/src/ties.js';
import { type BodyOf, buildTx, type Tx, type TxKind } from '../../../../core/src/tx.js';
import { beaconListRoot, quorumOf } from '../../../../core/src/validators.js';
import {
  encodeCertificate,
  PRECOMMIT,
  packCertificate,
  type VerifySignature,
  voteBytes,
} from '../../../../core/src/vote.js';
import { networkOf } from '../../../../state/src/draw.js';
import type { Genesis } from '../../../../state/src/genesis/genesis.js';
import { genesisState } from '../../../../state/src/genesis/start.js';
import { type Built, buildBlock, nextAt, type StateAt } from '../../../../state/src/transition.js';
import type { TreeNode } from '../../../../state/src/tree/tree.js';
import { World } from '../../../../state/src/world.js';

/** A value without the brands of its amounts and bytes. */
export type Plain<T> = T extends bigint
  ? bigint
  : T extends Uint8Array
    ? Uint8Array
    : T extends object
      ? { readonly [K in keyof T]: Plain<T[K]> }
      : T;

export interface Signing {
  readonly sign: (key: PublicKey, message: Uint8Array) => Uint8Array;
  readonly verify: VerifySignature;
}

export type Validators = readonly {
  readonly id: AccountId;
  readonly publicKey: PublicKey;
  readonly beaconKey: Uint8Array;
}[];

/** A header with the state that it commits to. */
export interface Sealed {
  readonly header: Uint8Array;
  readonly head: Header;
  readonly hash: Hash;
  readonly tree: TreeNode;
  readonly set: Validators;
  readonly nextSet: Validators;
}

const TX_WINDOW_MS = 600_000n;

export class SimChain {
  at: StateAt;
  readonly history: Sealed[] = [];
  readonly centre: PublicKey;
  readonly signing: Signing;
  #salt = 0;

  constructor(genesis: Genesis, signing: Signing) {
    this.at = genesisState(genesis);
    this.centre = present(genesis.centres[0], 'a centre').publicKey;
    this.signing = signing;
  }

  get id(): Hash {
    return this.at.chain.chainId;
  }

  get world(): World {
    return new World(this.at.base);
  }

  get tip(): Sealed {
    return present(this.history.at(-1), 'a block');
  }

  get validators(): Validators {
    return networkOf(this.world).validators;
  }

  /** A transaction for the block of that time. */
  sign<K extends TxKind>(
    { key, timeMs }: { readonly key: PublicKey; readonly timeMs: bigint },
    kind: K,
    body: Plain<BodyOf<K>>,
  ): Tx {
    const draft = {
      kind,
      sender: accountIdOf(this.id, key),
      validFrom: timeMs as ChainMs,
      validUntil: (timeMs + TX_WINDOW_MS) as ChainMs,
      salt: concatBytes(u32be(0), u32be(++this.#salt)),
      body: body as BodyOf<K>,
    };
    return buildTx(this.id, draft, (bytes) => this.signing.sign(key, bytes)) as Tx;
  }

  /** The approvals that complete the quorum for a proposal of the centre. */
  approve(proposal: Tx): Tx[] {
    const { validators } = this;
    const body = { market: '', change: proposal.id, yes: true };
    return validators
      .slice(0, quorumOf(validators.length))
      .map(({ publicKey: key }) => this.sign({ key, timeMs: proposal.validFrom }, 'approve', body));
  }

  build(timeMs: bigint, candidates: readonly Tx[]): Built {
    return buildBlock(this.at, {
      round: 0,
      timeMs: timeMs as ChainMs,
      proposer: this.centre,
      parentCertificate: new Uint8Array(0),
      candidates,
      verify: (key, tx) => this.signing.verify(key, tx.signedBytes, tx.signature),
    });
  }

  append(built: Built): void {
    const set = this.validators;
    this.at = nextAt(this.at, built);
    const { header, head, hash } = built.block;
    this.history.push({ header, head, hash, tree: built.tree, set, nextSet: this.validators });
  }

  certify({ head, hash, set }: Sealed, signers = quorumOf(set.length)): Uint8Array {
    const subject = { step: PRECOMMIT, height: head.height, round: 0, blockHash: hash } as const;
    const message = voteBytes(this.id, subject);
    const votes = set
      .map(({ publicKey }, index) => ({ index, signature: this.signing.sign(publicKey, message) }))
      .slice(-signers);
    return encodeCertificate(packCertificate(subject, set.length, votes));
  }

  createCheckpoint(): NonNullable<BodyOf<'tie'>['checkpoint']> {
    const { header, nextSet } = this.tip;
    return { header, nextSet, nextBeaconListRoot: beaconListRoot(nextSet) };
  }

  /** A header for a client that trusts a height, with the sets that the client lacks. */
  createUpdate(sealed: Sealed, trustedHeight: bigint): HeaderUpdate {
    const [own, trusted] = [Number(sealed.head.height), Number(trustedHeight)];
    const hashes = this.history.slice(0, Math.max(own, trusted) - 1).map(({ hash }) => hash);
    const index = Math.min(own, trusted) - 1;
    const ancestor = hashes[index];
    const { header, set, nextSet } = sealed;
    return {
      header,
      certificate: this.certify(sealed),
      set: set === this.history[trusted - 1]?.nextSet ? undefined : set,
      beaconListRoot: beaconListRoot(set),
      nextSet: nextSet === set ? undefined : nextSet,
      nextBeaconListRoot: beaconListRoot(nextSet),
      ancestor: ancestor ?? ZERO_HASH,
      path: ancestor === undefined ? [] : inclusionPath(hashes, index),
    };
  }
}

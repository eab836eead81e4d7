// What simulated nodes send each other; the bytes of a block travel apart from its proposal.
import type { Block } from '../../../core/src/block.js';
import type { Hash } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import type { Certificate } from '../../../core/src/vote.js';
import type {
  CertificateKind,
  HeaderSummary,
  SignedVote,
  Step,
} from '../../../consensus/src/input.js';

export interface ToyBlock {
  readonly header: HeaderSummary;
  readonly ids: readonly Hash[];
  /** Executes wrongly: every honest node finds it invalid. */
  readonly isBad: boolean;
  /** Of the rules: 1, or 2 after an upgrade. */
  readonly version: number;
  readonly acts: readonly Act[];
  /** v(h-1) of consensus 4.5, or nothing. */
  readonly heraldValue: Uint8Array;
  /** Of a chain with the real state. */
  readonly content?: Block;
}

/** What a block does to the network itself. */
export interface Act {
  /** member: a node gets or loses its vote. accuse: a centre signed twice. return: it is back. */
  readonly kind: 'member' | 'accuse' | 'return';
  readonly node: number;
}

/** A decided block with the certificate that proves it. */
export interface ChainEntry {
  readonly block: ToyBlock;
  readonly certificate: Certificate;
}

export type Message =
  | {
      readonly type: 'proposal';
      readonly height: bigint;
      readonly round: number;
      readonly validRound: number;
      readonly header: HeaderSummary;
      readonly proofOfLock?: Certificate;
      readonly signer: PublicKey;
      readonly signature: Uint8Array;
    }
  | { readonly type: 'block'; readonly block: ToyBlock }
  | { readonly type: 'getBlock'; readonly hash: Hash }
  | { readonly type: 'vote'; readonly vote: SignedVote }
  | {
      readonly type: 'certificate';
      readonly certificateKind: CertificateKind;
      readonly certificate: Certificate;
    }
  | {
      readonly type: 'open';
      readonly height: bigint;
      readonly validatorIndex: number;
      readonly ids: readonly Hash[];
    }
  | {
      readonly type: 'status';
      readonly tipHeight: bigint;
      readonly height: bigint;
      readonly round: number;
      readonly step: Step;
      readonly lockRound: number;
    }
  | { readonly type: 'tx'; readonly id: Hash }
  | { readonly type: 'herald'; readonly height: bigint; readonly value: Uint8Array }
  | { readonly type: 'return' | 'accuse'; readonly node: number }
  | { readonly type: 'getChain'; readonly from: bigint }
  | { readonly type: 'chain'; readonly entries: readonly ChainEntry[] };

export type ProposalWire = Extract<Message, { type: 'proposal' }>;

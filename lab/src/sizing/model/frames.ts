// The frames of consensus 3a as simulated nodes send them. Each is encoded once, by the node's own
// forms, for its size; those who get it share one object with what it would decode to.
import { encode } from '../../../../core/src/codec/codec.js';
import { type Hash, ZERO_HASH } from '../../../../core/src/hash.js';
import { SYNC_MAX_BLOCKS } from '../../../../core/src/limits.js';
import {
  type Certificate,
  encodeCertificate,
  openBytes,
  proposalBytes,
} from '../../../../core/src/vote.js';
import type { SignOpen, SignProposal } from '../../../../consensus/src/effect.js';
import type {
  CertificateKind,
  Input,
  ProposalMessage,
  SignedVote,
} from '../../../../consensus/src/input.js';
import type { Offer, Snapshot } from '../../../../consensus/src/port.js';
import {
  certificateMessage,
  getBlockMessage,
  openMessage,
  proposalMessage,
  statusMessage,
  syncRequest,
  voteMessage,
} from '../../../../node/src/net/wire.js';
import type { Chain, FinalBlock, SizedBlock } from './chain.js';
import type { Sized } from './lines.js';

/** For the machine. */
export interface Said extends Sized {
  readonly kind: 'said';
  /** What the machine is asked before signatures cost time; undefined: it gets it in any case. */
  readonly offer: Offer | undefined;
  readonly signatures: number;
  /** undefined: a signature in it is wrong. */
  readonly input: Input | undefined;
}

export type Frame =
  | Said
  | (Sized & { readonly kind: 'block'; readonly block: SizedBlock })
  | (Sized & { readonly kind: 'getBlock'; readonly hash: Hash })
  | (Sized & { readonly kind: 'getChain'; readonly tip: number })
  | (Sized & { readonly kind: 'chain'; readonly blocks: readonly FinalBlock[] });

const GET_BLOCK_BYTES = encode(getBlockMessage, { hash: ZERO_HASH }).length;

/** Makes the frames of one node. */
export class Frames {
  readonly #chain: Chain;
  readonly #from: number;
  readonly #peer: string;
  /** A certificate is repeated to each peer that is behind. */
  readonly #certificates = new WeakMap<Certificate, Said>();
  readonly #votes = new WeakMap<SignedVote, Said>();

  constructor(chain: Chain, from: number) {
    this.#chain = chain;
    this.#from = from;
    this.#peer = String(from);
  }

  #said(payload: Uint8Array, { offer, signatures, input }: Omit<Said, keyof Sized | 'kind'>): Said {
    return { kind: 'said', from: this.#from, bytes: payload.length, offer, signatures, input };
  }

  vote(vote: SignedVote): Said {
    const known = this.#votes.get(vote);
    if (known !== undefined) return known;
    const { step, height, round, blockHash, validatorIndex } = vote;
    const frame = this.#said(encode(voteMessage, vote), {
      offer: { kind: 'vote', step, height, round, blockHash, validatorIndex },
      signatures: 1,
      input: { kind: 'vote', vote, peer: this.#peer },
    });
    this.#votes.set(vote, frame);
    return frame;
  }

  certificate(certificateKind: CertificateKind, certificate: Certificate): Said {
    const known = this.#certificates.get(certificate);
    if (known !== undefined) return known;
    const { height, round, blockHash } = certificate;
    const wire = { kind: certificateKind, certificate: encodeCertificate(certificate) };
    const input = { kind: 'certificate', certificateKind, certificate, peer: this.#peer } as const;
    const frame = this.#said(encode(certificateMessage, wire), {
      offer: { kind: 'certificate', certificateKind, height, round, blockHash },
      signatures: certificate.signatures.length,
      input: this.#chain.isSigned(certificate) ? input : undefined,
    });
    this.#certificates.set(certificate, frame);
    return frame;
  }

  /** Who gets it puts its own clock into `chainNowMs`. */
  proposal(effect: SignProposal, block: SizedBlock): Said {
    const { height, round, validRound, proofOfLock } = effect;
    const chain = this.#chain;
    const signer = chain.keyOf(this.#from);
    const signature = chain.sign(this.#from, height, proposalBytes(chain.id, effect));
    const at = { height, round, validRound, signer };
    const proof = proofOfLock && encodeCertificate(proofOfLock);
    const wire = { header: block.headerBytes, proofOfLock: proof, signature, ...at };
    const input: ProposalMessage = {
      ...{ kind: 'proposal', header: block.header, chainNowMs: block.header.timeMs, ...at },
      ...(proofOfLock === undefined ? {} : { proofOfLock }),
    };
    return this.#said(encode(proposalMessage, wire), {
      offer: { kind: 'proposal', height, round },
      signatures: 1 + (proofOfLock?.signatures.length ?? 0),
      input: proofOfLock === undefined || chain.isSigned(proofOfLock) ? input : undefined,
    });
  }

  open({ height, ids }: SignOpen): Said {
    const validatorIndex = this.#from;
    const signature = this.#chain.sign(this.#from, height, openBytes(this.#chain.id, height, ids));
    return this.#said(encode(openMessage, { height, validatorIndex, ids, signature }), {
      offer: undefined,
      signatures: 1,
      input: { kind: 'open', height, validatorIndex, ids },
    });
  }

  status({ height, round, step, lockRound }: Snapshot, tipHeight: bigint): Said {
    const at = { tipHeight, height, round, step, lockRound };
    const wire = { tipHash: ZERO_HASH, version: 5, clockMs: WALL_CLOCK_MS, ...at };
    return this.#said(encode(statusMessage, wire), {
      offer: undefined,
      signatures: 0,
      input: { kind: 'status', peer: this.#peer, ...at },
    });
  }

  block(block: SizedBlock): Frame {
    return { kind: 'block', from: this.#from, bytes: block.bytes, block };
  }

  getBlock(hash: Hash): Frame {
    return { kind: 'getBlock', from: this.#from, bytes: GET_BLOCK_BYTES, hash };
  }

  getChain(tip: number): Frame {
    const { length } = encode(syncRequest, { from: BigInt(tip + 1), count: SYNC_MAX_BLOCKS });
    return { kind: 'getChain', from: this.#from, bytes: length, tip };
  }

  chain(blocks: readonly FinalBlock[]): Frame {
    const sizes = blocks.map((one) => one.block.bytes + encodeCertificate(one.certificate).length);
    return { kind: 'chain', from: this.#from, bytes: sizes.reduce((a, b) => a + b, 2), blocks };
  }
}

/** A time of our days: it takes as many bytes as a real one. */
export const WALL_CLOCK_MS = 1_800_000_000_000n;

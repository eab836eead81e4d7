// Notices that a key has signed two different things for one height, round and step (consensus
// 6.2), and keeps both until the chain has judged it. Of votes the consensus machine tells; second
// proposals it never sees: they are told apart here.
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import type { Evidence, Statement } from '../../../core/src/conduct.js';
import type { Hash } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { PREVOTE, proposalBytes } from '../../../core/src/vote.js';
import type { SignedVote } from '../../../consensus/src/input.js';
import type { Counters, Links, Log } from '../ports.js';
import type { SignatureMemory } from '../engine/signatures.js';
import { FRAMES, proposalMessage, type ProposalWire } from '../net/wire.js';

export interface WitnessNeeds {
  readonly chainId: Hash;
  readonly ownKey: PublicKey;
  readonly links: Pick<Links, 'send'>;
  readonly signatures: Pick<SignatureMemory, 'verify'>;
  readonly counters: Pick<Counters, 'misbehaviour'>;
  readonly log: Pick<Log, 'error'>;
  readonly nameOf: (publicKey: string) => string;
}

interface Proposed {
  readonly wire: ProposalWire;
  readonly blockHash: Hash;
  /** Peers that voted for another block of the round, and were shown this proposal. */
  readonly shownTo: Set<string>;
}

/** Proposals that are remembered: some rounds of the height under way and of the one before. */
const MAX_PROPOSALS = 16;
/** More keys than that do not misbehave at once. */
const MAX_FOUND = 64;

const placeOf = (height: bigint, round: number): string => `${height}/${round}`;

export class Witness {
  readonly #needs: WitnessNeeds;
  /** The first proposal of each round: a second, different one is evidence. */
  readonly #proposals = new Map<string, Proposed>();
  /** By key and height, the oldest first. */
  readonly #found = new Map<string, Evidence>();

  constructor(needs: WitnessNeeds) {
    this.#needs = needs;
  }

  /** What the chain may not know yet. */
  found(): readonly Evidence[] {
    return [...this.#found.values()];
  }

  /** The chain has judged it, or never will. */
  forget(evidence: Evidence): void {
    this.#found.delete(nameOf(evidence));
  }

  /** A good proposal of whose turn it is. */
  proposal(wire: ProposalWire, blockHash: Hash): void {
    const place = placeOf(wire.height, wire.round);
    if (this.#proposals.has(place)) return;
    const [oldest] = this.#proposals.keys();
    if (oldest !== undefined && this.#proposals.size >= MAX_PROPOSALS)
      this.#proposals.delete(oldest);
    this.#proposals.set(place, { wire, blockHash, shownTo: new Set() });
  }

  /** Whether the signer has proposed something else in that round: then this one counts nothing. */
  contradicts(wire: ProposalWire, blockHash: Hash): boolean {
    const { height, round, signer, signature, validRound } = wire;
    const first = this.#proposals.get(placeOf(height, round));
    if (first === undefined || !equalBytes(first.wire.signer, signer)) return false;
    if (equalBytes(first.blockHash, blockHash) && first.wire.validRound === validRound)
      return false;
    if (this.#found.has(nameOf({ publicKey: signer, height }))) return true;
    const { chainId, signatures } = this.#needs;
    const bytes = proposalBytes(chainId, { height, round, validRound, blockHash });
    if (!signatures.verify(signer, bytes, signature)) return true;
    const said = [first, { wire, blockHash }].map((one) => ({
      ...{ blockHash: one.blockHash, validRound: one.wire.validRound },
      signature: one.wire.signature,
    }));
    this.#keep({ publicKey: signer, height, round, step: 'proposal' }, said);
    return true;
  }

  /**
   * A peer has voted for another block than the one that was proposed here: who proposes two may
   * show each of us one. It is shown the other, once.
   */
  vote(peer: PublicKey, { height, round, blockHash }: SignedVote): void {
    const proposed = this.#proposals.get(placeOf(height, round));
    if (proposed === undefined || blockHash.length === 0) return;
    if (equalBytes(proposed.blockHash, blockHash)) return;
    const name = toHex(peer);
    if (proposed.shownTo.has(name)) return;
    proposed.shownTo.add(name);
    this.#needs.links.send(peer, FRAMES.proposal, encode(proposalMessage, proposed.wire));
  }

  /** Two votes of one round and step. */
  votes(publicKey: PublicKey, votes: readonly [SignedVote, SignedVote]): void {
    const [{ height, round, step }] = votes;
    const said = votes.map(({ blockHash, signature }) => ({ blockHash, validRound: 0, signature }));
    const at = { publicKey, height, round } as const;
    this.#keep({ ...at, step: step === PREVOTE ? 'prevote' : 'precommit' }, said);
  }

  #keep(at: Omit<Evidence, 'first' | 'second'>, [first, second]: readonly Statement[]): void {
    const { counters, log, nameOf: peerName, ownKey } = this.#needs;
    const { publicKey, height, round, step } = at;
    counters.misbehaviour();
    const facts = { validator: peerName(toHex(publicKey)), height: `${height}`, round, step };
    log.error(facts, 'a validator signed twice');
    // Of the own key: node/keyUse.ts ends one of the two processes.
    if (first === undefined || second === undefined || equalBytes(publicKey, ownKey)) return;
    if (this.#found.size < MAX_FOUND) this.#found.set(nameOf(at), { ...at, first, second });
  }
}

const nameOf = ({ publicKey, height }: Pick<Evidence, 'publicKey' | 'height'>): string =>
  `${toHex(publicKey)}/${height}`;

// Frames of peers become inputs: bounded decode, then whether the machine wants it at all, then the
// signature (cheapest first, reliability D26). A frame of a wrong form says the peer is broken.
import { equalBytes } from '../../../core/src/bytes.js';
import { encode, type Field } from '../../../core/src/codec/codec.js';
import { decodeHeader, headerHash } from '../../../core/src/header.js';
import type { PublicKey } from '../../../core/src/ids.js';
import type { Hash } from '../../../core/src/hash.js';
import {
  type Certificate,
  checkCertificate,
  decodeCertificate,
  openBytes,
  PRECOMMIT,
  PREVOTE,
  proposalBytes,
  voteBytes,
  type VoteStep,
} from '../../../core/src/vote.js';
import type { CertificateKind, Input } from '../../../consensus/src/input.js';
import type { ConsensusMachine } from '../../../consensus/src/port.js';
import { isInChain } from '../../../state/src/tx/replay.js';
import type { Heralds } from '../beacon/heralds.js';
import type { BlockCache } from './blocks.js';
import type { Executor } from './executor.js';
import { type HeightContext, setAt } from './height.js';
import type { KeyUse } from './keyUse.js';
import type { Witness } from '../conduct/witness.js';
import { peerRef } from './outbound.js';
import type { Relay } from './relay.js';
import type { Mempool } from '../mempool/mempool.js';
import type { OtherChains } from '../health/otherChains.js';
import type { Counters, Links, NodeClock } from '../ports.js';
import type { SignatureMemory } from './signatures.js';
import type { BlockStore } from '../store/store.js';
import {
  beaconMessage,
  blockMessage,
  certificateMessage,
  FRAMES,
  getBlockMessage,
  getTxsMessage,
  openMessage,
  proposalMessage,
  type ProposalWire,
  pulseMessage,
  type PulseWire,
  readMessage,
  type StatusWire,
  statusMessage,
  txsMessage,
  voteMessage,
} from '../net/wire.js';

/** While an idle peer stays ahead, every so many of its pulses start a sync. */
const PULSES_PER_SYNC = 6;

export interface InboundNeeds {
  readonly chainId: Hash;
  readonly machine: ConsensusMachine;
  readonly context: () => HeightContext;
  readonly signatures: SignatureMemory;
  readonly blocks: BlockCache;
  readonly store: BlockStore;
  readonly executor: Pick<Executor, 'world'>;
  readonly mempool: Mempool;
  readonly links: Links;
  readonly clock: NodeClock;
  readonly counters: Pick<Counters, 'vote'>;
  readonly push: (input: Input) => void;
  readonly offerBlock: (bytes: Uint8Array) => void;
  readonly offerTxs: (txs: readonly Uint8Array[]) => void;
  readonly onStatus: (peer: PublicKey, status: StatusWire) => void;
  readonly onPulse: (peer: PublicKey, pulse: PulseWire) => void;
  /** Where signatures of this node's own key are looked for (consensus 8.3). */
  readonly keyUse: Pick<KeyUse, 'vote' | 'certificate'>;
  readonly heralds: Pick<Heralds, 'take'>;
  readonly relay: Pick<Relay, 'forward' | 'answerStatus'>;
  readonly ownKey: PublicKey;
  readonly otherChains: Pick<OtherChains, 'status' | 'chainOf'>;
  /** Where it is noticed that somebody says two things (consensus 6.2). */
  readonly witness: Pick<Witness, 'proposal' | 'contradicts' | 'vote'>;
}

export class Inbound {
  readonly #needs: InboundNeeds;
  /** Each peer's newest tip, and how many more pulses have repeated it. */
  readonly #pulses = new Map<string, { readonly tipHeight: bigint; readonly repeats: number }>();

  constructor(needs: InboundNeeds) {
    this.#needs = needs;
  }

  /** False where the frame is not of the agreed form: the caller drops the peer. */
  take(peer: PublicKey, frame: number, bytes: Uint8Array): boolean {
    // All that it says but its status, which may tell of the right chain now, is about another one.
    if (frame !== FRAMES.status && this.#needs.otherChains.chainOf(peer) !== undefined) return true;
    switch (frame) {
      case FRAMES.proposal:
        return this.#read(proposalMessage, bytes, (m) => this.#proposal(peer, m, bytes));
      case FRAMES.vote:
        return this.#read(voteMessage, bytes, (m) => this.#vote(peer, m, bytes));
      case FRAMES.certificate:
        return this.#read(certificateMessage, bytes, (m) =>
          this.#certificate(peer, m.kind, m.certificate),
        );
      case FRAMES.open:
        return this.#read(openMessage, bytes, (m) => this.#open(peer, m, bytes));
      case FRAMES.status:
        return this.#read(statusMessage, bytes, (m) => this.#status(peer, m));
      case FRAMES.pulse:
        return this.#read(pulseMessage, bytes, (m) => this.#pulse(peer, m));
      case FRAMES.beacon:
        return this.#read(beaconMessage, bytes, (m) => this.#needs.heralds.take(peer, m));
      case FRAMES.block:
        return this.#read(blockMessage, bytes, (m) => this.#needs.offerBlock(m.bytes));
      case FRAMES.getBlock:
        return this.#read(getBlockMessage, bytes, (m) => this.#giveBlock(peer, m.hash));
      case FRAMES.getTxs:
        return this.#read(getTxsMessage, bytes, (m) => this.#giveTxs(peer, m.ids));
      case FRAMES.txs:
        return this.#read(txsMessage, bytes, (m) => this.#needs.offerTxs(m.txs));
      default:
        return false;
    }
  }

  #read<T>(form: Field<T>, bytes: Uint8Array, then: (message: T) => void): boolean {
    const message = readMessage(form, bytes);
    if (message === undefined) return false;
    then(message);
    return true;
  }

  #proposal(peer: PublicKey, m: ProposalWire, bytes: Uint8Array): void {
    const { machine, signatures, chainId, clock, push, witness } = this.#needs;
    const head = decodeHeader(m.header);
    if (head === undefined || head.height !== m.height) return;
    const blockHash = headerHash(m.header);
    if (witness.contradicts(m, blockHash)) return;
    if (!machine.wants({ kind: 'proposal', height: m.height, round: m.round })) return;
    const proposer = machine.proposer(m.height, m.round);
    if (proposer !== undefined && !equalBytes(proposer, m.signer)) return;
    const { height, round, validRound } = m;
    const signed = proposalBytes(chainId, { height, round, validRound, blockHash });
    if (!signatures.verify(m.signer, signed, m.signature)) return;
    const proof = m.proofOfLock && this.#lockProof(m.proofOfLock, m, blockHash);
    if (m.proofOfLock !== undefined && proof === undefined) return;
    if (proposer !== undefined) witness.proposal(m, blockHash);
    const frame = FRAMES.proposal;
    this.#needs.relay.forward(peer, { signer: m.signer, frame, bytes, height, round, step: 0 });
    push({
      kind: 'proposal',
      height,
      round,
      validRound,
      header: {
        hash: blockHash,
        height: head.height,
        round: head.round,
        timeMs: head.time,
        proposer: head.proposer,
        parentHash: head.parentHash,
      },
      ...(proof === undefined ? {} : { proofOfLock: proof }),
      signer: m.signer,
      chainNowMs: clock.chainNowMs(),
    });
  }

  #lockProof(bytes: Uint8Array, m: ProposalWire, blockHash: Hash): Certificate | undefined {
    const proof = decodeCertificate(bytes);
    if (proof === undefined || proof.height !== m.height || proof.round + 1 !== m.validRound)
      return undefined;
    const right = proof.step === PREVOTE && equalBytes(proof.blockHash, blockHash);
    return right && this.#verified(proof) ? proof : undefined;
  }

  /** Whether each signature is good; whether they are enough is the machine's question. */
  #verified(c: Certificate): boolean {
    const { chainId, context, signatures } = this.#needs;
    const { height, round, blockHash } = c;
    const subject = { step: c.step as VoteStep, height, round, blockHash };
    const set = setAt(context(), height);
    const check = { chainId, set, subject, verify: signatures.verify, threshold: 1 };
    return checkCertificate(c, check) === undefined;
  }

  #vote(
    peer: PublicKey,
    m: (typeof voteMessage extends Field<infer T> ? T : never) & object,
    bytes: Uint8Array,
  ): void {
    const { machine, context, signatures, chainId, push, ownKey, keyUse } = this.#needs;
    if (m.step !== PREVOTE && m.step !== PRECOMMIT) return;
    const vote = { ...m, step: m.step as VoteStep };
    this.#needs.counters.vote(m.step === PREVOTE ? 'prevote' : 'precommit');
    const member = setAt(context(), m.height)[m.validatorIndex];
    if (member === undefined) return;
    const isOwn = equalBytes(member.publicKey, ownKey);
    if (!isOwn && !machine.wants({ kind: 'vote', ...vote })) return;
    if (!signatures.verify(member.publicKey, voteBytes(chainId, vote), m.signature)) return;
    if (isOwn) keyUse.vote(vote);
    this.#needs.witness.vote(peer, vote);
    const { height, round, step } = m;
    const signer = member.publicKey;
    this.#needs.relay.forward(peer, { signer, frame: FRAMES.vote, bytes, height, round, step });
    push({ kind: 'vote', vote, peer: peerRef(peer) });
  }

  #certificate(peer: PublicKey, kind: CertificateKind, bytes: Uint8Array): void {
    const { machine, push, keyUse } = this.#needs;
    const certificate = decodeCertificate(bytes);
    if (certificate === undefined) return;
    if (certificate.step !== (kind === 'commit' ? PRECOMMIT : PREVOTE)) return;
    keyUse.certificate(certificate);
    if (!machine.wants({ kind: 'certificate', certificateKind: kind, ...certificate })) return;
    if (!this.#verified(certificate)) return;
    push({ kind: 'certificate', certificateKind: kind, certificate, peer: peerRef(peer) });
  }

  #open(
    peer: PublicKey,
    m: (typeof openMessage extends Field<infer T> ? T : never) & object,
    bytes: Uint8Array,
  ): void {
    const { context, signatures, chainId, push } = this.#needs;
    const { height } = context();
    const member = setAt(context(), m.height)[m.validatorIndex];
    if (member === undefined || m.height < height || m.height > height + 1n) return;
    const signed = openBytes(chainId, m.height, m.ids);
    if (!signatures.verify(member.publicKey, signed, m.signature)) return;
    const { validatorIndex, ids } = m;
    const place = { height: m.height, round: 0, step: 0 };
    const signer = member.publicKey;
    this.#needs.relay.forward(peer, { signer, frame: FRAMES.open, bytes, ...place });
    push({ kind: 'open', height: m.height, validatorIndex, ids });
    this.#askForTxs(peer, ids);
  }

  /** What the opener waits for and this node lacks: whoever proposes has to have it. */
  #askForTxs(peer: PublicKey, named: readonly Hash[]): void {
    const { mempool, executor, links } = this.#needs;
    const world = executor.world();
    const ids = named.filter((id) => !mempool.has(id) && !isInChain(world, id));
    if (ids.length > 0) links.send(peer, FRAMES.getTxs, encode(getTxsMessage, { ids }));
  }

  #giveTxs(peer: PublicKey, ids: readonly Hash[]): void {
    const { mempool, links } = this.#needs;
    const txs = ids.flatMap((id) => mempool.get(id)?.bytes ?? []);
    if (txs.length > 0) links.send(peer, FRAMES.txs, encode(txsMessage, { txs }));
  }

  #status(peer: PublicKey, m: StatusWire): void {
    const { otherChains, onStatus, push } = this.#needs;
    const { tipHeight, height, round, step, lockRound } = m;
    const ref = peerRef(peer);
    // To catch up with another chain would never end, and its heights say nothing about what was
    // signed on this one.
    otherChains.status(peer, m, () => {
      onStatus(peer, m);
      this.#needs.relay.answerStatus(peer, m);
      push({ kind: 'status', peer: ref, tipHeight, height, round, step, lockRound });
    });
  }

  /** An idle peer sends no status, so a node that has missed one would wait for the next block. */
  #pulse(peer: PublicKey, pulse: PulseWire): void {
    const { onPulse, context, push } = this.#needs;
    onPulse(peer, pulse);
    const [ref, { tipHeight }] = [peerRef(peer), pulse];
    const last = this.#pulses.get(ref);
    const repeats = last?.tipHeight === tipHeight ? last.repeats + 1 : 0;
    this.#pulses.set(ref, { tipHeight, repeats });
    if (repeats % PULSES_PER_SYNC !== 1 || tipHeight < context().height) return;
    const height = tipHeight + 1n;
    push({ kind: 'status', peer: ref, tipHeight, height, round: 0, step: 'idle', lockRound: 0 });
  }

  #giveBlock(peer: PublicKey, hash: Hash): void {
    const { blocks, store, links } = this.#needs;
    const height = store.heightOf(hash);
    // A peer that lacks an archived block gets it by sync, which unpacks it in slices.
    const isAtHand = height !== undefined && height >= store.archive.end;
    const bytes = blocks.get(hash)?.bytes ?? (isAtHand ? store.block(height) : undefined);
    if (bytes !== undefined) links.send(peer, FRAMES.block, encode(blockMessage, { bytes }));
  }
}

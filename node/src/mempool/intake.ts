// The way of a transaction into the mempool: size, decode, known, rules on the final state, room,
// then the signature, in batches that let the event loop turn. Those of clients are journaled and
// gossiped; those of peers are not passed on by hand (gossip does that).
import { keyText } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import {
  MAX_GOSSIP_BATCH,
  MAX_GOSSIP_BYTES,
  MEMPOOL_MAX_BYTES,
  MEMPOOL_MAX_TXS,
} from '../../../core/src/limits.js';
import { SHARING_BODIES } from '../../../core/src/sharing.js';
import { Slab } from '../../../core/src/slab.js';
import { decodeTx, overBytes, type Tx } from '../../../core/src/tx.js';
import { notOffered, payeeOf, strayCorrection } from '../../../state/src/tx/offered.js';
import { type Admission, admissionRefusal } from '../../../state/src/kinds.js';
import { isInChain } from '../../../state/src/tx/replay.js';
import { ACCOUNTS } from '../../../state/src/schema.js';
import type { World } from '../../../state/src/world.js';
import { KeyProofs } from '../beacon/proofs.js';
import type { Verifier, VerifyItem } from '../crypto/verifier.js';
import type { Executor } from '../engine/executor.js';
import { Journal } from './journal.js';
import { isCarried, type Mempool, takeFirst } from './mempool.js';
import type { Counters, Links, NodeClock } from '../ports.js';
import { hasOldSignature, otherKeyOf, type Signed } from './replacedKeys.js';
import type { SignatureMemory } from '../engine/signatures.js';
import type { BlockStore } from '../store/store.js';
import type { SubmitResult } from '../../../rpc/src/methods/view.js';
import { attributeTo } from '../../../state/src/containment/fault.js';
import { FRAMES, txsMessage } from '../net/wire.js';
import type { FaultLog } from '../faults/faultLog.js';

export interface IntakeNeeds {
  readonly executor: Executor;
  readonly mempool: Mempool;
  readonly verifier: Verifier;
  readonly links: Links;
  readonly store: BlockStore;
  readonly clock: NodeClock;
  readonly beacons: Pick<SignatureMemory<Uint8Array>, 'verify'>;
  readonly counters: Counters;
  readonly faults: Pick<FaultLog, 'contain'>;
  /** Chain ms by which a window may begin ahead of the own clock. */
  readonly driftMs: bigint;
  readonly onAdded: () => void;
  /** A chain of one node: there is nobody to hand a transaction to. */
  readonly isAlone: () => boolean;
}

interface Offer {
  readonly bytes: Uint8Array;
  /** Given for those of clients. */
  readonly answer: ((result: SubmitResult) => void) | undefined;
}

interface Candidate extends Offer, Signed {
  /** The signatures of others that its rule asked for, such as a quote's or a certificate's. */
  readonly carried: readonly VerifyItem[];
}

type Passed = 'accepted' | 'unknown';

/** Offers taken in one turn of the event loop. */
const SLICE = 128;
/** Pending transactions given to a peer that connects. */
const MAX_GREETING = 2000;
/** Transactions of about this many bytes share their memory while they wait. */
const SLAB_BYTES = 4096;

export class Intake {
  readonly #needs: IntakeNeeds;
  readonly #slab = new Slab(SLAB_BYTES);
  readonly #keyProofs: KeyProofs;
  #waiting: Offer[] = [];
  #waitingBytes = 0;
  #busy = false;
  #stopped = false;
  /** The run under way. */
  #run: Promise<void> = Promise.resolve();
  readonly #journal: Journal;
  /** Those on their way to the journal and the peers, by id; the next slice does not wait. */
  readonly #passing = new Map<string, Promise<Passed>>();

  constructor(needs: IntakeNeeds) {
    this.#needs = needs;
    this.#journal = new Journal(
      // Without peers, no other copy would survive a power cut.
      { journalTxs: (entries) => needs.store.journalTxs(entries, needs.isAlone()) },
      ({ id }) => needs.mempool.has(id as Hash),
    );
    this.#keyProofs = new KeyProofs(() => needs.executor.at.parent.height);
  }

  /** Transactions are being checked, journaled or sent to peers. */
  get isBusy(): boolean {
    return this.#busy || this.#passing.size > 0;
  }

  submit(bytes: Uint8Array): Promise<SubmitResult> {
    return new Promise((answer) => this.#offer({ bytes, answer }));
  }

  /** From peers: nobody waits for an answer. */
  offer(batch: readonly Uint8Array[]): void {
    for (const bytes of batch) this.#offer({ bytes, answer: undefined });
  }

  /**
   * A peer that has just connected is offered what waits here: it missed what was spread before.
   */
  greet(peer: PublicKey): void {
    const { mempool, links } = this.#needs;
    const waiting = [...takeFirst(mempool.candidates(), MAX_GREETING)];
    for (const batch of batchesOf(waiting)) {
      const txs = batch.map(({ bytes }) => bytes);
      links.send(peer, FRAMES.txs, encode(txsMessage, { txs }));
    }
  }

  /**
   * Takes nothing more. Resolves when what is under way is done: it needs the threads that verify,
   * the links and the store, which close after it.
   */
  async stop(): Promise<void> {
    this.#stopped = true;
    for (const offer of this.#waiting.splice(0)) turnAway(offer, 'NOT_READY');
    await this.#run;
    await Promise.all(this.#passing.values());
  }

  #offer(offer: Offer): void {
    if (this.#stopped) return turnAway(offer, 'NOT_READY');
    // As much may wait here as a mempool holds: all homes may bid within a few seconds.
    const count = this.#waiting.length + this.#passing.size;
    if (count >= MEMPOOL_MAX_TXS || this.#waitingBytes >= MEMPOOL_MAX_BYTES)
      return turnAway(offer, 'MEMPOOL_FULL');
    this.#waiting.push(offer);
    this.#waitingBytes += offer.bytes.length;
    if (this.#busy) return;
    this.#busy = true;
    this.#run = this.#drain();
  }

  async #drain(): Promise<void> {
    try {
      while (this.#waiting.length > 0) {
        await new Promise((resolve) => setImmediate(resolve));
        await this.#takeSlice(this.#waiting.splice(0, SLICE));
      }
    } finally {
      this.#busy = false;
    }
  }

  async #takeSlice(slice: readonly Offer[]): Promise<void> {
    const candidates: Candidate[] = [];
    const world = this.#needs.executor.world();
    const admission = { world, isScreening: true, ...this.#times() };
    for (const offer of slice) {
      this.#waitingBytes -= offer.bytes.length;
      const candidate = this.#screen(offer, admission);
      if (candidate !== undefined) candidates.push(candidate);
    }
    if (candidates.length === 0) return;
    const { parent } = this.#needs.executor.at;
    const verified = await this.#verified(candidates);
    const hasTipMoved = parent !== this.#needs.executor.at.parent;
    const good: Candidate[] = [];
    for (const candidate of verified) {
      const { tx, answer } = candidate;
      // In a block that became final meanwhile: here it would wait until its window ends.
      if (hasTipMoved && isInChain(world, tx.id)) answer?.({ id: tx.id, status: 'accepted' });
      else if (hasTipMoved && hasOldSignature(this.#needs.executor.world(), candidate))
        this.#refuse(candidate, 'BAD_SIGNATURE', tx);
      else if (this.#isProven(candidate, world)) good.push(candidate);
    }
    const nowMs = this.#needs.clock.monotonicMs();
    for (const { tx, key, answer } of good) {
      this.#needs.mempool.add(tx, key, nowMs);
      this.#needs.counters.accepted(answer === undefined ? 'peer' : 'client');
    }
    if (good.length > 0) this.#needs.onAdded();
    const own = good.filter((candidate) => candidate.answer !== undefined);
    if (own.length === 0) return;
    const passing = this.#passOn(own);
    for (const { tx } of own) this.#passing.set(keyText(tx.id), passing);
  }

  /** Those whose signatures are good. The sender's comes first, since a certificate has many. */
  async #verified(candidates: readonly Candidate[]): Promise<readonly Candidate[]> {
    const { mempool } = this.#needs;
    const signed = await this.#dropForged(candidates, ({ tx, key }) =>
      mempool.isVerified(key, tx) ? [] : [createVerifyItem(key, tx)],
    );
    // A tried block may have shown the sender's signature to be good, and failed at one of these.
    return this.#dropForged(signed, ({ carried }) => carried);
  }

  async #dropForged(
    candidates: readonly Candidate[],
    listSignatures: (candidate: Candidate) => readonly VerifyItem[],
  ): Promise<readonly Candidate[]> {
    const { verifier, clock, counters } = this.#needs;
    const signatures: VerifyItem[] = [];
    const signers: Candidate[] = [];
    for (const candidate of candidates) {
      signatures.push(...listSignatures(candidate));
      while (signers.length < signatures.length) signers.push(candidate);
    }
    if (signatures.length === 0) return candidates;
    const startedMs = clock.monotonicMs();
    const verdicts = await verifier.verifyBatch(signatures);
    counters.took('verify', clock.monotonicMs() - startedMs);
    const bad = new Set(signers.filter((_, i) => verdicts[i] !== true));
    for (const candidate of bad) this.#refuse(candidate, 'BAD_SIGNATURE', candidate.tx);
    return bad.size === 0 ? candidates : candidates.filter((candidate) => !bad.has(candidate));
  }

  /** The costly checks, after the signature: proofs of beacon keys, commitments, and searches. */
  #isProven(candidate: Candidate, world: World): boolean {
    const { beacons } = this.#needs;
    const { tx } = candidate;
    const check = (): ErrorCode | undefined =>
      this.#judge(tx, () =>
        admissionRefusal({ ...this.#times(), world, verifyBeacon: beacons.verify }, tx),
      );
    const isCostly = tx.kind in SHARING_BODIES || tx.kind === 'forget';
    const refusal = isCostly ? check() : this.#keyProofs.refusal(tx, check);
    if (refusal !== undefined) this.#refuse(candidate, refusal, tx);
    return refusal === undefined;
  }

  /** A rule that hits a bug refuses the transaction (consensus 5b.9). */
  #judge(tx: Tx, check: () => ErrorCode | undefined): ErrorCode | undefined {
    return this.#needs.faults.contain<ErrorCode | undefined>(
      'transaction',
      'EXECUTION_FAULT',
      () => {
        try {
          return check();
        } catch (cause) {
          throw attributeTo({ kind: 'tx', tx }, cause);
        }
      },
    );
  }

  #times(): Pick<Admission, 'chain' | 'nowMs' | 'tipMs' | 'driftMs'> {
    const { executor, clock, driftMs } = this.#needs;
    const { chain, parent } = executor.at;
    return { chain, nowMs: clock.chainNowMs(), tipMs: parent.timeMs, driftMs };
  }

  /** Everything but the signature; undefined where it goes no further. */
  #screen(offer: Offer, admission: Admission): Candidate | undefined {
    const { mempool } = this.#needs;
    const { chain, world } = admission;
    if (offer.bytes.length > chain.consensus.maxTxBytes)
      return this.#refuse(offer, 'TOO_LARGE', undefined);
    // Its own bytes: those of the message, or of a block that came first, are many transactions.
    const bytes = this.#slab.copy(offer.bytes);
    const known = mempool.known(bytes);
    const tx = known === undefined ? decodeTx(chain.chainId, bytes) : overBytes(known, bytes);
    if (tx === undefined) return this.#refuse(offer, 'BAD_ENCODING', undefined);
    if (mempool.has(tx.id)) {
      // Sent again: it is told what the first was, and no sooner.
      const passing = this.#passing.get(keyText(tx.id)) ?? Promise.resolve<Passed>('accepted');
      void passing.then((status) => offer.answer?.({ id: tx.id, status }));
      return undefined;
    }
    const carried: VerifyItem[] = [];
    const noteCarried = (publicKey: PublicKey, signed: Tx): boolean => {
      if (isCarried(signed)) carried.push(createVerifyItem(publicKey, signed));
      return true;
    };
    const refusal = this.#judge(
      tx,
      () =>
        (offer.answer && withdrawn(world, tx)) ??
        admissionRefusal(admission, tx, noteCarried) ??
        (offer.answer && strayCorrection(world, tx)) ??
        mempool.refusal(tx),
    );
    if (refusal !== undefined) return this.#refuse(offer, refusal, tx);
    const key = world.get(ACCOUNTS, tx.sender)?.publicKey;
    if (key === undefined) return this.#refuse(offer, 'UNKNOWN_SENDER', tx);
    return { bytes, answer: offer.answer, tx, key, otherKey: otherKeyOf(world, tx), carried };
  }

  #refuse(offer: Offer, code: ErrorCode, tx: Tx | undefined): undefined {
    this.#needs.counters.refused(code);
    // One that is in the chain already keeps its place there.
    if (offer.answer !== undefined && tx !== undefined && code !== 'DUPLICATE_TX')
      this.#needs.mempool.refuse(tx.id, code);
    offer.answer?.({ id: tx?.id, status: 'rejected', code });
    return undefined;
  }

  /** Peers need not wait for the disk; "accepted" waits for both. */
  async #passOn(own: readonly Candidate[]): Promise<Passed> {
    const done = await Promise.all([
      this.#journal.keep(own.map(({ tx }) => tx)),
      this.#spread(own),
    ]);
    const status = done.every(Boolean) ? 'accepted' : 'unknown';
    for (const { answer, tx } of own) {
      this.#passing.delete(keyText(tx.id));
      answer?.({ id: tx.id, status });
    }
    return status;
  }

  /** Whether somebody else has them, where there is anybody. */
  async #spread(own: readonly Candidate[]): Promise<boolean> {
    let reached = 0;
    for (const batch of batchesOf(own)) {
      const txs = batch.map(({ bytes }) => bytes);
      reached = Math.max(reached, await this.#needs.links.publish(encode(txsMessage, { txs })));
    }
    return reached > 0 || this.#needs.isAlone();
  }
}

const createVerifyItem = (publicKey: PublicKey, { signedBytes, signature }: Tx): VerifyItem => ({
  publicKey,
  message: signedBytes,
  signature,
});

/** Refused before anybody looked at it. */
function turnAway(offer: Offer, code: ErrorCode): void {
  offer.answer?.({ id: undefined, status: 'rejected', code });
}

function withdrawn(world: World, tx: Tx): ErrorCode | undefined {
  const payee = payeeOf(tx);
  return notOffered(tx, payee && world.get(ACCOUNTS, payee)?.role);
}

/** Batches that fit a gossip message. */
function* batchesOf<T extends { readonly bytes: Uint8Array }>(
  own: readonly T[],
): Iterable<readonly T[]> {
  let batch: T[] = [];
  let bytes = 0;
  for (const candidate of own) {
    const size = candidate.bytes.length + 8;
    if (batch.length === MAX_GOSSIP_BATCH || bytes + size > MAX_GOSSIP_BYTES - 1024) {
      yield batch;
      batch = [];
      bytes = 0;
    }
    batch.push(candidate);
    bytes += size;
  }
  if (batch.length > 0) yield batch;
}

// One queue of inputs; the effects of each executed strictly in order, each to its end before the
// next. No rules here: what to do is the machine's, how a block is checked is
// validate.ts, how a message is signed and sent is outbound.ts.
//
// The order keeps a node from contradicting itself after a power cut. The machine asks for a lock
// to be written and then for the precommit that it protects; if the vote could leave first, a node
// that restarts would not know its lock and might vote for another block. The answer to an effect
// is an input like any other: it goes to the end of the queue.
import { setImmediate as pause } from 'node:timers/promises';
import { assert, present, unreachable } from '../../../core/src/assert.js';
import { type Block, decodeBlock, fitsHeader } from '../../../core/src/block.js';
import { type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { MAX_TXS_PER_BLOCK } from '../../../core/src/limits.js';
import { weighTxs } from '../../../state/src/txWeight.js';
import type { Hash } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import type {
  Alarm,
  Decide,
  Effect,
  Equivocation,
  Schedule,
} from '../../../consensus/src/effect.js';
import type { Input, SignedVote, StartHeight, Verdict } from '../../../consensus/src/input.js';
import type { ConsensusMachine } from '../../../consensus/src/port.js';
import { stampOf } from '../../../state/src/boundary/stamp.js';
import type { Heralds } from '../beacon/heralds.js';
import type { BlockCache } from './blocks.js';
import type { ClockGuard } from '../clockGuard/guard.js';
import { HeldEffects } from './heldEffects.js';
import type { Committer } from './commit.js';
import type { Inclusion } from '../conduct/inclusion.js';
import type { Executor } from './executor.js';
import { BlockFetch } from './fetch.js';
import { type HeightContext, nextHeight, placeOf, timingOf } from './height.js';
import { type Mempool, takeFirst } from '../mempool/mempool.js';
import { NamedTimers } from './namedTimers.js';
import { type Outbound, summaryOf } from './outbound.js';
import { Pace } from './pace.js';
import type { Counters, Log, NodeClock, Stop, Timers } from '../ports.js';
import { OtherRules } from '../upgrades/otherRules.js';
import { type CertifiedBlock, checkSynced, type SyncedBlocks } from './synced.js';
import { validateBlock } from './validate.js';
import type { SignatureMemory } from './signatures.js';
import { createOwnFault, type FaultLog } from '../faults/faultLog.js';
import type { RefusedBlock } from '../faults/refusedBlock.js';

export interface LoopNeeds {
  readonly machine: ConsensusMachine;
  readonly executor: Executor;
  readonly blocks: BlockCache;
  readonly mempool: Mempool;
  readonly committer: Committer;
  readonly outbound: Outbound;
  readonly inclusion: Inclusion;
  readonly faults: FaultLog;
  readonly refused: Pick<RefusedBlock, 'record'>;
  readonly signatures: SignatureMemory;
  readonly heralds: Pick<Heralds, 'opened' | 'next' | 'believe'>;
  readonly clock: NodeClock;
  readonly clockGuard: Pick<ClockGuard, 'holdsHeight' | 'whenOver' | 'defers'>;
  readonly timers: Timers;
  readonly rate: number;
  readonly log: Log;
  readonly counters: Counters;
  readonly stop: Stop;
  /** Others are ahead: fetch blocks up to a height. */
  readonly requestSync: (height: bigint, peer: string | undefined) => void;
  /** The tip moved: reasons to open the next height are looked for again. */
  readonly onHeight: () => void;
  /** A validator signed two votes for one round and step. */
  readonly onTwoVotes: (publicKey: PublicKey, votes: readonly [SignedVote, SignedVote]) => void;
  /** A block by other rules than those that hold here. */
  readonly onOtherRules: (block: Block) => void;
}

/** Transactions that a build may try in vain: they must not keep the others out. */
const MAX_FAILING = 1000;

export class Loop {
  readonly #needs: LoopNeeds;
  readonly #queue: (Input | SyncedBlocks | { readonly kind: 'released' })[] = [];
  readonly #timers: NamedTimers;
  #running = false;
  #stopped = false;
  /** The run under way; it never rejects. */
  #run: Promise<void> = Promise.resolve();
  #decidedAtMs = 0;
  /** When the first proposal of the height was here. */
  #proposedAtMs: number | undefined;
  #context: HeightContext;
  #isOpen = false;
  /** Decided, but its bytes are not at hand. */
  #undelivered: Decide | undefined;
  #alarm: Alarm | undefined;
  readonly #otherRules = new OtherRules();
  readonly #pace = new Pace();
  readonly #fetch: BlockFetch;
  readonly #held: HeldEffects;
  #hasBegun = false;
  inputCount = 0;

  constructor(needs: LoopNeeds) {
    this.#needs = needs;
    this.#context = nextHeight(needs.executor.at);
    this.#decidedAtMs = needs.clock.monotonicMs();
    this.#held = new HeldEffects(needs.clockGuard, () => {
      this.#queue.push({ kind: 'released' });
      this.#kick();
    });
    const { timers, blocks, outbound } = needs;
    this.#timers = new NamedTimers(timers);
    this.#fetch = new BlockFetch({
      timers,
      has: (hash) => blocks.get(hash) !== undefined,
      ask: (hash, peers) => outbound.askForBlock(hash, peers),
      isArriving: () => outbound.isBlockArriving(),
    });
  }

  /** Set, proposers and draw of the height under way. */
  get context(): HeightContext {
    return this.#context;
  }

  /** Why nothing is signed at the height under way. */
  get alarm(): Alarm | undefined {
    return this.#alarm?.height === this.#context.height ? this.#alarm : undefined;
  }

  get isIdle(): boolean {
    return this.#hasBegun && !this.#running;
  }

  push(input: Input | SyncedBlocks): void {
    if (this.#stopped) return;
    this.inputCount++;
    this.#queue.push(input);
    this.#kick();
  }

  /** Resolves when the effect under way has ended: only then may the store be closed. */
  stop(): Promise<void> {
    this.#stopped = true;
    this.#queue.length = 0;
    this.#cancelTimers();
    return this.#run;
  }

  #cancelTimers(): void {
    this.#timers.cancelAll();
    this.#fetch.forget();
  }

  async #work(): Promise<void> {
    try {
      for (let input = this.#queue.shift(); input !== undefined; input = this.#queue.shift()) {
        if (input.kind === 'released') {
          await this.#perform(this.#held.takeAll());
          continue;
        }
        if (input.kind === 'proposal') {
          this.#proposedAtMs ??= this.#needs.clock.monotonicMs();
          this.#needs.inclusion.proposed(input.header.hash);
        }
        const judged = this.#otherRules.heed(input, this.#context.set.length);
        if (judged !== undefined) this.#execute(judged);
        if (input.kind === 'synced') await this.#takeSynced(input);
        else await this.#perform(this.#needs.machine.handle(input));
        this.#lookIfOpen();
      }
    } catch (cause) {
      void this.stop();
      this.#needs.stop(cause instanceof ProtocolError ? cause : createOwnFault(cause));
    } finally {
      this.#running = false;
    }
  }

  /** The first time that a height is seen open, its herald may have to tell its value. */
  #lookIfOpen(): void {
    if (this.#isOpen || this.#needs.machine.snapshot().step === 'idle') return;
    this.#isOpen = true;
    this.#needs.heralds.opened();
  }

  /** Begins the height after the tip, once what waits is handled. For a start. */
  startHeight(): void {
    this.#hasBegun = true;
    this.push(this.#nextHeight());
  }

  #nextHeight(): StartHeight {
    const { executor, clock, outbound, rate } = this.#needs;
    this.#context = nextHeight(executor.at);
    this.#isOpen = false;
    const { height, set, proposers, draw, inclusionRounds } = this.#context;
    const { hash, timeMs } = executor.at.parent;
    const key = outbound.publicKey;
    const index = placeOf(set, key);
    const own = outbound.maySign(height)
      ? { own: { key, ...(index === undefined ? {} : { index }) } }
      : {};
    return {
      kind: 'startHeight',
      height,
      set,
      ...own,
      proposers,
      draw,
      inclusionRounds,
      timing: timingOf(executor.at, rate, clock.stepped !== undefined || this.#pace.hasBacklog),
      parent: { hash, timeMs },
      sinceDecisionMs: clock.monotonicMs() - this.#decidedAtMs,
    };
  }

  async #perform(effects: readonly Effect[]): Promise<void> {
    for (const effect of effects) {
      if (this.#stopped) return;
      const pending = this.#held.keep(effect) ? undefined : this.#one(effect);
      if (pending !== undefined) await pending;
    }
  }

  #one(effect: Effect): Promise<void> | undefined {
    const { outbound, blocks, committer, log, counters } = this.#needs;
    switch (effect.kind) {
      case 'signProposal':
        return this.#feed(outbound.proposal(effect));
      case 'signVote':
        return this.#feed(outbound.vote(effect));
      case 'signOpen':
        return this.#feed(outbound.open(effect));
      case 'persistLock':
        return void outbound.lock(effect.lock, present(blocks.get(effect.lock.blockHash), 'lock'));
      case 'build':
        return this.#build(effect.height, effect.round);
      case 'execute':
        return this.#execute(effect.blockHash);
      case 'fetchBlock':
        return void this.#fetch.seek(effect.blockHash);
      case 'publishCertificate':
        return void outbound.certificate(effect.certificateKind, effect.certificate);
      case 'schedule':
        return this.#schedule(effect);
      case 'decide':
        return this.#decide(effect);
      case 'confirmed':
        return committer.confirmed(effect.certificate);
      case 'requestSync':
        return void this.#needs.requestSync(effect.height, effect.peer);
      case 'resend':
        return void outbound.resend(effect);
      case 'noteRefusal':
        counters.nilVote(effect.code);
        return void log.info(
          { ...effect, blockHash: undefined },
          'voted for no block (nil) in this round',
        );
      case 'equivocation':
        return void this.#tellOfTwo(effect);
      case 'alarm':
        return void this.#raiseAlarm(effect);
      default:
        return unreachable(effect);
    }
  }

  #raiseAlarm(alarm: Alarm): void {
    const { executor, counters, log } = this.#needs;
    // A final block that hits a bug here is no fault of those who signed it (consensus 5b.8).
    for (const { blockHash } of alarm.what === 'certifiedInvalid' ? alarm.certificates : []) {
      const fault = executor.findFault(blockHash as Hash);
      if (fault !== undefined) throw fault;
    }
    this.#alarm = alarm;
    if (alarm.what === 'certifiedInvalid') this.#needs.refused.record();
    counters.misbehaviour();
    log.error({ what: alarm.what, height: `${alarm.height}` }, 'safety alarm');
  }

  #tellOfTwo({ first, second }: Equivocation): void {
    const signer = this.#context.set[first.validatorIndex];
    if (signer !== undefined) this.#needs.onTwoVotes(signer.publicKey, [first, second]);
  }

  #feed(input: Input | undefined): undefined {
    if (input !== undefined) this.#queue.push(input);
    return undefined;
  }

  #build(height: bigint, round: number): undefined {
    const { executor, mempool, clock, committer, outbound, blocks, rate, heralds } = this.#needs;
    const { chain, parent } = executor.at;
    if (height !== parent.height + 1n || executor.isOver) return undefined;
    const graceMs = BigInt(chain.consensus.proposeTimeoutMs * rate);
    const stamp = { chain, parentMs: parent.timeMs, nowMs: clock.chainNowMs(), graceMs };
    // A reveal that waits behind more than any block holds cannot be saved by an earlier time.
    const pending = takeFirst(mempool.candidates(), MAX_TXS_PER_BLOCK);
    const timeMs = stampOf({ pending, ...stamp });
    const startedMs = clock.monotonicMs();
    const wish = {
      round,
      timeMs,
      proposer: outbound.publicKey,
      parentCertificate: committer.tipCertificate,
      candidates: takeFirst(mempool.candidates(), this.#pace.limit + MAX_FAILING),
      maxTxs: this.#pace.limit,
      heraldValue: heralds.next,
    };
    const { faults } = this.#needs;
    // Without a block the round times out, and a proposer with a fixed program may succeed.
    const built = faults.contain('block', undefined, () => executor.build(wish));
    if (built === undefined) return undefined;
    const { block, refused } = built;
    for (const fault of built.faults)
      faults.report(fault.unit.kind === 'tx' ? 'transaction' : 'step', fault);
    const tookMs = clock.monotonicMs() - startedMs;
    this.#needs.counters.took('build', tookMs);
    const weight = weighTxs(executor.at, executor.outcomeOf(block.hash)?.txs ?? []);
    this.#pace.built(height, weight, tookMs > chain.consensus.proposeTimeoutMs / 4);
    for (const { tx, code } of refused) mempool.failed(tx.id, code);
    blocks.put(block);
    return this.#feed({ kind: 'built', height, round, header: summaryOf(block) });
  }

  #execute(hash: Hash): undefined {
    const { blocks, log, faults } = this.#needs;
    blocks.want(hash);
    const block = blocks.get(hash);
    if (block === undefined) return void this.#fetch.expect(hash);
    const verdict = this.#validate(block, this.#otherRules.isBacked(hash));
    // No word on it: who finds a final block invalid signs nothing more at its height.
    if (!verdict.valid && verdict.code === 'UNKNOWN_VERSION') {
      this.#otherRules.wait(hash);
      return void this.#needs.onOtherRules(block);
    }
    blocks.done(hash);
    const { height } = block.head;
    const input = { kind: 'verdict', height, blockHash: hash } as const;
    if (verdict.valid) return this.#feed({ valid: true, ...input, ...this.#findObjections(block) });
    const { code, detail, fault } = verdict;
    if (fault === undefined) log.warn({ height: `${height}`, code, detail }, 'rejected a block');
    else faults.report('block', fault);
    return this.#feed({ ...input, valid: false, code });
  }

  /** Reasons not to prevote a valid block while it is fresh. */
  #findObjections(block: Block): Pick<Verdict, 'leavesOut' | 'parksNeedlessly'> {
    const { executor, inclusion, faults } = this.#needs;
    for (const { fault } of executor.outcomeOf(block.hash)?.parked ?? [])
      if (fault !== undefined && !equalBytes(block.head.proposer, this.#needs.outbound.publicKey))
        faults.report('step', fault);
    const needless = executor.findNeedlessParking(block.hash);
    if (needless !== undefined && this.#votes()) faults.object(needless);
    const leavesOut =
      this.#isGuard(block) && faults.contain('duty', false, () => inclusion.isLacking(block.hash));
    return { ...(leavesOut && { leavesOut }), ...(needless && { parksNeedlessly: true }) };
  }

  /** Whether this node would object to what a proposal of that round leaves out. */
  #isGuard({ head }: Block): boolean {
    return head.round < this.#context.inclusionRounds && this.#votes();
  }

  #votes(): boolean {
    return placeOf(this.#context.set, this.#needs.outbound.publicKey) !== undefined;
  }

  /** An upgrade was approved: blocks that had to wait for it are judged. */
  rulesChanged(): void {
    for (const hash of this.#otherRules.takeAll()) this.#execute(hash);
    this.#kick();
  }

  /** `isBacked`: a quorum has voted for it. */
  #validate(block: Block, isBacked = false): ReturnType<typeof validateBlock> {
    const { executor, signatures, clock, counters } = this.#needs;
    const startedMs = clock.monotonicMs();
    const validation = { executor, context: this.#context, verify: signatures.verify, isBacked };
    const verdict = validateBlock(validation, block);
    counters.took('execute', clock.monotonicMs() - startedMs);
    return verdict;
  }

  /** Throws where the block hits a bug: this node cannot follow the chain (consensus 5b.8). */
  #validateFinal(block: Block): ReturnType<typeof validateBlock> {
    const verdict = this.#validate(block, true);
    if (!verdict.valid && verdict.fault !== undefined) throw verdict.fault;
    return verdict;
  }

  /** Bytes of a block arrived. */
  offerBlock(bytes: Uint8Array): void {
    const { blocks, executor } = this.#needs;
    const block = decodeBlock(bytes);
    const next = executor.at.parent.height + 1n;
    if (block === undefined || block.head.height < next || block.head.height > next + 1n) return;
    if (!fitsHeader(block)) return;
    blocks.put(block);
    const late = this.#undelivered;
    if (late !== undefined && equalBytes(late.blockHash, block.hash)) {
      const { certificate } = late;
      this.push({ kind: 'synced', blocks: [{ block, certificate }], done: () => undefined });
      return;
    }
    if (!blocks.isWanted(block.hash)) return;
    this.#execute(block.hash);
    this.#kick();
  }

  #kick(): void {
    if (this.#running || this.#stopped || this.#queue.length === 0) return;
    this.#running = true;
    this.#run = this.#work();
  }

  #schedule(effect: Schedule): undefined {
    const { timer, height, round, afterMs } = effect;
    const fire = (): void => this.push({ kind: 'timeout', timer, height, round });
    this.#timers.set(`${timer}/${height}/${round}`, afterMs, fire);
    return undefined;
  }

  /** The block was executed here; if its bytes were crowded out since, they are asked for again. */
  async #decide(effect: Decide): Promise<void> {
    const { blocks, executor } = this.#needs;
    const block = blocks.get(effect.blockHash) ?? executor.outcomeOf(effect.blockHash)?.block;
    if (block !== undefined && this.#needs.clockGuard.defers(block.head)) return;
    if (block !== undefined) {
      await this.#makeFinal({ block, certificate: effect.certificate });
      return this.#moveOn();
    }
    this.#needs.log.warn({ height: `${effect.height}` }, 'downloading the final block again');
    this.#undelivered = effect;
    this.#fetch.seek(effect.blockHash);
  }

  async #makeFinal({ block, certificate }: CertifiedBlock, mayDefer = false): Promise<void> {
    const { executor, committer, blocks, clock, signatures } = this.#needs;
    if (executor.outcomeOf(block.hash) === undefined)
      assert(this.#validateFinal(block).valid, 'a final block is valid here');
    // Intervals count from the decision, not from the end of its write.
    this.#decidedAtMs = clock.monotonicMs();
    if (this.#proposedAtMs !== undefined)
      this.#needs.counters.took('finality', this.#decidedAtMs - this.#proposedAtMs);
    this.#proposedAtMs = undefined;
    this.#needs.faults.clearHeight();
    await committer.commit(block, certificate, mayDefer);
    this.#undelivered = undefined;
    this.#pace.decided(block.head.height, certificate.round);
    blocks.forgetUpTo(block.head.height);
    signatures.forget();
    this.#otherRules.clear();
    this.#held.takeAll();
    this.#cancelTimers();
  }

  #moveOn(): void {
    if (this.#stopped) return;
    this.#needs.committer.expire();
    // Before all that waits: after a sync the machine still stands at the height that is over, and
    // could decide it again.
    this.#queue.unshift(this.#nextHeight());
    this.#needs.onHeight();
    this.#needs.inclusion.newHeight(this.#votes());
  }

  async #takeSynced({ blocks, done }: SyncedBlocks): Promise<void> {
    const { executor, committer } = this.#needs;
    const before = executor.at.parent.height;
    let refusal: ErrorCode | undefined;
    for (const synced of blocks) {
      if (synced.block.head.height <= executor.at.parent.height) continue;
      const validate = () => this.#validateFinal(synced.block);
      refusal = checkSynced(synced, this.#context, { validate, ...this.#needs });
      if (refusal !== undefined) break;
      const hasMore = synced !== blocks.at(-1);
      await this.#makeFinal(synced, hasMore);
      if (!hasMore || this.#stopped) break;
      this.#context = nextHeight(executor.at);
      await pause();
    }
    if (blocks.length > 1) await committer.flush();
    if (executor.at.parent.height > before) this.#moveOn();
    done(refusal);
  }
}

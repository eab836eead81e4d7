// A simulated node around the consensus machine that ships: what node/src/engine/loop.ts and
// inbound.ts do, with time in place of execution and disk. It never fails or lies;
// tools/sim/src/process has the node that does, with disks and checkers that a thousand of them
// cannot afford.
import { present, unreachable } from '../../../../core/src/assert.js';
import { equalBytes, keyText } from '../../../../core/src/bytes.js';
import type { Hash } from '../../../../core/src/hash.js';
import type { Certificate } from '../../../../core/src/vote.js';
import type { Build, Effect, Schedule } from '../../../../consensus/src/effect.js';
import type { Input, Timing } from '../../../../consensus/src/input.js';
import type { ConsensusMachine } from '../../../../consensus/src/port.js';
import { BlockFetch } from '../../../../node/src/engine/fetch.js';
import { Pace } from '../../../../node/src/engine/pace.js';
import { CatchUp } from './catchUp.js';
import type { FinalBlock, SizedBlock } from './chain.js';
import { BLOCK_MS, DISK_MS, FRAME_MS, SIGNATURE_MS, TX_BYTES, TX_MS } from './costs.js';
import type { Frame, Said } from './frames.js';
import { paramsOf } from './setting.js';
import type { Station } from './station.js';
import { Voice } from './voice.js';

export class Host {
  readonly #station: Station;
  readonly #machine: ConsensusMachine;
  readonly #voice: Voice;
  readonly #fetch: BlockFetch;
  readonly #pace = new Pace();
  readonly #timing: Timing;
  readonly #maxTxs: number;
  readonly catchUp: CatchUp;
  readonly #final: FinalBlock[] = [];
  /** Answers to effects; they wait until all effects of an input are done. */
  readonly #inputs: Input[] = [];
  /** Of this height and the next, by hash. */
  readonly #blocks = new Map<string, SizedBlock>();
  /** Of this height, by hash: what the machine wants a verdict on, and what has one. */
  readonly #wanted = new Set<string>();
  readonly #executed = new Set<string>();
  readonly #confirmedMs = new Map<string, number>();
  /** From when until when a large block comes in. */
  #arriving: readonly [number, number] = [0, 0];

  constructor(station: Station, machine: ConsensusMachine) {
    const params = paramsOf(station.run.setting);
    this.#station = station;
    this.#machine = machine;
    this.#voice = new Voice(station);
    this.#timing = { rate: 1, ...params };
    this.#maxTxs = Math.floor(params.maxBlockBytes / TX_BYTES);
    this.catchUp = new CatchUp({ station, blocks: this.#final, take: (next) => this.#sync(next) });
    this.#fetch = new BlockFetch({
      timers: station,
      has: (hash) => this.#blocks.has(keyText(hash)),
      ask: (hash, peers) => {
        const frame = station.frames.getBlock(hash);
        for (let i = Math.min(peers, station.run.nodes - 1); i > 0; i--)
          station.send(frame, station.nextPeer());
      },
      isArriving: () => this.#arriving[0] <= station.clockMs && station.clockMs < this.#arriving[1],
    });
  }

  start(): void {
    this.#startHeight(0);
    this.#drain();
  }

  expectBlock([fromMs, untilMs]: readonly [number, number]): void {
    const [since, until] = this.#arriving;
    const isIdle = until <= this.#station.run.queue.now();
    this.#arriving = [isIdle ? fromMs : Math.min(since, fromMs), Math.max(until, untilMs)];
  }

  /** `catchUpOf`: of another node, which has to hear that the answer to its question is lost. */
  take(frame: Frame, catchUpOf: (node: number) => CatchUp): void {
    const station = this.#station;
    station.wake();
    station.work(FRAME_MS);
    if (frame.kind === 'said') this.#hear(frame);
    else if (frame.kind === 'block') this.#takeBlock(frame.block);
    else if (frame.kind === 'getBlock') this.#giveBlock(frame.hash, frame.from);
    else if (frame.kind === 'chain') this.catchUp.answered(frame.blocks);
    else if (!station.send(station.frames.chain(this.catchUp.after(frame.tip)), frame.from))
      catchUpOf(frame.from).failAfter(station.run.lines.latencyMs(station.index, frame.from));
    this.#drain();
  }

  #hear({ offer, signatures, input }: Said): void {
    if (offer !== undefined && !this.#machine.wants(offer)) return;
    this.#station.work(signatures * SIGNATURE_MS);
    if (input?.kind === 'proposal')
      this.#handle({ ...input, chainNowMs: BigInt(Math.floor(this.#station.clockMs)) });
    else if (input !== undefined) this.#handle(input);
  }

  #handle(input: Input): void {
    for (const effect of this.#machine.handle(input)) this.#perform(effect);
  }

  #drain(): void {
    while (this.#inputs.length > 0) this.#handle(this.#inputs.shift() as Input);
  }

  #feed(input: Input | undefined): void {
    if (input !== undefined) this.#inputs.push(input);
  }

  #perform(effect: Effect): void {
    const station = this.#station;
    switch (effect.kind) {
      case 'signProposal':
        return this.#feed(this.#voice.proposal(effect, this.#blockOf(effect.blockHash)));
      case 'signVote':
        return this.#feed(this.#voice.vote(effect));
      case 'signOpen':
        return this.#feed(this.#voice.open(effect));
      case 'persistLock':
        return this.#voice.lock();
      case 'resend':
        return this.#voice.resend(effect, this.#machine.snapshot());
      case 'publishCertificate':
        return void station.send(
          station.frames.certificate(effect.certificateKind, effect.certificate),
        );
      case 'build':
        return this.#build(effect);
      case 'execute':
        return this.#judge(effect.blockHash);
      case 'fetchBlock':
        return this.#fetch.seek(effect.blockHash);
      case 'schedule':
        return this.#schedule(effect);
      case 'confirmed':
        return this.#confirmed(effect.certificate);
      case 'decide':
        return this.#makeFinal(this.#blockOf(effect.blockHash), effect.certificate);
      case 'requestSync': {
        const peer = effect.peer === undefined ? undefined : Number(effect.peer);
        return this.catchUp.request(Number(effect.height), peer);
      }
      case 'noteRefusal':
      case 'equivocation':
      case 'alarm':
        return;
      default:
        return unreachable(effect);
    }
  }

  #blockOf(hash: Hash): SizedBlock {
    return present(this.#blocks.get(keyText(hash)), 'it was executed here');
  }

  /** After the last height of the run a node opens no other, and only answers those behind. */
  get #isDone(): boolean {
    return this.#final.length >= this.#station.run.setting.heights;
  }

  /** No timer outlives its height. */
  #later(ms: number, inputOf: () => Input): void {
    if (this.#isDone) return;
    const tip = this.#final.length;
    this.#station.after(ms, () => {
      if (this.#final.length > tip) return;
      this.#handle(inputOf());
      this.#drain();
    });
  }

  #schedule({ timer, height, round, afterMs }: Schedule): void {
    this.#later(afterMs, () => ({ kind: 'timeout', timer, height, round }));
  }

  #startHeight(sinceDecisionMs: number): void {
    const { run, index, clockMs } = this.#station;
    const { chain, load } = run;
    const tip = this.#final.at(-1)?.block;
    const height = BigInt(this.#final.length + 1);
    const { draw, proposers } = chain.at(height);
    const own = { key: chain.keyOf(index), ...(index < chain.set.length ? { index } : {}) };
    const timing = this.#pace.hasBacklog ? { ...this.#timing, minBlockMs: 0 } : this.#timing;
    this.#inputs.unshift({
      ...{ kind: 'startHeight', height, set: chain.set, own, proposers, draw, sinceDecisionMs },
      ...{ timing, parent: tip?.header ?? { hash: chain.id, timeMs: 0n } },
    });
    const taken = tip?.endTx ?? 0;
    if (run.setting.txPerSecond === 0) return;
    this.#later(Math.max(0, load.knownMs(taken) - clockMs), () => {
      const waiting = Math.max(1, load.knownBy(this.#station.clockMs) - taken);
      return { kind: 'reason', why: 'transactions', ids: load.idsOf(waiting) };
    });
  }

  #build({ height, round }: Build): void {
    const { run, index, clockMs } = this.#station;
    const parent = this.#final.at(-1);
    // Half a millisecond on, so that rounding does not leave out what opened the height.
    const waiting = Math.max(0, run.load.knownBy(clockMs + 0.5) - (parent?.block.endTx ?? 0));
    const txs = Math.min(waiting, this.#pace.limit, this.#maxTxs);
    const block = run.chain.build({ parent, round, timeMs: clockMs, proposer: index, txs });
    const key = keyText(block.header.hash);
    this.#station.work(BLOCK_MS + txs * TX_MS);
    run.record.begun(height, this.#station.clockMs);
    this.#pace.built(height, txs);
    this.#blocks.set(key, block);
    this.#executed.add(key);
    this.#feed({ kind: 'built', height, round, header: block.header });
  }

  #takeBlock(block: SizedBlock): void {
    const { height, hash } = block.header;
    const ahead = Number(height) - this.#final.length;
    if (ahead < 1 || ahead > 2) return;
    this.#blocks.set(keyText(hash), block);
    if (this.#wanted.has(keyText(hash))) this.#judge(hash);
  }

  #giveBlock(hash: Hash, to: number): void {
    const isIt = ({ block }: FinalBlock): boolean => equalBytes(block.header.hash, hash);
    const block = this.#blocks.get(keyText(hash)) ?? this.#final.findLast(isIt)?.block;
    if (block !== undefined) this.#station.send(this.#station.frames.block(block), to);
  }

  #judge(blockHash: Hash): void {
    const key = keyText(blockHash);
    const block = this.#blocks.get(key);
    if (block === undefined) {
      this.#wanted.add(key);
      this.#fetch.expect(blockHash);
      return;
    }
    this.#wanted.delete(key);
    const valid = this.#execute(block);
    this.#feed({ kind: 'verdict', height: block.header.height, blockHash, valid });
  }

  /** Whether it follows the tip: only after a fork it does not. */
  #execute({ header, signatures, firstTx, endTx }: SizedBlock): boolean {
    const key = keyText(header.hash);
    if (!this.#executed.has(key))
      this.#station.work(BLOCK_MS + signatures * SIGNATURE_MS + (endTx - firstTx) * TX_MS);
    this.#executed.add(key);
    const tip = this.#final.at(-1)?.block.header.hash ?? this.#station.run.chain.id;
    return equalBytes(header.parentHash, tip);
  }

  #confirmed({ blockHash }: Certificate): void {
    const key = keyText(blockHash);
    if (!this.#confirmedMs.has(key)) this.#confirmedMs.set(key, this.#station.clockMs);
  }

  #sync({ block, certificate }: FinalBlock): void {
    this.#station.work(certificate.signatures.length * SIGNATURE_MS);
    if (!this.#station.run.chain.isSigned(certificate) || !this.#execute(block)) return;
    this.#makeFinal(block, certificate);
    this.#drain();
  }

  #makeFinal(block: SizedBlock, certificate: Certificate): void {
    const station = this.#station;
    const { height, hash } = block.header;
    const confirmedMs = this.#confirmedMs.get(keyText(hash));
    station.work(DISK_MS);
    const seen = { block, certificate, confirmedMs, finalMs: station.clockMs };
    this.#final.push(station.run.record.final(seen));
    this.#pace.decided(height, certificate.round);
    this.#fetch.forget();
    for (const [key, { header }] of this.#blocks)
      if (header.height <= height) this.#blocks.delete(key);
    for (const ofHeight of [this.#wanted, this.#executed, this.#confirmedMs]) ofHeight.clear();
    this.#startHeight(DISK_MS);
  }
}

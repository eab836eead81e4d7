// Whether blocks come to this node, and if not, in which of three ways: it is cut off, behind the
// others, or the chain stands still. `why`, readiness, metrics and the log all take it from here.
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { faultyOf, quorumOf } from '../../../core/src/validators.js';
import type { ConsensusMachine } from '../../../consensus/src/port.js';
import { networkOf } from '../../../state/src/draw.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import type { Committer } from '../engine/commit.js';
import type { Executor } from '../engine/executor.js';
import type { ClockGuard } from '../clockGuard/guard.js';
import type { RefusedBlock } from '../faults/refusedBlock.js';
import type { OtherChains } from './otherChains.js';
import type { PeerClocks } from './peerClocks.js';
import type { Links, Log, NodeClock, Timers } from '../ports.js';
import type { Pulse } from '../sync/pulse.js';
import type { Signer } from '../signer/signer.js';
import type { Sync } from '../sync/sync.js';
import type { Voters } from './voters.js';

export interface StandingNeeds {
  readonly genesis: Genesis;
  readonly signer: Pick<Signer, 'publicKey'>;
  readonly executor: Pick<Executor, 'at' | 'world'>;
  readonly committer: Pick<Committer, 'onFinal'>;
  readonly machine: Pick<ConsensusMachine, 'why'>;
  readonly links: Pick<Links, 'connected' | 'findPeersOf'>;
  readonly clock: NodeClock;
  readonly timers: Timers;
  readonly log: Log;
  readonly pulse: Pick<Pulse, 'tipOf'>;
  readonly peerClocks: PeerClocks;
  readonly clockGuard: Pick<ClockGuard, 'isWaiting'>;
  readonly refused: Pick<RefusedBlock, 'height'>;
  readonly otherChains: Pick<OtherChains, 'chainOf'>;
  readonly sync: Pick<Sync, 'running'>;
  readonly voters: Pick<Voters, 'findHold'>;
}

/** A validator that cannot vote now. */
export interface Absentee {
  readonly name: string;
  /** `offline`, `silent`, or what `findHold` gives on its machine. */
  readonly reason: string;
  readonly isOwn: boolean;
  /** When this node last saw it able to vote, chain ms; undefined: not since its start. */
  readonly sinceMs?: bigint | undefined;
}

export const TROUBLES = ['cut off', 'behind', 'halted'] as const;
export type Trouble = (typeof TROUBLES)[number];

/** An idle chain makes a block every maxIdleMs; after twice that without one it stands still. */
const IDLE_TIMES = 2n;
/** A quorum can finish a block that was nearly there when the last link ended, ms. */
const LAST_BLOCK_MS = 2000;
/** Peers tell their tips as they were a moment ago: so many blocks behind them is behind. */
const BEHIND_BLOCKS = 2n;
const LOOK_MS = 2500;
/** So many looks in a row find the same trouble before the log has it: starts are no trouble. */
const LOOKS = 3;

export const joinNames = (absent: readonly Absentee[]): string =>
  absent.map(({ name }) => name).join(', ');

export class Standing {
  readonly #needs: StandingNeeds;
  #lastFinalMs = Number.NEGATIVE_INFINITY;
  /** Since when these validators, too many, have been absent. */
  #quorumGone: { readonly names: string; readonly sinceMs: number } | undefined;
  /** When each validator was last able to vote, chain ms, by name. */
  #seenMs: ReadonlyMap<string, bigint | undefined> = new Map();
  #looks = 0;
  #told: Trouble | undefined;
  #cancel: (() => void) | undefined;
  readonly #stopListening: () => void;

  constructor(needs: StandingNeeds) {
    this.#needs = needs;
    this.#stopListening = needs.committer.onFinal(() => {
      // A block that is fetched may be old, and then shows nothing about the present.
      if (!needs.sync.running) this.#lastFinalMs = needs.clock.monotonicMs();
    });
  }

  #isOwn(one: { readonly publicKey: PublicKey }): boolean {
    return equalBytes(one.publicKey, this.#needs.signer.publicKey);
  }

  /** Peers of this chain. */
  peers(): readonly PublicKey[] {
    const { links, otherChains } = this.#needs;
    return links.connected().filter((key) => otherChains.chainOf(key) === undefined);
  }

  /**
   * Returns a test for machines that are connected neither to this node nor to a peer that forwards
   * their votes. A full node keeps few links on purpose, so it misses a machine only if its peers
   * say whom they are connected to.
   */
  createOfflineTest(): (publicKey: PublicKey) => boolean {
    const { executor, links, otherChains } = this.#needs;
    const { centres, validators } = networkOf(executor.world());
    const members = [...centres, ...validators];
    const here = new Set(this.peers().map(toHex));
    const lists = members
      .map(({ publicKey }) => toHex(publicKey))
      .filter((key) => here.has(key))
      .map((key) => links.findPeersOf(key));
    const canTell =
      members.some((one) => this.#isOwn(one)) || (lists.length > 0 && !lists.includes(undefined));
    const isReached = (key: PublicKey): boolean =>
      otherChains.chainOf(key) === undefined &&
      (here.has(toHex(key)) || lists.some((list) => list?.has(toHex(key))));
    return (publicKey) => !this.#isOwn({ publicKey }) && canTell && !isReached(publicKey);
  }

  /** Validators that cannot vote: they are offline, or something holds them back. */
  absent(): readonly Absentee[] {
    const { executor, voters } = this.#needs;
    const isOffline = this.createOfflineTest();
    return networkOf(executor.world()).validators.flatMap((validator) => {
      const { name, publicKey } = validator;
      const [isOwn, sinceMs] = [this.#isOwn(validator), this.#seenMs.get(name)];
      const reason = isOffline(publicKey) ? 'offline' : voters.findHold(toHex(publicKey));
      return reason === undefined ? [] : [{ name, reason, isOwn, sinceMs }];
    });
  }

  #recordPresence(): void {
    const { executor, clock } = this.#needs;
    const absent = new Set(this.absent().map(({ name }) => name));
    const nowMs = clock.chainNowMs();
    this.#seenMs = new Map(
      networkOf(executor.world()).validators.map(({ name }) => [
        name,
        absent.has(name) ? this.#seenMs.get(name) : nowMs,
      ]),
    );
  }

  /** More validators are absent than the chain can do without, and no block has come since. */
  isQuorumGone(): boolean {
    const { executor, clock } = this.#needs;
    const count = networkOf(executor.world()).validators.length;
    const absent = this.absent();
    if (count - absent.length >= quorumOf(count)) {
      this.#quorumGone = undefined;
      return false;
    }
    const names = joinNames(absent);
    if (this.#quorumGone?.names !== names)
      this.#quorumGone = { names, sinceMs: clock.monotonicMs() };
    return this.#lastFinalMs < this.#quorumGone.sinceMs + LAST_BLOCK_MS;
  }

  /** Wall ms since the newest block, by the clock of most; negative before the chain begins. */
  silenceMs(): bigint {
    const { clock, executor, genesis, peerClocks } = this.#needs;
    const rate = BigInt(genesis.rate);
    const ownMs = (clock.chainNowMs() - executor.at.parent.timeMs) / rate;
    return ownMs - (peerClocks.offsetMs(this.peers(), genesis.rate) ?? 0n);
  }

  /** No block for longer than an idle chain takes. */
  isSilent(): boolean {
    return this.silenceMs() > IDLE_TIMES * BigInt(this.#needs.genesis.consensus.maxIdleMs);
  }

  /** Highest block that f+1 validators have told of, one of them honest. */
  toldHeight(): bigint {
    const { executor, pulse } = this.#needs;
    const { validators } = networkOf(executor.world());
    const tips = validators.map(({ publicKey }) => pulse.tipOf(publicKey));
    return tips.sort((a, b) => (a < b ? 1 : -1))[faultyOf(validators.length)] ?? 0n;
  }

  isBehind(): boolean {
    return this.toldHeight() > this.#needs.executor.at.parent.height + BEHIND_BLOCKS;
  }

  trouble(): Trouble | undefined {
    const { executor, sync, machine } = this.#needs;
    const { centres, validators } = networkOf(executor.world());
    const hasOthers = ![...centres, ...validators].every((m) => this.#isOwn(m));
    if (hasOthers && this.peers().length === 0) return 'cut off';
    if (this.#needs.clockGuard.isWaiting() || this.#needs.refused.height !== undefined)
      return 'halted';
    if (sync.running || this.isBehind()) return 'behind';
    const isHalted = this.isQuorumGone() || this.isSilent() || machine.why().alarmed;
    return isHalted ? 'halted' : undefined;
  }

  /** Tells the log once when blocks stop coming, and when they come again. */
  start(): void {
    this.#cancel = this.#needs.timers.after(LOOK_MS, () => {
      const trouble = this.trouble();
      if (trouble !== 'cut off') this.#recordPresence();
      this.#look(trouble);
      this.start();
    });
  }

  #look(trouble: Trouble | undefined): void {
    this.#looks = trouble === this.#told ? 0 : this.#looks + 1;
    if (this.#looks < LOOKS) return;
    this.#looks = 0;
    this.#told = trouble;
    const height = `${this.#needs.executor.at.parent.height}`;
    const away = joinNames(this.absent()) || undefined;
    if (trouble === undefined) this.#needs.log.warn({ height }, 'blocks are arriving again');
    else this.#needs.log.warn({ height, away }, `${TEXTS[trouble]}: run busbar why for the cause`);
  }

  stop(): void {
    this.#cancel?.();
    this.#stopListening();
  }
}

const TEXTS: { readonly [trouble in Trouble]: string } = {
  'cut off': 'no other node of the chain is connected',
  behind: 'this node is behind the others',
  halted: 'the chain has halted',
};

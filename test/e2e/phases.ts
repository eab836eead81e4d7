// Takes a test's chain to its next phase by moving the shared clock. A jump never crosses a
// boundary of a market, so each boundary gets a block of its own, as it does in real time.
import { type ChainClock, chainClock } from '../../client/src/agent/clock.js';
import type { RpcClient } from '../../lab/src/network/client.js';
import { nextBoundaryMs } from '../../state/src/boundary/stamp.js';
import type { Genesis } from '../../state/src/genesis/genesis.js';
import { genesisState } from '../../state/src/genesis/start.js';
import type { StateAt } from '../../state/src/transition.js';
import type { SharedClock } from '../support/sharedClock.js';
import { GENEROUS_MS, until } from '../support/until.js';

/** A node that has just caught up may get its next block only after the idle time of `setup`. */
const BLOCK_MS = GENEROUS_MS + 120_000;

type Check = () => Promise<boolean>;

export class Phases {
  readonly #clock: SharedClock;
  readonly #chainClock: ChainClock;
  readonly #chain: StateAt['chain'];
  readonly #listClients: () => readonly RpcClient[];

  /** After each jump, every node of `listClients` must have a final block of the new time. */
  constructor(clock: SharedClock, genesis: Genesis, listClients: () => readonly RpcClient[]) {
    this.#clock = clock;
    this.#chainClock = chainClock(genesis);
    this.#chain = genesisState(genesis).chain;
    this.#listClients = listClients;
  }

  /** Chain time by the clock; the newest block is a little older. */
  get nowMs(): bigint {
    return BigInt(this.#chainClock.now());
  }

  /** Jumps to the next boundary, or to `limitMs` if that comes first. */
  async step(limitMs?: bigint): Promise<void> {
    const boundaryMs = nextBoundaryMs(this.#chain, this.nowMs) ?? this.nowMs;
    const timeMs = limitMs !== undefined && limitMs < boundaryMs ? limitMs : boundaryMs;
    this.#clock.jumpTo(Math.ceil(this.#chainClock.wallAt(Number(timeMs))));
    for (const client of this.#listClients())
      await until(
        `a block of chain time ${timeMs}`,
        async () => BigInt((await client.call('node_status', {})).time) >= timeMs,
        BLOCK_MS,
      );
  }

  /** Returns once the nodes have a final block of this chain time or later. */
  async advanceTo(timeMs: bigint): Promise<void> {
    do await this.step(timeMs);
    while (this.nowMs < timeMs);
  }

  /**
   * Takes one step after another until `holds` is true. The clock does not wait for other programs,
   * so `isReady` says whether they have done their part in the present phase.
   */
  async advanceUntil(what: string | (() => string), holds: Check, isReady?: Check): Promise<void> {
    await until(what, async () => {
      if (await holds()) return true;
      if (isReady === undefined || (await isReady())) await this.step();
      return false;
    });
  }
}

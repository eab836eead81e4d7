// Whether a proposal leaves out what has waited here for long (consensus 6.3): then this validator
// does not vote for it. What waits is first handed to everybody, since gossip loses transactions
// when there is much to do, and nobody answers for what he never got.
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import type { Hash } from '../../../core/src/hash.js';
import { CONSENSUS_RANGES, isIdleIn } from '../../../core/src/params.js';
import { isReveal, type Tx } from '../../../core/src/tx.js';
import { leftOutOf } from '../../../state/src/inclusion.js';
import type { Heralds } from '../beacon/heralds.js';
import type { Executor } from '../engine/executor.js';
import { type Mempool, takeFirst } from '../mempool/mempool.js';
import type { Links, Log, NodeClock } from '../ports.js';
import { FRAMES, txsMessage } from '../net/wire.js';

export interface InclusionNeeds {
  readonly executor: Pick<Executor, 'at' | 'outcomeOf' | 'onWrite'>;
  readonly mempool: Pick<Mempool, 'waiting' | 'sinceOf'>;
  readonly links: Pick<Links, 'broadcast'>;
  readonly heralds: Pick<Heralds, 'isLeftOutBy'>;
  readonly clock: NodeClock;
  readonly rate: number;
  readonly log: Pick<Log, 'warn'>;
}

/** At how many heights a transaction may be objected for: then it is this node that is wrong. */
const MOST_OBJECTIONS = 3;
/** With more that are overdue the whole network is behind, and nobody is to blame. */
const MOST_WAITING = 500;
/** Handed over at once: transactions, and about so many bytes. */
const MOST_HANDED = 64;
const MOST_BYTES = 128 * 1024;

interface Handed {
  readonly sinceMs: number;
  objections: number;
}

interface Arrival {
  readonly monotonicMs: number;
  readonly chainMs: bigint;
}

export class Inclusion {
  readonly #needs: InclusionNeeds;
  /** When the proposals of the height were here, by the hash of their block. */
  readonly #arrivals = new Map<string, Arrival>();

  /** Transactions that this node has handed to its peers and that still wait, by id. */
  readonly #handed = new Map<string, Handed>();
  /** Transactions for whose sake this node refused a proposal of this height. */
  readonly #missed = new Set<string>();

  constructor(needs: InclusionNeeds) {
    this.#needs = needs;
  }

  /** A proposal came. Its bytes may take long; what comes meanwhile is not missing in it. */
  proposed(blockHash: Hash): void {
    const { clock } = this.#needs;
    const name = toHex(blockHash);
    if (this.#arrivals.has(name)) return;
    this.#arrivals.set(name, { monotonicMs: clock.monotonicMs(), chainMs: clock.chainNowMs() });
  }

  /** `votes`: this node is a validator. */
  newHeight(votes: boolean): void {
    this.#arrivals.clear();
    for (const id of this.#missed) {
      const handed = this.#handed.get(id);
      if (handed !== undefined) handed.objections += 1;
    }
    this.#missed.clear();
    for (const id of this.#handed.keys())
      if (this.#needs.mempool.sinceOf(fromHex(id) as Hash) === undefined) this.#handed.delete(id);
    if (votes && !this.#isOff()) this.#handOver();
  }

  #isOff(): boolean {
    return isIdleIn(this.#needs.executor.at.chain.version, CONSENSUS_RANGES.inclusionMs);
  }

  /** So long a transaction may spread by itself; then this node hands it to all peers. */
  #ownWayMs(): number {
    return this.#needs.executor.at.chain.consensus.inclusionMs / 2;
  }

  #handOver(): void {
    const { mempool, links, clock } = this.#needs;
    const sinceMs = clock.monotonicMs();
    const txs: Uint8Array[] = [];
    let bytes = 0;
    for (const { tx, heldMs } of mempool.waiting(sinceMs)) {
      if (heldMs < this.#ownWayMs() || txs.length >= MOST_HANDED || bytes > MOST_BYTES) break;
      const id = toHex(tx.id);
      if (this.#handed.has(id)) continue;
      this.#handed.set(id, { sinceMs, objections: 0 });
      txs.push(tx.bytes);
      bytes += tx.bytes.length;
    }
    if (txs.length > 0) links.broadcast(FRAMES.txs, encode(txsMessage, { txs }));
  }

  /** Whether the proposer must have had it. Reveals count at once: their window is short. */
  #isOwed(tx: Tx, { monotonicMs }: Arrival): boolean {
    const handed = this.#handed.get(toHex(tx.id));
    if (handed === undefined) return isReveal(tx);
    if (handed.objections >= MOST_OBJECTIONS) return false;
    return isReveal(tx) || monotonicMs - handed.sinceMs >= this.#ownWayMs();
  }

  /** Whether a block, valid and executed here, leaves out what its proposer must have had. */
  isLacking(blockHash: Hash): boolean {
    const { executor, mempool, rate, log, heralds } = this.#needs;
    const { at, onWrite } = executor;
    const executed = executor.outcomeOf(blockHash);
    const arrival = this.#arrivals.get(toHex(blockHash));
    if (executed === undefined || arrival === undefined || this.#isOff()) return false;
    const { head } = executed.block;
    const facts = { height: `${head.height}`, round: head.round };
    if (heralds.isLeftOutBy(head, arrival.monotonicMs)) {
      log.warn(facts, 'did not vote for a block that omits a beacon value');
      return true;
    }
    const heldMs = (id: Hash): number | undefined => {
      const sinceMs = mempool.sinceOf(id);
      return sinceMs === undefined ? undefined : arrival.monotonicMs - sinceMs;
    };
    const ageMs = Math.max(0, Number(arrival.chainMs - head.time) / rate);
    const judged = { at, executed, heldMs, nowMs: arrival.chainMs, ageMs, rate, onWrite };
    const waiting = [...takeFirst(mempool.waiting(arrival.monotonicMs), MOST_WAITING + 1)];
    const { inclusionMs } = at.chain.consensus;
    if (waiting.filter((one) => one.heldMs >= inclusionMs).length > MOST_WAITING) return false;
    const missing = leftOutOf(judged, waiting).filter((tx) => this.#isOwed(tx, arrival));
    if (missing.length === 0) return false;
    for (const { id } of missing) this.#missed.add(toHex(id));
    const ids = missing.map(({ id }) => toHex(id));
    log.warn({ ...facts, ids }, 'did not vote for a block that omits long-pending transactions');
    return true;
  }
}

// A simulated network on the real state machine, with people who can be told what to do: what a
// community does in a year is a script here. Time is that of the simulator.
import type { ChainMs } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import { equalBytes, toHex, u64be } from '../../../../core/src/bytes.js';
import type { ErrorCode } from '../../../../core/src/errors.js';
import type { Hash } from '../../../../core/src/hash.js';
import { type AccountId, accountIdOf, type PublicKey } from '../../../../core/src/ids.js';
import type { ConsensusParams } from '../../../../core/src/params.js';
import { NEWEST_VERSION } from '../../../../core/src/rules.js';
import { CHAIN_HOUR_MS, DAY_MS } from '../../../../core/src/time.js';
import { type BodyOf, buildTx, type Tx, type TxKind } from '../../../../core/src/tx.js';
import { accuse } from '../../../../node/src/conduct/accuse.js';
import { comeBack } from '../../../../node/src/conduct/comeBack.js';
import type { OwnTxs } from '../../../../node/src/conduct/ownTx.js';
import type { Executor } from '../../../../node/src/engine/executor.js';
import { type Genesis, readGenesis } from '../../../../state/src/genesis/genesis.js';
import { World as StateWorld } from '../../../../state/src/world.js';
import type { OnWrite } from '../../../../state/src/containment/supervisor.js';
import { type Cluster, createCluster } from '../cluster.js';
import type { Layout } from '../layout.js';
import type { ToyBlock } from '../messages.js';
import type { SimNode } from '../node.js';
import { heal, runUntil } from '../run.js';
import type { Standing } from '../standing.js';
import { Violation } from '../watch.js';
import type { Witness } from './books.js';
import { keyOfPerson, sealWith } from './people.js';
import { createTownWorld, type TownWorld } from './world.js';

export interface TownOptions {
  readonly seed: number;
  /** Validators at genesis. Two centres come after them and the others. */
  readonly validators: number;
  /** Nodes that may come to validate. */
  readonly others?: number;
  readonly consensus?: Partial<ConsensusParams>;
  /** Homes and markets, as a genesis file has them; default: none. */
  readonly trade?: { readonly accounts: readonly object[]; readonly markets: readonly object[] };
  /** By validator: the home whose credit it uses. */
  readonly households?: readonly number[];
  /** Nodes that lie. */
  readonly liars?: readonly number[];
  readonly trace?: (line: string) => void;
}

const CENTRES = 2;
/** Somebody without a node. */
const GRID = 1_000_000;

const nameOf = (node: number): string => `n${node}`;

function genesisOf(options: TownOptions, layout: Layout): Genesis {
  const { validators, consensus = {}, trade, households = [] } = options;
  const keyOf = (person: number): string => toHex(keyOfPerson(person));
  const listed = (nodes: readonly number[]) =>
    nodes.map((node) => ({ name: nameOf(node), publicKey: keyOf(node) }));
  const all = Array.from({ length: layout.validators + CENTRES }, (_, node) => node);
  const voters = listed(all.slice(0, validators));
  return readGenesis({
    format: NEWEST_VERSION,
    name: 'town',
    time: 0,
    clock: { wallStartMs: 0, chainStartMs: 0, rate: 1 },
    money: { currency: 'EUR', priceDecimals: 3 },
    consensus,
    centres: listed(all.slice(layout.validators)),
    validators: voters.map((one, node) => ({
      ...{ ...one, organisation: one.name },
      ...(households[node] !== undefined && { creditOf: keyOf(households[node]) }),
    })),
    grid: { publicKey: keyOf(GRID) },
    accounts: trade?.accounts ?? [],
    markets: trade?.markets ?? [],
  });
}

export class Town {
  readonly cluster: Cluster;
  readonly #world: TownWorld;
  readonly #letters = new Map<string, Tx>();

  constructor(options: TownOptions) {
    const { seed, validators, others = 0, liars = [], trace } = options;
    const members = Array.from({ length: validators }, (_, node) => node);
    const layout: Layout = {
      ...{ members, validators: validators + others, centres: CENTRES },
      ...{ weak: [], suspends: false, committeeFloor: 4, twins: [] },
    };
    this.#world = createTownWorld({
      genesis: genesisOf(options, layout),
      ...{ layout, letters: this.#letters },
      dutiesOf: (node) => (executor, witness) => this.#dutiesOf(node, executor, witness),
    });
    this.cluster = createCluster({
      ...{ seed, layout, timing: this.#world.timing, world: this.#world, quirks: {} },
      ...{ byzantine: liars, lies: 0.9 },
      ...(trace === undefined ? {} : { trace }),
    });
    for (const node of this.nodes) node.start();
  }

  /** As those of node/src/node.ts, which come after each final block. */
  #dutiesOf(node: number, executor: Executor, witness: Witness): void {
    const { driftMs } = this.#world.timing;
    const clocks = this.nodes.map(({ conditions }) => conditions.skewMs).sort((a, b) => a - b);
    const offMs = this.#skewOf(node) - (clocks[clocks.length >> 1] ?? 0);
    const send: OwnTxs['send'] = (kind, body) => {
      const isWaiting = this.#waiting().some(
        (tx) => tx.kind === kind && equalBytes(tx.sender, this.idOf(node)),
      );
      if (!isWaiting) this.send(node, kind, body);
      return Promise.resolve(!isWaiting);
    };
    const needs = { executor, witness, ownTxs: { send } };
    accuse({ ...needs, mempool: { candidates: () => this.#waiting() } });
    comeBack({
      ...needs,
      signer: { publicKey: keyOfPerson(node) },
      clock: { chainNowMs: () => BigInt(this.cluster.queue.now() + this.#skewOf(node)) },
      isInOrder: () => Math.abs(offMs) <= driftMs,
    });
  }

  #skewOf(node: number): number {
    return this.nodes[node]?.conditions.skewMs ?? 0;
  }

  /** Sent, in no block, and not over. */
  #waiting(): readonly Tx[] {
    const { timeMs } = this.#world.application.at.parent;
    return [...this.#letters.values()].filter((tx) => tx.validUntil >= timeMs && !this.has(tx.id));
  }

  get nodes(): readonly SimNode[] {
    return this.cluster.nodes;
  }

  /** Nodes that are centres. */
  get centres(): readonly number[] {
    return this.nodes.slice(-CENTRES).map(({ index }) => index);
  }

  /** Final blocks. */
  get chain(): readonly ToyBlock[] {
    return this.cluster.checks.finality.chain;
  }

  /** Header of the newest final block. */
  get newest(): ToyBlock['header'] {
    return this.blockAt(BigInt(this.chain.length)).header;
  }

  blockAt(height: bigint): ToyBlock {
    return present(this.chain[Number(height) - 1], 'a final block');
  }

  /** Final state. */
  get state(): StateWorld {
    return new StateWorld(this.#world.application.at.base);
  }

  /** What holds for the next block. */
  get next(): Standing {
    return this.#world.at(BigInt(this.chain.length + 1));
  }

  /** Who votes on the next block. */
  get set(): readonly number[] {
    return this.next.members;
  }

  idOf(person: number): AccountId {
    return accountIdOf(this.#world.chainId, keyOfPerson(person));
  }

  keyOf(person: number): PublicKey {
    return keyOfPerson(person);
  }

  #sign<K extends TxKind>(person: number, kind: K, body: Omit<BodyOf<K>, 'market'>): Tx {
    const { parent } = this.#world.application.at;
    const draft = {
      ...{ kind, sender: this.idOf(person), salt: u64be(BigInt(this.#letters.size)) },
      validFrom: parent.timeMs,
      validUntil: (parent.timeMs + CHAIN_HOUR_MS) as ChainMs,
      body: { market: '', ...body } as BodyOf<K>,
    };
    const seal = (bytes: Uint8Array): Uint8Array => sealWith(keyOfPerson(person), bytes);
    return buildTx(this.#world.chainId, draft, seal) as Tx;
  }

  /** What a node would say to such a transaction. */
  refusal<K extends TxKind>(
    person: number,
    kind: K,
    body: Omit<BodyOf<K>, 'market'>,
  ): ErrorCode | undefined {
    return this.#world.application.refusalOf(this.#sign(person, kind, body));
  }

  /** Signs a transaction and hands it to every node. */
  send<K extends TxKind>(person: number, kind: K, body: Omit<BodyOf<K>, 'market'>): Hash {
    const tx = this.#sign(person, kind, body);
    this.#letters.set(toHex(tx.id), tx);
    const { queue, prng } = this.cluster;
    for (const node of this.nodes)
      queue.after(prng.between(1, 30), () => node.deliver(node.index, { type: 'tx', id: tx.id }));
    return tx.id;
  }

  /** Whether a transaction stands in a final block. */
  has(id: Hash): boolean {
    return this.chain.some(({ ids }) => ids.some((one) => toHex(one) === toHex(id)));
  }

  /** Sends it and waits for its block. */
  do<K extends TxKind>(person: number, kind: K, body: Omit<BodyOf<K>, 'market'>): Hash {
    const code = this.refusal(person, kind, body);
    if (code !== undefined) throw new Violation('refused', `${kind}: ${code}`);
    const id = this.send(person, kind, body);
    this.until(`${kind} gets into a block`, () => this.has(id));
    return id;
  }

  pass(ms: number): void {
    runUntil(this.cluster, this.cluster.queue.now() + ms);
  }

  /** Until it holds; virtual ms that it took. */
  until(what: string, holds: () => boolean, limitMs = 120_000): number {
    const from = this.cluster.queue.now();
    runUntil(this.cluster, from + limitMs, holds);
    if (!holds()) throw new Violation('progress', `${what}: not within ${limitMs / 1000} s`);
    return this.cluster.queue.now() - from;
  }

  /** So many more blocks at every node that runs. */
  blocks(count: number): readonly ToyBlock[] {
    const limitMs = count * (this.#world.timing.maxIdleMs + 60_000);
    const from = this.chain.length;
    const isThere = (node: SimNode): boolean => !node.isUp() || node.tip() >= from + count;
    this.until(`${count} blocks`, () => this.nodes.every(isThere), limitMs);
    return this.chain.slice(from);
  }

  /** Restarts nodes with a program that has a bug, or has none. */
  install(nodes: readonly number[], bug: OnWrite | undefined): void {
    for (const index of nodes) {
      const application = present(this.#world.applications.get(index), 'a node of the town');
      this.restart(present(this.nodes[index], 'a node of the town'), () =>
        application.install(bug),
      );
    }
  }

  /** It is off for a moment, in which `change` happens to it. */
  restart(node: SimNode, change: () => void): void {
    node.kill(false);
    change();
    this.start(node);
  }

  start(node: SimNode): void {
    node.start();
    for (const other of this.nodes.filter(({ index }) => index !== node.index)) {
      node.connected(other.index);
      other.connected(node.index);
    }
  }

  /** All die at once, and start again with sound links; not those that are silent. */
  crashAll(): void {
    for (const node of this.nodes) node.kill(false);
    heal(this.cluster);
  }

  /** For good. */
  stop(node: number): void {
    this.cluster.silent.add(node);
    this.nodes[node]?.kill(false);
  }

  /** Every clock goes on by a day in which nothing happens. */
  skipDay(): void {
    for (const { conditions } of this.nodes) conditions.skewMs += DAY_MS;
    this.blocks(2);
  }
}

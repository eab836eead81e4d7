// A whole network in one process for tests: real nodes, real LevelDB files, the memory transport.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ChainMs, Money } from '../../core/src/amount.js';
import { assert } from '../../core/src/assert.js';
import { beaconKeyOf } from '../../core/src/beaconKey.js';
import { toHex, u64be } from '../../core/src/bytes.js';
import { sign } from '../../core/src/ed25519.js';
import type { ErrorCode, ProtocolError } from '../../core/src/errors.js';
import { type AccountId, accountIdOf, type PublicKey } from '../../core/src/ids.js';
import { type BodyOf, buildTx, type TxKind, type TxOf } from '../../core/src/tx.js';
import { type Person, person, testGenesis } from '../../state/test/harness.js';
import type { Clock } from '../../rpc/src/client/clock.js';
import { createNodeClock } from '../src/clock.js';
import { readGenesis, type Genesis } from '../../state/src/genesis/genesis.js';
import type { World } from '../../state/src/world.js';
import type { OnWrite } from '../../state/src/containment/supervisor.js';
import { GENEROUS_MS } from '../../test/support/until.js';
import type { ApprovalRule } from '../src/conduct/approvals.js';
import { nodeBackend, sodiumBackend } from '../../platform/src/crypto/backend.js';
import { createVerifier } from '../src/crypto/verifier.js';
import { watchAdmissions } from '../src/net/admitted.js';
import { type AddressedLinks, openLinks } from '../src/net/links.js';
import { MemoryNetwork } from '../src/net/memory.js';
import type { TransportHandlers } from '../src/net/transport.js';
import { startNode } from '../src/node.js';
import type { NodeParts, OpenLinks, PeerEvents, StartOptions } from '../src/parts.js';
import type { Counters, Log, NodeClock, Timers } from '../src/ports.js';

export const quietLog: Log = { debug() {}, info() {}, warn() {}, error() {} };

export const uncounted: Counters = {
  took() {},
  accepted() {},
  vote() {},
  misbehaviour() {},
  synced() {},
  net() {},
  finalBlock() {},
  diskWrite() {},
  refused() {},
  nilVote() {},
  rpcCall() {},
  rpcRequest() {},
  homes() {},
  homeRefused() {},
};

/** Timers that are set and neither fired nor cancelled, by all nodes of this process. */
export const pendingTimers = new Set<NodeJS.Timeout>();

export const timers: Timers = {
  after(ms, action) {
    const handle = setTimeout(() => {
      pendingTimers.delete(handle);
      action();
    }, ms);
    pendingTimers.add(handle);
    return () => {
      pendingTimers.delete(handle);
      clearTimeout(handle);
    };
  },
};

/** For tests that tell rounds apart: all nodes share one event loop, whose stall must end none. */
export const PATIENT_TIMEOUTS = { proposeTimeoutMs: 1500, voteTimeoutMs: 1000 } as const;

export interface ClusterOptions {
  readonly validators: number;
  readonly homes?: readonly string[];
  /** Full nodes: admitted, not started by `startAll`. */
  readonly followers?: readonly string[];
  readonly rate?: number;
  /** Replaces this machine's clock. The chain begins at its present time. */
  readonly stepped?: Clock;
  /** Of the genesis file; default: the newest. */
  readonly format?: number;
  /** Wall ms; default 1000. */
  readonly maxIdleMs?: number;
  readonly log?: (name: string) => Log;
  /** Further parameters. */
  readonly consensus?: Readonly<Record<string, number>>;
  /** Nodes whose clocks are ahead, by wall ms. */
  readonly ahead?: Readonly<Record<string, number>>;
  /** Changes that nodes approve by themselves. */
  readonly approve?: Readonly<Record<string, readonly ApprovalRule[]>>;
  /** Nodes that know that no peer can dial them. */
  readonly dialOut?: readonly string[];
  /** Nodes with another genesis file. */
  readonly strays?: readonly string[];
  /** Nodes that say something else than they should, by what they send with. */
  readonly liars?: Readonly<Record<string, (links: OpenLinks) => OpenLinks>>;
}

const otherChain = (genesis: Genesis): Genesis => ({
  ...genesis,
  chainId: genesis.chainId.map((byte) => byte ^ 1) as Genesis['chainId'],
});

const POLL_MS = 20;

export class Cluster {
  readonly dir = mkdtempSync(join(tmpdir(), 'busbar-cluster-'));
  readonly genesisJson: object;
  readonly genesis: Genesis;
  readonly names: readonly string[];
  readonly nodes = new Map<string, NodeParts>();
  readonly refusals: ErrorCode[] = [];
  /** Bugs in the programs of nodes, by name; they are looked up at each write. */
  readonly bugs = new Map<string, OnWrite>();
  /** Why nodes with a bug have stopped. */
  readonly stopped = new Map<string, ProtocolError>();
  readonly #network = new MemoryNetwork();
  readonly #options: ClusterOptions;
  #skippedMs = 0n;
  #salt = 0n;

  constructor(options: ClusterOptions) {
    this.#options = options;
    const validators = Array.from({ length: options.validators }, (_, i) => `v${i + 1}`);
    this.names = ['centre', 'standby', ...validators];
    const rate = options.rate ?? 60;
    this.genesisJson = testGenesis(options.homes ?? ['ann', 'bob'], {
      clock: { wallStartMs: options.stepped?.wallMs() ?? Date.now(), chainStartMs: 0, rate },
      ...(options.format !== undefined && { format: options.format }),
      consensus: {
        minBlockMs: 50,
        maxIdleMs: options.maxIdleMs ?? 1000,
        proposeTimeoutMs: 400,
        voteTimeoutMs: 200,
        driftMs: 300,
        ...options.consensus,
      },
      centres: ['centre', 'standby'].map((name) => ({
        name,
        publicKey: toHex(person(name).key),
      })),
      validators: validators.map((name) => ({
        name,
        organisation: name,
        publicKey: toHex(person(name).key),
      })),
      peers: (options.followers ?? []).map((name) => ({
        publicKey: toHex(person(name).key),
        address: '/ip4/127.0.0.1/tcp/9000',
      })),
    });
    this.genesis = readGenesis(this.genesisJson);
  }

  clock(name = ''): NodeClock {
    if (this.#options.stepped) return createNodeClock(this.genesis, this.#options.stepped);
    const { wallStartMs, chainStartMs, rate } = this.genesis;
    const aheadMs = BigInt(this.#options.ahead?.[name] ?? 0);
    const wallMs = (): bigint => BigInt(Date.now()) + this.#skippedMs + aheadMs;
    return {
      monotonicMs: () => performance.now(),
      chainNowMs: () => chainStartMs + BigInt(rate) * (wallMs() - wallStartMs),
    };
  }

  /** All clocks go forward: what a stop of so many wall ms does. */
  skip(ms: bigint): void {
    this.#skippedMs += ms;
  }

  /** Signed by a person, valid from the newest final block on. */
  tx<K extends TxKind>(who: Person, kind: K, body: BodyOf<K>): TxOf<K> {
    const { chainId } = this.genesis;
    const now = this.clock().chainNowMs();
    const draft = {
      kind,
      sender: this.idOf(who),
      validFrom: now as ChainMs,
      validUntil: (now + 3_000_000n) as ChainMs,
      salt: u64be(++this.#salt),
      body,
    };
    return buildTx(chainId, draft, (bytes) => sign(who.seed, bytes));
  }

  idOf(who: Person): AccountId {
    return accountIdOf(this.genesis.chainId, who.key);
  }

  /** Final state of a running node. */
  world(name: string): World {
    const node = this.nodes.get(name);
    assert(node !== undefined, 'a node that runs');
    return node.executor.world();
  }

  /**
   * Waits for a fact about every running node; false when it takes too long. The limit counts
   * looks, not time, so a stall of the process that all nodes share does not use it up.
   */
  async until(holds: (node: NodeParts) => boolean, limitMs = GENEROUS_MS): Promise<boolean> {
    for (let waitedMs = 0; waitedMs < limitMs; waitedMs += POLL_MS) {
      if ([...this.nodes.values()].every(holds)) return true;
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
    return false;
  }

  /** `links`: in place of those of the memory network. */
  async start(name: string, links?: StartOptions['openLinks']): Promise<NodeParts> {
    const who: Person = person(name);
    const backend = sodiumBackend() ?? nodeBackend();
    const node = await startNode({
      genesis: this.#options.strays?.includes(name) ? otherChain(this.genesis) : this.genesis,
      dataDir: join(this.dir, name),
      keyPair: backend.keyPair(who.seed),
      beaconKey: beaconKeyOf(who.seed),
      backend,
      verifier: createVerifier({ backend, workers: 0 }),
      clock: this.clock(name),
      timers,
      log: this.#options.log?.(name) ?? quietLog,
      counters: uncounted,
      dialsOutOnly: this.#options.dialOut?.includes(name) ?? false,
      approve: this.#options.approve?.[name] ?? [],
      onWrite: (unit, write) => this.bugs.get(name)?.(unit, write),
      stop: (error) => {
        if (this.bugs.has(name)) return void this.stopped.set(name, error);
        this.refusals.push(error.code);
        throw error;
      },
      openLinks: links ?? ((admitted, events) => this.#open(name, admitted, events)),
    });
    this.nodes.set(name, node);
    if ('transport' in node.links)
      watchAdmissions(node, (node.links as AddressedLinks).transport, []);
    return node;
  }

  async #open(
    name: string,
    admitted: readonly PublicKey[],
    events: PeerEvents,
  ): Promise<OpenLinks> {
    const peers = [...new Set([...this.names, ...this.nodes.keys()])]
      .filter((other) => other !== name)
      .map((other) => ({ key: toHex(person(other).key), address: other }));
    const create = async (handlers: TransportHandlers) =>
      this.#network.create(toHex(person(name).key), handlers);
    const links = await openLinks({ admitted, peers, create }, events);
    return this.#options.liars?.[name]?.(links) ?? links;
  }

  async startAll(): Promise<void> {
    for (const name of this.names) await this.start(name);
  }

  /** No link to the others, or to these, comes about until `heal`. */
  isolate(name: string, from = this.names): void {
    const keyOf = (who: string): string => toHex(person(who).key);
    for (const other of from) if (other !== name) this.#network.cut(keyOf(name), keyOf(other));
  }

  heal(): void {
    this.#network.heal();
  }

  async stop(name: string): Promise<void> {
    await this.nodes.get(name)?.close();
    this.nodes.delete(name);
  }

  height(name: string): bigint {
    return this.nodes.get(name)?.executor.at.parent.height ?? -1n;
  }

  /** Waits until every running node has the height; false when it takes too long. */
  async reach(height: bigint): Promise<boolean> {
    return this.until((node) => node.executor.at.parent.height >= height);
  }

  async close(): Promise<void> {
    for (const name of [...this.nodes.keys()]) await this.stop(name);
    rmSync(this.dir, { recursive: true, force: true });
  }
}

/** Something to put into blocks, from the first validator on: idle ones take a second each. */
export function keepBusy(cluster: Cluster): () => void {
  const to = cluster.idOf(person('bob'));
  const body = { market: '', to, amount: 1n as Money, memo: new Uint8Array(0) };
  const timer = setInterval(() => {
    const { bytes } = cluster.tx(person('ann'), 'transfer', body);
    void cluster.nodes.get('v1')?.intake.submit(bytes);
  }, 50);
  return () => clearInterval(timer);
}

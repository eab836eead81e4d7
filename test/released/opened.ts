// A stored network, opened by today's build: its nodes run in this process with everything that a
// process has (options file, key, store, sockets, JSON-RPC) but the clock. Chain time goes on soon
// after the network was stored, not years later: what a test sees does not depend on its day.
import { join } from 'node:path';
import { present } from '../../core/src/assert.js';
import { toHex } from '../../core/src/bytes.js';
import { clientOf, type RpcClient } from '../../lab/src/network/client.js';
import { nodePaths } from '../../lab/src/network/files.js';
import type { Secret } from '../../client/src/agent/wallet.js';
import { newSecret, secretOf } from '../../lab/src/network/keys.js';
import { reservePorts } from '../../operator/src/connection/tcpPorts.js';
import { loadOptions } from '../../node/src/config.js';
import type { PeerAddress } from '../../node/src/net/transport.js';
import type { NodeClock } from '../../node/src/ports.js';
import { openGenesis } from '../../node/src/process/process.js';
import { type Service, startService } from '../../node/src/process/service.js';
import { readKeyFile } from '../../platform/src/keyfile.js';
import { quietLog, uncounted } from '../../node/test/cluster.js';
import type { TokenEntry } from '../../rpc/src/server/access.js';
import type { Genesis } from '../../state/src/genesis/genesis.js';
import { readJson } from '../../operator/src/connection/networkPaths.js';

/** Wall ms from the end of the stored run until today's. */
const PAUSE_MS = 30_000;
const CALL_MS = 5000;

interface StoredTip {
  readonly name: string;
  readonly height: string;
  readonly hash: string;
  readonly stateRoot: string;
}

export interface Summary {
  /** The tip of each node when it was stored. */
  readonly stateRoots: readonly StoredTip[];
  readonly wallSeconds: string;
  readonly periods: readonly { readonly period: string }[];
  readonly homes: readonly { readonly account: string }[];
}

export interface Opened {
  readonly name: string;
  readonly client: RpcClient;
  /** With the token of the first home. */
  readonly home: RpcClient;
  readonly service: Service;
}

/** The node that joins: nobody knows it yet. */
export const NEWCOMER = 'newcomer';

export class StoredNetwork {
  readonly dir: string;
  readonly summary: Summary;
  readonly newcomer: Secret = newSecret();
  readonly nodes = new Map<string, Opened>();
  #ports: Promise<readonly number[]> | undefined;
  readonly #startedMs = performance.now();

  constructor(dir: string) {
    this.dir = dir;
    this.summary = readJson(join(dir, 'summary.json')) as Summary;
  }

  get names(): readonly string[] {
    return this.summary.stateRoots.map(({ name }) => name);
  }

  /** Height at which it was stored. */
  get tip(): bigint {
    return BigInt(present(this.summary.stateRoots[0], 'a node').height);
  }

  key(name: string): Secret {
    if (name === NEWCOMER) return this.newcomer;
    return secretOf(readKeyFile(nodePaths(this.dir, name).key, { allowPlain: true }).secret);
  }

  /** Each has a port of its own, whether it runs or not: nobody calls the ports of that day. */
  async #peers(): Promise<readonly PeerAddress[]> {
    const names = [...this.names, NEWCOMER];
    this.#ports ??= reservePorts(names.length);
    const ports = await this.#ports;
    return names.map((name, i) => ({
      key: toHex(this.key(name).publicKey),
      address: `/ip4/127.0.0.1/tcp/${ports[i]}`,
    }));
  }

  /** Wall ms since its chain began, as if that had ended PAUSE_MS before this was made. */
  passedMs(): number {
    const before = 1000 * Number(this.summary.wallSeconds) + PAUSE_MS - this.#startedMs;
    return Math.floor(before + performance.now());
  }

  #clock({ chainStartMs, rate }: Genesis): NodeClock {
    return {
      monotonicMs: () => performance.now(),
      chainNowMs: () => chainStartMs + BigInt(rate) * BigInt(this.passedMs()),
    };
  }

  /** Starts a node from its options file; the newcomer from an empty folder. */
  async open(name: string): Promise<Opened> {
    const isNew = name === NEWCOMER;
    const options = loadOptions(nodePaths(this.dir, isNew ? 'validator-1' : name).config);
    const dataDir = isNew ? nodePaths(this.dir, name).data : options.dataDir;
    const { seed, publicKey } = this.key(name);
    const all = await this.#peers();
    const own = present(
      all.find(({ key }) => key === toHex(publicKey)),
      'an address for each',
    );
    const genesis = openGenesis(present(options.genesis, 'a genesis file'), options.dataDir);
    const tokens = readJson(
      present(options.rpc.tokens, 'a file of tokens'),
    ) as readonly TokenEntry[];
    const accounts = this.summary.homes.slice(0, 1).map(({ account }) => account);
    const ofHome: TokenEntry = { token: 'home', scopes: ['read', 'trade'], accounts };
    const service = await startService({
      ...{ name, version: '', dataDir, genesis, seed, gossip: options.gossip },
      listen: own.address,
      peers: all,
      rpc: {
        host: options.rpc.host,
        port: 0,
        exposed: false,
        hosts: [],
        tokens: [...tokens, ofHome],
      },
      homes: options.homes.listen === undefined ? {} : { listen: '/ip4/127.0.0.1/tcp/0' },
      verifyWorkers: 0,
      review: options.review,
      clock: this.#clock(genesis),
      log: quietLog,
      counters: uncounted,
      metrics: undefined,
      onFatal: (error) => {
        throw error;
      },
    });
    const { token } = present(tokens[0], 'a token');
    const [client, home] = [token, ofHome.token].map((of) =>
      clientOf({ name, url: service.rpcUrl, token: of }, CALL_MS),
    ) as [RpcClient, RpcClient];
    const opened = { name, client, home, service };
    this.nodes.set(name, opened);
    return opened;
  }

  async close(): Promise<void> {
    await Promise.all([...this.nodes.values()].map(({ service }) => service.close()));
    this.nodes.clear();
  }
}

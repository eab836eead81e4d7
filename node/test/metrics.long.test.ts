// Every metric of the table moves in a network that trades and has a few faults: one that nobody
// feeds would let an alarm sleep. Four validators, one of them played by hand; the centre is away,
// so that rounds fail; the standby comes late, with a clock that is off.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import type { ChainMs, Money } from '../../core/src/amount.js';
import { fromHex, toHex } from '../../core/src/bytes.js';
import { encode } from '../../core/src/codec/codec.js';
import { sign } from '../../core/src/ed25519.js';
import type { Tx } from '../../core/src/tx.js';
import { PREVOTE, voteBytes } from '../../core/src/vote.js';
import { TIE_OVERDUE_MS } from '../../core/src/limits.js';
import { openLinks } from '../../home/src/link/link.js';
import { isPaused } from '../../state/src/parking/hold.js';
import { TIE_LOCKS } from '../../state/src/ties/tables.js';
import { person, HOUR, QUICK, TestChain } from '../../state/test/harness.js';
import { describeStreet, nameHomes, SigningStreet } from '../../state/test/signingStreet.js';
import { connect, createChain, Region } from '../../state/test/ties/regions.js';
import { until } from '../../test/support/until.js';
import { setConfirmationGauges } from '../src/health/confirmationGauges.js';
import { createMetrics, METRICS, type Metrics } from '../src/health/metrics.js';
import { createLibp2pTransport } from '../src/net/libp2p/adapter.js';
import type { PeerAddress, Transport } from '../src/net/transport.js';
import { countersOf, watchGauges } from '../src/health/observe.js';
import { setTieGauges } from '../src/health/tieGauges.js';
import { type Service, startService } from '../src/process/service.js';
import { FRAMES, voteMessage } from '../src/net/wire.js';
import { Cluster, quietLog } from './cluster.js';

const LISTEN = '/ip4/127.0.0.1/tcp/0';
const TOKEN = 'token-of-the-tests';
const keyOf = (name: string): string => toHex(person(name).key);

/** Names of the metrics that were seen to be anything but zero. */
class Seen {
  readonly names = new Set<string>();
  readonly #all: Metrics[] = [];

  watch(name: string): Metrics {
    const metrics = createMetrics(name);
    this.#all.push(metrics);
    return metrics;
  }

  async look(): Promise<void> {
    for (const metrics of this.#all) this.read(await metrics.expose());
  }

  read(text: string): void {
    for (const line of text.split('\n')) {
      const [, name = '', value] = /^(\w+?)(?:_count)?\{.*\} (\S+)$/.exec(line) ?? [];
      if (name in METRICS && Number(value) !== 0) this.names.add(name);
    }
  }

  get missing(): readonly string[] {
    return Object.keys(METRICS).filter((name) => !this.names.has(name));
  }
}

class Network {
  readonly seen = new Seen();
  readonly cluster = new Cluster({ validators: 4, maxIdleMs: 1000 });
  readonly dir = mkdtempSync(join(tmpdir(), 'busbar-metrics-'));
  readonly #ends: (() => Promise<void>)[] = [];
  readonly #peers: PeerAddress[] = [{ key: keyOf('centre'), address: '/ip4/127.0.0.1/tcp/1' }];

  async start(name: string, aheadMs = 0): Promise<Service> {
    const metrics = this.seen.watch(name);
    const clock = this.cluster.clock();
    const ahead = BigInt(aheadMs * this.cluster.genesis.rate);
    const service = await startService({
      ...{ name, version: '0', genesis: this.cluster.genesis, seed: person(name).seed },
      ...{ dataDir: join(this.dir, name), listen: LISTEN, gossip: 'direct', peers: this.#peers },
      rpc: {
        ...{ host: '127.0.0.1', port: 0, exposed: false, hosts: [] },
        tokens: [{ token: TOKEN, scopes: ['read', 'trade'] }],
      },
      homes: { listen: LISTEN },
      ...{ verifyWorkers: 0, review: true, log: quietLog, metrics: () => metrics.expose() },
      clock: { ...clock, chainNowMs: () => clock.chainNowMs() + ahead },
      counters: countersOf(metrics),
      onFatal: (error) => assert.fail(error),
    });
    const stopWatching = watchGauges(metrics, service.parts);
    this.#ends.push(async () => {
      stopWatching();
      await service.close();
    });
    this.#peers.push({ key: keyOf(name), address: service.address });
    return service;
  }

  /** A validator whose messages the test writes itself. */
  async play(name: string): Promise<Transport> {
    const nothing = new Uint8Array(0);
    const transport = await createLibp2pTransport({
      seed: person(name).seed,
      listen: LISTEN,
      handlers: {
        onPeer: () => undefined,
        onDirect: () => undefined,
        onGossip: () => 'accept',
        onRequest: async () => nothing,
      },
    });
    transport.setAdmitted(this.#peers.map(({ key }) => key));
    await transport.start();
    transport.setPeers(this.#peers);
    this.#ends.push(() => transport.stop());
    return transport;
  }

  /** Connects as a home would. */
  async call(name: string, { homesAddress: address = '' }: Service): Promise<void> {
    const node = { name: 'v1', publicKey: keyOf('v1'), address };
    const links = await openLinks({ seed: person(name).seed, nodes: [node] });
    this.#ends.push(() => links.close());
    await links.all[0]?.call('node_status', {}).catch(() => undefined);
  }

  async close(): Promise<void> {
    for (const end of this.#ends.reverse()) await end();
    rmSync(this.dir, { recursive: true });
    await this.cluster.close();
  }
}

/** Two prevotes of one validator for the height that begins. */
function voteTwice({ cluster }: Network, liar: Transport, at: Service): void {
  const { set, height } = at.parts.loop.context;
  const validatorIndex = set.findIndex(({ publicKey }) => toHex(publicKey) === liar.self);
  for (const digits of ['aa', 'bb']) {
    const blockHash = fromHex(digits.repeat(32), 32) as Uint8Array;
    const vote = { step: PREVOTE, height, round: 0, blockHash, validatorIndex } as const;
    const bytes = voteBytes(cluster.genesis.chainId, vote as never);
    const signature = sign(person('v4').seed, bytes);
    liar.broadcast(FRAMES.vote, encode(voteMessage, { ...vote, signature }));
  }
}

function transferOf({ cluster }: Network, cents: bigint): Tx {
  const to = cluster.idOf(person('bob'));
  const body = { market: '', to, amount: cents as Money, memo: new Uint8Array(0) };
  return cluster.tx(person('ann'), 'transfer', body);
}

/** A node that is admitted for some days, and a change that waits for votes. */
function newsOf({ cluster }: Network): readonly Tx[] {
  const expiresMs = (cluster.clock().chainNowMs() + 86_400_000n / 2n) as ChainMs;
  return [
    cluster.tx(person('centre'), 'admit', {
      ...{ market: '', publicKey: person('oak').key, role: 'full', organisation: '' },
      ...{ pMaxImportW: 0n, pMaxExportW: 0n, green: false, node: '' },
      ...{ expiresMs, commitment: undefined },
    }),
    cluster.tx(person('centre'), 'leave', {
      ...{ market: '', validator: cluster.idOf(person('v4')), reason: '', allowSmall: true },
    }),
  ];
}

async function submit({ rpcUrl }: Service, tx: Tx): Promise<void> {
  const params = { bytes: toHex(tx.bytes) };
  const headers = { 'content-type': 'application/json', authorization: `Bearer ${TOKEN}` };
  const call = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tx_submit', params });
  await (await fetch(rpcUrl, { method: 'POST', headers, body: call })).text();
}

/** Runs a second network, in which a bug parks periods until its market is paused. */
async function parkPeriods(seen: Seen): Promise<void> {
  const cluster = new Cluster({ validators: 1 });
  for (const name of cluster.names)
    cluster.bugs.set(name, (unit) => assert.notEqual(unit.kind, 'step'));
  await cluster.startAll();
  const [node] = cluster.nodes.values();
  assert.ok(node);
  const metrics = createMetrics('buggy');
  const stopWatching = watchGauges(metrics, node);
  try {
    cluster.skip(4n * 15_000n);
    assert.ok(await cluster.until(({ executor }) => isPaused(executor.world(), 'spot')));
    seen.read(await metrics.expose());
  } finally {
    stopWatching();
    await cluster.close();
  }
}

/** The gauges of both ends of a tie whose relay stopped after the seller's chain had accepted. */
function confirmPeriods(): Promise<string> {
  const homes = nameHomes(3);
  const street = new SigningStreet(new TestChain(describeStreet(homes, HOUR), QUICK), homes);
  for (let i = 0; i < 7; i++) street.passPeriod();
  street.send(homes.map((name) => street.createSignature(name)));
  const [metrics, { test: chain }] = [createMetrics('confirmed'), street];
  setConfirmationGauges(
    metrics,
    { world: chain.world(), timeMs: chain.at.parent.timeMs },
    new Set(),
  );
  return metrics.expose();
}

async function stallTie(overdueMs: number): Promise<readonly string[]> {
  const [town, village] = [new Region(createChain('town')), new Region(createChain('village'))];
  connect(town, village);
  const quote = { period: 1n, energyWh: 1000n, price: 200n };
  const [buy, sell] = [town.offer('anna', 'buy', quote), village.offer('ben', 'sell', quote)];
  village.send(10n, sell.tx);
  town.send(10n, buy.tx);
  town.send(20n, town.lock(buy, sell, 1000n));
  village.send(30n, ...town.list(TIE_LOCKS).map((lock) => village.accept(lock)));
  const timeMs = buy.quote.deadlineMs + BigInt(overdueMs);
  return Promise.all(
    [town, village].map(({ chain }) => {
      const metrics = createMetrics('tied');
      setTieGauges(metrics, { world: chain.world(), chain: chain.at.chain, timeMs });
      return metrics.expose();
    }),
  );
}

test('a tie has its status, its signed balance and its overdue locks', async () => {
  const [early = ''] = await stallTie(TIE_OVERDUE_MS - 1);
  const [buyer = '', seller = ''] = await stallTie(TIE_OVERDUE_MS);
  assert.match(early, /^busbar_tie_overdue_locks\{.*tie="valley".*\} 0$/m);
  assert.match(buyer, /^busbar_tie_overdue_locks\{.*\} 1$/m);
  assert.match(seller, /^busbar_tie_balance\{.*\} -0\.2$/m);
  assert.match(seller, /^busbar_tie_limit\{.*\} 5$/m);
  assert.match(seller, /^busbar_tie_status\{status="open".*\} 1$/m);
  assert.match(seller, /^busbar_tie_status\{status="frozen".*\} 0$/m);
});

test('every metric moves in a network with traffic and faults', async () => {
  const network = new Network();
  const { seen } = network;
  await parkPeriods(seen);
  seen.read(await confirmPeriods());
  for (const text of await stallTie(TIE_OVERDUE_MS)) seen.read(text);
  const watchUntil = (what: string, holds: () => boolean) =>
    until(
      () => `${what}; never moved: ${seen.missing.join(', ')}`,
      async () => holds() || seen.look().then(() => false),
    );
  try {
    const first = await network.start('v1');
    await seen.look();
    for (const name of ['v2', 'v3']) await network.start(name);
    for (const name of ['ann', 'a stranger']) await network.call(name, first);
    const liar = await network.play('v4');
    await watchUntil('all linked', () => liar.peers().length === 3);
    const payments = [1n, 2n, 1n << 60n].map((cents) => transferOf(network, cents));
    for (const tx of [...payments, ...newsOf(network)]) await submit(first, tx);
    await watchUntil('misbehaviour', () => {
      voteTwice(network, liar, first);
      return seen.names.has('busbar_evidence_total');
    });
    // More than a peer can take at once, and a frame that nobody knows.
    const large = new Uint8Array(4_000_000);
    for (let i = 0; i < 8; i++) first.parts.links.send(person('v4').key, FRAMES.txs, large);
    liar.broadcast(77, large.subarray(0, 8));
    await watchUntil('blocks', () => first.parts.executor.at.parent.height >= 3n);
    await network.start('standby', 5000);
    await network.start('oak');
    await watchUntil('all metrics', () => seen.missing.length === 0);
  } finally {
    await network.close();
  }
});

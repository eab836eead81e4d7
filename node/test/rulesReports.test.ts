// Which rules versions machines and homes know (consensus 8.6d), between real nodes over sockets.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { accountIdOf, type PublicKey, printAccount } from '../../core/src/ids.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import { createHost } from '../../home/src/link/host.js';
import { openLinks } from '../../home/src/link/link.js';
import { listUnreadyPrograms } from '../../operator/src/governance/readiness.js';
import { createClient } from '../../rpc/src/client/typedClient.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { until } from '../../test/support/until.js';
import { type Service, startService } from '../src/process/service.js';
import { RulesReports } from '../src/machines/rulesReports.js';
import type { RunningParts } from '../src/parts.js';
import { quietLog, uncounted } from './cluster.js';
import { FakeView } from './fakeView.js';

const LISTEN = '/ip4/127.0.0.1/tcp/0';
const root = createTempFolder('rules');
const keyOf = (name: string): string => toHex(person(name).key);
const validators = ['v1', 'v2', 'v3', 'v4'].map((name) => ({
  name,
  organisation: name,
  publicKey: keyOf(name),
}));
const GENESIS_FILE = testGenesis(['ann', 'bob', 'cy'], { validators });
const genesis = readGenesis(GENESIS_FILE);
const accountOf = (name: string): string =>
  printAccount(accountIdOf(genesis.chainId, person(name).key));
const clock = { monotonicMs: () => performance.now(), chainNowMs: () => genesis.time + 1000n };

function start(name: string, peers: Record<string, Service> = {}): Promise<Service> {
  return startService({
    name,
    genesis,
    clock,
    version: '0',
    seed: person(name).seed,
    dataDir: join(root, name),
    listen: LISTEN,
    gossip: 'direct',
    peers: Object.entries(peers).map(([peer, { address }]) => ({ key: keyOf(peer), address })),
    rpc: {
      host: '127.0.0.1',
      port: 0,
      exposed: false,
      hosts: [],
      tokens: [{ token: 'T', scopes: ['read', 'operate'] }],
    },
    homes: { listen: LISTEN },
    verifyWorkers: 0,
    review: true,
    log: quietLog,
    metrics: undefined,
    counters: uncounted,
    onFatal: (error) => assert.fail(error),
  });
}

/** What the node lists for a version that nobody knows: each program with its version. */
async function listVersions({ rpcUrl }: Service): Promise<Record<string, number | null>> {
  const all = await listUnreadyPrograms(createClient({ url: rpcUrl, token: 'T' }), 0xffff);
  return Object.fromEntries(all.map(({ name, version }) => [name, version]));
}

test("consensus 8.6d: the centre knows other nodes' homes, also after a restart", async (t) => {
  const v1 = await start('v1');
  let centre = await start('centre', { v1 });
  t.after(() => Promise.all([centre.close(), v1.close()]));
  const node = { name: 'v1', publicKey: keyOf('v1'), address: v1.homesAddress ?? '' };
  const ann = await openLinks({ seed: person('ann').seed, nodes: [node] });
  t.after(() => ann.close());
  await ann.all[0]?.call('node_status', {});
  // A home of release 0.10.0 connects without a report.
  const bob = await createHost(person('bob').seed);
  t.after(() => bob.close());
  (await bob.open(node)).send('{"jsonrpc":"2.0","id":1,"method":"node_status"}');

  const expected = {
    centre: NEWEST_VERSION,
    v1: NEWEST_VERSION,
    v2: null,
    v3: null,
    v4: null,
    [accountOf('ann')]: NEWEST_VERSION,
    [accountOf('bob')]: null,
  };
  await until('both homes are known', async () => accountOf('bob') in (await listVersions(centre)));
  assert.deepEqual(await listVersions(centre), expected);
  const client = createClient({ url: centre.rpcUrl, token: 'T' });
  const unready = await listUnreadyPrograms(client, NEWEST_VERSION);
  assert.deepEqual(
    unready.map(({ name, seenMs }) => [name, seenMs]),
    [
      ['v2', null],
      ['v3', null],
      ['v4', null],
      [accountOf('bob'), clock.chainNowMs()],
    ],
  );

  await Promise.all([centre.close(), v1.close()]);
  centre = await start('centre');
  assert.deepEqual(await listVersions(centre), expected);
});

test('consensus 8.6d: reports travel two links, and only those of households count', async () => {
  const view = new FakeView(GENESIS_FILE);
  const line = ['centre', 'v1', 'v2'];
  const listNeighbours = (key: string): string[] =>
    line.filter((_, i) => Math.abs(i - line.map(keyOf).indexOf(key)) === 1);
  const nodes = new Map<string, RulesReports>();
  for (const name of line) {
    const { key: publicKey } = person(name);
    const parts = {
      executor: { at: view.test.at, world: () => view.world() },
      signer: { publicKey },
      options: { genesis, clock, dataDir: join(root, 'none') },
      standing: { peers: () => listNeighbours(keyOf(name)).map((peer) => person(peer).key) },
      links: {
        findPeersOf: (key: string) => new Set(listNeighbours(key).map(keyOf)),
        request: (peer: PublicKey, bytes: Uint8Array) =>
          nodes.get(toHex(peer))?.answer(publicKey, bytes),
      },
    };
    nodes.set(keyOf(name), new RulesReports(parts as unknown as RunningParts));
  }
  const far = nodes.get(keyOf('v2')) ?? assert.fail();
  for (const name of ['ann', 'centre', 'stranger'])
    far.noteHome(accountIdOf(genesis.chainId, person(name).key), 7);
  // Cy joined before this node kept reports, and has been off since.
  far.listJoined = () => [person('ann').key, person('cy').key];
  const { machines, homes } = await (nodes.get(keyOf('centre')) ?? assert.fail()).list();
  assert.equal(machines.find(({ name }) => name === 'v2')?.version, NEWEST_VERSION);
  assert.deepEqual(homes, [
    { account: accountOf('ann'), version: 7, seenAt: clock.chainNowMs() },
    { account: accountOf('cy'), version: null, seenAt: null },
  ]);
});

// The chains that a release founded with `busbar genesis new` go on with today's `busbar start`: a
// consortium with a home's recovery files, a `sharing` community, and a pruned node.
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { editNodeFile } from '../../community/src/office/nodeFile.js';
import { computeCents, formatReport, MEMBERS } from '../../community/test/monthFiles.js';
import { loadOptions } from '../../node/src/config.js';
import { isPortFree } from '../../operator/src/connection/tcpPorts.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { Community, moveToFreePorts, type Recorded } from '../released/community.js';
import {
  type HandBuiltKind,
  HOMES_PORT,
  MACHINES,
  moveMachines,
  Nodes,
  Payer,
  RECOVERY_FILES,
  type RecordedChain,
  readBalances,
} from '../released/handBuilt.js';
import { missing } from '../released/questions.js';
import { listArchives, releases, unpackArchive } from '../released/stored.js';
import { createTempFolder } from '../support/tempFolder.js';
import { until } from '../support/until.js';

interface Unpacked<Content> {
  readonly community: Community;
  readonly nodes: Nodes;
  readonly recorded: Content;
}

function unpack<Content extends { readonly stoppedMs: number }>(
  t: TestContext,
  release: string,
  kind: HandBuiltKind,
): Unpacked<Content> {
  const parent = createTempFolder('hand-built');
  unpackArchive(release, `handBuilt/${kind}`, parent);
  const recorded: Content = JSON.parse(readFileSync(join(parent, 'recorded.json'), 'utf8'));
  const nodes = new Nodes(parent);
  t.after(() => nodes.stop());
  return { community: new Community(parent, PROGRAM, recorded.stoppedMs), nodes, recorded };
}

/** Starts the nodes, compares them with the recording, and makes a payment final on all. */
async function assertChainGoesOn(
  { community, nodes, recorded: { tip, balances } }: Unpacked<RecordedChain>,
  names: readonly string[],
): Promise<void> {
  await Promise.all(names.map((name) => nodes.start(community, name)));
  for (const name of names) {
    assert.equal(await nodes.readHash(name, tip.height), tip.hash);
    assert.deepEqual(await readBalances(nodes.openClient(name), Object.keys(balances)), balances);
  }
  const client = nodes.openClient(names.at(-1) ?? '');
  const height = await (await Payer.open(community, client)).pay(client);
  assert.ok(Number(height) > Number(tip.height));
  const hashes = await Promise.all(names.map((name) => nodes.readHash(name, height)));
  assert.equal(new Set(hashes).size, 1);
}

async function openConsole(community: Community, nodes: Nodes): Promise<void> {
  await moveToFreePorts(community);
  await nodes.start(community, 'community');
  const { port } = loadOptions(join(community.dir, 'node.toml')).console ?? assert.fail();
  await community.enterConsole(`http://127.0.0.1:${port}/`, false);
}

for (const release of releases().filter((one) => listArchives(one, 'handBuilt').length > 0)) {
  test(`the consortium of ${release} goes on, and its home is recovered`, async (t) => {
    const unpacked = unpack<RecordedChain>(t, release, 'consortium');
    const { community, recorded } = unpacked;
    await moveMachines(community.parent);
    await until(`port ${HOMES_PORT}, which the recovery files name`, () => isPortFree(HOMES_PORT));
    editNodeFile(join(community.parent, 'centre', 'node.toml'), (file) => {
      file.homes = { listen: `/ip4/127.0.0.1/tcp/${HOMES_PORT}` };
    });
    await assertChainGoesOn(unpacked, MACHINES);
    for (const [settings, file] of Object.entries(RECOVERY_FILES)) {
      const dir = join(community.parent, `home-${settings}`);
      const printed = await community.run('home', 'recover', file, '--dir', dir, '--json');
      const expected = { account: Object.keys(recorded.balances).at(-1), settings };
      assert.deepEqual(missing(expected, JSON.parse(printed), false), []);
    }
  });

  test(`the node that ${release} pruned starts with its options, and goes on`, async (t) => {
    const unpacked = unpack<RecordedChain>(t, release, 'pruned');
    const { community, nodes, recorded } = unpacked;
    const options = readFileSync(join(community.dir, 'node.toml'), 'utf8');
    for (const name of ['pruneAfterDays', 'retentionDays', 'beaconFile'])
      assert.ok(options.includes(name), name);
    await moveToFreePorts(community);
    await assertChainGoesOn(unpacked, ['community']);
    const client = nodes.openClient('community');
    await assert.rejects(client.call('chain_block', { height: '50' }), { code: 'HISTORY_PRUNED' });
    assert.equal((await client.call('chain_header', { height: '50' })).height, '50');
    const { transactions } = await client.call('chain_block', { height: recorded.tip.height });
    assert.ok(transactions.some(({ kind }) => kind === 'transfer'));
  });

  test(`the hand-built sharing community of ${release} is restored, and bills on`, async (t) => {
    const { community, nodes, recorded } = unpack<Recorded>(t, release, 'sharing');
    const { parent, dir } = community;
    const [backup = '', ...others] = readdirSync(join(dir, 'backups'));
    assert.deepEqual([backup.endsWith('.backup'), others], [true, []]);
    mkdirSync(join(parent, 'restored'));
    const restored = new Community(join(parent, 'restored'), PROGRAM, recorded.stoppedMs);
    t.after(() => restored.stop());
    await restored.start('--restore', join(dir, 'backups', backup), '--old-machine-off');
    await restored.assertRestored(recorded);
    await restored.stop();

    community.setClock(Date.parse('2026-05-06T08:00:00Z'));
    await openConsole(community, nodes);
    const { site } = community;
    assert.deepEqual(await community.listChanges(recorded.answers), []);
    writeFileSync(join(parent, 'may.csv'), formatReport('2026-05-01', 3));
    await community.run('import', 'may.csv', '--dir', dir);
    await community.run('sharing', 'close', '--to', '2026-05-03', '--dir', dir);
    const documents = await site.call('billing_documents', { member: MEMBERS });
    assert.deepEqual(
      documents.map(({ dueCents }) => Number(dueCents)).sort((a, b) => a - b),
      [3, 30].map((days) => computeCents(MEMBERS, days)),
    );
  });
}

// A chain moves to newer rules by a file of approvals (consensus 8.6), on real nodes: who lacks the
// file stops before the height, says so, and goes on once it is there; a restart and a sync from
// nothing come to the same.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { sign } from '../../core/src/ed25519.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import { type Upgrade, upgradeBytes } from '../../core/src/upgrade.js';
import { person } from '../../state/test/harness.js';
import { UPGRADES } from '../../state/src/versions/tables.js';
import { decodeBlock } from '../../core/src/block.js';
import { installUpgrade } from '../src/upgrades/install.js';
import { degradedOf } from '../src/health/degraded.js';
import { whyView } from '../src/health/whyView.js';
import { Cluster } from './cluster.js';

const SIGNERS = ['v1', 'v2', 'v3'];

/** Puts approvals into the data folder of a node, as the command does. */
function install(
  { dir, genesis }: Cluster,
  name: string,
  { signers = SIGNERS, ...upgrade }: Upgrade & { readonly signers?: readonly string[] },
): void {
  const { chainId } = genesis;
  const approvals = signers.map(person).map(({ key: publicKey, seed }) => ({
    publicKey,
    signature: sign(seed, upgradeBytes(chainId, upgrade)),
  }));
  installUpgrade(join(dir, name), { form: 'busbar-upgrade/1', chainId, ...upgrade, approvals });
}

async function clusterOf(t: TestContext, format: number): Promise<Cluster> {
  const cluster = new Cluster({ validators: 4, format, followers: ['late'] });
  t.after(() => cluster.close());
  await cluster.startAll();
  return cluster;
}

const nodeOf = (cluster: Cluster, name: string) => {
  const node = cluster.nodes.get(name);
  assert.ok(node);
  return node;
};

const versionAt = (cluster: Cluster, name: string, height: bigint): number | undefined => {
  const bytes = nodeOf(cluster, name).store.block(height);
  return bytes && decodeBlock(bytes)?.head.version;
};

const why = (cluster: Cluster, name: string): string => {
  const node = nodeOf(cluster, name);
  const { causes } = whyView(node, { degraded: degradedOf(node), roles: ['validator'] });
  return causes.map(({ code, detail }) => `${code}: ${detail}`).join('\n');
};

test('consensus 8.6: nodes change their rules as they run, or wait for approvals', async (t) => {
  const cluster = await clusterOf(t, 1);
  const height = cluster.height('v1') + 8n;
  const upgrade = { version: NEWEST_VERSION, height };
  for (const name of cluster.names) if (name !== 'v4') install(cluster, name, upgrade);
  assert.ok(await cluster.until((node) => node.executor.at.parent.height >= height - 4n));
  assert.match(
    why(cluster, 'v1'),
    new RegExp(`rules version ${NEWEST_VERSION} takes effect at height ${height}`),
  );

  const others = cluster.names.filter((name) => name !== 'v4');
  const pass = (node: { executor: { at: { parent: { height: bigint } } } }): boolean =>
    node === nodeOf(cluster, 'v4') || node.executor.at.parent.height > height + 2n;
  assert.ok(await cluster.until(pass), 'three of four go on');
  assert.equal(cluster.height('v4'), height - 1n, 'by its own rules it takes no such block');
  assert.match(why(cluster, 'v4'), /UNKNOWN_VERSION: .*busbar upgrade install/);
  assert.deepEqual(
    [versionAt(cluster, 'v1', height - 1n), versionAt(cluster, 'v1', height)],
    [1, NEWEST_VERSION],
  );

  install(cluster, 'v4', upgrade);
  const goal = cluster.height('v1') + 3n;
  assert.ok(await cluster.reach(goal), 'it goes on by itself');
  assert.doesNotMatch(why(cluster, 'v4'), /UNKNOWN_VERSION/);

  // The file did its work: the state tells from which height on the rules hold.
  await cluster.stop('v1');
  const again = await cluster.start('v1');
  assert.equal(again.executor.at.chain.version, NEWEST_VERSION);
  assert.deepEqual(
    again.executor
      .world()
      .get(UPGRADES, '')
      ?.all.map((one) => one.height),
    [height],
  );

  install(cluster, 'late', upgrade);
  await cluster.start('late');
  assert.ok(await cluster.reach(cluster.height('v2') + 2n), 'a new node replays both versions');
  assert.equal(versionAt(cluster, 'late', height - 1n), 1);
  assert.deepEqual(cluster.refusals, []);
  assert.equal(others.length, 5);
});

test('consensus 8.6: where most nodes lack the approvals nothing changes', async (t) => {
  const cluster = await clusterOf(t, 3);
  const height = cluster.height('v1') + 6n;
  install(cluster, 'v1', { version: NEWEST_VERSION, height });
  assert.ok(await cluster.reach(height + 3n));
  assert.equal(versionAt(cluster, 'v1', height), 3);
  assert.equal(nodeOf(cluster, 'v1').executor.at.chain.version, 3);
});

test('consensus 8.6: two of four wait for a third', async (t) => {
  const cluster = await clusterOf(t, 2);
  const height = cluster.height('v1') + 6n;
  const upgrade = { version: NEWEST_VERSION, height };
  for (const name of ['centre', 'standby', 'v1', 'v2']) install(cluster, name, upgrade);
  assert.ok(await cluster.reach(height - 1n));
  await new Promise((resolve) => setTimeout(resolve, 1500));
  assert.equal(cluster.height('v1'), height - 1n);
  install(cluster, 'v3', upgrade);
  assert.ok(
    await cluster.until(
      (node) => node === nodeOf(cluster, 'v4') || node.executor.at.parent.height > height,
    ),
  );
  install(cluster, 'v4', upgrade);
  assert.ok(await cluster.reach(height + 3n));
  assert.equal(versionAt(cluster, 'v4', height), NEWEST_VERSION);
});

test('consensus 8.6: signatures count; a program without the rules stops', async (t) => {
  const cluster = await clusterOf(t, 4);
  const height = cluster.height('v1') + 6n;
  for (const name of cluster.names)
    install(cluster, name, { version: 5, height, signers: ['v1', 'v2', 'ann'] });
  assert.ok(await cluster.reach(height + 1n), 'two of four and a home are no quorum');
  const next = cluster.height('v1') + 8n;
  for (const name of cluster.names) install(cluster, name, { version: 99, height: next });
  assert.ok(await cluster.reach(next - 3n));
  assert.ok(await cluster.until(() => why(cluster, 'v1').includes('UNKNOWN_VERSION')));
  assert.match(why(cluster, 'v1'), /UNKNOWN_VERSION: .*version 99, .*install a newer busbar/);
  assert.ok(await cluster.reach(next - 1n));
  await new Promise((resolve) => setTimeout(resolve, 2000));
  assert.equal(cluster.height('v1'), next - 1n);
});

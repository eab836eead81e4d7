// Bugs in the state machine on real nodes with real stores (consensus 5b).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Money } from '../../core/src/amount.js';
import type { TxOf } from '../../core/src/tx.js';
import type { OnWrite } from '../../state/src/containment/supervisor.js';
import { PARKED } from '../../state/src/parking/tables.js';
import { isInChain } from '../../state/src/tx/replay.js';
import { World } from '../../state/src/world.js';
import { person } from '../../state/test/harness.js';
import { degradedOf } from '../src/health/degraded.js';
import { exitStatusOf } from '../src/process/lastResort.js';
import { Cluster, type ClusterOptions } from './cluster.js';

const CURSED = 777n;

const failCursedTransfer: OnWrite = (unit, { index }) => {
  const isCursed =
    unit.kind === 'tx' && unit.tx.kind === 'transfer' && unit.tx.body.amount === CURSED;
  if (isCursed && index === 1) throw new TypeError('injected');
};

function createTransfer(cluster: Cluster, amount: bigint): TxOf<'transfer'> {
  const to = cluster.idOf(person('bob'));
  return cluster.tx(person('ann'), 'transfer', {
    market: '',
    to,
    amount: amount as Money,
    memo: new Uint8Array(0),
  });
}

async function withCluster(
  options: Partial<ClusterOptions>,
  run: (cluster: Cluster) => Promise<void>,
): Promise<void> {
  const cluster = new Cluster({ validators: 4, maxIdleMs: 1000, ...options });
  try {
    await run(cluster);
  } finally {
    await cluster.close();
  }
}

function findNode(cluster: Cluster, name: string) {
  const node = cluster.nodes.get(name);
  assert.ok(node);
  return node;
}

for (const format of [1, 6])
  test(`consensus 5b.1b: version ${format} drops a transaction with a bug on every node`, () =>
    withCluster({ format }, async (cluster) => {
      for (const name of cluster.names) cluster.bugs.set(name, failCursedTransfer);
      await cluster.startAll();
      assert.ok(await cluster.reach(1n));
      const sender = findNode(cluster, 'v2');
      const [cursed, sound] = [createTransfer(cluster, CURSED), createTransfer(cluster, 1n)];
      for (const { bytes } of [cursed, sound]) await sender.intake.submit(bytes);
      assert.ok(await cluster.until(({ executor }) => isInChain(executor.world(), sound.id)));
      assert.ok(
        await cluster.until(({ mempool }) => mempool.refusedWith(cursed.id) === 'EXECUTION_FAULT'),
      );
      const again = await sender.intake.submit(cursed.bytes);
      assert.deepEqual(again, { id: cursed.id, status: 'rejected', code: 'EXECUTION_FAULT' });
      assert.ok(await cluster.reach(cluster.height('v2') + 2n));
      const journal = await sender.store.readJournal();
      assert.ok(!journal.some(({ id }) => Buffer.compare(id, cursed.id) === 0));
      assert.deepEqual([...cluster.stopped], []);
    }));

test('consensus 5b.8: a node that fails at a final block stops with 70 until it is updated', () =>
  withCluster({}, async (cluster) => {
    cluster.bugs.set('v4', failCursedTransfer);
    await cluster.startAll();
    assert.ok(await cluster.reach(1n));
    await findNode(cluster, 'v1').intake.submit(createTransfer(cluster, CURSED).bytes);
    // The second time it meets the block by sync.
    for (const source of ['consensus', 'sync']) {
      assert.ok(await cluster.until(() => cluster.stopped.has('v4')));
      const error = cluster.stopped.get('v4');
      assert.ok(error);
      assert.deepEqual([error.code, exitStatusOf(error)], ['OWN_FAULT', 70]);
      assert.match(error.message, /transaction \w+ \(transfer\).*Delete nothing/s);
      assert.equal(findNode(cluster, 'v4').loop.alarm, undefined);
      await cluster.stop('v4');
      assert.ok(await cluster.reach(cluster.height('v1') + 2n));
      cluster.stopped.clear();
      if (source === 'sync') cluster.bugs.delete('v4');
      await cluster.start('v4');
    }
    assert.ok(await cluster.reach(cluster.height('v1') + 1n));
  }));

test('consensus 5b.9: where no block can be made, nodes keep running and go on after the fix', () =>
  withCluster({}, async (cluster) => {
    await cluster.startAll();
    assert.ok(await cluster.reach(1n));
    const last = cluster.height('centre') + 3n;
    for (const name of cluster.names)
      cluster.bugs.set(name, (unit) => {
        if (unit.kind === 'block' && cluster.height(name) >= last) throw new TypeError('injected');
      });
    assert.ok(
      await cluster.until(() => degradedOf(findNode(cluster, 'centre')).includes('OWN_FAULT')),
    );
    assert.equal(cluster.height('centre'), last);
    assert.deepEqual([...cluster.stopped], []);
    cluster.bugs.clear();
    assert.ok(await cluster.reach(last + 2n));
    assert.deepEqual(degradedOf(findNode(cluster, 'centre')), []);
  }));

test('consensus 5b.9: a rule that throws at intake refuses the transaction', () =>
  withCluster({ validators: 1 }, async (cluster) => {
    const node = await cluster.start('v1');
    const { isMember } = World.prototype;
    World.prototype.isMember = () => {
      throw new TypeError('injected');
    };
    const result = await node.intake.submit(createTransfer(cluster, 1n).bytes).finally(() => {
      World.prototype.isMember = isMember;
    });
    assert.equal('code' in result && result.code, 'EXECUTION_FAULT');
    assert.notEqual(
      (await node.intake.submit(createTransfer(cluster, 2n).bytes)).status,
      'rejected',
    );
  }));

test('consensus 5b.3: a node without the bug syncs through a parked step', () =>
  withCluster({ rate: 600 }, async (cluster) => {
    const running = cluster.names.filter((name) => name !== 'v4');
    for (const name of running) {
      cluster.bugs.set(name, (unit) => {
        if (unit.kind === 'step' && unit.due.period === 0n) throw new TypeError('injected');
      });
      await cluster.start(name);
    }
    const isParked = () =>
      cluster.until(({ executor }) => executor.world().entries(PARKED).length === 1);
    assert.ok(await isParked());
    await cluster.start('v4');
    assert.ok(await isParked());
    assert.ok(await cluster.reach(cluster.height('v1') + 2n));
  }));

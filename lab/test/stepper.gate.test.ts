// The stepper with real nodes in one process. test/e2e/steppedDev.long.test.ts has node processes.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import type { Money } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import type { RunningParts } from '../../node/src/parts.js';
import { SteppedClock } from '../../node/src/stepping/steppedClock.js';
import { createSteppedNodes } from '../../node/src/stepping/steppedNodes.js';
import { Cluster } from '../../node/test/cluster.js';
import { BALANCES } from '../../state/src/tables/accounts.js';
import { person } from '../../state/test/harness.js';
import { Stepper } from '../src/stepping/stepper.js';

async function start(t: TestContext) {
  const stepped = new SteppedClock(0);
  const cluster = new Cluster({ validators: 4, rate: 1, maxIdleMs: 900_000, stepped });
  t.after(() => cluster.close());
  await cluster.startAll();
  const stepper = new Stepper(0);
  t.after(() => stepper.stop());
  const listNodes = () => [...cluster.nodes.values()] as RunningParts[];
  stepper.addProcess(createSteppedNodes(stepped, listNodes));
  await stepper.advanceTo(1000, { endsWithBlock: true });
  const getNode = (name: string) => present(cluster.nodes.get(name), name) as RunningParts;
  return { cluster, stepper, getNode };
}

test('a node that has opened a height alone does not hold the clock up', async (t) => {
  const { cluster, stepper, getNode } = await start(t);
  // This happens when a transaction is reported just before the block that holds it is final.
  getNode('v2').loop.push({ kind: 'reason', why: 'transactions', ids: [] });
  await stepper.advanceTo(1000, { stop: AbortSignal.timeout(30_000) });
  assert.equal(stepper.nowMs, 1000);
  assert.equal(getNode('v2').machine.snapshot().step, 'idle');
  assert.equal(cluster.height('v2'), cluster.height('centre'));
});

test('a transaction that fails in every block does not cause blocks without end', async (t) => {
  const { cluster, stepper, getNode } = await start(t);
  const [ann, bob] = [person('ann'), person('bob')];
  const { available } = present(cluster.world('v1').get(BALANCES, cluster.idOf(ann)), 'ann');
  const body = {
    market: '',
    to: cluster.idOf(bob),
    amount: available as Money,
    memo: new Uint8Array(),
  };
  const both = [cluster.tx(ann, 'transfer', body), cluster.tx(ann, 'transfer', body)];
  const answers = await Promise.all(both.map(({ bytes }) => getNode('v1').intake.submit(bytes)));
  assert.deepEqual(
    answers.map(({ status }) => status),
    ['accepted', 'accepted'],
  );
  const from = cluster.height('v1');
  await stepper.advanceTo(2000, { stop: AbortSignal.timeout(30_000) });
  assert.equal(stepper.nowMs, 2000);
  assert.ok(cluster.height('v1') - from < 30n, `${cluster.height('v1') - from} blocks`);
});

test('a step that ends with a block goes on when the proposer has stopped', async (t) => {
  const { cluster, stepper } = await start(t);
  const from = cluster.height('v1');
  await cluster.stop('centre');
  await stepper.advanceTo(2000, { endsWithBlock: true, stop: AbortSignal.timeout(30_000) });
  assert.ok(cluster.height('v1') > from);
});

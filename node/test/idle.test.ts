// consensus 3.7a: a long maxIdleMs delays no boundary step. fetchTxs.test.ts shows the same for a
// transaction, and the simulator's idle hour measures its delay.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cursorOf } from '../../state/src/boundary/cursor.js';
import { PERIOD } from '../../state/test/harness.js';
import type { NodeParts } from '../src/parts.js';
import { Cluster } from './cluster.js';

test('boundary steps run although no transaction and no idle time opens a height', async () => {
  // An hour of idle time never passes here, and a period takes a second.
  const cluster = new Cluster({ validators: 1, rate: 900, maxIdleMs: 3_600_000 });
  try {
    await cluster.startAll();
    assert.ok(await cluster.reach(1n), 'a start opens the first height');
    const fromMs = cluster.clock().chainNowMs() + PERIOD;
    const hasLaterStep = (node: NodeParts) => cursorOf(node.executor.world()).timeMs > fromMs;
    assert.ok(await cluster.until(hasLaterStep));
  } finally {
    await cluster.close();
  }
});

test('a clock that jumps while a block is stored causes another block at once', async (t) => {
  const cluster = new Cluster({ validators: 1, homes: [], rate: 1, maxIdleMs: 3_600_000 });
  t.after(() => cluster.close());
  const nodes = [await cluster.start('centre'), await cluster.start('v1')];
  let hasJumped = false;
  const { committer } = nodes[1] as NodeParts;
  const commit = committer.commit.bind(committer);
  committer.commit = (...args) => {
    if (!hasJumped) cluster.skip(2n * 3_600_000n);
    hasJumped = true;
    return commit(...args);
  };
  assert.ok(await cluster.until((node) => node.executor.at.parent.timeMs >= 2n * 3_600_000n));
});

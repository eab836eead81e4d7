// What neighbours tell of themselves stays true while they stay connected.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { viewOf } from '../src/query/nodeView.js';
import { Cluster } from './cluster.js';

test('the tips of connected peers follow the chain', async () => {
  const cluster = new Cluster({ validators: 1, maxIdleMs: 1000 });
  try {
    await cluster.startAll();
    const parts = cluster.nodes.get('v1');
    assert.ok(parts);
    const view = viewOf(parts, { name: 'v1', roles: [], version: '0', addressOf: () => '' });
    const told = (): number => view.peers().filter(({ height }) => height >= 2n).length;
    assert.ok(await cluster.until(() => told() === 2));
  } finally {
    await cluster.close();
  }
});

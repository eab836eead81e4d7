// What keeps a large community's blocks within the proposal timeout (consensus 3.6b).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Money } from '../../core/src/amount.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { genesisState } from '../../state/src/genesis/start.js';
import { ENROLLED } from '../../state/src/schema.js';
import { World } from '../../state/src/world.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { timingOf } from '../src/engine/height.js';
import { Pace } from '../src/engine/pace.js';
import { until } from '../../test/support/until.js';
import { Cluster } from './cluster.js';

function findTimeouts(layout: string, meters: number) {
  const at = genesisState(readGenesis(testGenesis(['ann'], { layout })));
  const world = new World(at.base);
  world.set(ENROLLED, 'spot', { meters });
  world.takeOver();
  const { proposeTimeoutMs, timeoutCapMs } = timingOf(at, 1);
  return [proposeTimeoutMs, timeoutCapMs];
}

test('the proposal timeout grows with the meters only in the layout sheets', () => {
  assert.deepEqual(findTimeouts('tree', 20_000), [1000, 10_000]);
  assert.deepEqual(findTimeouts('sheets', 20), [1005, 10_005]);
  assert.deepEqual(findTimeouts('sheets', 20_000), [6000, 15_000]);
});

test('a proposer enlarges its blocks only after one that was quick to build', () => {
  const pace = new Pace();
  pace.built(1n, 1000, true);
  pace.decided(1n, 0);
  assert.equal(pace.limit, 1000);
  pace.built(2n, 1000, false);
  pace.decided(2n, 0);
  assert.equal(pace.limit, 1250);
});

test('consensus 3.7a: only the block after a full one does not wait for minBlockMs', async (t) => {
  const timeouts = { proposeTimeoutMs: 10_000, voteTimeoutMs: 10_000 };
  const consensus = { minBlockMs: 1000, senderQuota: 2000, ...timeouts };
  const cluster = new Cluster({ validators: 1, rate: 1, consensus });
  t.after(() => cluster.close());
  await cluster.startAll();
  const { machine, mempool, committer } = cluster.nodes.get('centre') ?? assert.fail();
  const handle = t.mock.method(machine, 'handle');
  const sizes = new Map<bigint, number>();
  committer.onFinal(({ block, txs }) => sizes.set(block.head.height, txs.length));
  const [ann, to] = [person('ann'), cluster.idOf(person('bob'))];
  const body = { market: '', to, amount: 1n as Money, memo: new Uint8Array(0) };
  for (let i = 0; i < 1100; i++) mempool.add(cluster.tx(ann, 'transfer', body), ann.key);
  await until('all transfers are final', () => mempool.size === 0);
  const waits = handle.mock.calls.flatMap(({ arguments: [input] }) =>
    input.kind === 'startHeight' && (sizes.get(input.height - 1n) ?? 0) >= 100
      ? [input.timing.minBlockMs]
      : [],
  );
  assert.deepEqual(waits, [0, 1000]);
});

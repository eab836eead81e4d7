// What keeps a large community's blocks within the proposal timeout (consensus 3.6b).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { genesisState } from '../../state/src/genesis/start.js';
import { ENROLLED } from '../../state/src/schema.js';
import { World } from '../../state/src/world.js';
import { testGenesis } from '../../state/test/harness.js';
import { timingOf } from '../src/engine/height.js';
import { Pace } from '../src/engine/pace.js';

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

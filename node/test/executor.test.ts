// What a node makes blocks on, after a start at any height.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import { PLANNED } from '../../state/src/changes/tables.js';
import { QUICK, TestChain, testGenesis } from '../../state/test/harness.js';
import { Executor } from '../src/engine/executor.js';

test('a node that starts just before the height of an upgrade follows the new rules', () => {
  const chain = new TestChain(testGenesis([], { format: NEWEST_VERSION - 1 }), QUICK);
  const world = chain.world();
  world.set(PLANNED, '', { version: NEWEST_VERSION, height: 1n });
  world.takeOver();
  const { at, due } = new Executor(chain.at, { verify: chain.verify });
  assert.deepEqual([due?.height, at.chain.version], [1n, NEWEST_VERSION]);
});

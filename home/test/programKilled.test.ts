// Home programs run as child processes here, so this test needs the real clock and cannot share a
// process with the tests in program.test.ts.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { killHomes } from './killed.js';

test('killed with -9 it loses no bond, and sells nothing twice', async (t) => {
  const { bids, bondsLost, twice } = await killHomes({ rate: 60, kills: 2, seed: 1 });
  t.diagnostic(`${bids} bids`);
  assert.ok(bids > 0, 'there was something to lose');
  assert.deepEqual({ bondsLost, twice }, { bondsLost: 0, twice: 0 });
});

// Home programs run as child processes here, which cannot follow a stepped clock.
// Needs its own process: it replaces `Date.now`.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SharedClock } from '../../test/support/sharedClock.js';
import { killHomes } from './killed.js';

test('killed with -9 it loses no bond, and sells nothing twice', async (t) => {
  const { bids, bondsLost, twice } = await killHomes({
    rate: 60,
    kills: 2,
    seed: 1,
    clock: new SharedClock(),
  });
  t.diagnostic(`${bids} bids`);
  assert.ok(bids > 0, 'there was something to lose');
  assert.deepEqual({ bondsLost, twice }, { bondsLost: 0, twice: 0 });
});

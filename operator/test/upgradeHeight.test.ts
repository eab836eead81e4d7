// How far ahead an upgrade lies on a chain that makes an idle block every two minutes.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { blocksIn } from '../src/governance/upgradeHeight.js';

test("a sole validator's upgrade waits an hour, and that of several a thousand blocks", () => {
  const usual = { wanted: undefined, demo: false, isSoleValidator: true };
  const count = (given: object) =>
    blocksIn({ height: 5n, blockMs: 120_000 }, { ...usual, ...given });
  assert.deepEqual([{}, { hours: 0n }, { hours: 2n }, { wanted: 35n }].map(count), [
    2160n,
    30n,
    60n,
    30n,
  ]);
  assert.throws(() => count({ wanted: 34n }), { code: 'USAGE' });
  assert.equal(count({ hours: 2n, isSoleValidator: false }), 1000n);
});

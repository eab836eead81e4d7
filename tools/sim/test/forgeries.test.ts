// A small run of what `npm run sim -- light` does by the hundred thousand.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openCrypto } from '../../../platform/src/crypto/backend.js';
import { tryForgeries } from '../src/light/run.js';
import { listRuns } from '../../../test/seed.js';

test('light-clients 3.2, 4.1, 4.2: no forgery is believed, and no honest answer doubted', () => {
  const crypto = openCrypto(() => undefined);
  for (const { seed, count, isFixed } of listRuns(100)) {
    const { forged, honest } = tryForgeries({
      seed,
      forged: 16 * count,
      honest: 3 * count,
      crypto,
    });
    for (const { name, believed } of forged) assert.equal(believed, 0, `${name}, seed ${seed}`);
    for (const { name, tries, believed } of honest)
      assert.equal(believed, tries, `${name}, seed ${seed}`);
    if (isFixed) for (const { name, tries } of [...forged, ...honest]) assert.ok(tries > 50, name);
  }
});

// A small run of what `npm run sim -- light` does by the hundred thousand.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openCrypto } from '../../../node/src/crypto/backend.js';
import { tryForgeries } from '../src/light/run.js';
import { SEED as seed } from '../../../test/seed.js';

test('light-clients 3.2, 4.1, 4.2: no forgery is believed, and no honest answer doubted', () => {
  const crypto = openCrypto(() => undefined);
  const { forged, honest } = tryForgeries({ seed, forged: 1600, honest: 300, crypto });
  for (const { name, tries, believed } of forged)
    assert.deepEqual([tries > 50, believed], [true, 0], `${name}, seed ${seed}`);
  for (const { name, tries, believed } of honest)
    assert.deepEqual([tries > 50, believed], [true, tries], `${name}, seed ${seed}`);
});

// A meter chooses its sequence numbers. The highest one must not stop what the centre does later.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { supports, VERSIONS } from '../../core/src/rules.js';
import { createMarket, MovingStreet } from './movingStreet.js';

const HIGHEST = 2n ** 64n - 1n;
// In this market the end of a binding adds two readings.
const spot = createMarket('spot', 15, { mechanism: 'uniform' });

for (const version of VERSIONS.filter((one) => supports(one, 'unbindMeter')))
  test(`version ${version}: a binding ends after the highest sequence numbers`, () => {
    for (const sequence of [HIGHEST, HIGHEST - 1n])
      for (const isUpgraded of version < 6 ? [false, true] : [false]) {
        const street = new MovingStreet([spot], version);
        street.send(15, street.read(15, 100n, { sequence }));
        if (isUpgraded) street.chain.upgrade();
        street.send(20, street.unbind(130n));
        street.runUntil(47);
        assert.deepEqual(street.printBills(), ['spot 15: 100', 'spot 30: 30', 'spot 45: 0']);
      }
  });

test('a meter is exchanged after the highest sequence number', () => {
  const street = new MovingStreet([spot]);
  street.send(15, street.read(15, 100n, { sequence: HIGHEST }));
  street.send(30, street.replace(30, 130n));
  street.runUntil(32);
  assert.deepEqual(street.printBills(), ['spot 15: 100', 'spot 30: 30']);
});

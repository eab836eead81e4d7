// A battery whose owner names no wear is not cycled as if that were free.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { equipmentOf } from '../src/devices/equipment.js';
import { devicesForm } from '../src/devices/settings.js';

test('a battery wears by 0.04 per kWh, unless its settings say otherwise', () => {
  const computeWear = (decimals: number, given: object = {}) => {
    const battery = { capacityKwh: 10, mostKw: 5, ...given };
    return equipmentOf(devicesForm.parse({ battery }), decimals).battery?.wear;
  };
  assert.deepEqual([computeWear(5), computeWear(1)], [4000n, 0n]);
  assert.equal(computeWear(5, { wearPerKwh: '0' }), 0n);
});

// A month of `npm run bench -- signal`, in which evcc fetches its tariff three times a day.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { generateProfiles } from '../src/demo/generate.js';
import { BEHAVIOURS, simulateStreet } from './signalMonth.js';

/** A street in which many cars return from work during the last sunny hour. */
const SEED = 6;
const profiles = generateProfiles({ seed: SEED, homes: 20, days: 30 });

const simulate = (name: keyof typeof BEHAVIOURS, hasNightTariff: boolean) =>
  simulateStreet({ profiles, seed: SEED, hasNightTariff }, BEHAVIOURS[name], 8);

for (const hasNightTariff of [false, true])
  test(`followers share 10 % more and make no new peak (night tariff: ${hasNightTariff})`, () => {
    const signal = simulate('signal', hasNightTariff);
    assert.equal(signal.missedWh, 0);
    for (const name of ['on arrival', 'own sun'] as const) {
      const other = simulate(name, hasNightTariff);
      const shown = JSON.stringify({ seed: SEED, signal, [name]: other });
      assert.ok(signal.sharedWh >= 1.1 * other.sharedWh, shown);
      assert.ok(signal.importPeakW <= other.importPeakW, shown);
      assert.ok(signal.exportPeakW <= other.exportPeakW, shown);
    }
    // Equal prices make a herd in the last cheap slots of the night.
    if (hasNightTariff) assert.ok(simulate('unstaggered', true).importPeakW > signal.importPeakW);
  });

// Batteries that sell to neighbours, on one measured day. Longer: tools/bench/markets.ts.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { PROFILE_MS } from '../src/demo/profiles.js';
import { daysOf } from '../src/experiments/days.js';
import { addBatteries, computeGridOnly, runStreet } from './batteryStreet.js';

const DATA = join(import.meta.dirname, '../../../../shared/data/gsy-rebase-20');
const path = join(DATA, 'community20_30days_15min.csv');
const skip = existsSync(path) ? false : 'the folder shared/data is not beside the repository';

test('four batteries raise the gain of sharing by half, and no owner loses', { skip }, async () => {
  const plain = daysOf({ path, day: 8, days: 1 }, 1, true).profilesIn(PROFILE_MS);
  const selling = addBatteries(plain, 4, true);
  const gridOnly = computeGridOnly(selling, PROFILE_MS);
  const computeGain = (incomes: readonly number[]): number =>
    incomes.reduce((sum, income) => sum + income, -gridOnly);
  const keeping = addBatteries(plain, 4, false);
  const before = await runStreet(keeping, 'metered');
  assert.equal(before.exportedWh, 0n, 'without consent');
  for (const mechanism of ['metered', 'call'] as const) {
    const { incomes, exportedWh, spilledWh } = await runStreet(selling, mechanism);
    const ratio = computeGain(incomes) / computeGain(before.incomes);
    assert.ok(ratio >= 1.5, `${mechanism}: ${ratio}`);
    assert.ok(
      10n * spilledWh < exportedWh,
      `${mechanism}: ${spilledWh} of ${exportedWh} Wh unsold`,
    );
    // One day's contract prices can outweigh its sales, so an owner is compared within a market.
    const without = mechanism === 'metered' ? before : await runStreet(keeping, mechanism);
    for (const [i, { name, devices }] of selling.homes.entries()) {
      const change = (incomes[i] as number) - (without.incomes[i] as number);
      assert.ok(devices === undefined || change >= 0, `${mechanism}: ${name} gains ${change}`);
    }
  }
});

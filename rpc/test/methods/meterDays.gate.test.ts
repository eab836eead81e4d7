// Three days around each change of the clocks, with all that meters do: nothing is left over, and
// the statements verify. A whole year: tools/bench/meterYear.ts.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SECOND_SEED } from '../../../test/seed.js';
import { Household } from './household.js';
import { residueOf, verifiedStatement } from './residue.js';

const zone = 'Europe/Berlin';
const CHANGES = [
  { days: ['2027-03-27', '2027-03-28', '2027-03-29'], offset: '+01:00', hours: 23 },
  { days: ['2027-10-30', '2027-10-31', '2027-11-01'], offset: '+02:00', hours: 25 },
] as const;

const RUNS = [
  ...CHANGES.map((change) => ({ ...change, seed: change.hours })),
  { ...CHANGES[SECOND_SEED % 2 === 0 ? 0 : 1], seed: SECOND_SEED },
];

for (const { days, offset, hours, seed } of RUNS)
  test(`a household settles to zero residue around a day of ${hours} hours`, async (t) => {
    t.diagnostic(`seed ${seed}`);
    const [from, day, to] = days;
    const life = { fromMs: Date.parse(`${from}T00:00${offset}`), periods: 4 * (48 + hours) };
    const household = new Household({ ...life, seed, silentAt: [Date.parse(`${day}T01:00Z`)] });
    household.live();
    const all = await verifiedStatement(household, { from, to, zone });
    for (const [name, left] of Object.entries(residueOf(household, [all])))
      assert.equal(left, 0n, name);
    const { rows, sum } = await verifiedStatement(household, { from: day, to: day, zone });
    assert.deepEqual([rows.length, sum.periods], [hours, String(4 * hours)]);
    if (seed === SECOND_SEED) return;
    const { gaps, exchanges, rollovers } = household.met;
    assert.ok(gaps > 0 && exchanges === 1 && rollovers === 1, JSON.stringify(household.met));
  });

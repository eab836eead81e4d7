// The comparison "with the grid alone" (settlement 9).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { computeGridOnly, sumGridOnlyIncome } from '../src/gridOnly.js';

const DAY = { retail: 340n, feedIn: 80n };
const NIGHT = { retail: 240n, feedIn: 60n };

test('a period with the grid alone: income is positive where the home receives money', () => {
  assert.deepEqual(computeGridOnly(DAY, { importWh: 1000n, exportWh: 0n }), {
    charge: 340_000n,
    credit: 0n,
    income: -340_000n,
  });
  assert.equal(computeGridOnly(DAY, { importWh: 0n, exportWh: 500n }).income, 40_000n);
});

test('a span with the grid alone prices each period on its own terms', () => {
  const series = { importWh: [1000n, 1000n, 0n], exportWh: [0n, 0n, 2000n] };
  const income = sumGridOnlyIncome(series, (index) => (index === 0 ? DAY : NIGHT));
  assert.equal(income, -340_000n - 240_000n + 120_000n);
});

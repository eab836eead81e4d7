// No accepted set of trades exceeds a line, for some hundred of the cases of `bench/lines`.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { caseFault, nothingSeen, overload } from './lineCases.js';
import { listRuns } from '../../test/seed.js';

const CASES = { reputation: 400, neighbourhood: 400, chain: 25 } as const;

for (const through of ['reputation', 'neighbourhood', 'chain'] as const)
  for (const { seed, count, isFixed } of listRuns(CASES[through]))
    test(`${through}: no line is exceeded in ${count} cases of seed ${seed}`, () => {
      const seen = nothingSeen();
      for (let number = 0; number < count; number++)
        assert.equal(caseFault(through, { seed, number }, seen), undefined);
      if (isFixed) assert.ok(seen.trades > 0 && seen.refused > 0, JSON.stringify(seen));
    });

test('the count finds 1 Wh too much either way, and lets a full line be eased', () => {
  const lines = [
    { from: 0, capacityWh: 100, baseWh: 0 },
    { from: 0, capacityWh: 100, baseWh: 150 },
  ];
  const trade = (sellNode: number, buyNode: number, energyWh: number, biddingRound = 1) => {
    return { sellNode, buyNode, energyWh, biddingRound };
  };
  assert.equal(overload(lines, [trade(0, 1, 60), trade(0, 1, 40), trade(2, 0, 10)]), undefined);
  assert.match(overload(lines, [trade(0, 1, 60), trade(0, 1, 41, 2)]) ?? '', /101 Wh on line 0/);
  assert.match(overload(lines, [trade(1, 0, 101)]) ?? '', /101 Wh on line 0/);
  assert.match(overload(lines, [trade(1, 2, 1)]) ?? '', /151 Wh on line 1/);
  const cancelled = { ...trade(0, 1, 60), endsAfter: 1 };
  assert.equal(overload(lines, [cancelled, trade(0, 1, 100, 2)]), undefined);
});

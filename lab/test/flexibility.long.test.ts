// The homes that ship offer flexibility: whole runs of `sim market`, a few hours each.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sumOf } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import type { DevicePeriod } from '../src/demo/devices.js';
import { type Counts, equip } from '../src/demo/equip.js';
import { generateProfiles } from '../src/demo/generate.js';
import { cutProfiles, PROFILE_MS, resample } from '../src/demo/profiles.js';
import type { MarketSetting } from '../src/experiments/founding.js';
import { outcomeOf, type PeriodOutcome } from '../src/experiments/outcome.js';
import { trade } from '../src/experiments/trade.js';
import { periodMsOf } from '../src/network/genesis.js';

const [FEED_IN, RETAIL] = [80n, 300n];
const DAY = generateProfiles({ seed: 1, homes: 4, days: 1 });
type Market = Pick<MarketSetting, 'mechanism' | 'params'>;
const GAME: Market = {
  mechanism: 'neighbourhood',
  params: { pricing: 'internal', edges: [], suspectAfter: 1 },
};
// One flag would bar a home, so a run without refusals had none.
const AUCTION: Market = { mechanism: 'neighbourhood', params: { edges: [], suspectAfter: 1 } };
const UNIFORM: Market = { mechanism: 'uniform' };

/** Runs the hours of the day from one up to another; the generated day begins at 06:00. */
async function run(
  market: Market,
  [from, to]: readonly [number, number],
  { error = 0, ...counts }: Partial<Counts> & { readonly error?: number } = {},
) {
  const cut = cutProfiles(DAY, {
    from: (from - 6) * 4,
    periods: (to - from) * 4,
    periodMs: PROFILE_MS,
  });
  const plain = resample(cut, periodMsOf(market.mechanism));
  const traded = await trade({
    market: { ...market, retail: '0.30', feedIn: '0.08' },
    profiles: equip(plain, { batteries: 0, cars: 0, ...counts }),
    taste: { seed: 1, error },
  });
  const outcome = outcomeOf(traded);
  assert.deepEqual(outcome.counts.refused, {});
  for (const { tradedWh, deliveredWh } of outcome.periods) assert.ok(tradedWh - deliveredWh <= 2n);
  const listPeriods = (home: number): readonly DevicePeriod[] =>
    present(traded.homes.all[home]?.devices, 'devices').periods.slice(0, plain.periods);
  const bills = sumOf(outcome.homes.map(({ bill }) => bill));
  return { ...outcome, plain, bills, listPeriods };
}

const sumTraded = (periods: readonly PeriodOutcome[]): bigint =>
  sumOf(periods.map(({ tradedWh }) => tradedWh));

test('market-neighbourhood 1.7: sellers get more than feed-in where supply is short', async () => {
  const { periods, plain } = await run(GAME, [6, 10]);
  const sum = (what: 'importWh' | 'exportWh', i: number): bigint =>
    sumOf(plain.homes.map((home) => home[what][i] ?? 0n));
  const short = periods.filter(
    (_, i) => sum('exportWh', i) >= 20n && sum('exportWh', i) < sum('importWh', i),
  );
  assert.ok(short.length >= 6, `${short.length} periods`);
  for (const { price = 0n, tradedWh, possibleWh } of short) {
    assert.ok(price > FEED_IN && price < RETAIL, `${price}`);
    assert.ok(tradedWh * 10n >= possibleWh * 9n, `${tradedWh} of ${possibleWh}`);
  }
  const plentiful = periods.filter((_, i) => sum('exportWh', i) > 5n * sum('importWh', i));
  assert.deepEqual(new Set(plentiful.map(({ price }) => price)), new Set([FEED_IN]));
});

test('batteries lower a community bill, and leave it the scarce morning surplus', async () => {
  const [without, withTwo] = [
    await run(UNIFORM, [6, 30]),
    await run(UNIFORM, [6, 30], { batteries: 2 }),
  ];
  const wear = sumOf(withTwo.homes.map((home) => home.wear));
  assert.ok(withTwo.bills + wear < without.bills, `${withTwo.bills} + ${wear}, ${without.bills}`);
  const sumMorning = ({ periods }: typeof without): bigint => sumTraded(periods.slice(0, 12));
  assert.ok(sumMorning(withTwo) * 10n >= sumMorning(without) * 9n);
});

for (const [name, market] of Object.entries({
  GAME,
  AUCTION,
  UNIFORM,
  CALL: { mechanism: 'call' },
}))
  test(`a generator sells in the evening, never below its cost: ${name}`, async () => {
    const { periods, listPeriods } = await run(market, [22, 23], { generators: 1 });
    assert.ok(sumTraded(periods) > 500n, `${sumTraded(periods)}`);
    for (const [i, { exportWh, importWh }] of listPeriods(2).entries()) {
      const { tradedWh, price = RETAIL } = present(periods[i], 'a period');
      assert.deepEqual([exportWh, importWh], [tradedWh, 0n], 'it runs for what was sold');
      assert.ok(price > 180n, `${price}`);
    }
  });

test('a heat pump bids for the surplus of neighbours, though its plan is to wait', async () => {
  const { listPeriods } = await run(AUCTION, [11, 12], { heatPumps: 1 });
  const [first, second] = listPeriods(0);
  assert.equal(first?.heatPumpWhy, 'waits');
  assert.equal(second?.heatPumpWhy, 'bought');
});

test('a car gives way to neighbours who pay for the surplus that it would have taken', async () => {
  const { listPeriods } = await run(UNIFORM, [7, 17], { cars: 1 });
  const periods = listPeriods(3);
  assert.equal(sumOf(periods.map(({ carWh }) => carWh)), 10_000n);
  // Before any trade has taught the plan a price, the car would take all of the surplus.
  assert.equal(periods[1]?.carWhy, 'waits');
  assert.ok(present(periods[1], 'a period').exportWh > 0n);
});

test('a generator follows the meter, so its trades survive a wrong forecast', async () => {
  const { listPeriods, periods } = await run(UNIFORM, [23, 25], { generators: 1, error: 0.2 });
  assert.ok(sumTraded(periods) > 500n);
  assert.deepEqual(
    listPeriods(2).map(({ exportWh }) => exportWh),
    periods.map(({ tradedWh }) => tradedWh),
  );
});

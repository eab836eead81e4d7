// What of a home's energy is free, how its meter counted, and how good its forecast was: figures
// that a page could get wrong without anybody seeing it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MyPeriod, MyPlan } from '../../client/src/my/my.js';
import { guessedIn, hoursOf, offBy } from '../src/views/energy/guessed.js';
import { exceptionsIn, qualitiesOf } from '../src/views/energy/quality.js';
import { type Contract, openOrders, promisedIn, type Stake } from '../src/views/energy/stakes.js';
import { standingOf, sumOfParts } from '../src/views/energy/standing.js';
import { selectNextPlans } from '../src/views/today/nextPlans.js';

const PERIOD_MS = 900_000;

const period = (i: number, state: MyPeriod['state'], wh: Partial<MyPeriod> = {}): MyPeriod => ({
  ...{ start: String(i * PERIOD_MS), state, importWh: '0', exportWh: '0', soldWh: '0' },
  ...{ boughtWh: '0', money: null, gridOnly: null, ...wh },
});

const plan = (i: number, side: MyPlan['side'], state: MyPlan['state'], wh: number): MyPlan => ({
  ...{ market: 'spot', start: String(i * PERIOD_MS), until: '0', side, state, by: 'home' },
  ...{ energyWh: String(wh), price: '1', why: null, lasts: null },
});

const LENGTHS = new Map([['spot', PERIOD_MS]]);
const at = (i: number) => ({ market: 'spot', period: String(i) });

test('an order stands for what of it is in no contract yet', () => {
  const contract = (i: number, energyWh: string) =>
    ({ ...at(i), energyWh, seller: 'ann', buyer: 'bob', state: 'open' }) as unknown as Contract;
  const plans = [
    plan(1, 'sell', 'sent', 70),
    plan(2, 'sell', 'sent', 900),
    plan(3, 'sell', 'sent', 500),
    plan(4, 'buy', 'sent', 300),
    plan(5, 'sell', 'planned', 800),
  ];
  const orders = [
    { ...at(1), state: 'traded' as const, energyWh: '70' },
    { ...at(3), state: 'open' as const, energyWh: '200' },
    { ...at(4), state: 'sealed' as const },
  ];
  const contracts = [contract(1, '30'), contract(1, '40'), contract(2, '100')];
  const open = openOrders({ plans, orders, contracts, lengths: LENGTHS });
  assert.deepEqual(
    open.map(({ startMs, wh, isKnown }) => [startMs / PERIOD_MS, wh, isKnown]),
    [
      [2, 800, false],
      [3, 200, true],
      [4, 300, true],
    ],
  );
  const stake = { startMs: 2 * PERIOD_MS, is: 'promised', wh: 100 };
  assert.deepEqual(promisedIn(contracts.slice(2), 'ann', LENGTHS), [{ ...stake, side: 'sell' }]);
  assert.deepEqual(promisedIn(contracts.slice(2), 'bob', LENGTHS), [{ ...stake, side: 'buy' }]);
});

test('free is what is neither promised nor on sale, and never less than nothing', () => {
  const periods = [
    period(1, 'running', { exportWh: '999' }),
    period(2, 'planned', { exportWh: '500' }),
    period(3, 'planned', { exportWh: '100' }),
    period(4, 'planned', { importWh: '400' }),
  ];
  const stake = (i: number, side: Stake['side'], is: Stake['is'], wh: number): Stake => ({
    ...{ startMs: i * PERIOD_MS, side, is, wh },
  });
  const stakes = [
    stake(2, 'sell', 'promised', 200),
    stake(2, 'sell', 'open', 100),
    stake(3, 'sell', 'promised', 300),
    stake(4, 'buy', 'promised', 50),
    stake(4, 'buy', 'open', 150),
  ];
  const { over, needed, untilMs } = standingOf(periods, stakes, PERIOD_MS);
  assert.deepEqual(over, { promised: 500, open: 100, free: 200 });
  assert.deepEqual(needed, { promised: 50, open: 150, free: 200 });
  assert.equal(sumOfParts(needed), 400);
  assert.equal(untilMs, 5 * PERIOD_MS);
  assert.equal(standingOf([periods[0] as MyPeriod], stakes, PERIOD_MS).untilMs, undefined);
});

test('each period says how it was counted, and a gap is one', () => {
  const reading = (i: number, spread = false) => ({
    ...{ endMs: String(i * PERIOD_MS), importWh: '0', exportWh: '0', sequence: '1', spread },
    keyHolder: 'unknown' as const,
  });
  const settled = (i: number, quality: string) => ({
    ...{ market: 'spot', period: String(i - 1), endMs: String(i * PERIOD_MS), quality },
    ...{ importWh: '0', exportWh: '0' },
  });
  const known = {
    readings: [reading(1), reading(2, true), reading(3), reading(6)],
    periods: [
      settled(1, 'metered'),
      settled(2, 'corrected'),
      settled(3, 'corrected'),
      settled(4, 'substitute'),
    ],
  };
  const times = { periodMs: PERIOD_MS, readUntilMs: 7.5 * PERIOD_MS };
  assert.deepEqual(
    qualitiesOf(known, times).map(({ quality }) => quality),
    ['counted', 'spread', 'corrected', 'substitute', 'missing', 'counted', 'missing'],
  );
  assert.deepEqual(qualitiesOf({ readings: [], periods: [] }, times), []);
  const silent = ['counted', 'substitute', 'substitute', 'missing', 'counted', 'missing'] as const;
  const all = silent.map((quality, i) => ({ endMs: (i + 1) * PERIOD_MS, quality }));
  assert.deepEqual(
    exceptionsIn(all, PERIOD_MS).map((span) => [span.startMs, span.endMs, span.quality]),
    [
      [PERIOD_MS, 3 * PERIOD_MS, 'substitute'],
      [3 * PERIOD_MS, 4 * PERIOD_MS, 'missing'],
      [5 * PERIOD_MS, 6 * PERIOD_MS, 'missing'],
    ],
  );
});

test('periods in which the meter stood still and then leapt are not shown as counted', () => {
  const periods = [500, 500, 0, 0, 0, 2000, 500].map((wh, i) => ({
    ...{ market: 'spot', period: String(i), endMs: String((i + 1) * PERIOD_MS) },
    ...{ quality: 'metered', importWh: String(wh), exportWh: '0' },
  }));
  const all = qualitiesOf({ readings: [], periods }, { periodMs: PERIOD_MS, readUntilMs: 0 });
  assert.deepEqual(exceptionsIn(all, PERIOD_MS), [
    { startMs: PERIOD_MS, endMs: 6 * PERIOD_MS, quality: 'stalled' },
  ]);
});

test('a forecast is measured by what was counted, not by an estimate', () => {
  const periods = [
    period(0, 'settled', { exportWh: '100' }),
    period(1, 'substitute', { importWh: '900' }),
    period(2, 'counted', { importWh: '40' }),
    period(3, 'counted', { importWh: '40' }),
    period(4, 'settled', { importWh: '10' }),
    period(5, 'running'),
  ];
  const expected = (i: number, wh: number) => ({
    ...{ start: String(i * PERIOD_MS), likelyWh: String(wh), lowWh: '-99', highWh: '99' },
  });
  const all = guessedIn(periods, [
    expected(0, 80),
    expected(1, 0),
    expected(2, -50),
    expected(4, 0),
  ]);
  assert.equal(all.length, 5, 'what still runs is not compared');
  assert.equal(offBy(all), (20 + 10 + 10) / 3);
  assert.deepEqual(hoursOf(all), [
    { startMs: 4 * PERIOD_MS, counted: -10, likely: 0 },
    { startMs: 0, counted: 60, likely: 30 },
  ]);
  assert.equal(offBy(guessedIn(periods, [])), undefined);
});

test('Today joins automatic orders into one line, and lists each manual one', () => {
  const automatic = [plan(1, 'buy', 'sent', 251), plan(2, 'buy', 'planned', 1000)];
  assert.deepEqual(selectNextPlans(automatic), automatic.slice(0, 1));
  const manual = automatic.map((one): MyPlan => ({ ...one, by: 'owner' }));
  assert.deepEqual(selectNextPlans(manual), manual);
});

test('Today speaks of a missing forecast only if the home has no plan at all', () => {
  const unknown = (i: number): MyPlan => ({ ...plan(i, null, 'none', 0), why: 'unknown' });
  const sent = plan(2, 'buy', 'sent', 251);
  assert.deepEqual(selectNextPlans([unknown(1), sent, unknown(3)]), [sent]);
  assert.deepEqual(selectNextPlans([unknown(1), unknown(2)]), [unknown(1)]);
});

// The prices and the home's part that the market's view shows for the periods around now.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findCheapHours } from '../src/views/market/cheapHours.js';
import type { MyPeriod } from '../../client/src/my/my.js';
import { chooseLeadingPrice, listMoments } from '../src/views/market/moments.js';

const NOTHING = { importWh: '0', exportWh: '0', soldWh: '0', boughtWh: '0' };
const createPeriod = (start: string, more: Partial<MyPeriod>): MyPeriod => ({
  start,
  state: 'planned',
  money: null,
  gridOnly: null,
  ...NOTHING,
  ...more,
});
const SOURCES = {
  prices: {
    from: '1',
    prices: ['180', null, null, null, null],
    gridPrices: [{ from: '1', retail: '300', feedIn: '80' }],
    sharingPrices: [{ from: '1', price: '190' }],
  },
  periods: [
    createPeriod('10', { state: 'settled', exportWh: '300', soldWh: '400', money: '1' }),
    createPeriod('20', { expected: { sharedWh: '90', gridWh: '10' } }),
    createPeriod('30', { expected: { sharedWh: '0', gridWh: '100' } }),
    createPeriod('40', { expected: { sharedWh: '-10', gridWh: '-90' } }),
  ],
  periodMs: 10,
  hasBids: true,
};

test("the grid's price leads while the pool does little for the home", () => {
  const moments = listMoments(SOURCES);
  assert.deepEqual(
    moments.map((one) => one[chooseLeadingPrice(one)]),
    [180, 190, 300, 80, 190],
  );
  assert.deepEqual(moments[0]?.own, { agreedWh: -400, sharedWh: 0, gridWh: 100, isSettled: true });
});

test('each period has its own sharing price, or none', () => {
  const sharingPrices = [
    { from: '1', price: '200' },
    { from: '3', price: '0' },
    { from: '5', price: null },
  ];
  const moments = listMoments({ ...SOURCES, prices: { ...SOURCES.prices, sharingPrices } });
  assert.deepEqual(
    moments.map(({ shared }) => shared),
    [200, 200, 0, 0, undefined],
  );
});

test('the cheap hours are the longest run of low prices, and a flat curve has none', () => {
  const find = (...prices: number[]) =>
    findCheapHours(prices.map((price, i) => ({ startMs: i, endMs: i + 1, price })));
  assert.deepEqual(find(180, 300, 200, 190, 210, 260), { startMs: 2, endMs: 5, price: 200 });
  assert.deepEqual([find(300, 299, 300), find()], [undefined, undefined]);
});

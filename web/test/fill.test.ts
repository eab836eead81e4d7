// What would have filled an order: a small auction, held again with other prices.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fillOf, type Quote } from '../src/views/market/fill.js';

const quote = (side: Quote['side'], price: number, energyWh: number, own = false): Quote => ({
  ...{ side, price: String(price), energyWh: String(energyWh), green: false, own },
});

test('the smallest change of price that brings the most', () => {
  const sells = [quote('sell', 150, 1000), quote('sell', 190, 500)];
  const rival = quote('buy', 170, 800);
  const outbids = fillOf([...sells, rival, quote('buy', 140, 600, true)], 1n);
  assert.deepEqual(outbids, { change: 31n, energyWh: 600n }, 'a tick above the rival');
  assert.deepEqual(fillOf([...sells, rival, quote('buy', 140, 2000, true)], 1n), {
    ...{ change: 50n, energyWh: 1500n },
  });
  const all = [...sells, rival, quote('buy', 300, 2000, true)];
  assert.equal(fillOf(all, 1n), undefined, 'nobody has more');
  assert.deepEqual(fillOf([rival, quote('sell', 200, 500, true)], 1n), {
    ...{ change: 30n, energyWh: 500n },
  });
});

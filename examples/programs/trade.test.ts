import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startChain } from 'busbar/testing';

test('a buyer and a seller meet in the middle', async (t) => {
  const chain = await startChain({ homes: ['seller', 'buyer'] });
  t.after(() => chain.close());
  const { seller, buyer } = chain.homes;

  await seller.placeOrder({ side: 'sell', kwh: '1', price: '0.10' });
  const order = await buyer.placeOrder({ side: 'buy', kwh: '1', price: '0.20' });
  await chain.advanceTo('cleared');

  const { state, filledKwh, filledPrice } = await order.result();
  assert.deepEqual([state, filledKwh, filledPrice], ['filled', '1', '0.15']);
});

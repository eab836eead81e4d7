// How many orders a market of a genesis file takes unless the file says so (parameters 3).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readGenesis } from '../src/genesis/genesis.js';
import { testGenesis } from './harness.js';

function readMaxOrders(layout: string, mechanism: string, given: object = {}): number | undefined {
  const markets = [{ id: 'spot', mechanism, params: { feedIn: '0.08', retail: '0.30', ...given } }];
  return readGenesis(testGenesis([], { layout, markets })).markets[0]?.params.maxOrders;
}

test('the layout sheets raises the default of maxOrders where matching is cheap', () => {
  assert.equal(readMaxOrders('tree', 'call'), 10_000);
  assert.equal(readMaxOrders('sheets', 'call'), 100_000);
  assert.equal(readMaxOrders('sheets', 'call', { maxOrders: 50 }), 50);
  assert.equal(readMaxOrders('sheets', 'neighbourhood'), 10_000);
  assert.equal(readMaxOrders('sheets', 'metered'), readMaxOrders('tree', 'metered'));
});

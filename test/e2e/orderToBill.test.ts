// From two orders to a bill that its proofs confirm, with a real node and real home programs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { buildStatement } from '../../bills/src/statement/build.js';
import { checkStatement } from '../../bills/src/statement/check.js';
import { knownGenesis } from '../../bills/src/statement/known.js';
import { createClient } from '../../rpc/src/client/typedClient.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { startChain } from '../../lab/src/testing/testing.js';

test('a trade is delivered, metered, paid and billed', async (t) => {
  const chain = await startChain({ homes: ['seller', 'buyer'] });
  t.after(() => chain.close());
  const { seller, buyer } = chain.homes;
  await buyer.setBalance('10');
  await seller.placeOrder({ side: 'sell', kwh: '1', price: '0.10' });
  const order = await buyer.placeOrder({ side: 'buy', kwh: '1', price: '0.20' });
  await chain.advanceTo('delivery');
  assert.deepEqual(chain.now, order.start);
  await seller.setMeter({ exportKwh: '1' });
  await buyer.setMeter({ importKwh: '1' });
  await chain.advanceTo('settled');

  // The homes have gone on to bid for later periods, which locks some money.
  const balances = [await buyer.getBalance(), await seller.getBalance()];
  const totals = balances.map(({ available, locked }) => (+available + +locked).toFixed(7));
  assert.deepEqual(totals, ['9.8500000', '100.1500000']);

  const client = createClient({ url: chain.url, token: chain.token });
  const genesis = readGenesis(JSON.parse((await client.call('chain_genesis', {})).text));
  const known = knownGenesis(genesis, BigInt(chain.now.getTime()));
  const span = { from: '2026-06-21', to: '2026-06-21', zone: 'UTC' };
  const bill = await buildStatement(client, { account: buyer.account, span, withNeighbours: true });
  assert.equal(Number(bill.sum.total), -0.15);
  assert.deepEqual(checkStatement(bill, known).faults, []);
  const sum = { ...bill.sum, total: bill.sum.total.replace('15', '14') };
  const { faults } = checkStatement({ ...bill, sum }, known);
  assert.deepEqual(
    faults.map(({ field }) => field),
    ['total'],
  );
});

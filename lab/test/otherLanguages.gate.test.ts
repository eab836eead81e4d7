// A program without the SDK at a real home and node: the reference, errors and the Python example.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { bytesOf, signTx } from '../../client/src/sending/transactions.js';
import { toHex } from '../../core/src/bytes.js';
import { asHash } from '../../core/src/hash.js';
import { isUnknownMethod } from '../../rpc/src/client/http.js';
import { createClient } from '../../rpc/src/client/typedClient.js';
import type { Page } from '../../tools/docs/markdown.js';
import { home as printHome, rpc as printRpc } from '../../tools/docs/nodePages.js';
import { startChain } from '../src/testing/testing.js';

const chain = await startChain({ homes: ['seller', 'buyer'], market: 'uniform' });
after(() => chain.close());
const { seller, buyer } = chain.homes;

/** Returns each method's name with the line that has its marks. */
const listMethods = ({ body }: Page): [string, string][] =>
  [...body.join('\n').matchAll(/^## (\S+)\n\n.* (Scope: .*)$/gm)].map(
    ([, name = '', marks = '']) => [name, marks],
  );

test('the reference says which methods a home and a node serve', async () => {
  const [ofNode, ofHome] = [listMethods(printRpc()), listMethods(printHome())];
  const marked = ofNode.filter(([, marks]) => marks.includes('*home*'));
  for (const [server, documented] of [
    [chain, ofNode],
    [buyer, [...ofHome, ...marked]],
  ] as const) {
    const client = createClient(server);
    const { methods } = (await client.callAny('rpc.discover', {})) as {
      methods: { name: string }[];
    };
    const served: string[] = [];
    for (const name of new Set(
      [...ofNode, ...ofHome].map(([one]) => one).concat(methods.map((one) => one.name)),
    )) {
      // No method runs with a parameter that it does not know.
      const error = await client.callAny(name, { nonsense: '' }).catch((refusal) => refusal);
      if (!isUnknownMethod(error)) served.push(name);
    }
    assert.ok(served.length > 50);
    assert.deepEqual(served.sort(), documented.map(([name]) => name).sort());
  }
});

test('a home tells its balance and decimals', async () => {
  const units = { currency: 'EUR', priceDecimals: 4, moneyDecimals: 7 };
  await buyer.transfer({ to: seller.account, amount: '0.5' });
  const money = { available: '995000000', locked: '0', arrears: '0' };
  assert.deepEqual(await buyer.call('my_balance', {}), { ...money, ...units });
  assert.partialDeepStrictEqual(await buyer.call('my_market', {}), units);
});

test('errors name units and bounds', async () => {
  const order = (changes: object) =>
    buyer.call('my_order', { side: 'buy', energyWh: '500', price: '2500', ...changes });
  const malformed = /(price|amount): expected a whole number as a string.* base units/;
  for (const wrong of ['0.25', 2500, 0.25]) {
    await assert.rejects(order({ price: wrong }), malformed);
    const body = { market: '', to: seller.account, amount: wrong, memo: '' };
    await assert.rejects(buyer.call('my_send', { kind: 'transfer', body }), malformed);
  }
  const bounds = /is 250 base units \(0.025 per kWh\), and must be from 800 to 3000 \(0.08 to 0.3 /;
  await assert.rejects(order({ price: '250' }), { code: 'PRICE_BOUNDS', message: bounds });
  await assert.rejects(order({ energyWh: '0' }), /for 0 Wh, and the minimum is \d+ Wh/);
  await assert.rejects(
    order({ energyWh: '90000' }),
    /90000 Wh, and the grid connection carries \d+/,
  );
  const node = createClient(chain);
  const chainId = asHash(bytesOf((await node.call('chain_parameters', {})).chainId));
  const { period, time } = await node.call('market_period', { market: 'spot' });
  const body = {
    market: 'spot',
    period: BigInt(period),
    side: 'buy',
    energyWh: 500n,
    price: 250n,
    type: '',
  };
  const span = { validFrom: BigInt(time), validUntil: BigInt(time) + 10_000n };
  const { bytes } = signTx(
    { chainId, kind: 'order', body, ...span } as never,
    buyer.signer as never,
  );
  assert.match((await node.call('tx_submit', { bytes: toHex(bytes) })).reason ?? '', bounds);
});

test('the Python example buys through a home', { timeout: 120_000 }, async (t) => {
  const events = buyer.watchEvents({ signal: t.signal });
  const env = { ...process.env, BUSBAR_URL: buyer.url, BUSBAR_TOKEN: buyer.token };
  const run = (...args: string[]) =>
    promisify(execFile)('python3', ['examples/programs/trade.py', ...args], {
      env,
      signal: t.signal,
    });
  for (const price of ['0.25001', '0,25'])
    await assert.rejects(run('0.5', price), /expected a number such as 0\.25, with at most \d dec/);
  await assert.rejects(run('0.5', '25'), /my_order: .*PRICE_BOUNDS/);
  await seller.placeOrder({ side: 'sell', kwh: '1', price: '0.10' });
  const clear = async (): Promise<void> => {
    for await (const event of events)
      if (event.type === 'order') return chain.advanceTo('delivery', event.order.start);
  };
  const [{ stdout }] = await Promise.all([run('0.5', '0.25'), clear()]);
  const [trade] = await seller.getTrades();
  assert.deepEqual([trade?.counterparty, trade?.kwh], [buyer.account, '0.5']);
  assert.equal(stdout, `balance 99.5 EUR\nbought 0.5 kWh at ${trade?.price}\n`);
});

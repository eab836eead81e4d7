// The commands for mandates and market orders, and the aggregator's program, on a real server.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { sealedBidHash } from '../../core/src/seal.js';
import { ownAccount, lookAt } from '../../client/src/trading/look.js';
import { Aggregator, type AggregatorEvent } from '../../operator/src/aggregator/aggregator.js';
import { openActor, submitTx } from '../../operator/src/signing/submit.js';
import { leavesAt } from '../../rpc/src/methods/read.js';
import { BOOK, ORDERS, TRADES } from '../../state/src/schema.js';
import { person, testGenesis } from '../../state/test/harness.js';
import * as aggregator from '../src/commands/aggregator.js';
import * as order from '../src/commands/order.js';
import { TestNode } from './testNode.js';

const PERIOD_MS = 900_000n;
const HOMES = ['seller', 'buyer', 'agent'];

async function start(t: TestContext, mechanism: string) {
  const markets = [{ id: 'spot', mechanism, params: { feedIn: '0.08', retail: '0.30' } }];
  const genesis = testGenesis(HOMES, { markets });
  const node = await TestNode.start({ genesis, modules: [aggregator, order], keys: HOMES });
  t.after(() => node.stop());
  node.view.block(1000n);
  const keyOf = (name: string) => ['--key', node.file(`${name}.json`)];
  const idOf = (name: string) => node.view.test.id(person(name));
  const grant = (name: string, ...limits: string[]) =>
    node.json('aggregator', 'grant', node.idOf('agent'), ...limits, ...keyOf(name));
  const actor = await openActor({ dir: node.dir, key: node.file('agent.json') });
  const send = (kind: string, body: object) =>
    submitTx(actor, { kind, body } as never, {}).then(
      () => 'ok',
      (error) => error.code,
    );
  const listTrades = () =>
    node.view
      .world()
      .entries(TRADES)
      .map(({ value }) => [value.energyWh, value.price]);
  return { node, keyOf, idOf, grant, actor, send, listTrades };
}

/** The seller feeds in 800 Wh a period and the buyer draws 500 Wh. */
function reportReadings({ view }: TestNode, ended: bigint): void {
  const endMs = ended * PERIOD_MS;
  const txs = [['seller', 0n, 800n] as const, ['buyer', 500n, 0n] as const].map(
    ([name, drawn, fed]) => {
      const body = {
        market: 'spot',
        endMs,
        importWh: drawn * ended,
        exportWh: fed * ended,
        sequence: ended,
      };
      return view.test.tx(person(`${name} meter`), 'reading', body as never);
    },
  );
  assert.deepEqual(view.block(endMs + 1000n, txs).refused, []);
}

for (const mechanism of ['call', 'two-round', 'uniform', 'continuous'])
  test(`aggregators: one program trades for two households in ${mechanism}`, async (t) => {
    const { node, grant, keyOf, actor, listTrades } = await start(t, mechanism);
    await grant('seller', '--energy', '0.4', '--sell-from', '0.10');
    await grant('buyer', '--energy', '2', '--buy-up-to', '0.25');
    for (const ended of [1n, 2n, 3n]) reportReadings(node, ended);
    const events: AggregatorEvent[] = [];
    const program = new Aggregator((event) => events.push(event));
    await program.turn(actor);
    await program.turn(actor);
    const bids = events.flatMap((one) => (one.what === 'bid' ? [[one.side, one.energyWh]] : []));
    assert.deepEqual(bids.sort(), [
      ['buy', 500n],
      ['sell', 400n],
    ]);

    // A restarted program reveals what was sealed, also for a household that has revoked.
    await node.json('aggregator', 'revoke', ...keyOf('seller'));
    node.view.block(3n * PERIOD_MS + 200_000n);
    await new Aggregator((event) => events.push(event)).turn(actor);
    node.view.block(3n * PERIOD_MS + 250_000n);
    for (const offset of [310_000n, 490_000n, 610_000n]) node.view.block(3n * PERIOD_MS + offset);
    assert.deepEqual(
      events.filter(({ what }) => what === 'refused'),
      [],
    );
    const { orders } = await node.json('order', 'list', ...keyOf('seller'));
    const [sold] = orders as { tradedWh: string; tradedPrice: string }[];
    assert.deepEqual([sold?.tradedWh, sold?.tradedPrice], ['400', '190']);
    assert.equal(listTrades().length, 1);
  });

test('aggregators 2: a bid outside the mandate is refused', async (t) => {
  const { node, grant, keyOf, idOf, actor, send } = await start(t, 'continuous');
  const bid = {
    market: 'spot',
    period: 1n,
    account: idOf('seller'),
    side: 'sell',
    energyWh: 1000n,
    price: 150n,
  };
  const asked = { aggregator: node.idOf('agent'), account: node.idOf('seller') };
  const findBar = () => {
    const wanted = { account: idOf('seller'), watched: [], bills: [] };
    return ownAccount(lookAt(leavesAt(node.view), wanted as never)).barred;
  };
  assert.equal(await send('orderFor', bid), 'NO_MANDATE');
  await assert.rejects(actor.client.call('aggregator_readings', asked), { code: 'NO_MANDATE' });
  assert.equal(await node.refused('aggregator', 'revoke', ...keyOf('seller')), 'NO_MANDATE');
  const noPrice = ['aggregator', 'grant', node.idOf('agent'), '--energy', '1', ...keyOf('seller')];
  assert.equal(await node.refused(...noPrice), 'USAGE');

  await grant('seller', '--energy', '1', '--sell-from', '0.15', '--days', '1');
  assert.equal(findBar(), 'mandate', "the household's own program stops bidding");
  const shown = await node.run(['aggregator', 'show', ...keyOf('seller'), '--dir', node.dir]);
  assert.match(shown.out, /may sell from 0.15 in spot, at most 1 kWh a period/);
  for (const beyond of [{ energyWh: 1001n }, { price: 149n }, { side: 'buy' }])
    assert.equal(await send('orderFor', { ...bid, ...beyond }), 'BEYOND_MANDATE');
  assert.equal(await send('orderFor', { ...bid, account: idOf('buyer') }), 'NO_MANDATE');
  assert.equal(await send('orderFor', bid), 'ok');
  assert.equal(await send('orderFor', bid), 'DUPLICATE_ORDER');
  assert.equal(node.view.test.balance(person('agent')).locked, 0n);
  await node.json('order', 'cancel', '--market', 'spot', ...keyOf('seller'));

  node.view.block(97n * PERIOD_MS);
  assert.equal(await send('orderFor', { ...bid, period: 98n }), 'NO_MANDATE');
  assert.equal(findBar(), undefined);
});

test('aggregators 3: a sealed price must be within the limit of its time', async (t) => {
  const { node, grant, idOf, actor, send } = await start(t, 'call');
  await grant('seller', '--energy', '1', '--sell-from', '0.15');
  const bid = {
    market: 'spot',
    period: 1n,
    account: idOf('seller'),
    side: 'sell',
    energyWh: 1000n,
    price: 100n,
    nonce: new Uint8Array(16),
  };
  const hash = sealedBidHash({ ...bid, chainId: actor.chainId, biddingRound: 1 } as never);
  assert.equal(await send('sealFor', { ...bid, hash }), 'ok');
  await grant('seller', '--energy', '1', '--sell-from', '0.09');
  node.view.block(200_000n);
  assert.equal(await send('revealFor', bid), 'BEYOND_MANDATE');
  assert.equal(await send('revealFor', { ...bid, price: 150n }), 'COMMITMENT_MISMATCH');
});

test('aggregators 3: a reveal that the node loses is sent again', async (t) => {
  const { node, grant, actor } = await start(t, 'call');
  await grant('seller', '--energy', '1', '--sell-from', '0.10');
  for (const ended of [1n, 2n, 3n]) reportReadings(node, ended);
  const said: string[] = [];
  const program = new Aggregator(({ what }) => said.push(what));
  await program.turn(actor);
  node.view.block(3n * PERIOD_MS + 200_000n);
  const losing = t.mock.method(node.view, 'submitTx', async () => ({ status: 'accepted' }));
  await program.turn(actor);
  losing.mock.restore();
  await program.turn(actor);
  const bids = node.view.world().entries(ORDERS);
  assert.deepEqual(
    [bids.map(({ value }) => value.revealed), said],
    [[true], ['households', 'bid', 'revealed']],
  );
});

test('aggregators 2: no bid is sealed that the household could not cover', async (t) => {
  const { node, grant, idOf, send } = await start(t, 'call');
  await grant('buyer', '--energy', '4', '--buy-up-to', '0.50');
  const { test: chain } = node.view;
  const bid = { market: 'spot', period: 1n, account: idOf('buyer'), side: 'buy' };
  const seal = (energyWh: bigint) =>
    send('sealFor', { ...bid, energyWh, hash: new Uint8Array(32) });
  // What is left covers the bond, and 3.9 kWh at the retail price.
  const amount = chain.balance(person('buyer')).available - 3900n * 300n;
  const gift = chain.tx(person('buyer'), 'transfer', {
    market: '',
    to: idOf('agent'),
    amount,
    memo: new Uint8Array(),
  } as never);
  assert.deepEqual(node.view.block(2000n, [gift]).refused, []);
  assert.deepEqual([await seal(4000n), await seal(3900n)], ['INSUFFICIENT_FUNDS', 'ok']);
});

test('market-uniform continuous 5: a market order takes what rests, and no more', async (t) => {
  const { node, keyOf, listTrades } = await start(t, 'continuous');
  const submit = (name: string, side: string, energy: string, ...more: string[]) => [
    'order',
    'submit',
    '--market',
    'spot',
    '--side',
    side,
    '--energy',
    energy,
    ...more,
    ...keyOf(name),
  ];
  const listResting = () =>
    node.view
      .world()
      .entries(BOOK)
      .flatMap(({ value }) => value.orders.map(({ price }) => price));
  const before = node.view.test.balance(person('buyer'));
  await node.json(...submit('buyer', 'buy', '1', '--at-market'));
  assert.deepEqual([listResting(), node.view.test.balance(person('buyer'))], [[], before]);

  for (const price of ['0.12', '0.20'])
    await node.json(...submit('seller', 'sell', '1', '--price', price));
  const limited = submit('buyer', 'buy', '3', '--at-market', '--price', '0.15', '--wait');
  assert.equal((await node.json(...limited)).tradedKwh, '1');
  assert.deepEqual([listTrades(), listResting()], [[[1000n, 120n]], [200n]]);
  await node.json(...submit('buyer', 'buy', '3', '--at-market'));
  assert.deepEqual(
    [listTrades(), listResting()],
    [
      [
        [1000n, 120n],
        [1000n, 200n],
      ],
      [],
    ],
  );
  assert.equal(node.view.test.balance(person('buyer')).locked, 2000n * 300n);
  assert.equal(await node.refused(...submit('buyer', 'buy', '1')), 'USAGE');

  const auction = await start(t, 'uniform');
  const args = submit('buyer', 'buy', '1', '--at-market').slice(0, -2);
  assert.equal(await auction.node.refused(...args, ...auction.keyOf('buyer')), 'WRONG_MECHANISM');
});

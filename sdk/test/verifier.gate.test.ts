// `verifyEvent` and the lists of trades, at nodes that are honest and at nodes that lie.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { headerHash } from '../../core/src/header.js';
import { printAccount } from '../../core/src/ids.js';
import { FakeView } from '../../node/test/fakeView.js';
import { ProtocolError } from '../../core/src/errors.js';
import { CleanRun, cleanGenesis } from '../../state/test/clean.js';
import { person } from '../../state/test/harness.js';
import { nodeOf } from '../../web/test/chain.js';
import { connectNode } from '../src/sdk.js';
import { createSlowSigner } from './chain.js';

const clock = { wallStartMs: Date.now() - 20_000_000, chainStartMs: 0, rate: 1 };
const GENESIS = { ...cleanGenesis(), clock };
const genesis = JSON.stringify(GENESIS);

/** In periods 1, 4 and so on, shade buys these amounts from sun. */
function createChain(...amountsWh: bigint[]) {
  const view = new FakeView(GENESIS);
  const run = new CleanRun({}, view);
  for (const [i, wh] of amountsWh.entries()) {
    const period = BigInt(1 + 3 * i);
    run.trade(period, [{ seller: 'sun', buyer: 'shade', wh }]);
    run.deliver(period, { sun: [0n, wh], shade: [wh, 0n] });
  }
  run.now();
  const { node } = nodeOf(view, GENESIS);
  return { view, run, call: node.call as (method: string, params: never) => Promise<object> };
}

type Chain = ReturnType<typeof createChain>;
type Params = Record<string, string | undefined>;
type Respond = (method: string, params: Params) => Promise<object>;

const serve =
  (chain: Chain): Respond =>
  (method, params) =>
    chain.call(method, params as never);

/** A test changes what the node responds by setting `link.respond`. */
async function connect(chain: Chain) {
  const link = { respond: serve(chain) };
  const send: typeof fetch = async (_, init) => {
    const { id, method, params } = JSON.parse(String(init?.body));
    try {
      return Response.json({ id, result: await link.respond(method, params) });
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      const { code, message } = error;
      return Response.json({ id, error: { code: -32000, message, data: { code } } });
    }
  };
  const options = { url: 'http://127.0.0.1:1', token: 't', fetch: send };
  const client = await connectNode({ ...options, signer: createSlowSigner('shade') });
  const trades = await client.getTrades({ from: new Date(0) });
  const verify = (place = trades.at(-1)?.place ?? '') => client.verifyEvent({ genesis, place });
  return { link, client, trades, verify };
}

test('trades and orders come newest first, in pages and within a span', async () => {
  const { client, trades } = await connect(createChain(1000n, 2000n, 3500n));
  assert.deepEqual(
    trades.map(({ side, kwh, price, amount }) => [side, kwh, price, amount].join(' ')),
    ['buy 3.5 0.2 0.7', 'buy 2 0.2 0.4', 'buy 1 0.2 0.2'],
  );
  const orders = await client.getOrders();
  assert.deepEqual(
    orders.map(({ start, state, filledKwh, amount }) => [start, state, filledKwh, amount]),
    trades.map(({ start, kwh, amount }) => [start, 'filled', kwh, amount]),
  );
  for (const [list, all, middle] of [
    [client.getTrades, trades, trades[1]?.time],
    [client.getOrders, orders, orders[1]?.start],
  ] as const) {
    assert.deepEqual(await list({ count: 2 }), all.slice(0, 2));
    assert.deepEqual(await list({ cursor: all[1]?.cursor }), all.slice(2));
    assert.deepEqual(await list({ from: middle }), all.slice(0, 2));
    assert.deepEqual(await list({ to: middle }), all.slice(2));
    for (const wrong of [{ count: 0 }, { from: new Date(Number.NaN) }, { cursor: 'x' }])
      await assert.rejects(list(wrong), { code: 'USAGE' });
  }
});

test('every event of a period is decoded in kWh and currency', async () => {
  const chain = createChain(1000n);
  const { client, verify } = await connect(chain);
  const { account } = client;
  const { entries } = await client.call('account_period', { account, market: 'spot', period: '1' });
  const events = await Promise.all(entries.map(({ place }) => verify(place)));
  assert.deepEqual(
    events.map((one) => [one.place, one.kind, one.cause, one.time.getTime(), one.account]),
    entries.map((one) => [one.place, one.kind, one.cause, Number(one.time), account]),
  );
  assert.deepEqual(events.find((one) => one.kind === 'trade')?.fields, {
    market: 'spot',
    period: '1',
    side: 'buy',
    counterparty: printAccount(chain.view.test.id(person('sun'))),
    energyKwh: '1',
    price: '0.2',
    biddingRound: '1',
  });
  const settled = events.find((one) => one.kind === 'settlement');
  assert.deepEqual([settled?.fields.importKwh, settled?.fields.energyMoney], ['1', '-0.2']);
  const total = events.find((one) => one.kind === 'total');
  assert.deepEqual([total?.fields.boughtMoney, total?.fields.boughtKwhBack], ['0.2', '0']);
});

test('a wrong request, or the proof of another event, is refused with its code', async () => {
  const chain = createChain(1000n, 2000n);
  const { link, client, trades, verify } = await connect(chain);
  const place = trades[0]?.place ?? '';
  const other = JSON.stringify({ ...GENESIS, name: 'other' });
  await assert.rejects(client.verifyEvent({ genesis: other, place }), { code: 'WRONG_CHAIN' });
  await assert.rejects(client.verifyEvent({ genesis: 'genesis.json', place }), { code: 'GENESIS' });
  await assert.rejects(verify('7'), { code: 'USAGE' });
  await assert.rejects(verify('9999:0:0'), { code: 'NOT_FOUND' });
  const rewritten = createChain(500n, 2000n);
  for (const lie of [
    (params: Params) => serve(chain)('event_proof', { ...params, place }),
    (params: Params) => serve(rewritten)('event_proof', params),
  ]) {
    link.respond = (method, params) =>
      method === 'event_proof' ? lie(params) : serve(chain)(method, params);
    await assert.rejects(verify(), { code: 'BAD_PROOF' });
  }
});

test('an event of the newest block is verified once the next block is there', async () => {
  const chain = createChain(1000n);
  const { link, verify } = await connect(chain);
  const { test: state } = chain.view;
  const body = { market: '', to: state.id(person('sun')), amount: 1n, memo: new Uint8Array() };
  chain.run.now(state.tx(person('shade'), 'transfer', body as never));
  const place = `${chain.view.tip().height}:0:0`;
  let requests = 0;
  link.respond = (method, params) => {
    if (method === 'light_path' && ++requests === 2) chain.run.now();
    return serve(chain)(method, params);
  };
  assert.equal((await verify(place)).kind, 'entry');
});

test('light-clients 3.9: a connection notices a history that was rewritten or cut', async () => {
  const rewritten = createChain(500n, 2000n);
  /** It continues from whichever header the client names. */
  const conceal: Respond = (method, params) => {
    const header = rewritten.view.headerBytes(BigInt(params.fromHeight ?? 0));
    const own = header && { fromHash: toHex(headerHash(header)) };
    return serve(rewritten)(method, { ...params, ...own });
  };
  const withhold: Respond = async (method, params) => ({
    ...(await conceal(method, params)),
    ancestor: undefined,
  });
  const shorter = createChain();
  shorter.run.block(10_000_000n);
  for (const [respond, code] of [
    [serve(rewritten), 'CONFLICT'],
    [conceal, 'CONFLICT'],
    [withhold, 'HISTORY_PRUNED'],
    [serve(shorter), 'CONFLICT'],
    [serve(createChain()), 'NOT_READY'],
  ] as const) {
    const { link, verify } = await connect(createChain(1000n));
    assert.equal((await verify()).kind, 'trade');
    link.respond = respond;
    for (const attempt of ['first', 'second']) await assert.rejects(verify(), { code }, attempt);
  }
});

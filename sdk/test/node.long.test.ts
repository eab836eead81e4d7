// A program that signs for itself, against the real RPC server and state machine.
import assert from 'node:assert/strict';
import { describe, type TestContext, test } from 'node:test';
import { person } from '../../state/test/harness.js';
import { until } from '../../test/support/until.js';
import { connectNode, hasCode, type Order, type ProtocolError, type Store } from '../src/sdk.js';
import { createSlowSigner, TestChain } from './chain.js';

function openChain(t: TestContext, market?: object): TestChain {
  const chain = new TestChain(market);
  t.after(() => chain.close());
  return chain;
}

const CALL = { mechanism: 'call', offsets: { close: 400_000, clear: 750_000, pay: 780_000 } };
const NEIGHBOURHOOD = {
  mechanism: 'neighbourhood',
  periodMs: 900_000,
  offsets: { reveal: 300_000, clear: 600_000 },
};
const MARKETS = {
  call: CALL,
  uniform: { mechanism: 'uniform' },
  'two-round': { mechanism: 'two-round' },
  continuous: { mechanism: 'continuous' },
  neighbourhood: NEIGHBOURHOOD,
  'neighbourhood with an internal price': { ...NEIGHBOURHOOD, params: { pricing: 'internal' } },
  reputation: {
    mechanism: 'reputation',
    periodMs: 1_800_000,
    params: { rounds: 1 },
    offsets: { commit: 0, reveal: 400_000, choose: 800_000, match: 1_000_000, every: 1_400_000 },
  },
  bilateral: { mechanism: 'bilateral' },
};
const SELL = { side: 'sell', kwh: '0.5', price: '0.1' } as const;
const BUY = { side: 'buy', kwh: '0.4', price: '0.29' } as const;

const summarise = ({ state, filledKwh, code }: Order) => ({ state, filledKwh, code });
const FILLED = { state: 'filled', filledKwh: '0.4', code: null };

async function takeFirst<T>(items: AsyncIterable<T>, isWanted = (_: T) => true): Promise<T> {
  for await (const item of items) if (isWanted(item)) return item;
  return assert.fail('the iterator ended');
}

/** Loses the response to each call of a method while `isLosing`, after the node has acted on it. */
function createLossyLink(chain: TestChain, method = '') {
  const link = {
    isLosing: true,
    lost: 0,
    fetch: (async (url, init) => {
      const response = await chain.fetch(url, init);
      if (!link.isLosing || !String(init?.body).includes(`"method":"${method}`)) return response;
      link.lost++;
      throw new TypeError('fetch failed');
    }) as typeof fetch,
  };
  return link;
}

/** The cases mostly wait for their chains, so they run side by side. */
const cases = new Map<string, (t: TestContext) => Promise<void>>();
const add = cases.set.bind(cases);

for (const [name, market] of Object.entries(MARKETS))
  add(`the same order call trades in ${name}`, async (t) => {
    const chain = openChain(t, market);
    const [ann, bob] = [await chain.connect('ann'), await chain.connect('bob')];
    const { start } = await takeFirst(ann.watchPeriods());
    const orders = [
      await ann.placeOrder({ ...SELL, start }),
      await bob.placeOrder({ ...BUY, start }),
    ];
    const [sold, bought] = await Promise.all(orders.map((order) => order.result()));
    assert.ok(sold && bought);
    assert.deepEqual([summarise(sold), summarise(bought)], [FILLED, FILLED]);
    const price = await takeFirst(bob.watchPrices(), (one) => one.start >= start);
    assert.deepEqual(
      [price.start, price.kwh, price.price, price.retail],
      [start, '0.4', bought.filledPrice, '0.3'],
    );
    const genesis = chain.view.genesisText();
    for (const [own, other, order] of [
      [ann, bob, sold],
      [bob, ann, bought],
    ] as const) {
      const trades = await until('the trade is firm', async () => {
        const found = await own.getTrades();
        return found.some(({ time }) => time.getTime() < chain.view.tip().timeMs) && found;
      });
      assert.deepEqual(
        trades.map((one) => [one.start, one.side, one.counterparty, one.kwh, one.price]),
        [[start, order.side, other.account, '0.4', order.filledPrice]],
      );
      const event = await own.verifyEvent({ genesis, place: trades[0]?.place ?? '' });
      assert.ok(event.kind === 'trade' || event.kind === 'deal');
      assert.deepEqual([event.account, event.fields.energyKwh], [own.account, '0.4']);
      const booked = await until('the order is closed', async () =>
        (await own.getOrders()).find(({ state }) => state === 'filled'),
      );
      assert.deepEqual([booked.start, booked.side, booked.filledKwh], [start, order.side, '0.4']);
    }
  });

add('a market without orders refuses one, and so does any market a bad one', async (t) => {
  const metered = await openChain(t, { mechanism: 'metered' }).connect('ann');
  await assert.rejects(metered.placeOrder(BUY), { code: 'WRONG_MECHANISM' });
  assert.equal((await metered.getPeriods({ count: 1 }))[0]?.deadline, null);
  const ann = await openChain(t, CALL).connect('ann');
  const refusals = [
    [{ price: '0.31' }, 'PRICE_BOUNDS'],
    [{ price: '0.2901' }, 'AMOUNT_GRAMMAR'],
    [{ market: 'other' }, 'UNKNOWN_MARKET'],
    [{ start: new Date(0) }, 'WRONG_PHASE'],
    [{ start: new Date(1) }, 'WRONG_PERIOD'],
    [{ period: 5 }, 'USAGE'],
  ] as const;
  for (const [change, code] of refusals)
    await assert.rejects(ann.placeOrder({ ...BUY, ...change }), { code });
});

add('with a store, the next connection reveals the bid of a crashed program', async (t) => {
  const chain = openChain(t, CALL);
  const store = new Map<string, string>();
  const crashing = await chain.connect('bob', { store });
  const { id, start } = await crashing.placeOrder(BUY, { key: 'first' });
  await (await chain.connect('ann')).placeOrder({ ...SELL, start });
  await until('the bond is locked', async () => (await crashing.getBalance()).locked !== '0');
  await crashing.close();
  const bob = await chain.connect('bob', { store });
  assert.deepEqual(summarise(await (await bob.getOrder(id)).result()), FILLED);
  assert.equal((await bob.placeOrder(BUY, { key: 'first' })).state, 'filled');
  await assert.rejects(bob.placeOrder(SELL, { key: 'first' }), { code: 'USAGE' });
});

add('a sealed order is replaced and cancelled, and loses no bond', async (t) => {
  const bob = await openChain(t, CALL).connect('bob');
  const start = (await bob.getPeriods({ count: 2 }))[1]?.start;
  const first = await bob.placeOrder({ ...BUY, kwh: '1', start });
  const second = await bob.placeOrder({ ...BUY, start });
  assert.equal((await first.result()).state, 'replaced');
  await until('the bond is locked', async () => (await bob.getBalance()).locked !== '0');
  await second.cancel();
  assert.equal((await second.result()).state, 'cancelled');
  assert.deepEqual(await bob.getBalance(), { available: '100', locked: '0' });
});

add('in a continuous market, a replaced order keeps what it has traded', async (t) => {
  const chain = openChain(t, MARKETS.continuous);
  const [ann, bob] = [await chain.connect('ann'), await chain.connect('bob')];
  const start = (await ann.getPeriods({ count: 2 }))[1]?.start;
  const first = await ann.placeOrder({ ...SELL, start });
  await bob.placeOrder({ ...BUY, start });
  const query = { market: 'spot', period: String(Number(start) / 900_000) };
  await until('the trade', async () => {
    const { clearing } = await ann.call('market_period', query);
    return clearing?.energyWh === '400';
  });
  const second = await ann.placeOrder({ ...SELL, kwh: '0.1', start });
  assert.deepEqual(summarise(await first.result()), FILLED);
  assert.equal((await second.result()).state, 'unmatched');
});

add('a transfer does not take the money that a sealed bid needs', async (t) => {
  const chain = openChain(t, CALL);
  const bob = await chain.connect('bob');
  const start = (await bob.getPeriods({ count: 2 }))[1]?.start;
  const order = await bob.placeOrder({ ...BUY, kwh: '4', start });
  await until('the bond is locked', async () => (await bob.getBalance()).locked !== '0');
  const all = { to: chain.findAccount('ann'), amount: (await bob.getBalance()).available };
  await assert.rejects(bob.transfer(all), { code: 'INSUFFICIENT_FUNDS', message: /sealed bid/ });
  await bob.transfer({ ...all, amount: '1' });
  assert.equal((await order.result()).state, 'unmatched');
});

add('prices go on after a metered period that is parked', async (t) => {
  const chain = openChain(t, { mechanism: 'metered' });
  const parking: typeof fetch = async (url, init) => {
    const response = await chain.fetch(url, init);
    if (!String(init?.body).includes('market_period')) return response;
    const reply = (await response.json()) as { result: { phase: string } };
    const isSettled = ['settled', 'over'].includes(reply.result.phase);
    const change = isSettled && { phase: 'readings', parked: { step: 'settle' } };
    return Response.json({ ...reply, result: { ...reply.result, ...change } });
  };
  const [newest] = await (await chain.connect('ann')).getPrices({ count: 1 });
  const node = await chain.connect('ann', { fetch: parking });
  const cursor = String(Number(newest?.cursor) - 1);
  assert.deepEqual(await takeFirst(node.watchPrices({ cursor })), newest);
});

add('an order that its store or signer fails on says so, and is not sent', async (t) => {
  const chain = openChain(t, CALL);
  const full = new RangeError('disk full');
  const store: Store = { get: () => null, set: () => Promise.reject(full), delete: () => true };
  const ann = await chain.connect('ann', { store });
  await assert.rejects(ann.placeOrder(SELL, { key: 'lost' }), full);
  await assert.rejects(ann.getOrder('lost'), { code: 'NOT_FOUND' });
  const signer = { publicKey: person('bob').key, sign: () => new Uint8Array(3) };
  const bob = await chain.connect('bob', { signer });
  await assert.rejects((await bob.placeOrder(BUY)).result(), { code: 'BAD_SIGNATURE' });
  for (const client of [ann, bob]) assert.equal((await client.getBalance()).locked, '0');
});

add('an order that never reached the chain is refused, not unmatched', async (t) => {
  const chain = openChain(t, CALL);
  const bob = await chain.connect('bob', {
    fetch: (url, init) =>
      String(init?.body).includes('tx_submit') ? Promise.reject(url) : chain.fetch(url, init),
  });
  const result = await (await bob.placeOrder(BUY)).result();
  assert.deepEqual(summarise(result), { state: 'refused', filledKwh: '0', code: 'EXPIRED' });
  assert.deepEqual([result.outcome, result.gain], ['notSent', '0']);
});

add('an order whose reveal never arrives names what it forfeited', async (t) => {
  const chain = openChain(t, CALL);
  let seal: string | undefined;
  const bob = await chain.connect('bob', {
    fetch(url, init) {
      const { method, params } = JSON.parse(String(init?.body));
      if (method === 'tx_submit') seal ??= params.bytes;
      const isReveal = method === 'tx_submit' && params.bytes !== seal;
      return isReveal ? Promise.reject(url) : chain.fetch(url, init);
    },
  });
  const { outcome, forfeited, gain } = await (await bob.placeOrder(BUY)).result();
  assert.deepEqual([outcome, forfeited, gain], ['forfeited', '0.935', '-0.935']);
});

add('a transfer whose responses are lost is paid once', async (t) => {
  const chain = openChain(t);
  const link = createLossyLink(chain, 'tx_');
  const store = new Map<string, string>();
  const hasty = await chain.connect('ann', { fetch: link.fetch, store, timeoutMs: 500 });
  const payment = { to: chain.findAccount('bob'), amount: '1.000001', memo: 'Kaffee ☕' };
  let unknown: ProtocolError | undefined;
  // On a busy machine the time may be up before anything is sent.
  while (!hasCode(unknown, 'OUTCOME_UNKNOWN'))
    unknown = await hasty.transfer(payment).then(
      () => assert.fail('no response arrives'),
      (error: ProtocolError) => error,
    );
  const key = String(unknown.data.key);
  const ann = await chain.connect('ann', { store });
  const receipts = await Promise.all([1, 2].map(() => ann.transfer(payment, { key })));
  assert.deepEqual(
    receipts.map(({ id }) => id),
    [unknown.data.id, unknown.data.id],
  );
  assert.equal((await ann.getBalance()).available, '98.999999');
  await assert.rejects(ann.transfer({ ...payment, amount: '2' }, { key }), { code: 'USAGE' });
  const tooMuch = { ...payment, amount: '99' };
  await assert.rejects(ann.transfer(tooMuch), { code: 'INSUFFICIENT_FUNDS' });
  assert.equal(store.size, 1, 'only the record whose key the caller knows is kept');
});

add('events continue after a lost connection and from a cursor', async (t) => {
  const chain = openChain(t);
  const link = createLossyLink(chain, 'account_journal');
  const ann = await chain.connect('ann');
  const bob = await chain.connect('bob', { fetch: link.fetch });
  const events = bob.watchEvents({ onRetry: () => Object.assign(link, { isLosing: false }) });
  await bob.getBalance();
  for (const amount of ['1', '0.25', '2']) await ann.transfer({ to: bob.account, amount });
  const first = await takeFirst(events);
  assert.deepEqual([first.available, link.lost], ['101', 1]);
  const stop = new AbortController();
  const rest: string[] = [];
  for await (const { available } of bob.watchEvents({ ...first, signal: stop.signal }))
    if (rest.push(available) === 2) stop.abort();
  assert.deepEqual(rest, ['101.25', '103.25']);
});

add('prices need no signer, and continue from a cursor without a gap', async (t) => {
  const chain = openChain(t, CALL);
  const node = await connectNode({ url: 'http://node', token: 'ann', fetch: chain.fetch });
  const [newest] = await node.getPrices({ count: 1 });
  assert.deepEqual([newest?.price, newest?.kwh, node.currency], [null, '0', 'CNY']);
  const first = Number(newest?.cursor) - 2;
  const seen: number[] = [];
  for await (const { cursor } of node.watchPrices({ cursor: String(first) }))
    if (seen.push(Number(cursor) - first) === 3) break;
  assert.deepEqual(seen, [1, 2, 3]);
});

add('a key that replaced a lost one signs for the old account', async (t) => {
  const chain = openChain(t, CALL);
  const signer = createSlowSigner('new key');
  await assert.rejects(chain.connect('ann', { signer }), { code: 'UNKNOWN_ACCOUNT' });
  chain.replaceKey('ann', person('new key').key);
  const ann = await chain.connect('ann', { signer });
  assert.equal(ann.account, chain.findAccount('ann'));
  await ann.send({ kind: 'nickname', body: { market: '', name: 'Ann' } });
  assert.equal((await ann.call('account_get', { account: ann.account })).nickname, 'Ann');
  const misfit = { kind: 'nickname', body: { market: '', name: 5 } } as never;
  await assert.rejects(ann.send(misfit), { code: 'USAGE' });
});

describe('a program at a node', { concurrency: true }, () => {
  for (const [name, run] of cases) test(name, run);
});

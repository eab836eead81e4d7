// `busbar/testing`, as a developer uses it. See also test/e2e/orderToBill.test.ts.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { openSocket } from '../../operator/src/connection/socket.js';
import { type FollowedEvent, followEvents } from '../../rpc/src/client/follow.js';
import { connectNode, formatUnits, hasCode } from '../../sdk/src/sdk.js';
import { until } from '../../test/support/until.js';
import { startChain, type TestChainOptions } from '../src/testing/testing.js';

const PERIOD_MS = 900_000;
const SELL = { side: 'sell', kwh: '1', price: '0.10' } as const;
const BUY = { side: 'buy', kwh: '1', price: '0.20' } as const;

async function start(t: TestContext, options: Partial<TestChainOptions<never>> = {}) {
  const chain = await startChain({ ...options, homes: ['seller', 'buyer'] });
  t.after(() => chain.close());
  return { chain, ...chain.homes };
}

const rejectsWith = (work: Promise<unknown>, code: 'USAGE' | 'NOT_FOUND', message: RegExp) =>
  assert.rejects(work, (error) => hasCode(error, code) && message.test(error.message));

test('a revert brings back time, money, orders and meters, as often as it is asked', async (t) => {
  const { chain, seller, buyer } = await start(t);
  await seller.placeOrder(SELL);
  const [id, then] = [await chain.snapshot(), chain.now];
  const before = await buyer.getBalance();
  for (const [price, filledPrice] of [
    ['0.20', '0.15'],
    ['0.30', '0.2'],
    ['0.09', null],
  ] as const) {
    const order = await buyer.placeOrder({ ...BUY, price });
    await buyer.setMeter({ importKwh: '2' });
    await chain.advanceTo('settled');
    assert.equal((await order.result()).filledPrice, filledPrice);
    await chain.revert(id);
    assert.deepEqual([chain.now, await buyer.getBalance()], [then, before]);
    await assert.rejects(buyer.getOrder(order.id), { code: 'NOT_FOUND' });
  }
  await chain.advanceBy(4 * PERIOD_MS);
  assert.deepEqual(await buyer.getBalance(), before);
});

/** Takes items only while it is asked, so the watcher sees nothing of a revert as it happens. */
async function takeUntil<T>(items: AsyncIterator<T>, isLast: (item: T) => boolean): Promise<T[]> {
  const taken: T[] = [];
  do taken.push((await items.next()).value);
  while (!isLast(taken.at(-1) as T));
  return taken;
}

test('after a revert, every watcher goes on from the restored time', async (t) => {
  const { chain, seller, buyer } = await start(t);
  const node = await connectNode({ url: chain.url, token: chain.token, signer: buyer.signer });
  const options = { signal: t.signal };
  const [homeEvents, nodeEvents] = [buyer.watchEvents(options), node.watchEvents(options)];
  const prices = [buyer.watchPrices(options), node.watchPrices(options)];
  const periods = node.watchPeriods(options);
  const streamed: FollowedEvent['data'][] = [];
  t.after(
    followEvents({
      connect: () => openSocket(chain),
      topics: ['market:spot'],
      onEvent: ({ data }) => data.price && streamed.push(data),
    }),
  );
  await buyer.setBalance('50');
  await takeUntil(homeEvents, (event) => event.type === 'balance' && event.available === '50');
  await takeUntil(nodeEvents, (event) => event.available === '50');
  await Promise.all(prices.map((watcher) => watcher.next()));
  const id = await chain.snapshot();
  for (const [bid, price, units] of [
    ['0.20', '0.15', '1500'],
    ['0.30', '0.2', '2000'],
  ] as const) {
    const { start } = (await periods.next()).value;
    await seller.placeOrder(SELL);
    const order = await buyer.placeOrder({ ...BUY, price: bid });
    assert.deepEqual(order.start, start);
    await chain.advanceTo('delivery', start);
    for (const watcher of prices) {
      const { value } = await watcher.next();
      assert.deepEqual([value.start, value.price], [start, price]);
    }
    const events = await takeUntil(homeEvents, (one) => one.type === 'order' && one.order.isFinal);
    const states = events.flatMap((one) => (one.type === 'order' ? [one.order.state] : []));
    assert.deepEqual(states, ['placed', 'revealed', 'filled']);
    const { available, locked } = await node.getBalance();
    const [first] = await takeUntil(
      nodeEvents,
      (one) => one.available === available && one.locked === locked,
    );
    assert.ok(first && first.available !== '50' && first.time < start);
    const cleared = await until('the event of the clearing', () => streamed.shift());
    assert.deepEqual([cleared.step, cleared.price, cleared.energyWh], ['clear', units, '1000']);
    await chain.revert(id);
  }
});

for (const market of ['uniform', 'continuous', 'two-round', 'neighbourhood', 'reputation'] as const)
  test(`orders meet in the market ${market}`, async (t) => {
    const { chain, seller, buyer } = await start(t, { market });
    await seller.placeOrder({ ...SELL, kwh: '0.5' });
    const order = await buyer.placeOrder({ ...BUY, kwh: '0.5', price: '0.30' });
    await chain.advanceTo('delivery', order.start);
    const { state, filledKwh } = await order.result();
    assert.deepEqual([state, filledKwh], ['filled', '0.5']);
  });

test('a metered market bills what the meters count', async (t) => {
  const { chain, seller, buyer } = await start(t, { market: 'metered' });
  await seller.setMeter({ exportKwh: '1' });
  await buyer.setMeter({ importKwh: '1' });
  const id = await chain.snapshot();
  const prices = buyer.watchPrices({ signal: t.signal });
  await prices.next();
  await chain.advanceTo('settled');
  const watched = await takeUntil(prices, ({ kwh }) => kwh === '1');
  await chain.revert(id);
  await chain.advanceTo('settled');
  assert.deepEqual(await takeUntil(prices, ({ kwh }) => kwh === '1'), watched);
  const [price] = await buyer.getPrices({ count: 1 });
  assert.deepEqual([price?.kwh, price?.price], ['1', '0.19']);
  const [from, to] = [String(price?.start.getTime()), String(chain.now.getTime())];
  const bill = await buyer.call('account_bill', { account: buyer.account, from, to });
  assert.equal(formatUnits(BigInt(bill.boughtMoney), 7), '0.19');
  await chain.advanceBy(PERIOD_MS / 10);
  const [trade] = await buyer.getTrades();
  assert.deepEqual([trade?.start, trade?.kwh, trade?.amount], [price?.start, '1', '0.19']);
  const event = await buyer.verifyEvent({ genesis: chain.genesis, place: trade?.place ?? '' });
  assert.equal(event.kind === 'settlement' && event.fields.energyMoney, '-0.19');
  assert.deepEqual(await buyer.getOrders(), []);
});

test('a program that signs for itself follows the clock', async (t) => {
  const { chain, seller, buyer } = await start(t, { market: 'continuous' });
  const node = await connectNode({ url: chain.url, token: chain.token, signer: buyer.signer });
  t.after(() => node.close());
  await chain.advanceBy(PERIOD_MS);
  const offer = await seller.placeOrder(SELL);
  const order = await node.placeOrder(BUY);
  assert.deepEqual(order.start, offer.start);
  await until('the trade', async () => (await node.getOrder(order.id)).filledKwh === '1');
  await chain.advanceTo('delivery', order.start);
  assert.equal((await order.result()).state, 'filled');
});

test('a home shows new money at once, while the clock stands still', async (t) => {
  const { seller, buyer } = await start(t);
  for (const available of ['0', '7']) {
    await buyer.setBalance(available);
    assert.equal((await buyer.getBalance()).available, available);
  }
  await buyer.transfer({ to: seller.account, amount: '2' });
  assert.equal((await seller.getBalance()).available, '102');
});

test('mistakes are refused, and the chain goes on', async (t) => {
  await rejectsWith(startChain({ homes: ['a', 'a'] }), 'USAGE', /different names/);
  await rejectsWith(startChain(undefined as never), 'USAGE', /different names/);
  for (const market of ['cal', 'bilateral', 'sharing'] as never[])
    await rejectsWith(startChain({ homes: [], market }), 'USAGE', /^market: expected one of/);
  const { chain, buyer } = await start(t);
  await rejectsWith(buyer.setMeter({ importKWh: '1' } as never), 'USAGE', /importKwh/);
  await rejectsWith(buyer.setBalance('1000000000000000'), 'USAGE', /balance/);
  await rejectsWith(chain.advanceTo('cleared', 'noon' as never), 'USAGE', /^start/);
  await rejectsWith(startChain({ homes: [], retail: 0.3 as never }), 'USAGE', /^retail/);
  await assert.rejects(buyer.setMeter({ importKwh: 1 as never }), /importKwh: /);
  for (const time of ['2026-06-21T07:00:00Z', 1000] as never[])
    await rejectsWith(chain.advanceTo(time), 'USAGE', /expected a Date/);
  await rejectsWith(chain.advanceBy('1000' as never), 'USAGE', /a number of ms/);
  const then = chain.now;
  await rejectsWith(chain.advanceTo(new Date(0)), 'USAGE', /revert to a snapshot/);
  await rejectsWith(chain.advanceBy(1e15), 'USAGE', /at most 400 days/);
  await rejectsWith(chain.advanceTo('flex'), 'USAGE', /a call market has the phases/);
  await rejectsWith(chain.revert('7'), 'NOT_FOUND', /no snapshot/);
  await rejectsWith(buyer.setMeter({ importKwh: '900' }), 'USAGE', /one period/);
  await rejectsWith(buyer.setBalance('-1'), 'USAGE', /./);
  await chain.advanceBy(1);
  assert.equal(chain.now.getTime(), then.getTime() + 1);
  await chain.close();
  await rejectsWith(chain.advanceBy(1), 'USAGE', /closed/);
});

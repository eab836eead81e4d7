// my_order in every market as `busbar setup` writes it, and what becomes of an order.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { MY_MAX_CHANGES } from '../../core/src/limits.js';
import { TRADING_MECHANISMS } from '../../core/src/mechanisms.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { type MyOrder, PROGRAM_METHODS } from '../../client/src/my/programMethods.js';
import { type Call, createMarket, ProgramHome } from './programHome.js';
import { Village } from '../../client/test/village.js';
import { sentenceOf } from '../../client/src/agent/sentences.js';

const LIMIT = 5_000_000n;
const SALE = { side: 'sell', energyWh: '600', price: '120' } as const;
const PURCHASE = { side: 'buy', energyWh: '400', price: '280' } as const;

/** Ann and Bob trade through programs; only Ann's home would also trade by itself. */
async function openMarket(t: TestContext, market: object, netWh = 0) {
  const names = ['ann', 'bob'];
  const move = { hasBegun: false };
  const village = new Village({ genesis: testGenesis(names, { markets: [market] }) }, [
    { name: 'ann', netWh, isAlone: true, change: { isMovingOut: () => move.hasBegun } },
    { name: 'bob', netWh: 0, isAlone: true },
  ]);
  const [ann, bob] = [new ProgramHome(t, village, 'ann'), new ProgramHome(t, village, 'bob')];
  const periodMs = Number(village.view.genesis.markets[0]?.periodMs);
  const step = async (): Promise<void> => {
    // Some markets take bids only in the first minute of a period.
    await village.step(village.nowMs + (village.nowMs % periodMs < 120_000 ? 10_000 : 30_000));
    for (const home of [ann, bob]) await home.turn();
  };
  const waitFor = async (call: Call, id: string, isDone = (one: MyOrder) => one.isFinal) => {
    for (let i = 0; i < 400; i++) {
      const { order } = await call('my_order_get', { id });
      if (isDone(order)) return order;
      await step();
    }
    return assert.fail(JSON.stringify(await call('my_order_get', { id })));
  };
  await step();
  const [seller, buyer] = [await ann.addProgram('a', LIMIT), await bob.addProgram('b', LIMIT)];
  return { village, ann, bob, seller, buyer, step, waitFor, move };
}

const summarise = ({ state, filledWh, code }: MyOrder): string =>
  [state, filledWh, code ?? ''].join(' ').trim();

for (const mechanism of TRADING_MECHANISMS.filter((one) => one !== 'metered'))
  test(`${mechanism}: an order trades across a restart; an unmatched one is free`, async (t) => {
    const { ann, seller, buyer, waitFor } = await openMarket(t, createMarket(mechanism));
    const { cursor } = await seller.call('my_events', {});
    const { next } = PROGRAM_METHODS.my_market.result.parse(await seller.call('my_market', {}));
    const { order } = await seller.call('my_order', { ...SALE, key: 'first' });
    assert.equal(order.start, String(next?.start));
    await buyer.call('my_order', PURCHASE);
    ann.restart();
    assert.deepEqual(await seller.call('my_order', { ...SALE, key: 'first' }), { order });
    const filled = await waitFor(seller.call, order.id);
    assert.equal(summarise(filled), 'filled 400');
    assert.equal(filled.outcome, 'filled');
    assert.ok(Number(filled.filledPrice) >= 120 && Number(filled.filledPrice) <= 280);
    const spent = await seller.call('my_program', {});
    assert.ok(Number(spent.program?.spentToday) >= 400 * 300, spent.program?.spentToday);
    const lonely = (await seller.call('my_order', SALE)).order;
    assert.equal(summarise(await waitFor(seller.call, lonely.id)), 'unmatched 0');
    assert.equal((await waitFor(seller.call, lonely.id)).outcome, 'unmatched');
    assert.deepEqual(await seller.call('my_program', {}), spent);
    const { events } = await seller.call('my_events', { cursor });
    PROGRAM_METHODS.my_events.result.parse({ events, cursor });
    const prices = events.filter((one) => one.type === 'price');
    const price = prices.find(({ start }) => start === order.start);
    assert.deepEqual([price?.price, price?.energyWh], [filled.filledPrice, '400']);
    const states = events.flatMap((one) => (one.type === 'order' ? [one.order.state] : []));
    const isSealed = ['call', 'neighbourhood', 'reputation'].includes(mechanism);
    assert.deepEqual([states[0], states[1]], ['placed', isSealed ? 'revealed' : 'filled']);
  });

for (const mechanism of ['call', 'neighbourhood', 'reputation'] as const)
  for (const bondByBid of [true, false])
    test(`${mechanism}, bondByBid ${bondByBid}: order and log agree on each outcome`, async (t) => {
      const market = createMarket(mechanism) as { params: { bondByBid?: boolean } };
      if (!bondByBid) delete market.params.bondByBid;
      const { village, ann, seller, buyer, waitFor } = await openMarket(t, market);
      const trade = async (word: string, interrupt?: (order: MyOrder) => Promise<void>) => {
        const { order } = await seller.call('my_order', SALE);
        await buyer.call('my_order', PURCHASE);
        await interrupt?.(order);
        const ended = await waitFor(seller.call, order.id);
        const event = village.told.findLast(
          (one) => one.home === 'ann' && `${one.startMs}` === order.start,
        );
        const line = sentenceOf(event ?? assert.fail(word), { currency: 'EUR', priceDecimals: 3 });
        assert.match(line, new RegExp(`UTC: ${word}: `));
        return { ...ended, line, summary: `${ended.outcome} ${summarise(ended)}` };
      };
      const readMoney = (): bigint => village.view.test.balance(person('ann')).available;
      const before = readMoney();

      village.isLost = (home, { kind }) => home === 'ann' && kind === 'seal';
      assert.equal((await trade('not sent')).summary, 'notSent refused 0 EXPIRED');

      village.isLost = () => false;
      const outage = await trade('void', async ({ start }) => {
        while (readMoney() === before) await village.step(village.nowMs + 20_000);
        ann.restart();
        await village.step(Number(start) + 1000);
      });
      assert.deepEqual([outage.summary, outage.gain], ['void refused 0 ORDER_VOID', '0']);
      assert.equal(readMoney(), before);

      village.isLost = (home, { kind }) => home === 'ann' && kind === 'reveal';
      const late = await trade('forfeited');
      const lost = before - readMoney();
      assert.equal(late.summary, 'forfeited refused 0 NOT_REVEALED');
      assert.deepEqual([late.forfeited, late.gain], [`${lost}`, `-${lost}`]);
      assert.ok(late.line.endsWith(`that cost ${(Number(lost) / 1e6).toFixed(3)} EUR.`), late.line);
    });

test('a market without orders names the alternative', async (t) => {
  const metered = await openMarket(t, createMarket('metered'), 500);
  assert.equal((await metered.seller.call('my_market', {})).next, null);
  await assert.rejects(metered.seller.call('my_order', SALE), {
    code: 'WRONG_MECHANISM',
    message: /price limits/,
  });
  const genesis = testGenesis(['ann'], {
    markets: [createMarket('call'), createMarket('sharing')],
  });
  const home = new ProgramHome(t, new Village({ genesis }, [{ name: 'ann', netWh: 0 }]), 'ann');
  await assert.rejects(home.member('my_order', { ...SALE, market: 'sharing' }), {
    code: 'WRONG_MECHANISM',
    message: /sharing_books/,
  });
});

for (const mechanism of ['call', 'uniform'] as const)
  test(`${mechanism}: an order is replaced, cancelled, and withdrawn with its token`, async (t) => {
    const market = await openMarket(t, createMarket(mechanism), 300);
    const { village, ann, seller, buyer, step, waitFor } = market;
    let purchase = '';
    const place = async (energyWh: string): Promise<MyOrder> => {
      const { order } = await seller.call('my_order', { ...SALE, energyWh });
      purchase = (await buyer.call('my_order', { ...PURCHASE, start: order.start })).order.id;
      // The order reaches the chain once its period takes bids.
      while (village.nowMs < Number(order.start) - 900_000) await step();
      for (let i = 0; i < 2; i++) await step();
      return order;
    };
    const [first, second] = [await place('100'), await place('200')];
    assert.equal(summarise(await waitFor(seller.call, second.id)), 'filled 200');
    assert.equal(summarise(await waitFor(seller.call, first.id)), 'replaced 0');
    const third = await place('150');
    const { plans } = await ann.member('my_plan', {});
    const named = plans.filter(({ program }) => program !== undefined);
    assert.deepEqual(
      named.map(({ start, program }) => [start, program]),
      [[third.start, 'a']],
    );
    assert.equal((await seller.call('my_order_cancel', { id: third.id })).order.state, 'cancelled');
    assert.equal(summarise(await waitFor(seller.call, third.id)), 'cancelled 0');
    const fourth = await place('50');
    await ann.member('my_program_remove', { id: seller.id });
    assert.equal(summarise(await waitFor(ann.member, fourth.id)), 'replaced 0');
    assert.equal(summarise(await waitFor(buyer.call, purchase)), 'filled 300');
  });

test('continuous: a replaced order keeps what it has traded, and both count', async (t) => {
  const { ann, seller, buyer, step, waitFor } = await openMarket(t, createMarket('continuous'));
  const first = (await seller.call('my_order', SALE)).order;
  await buyer.call('my_order', PURCHASE);
  await waitFor(seller.call, first.id, ({ state }) => state === 'filled');
  const second = (await seller.call('my_order', { ...SALE, price: '290' })).order;
  await step();
  ann.restart();
  await ann.turn();
  assert.equal((await seller.call('my_order_get', { id: first.id })).order.state, 'filled');
  assert.equal((await seller.call('my_program', {})).program?.spentToday, String(1200 * 300));
  assert.equal(summarise(await waitFor(seller.call, first.id)), 'filled 400');
  assert.equal(summarise(await waitFor(seller.call, second.id)), 'unmatched 0');
});

test('a program overrides neither the member nor another program', async (t) => {
  const { ann, seller } = await openMarket(t, createMarket('call'));
  const other = await ann.addProgram('other', LIMIT);
  const { order } = await seller.call('my_order', { ...SALE, key: 'k' });
  await assert.rejects(seller.call('my_order', { ...PURCHASE, key: 'k' }), { code: 'USAGE' });
  await assert.rejects(other.call('my_order', { ...SALE, key: 'k' }), { code: 'DUPLICATE_ORDER' });
  await assert.rejects(other.call('my_order_cancel', { id: order.id }), { code: 'NOT_ALLOWED' });
  await ann.member('my_wish', { start: order.start, side: null });
  await assert.rejects(seller.call('my_order', SALE), { code: 'DUPLICATE_ORDER' });
});

test('an order that cannot be placed costs nothing, and says why', async (t) => {
  const { village, ann, seller, waitFor } = await openMarket(t, createMarket('call'));
  const refusals = {
    PRICE_BOUNDS: { price: '5' },
    QUANTITY_LIMIT: { energyWh: '9000' },
    WRONG_PHASE: { start: '0' },
    WRONG_PERIOD: { start: '900001' },
    UNKNOWN_MARKET: { market: 'other' },
  };
  for (const [code, change] of Object.entries(refusals))
    await assert.rejects(seller.call('my_order', { ...SALE, ...change }), { code });
  const { order } = await seller.call('my_order', { ...SALE, start: '2700000' });
  const body = { market: '', to: village.accountOf('bob'), amount: '100000000', memo: '' };
  await ann.member('my_send', { kind: 'transfer', body });
  assert.equal(summarise(await waitFor(seller.call, order.id)), 'refused 0 INSUFFICIENT_FUNDS');
  assert.equal((await seller.call('my_program', {})).program?.spentToday, '0');
});

test('a key sends one transfer, also after a restart and after it has expired', async (t) => {
  const { village, ann, seller, step } = await openMarket(t, createMarket('call'));
  const readBalance = (): bigint => village.agentOf('bob').account?.available ?? 0n;
  const before = readBalance();
  const body = { market: '', to: village.accountOf('bob'), amount: '700', memo: '' };
  const send = () => seller.call('my_send', { kind: 'transfer', body, key: 'rent' });
  const [first, twin] = await Promise.all([send(), send()]);
  assert.deepEqual(twin, first);
  for (const waitMs of [0, village.view.genesis.consensus.maxTxWindowMs]) {
    await village.step(village.nowMs + waitMs + 1000);
    ann.restart();
    assert.deepEqual(await send(), first);
  }
  await step();
  assert.equal(readBalance() - before, 700n);
  assert.equal((await seller.call('my_program', {})).program?.spentToday, '700');
  const other = { kind: 'transfer', body: { ...body, amount: '1' }, key: 'rent' };
  await assert.rejects(seller.call('my_send', other), { code: 'USAGE' });
});

test('a key whose transfer expired unbooked pays anew, and counts once', async (t) => {
  const { village, ann, seller, step } = await openMarket(t, createMarket('call'));
  const before = village.agentOf('bob').account?.available ?? 0n;
  const body = { market: '', to: village.accountOf('bob'), amount: String(LIMIT), memo: '' };
  const send = () => seller.call('my_send', { kind: 'transfer', body, key: 'rent' });
  ann.isDropping = true;
  const lost = await send();
  ann.isDropping = false;
  await village.step(village.nowMs + village.view.genesis.consensus.maxTxWindowMs);
  const paid = await send();
  assert.notDeepEqual(paid, lost);
  await step();
  ann.restart();
  assert.deepEqual(await send(), paid);
  assert.equal(village.agentOf('bob').account?.available, before + LIMIT);
  assert.equal((await seller.call('my_program', {})).program?.spentToday, String(LIMIT));
});

test('a home that moves out places no new order, and still withdraws one', async (t) => {
  const { ann, seller, waitFor, move } = await openMarket(t, createMarket('call'));
  const { order } = await seller.call('my_order', SALE);
  move.hasBegun = true;
  const refusal = { code: 'MOVING_OUT', message: /moving out/ };
  await assert.rejects(seller.call('my_order', SALE), refusal);
  await assert.rejects(ann.member('my_wish', { ...SALE, start: order.start }), refusal);
  await seller.call('my_order_cancel', { id: order.id });
  assert.equal(summarise(await waitFor(seller.call, order.id)), 'cancelled 0');
});

for (const state of ['cancelled', 'replaced'])
  test(`an order that was changed too often can still be ${state}`, async (t) => {
    const { ann, seller, buyer, step, waitFor } = await openMarket(t, createMarket('uniform'));
    let { order } = await seller.call('my_order', SALE);
    const { start } = order;
    for (let i = 0; i < MY_MAX_CHANGES; i++)
      ({ order } = await seller.call('my_order', { ...SALE, start }));
    await assert.rejects(seller.call('my_order', { ...SALE, start }), { code: 'QUOTA' });
    await step();
    if (state === 'cancelled') await seller.call('my_order_cancel', { id: order.id });
    else await ann.member('my_program_remove', { id: seller.id });
    await assert.rejects(ann.member('my_wish', { start, side: 'auto' }), { code: 'QUOTA' });
    await buyer.call('my_order', { ...PURCHASE, start });
    assert.equal(summarise(await waitFor(ann.member, order.id)), `${state} 0`);
  });

test('the prices of periods that passed while the home was off follow without a gap', async (t) => {
  const { village, ann, seller, step } = await openMarket(t, createMarket('uniform'));
  const { cursor } = await seller.call('my_events', {});
  while (village.nowMs < 900_000) await step();
  while (village.nowMs < 8 * 900_000) await village.step(village.nowMs + 300_000);
  ann.restart();
  for (let i = 0; i < 12; i++) await step();
  const { events } = await seller.call('my_events', { cursor });
  const periods = events.flatMap((one) =>
    one.type === 'price' ? Number(one.start) / 900_000 : [],
  );
  assert.deepEqual(periods, [1, 2, 3, 4, 5, 6, 7, 8]);
});

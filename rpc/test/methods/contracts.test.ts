// contract_get, account_contracts, credit_history over a chain with a negotiated contract: listed,
// confirmed, a right on offer, settled with a default.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ChainMs, PeriodIndex, WattHour } from '../../../core/src/amount.js';
import { fromHex } from '../../../core/src/bytes.js';
import { asHash } from '../../../core/src/hash.js';
import { printAccount } from '../../../core/src/ids.js';
import { RPC_PAGE } from '../../../core/src/limits.js';
import type { Side } from '../../../core/src/tx.js';
import { OFFERS } from '../../../state/src/markets/bilateral/tables.js';
import { type Options, Pairs, pairsGenesis } from '../../../state/test/bilateral.js';
import { PERIOD, person, QUICK } from '../../../state/test/harness.js';
import { leafQuestion } from '../../../client/src/verify/proven.js';
import { leavesAt } from '../../src/methods/read.js';
import type { NodeView } from '../../src/methods/view.js';
import { asksOf } from './asks.js';
import { listTraded } from './marketEvents.js';
import { FakeView } from '../../../node/test/fakeView.js';

const HOMES = ['a', 'b', 'c'];

/** As much of a node as these answers look at. */
const viewOf = ({ chain }: Pairs): NodeView =>
  ({
    chain: chain.at.chain,
    world: () => chain.world(),
    tip: () => chain.at.parent,
  }) as never;

test('a contract by its id and by its listing, its rights, what was delivered', () => {
  const p = new Pairs({ homes: HOMES });
  const listing = p.agree(1000n, { seller: 'a', buyer: 'b', kwh: 80, price: 640, period: 6n });
  const asks = asksOf(viewOf(p));
  const name = (who: string): string => printAccount(p.chain.id(person(who)));
  const asked = asks.contract_get({ id: listing.id });
  assert.equal(asked.contract, null);
  assert.equal(asked.listing?.state, 'CONTRACT');
  assert.equal(asked.listing?.seller, name('a'));
  assert.equal(asked.listing?.ballots.length, 4);
  const id = asked.listing?.contracts[0];
  assert.ok(id);
  const right = { who: 'b', contract: p.contractId(6n, 0n), period: 6n, kwh: 30, price: 600 };
  const offer = p.offerRight(right);
  p.take(30_000n, [offer]);
  const open = asks.contract_get({ id: id });
  assert.deepEqual(open.contract?.rights[0]?.energyWh, 30_000n);
  assert.equal(open.contract?.state, 'open');
  assert.deepEqual(open.listing?.id, listing.id);
  const { chain } = p.chain.at;
  assert.equal(leafQuestion(chain, 'contract_get', { id }), undefined, 'rights are a list');
  const { at: _, ...alone } = asks.contract_get({ id, alone: true });
  assert.deepEqual(alone.contract?.rights, []);
  const question = leafQuestion(chain, 'contract_get', { id, alone: true });
  assert.deepEqual(question?.(leavesAt(viewOf(p))), alone, 'without them single leaves tell it');
  p.take(31_000n, [p.takeRight('c', offer)]);
  const query = { account: p.chain.id(person('a')), from: undefined, to: undefined };
  const all = { ...query, cursor: undefined };
  const { contracts, listings } = asks.account_contracts(all);
  assert.deepEqual(
    contracts.map(({ energyWh, after }) => [energyWh, after]),
    [
      [50_000n, null],
      [30_000n, id],
    ],
  );
  assert.equal(listings.length, 1);
  assert.equal(asks.account_contracts({ ...all, to: 6n }).contracts.length, 0);
  assert.equal(
    asks.account_contracts({ ...all, account: p.chain.id(person('c')) }).contracts.length,
    1,
  );
  assert.throws(() => asks.contract_get({ id: p.contractId(6n, 9n) }), { code: 'NOT_FOUND' });
  assert.deepEqual(asks.credit_history(all).periods, []);

  p.begin(6n, HOMES);
  p.deliver(6n, { a: [0, 50], b: [50, 0], c: [30, 0] });
  const settled = asks.contract_get({ id: id }).contract;
  assert.equal(settled?.state, 'settled');
  assert.equal(settled?.delivery?.deliveredWh, 50_000n);
  const history = asks.credit_history(all);
  assert.deepEqual(history.credit, { C: 99, D: 0, i: 1, n: 0 });
  assert.deepEqual(
    history.periods.map(({ period, credit, contractWh, shortfallWh }) => {
      return [period, credit, contractWh, shortfallWh];
    }),
    [[6n, 99, 80_000n, 30_000n]],
  );
});

test('offers, requests and rights are found by market, period, side and account, in pages', () => {
  const p = new Pairs({ homes: HOMES });
  const asks = asksOf(viewOf(p));
  const { chain } = p;
  const id = (who: string) => chain.id(person(who));
  const publish = (who: string, side: Side, periods: readonly [bigint, bigint]): void => {
    const [firstPeriod, lastPeriod] = periods;
    const until = (firstPeriod * PERIOD) as ChainMs;
    const body = { market: 'pairs', side, energyWh: 900n as WattHour, price: undefined, until };
    const tx = chain.tx(person(who), 'offer', { ...body, firstPeriod, lastPeriod } as never);
    p.take(chain.at.parent.timeMs + 10n, [tx]);
  };
  publish('a', 'sell', [6n, 8n]);
  publish('b', 'buy', [8n, 9n]);
  const none = { market: undefined, period: undefined, side: undefined, account: undefined };
  const all = { ...none, cursor: undefined };
  const seen = (query: object): readonly string[] =>
    asks
      .offer_list({ ...all, ...query })
      .offers.map(({ side, account }) => `${side} ${account === printAccount(id('a')) ? 'a' : 'b'}`)
      .sort();
  assert.deepEqual(seen({}), ['buy b', 'sell a']);
  assert.deepEqual(seen({ period: 6n }), ['sell a']);
  assert.deepEqual(seen({ period: 9n, side: 'sell' }), []);
  assert.deepEqual(seen({ side: 'buy', market: 'pairs' }), ['buy b']);
  assert.deepEqual([seen({ account: id('a') }), seen({ market: 'spot' })], [['sell a'], []]);

  p.agree(1000n, { seller: 'a', buyer: 'b', kwh: 80, price: 640, period: 6n });
  const contract = p.contractId(6n, 0n);
  const right = { who: 'b', contract, period: 6n, kwh: 30, price: 600 };
  p.take(30_000n, [p.offerRight(right)]);
  const [found] = asks.right_list({ ...all, period: 6n }).rights;
  assert.deepEqual([found?.contract, found?.energyWh], [contract, 30_000n]);
  assert.equal(found?.account, printAccount(id('b')));
  assert.deepEqual(asks.right_list({ ...all, account: id('a') }).rights, []);
  assert.deepEqual(asks.right_list({ ...all, period: 7n }).rights, []);
});

test('more offers than a page holds come in pages, each once; what has ended is left out', () => {
  const p = new Pairs({ homes: HOMES });
  const asks = asksOf(viewOf(p));
  const world = p.chain.world();
  const at = { firstPeriod: 6n as PeriodIndex, lastPeriod: 6n as PeriodIndex, price: undefined };
  const offer = { market: 'pairs', side: 'sell', energyWh: 900n as WattHour, ...at } as const;
  for (let i = 0; i < RPC_PAGE + 20; i++) {
    const id = asHash(new Uint8Array(32).fill(i));
    const account = p.chain.id(person(i % 2 === 0 ? 'a' : 'b'));
    world.set(OFFERS, { account, id }, { ...offer, until: (i < 10 ? 0n : PERIOD) as ChainMs });
  }
  world.takeOver();
  const all = { market: undefined, period: undefined, side: undefined, account: undefined };
  const first = asks.offer_list({ ...all, cursor: undefined });
  const rest = asks.offer_list({ ...all, cursor: fromHex(first.cursor ?? '') });
  assert.equal(first.offers.length, RPC_PAGE);
  assert.equal(rest.cursor, undefined);
  const ids = new Set([...first.offers, ...rest.offers].map(({ id }) => id[0]));
  assert.deepEqual([ids.size, Math.min(...(ids as Set<number>))], [RPC_PAGE + 10, 10]);
});

function createViewed(options: Options) {
  const view = new FakeView(pairsGenesis(options), { signing: QUICK });
  const pairs = new Pairs(options);
  const take = pairs.take.bind(pairs);
  pairs.take = (timeMs, txs) => {
    take(timeMs, txs);
    view.block(timeMs, txs);
  };
  return { view, pairs };
}

test("the event of a listing over several periods has its own period's energy", () => {
  const { view, pairs } = createViewed({ homes: HOMES });
  pairs.agree(1000n, { seller: 'a', buyer: 'b', kwh: 1, price: 640, period: 8n, count: 3 });
  assert.deepEqual(listTraded(view), [['640', '1000']]);
});

test('account_period has a contract that was made before its settling market opened', () => {
  const more = [{ id: 'spot', mechanism: 'uniform', params: { feedIn: '0.5', retail: '0.75' } }];
  const options = { homes: HOMES, more, meters: 'spot', params: { beside: ['spot'] } };
  const { view, pairs } = createViewed(options);
  pairs.agree(1000n, { seller: 'a', buyer: 'b', kwh: 1, price: 640, period: 8n });
  const account = pairs.chain.id(person('b'));
  const { entries } = asksOf(view).account_period({ account, market: 'spot', period: 8n });
  assert.ok(
    entries.some(({ kind }) => kind === 'trade'),
    entries.map((e) => e.kind).join(),
  );
});

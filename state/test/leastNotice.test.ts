// The least notice for new prices (consensus 8.5q), their withdrawal (8.5r), and the public sums of
// meters that join and leave (settlement 1.5a).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { present } from '../../core/src/assert.js';
import { toHex } from '../../core/src/bytes.js';
import type { MarketConfig } from '../../core/src/markets.js';
import { CHAIN_DAY_MS as DAY } from '../../core/src/time.js';
import type { TxKind } from '../../core/src/tx.js';
import { marketOf } from '../src/chain.js';
import { ACCOUNTS } from '../src/schema.js';
import { TURNOVER } from '../src/tables/accounts.js';
import { assertRestores } from './audit.js';
import { PERIOD, person, QUICK, TestChain, testGenesis } from './harness.js';

const PRICES = { feedIn: '0.08', retail: '0.30' };
const SPOT = { id: 'spot', mechanism: 'uniform', params: { ...PRICES, maxOrders: 100 } };
const OTHER = { ...SPOT, id: 'other' };
const PERIODS_A_DAY = DAY / PERIOD;

class Community extends TestChain {
  #nowMs = 0n;

  constructor(changes: object = {}) {
    const file = { consensus: { noticeDays: 2 }, markets: [SPOT, OTHER], ...changes };
    super(testGenesis(['ann', 'bob'], file), QUICK);
  }

  /** Returns the code of the refusal, if any. */
  send(kind: TxKind, body: object, sender = 'v1'): string | undefined {
    this.wait(1000n);
    const tx = this.tx(person(sender), kind, { market: '', ...body } as never);
    return this.block(++this.#nowMs, [tx]).refused[0]?.code;
  }

  wait(ms: bigint): void {
    this.#nowMs += ms;
    this.block(this.#nowMs);
  }

  findConfig(params: object, market = 'spot'): MarketConfig {
    const old = present(marketOf(this.at.chain, market), 'a market of the test');
    return { ...old, params: { ...old.params, ...params } };
  }

  propose(period: bigint, params: object, market = 'spot'): string | undefined {
    return this.send('terms', { market, period, config: this.findConfig(params, market) });
  }

  unbind(name: string): string | undefined {
    const body = { participant: this.id(person(name)), importWh: 0n, exportWh: 0n };
    return this.send('unbindMeter', body, 'centre');
  }

  bind(name: string, market: string): string | undefined {
    const meter = {
      number: name === 'ann' ? '000000009998' : '000000009999',
      meterKey: person(`new ${name}`).key,
    };
    const body = { market, participant: this.id(person(name)), importWh: 0n, exportWh: 0n };
    return this.send('bindMeter', { ...body, ...meter }, 'centre');
  }
}

test('consensus 8.5q: what can cost money needs the notice, and nothing else does', () => {
  const chain = new Community();
  for (const params of [{ retail: 30_000n }, { feedIn: 10n }, { retail: 200n }, { maxOrders: 9 }])
    assert.equal(chain.propose(2n * PERIODS_A_DAY, params), 'NOTICE_TOO_SHORT');
  assert.equal(chain.propose(3n, { maxOrders: 200, anonymous: true }), undefined);
  assert.equal(chain.propose(2n * PERIODS_A_DAY + 1n, { retail: 400n }), undefined);
  assert.equal(chain.propose(3n, { retail: 400n }, 'other'), undefined, 'it has had no meter');
  assert.equal(new Community({ consensus: {} }).propose(3n, { retail: 400n }), undefined);
});

test('consensus 8.5q: the notice counts from the last approval', () => {
  const validators = ['v1', 'v2'].map((name) => ({ name, publicKey: toHex(person(name).key) }));
  const chain = new Community({ validators });
  const config = chain.findConfig({ retail: 400n });
  const body = { market: 'spot', period: 2n * PERIODS_A_DAY + 1n, config };
  const proposal = chain.tx(person('v1'), 'terms', body as never);
  assert.deepEqual(chain.block(1n, [proposal]).refused, []);
  chain.wait(PERIOD);
  assert.equal(chain.send('approve', { change: proposal.id, yes: true }, 'v2'), 'NOTICE_TOO_SHORT');
});

test('consensus 8.5q: a longer notice applies at once, and a shorter one after the notice', () => {
  const chain = new Community({ consensus: {} });
  assert.equal(chain.send('leastNotice', { days: 93 }), 'PARAM_RANGE');
  assert.equal(chain.send('leastNotice', { days: 1 }), undefined);
  assert.equal(chain.send('leastNotice', { days: 0 }), undefined);
  assert.equal(chain.propose(PERIODS_A_DAY, { retail: 400n }), 'NOTICE_TOO_SHORT');
  chain.wait(DAY);
  assert.equal(chain.propose(PERIODS_A_DAY + 3n, { retail: 400n }), undefined);
  assertRestores(chain);

  const kept = new Community();
  for (const days of [0, 2]) kept.send('leastNotice', { days });
  kept.wait(2n * DAY);
  assert.equal(kept.propose(3n * PERIODS_A_DAY, { retail: 400n }), 'NOTICE_TOO_SHORT');
});

test('consensus 8.5q: a centre gains nothing by emptying a market, or by moving a meter', () => {
  const chain = new Community();
  assert.deepEqual([chain.unbind('ann'), chain.unbind('bob')], [undefined, undefined]);
  for (let i = 0; i < 24; i++) chain.wait(PERIOD / 6n);
  assert.equal(chain.propose(9n, { retail: 400n }), 'NOTICE_TOO_SHORT');
  assert.equal(chain.bind('ann', 'other'), 'NOTICE_TOO_SHORT');
  assert.equal(chain.bind('ann', ''), undefined);
  assert.equal(chain.send('enrol', { market: 'other', node: '' }, 'ann'), undefined);
  chain.wait(2n * DAY);
  assert.equal(chain.bind('bob', 'other'), undefined);
});

test("consensus 8.5q: the market's parameters are a ceiling for the DSO's fees", () => {
  const params = { ...PRICES, wheeling: { c1: '0.02' }, cUp: '0.05' };
  const lines = [{ id: 'main', from: 'grid', to: 'street', capacity: '100' }];
  const chain = new Community({
    markets: [{ id: 'spot', mechanism: 'reputation', params }],
    feeder: { nodes: ['grid', 'street'], lines },
  });
  const none = { c1: 0n, c2: 0n, c3: 0n, cUp: 0n, cDown: 0n, subsidy: 0n, budget: 0n };
  const publish = (fees: object): string | undefined =>
    chain.send('gridData', { market: 'spot', baseWh: [0n], ...none, ...fees }, 'grid');
  assert.equal(publish({ c1: 20n, c3: 1n }), 'NOTICE_TOO_SHORT');
  assert.equal(publish({ cUp: 51n }), 'NOTICE_TOO_SHORT');
  assert.equal(publish({ c1: 5n, subsidy: 90n }), undefined);
  const period = (2n * DAY) / chain.findConfig({}).periodMs + 1n;
  assert.equal(chain.propose(period, { wheelingC1: 30n }), undefined);
  assert.equal(publish({ c1: 30n }), 'NOTICE_TOO_SHORT', 'the new ceiling has not begun');
  assert.equal(publish({ c1: 20n, cUp: 50n }), undefined);
  chain.wait(2n * DAY);
  assert.equal(publish({ c1: 30n }), undefined);
});

test('consensus 8.5r: a change can be withdrawn until trading opens for it', () => {
  const chain = new Community();
  const [first, second] = [3n * PERIODS_A_DAY, 4n * PERIODS_A_DAY];
  const withdraw = (period: bigint, market = 'spot'): string | undefined =>
    chain.send('withdrawTerms', { market, period });
  const findRetail = (period: bigint): bigint | undefined =>
    marketOf(chain.at.chain, 'spot', period)?.params.retail;
  assert.deepEqual([withdraw(first), withdraw(first, 'none')], ['NOT_FOUND', 'UNKNOWN_MARKET']);
  chain.propose(first, { retail: 400n });
  chain.propose(second, { retail: 500n });
  assert.equal(withdraw(0n), 'WRONG_PERIOD');
  assert.equal(withdraw(first + 1n), undefined);
  assert.deepEqual([first - 1n, first, second].map(findRetail), [300n, 400n, 400n]);
  assertRestores(chain);

  chain.propose(second, { anonymous: true });
  assert.equal(withdraw(second), 'NOT_SUPPORTED');
  const config = { ...chain.findConfig({}), id: 'new' };
  assert.equal(chain.send('terms', { market: 'new', period: second, config }), undefined);
  assert.equal(withdraw(second, 'new'), 'NOT_SUPPORTED');
  chain.wait(3n * DAY - PERIOD);
  assert.equal(withdraw(first), 'WRONG_PERIOD');
});

test('settlement 1.5a: from version 9 the state sums the meters that join and leave', () => {
  const chain = new Community();
  const owner = present(chain.world().get(ACCOUNTS, chain.id(person('ann'))), 'an account');
  const one = { meters: 1n, importW: owner.pMaxImportW, exportW: owner.pMaxExportW };
  chain.send('enrol', { market: 'other', node: '' }, 'ann');
  assert.deepEqual(chain.world().get(TURNOVER, 'other')?.joined, one);
  assert.deepEqual(chain.world().get(TURNOVER, 'spot')?.left, one);
  chain.unbind('bob');
  const { joined, left } = present(chain.world().get(TURNOVER, 'spot'), 'its sums');
  assert.deepEqual([left, left.meters], [joined, 2n]);
  assert.deepEqual(new Community({ format: 8, consensus: {} }).world().entries(TURNOVER), []);
});

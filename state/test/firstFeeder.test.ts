// A market that was founded without a feeder or a trading graph gets its first one.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PeriodIndex } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import type { ErrorCode } from '../../core/src/errors.js';
import type { MarketParams } from '../../core/src/markets.js';
import { CHAIN_DAY_MS } from '../../core/src/time.js';
import type { Tx } from '../../core/src/tx.js';
import { marketOf } from '../src/chain.js';
import { contractsOf } from '../src/markets/reputation/contracts.js';
import type { FeederLine } from '../src/markets/reputation/tables.js';
import { ACCOUNTS } from '../src/schema.js';
import { chainIn } from '../src/versions/versions.js';
import { assertRestores } from './audit.js';
import { person, QUICK, TestChain, testGenesis } from './harness.js';
import { assertRefused } from './refused.js';
import { revealRep, sealRep, timesOf } from './reputationTrade.js';

const HOMES = ['sun', 'flat', 'shop'];
const PRICES = { feedIn: '0.08', retail: '0.30' };
const THIN = { id: 'thin', from: 'root', to: 'town', capacityW: 1500n };
const EDGES = [{ from: 'root', to: 'town' }];

function createChain(mechanism: string, more: object = {}): TestChain {
  const markets = [{ id: 'spot', mechanism, params: PRICES }];
  return new TestChain(testGenesis(HOMES, { format: 10, markets, ...more }), QUICK);
}

const refuse = (chain: TestChain, tx: Tx, code: ErrorCode): void =>
  assertRefused(chain, { tx, timeMs: chain.at.parent.timeMs + 1n, code });
const proposeFeeder = (chain: TestChain, lines: readonly FeederLine[] = [THIN]): Tx =>
  chain.tx(person('v1'), 'feeder', { market: '', lines });
const nameBus = (chain: TestChain, name: string, node: string): Tx =>
  chain.tx(person(name), 'enrol', { market: 'spot', node });

function proposeParams(chain: TestChain, params: Partial<MarketParams>, period = 9n): Tx {
  const before = present(marketOf(chain.at.chain, 'spot'), 'a market');
  const config = { ...before, params: { ...before.params, ...params } };
  return chain.tx(person('v1'), 'terms', { market: 'spot', period: period as PeriodIndex, config });
}

const listBids = (period: bigint) =>
  [
    { who: person('sun'), side: 'sell', wh: 2000n, price: 100n, period, market: 'spot' },
    { who: person('flat'), side: 'buy', wh: 1000n, price: 250n, period, market: 'spot' },
    { who: person('shop'), side: 'buy', wh: 1000n, price: 200n, period, market: 'spot' },
  ] as const;

/** Returns the number of contracts of the first bidding round. */
function trade(chain: TestChain, period: bigint, whileSealed: () => Tx[] = () => []): number {
  const times = timesOf(period, 1);
  chain.block(times.start - 1000n);
  const seals = listBids(period).map((bid) => sealRep(chain, bid));
  assert.deepEqual(chain.block(times.start, [...seals, ...whileSealed()]).refused, []);
  const reveals = listBids(period).map((bid) => revealRep(chain, bid));
  chain.block(times.closeOrders, reveals);
  for (const timeMs of [times.mark, times.board, times.clear]) chain.block(timeMs);
  return contractsOf(chain.world(), { market: 'spot', period: period as PeriodIndex }).length;
}

test('consensus 8.5s: a first feeder limits the periods that open after the vote', () => {
  const chain = createChain('reputation');
  assert.equal(trade(chain, 1n), 2, 'without a feeder nothing is checked');
  assert.equal(
    trade(chain, 2n, () => [proposeFeeder(chain)]),
    2,
    'bids without a bus go on',
  );
  const buses = HOMES.map((name) => nameBus(chain, name, name === 'sun' ? 'root' : 'town'));
  assert.deepEqual(chain.block(chain.at.parent.timeMs + 1n, buses).refused, []);
  assert.equal(trade(chain, 3n), 1, 'the branch carries only one of the two');
  const restarted = chainIn(chain.world(), createChain('reputation').at.chain);
  assert.deepEqual(restarted?.grids, chain.at.chain.grids);
  assert.equal(restarted?.feederFromMs, 3n * 3_600_000n);
  assertRestores(chain);
});

test('consensus 8.5s: households have the least notice to name their buses', () => {
  const chain = createChain('reputation', { consensus: { noticeDays: 1 } });
  chain.block(1000n, [proposeFeeder(chain)]);
  assert.equal(chain.at.chain.feederFromMs, CHAIN_DAY_MS + 1000n);
  assert.equal(trade(chain, 24n), 2);
  const { start } = timesOf(25n, 1);
  chain.block(start - 1000n);
  assertRefused(chain, { tx: sealRep(chain, listBids(25n)[0]), timeMs: start, code: 'NO_NODE' });
});

test('consensus 8.5s: a second feeder, a costly one, and one before version 10 are refused', () => {
  const chain = createChain('reputation');
  const twice = [proposeFeeder(chain), proposeFeeder(chain, [{ ...THIN, id: 'other' }])];
  assert.equal(chain.block(1000n, twice).refused.length, 1);
  refuse(chain, proposeFeeder(chain), 'NOT_SUPPORTED');
  const old = createChain('reputation', { format: 9 });
  refuse(old, proposeFeeder(old), 'NOT_SUPPORTED');
  const params = { ...PRICES, maxOrders: 1400 };
  const markets = [{ id: 'spot', mechanism: 'neighbourhood', params, modules: { security: true } }];
  const checked = createChain('neighbourhood', { markets });
  const deep = [THIN, { ...THIN, id: 'on', from: 'town', to: 'hill' }];
  refuse(checked, proposeFeeder(checked, deep), 'PARAM_RANGE');
  assert.deepEqual(checked.block(1000n, [proposeFeeder(checked)]).refused, []);
});

test('consensus 8.5s: a first graph applies from its period, and never changes', () => {
  const chain = createChain('neighbourhood');
  const apart = [...EDGES, { from: 'far', to: 'away' }];
  const long = Array.from({ length: 50 }, (_, i) => ({ from: `n${i}`, to: `n${i + 1}` }));
  for (const edges of [apart, long, [{ from: 'root', to: 'root' }]])
    refuse(chain, proposeParams(chain, { edges }), 'PARAM_RANGE');
  refuse(chain, proposeParams(chain, { edges: EDGES, rule: 'average' }), 'NOT_SUPPORTED');
  assert.deepEqual(chain.block(1000n, [proposeParams(chain, { edges: EDGES })]).refused, []);
  const edgesAt = (period: bigint) => marketOf(chain.at.chain, 'spot', period)?.params.edges;
  assert.deepEqual([edgesAt(8n), edgesAt(9n)], [[], EDGES]);
  for (const edges of [[], [{ from: 'root', to: 'hill' }]])
    refuse(chain, proposeParams(chain, { edges }, 10n), 'NOT_SUPPORTED');
  for (const other of [createChain('neighbourhood', { format: 9 }), createChain('uniform')])
    refuse(other, proposeParams(other, { edges: EDGES }), 'NOT_SUPPORTED');
  const noticed = createChain('neighbourhood', { consensus: { noticeDays: 1 } });
  refuse(noticed, proposeParams(noticed, { edges: EDGES }), 'NOTICE_TOO_SHORT');
});

test('consensus 8.5s: a household names a bus of its market once', () => {
  const chain = createChain('neighbourhood');
  refuse(chain, nameBus(chain, 'sun', 'town'), 'NO_NODE');
  chain.block(1000n, [proposeParams(chain, { edges: EDGES })]);
  refuse(chain, nameBus(chain, 'sun', 'hill'), 'NO_NODE');
  refuse(chain, nameBus(chain, 'sun', ''), 'METER_BOUND');
  chain.block(2000n, [nameBus(chain, 'sun', 'town')]);
  assert.equal(chain.world().get(ACCOUNTS, chain.id(person('sun')))?.node, 'town');
  refuse(chain, nameBus(chain, 'sun', 'root'), 'METER_BOUND');
  const params = { ...PRICES, edges: [['root', 'town']] };
  const markets = [{ id: 'spot', mechanism: 'neighbourhood', params }];
  const old = createChain('neighbourhood', { format: 9, markets });
  refuse(old, nameBus(old, 'sun', 'town'), 'METER_BOUND');
});

// Markets change while the chain runs (consensus 8.5g): each delivery period is settled by the
// terms that held when it was traded; new markets open, empty ones close.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PeriodIndex } from '../../core/src/amount.js';
import { toHex } from '../../core/src/bytes.js';
import { MAX_LISTING_PERIODS, MAX_PERIODS_AHEAD } from '../../core/src/limits.js';
import type { MarketConfig } from '../../core/src/markets.js';
import { bandAt } from '../../core/src/tariffs.js';
import type { Tx } from '../../core/src/tx.js';
import { marketOf } from '../src/chain.js';
import { readGenesis } from '../src/genesis/genesis.js';
import { genesisState } from '../src/genesis/start.js';
import { SETTLEMENTS } from '../src/schema.js';
import { chainIn } from '../src/versions/versions.js';
import { assertRestores } from './audit.js';
import { chooseFormat, PERIOD, person, QUICK, TestChain, testGenesis } from './harness.js';
import { assertRefused } from './refused.js';
import { readingOf } from './trade.js';

const SPOT = { id: 'spot', mechanism: 'metered', params: { feedIn: '0.08', retail: '0.30' } };
const fileOf = (params: object = {}): object =>
  testGenesis(['sun', 'shade'], {
    markets: [{ ...SPOT, params: { ...SPOT.params, ...params } }],
  });

/** A market as a file with it would make it. */
const configOf = (market: object): MarketConfig => {
  const genesis = readGenesis({ ...testGenesis([]), accounts: [], markets: [market] });
  return genesis.markets[0] as MarketConfig;
};

const proposal = (chain: TestChain, period: bigint, config: MarketConfig): Tx =>
  chain.tx(person('v1'), 'terms', { market: config.id, period: period as PeriodIndex, config });

/** shade uses 1 kWh in each period up to one; what the grid charges for it, by period. */
function charges(chain: TestChain, last: bigint): readonly (bigint | undefined)[] {
  const periods = Array.from({ length: Number(last) + 1 }, (_, i) => BigInt(i));
  for (const p of periods) {
    const end = (p + 1n) * PERIOD;
    if (end <= chain.at.parent.timeMs) continue;
    const readings = ['sun', 'shade'].map((home) =>
      readingOf(chain, home, { end, imp: home === 'shade' ? 1000n * (p + 1n) : 0n, exp: 0n }),
    );
    chain.block(end + 1000n, readings);
  }
  // In time for the middle of the reading window: else it looks like an outage.
  for (const after of [300_000n, 700_000n]) chain.block((last + 1n) * PERIOD + after);
  const account = chain.id(person('shade'));
  return periods.map(
    (period) =>
      chain.world().get(SETTLEMENTS, { market: 'spot', period: period as PeriodIndex, account })
        ?.gridCharge,
  );
}

test('a new tariff holds from its period on, and not before', () => {
  const chain = new TestChain(fileOf(), QUICK);
  const dearer = configOf({ ...SPOT, params: { feedIn: '0.10', retail: '0.40' } });
  chain.block(1000n, [proposal(chain, 2n, dearer)]);
  assert.deepEqual(charges(chain, 3n), [300_000n, 300_000n, 400_000n, 400_000n]);
  assertRestores(chain);
  const fresh = genesisState(readGenesis(fileOf())).chain;
  assert.deepEqual(chainIn(chain.world(), fresh), chain.at.chain, 'a restart knows it too');
});

test('from version 7 a vote changes maxOrders, within the bounds of a genesis file', () => {
  const withLimit = (market: MarketConfig, maxOrders: number): MarketConfig => ({
    ...market,
    params: { ...market.params, maxOrders },
  });
  const start = (market: object, format = 7) => {
    const lines = [{ id: 'main', from: 'grid', to: 'street', capacity: '100' }];
    const file = { format, markets: [market], feeder: { nodes: ['grid', 'street'], lines } };
    const chain = new TestChain(testGenesis(['sun', 'shade'], file), QUICK);
    const config = chain.at.chain.markets[0] as MarketConfig;
    const propose = (maxOrders: number) => proposal(chain, 3n, withLimit(config, maxOrders));
    const refuse = (maxOrders: number) => chain.build(1000n, [propose(maxOrders)]).refused[0]?.code;
    return { chain, propose, refuse };
  };
  const open = { ...SPOT, mechanism: 'uniform', params: { ...SPOT.params, maxOrders: 1 } };
  assert.equal(start(open, 6).refuse(2), 'NOT_SUPPORTED');
  assert.equal(start(SPOT).refuse(2), 'PARAM_RANGE', 'a metered market takes no orders');
  const checked = start({ ...open, mechanism: 'neighbourhood', modules: { security: true } });
  assert.deepEqual([1414, 1415].map(checked.refuse), [undefined, 'PARAM_RANGE']);
  const edges = Array.from({ length: 100 }, (_, i) => [`n${i}`, `n${i + 1}`]);
  const long = start({ ...open, mechanism: 'neighbourhood', params: { ...open.params, edges } });
  assert.deepEqual([4000, 10_000].map(long.refuse), [undefined, 'PARAM_RANGE']);

  const { chain, propose, refuse } = start(open);
  assert.deepEqual([0, 100_000, 100_001].map(refuse), ['PARAM_RANGE', undefined, 'PARAM_RANGE']);
  chain.block(1000n, [propose(2)]);
  const refusals = [2n, 3n].map((period) => {
    const timeMs = (period - 1n) * PERIOD;
    const body = { market: 'spot', period, side: 'buy', energyWh: 100n, price: 200n, type: '' };
    const orders = ['sun', 'shade'].map((home) => chain.tx(person(home), 'order', body as never));
    return chain.block(timeMs, orders).refused.map(({ code }) => code);
  });
  assert.deepEqual(refusals, [['BOOK_FULL'], []]);
});

test('of two proposals for one market the first to be approved counts', () => {
  const two = ['v1', 'v2'].map((name) => ({ name, publicKey: toHex(person(name).key) }));
  const chain = new TestChain({ ...fileOf(), validators: two }, QUICK);
  const dearer = configOf({ ...SPOT, params: { feedIn: '0.08', retail: '0.40' } });
  const fees = configOf({ ...SPOT, params: { feedIn: '0.10', retail: '0.30' } });
  const other = configOf({ ...SPOT, id: 'street' });
  const [first, second, third] = [
    proposal(chain, 2n, dearer),
    proposal(chain, 3n, fees),
    proposal(chain, 3n, other),
  ] as const;
  chain.block(1000n, [first, second, third]);
  const yes = (change: Tx): Tx =>
    chain.tx(person('v2'), 'approve', { market: '', change: change.id, yes: true });
  chain.block(2000n, [yes(first)]);
  assertRefused(chain, { tx: yes(second), timeMs: 3000n, code: 'CHANGE_ENDED' });
  chain.block(3000n, [yes(third)]);
  assert.equal(marketOf(chain.at.chain, 'spot', 3n)?.params.retail, dearer.params.retail);
});

test('what a period may not change under, and what nobody can pay, is refused', () => {
  const chain = new TestChain(fileOf(), QUICK);
  const refused = (tx: Tx, code: Parameters<typeof assertRefused>[1]['code']): void =>
    assertRefused(chain, { tx, timeMs: 1000n, code });
  const now = configOf(SPOT);
  refused(proposal(chain, 0n, now), 'WRONG_PERIOD');
  refused(proposal(chain, 1n << 62n, now), 'WRONG_PERIOD');
  refused(proposal(chain, 1n << 62n, configOf({ ...SPOT, id: 'street' })), 'WRONG_PERIOD');
  refused(proposal(chain, 5n, { ...now, periodMs: 60_000n }), 'NOT_SUPPORTED');
  refused(proposal(chain, 5n, configOf({ ...SPOT, mechanism: 'uniform' })), 'NOT_SUPPORTED');
  const { params } = now;
  refused(proposal(chain, 5n, { ...now, params: { ...params, feedIn: 500n } }), 'PARAM_RANGE');
  refused(
    proposal(chain, 5n, { ...now, params: { ...params, retail: 10n ** 13n } }),
    'PARAM_RANGE',
  );
  const closing = { market: 'spot', period: 5n as PeriodIndex };
  refused(chain.tx(person('v1'), 'closeMarket', closing), 'MARKET_NOT_EMPTY');
});

test('a market opens, homes move there, and the old one closes', () => {
  const chain = new TestChain(fileOf(), QUICK);
  const street = configOf({ ...SPOT, id: 'street', params: { feedIn: '0.10', retail: '0.20' } });
  chain.block(1000n, [proposal(chain, 1n, street)]);
  const move = (home: string): Tx =>
    chain.tx(person(home), 'enrol', { market: 'street', node: '' });
  chain.block(2000n, [move('sun'), move('shade')]);
  const close = { market: 'spot', period: 3n as PeriodIndex };
  chain.block(3000n, [chain.tx(person('v1'), 'closeMarket', close)]);
  assert.equal(marketOf(chain.at.chain, 'spot', 3n), undefined);
  assert.ok(marketOf(chain.at.chain, 'spot', 2n));
  charges(chain, 4n);
  const account = chain.id(person('shade'));
  const at = { market: 'street', period: 4n as PeriodIndex, account };
  assert.equal(chain.world().get(SETTLEMENTS, at)?.gridCharge, 200_000n);
  const back = chain.tx(person('sun'), 'enrol', { market: 'spot', node: '' });
  assertRefused(chain, { tx: back, timeMs: 6n * PERIOD, code: 'UNKNOWN_MARKET' });
  assertRestores(chain);
});

test('a market that opened after an upgrade is settled by the newer rules', () => {
  const chain = new TestChain({ ...fileOf(), ...chooseFormat(4) }, QUICK);
  chain.block(500n);
  chain.upgrade();
  chain.block(1000n, [proposal(chain, 1n, configOf({ ...SPOT, id: 'street' }))]);
  const move = { market: 'street', node: '' };
  chain.block(2000n, [chain.tx(person('shade'), 'enrol', move)]);
  assert.deepEqual(charges(chain, 0n), [300_000n]);
  charges(chain, 2n);
  const at = { market: 'street', period: 2n as PeriodIndex, account: chain.id(person('shade')) };
  assert.equal(chain.world().get(SETTLEMENTS, at)?.gridCharge, 300_000n);
});

test('a change of a market holds for the rest of its block', () => {
  const chain = new TestChain(fileOf(), QUICK);
  const street = configOf({ ...SPOT, id: 'street' });
  const late = proposal(chain, 2n, { ...street, periodMs: 60_000n });
  const opened = chain.block(1000n, [proposal(chain, 1n, street), late]);
  assert.deepEqual(
    opened.refused.map(({ code }) => code),
    ['NOT_SUPPORTED'],
  );
  const close = { market: 'street', period: 3n as PeriodIndex };
  const move = chain.tx(person('sun'), 'enrol', { market: 'street', node: '' });
  const closed = chain.block(2000n, [chain.tx(person('v1'), 'closeMarket', close), move]);
  assert.deepEqual(
    closed.refused.map(({ code }) => code),
    ['UNKNOWN_MARKET'],
  );
});

test('a market takes homes before it opens, and settles them from then on', () => {
  const chain = new TestChain(fileOf(), QUICK);
  const street = configOf({ ...SPOT, id: 'street', params: { feedIn: '0.10', retail: '0.20' } });
  const later = proposal(chain, 100n, { ...street, id: 'later' });
  chain.block(1000n, [proposal(chain, 3n, street), later]);
  const tx = chain.tx(person('shade'), 'enrol', { market: 'later', node: '' });
  assertRefused(chain, { tx, timeMs: 2000n, code: 'UNKNOWN_MARKET' });
  assert.equal(marketOf(chain.at.chain, 'street', 2n), undefined);
  const move = (who: string): Tx => chain.tx(person(who), 'enrol', { market: 'street', node: '' });
  chain.block(2000n, [move('shade'), move('sun')]);
  const close = (period: bigint): Tx =>
    chain.tx(person('v1'), 'closeMarket', { market: 'spot', period: period as PeriodIndex });
  assertRefused(chain, { tx: close(2n), timeMs: 3000n, code: 'MARKET_NOT_EMPTY' });
  chain.block(3000n, [close(3n)]);
  const spot = charges(chain, 4n);
  assert.deepEqual(spot, [300_000n, 300_000n, 300_000n, undefined, undefined]);
  const account = chain.id(person('shade'));
  const at = { market: 'street', period: 3n as PeriodIndex, account };
  assert.equal(chain.world().get(SETTLEMENTS, at)?.gridCharge, 200_000n);
});

test('a new market has what a genesis file could give it', () => {
  const chain = new TestChain(fileOf(), QUICK);
  const edges = [['a', 'b']];
  const params = { ...SPOT.params, edges };
  const street = configOf({ id: 'street', mechanism: 'neighbourhood', params });
  const of = (more: Partial<MarketConfig['params']>): Tx =>
    proposal(chain, 9n, { ...street, params: { ...street.params, ...more } });
  const apart = [...street.params.edges, { from: 'c', to: 'd' }];
  for (const tx of [of({ edges: apart }), of({ fees: true })])
    assertRefused(chain, { tx, timeMs: 1000n, code: 'PARAM_RANGE' });
  assert.deepEqual(chain.block(1000n, [of({})]).refused, []);
});

test('terms begin after the last period that a listing can reach', () => {
  const pairs = { id: 'pairs', mechanism: 'bilateral', params: { feedIn: '0.08', retail: '0.30' } };
  const chain = new TestChain(testGenesis([], { markets: [pairs] }), QUICK);
  const reach = BigInt(MAX_PERIODS_AHEAD + MAX_LISTING_PERIODS);
  const tx = (period: bigint): Tx => proposal(chain, period, configOf(pairs));
  assertRefused(chain, { tx: tx(reach - 1n), timeMs: 1000n, code: 'WRONG_PERIOD' });
  assert.deepEqual(chain.block(1000n, [tx(reach)]).refused, []);
});

test('terms are refused where a restart could not read them any more', () => {
  const chain = new TestChain(fileOf(), QUICK);
  const markets = Array.from({ length: 32 }, (_, i) => configOf({ ...SPOT, id: `m${i}` }));
  chain.block(
    1000n,
    markets.map((market) => proposal(chain, 1n, market)),
  );
  const tx = proposal(chain, 2n, configOf({ ...SPOT, id: 'm0' }));
  assertRefused(chain, { tx, timeMs: 2000n, code: 'OPEN_LIMIT' });
  assertRestores(chain);
});

test('prices by time of day and season, by the clock on the wall', () => {
  const bands = [
    { season: '04-01', from: '06:00', retail: '0.20', feedIn: '0.08' },
    { season: '04-01', from: '22:00', retail: '0.10', feedIn: '0.08' },
    { season: '10-01', from: '00:00', retail: '0.40', feedIn: '0.08' },
  ];
  const { params } = configOf({
    ...SPOT,
    params: { ...SPOT.params, tariffs: bands, utcOffset: '+01:00', summerTime: 'eu' },
  });
  const retailAt = (time: string): bigint | undefined =>
    bandAt(params, BigInt(Date.parse(time)))?.retail;
  assert.equal(retailAt('2026-07-01T03:59:59Z'), 100n, 'the night before goes on until six');
  assert.equal(retailAt('2026-07-01T04:00:00Z'), 200n, 'six o\u2019clock in summer');
  assert.equal(retailAt('2026-09-30T21:59:59Z'), 100n);
  assert.equal(retailAt('2026-09-30T22:00:00Z'), 400n, 'October has begun here');
  assert.equal(retailAt('2026-03-31T21:59:59Z'), 400n);
  assert.equal(retailAt('2026-03-31T22:00:00Z'), 100n, 'the clocks have changed by then');
  assert.equal(retailAt('2026-01-01T00:00:00Z'), 400n, 'the winter of the year before');
  // On a chain that begins at midnight UTC, five in the morning comes after 20 periods.
  const night = { from: '05:00', retail: '0.50', feedIn: '0.08' };
  const day = { from: '00:15', retail: '0.20', feedIn: '0.08' };
  const chain = new TestChain(fileOf({ tariffs: [day, night] }), QUICK);
  assert.deepEqual(charges(chain, 1n), [500_000n, 200_000n]);
  assert.equal(toHex(chain.at.chain.chainId).length, 64);
});

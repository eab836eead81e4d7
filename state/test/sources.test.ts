// Sources that the centre vouches for, and buyers who prefer or require green energy.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PeriodIndex, Price, WattHour } from '../../core/src/amount.js';
import { equalBytes, toHex } from '../../core/src/bytes.js';
import type { Hash } from '../../core/src/hash.js';
import { MAX_SOURCE_CHANGES } from '../../core/src/limits.js';
import { contractIdOf } from '../../core/src/listing.js';
import type { EnergySource, GreenPreference } from '../../core/src/sources.js';
import type { Side, Tx } from '../../core/src/tx.js';
import { LABEL_METERS } from '../src/certificates/tables.js';
import { SETTLEMENTS, TRADES } from '../src/schema.js';
import { chainOf, Pairs } from './bilateral.js';
import { HOUR, PERIOD, person, QUICK, TestChain, testGenesis } from './harness.js';
import { type Bid, readingOf, revealOf, sealOf } from './trade.js';

const vouch = (chain: TestChain, home: string, source: EnergySource, by = 'centre'): Tx =>
  chain.tx(person(by), 'source', { market: '', account: chain.id(person(home)), source });

const want = (chain: TestChain, home: string, preference: GreenPreference): Tx =>
  chain.tx(person(home), 'greenPreference', { market: '', preference });

const listRefusals = (chain: TestChain, timeMs: bigint, txs: readonly Tx[]): readonly string[] =>
  chain.block(timeMs, txs).refused.map(({ code }) => code);

function listTrades(chain: TestChain, homes: readonly string[]): readonly string[] {
  const findName = (id: Uint8Array) => homes.find((h) => equalBytes(chain.id(person(h)), id));
  return chain
    .world()
    .entries(TRADES)
    .map(({ value: t }) => `${findName(t.seller)} ${findName(t.buyer)} ${t.energyWh} ${t.price}`);
}

/** Table 1 of papers/000. */
const TABLE_1 = [
  ['ESS', 'sell', 56_000n, 437n],
  ['PV', 'sell', 52_000n, 434n],
  ['CPS', 'sell', 154_000n, 438n],
  ['A', 'buy', 125_000n, 623n],
  ['B', 'buy', 121_000n, 515n],
  ['EV', 'buy', 29_000n, 440n],
] as const;
const NAMES = TABLE_1.map(([name]) => name);

/** Nobody is admitted as green, and the loads cannot export at all. */
function clearTable1(preferences: Readonly<Record<string, GreenPreference>>): TestChain {
  const accounts = TABLE_1.map(([name, side], i) => ({
    publicKey: toHex(person(name).key),
    balance: '1000',
    pMaxImport: '1000',
    pMaxExport: side === 'sell' ? '1000' : '0',
    meter: {
      number: String(i).padStart(12, '0'),
      publicKey: toHex(person(`${name} meter`).key),
      market: 'spot',
    },
  }));
  const markets = [{ id: 'spot', mechanism: 'call', params: { feedIn: '0.3', retail: '0.7' } }];
  const chain = new TestChain(testGenesis(NAMES, { accounts, markets }), QUICK);
  const bids = TABLE_1.map(([name, side, wh, price]): Bid => {
    return { who: person(name), side, wh, price, period: 1n };
  });
  const first = [
    ...[vouch(chain, 'PV', 'solar'), vouch(chain, 'ESS', 'wind')],
    ...Object.entries(preferences).map(([home, preference]) => want(chain, home, preference)),
    ...bids.map((bid) => sealOf(chain, bid)),
  ];
  assert.deepEqual(listRefusals(chain, 1000n, first), []);
  chain.block(180_000n);
  chain.block(
    181_000n,
    bids.map((bid) => revealOf(chain, bid)),
  );
  for (const timeMs of [240_000n, 300_000n]) chain.block(timeMs);
  return chain;
}

/** Load A takes what it declared, and drops its preference during delivery. Returns its reward. */
function settleLoadA(chain: TestChain): bigint {
  const read = (end: bigint, wh: bigint) => readingOf(chain, 'A', { end, imp: wh, exp: 0n });
  chain.block(PERIOD);
  chain.block(PERIOD + 1000n, [read(PERIOD, 0n), want(chain, 'A', 'any')]);
  chain.block(2n * PERIOD);
  chain.block(2n * PERIOD + 1000n, [read(2n * PERIOD, 125_000n)]);
  for (const offsetMs of [300_000n, 600_000n, 800_000n]) chain.block(2n * PERIOD + offsetMs);
  const key = { market: 'spot', period: 1n as PeriodIndex, account: chain.id(person('A')) };
  return chain.world().get(SETTLEMENTS, key)?.rewardDue ?? assert.fail('not settled');
}

test('energy-sources 3: table 2 of papers/000 on a chain where load A has no generation', () => {
  const chain = clearTable1({ A: 'prefer' });
  assert.deepEqual(listTrades(chain, NAMES), [
    'PV A 52000 528',
    'ESS A 56000 530',
    // The paper lists these two in the other order, although A bids more than B.
    'CPS A 17000 530',
    'CPS B 121000 476',
    'CPS EV 16000 439',
  ]);
  // Table 3: 2.16 % of 66.146, by the preference that held for the period.
  assert.equal(settleLoadA(chain), 1_428_753n);
});

test('energy-sources 2: a preference that is stated after the orders close earns no reward', () => {
  const [late, never] = [clearTable1({}), clearTable1({})];
  assert.deepEqual(listRefusals(late, 400_000n, [want(late, 'A', 'prefer')]), []);
  assert.equal(settleLoadA(late), settleLoadA(never));
});

test('energy-sources 3: a buyer who requires green energy stays out of the second pass', () => {
  assert.deepEqual(listTrades(clearTable1({ A: 'only' }), NAMES), [
    'PV A 52000 528',
    'ESS A 56000 530',
    'CPS B 121000 476',
    'CPS EV 29000 439',
  ]);
});

test('energy-sources 1, 2: who may send the two kinds, and how often', () => {
  const chain = new TestChain(testGenesis(['a', 'b']), QUICK);
  const wrong = [
    vouch(chain, 'b', 'wind', 'b'),
    vouch(chain, 'grid', 'wind'),
    vouch(chain, 'nobody', 'wind'),
    want(chain, 'grid', 'only'),
  ];
  const codes = ['NOT_ALLOWED', 'NOT_ALLOWED', 'UNKNOWN_ACCOUNT', 'NOT_ALLOWED'];
  assert.deepEqual(listRefusals(chain, 1000n, wrong), codes);
  const flips = Array.from({ length: MAX_SOURCE_CHANGES + 1 }, (_, i) =>
    want(chain, 'a', i % 2 === 0 ? 'only' : 'any'),
  );
  assert.deepEqual(listRefusals(chain, 2000n, flips), ['SOURCE_LIMIT']);
  const old = new TestChain(testGenesis(['a'], { format: 5 }), QUICK);
  assert.deepEqual(listRefusals(old, 1000n, [want(old, 'a', 'only')]), ['NOT_SUPPORTED']);
  old.upgrade();
  assert.deepEqual(listRefusals(old, HOUR, [want(old, 'a', 'only')]), []);
});

/** `a` and `c` are admitted as green. */
const HOMES = ['a', 'b', 'c', 'd'];

test('energy-sources 1: guarantees of origin follow the source of their period', () => {
  const chain = chainOf({ homes: HOMES, modules: { certificates: true } });
  const countLabels = (home: string): bigint =>
    chain.world().get(LABEL_METERS, chain.id(person(`${home} meter`)))?.minted ?? 0n;
  /** Both export 3 kWh in every period; the one that ends here is settled. */
  const readAt = (periods: bigint): readonly bigint[] => {
    const registers = { end: periods * PERIOD, imp: 0n, exp: (periods - 1n) * 3000n };
    const readings = ['a', 'b'].map((home) => readingOf(chain, home, registers));
    chain.block(registers.end);
    assert.deepEqual(listRefusals(chain, registers.end + 1000n, readings), []);
    for (const afterMs of [300_000n, 600_000n]) chain.block(registers.end + afterMs);
    return ['a', 'b'].map(countLabels);
  };
  readAt(1n);
  chain.block(PERIOD + 700_000n, [vouch(chain, 'a', 'other'), vouch(chain, 'b', 'hydro')]);
  assert.deepEqual(readAt(2n), [3n, 0n]);
  assert.deepEqual(readAt(3n), [3n, 3n]);
});

test('energy-sources 3: no listing and no resale brings other energy to who requires green', () => {
  const pairs = new Pairs({ homes: HOMES });
  const terms = { seller: 'b', buyer: 'c', kwh: 10, price: 640, period: 6n };
  pairs.agree(1000n, terms);
  const right = { who: 'c', contract: pairs.contractId(6n, 0n), period: 6n, kwh: 5, price: 600 };
  const offer = pairs.offerRight(right);
  pairs.take(10_000n, [offer, want(pairs.chain, 'd', 'only')]);
  const tries = [pairs.list({ ...terms, buyer: 'd' }), pairs.takeRight('d', offer)];
  assert.deepEqual(pairs.refusals(11_000n, tries), ['WRONG_SOURCE', 'WRONG_SOURCE']);
  pairs.agree(12_000n, { ...terms, seller: 'a', buyer: 'd' });
});

test('energy-sources 1, 3: types and resales in a continuous market', () => {
  const markets = [
    { id: 'spot', mechanism: 'continuous', params: { feedIn: '0.08', retail: '0.3' } },
  ];
  const chain = new TestChain(testGenesis(HOMES, { markets }), QUICK);
  const order = (home: string, side: Side, more: { type?: string; right?: Hash } = {}): Tx =>
    chain.tx(person(home), 'order', {
      market: 'spot',
      period: 2n as PeriodIndex,
      side,
      type: '',
      energyWh: 100n as WattHour,
      price: 200n as Price,
      reserve: undefined,
      right: undefined,
      ...more,
    });
  chain.block(1000n, [vouch(chain, 'a', 'wind'), want(chain, 'd', 'only')]);
  const typed = [order('a', 'sell', { type: 'solar' }), order('a', 'sell', { type: 'wind' })];
  assert.deepEqual(listRefusals(chain, 2000n, typed), ['WRONG_SOURCE']);
  chain.block(3000n, [order('d', 'buy'), order('b', 'sell'), order('c', 'buy')]);
  // `c` makes green energy, but what it resells is that of `b`.
  const key = { market: 'spot', period: 2n, index: 0n };
  const resale = order('c', 'sell', { right: contractIdOf(chain.at.chain.chainId, key) });
  assert.deepEqual(listRefusals(chain, 4000n, [resale]), []);
  assert.deepEqual(listTrades(chain, HOMES), ['b c 100 200']);
});

// Shared energy with the pool as its counterparty (settlement 14). What a household can learn is
// tested in rpc/test/methods/poolSight.long.test.ts.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Money, PeriodIndex } from '../../core/src/amount.js';
import { equalBytes } from '../../core/src/bytes.js';
import { contractIdOf } from '../../core/src/listing.js';
import { hasParam, TRADING_MECHANISMS } from '../../core/src/markets.js';
import type { Tx } from '../../core/src/tx.js';
import { PART_ACCOUNTS } from '../src/boundary/step.js';
import { LABELS, QUEUES } from '../src/certificates/tables.js';
import { SHARES } from '../src/markets/metered/tables.js';
import { PARKED } from '../src/parking/tables.js';
import { ARREARS, BALANCES, SETTLEMENTS } from '../src/schema.js';
import { DISPUTES } from '../src/verification/tables.js';
import { person } from './harness.js';
import { type Energies, Street } from './residualStreet.js';
import { HOMES, KEY, TradedPeriod } from './tradedPeriod.js';

const POOLED = { mechanism: 'metered', params: { poolCounterparty: true } } as const;
const PRICE = 190n;

const getPool = (street: Street) => street.chain.at.chain.system.pool;

for (const mechanism of TRADING_MECHANISMS)
  test(`settlement 14.2: in ${mechanism}, the pool changes no bill and no balance`, () => {
    const play = (poolCounterparty: boolean) => {
      const pool = hasParam(mechanism, 'residualSharing') && { residualSharing: true };
      const fees = hasParam(mechanism, 'wheelingOn') && { wheeling: { c1: '0.02' } };
      const { chain } = new TradedPeriod(mechanism, {
        params: { poolCounterparty, ...pool, ...fees },
        modules: fees ? { wheelingOn: true } : {},
        // The contracts then leave energy to share. Cid's late reading corrects the period.
        unrevealed: ['cid'],
        orders: { ann: { energyWh: 100n } },
      }).play();
      const world = chain.world();
      const bills = HOMES.map(person).map((home) => [
        world.get(SETTLEMENTS, { ...KEY, account: chain.id(home) }),
        chain.balance(home),
      ]);
      return { bills, shares: world.entries(SHARES).map(({ value }) => value), chain };
    };
    const [pairs, { bills, shares, chain }] = [play(false), play(true)];
    assert.deepEqual(bills, pairs.bills);
    const { pool } = chain.at.chain.system;
    assert.ok(shares.length > 0);
    assert.ok(
      shares.every(({ seller, buyer }) => equalBytes(seller, pool) || equalBytes(buyer, pool)),
    );
    assert.deepEqual(chain.balance(pool), { available: 0n, locked: 0n, arrears: 0n });
  });

test('settlement 14.1: an upgraded chain votes the pool on, and version 8 cannot', () => {
  const street = new Street(['sun', 'flat'], { mechanism: 'metered', genesis: { format: 8 } });
  const { chain } = street;
  const propose = (): Tx => {
    const market = chain.at.chain.markets[0] ?? assert.fail();
    const config = { ...market, params: { ...market.params, poolCounterparty: true } };
    return chain.tx(person('v1'), 'terms', { market: 'spot', period: 3n as PeriodIndex, config });
  };
  assert.deepEqual(street.tryBlock([propose()]), ['NOT_SUPPORTED']);
  chain.upgrade(9);
  street.block([propose()]);
  for (const _ of [1, 4]) street.trade({}, { sun: 500, flat: -300 });
  const buyers = chain
    .world()
    .entries(SHARES)
    .map(({ value }) => value.buyer);
  assert.deepEqual(buyers, [street.id('flat'), getPool(street), street.id('flat')]);
  assert.equal(street.cash('flat'), -600n * PRICE);
});

function finishSteps(street: Street): void {
  do street.block();
  while (street.chain.at.hasLeftOver);
}

/** Settles a period, but fails after `paidParts` parts that move money. */
function park(street: Street, metered: Energies, paidParts: number): void {
  const paying = new Set<number>();
  street.chain.onWrite = (unit, { table }) => {
    const due = unit.kind === 'step' && table === BALANCES.name ? unit.due : undefined;
    if (due?.step !== 'settle' || due.period !== street.period) return;
    if (paying.size < paidParts) paying.add(due.part);
    if (!paying.has(due.part)) throw new TypeError('injected');
  };
  street.trade({}, metered);
  finishSteps(street);
  street.chain.onWrite = undefined;
  assert.equal(street.chain.world().entries(PARKED).length, 1);
}

function vote(street: Street, kind: 'retry' | 'unwind'): void {
  const body = { market: 'spot', firstPeriod: street.period, lastPeriod: street.period };
  street.block([street.chain.tx(person('v1'), kind, body as never)]);
  finishSteps(street);
  assert.deepEqual(street.chain.world().entries(PARKED), []);
}

test('settlement 14.3: what a buyer cannot pay, the pool owes, and pays in a settlement', () => {
  const street = new Street(['sun', 'flat', 'shop'], POOLED);
  const { chain } = street;
  const transfer = (from: string, to: string, amount: bigint): Tx =>
    chain.tx(person(from), 'transfer', {
      market: '',
      to: street.id(to),
      amount: amount as Money,
      memo: new Uint8Array(0),
    });
  park(street, { sun: 1000, flat: -300, shop: -200 }, 0);
  const savings = chain.balance(person('flat')).available;
  street.block([transfer('flat', 'shop', savings)]);
  vote(street, 'retry');
  const listDebts = () =>
    new Set(
      chain
        .world()
        .entries(ARREARS)
        .map(({ value }) => value),
    );
  const debt = { amount: 300n * PRICE, market: 'spot', period: street.period };
  const claim = { debtor: getPool(street), creditor: street.id('sun'), ...debt };
  const owed = { debtor: street.id('flat'), creditor: getPool(street), ...debt };
  assert.deepEqual(listDebts(), new Set([claim, owed]));
  street.block([transfer('shop', 'flat', savings)]);
  assert.deepEqual(listDebts(), new Set([claim]), "the payment would name the buyer's top-up");
  const body = { market: '', account: getPool(street), to: getPool(street), amount: 1n };
  const moves = (['issue', 'redeem', 'transfer'] as const).map((kind) =>
    chain.tx(person('centre'), kind, {
      ...body,
      memo: new Uint8Array(0),
      reference: new Uint8Array(0),
    } as never),
  );
  assert.deepEqual(street.tryBlock(moves), ['NOT_ALLOWED', 'NOT_ALLOWED', 'NOT_ALLOWED']);
  street.trade({}, {});
  assert.deepEqual(listDebts(), new Set());
  assert.equal(street.cash('sun'), 500n * PRICE + 500n * 80n);
});

test('settlement 14.5: unwinding drops all shares, or pays all once one is paid', () => {
  const small = new Street(['sun', 'flat'], POOLED);
  park(small, { sun: 1000, flat: -300 }, 0);
  vote(small, 'unwind');
  assert.deepEqual([small.cash('sun'), small.cash('flat')], [1000n * 80n, -300n * 300n]);

  const flats = Array.from({ length: PART_ACCOUNTS + 2 }, (_, i) => `flat ${i}`);
  const large = new Street(['sun', ...flats], POOLED);
  const metered = { sun: 4000, ...Object.fromEntries(flats.map((flat) => [flat, -5])) };
  park(large, metered, 1);
  assert.equal(large.chain.balance(getPool(large)).available, BigInt(PART_ACCOUNTS) * 5n * PRICE);
  vote(large, 'unwind');
  const sharedWh = BigInt(5 * flats.length);
  assert.equal(large.cash('sun'), sharedWh * PRICE + (4000n - sharedWh) * 80n);
  assert.deepEqual(new Set(flats.map(large.cash)), new Set([-5n * PRICE]));
  assert.equal(large.chain.balance(getPool(large)).available, 0n);
});

test('settlement 14.4: guarantees of origin name the pool, and both sides get grants', () => {
  const street = new Street(['sun', 'barn', 'flat'], {
    mechanism: 'metered',
    params: { poolCounterparty: true, grants: { cleanKwh: '0.01' } },
    modules: { certificates: true, points: true },
    accounts: { green: true },
    genesis: { pools: { grants: '10' } },
  });
  const count = (home: string, queue: 'made' | 'held') =>
    street.chain.world().get(QUEUES, { account: street.id(home), queue })?.count;
  const metered = { sun: 1500, barn: 1500, flat: -3000 };
  street.trade({}, metered);
  assert.equal(count('flat', 'held'), 2n, 'the pool owes the third, of which each seller has half');
  street.trade({}, metered);
  assert.deepEqual(
    [count('sun', 'made'), count('barn', 'made'), count('flat', 'held')],
    [0n, 0n, 6n],
  );
  const ranges = street.chain
    .world()
    .entries(LABELS)
    .flatMap(({ value }) => value.ranges);
  assert.ok(ranges.every(({ meter }) => equalBytes(meter, getPool(street))));
  assert.deepEqual(
    [street.cash('sun'), street.cash('flat')],
    [3000n * PRICE + 3n * 10_000n, -6000n * PRICE + 6n * 10_000n],
  );
});

test('settlement 14.6: a household disputes its share of a period, until it is corrected', () => {
  const street = new Street(['sun', 'flat'], POOLED);
  street.trade({}, { sun: 500, flat: -300 });
  const { chain } = street;
  const at = { market: 'spot', period: street.period as PeriodIndex };
  const sale = contractIdOf(chain.at.chain.chainId, { ...at, index: 0n });
  const dispute = (home: string): Tx =>
    chain.tx(person(home), 'dispute', { ...at, contracts: [sale] });
  assert.deepEqual(street.tryBlock([dispute('flat'), dispute('sun')]), ['NOT_ALLOWED']);
  assert.equal(chain.world().entries(DISPUTES).length, 1);
  street.correct('sun', { exp: 600n });
  assert.deepEqual(chain.world().entries(DISPUTES), []);
  assert.deepEqual(
    [street.cash('sun'), street.cash('flat')],
    [300n * (PRICE + 80n), -300n * PRICE],
  );
});

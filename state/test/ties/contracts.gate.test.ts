import assert from 'node:assert/strict';
import { test } from 'node:test';
import { money, type PeriodIndex, price } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { CLOSED, SETTLEMENTS } from '../../src/schema.js';
import { TIE_CLIENTS, TIE_LOCKS, TIE_POSITIONS, TIE_SALES } from '../../src/ties/tables.js';
import { TOTALS } from '../../src/totals/tables.js';
import { PERIOD, type Person, person, testGenesis } from '../harness.js';
import { readingOf } from '../trade.js';
import { connect, createChain, HOMES, Region, TIE } from './regions.js';

const START = 100_000_000n;
const DELIVERY = 2n;
const DAY = 96n * PERIOD;
const [anna, ben] = [person('anna'), person('ben')];

const createMarket = (id: string, mechanism: string, params = {}) => ({
  id,
  mechanism,
  params: { feedIn: '0.08', retail: '0.30', correctionDays: 1, ...params },
});

function createRegions(mechanism = 'call', change = {}) {
  const markets = [createMarket('spot', mechanism)];
  const create = (name: string) => new Region(createChain(name, { markets, ...change }));
  const [village, town] = [create('village'), create('town')];
  connect(village, town);
  return { village, town };
}

function createMarketsOfOneChain() {
  const { accounts } = testGenesis(HOMES) as { accounts: [object, { meter: { market: string } }] };
  accounts[1].meter.market = 'town';
  const markets = [createMarket('spot', 'call'), createMarket('town', 'uniform')];
  const village = new Region(createChain('both', { markets, accounts }));
  const town = new Region(village.chain, 'town', village);
  connect(village, town);
  return { village, town };
}

/** Anna in the village offers 2 kWh at 0.10, Ben in the town 3 kWh at 0.20; 2 kWh are locked. */
function lockContract({ village, town }: { village: Region; town: Region }) {
  for (const region of [village, town]) region.pass(PERIOD);
  const sell = village.offer('anna', 'sell', { period: DELIVERY, energyWh: 2000n, price: 100n });
  const buy = town.offer('ben', 'buy', { period: DELIVERY, energyWh: 3000n, price: 200n });
  village.send(PERIOD + 10n, sell.tx);
  town.send(PERIOD + 10n, buy.tx, town.lock(buy, sell, 2000n));
  return { sell, buy, lock: present(town.list(TIE_LOCKS)[0], 'a lock') };
}

/** Reads the meter at both ends of the delivery period, and settles it. */
function settle(region: Region, home: string, { importWh = 0n, exportWh = 0n }) {
  const read = (period: bigint, imp: bigint, exp: bigint) =>
    readingOf(region.chain, home, { end: period * PERIOD, imp, exp });
  region.pass(DELIVERY * PERIOD);
  region.send(DELIVERY * PERIOD + 9n, read(DELIVERY, 0n, 0n));
  region.pass((DELIVERY + 1n) * PERIOD);
  region.send((DELIVERY + 1n) * PERIOD + 9n, read(DELIVERY + 1n, importWh, exportWh));
  for (let step = 1n; step <= 8n; step++)
    region.pass((DELIVERY + 1n) * PERIOD + (step * PERIOD) / 4n);
}

const computeGain = (region: Region, who: Person) => {
  const { available, locked } = region.chain.balance(who);
  assert.equal(locked, 0n);
  return available - START;
};
const readBalance = (region: Region) => region.chain.balance(region.account).available;
const createKey = ({ market, chain }: Region, who: Person) => ({
  market,
  period: DELIVERY as PeriodIndex,
  account: chain.id(who),
});

for (const mechanism of ['call', 'uniform', 'two-round', 'continuous', 'bilateral'])
  test(`ties 5, 7: in ${mechanism}, a short seller buys the rest and a buyer sells it`, () => {
    const { village, town } = createRegions(mechanism);
    const { lock } = lockContract({ village, town });
    village.send(PERIOD + 20n, village.accept(lock));
    town.send(PERIOD + 30n, town.decide('tieCommit', lock));
    assert.deepEqual([readBalance(village), readBalance(town)], [-300_000n, 300_000n]);
    settle(village, 'anna', { exportWh: 1500n });
    settle(town, 'ben', { importWh: 1200n });
    assert.equal(computeGain(village, anna), 2000n * 150n - 500n * 300n);
    assert.equal(computeGain(town, ben), -2000n * 160n + 800n * 80n);
    const { added } = present(town.chain.world().get(TOTALS, createKey(town, ben)), 'totals');
    assert.deepEqual([added.boughtWh, added.boughtMoney, added.fees], [2000n, 300_000n, 20_000n]);
    village.send(0n, village.decide('tieReceipt', lock));
    assert.deepEqual(village.list(TIE_SALES), []);
  });

test('ties 1: two markets of one chain trade without proofs', () => {
  const { village, town } = createMarketsOfOneChain();
  const { lock } = lockContract({ village, town });
  assert.deepEqual(town.try(0n, town.decide('tieCommit', lock)), ['BAD_PROOF']);
  assert.deepEqual(town.try(0n, town.decide('tieRefund', lock)), ['TIE_UNDECIDED']);
  village.send(0n, village.accept(lock), town.decide('tieCommit', lock));
  settle(town, 'ben', { importWh: 3000n });
  assert.equal(computeGain(town, ben), -2000n * 160n - 1000n * 300n);
  assert.equal(readBalance(village) + readBalance(town), 0n);
});

test('ties 7.1: a period with nothing but a tie contract is settled', () => {
  const { village, town } = createRegions();
  village.send(PERIOD + 20n, village.accept(lockContract({ village, town }).lock));
  for (let step = 8n; step <= 24n; step++) village.pass((step * PERIOD) / 4n);
  assert.equal(computeGain(village, anna), 2000n * (150n - 300n));
});

for (const [when, laterMs] of [
  ['after settlement', 0n],
  ['after correctionDays', 2n * DAY],
] as const)
  test(`ties 7.3: a proof ${when} is a correction`, () => {
    const { village, town } = createRegions('call', { layout: 'sheets' });
    const { lock } = lockContract({ village, town });
    village.send(PERIOD + 20n, village.accept(lock));
    settle(town, 'ben', { importWh: 1200n });
    // Periods expire together with the ids of transactions.
    town.pass(laterMs);
    town.send(0n, town.chain.tx(anna, 'nickname', { market: '', name: 'a' }));
    town.pass(laterMs + 8n * PERIOD);
    const key = createKey(town, ben);
    assert.equal(town.chain.world().get(CLOSED, key) === undefined, laterMs > 0n);
    assert.equal(town.chain.balance(ben).locked, 320_000n);
    const before = town.chain.balance(ben).available;
    town.send(0n, town.decide('tieCommit', lock));
    assert.equal(town.chain.balance(ben).available - before, 1200n * 300n + 800n * 80n);
    assert.equal(town.chain.world().get(SETTLEMENTS, key)?.version, laterMs > 0n ? undefined : 2);
    assert.equal(town.chain.world().get(TIE_POSITIONS, key) === undefined, laterMs > 0n);
  });

test("ties 5.3: a lock is refunded by the seller's clock, never by the buyer's", () => {
  const { village, town } = createRegions();
  const { lock } = lockContract({ village, town });
  town.pass(DELIVERY * PERIOD);
  village.send(DELIVERY * PERIOD - 1n);
  assert.deepEqual(town.try(0n, town.decide('tieRefund', lock)), ['TIE_UNDECIDED']);
  assert.deepEqual(village.try(DELIVERY * PERIOD, village.accept(lock)), ['WRONG_PERIOD']);
  town.send(0n, town.decide('tieRefund', lock));
  assert.equal(computeGain(town, ben), 0n);
  assert.equal(town.tie?.lockedMoney, 0n);
});

test('ties 5.4: an acceptance stays until the lock is gone and the deadline has passed', () => {
  const { village, town } = createRegions();
  const { lock } = lockContract({ village, town });
  const proof = town.prove(TIE_LOCKS, lock.id);
  village.send(PERIOD + 20n, village.accept(lock));
  assert.deepEqual(village.try(0n, village.accept(lock, proof)), ['DUPLICATE_ORDER']);
  assert.deepEqual(village.try(0n, village.decide('tieReceipt', lock)), ['TIE_UNDECIDED']);
  for (const region of [village, town]) region.pass(DELIVERY * PERIOD);
  assert.deepEqual(village.try(0n, village.decide('tieReceipt', lock)), ['BAD_PROOF']);
  assert.deepEqual(town.try(0n, town.decide('tieRefund', lock)), ['BAD_PROOF']);
});

test('ties 3.3, 6.3: a second history freezes the tie, and a vote writes off its locks', () => {
  const { village, town } = createRegions();
  const fork = createRegions().village;
  const { lock } = lockContract({ village, town });
  const sendHeader = (from: Region) => {
    const update = from.update(town.trustedHeight);
    town.send(
      0n,
      town.chain.tx(person('relay'), 'tieHeader', { market: 'spot', tie: TIE, update }),
    );
  };
  const writeOff = () => town.chain.tx(person('v1'), 'writeOffTie', { market: 'spot', tie: TIE });
  sendHeader(village);
  assert.deepEqual(town.try(0n, writeOff()), ['TIE_OPEN']);
  for (let block = 0n; block < 9n; block++) fork.send(PERIOD + 100n + block);
  sendHeader(fork);
  village.pass(DELIVERY * PERIOD);
  town.pass(DELIVERY * PERIOD);
  assert.deepEqual(town.try(0n, town.decide('tieRefund', lock)), ['TIE_FROZEN']);
  town.send(0n, writeOff());
  assert.deepEqual([computeGain(town, ben), town.tie?.writtenOff], [0n, 300_000n]);
});

test('ties 3.3: after a new checkpoint, only a later fork freezes the tie again', () => {
  const { village, town } = createRegions();
  const fork = createRegions().village;
  const sendHeader = (from: Region) => {
    const body = { market: 'spot', tie: TIE, update: from.update(town.trustedHeight) };
    return town.try(0n, town.chain.tx(person('relay'), 'tieHeader', body));
  };
  const isFrozen = () => town.chain.world().get(TIE_CLIENTS, town.account)?.frozenAt !== undefined;
  village.send(100n);
  fork.send(101n);
  town.send(200n);
  assert.deepEqual([sendHeader(village), sendHeader(fork), isFrozen()], [[], [], true]);
  town.send(300n, town.propose());
  // A change of the terms must not bring the old evidence back.
  town.send(0n, town.propose());
  assert.deepEqual([sendHeader(fork), isFrozen()], [['CONFLICT'], false]);
  fork.send(400n);
  assert.deepEqual([sendHeader(fork), isFrozen()], [[], true]);
});

test('ties 5.1: an end whose trust has expired locks nothing, since no proof could free it', () => {
  const { village, town } = createRegions('call', { consensus: { trustingPeriodMs: Number(DAY) } });
  const period = DAY / PERIOD + 2n;
  for (const region of [village, town]) region.pass(DAY + PERIOD);
  const sell = village.offer('anna', 'sell', { period, energyWh: 2000n, price: 100n });
  const buy = town.offer('ben', 'buy', { period, energyWh: 2000n, price: 200n });
  assert.deepEqual(town.try(0n, buy.tx, town.lock(buy, sell, 2000n)), ['TRUST_EXPIRED']);
  town.send(0n, town.propose(), town.lock(buy, sell, 2000n));
});

test('ties 2, 6.1: capacity and limit bound each end, and a bank payment renews the limit', () => {
  const { village, town } = createRegions();
  const { sell, buy, lock } = lockContract({ village, town });
  const change = (region: Region, terms: object) =>
    region.send(0n, region.propose({ ...terms, checkpoint: undefined }));
  change(village, { exportW: 7996n });
  assert.deepEqual(village.try(0n, village.accept(lock)), ['TIE_CAPACITY']);
  change(village, { limit: 299_999n });
  assert.deepEqual(village.try(0n, village.accept(lock)), ['TIE_LIMIT']);
  change(village, { exportW: 8000n, limit: 300_000n });
  village.send(0n, village.accept(lock));
  change(town, { limit: 300_000n });
  assert.deepEqual(town.try(0n, town.lock(buy, sell, 1n)), ['TIE_LIMIT']);
  town.send(0n, town.decide('tieCommit', lock));
  const square = ({ chain, account }: Region, kind: 'issue' | 'redeem') =>
    chain.tx(person('centre'), kind, {
      market: '',
      account,
      amount: money(300_000n),
      reference: new Uint8Array(0),
    });
  town.send(0n, square(town, 'redeem'), town.lock(buy, sell, 1n));
  village.send(0n, square(village, 'issue'));
  assert.deepEqual([readBalance(village), readBalance(town)], [0n, 0n]);
});

test('ties 2, 4: refusals name their cause', () => {
  const { village, town } = createRegions();
  const { sell, buy } = lockContract({ village, town });
  const forged = { ...sell, quote: { ...sell.quote, price: price(150n) } };
  const memo = new Uint8Array(0);
  const units = { currency: 'EUR', priceDecimals: 3, periodMs: PERIOD };
  const tooDear = town.offer('anna', 'buy', { period: DELIVERY, energyWh: 500n, price: 291n });
  for (const [code, tx] of [
    ['BAD_SIGNATURE', town.lock(buy, forged, 10n)],
    ['TIE_OFFER_USED', town.lock(buy, sell, 1001n)],
    ['NOT_ALLOWED', town.lock(buy, sell, 10n, 'anna')],
    [
      'NOT_ALLOWED',
      town.chain.tx(ben, 'transfer', { market: '', to: town.account, amount: money(1n), memo }),
    ],
    ['TIE_MISMATCH', town.propose({ units })],
    ['TIE_HEADER_MISSING', town.propose({ tie: 'other', checkpoint: undefined })],
    ['PRICE_BOUNDS', tooDear.tx],
  ] as const)
    assert.deepEqual(town.try(0n, tx), [code]);
  town.send(0n, town.chain.tx(person('v1'), 'closeTie', { market: 'spot', tie: TIE }));
  assert.deepEqual(town.try(0n, town.lock(buy, sell, 10n)), ['TIE_CLOSED']);
  const metered = new Region(
    createChain('metered', { markets: [createMarket('spot', 'metered', { price: '0.2' })] }),
  );
  metered.peer = town;
  assert.deepEqual(metered.try(1n, metered.propose()), ['WRONG_MECHANISM']);
});

test('ties 4.1: offers wait until the market takes orders, and meters can no longer leave', () => {
  const market = { ...createMarket('spot', 'continuous'), offsets: { open: -600_000 } };
  const { village } = createRegions('continuous', { markets: [market] });
  const offer = () => village.offer('anna', 'sell', { period: 1n, energyWh: 500n, price: 100n }).tx;
  assert.deepEqual(village.try(PERIOD - 600_001n, offer()), ['WRONG_PHASE']);
  village.send(PERIOD - 600_000n, offer());
});

test('settlement 9.4: after an outage, a contract enters the totals with its own period', () => {
  const { village, town } = createRegions();
  village.send(PERIOD + 20n, village.accept(lockContract({ village, town }).lock));
  village.pass(DELIVERY * PERIOD);
  // The outage moves the deadline of the contract's period beyond that of the next one.
  const end = (DELIVERY + 2n) * PERIOD;
  village.pass(end + 1000n);
  village.send(0n, readingOf(village.chain, 'anna', { end, imp: 0n, exp: 0n }));
  const seen = new Map<bigint, bigint>();
  const { readingDeadlineMs } = present(village.chain.at.chain.markets[0], 'a market').params;
  for (let quarter = 1n; quarter <= 12n; quarter++) {
    village.pass(end + (quarter * readingDeadlineMs) / 4n);
    const totals = village.chain.world().get(TOTALS, createKey(village, anna));
    const isSettled = village.chain.world().get(SETTLEMENTS, createKey(village, anna));
    if (totals !== undefined) seen.set(isSettled ? DELIVERY : totals.period, totals.added.soldWh);
  }
  assert.deepEqual([seen.get(DELIVERY + 1n), seen.get(DELIVERY)], [0n, 2000n]);
});

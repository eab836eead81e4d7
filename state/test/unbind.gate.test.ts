// The end of a meter's binding (meters-and-grid "Meters"): who moves out is billed to the last
// register and no further, the house goes on with another account, and an account with another
// meter. In every kind of market nothing that is locked or agreed on is left behind.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { ChainMs, PeriodIndex, Price, WattHour } from '../../core/src/amount.js';
import type { Tx } from '../../core/src/tx.js';
import { assertProperty } from '../../test/property.js';
import { METERS, SETTLEMENTS } from '../src/schema.js';
import { assertRestores, Audit } from './audit.js';
import {
  chooseFormat,
  PERIOD,
  person,
  type Person,
  QUICK,
  TestChain,
  testGenesis,
} from './harness.js';
import { Pairs } from './bilateral.js';
import { assertRefused } from './refused.js';
import { readingOf, revealOf, sealOf, transferOf } from './trade.js';

const HOMES = ['ann', 'ben', 'cem'];
const [ann, centre] = [person('ann'), person('centre')];
const DEADLINE = 600_000n;
const prices = { feedIn: '0.08', retail: '0.30' };
const marketOf = (mechanism: string, id = 'spot'): object => ({ id, mechanism, params: prices });
const chainOf = (...markets: readonly object[]): TestChain =>
  new TestChain({ ...testGenesis(HOMES), markets }, QUICK);

function take(chain: TestChain, timeMs: bigint, txs: readonly Tx[] = []): void {
  const { refused } = chain.block(timeMs, txs);
  const codes = refused.map(({ code }) => code);
  assert.deepEqual(codes, []);
}

type Counted = readonly [importWh: bigint, exportWh: bigint];
const endOf = (chain: TestChain, [imp, exp]: Counted, by = centre, home = ann): Tx =>
  chain.tx(by, 'unbindMeter', {
    market: '',
    participant: chain.id(home),
    importWh: imp as WattHour,
    exportWh: exp as WattHour,
  });

interface Bound {
  readonly home?: Person;
  readonly meter?: string;
  readonly number: string;
  readonly shows?: Counted;
  readonly market?: string;
}
function bindOf(chain: TestChain, { home = ann, meter = 'ann meter', ...b }: Bound): Tx {
  const [importWh, exportWh] = (b.shows ?? [0n, 0n]) as [WattHour, WattHour];
  const meterKey = person(meter).key;
  const { number, market = 'spot' } = b;
  const participant = chain.id(home);
  return chain.tx(centre, 'bindMeter', {
    ...{ market, participant, number, meterKey, importWh, exportWh },
  });
}
const admitOf = (chain: TestChain, who: Person): Tx =>
  chain.tx(centre, 'admit', {
    ...{ market: '', publicKey: who.key, role: 'prosumer', organisation: '', green: false },
    ...{ pMaxImportW: 17_000n, pMaxExportW: 17_000n, node: '', expiresMs: 0n as ChainMs },
    commitment: undefined,
  });

/** Imports as they were settled, by period; a star where the meter was silent. */
function billed(chain: TestChain, who = ann): Record<string, string> {
  const account = chain.id(who);
  const found = chain.world().entries(SETTLEMENTS);
  return Object.fromEntries(
    found
      .filter(({ key }) => String(key.account) === String(account))
      .map(({ key, value: { importWh, quality } }) => [
        String(key.period),
        `${importWh}${quality === 'substitute' ? '*' : ''}`,
      ]),
  );
}

/** A period of the street: readings of its start, and what stands between it and its settlement. */
function pass(chain: TestChain, period: bigint, txs: readonly Tx[] = []): void {
  const start = period * PERIOD;
  const read = (home: string): Tx =>
    readingOf(chain, home, { end: start, imp: 100n * period, exp: 0n });
  take(chain, start + 1000n, [read('ben'), read('cem'), ...txs]);
  take(chain, start + DEADLINE / 2n);
  take(chain, start + DEADLINE);
}
const annReads = (chain: TestChain, period: bigint, imp = 100n * period): Tx =>
  readingOf(chain, 'ann', { end: period * PERIOD, imp, exp: 0n });

test('who moves out is billed to the last register, and its house with the next account', () => {
  const chain = chainOf(marketOf('metered'));
  pass(chain, 1n, [annReads(chain, 1n)]);
  pass(chain, 2n, [annReads(chain, 2n)]);
  // Its key is lost: substitutes count, until somebody reads the meter.
  pass(chain, 3n);
  pass(chain, 4n);
  assert.deepEqual(billed(chain), { 0: '100', 1: '100', 2: '100*', 3: '100*' });
  const eve = person('eve');
  take(chain, 4n * PERIOD + DEADLINE + 1n, [endOf(chain, [290n, 0n]), admitOf(chain, eve)]);
  const next = {
    home: eve,
    meter: 'eve meter',
    number: '000000000000',
    shows: [290n, 0n] as const,
  };
  take(chain, 4n * PERIOD + DEADLINE + 2n, [bindOf(chain, next)]);
  const late = annReads(chain, 4n);
  assertRefused(chain, { tx: late, timeMs: 5n * PERIOD, code: 'METER_ENDED' });
  const eveReads = (period: bigint, imp: bigint): Tx =>
    readingOf(chain, 'eve', { end: period * PERIOD, imp, exp: 0n });
  pass(chain, 5n, [eveReads(5n, 300n)]);
  pass(chain, 6n, [eveReads(6n, 350n)]);
  // 90 Wh over the three periods since its last reading, and nothing from then on.
  assert.deepEqual(billed(chain), { 0: '100', 1: '100', 2: '30', 3: '30', 4: '30' });
  assert.deepEqual(billed(chain, eve), { 4: '10', 5: '50' });
});

test('a new meter in the same house: the account and the key stay', () => {
  const chain = chainOf(marketOf('metered'));
  pass(chain, 1n, [annReads(chain, 1n)]);
  pass(chain, 2n, [annReads(chain, 2n), endOf(chain, [230n, 0n])]);
  const bound = bindOf(chain, { number: '000000000077', shows: [5n, 0n] });
  // Its last period is 2, settled when 10 minutes of 3 have passed.
  for (const timeMs of [2n * PERIOD + DEADLINE + 1n, 3n * PERIOD])
    assertRefused(chain, { tx: bound, timeMs, code: 'METER_BOUND' });
  pass(chain, 3n);
  take(chain, 3n * PERIOD + DEADLINE + 1n, [bound]);
  const again = bindOf(chain, { number: '000000000078' });
  assertRefused(chain, { tx: again, timeMs: 4n * PERIOD, code: 'METER_BOUND' });
  pass(chain, 4n);
  pass(chain, 5n);
  pass(chain, 6n, [annReads(chain, 6n, 55n)]);
  pass(chain, 7n);
  // Two periods without a meter; what it has counted since is in the first one with it.
  assert.deepEqual(billed(chain), { 0: '100', 1: '100', 2: '30', 5: '50', 6: '50*' });
  // What was typed wrong at the end of the old binding can still be corrected.
  const meter = chain.id(person('ann meter'));
  const right = { importWh: 220n as WattHour, exportWh: 0n as WattHour, reason: 'typed wrong' };
  const at = { market: 'spot', meter, endMs: (3n * PERIOD) as ChainMs };
  take(chain, 8n * PERIOD, [chain.tx(centre, 'correct', { ...at, ...right })]);
  take(chain, 8n * PERIOD + 1n);
  assert.equal(billed(chain)[2], '20');
});

test('what has been traded is delivered first; what the centre says must be possible', () => {
  const offsets = { close: 300_000, clear: 600_000, pay: 780_000 };
  const chain = chainOf({ ...marketOf('call'), offsets }, marketOf('metered', 'other'));
  const bid = { who: ann, side: 'sell', wh: 1000n, price: 100n, period: 1n } as const;
  const bids = [bid, { ...bid, who: person('ben'), side: 'buy', price: 200n } as const];
  take(chain, 1n, [...bids.map((one) => sealOf(chain, one)), endOf(chain, [0n, 1000n])]);
  take(chain, 300_000n);
  take(
    chain,
    300_001n,
    bids.map((one) => revealOf(chain, one)),
  );
  for (const time of [375_000n, 600_000n, 780_000n]) take(chain, time);
  assert.ok(chain.balance(ann).locked > 0n);
  const late = sealOf(chain, { ...bid, period: 2n });
  assertRefused(chain, { tx: late, timeMs: PERIOD, code: 'NOT_ENROLLED' });
  pass(chain, 1n);
  pass(chain, 2n);
  assert.equal(chain.balance(ann).locked, 0n);
  // 1000 Wh were fed in by the end of period 0, where the meter was read, and none in period 1.
  assert.deepEqual(billed(chain), { 0: '0', 1: '0' });
  const refuses = (tx: Tx, code: Parameters<typeof assertRefused>[1]['code']): void =>
    assertRefused(chain, { tx, timeMs: 3n * PERIOD - 1n, code });
  refuses(endOf(chain, [0n, 1000n]), 'METER_ENDED');
  refuses(chain.tx(ann, 'enrol', { market: 'other', node: '' }), 'METER_ENDED');
  const ben = person('ben');
  refuses(endOf(chain, [199n, 0n], centre, ben), 'READING_FALLING');
  refuses(endOf(chain, [100_000n, 0n], centre, ben), 'READING_IMPLAUSIBLE');
  refuses(endOf(chain, [300n, 0n], ben, ben), 'NOT_ALLOWED');
  refuses(endOf(chain, [0n, 0n], centre, centre), 'UNKNOWN_METER');
  refuses(endOf(chain, [0n, 0n], centre, person('nobody')), 'UNKNOWN_ACCOUNT');
  const old = new TestChain({ ...testGenesis(HOMES), ...chooseFormat(2) }, QUICK);
  assertRefused(old, { tx: endOf(old, [0n, 0n]), timeMs: 1n, code: 'NOT_SUPPORTED' });
});

test('a new meter that begins in no market leaves old bills alone', () => {
  for (const meter of ['ann meter', 'other meter']) beginsNowhere(meter);
});

function beginsNowhere(meter: string): void {
  const chain = chainOf(marketOf('metered'));
  pass(chain, 1n, [annReads(chain, 1n)]);
  pass(chain, 2n, [annReads(chain, 2n), endOf(chain, [230n, 0n])]);
  pass(chain, 3n);
  const gift = transferOf(chain, { from: ann, to: chain.id(person('ann meter')), amount: 5n });
  take(chain, 4n * PERIOD, [gift, bindOf(chain, { meter, number: '000000000077', market: '' })]);
  take(chain, 4n * PERIOD + 1n, [chain.tx(ann, 'enrol', { market: 'spot', node: '' })]);
  pass(chain, 4n);
  pass(chain, 5n);
  const counted = { importWh: 60n as WattHour, exportWh: 0n as WattHour, sequence: 1n };
  const endMs = (6n * PERIOD) as ChainMs;
  pass(chain, 6n, [chain.tx(person(meter), 'reading', { market: '', endMs, ...counted })]);
  take(chain, 7n * PERIOD);
  // Its register at the start of period 5 is missing: 60 Wh are spread from the binding on.
  assert.deepEqual(billed(chain), { 0: '100', 1: '100', 2: '30', 5: '30' });
  assert.equal(chain.balance(person('ann meter')).available, 5n);
}

test('a period between two meters that is settled late stops no chain, and is not billed', () => {
  for (const [format, shows] of [
    [5, [100n, 900n]],
    [5, [900n, 100n]],
    [5, [0n, 0n]],
    [6, [100n, 900n]],
    [6, [900n, 900n]],
  ] as const) {
    const markets = [marketOf('uniform')];
    const chain = new TestChain(testGenesis(HOMES, { format, markets }), QUICK);
    const later = (): bigint => chain.at.parent.timeMs + 2n * PERIOD;
    take(chain, PERIOD + 1n, [endOf(chain, [400n, 400n])]);
    for (let i = 0; i < 2; i++) take(chain, later());
    take(chain, later(), [bindOf(chain, { number: '000000000077', market: '', shows })]);
    take(chain, later(), [chain.tx(ann, 'enrol', { market: 'spot', node: '' })]);
    take(chain, later(), [endOf(chain, [shows[0] + 50n, shows[1] + 50n])]);
    // All were silent so far: the first reading of another home has those periods settled.
    const end = (later() / PERIOD) * PERIOD;
    take(chain, later(), [readingOf(chain, 'ben', { end, imp: 500n, exp: 0n })]);
    for (let i = 0; i < 3; i++) take(chain, later());
    // The old meter ends with period 2. Version 5 takes the new one to begin there.
    assert.equal(billed(chain)[3], format === 5 ? '0' : undefined);
    assert.equal(billed(chain, person('ben'))[3] === undefined, false, 'the period is settled');
  }
});

test('a contract for later comes first', () => {
  const p = new Pairs({ homes: ['ann', 'ben'] });
  const later = { seller: 'ann', buyer: 'ben', period: 20n, kwh: 1, price: 600 };
  p.agree(1000n, later);
  assert.deepEqual(p.refusals(30_000n, [endOf(p.chain, [0n, 0n])]), ['OPEN_CONTRACTS']);
});

/** What happens in a block: of whom, and what. */
const doingArb = fc.record({
  home: fc.nat(2),
  what: fc.constantFrom('read', 'read', 'read', 'order', 'order', 'end', 'bind', 'bind', 'enrol'),
  wh: fc.bigInt({ min: 20n, max: 900n }),
  isOther: fc.boolean(),
});
type Doing = typeof doingArb extends fc.Arbitrary<infer T> ? T : never;

function txOf(chain: TestChain, timeMs: bigint, { home, what, wh, isOther }: Doing): Tx {
  const name = HOMES[home] as string;
  const who = person(name);
  const meter = chain.world().get(METERS, chain.id(person(`${name} meter`)));
  assert.ok(meter);
  const shows = [meter.importWh + wh, meter.exportWh + wh] as const;
  const market = isOther ? 'other' : 'spot';
  const period = (timeMs / PERIOD + 1n) as PeriodIndex;
  if (what === 'read') {
    const end = (timeMs / PERIOD) * PERIOD;
    return readingOf(chain, name, { end, imp: shows[0], exp: shows[1] });
  }
  if (what === 'end') return endOf(chain, shows, centre, who);
  if (what === 'enrol') return chain.tx(who, 'enrol', { market, node: '' });
  if (what === 'bind') {
    const number = String(timeMs + BigInt(home)).padStart(12, '0');
    const where = wh % 3n === 0n ? '' : market;
    const shows = [wh, wh] as const;
    return bindOf(chain, { home: who, meter: `${name} meter`, number, market: where, shows });
  }
  return chain.tx(who, 'order', {
    ...{ market, period, side: home === 0 ? 'sell' : 'buy', energyWh: wh as WattHour },
    ...{ price: 200n as Price, type: '', reserve: undefined, right: undefined },
  });
}

test('in random markets side by side, money, locks and leaves hold after every block', async () => {
  let [bound, ended] = [0, 0];
  const day = fc.array(fc.array(doingArb, { maxLength: 6 }), { minLength: 60, maxLength: 60 });
  const play = (mechanism: string, blocks: readonly (readonly Doing[])[]): void => {
    const chain = chainOf(marketOf(mechanism), marketOf('metered', 'other'));
    const audit = new Audit(chain);
    const meters = HOMES.map(() => ({ shows: 0n, counted: 0n }));
    blocks.forEach((doings, i) => {
      const timeMs = BigInt(i + 1) * (PERIOD / 3n) + 1n;
      const txs = doings.map((doing) => txOf(chain, timeMs, doing));
      const built = chain.block(timeMs, txs);
      audit.check(built);
      const refused = new Set(built.refused.map(({ tx }) => tx));
      txs.forEach((tx, n) => {
        const meter = meters[doings[n]?.home ?? 0];
        if (refused.has(tx) || meter === undefined || !('importWh' in tx.body)) return;
        if (tx.kind === 'readings') return;
        const { importWh } = tx.body;
        if (tx.kind === 'bindMeter') bound++;
        else meter.counted += importWh - meter.shows;
        if (tx.kind === 'unbindMeter') ended++;
        meter.shows = importWh;
      });
    });
    for (let i = 61n; i < 75n; i++) audit.check(chain.block(i * (PERIOD / 3n) + 1n));
    for (const [i, home] of HOMES.entries()) {
      assert.equal(chain.balance(person(home)).locked, 0n);
      const sum = Object.entries(billed(chain, person(home)))
        .filter(([, wh]) => !wh.endsWith('*'))
        .reduce((all, [, wh]) => all + BigInt(wh), 0n);
      const used = meters[i]?.counted ?? 0n;
      assert.ok(sum <= used, `${home} is billed ${sum}, and used ${used}`);
    }
    assertRestores(chain);
  };
  const mechanism = fc.constantFrom('uniform', 'continuous', 'two-round', 'metered');
  await assertProperty(fc.property(mechanism, day, play), { numRuns: 6 });
  assert.ok(bound > 5 && ended > 10, `${bound} bound, ${ended} ended`);
});

// A meter from its first reading to the one that takes its place (meters-and-grid "Who vouches",
// "Registers", "Another meter"): whatever happens to it, each Wh is billed once.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { PeriodIndex, Price, WattHour } from '../../core/src/amount.js';
import { sumOf } from '../../core/src/amount.js';
import { isMismatch } from '../../market/src/neighbourhood/conduct.js';
import { assertProperty } from '../../test/property.js';
import { METER_FACTS } from '../src/meters/tables.js';
import { METER_NUMBERS } from '../src/schema.js';
import { assertRestores } from './audit.js';
import { PERIOD, person } from './harness.js';
import { ann, centre, MeterStreet } from './meterStreet.js';
import { readingOf } from './trade.js';

const WRAP = 1_000_000n;
/** What 17 kW carry in a period. */
const MOST = 4250n;

/** From the end of the first period on the meter of `ann` shows that, and rolls over. */
function nearTheEnd(shows: bigint): MeterStreet {
  const street = new MeterStreet();
  street.end(1n, undefined, [street.replace({ atMs: PERIOD, firstImportWh: shows, wrapWh: WRAP })]);
  return street;
}

test('only the centre describes a meter, within the limits, and not under older rules', () => {
  const street = new MeterStreet();
  street.refuses('NOT_ALLOWED', street.describe({}, ann));
  street.refuses('UNKNOWN_METER', street.describe({ participant: street.chain.id(centre) }));
  street.refuses('UNKNOWN_ACCOUNT', street.describe({ participant: street.chain.id(person('x')) }));
  street.refuses('AMOUNT_RANGE', street.describe({ resolutionWh: 1001n }));
  street.refuses('AMOUNT_RANGE', street.describe({ wrapWh: WRAP - 1n }));
  const old = new MeterStreet('metered', {}, { format: 4 });
  old.refuses('NOT_SUPPORTED', old.describe({}));
  old.refuses('NOT_SUPPORTED', old.replace({}));
  old.end(1n, 100n);
  old.chain.upgrade();
  old.end(2n, 200n);
  assert.deepEqual(old.chain.world().entries(METER_FACTS), []);
  old.take([old.describe({})]);
  assert.equal(old.chain.world().entries(METER_FACTS)[0]?.value.keyHolder, 'home');
});

test('a reading is plausible up to one step of its meter above the connection', () => {
  const street = new MeterStreet();
  street.end(1n);
  street.refuses('READING_IMPLAUSIBLE', street.reads(1n, MOST + 10n));
  street.take([street.describe({})]);
  street.refuses('READING_IMPLAUSIBLE', street.reads(1n, MOST + 11n));
  street.take([street.reads(1n, MOST + 10n)]);
});

/** Credit of `ann` after she has sold so much and fed in less. */
function creditAfter(resolutionWh: bigint, soldWh: bigint, fedWh: bigint): number | undefined {
  const params = { feedIn: '0.08', retail: '0.30', minOrder: '0.001' };
  const street = new MeterStreet('uniform', { params, modules: { credit: true, penalty: true } });
  const { chain } = street;
  const order = (who: string, side: 'sell' | 'buy') =>
    chain.tx(person(who), 'order', {
      ...{ market: 'spot', period: 1n as PeriodIndex, side, energyWh: soldWh as WattHour },
      ...{ price: 200n as Price, type: '', reserve: undefined, right: undefined },
    });
  street.take([street.describe({ resolutionWh }), order('ann', 'sell'), order('cem', 'buy')]);
  street.take([], 600_000n);
  street.end(1n, 0n);
  street.end(2n, undefined, [street.reads(2n, 0n, fedWh)]);
  assert.equal(street.lines()[1]?.shortfallWh, soldWh - fedWh);
  return street.lines()[1]?.credit;
}

test('what a meter cannot show is no default, and no mismatch', () => {
  assert.equal(creditAfter(10n, 9n, 0n), 100);
  assert.ok((creditAfter(1n, 9n, 0n) ?? 100) < 100);
  assert.equal(creditAfter(100n, 190n, 100n), 100);
  assert.ok((creditAfter(10n, 190n, 100n) ?? 100) < 100);
  assert.ok((creditAfter(100n, 201n, 100n) ?? 100) < 100);
  const rules = { mismatchAtPpm: 300_000n, mismatchMinWh: 200n };
  assert.equal(isMismatch(0n, 400n, rules), true);
  assert.equal(isMismatch(0n, 400n, { ...rules, resolutionWh: 1000n }), false);
});

test('a register rolls over, also inside a gap; one that falls further is refused', () => {
  const street = nearTheEnd(WRAP - 150n);
  street.end(2n, WRAP - 50n);
  street.end(3n);
  street.end(4n, 150n);
  street.refuses('READING_REPLAYED', street.reads(2n, WRAP - 50n));
  street.refuses('READING_REPLAYED', street.reads(4n, 150n));
  street.refuses('READING_CONTRADICTS', street.reads(4n, 151n));
  street.end(5n);
  street.refuses('READING_FALLING', street.reads(5n, 149n));
  street.take([street.reads(5n, 160n)]);
  assert.deepEqual(street.imports(), [0n, 100n, 100n, 100n, 10n]);

  const far = nearTheEnd(WRAP - MOST - 2n);
  far.end(2n);
  far.refuses('READING_FALLING', far.reads(2n, 0n));
});

test('after a long silence the first registers of another meter are no rollover', () => {
  const street = new MeterStreet();
  const wrapWh = 100n * WRAP;
  const shows = wrapWh - 96n * MOST - 2n;
  street.end(1n, undefined, [street.replace({ atMs: PERIOD, firstImportWh: shows, wrapWh })]);
  street.take([], 400n * PERIOD + 1n);
  for (let i = 0; i < 5; i++) street.take([]);
  street.refuses('READING_FALLING', street.reads(400n, 0n));
});

test('a first reading that comes late ends a gap that began with the binding', () => {
  const street = new MeterStreet();
  for (const count of [1n, 2n]) street.end(count);
  assert.deepEqual(
    street.lines().map(({ quality }) => quality),
    ['substitute', 'substitute'],
  );
  street.end(3n, 301n);
  assert.deepEqual(street.imports(), [100n, 100n, 101n]);
});

test('an exchange inside a period: both meters count for it, and its number is free', () => {
  const street = new MeterStreet();
  street.end(1n, 100n);
  const atMs = PERIOD + 400_000n;
  street.take([street.replace({ atMs, finalImportWh: 140n, firstImportWh: 7000n })]);
  street.end(2n, 7060n);
  street.end(3n, 7090n);
  assert.deepEqual(
    street.lines().map(({ importWh, quality }) => `${importWh} ${quality}`),
    ['100 metered', '100 metered', '30 metered'],
  );
  const world = street.chain.world();
  assert.equal(world.get(METER_NUMBERS, '000000000000'), undefined);
  assert.deepEqual(
    world.get(METER_NUMBERS, '000000000077')?.account,
    street.chain.id(person('ann meter')),
  );
  assertRestores(street.chain);
});

test('an exchange that is told late: what was estimated is settled again, on both sides', () => {
  const street = new MeterStreet();
  street.end(1n, 1000n);
  for (const count of [2n, 3n, 4n]) street.end(count);
  street.refuses('READING_FALLING', street.reads(4n, 300n));
  street.take([street.replace({ atMs: (5n * PERIOD) / 2n, finalImportWh: 1150n })]);
  street.refuses('READING_ORDER', street.reads(2n, 1100n));
  street.take([street.reads(4n, 300n)]);
  assert.deepEqual(street.imports(), [1000n, 100n, 150n, 200n]);
});

test('what cannot have been is refused', () => {
  const street = new MeterStreet();
  street.end(1n, 100n);
  const good = { atMs: PERIOD + 3600n, finalImportWh: 117n };
  const refuses = (code: Parameters<MeterStreet['refuses']>[0], change: object): void =>
    street.refuses(code, street.replace({ ...good, ...change }));
  street.refuses('NOT_ALLOWED', street.replace(good, ann));
  refuses('READING_ORDER', { atMs: PERIOD });
  refuses('READING_PERIOD', { atMs: 2n * PERIOD });
  refuses('READING_FALLING', { finalImportWh: 99n });
  refuses('READING_IMPLAUSIBLE', { finalImportWh: 118n });
  refuses('METER_BOUND', { number: '000000000001' });
  refuses('BAD_ENCODING', { number: '77' });
  refuses('AMOUNT_RANGE', { firstExportWh: 10n ** 12n + 1n });
  refuses('AMOUNT_RANGE', { resolutionWh: 1001n });
  street.take([street.replace({ ...good, number: '000000000000' })]);
  street.refuses('READING_ORDER', street.replace(good));
});

test('corrections beside an exchange move energy between periods, and make none', () => {
  const street = new MeterStreet();
  street.end(1n, 100n);
  street.take([street.replace({ atMs: PERIOD + 9000n, finalImportWh: 110n, firstImportWh: 500n })]);
  street.refuses('READING_FALLING', street.correct(1n, 111n));
  street.take([street.correct(1n, 90n)]);
  street.end(2n, 550n);
  street.refuses('READING_FALLING', street.correct(2n, 80n));
  // The newest registers: the meter has shown 540, and goes on from there.
  street.take([street.correct(2n, 150n)]);
  street.end(3n, undefined, [street.replace({ atMs: 3n * PERIOD, finalImportWh: 600n })]);
  // What the old meter showed last was misread; the new one began with 0 all the same.
  street.take([street.correct(3n, 220n)]);
  street.end(4n, 5n);
  assert.deepEqual(street.imports(), [90n, 60n, 70n, 5n]);
});

test('a binding ends after a rollover, and the next one carries nothing over', () => {
  const street = nearTheEnd(WRAP - 50n);
  const { chain } = street;
  const shown = (importWh: bigint) => ({
    participant: chain.id(ann),
    ...{ importWh: importWh as WattHour, exportWh: 0n as WattHour },
  });
  street.take([chain.tx(centre, 'unbindMeter', { market: '', ...shown(20n) })]);
  for (const count of [2n, 3n, 4n]) street.end(count);
  assert.equal(sumOf(street.imports()), 70n);
  street.refuses('METER_ENDED', street.describe({}));
  const meter = { number: '000000000078', meterKey: person('ann meter').key };
  street.take([chain.tx(centre, 'bindMeter', { market: 'spot', ...meter, ...shown(5n) })]);
  assert.deepEqual(chain.world().entries(METER_FACTS), []);
});

const moment = fc.record({
  usedWh: fc.bigInt(0n, 2000n),
  isRead: fc.boolean(),
  /** In the middle of the period, or at its end; what the new meter shows first. */
  exchange: fc.option(fc.tuple(fc.boolean(), fc.constantFrom(0n, 123_456n, WRAP - 700n))),
});

test('whatever is exchanged, rolls over or is silent: billed is what was used', async () => {
  await assertProperty(
    fc.property(fc.array(moment, { minLength: 3, maxLength: 10 }), (periods) => {
      const street = nearTheEnd(WRAP - 1500n);
      let shows = WRAP - 1500n;
      periods.forEach(({ usedWh, isRead, exchange }, i) => {
        const count = BigInt(i + 2);
        const [isInside, firstImportWh] = exchange ?? [false, undefined];
        const ofOld = isInside ? usedWh / 2n : usedWh;
        const finalImportWh = (shows + ofOld) % WRAP;
        shows = ((firstImportWh ?? finalImportWh) + usedWh - ofOld) % WRAP;
        const atMs = count * PERIOD - (isInside ? PERIOD / 2n : 0n);
        const told = { atMs, finalImportWh, firstImportWh: firstImportWh ?? 0n, wrapWh: WRAP };
        const reads = (isRead || i === periods.length - 1) && (exchange === null || isInside);
        street.end(count, undefined, [
          ...(exchange === null ? [] : [street.replace(told)]),
          ...(reads
            ? [readingOf(street.chain, 'ann', { end: count * PERIOD, imp: shows, exp: 0n })]
            : []),
        ]);
      });
      assert.equal(sumOf(street.imports()), sumOf(periods.map(({ usedWh }) => usedWh)));
    }),
    { numRuns: 25 },
  );
});

test('a correction without registers beside it cannot carry over more than a leaf holds', () => {
  const params = { feedIn: '0.08', retail: '0.30', correctionDays: 1 };
  // From version 7, even so long a gap is filled with registers.
  const street = new MeterStreet('metered', { params }, { format: 6 });
  for (let i = 1n; i <= 5n; i++) street.take([], 400n * PERIOD + i);
  street.take([street.replace({ atMs: 400n * PERIOD, finalImportWh: 100n })]);
  street.refuses('AMOUNT_RANGE', street.correct(400n, 2n ** 63n));
  street.take([street.correct(400n, 90n)]);
});

test('settlement 3.5f: a correction counts in the market of the meter, whichever it names', () => {
  const spot = { id: 'spot', mechanism: 'metered', params: { feedIn: '0.08', retail: '0.30' } };
  const markets = [spot, { ...spot, id: 'slow', periodMs: 3_600_000 }];
  const street = new MeterStreet('metered', {}, { markets });
  for (const count of [1n, 2n, 3n, 4n, 5n]) street.end(count, 100n * count);
  street.refuses('READING_FALLING', street.correct(4n, 40n, 'slow'));
  street.refuses('READING_FALLING', street.correct(4n, 900n, 'slow'));
  street.take([street.correct(4n, 450n, 'slow')]);
  assert.deepEqual(street.imports(), [100n, 100n, 100n, 150n, 50n]);
});

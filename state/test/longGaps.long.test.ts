// meters-and-grid "Long gaps": billed energy equals the difference of the registers after any gap.
// One day for corrections, and periods of an hour, stand for 30 days of quarter hours.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ChainMs, PeriodIndex, WattHour } from '../../core/src/amount.js';
import { equalBytes } from '../../core/src/bytes.js';
import { computeGridEnergy } from '../../core/src/excess.js';
import { amountsBy } from '../../core/src/totals.js';
import type { BodyOf, Tx, TxKind } from '../../core/src/tx.js';
import { ESTIMATES, GAP_CORRECTIONS, PERIOD_STARTS } from '../src/meters/tables.js';
import { REGISTERS, SETTLEMENTS } from '../src/schema.js';
import { findFirstOpenPeriod } from '../src/totals/closing.js';
import { TOTALS } from '../src/totals/tables.js';
import { CountedChain } from './auditTotals.js';
import { HOUR, person, QUICK, testGenesis } from './harness.js';
import { revealOf, sealOf } from './trade.js';

const MINUTE = 60_000n;
/** Base units of money for one Wh. */
const [RETAIL, FEED_IN] = [300n, 80n];

interface Choices {
  readonly mechanism?: string;
  readonly params?: object;
  readonly genesis?: object;
}

/** `bob` reports 100 Wh in every hour in which the chain runs; the tests are about `ann`. */
class Street {
  readonly chain: CountedChain;
  #hour = 0n;
  readonly #opening: bigint;

  constructor({ mechanism = 'metered', params = {}, genesis = {} }: Choices = {}) {
    const common = { feedIn: '0.08', retail: '0.30', correctionDays: 1 };
    const periodMs = Number(HOUR);
    const offsets = { close: 300_000, clear: 600_000, pay: 780_000 };
    const markets = [
      {
        id: 'spot',
        mechanism,
        periodMs,
        params: { ...common, ...params },
        ...(mechanism === 'call' && { offsets }),
      },
      { id: 'other', mechanism: 'metered', periodMs, params: common },
      { id: 'third', mechanism: 'metered', periodMs, params: common },
    ];
    this.chain = new CountedChain(testGenesis(['ann', 'bob'], { markets, ...genesis }), QUICK);
    this.#opening = this.chain.balance(person('ann')).available;
  }

  get ann() {
    return this.chain.id(person('ann'));
  }

  /** Blocks from a time on until no step is left. */
  at(timeMs: bigint): void {
    const { chain } = this;
    let built = chain.block(timeMs > chain.at.parent.timeMs ? timeMs : chain.at.parent.timeMs + 1n);
    while (built.leftOver) built = chain.block(chain.at.parent.timeMs + 1n);
  }

  take(...txs: readonly Tx[]): void {
    const built = this.chain.block(this.chain.at.parent.timeMs + 1n, txs);
    assert.deepEqual([built.refused.map(({ code }) => code), built.txs.length], [[], txs.length]);
    this.at(0n);
  }

  send(who: string, kind: TxKind, body: object): void {
    this.take(this.chain.tx(person(who), kind, { market: '', ...body } as BodyOf<TxKind>));
  }

  read(hour: bigint, importWh: bigint, { exportWh = 0n, home = 'ann' } = {}): void {
    this.send(`${home} meter`, 'reading', {
      endMs: hour * HOUR,
      importWh,
      exportWh,
      sequence: hour,
    });
  }

  /** The chain was off until that hour began. */
  jumpTo(hour: bigint): void {
    this.#hour = hour;
    this.at(hour * HOUR);
  }

  /** Ends at the start of an hour, before the deadline for its readings. */
  runTo(hour: bigint, inEachHour?: (hour: bigint) => void): void {
    while (this.#hour < hour) {
      inEachHour?.(this.#hour);
      for (const minute of [5n, 11n]) this.at(this.#hour * HOUR + minute * MINUTE);
      this.jumpTo(this.#hour + 1n);
      this.read(this.#hour, 100n * this.#hour, { home: 'bob' });
    }
  }

  exchange(atMs: bigint, finalImportWh: bigint): void {
    this.send('centre', 'replaceMeter', {
      participant: this.ann,
      number: '000000000077',
      atMs,
      finalImportWh,
      finalExportWh: 0n,
      firstImportWh: 7000n,
      firstExportWh: 0n,
      resolutionWh: 0n,
      wrapWh: 0n,
    });
  }

  sumTotals() {
    const own = this.chain
      .world()
      .entries(TOTALS)
      .filter(({ key }) => equalBytes(key.account, this.ann));
    return amountsBy((name) =>
      own.reduce((sum, { value }) => sum + value.added[name] - value.back[name], 0n),
    );
  }

  listCorrections() {
    return this.chain.world().get(GAP_CORRECTIONS, this.ann)?.corrections ?? [];
  }

  /** Settles the last hour, and compares the totals and the balance with the registers. */
  assertBilled(importWh: bigint, exportWh = 0n, paid = importWh * RETAIL - exportWh * FEED_IN) {
    for (const minute of [5n, 11n, 25n]) this.at(this.#hour * HOUR + minute * MINUTE);
    const sums = this.sumTotals();
    assert.deepEqual([sums.importWh, sums.exportWh], [importWh, exportWh]);
    const { available, arrears } = this.chain.balance(person('ann'));
    assert.equal(this.#opening - available + arrears, paid);
    assert.deepEqual(this.chain.world().entries(ESTIMATES), []);
  }
}

/** Ann charges her car in the first hour, and her meter then falls silent. */
function fallSilent(untilHour: bigint, choices?: Choices): Street {
  const street = new Street(choices);
  street.runTo(1n);
  street.read(1n, 2750n);
  street.runTo(untilHour);
  return street;
}

const MECHANISMS = ['metered', 'call', 'uniform', 'continuous', 'two-round', 'neighbourhood'];
for (const [i, mechanism] of [...MECHANISMS, 'reputation', 'bilateral'].entries()) {
  const layout = i % 2 === 0 ? 'sheets' : 'tree';
  test(`${mechanism}, ${layout}: a meter silent beyond correctionDays pays what it used`, () => {
    const params = mechanism === 'reputation' ? { disputeMs: 3_600_000 } : {};
    const street = fallSilent(30n, { mechanism, params, genesis: { layout } });
    street.read(30n, 5650n);
    street.assertBilled(5650n);
    const [correction, ...others] = street.listCorrections();
    assert.deepEqual([correction?.fromMs, others], [HOUR, []]);
    assert.ok(correction && correction.estimatedWh >= 3n * 2750n);
    assert.equal(correction.estimatedMoney, -correction.estimatedWh * RETAIL);
  });
}

test('a gap within correctionDays needs no gap correction', () => {
  const street = fallSilent(22n);
  street.read(22n, 4850n);
  street.assertBilled(4850n);
  assert.deepEqual(street.listCorrections(), []);
});

test('version 6 keeps its result: the estimates of a long gap stand', () => {
  const street = fallSilent(30n, { genesis: { format: 6 } });
  street.read(30n, 5650n);
  street.assertBilled(30n * 2750n);
});

test('a chain that is upgraded in the middle of a gap squares all of it', () => {
  const street = fallSilent(15n, { genesis: { format: 6 } });
  street.chain.upgrade(7);
  street.runTo(40n);
  street.read(40n, 6650n);
  street.assertBilled(6650n);
});

test('what version 6 had forgotten before the upgrade keeps its estimates', () => {
  const street = fallSilent(30n, { genesis: { format: 6 } });
  street.chain.upgrade(7);
  street.runTo(40n);
  street.read(40n, 6650n);
  const hours = (street.listCorrections()[0]?.fromMs ?? 0n) / HOUR - 1n;
  assert.ok(hours >= 5n && hours <= 7n);
  street.assertBilled(6650n + hours * (2750n - 100n));
});

for (const hours of [35n * 24n, 11n * 365n * 24n])
  test(`export is paid for after the whole chain was off for ${hours} hours`, () => {
    const street = new Street({ mechanism: 'call' });
    street.jumpTo(hours);
    street.read(hours, 0n, { exportWh: 350_000n });
    street.read(hours, 0n, { home: 'bob' });
    street.assertBilled(0n, 350_000n);
    // It counts in the last day, which no invoice can have yet.
    assert.ok((street.listCorrections()[0]?.period ?? 0n) >= hours - 24n);
  });

test('an exchange squares the gap before it, and the rest of its period is squared later', () => {
  const street = fallSilent(30n);
  street.exchange(29n * HOUR + 30n * MINUTE, 5600n);
  street.runTo(60n);
  street.read(60n, 10_050n);
  street.assertBilled(5600n + 3050n);
  assert.deepEqual(street.chain.world().entries(PERIOD_STARTS), []);
});

test('an exchange that is entered late takes back its share of the estimates', () => {
  const street = fallSilent(36n);
  street.exchange(5n * HOUR + 30n * MINUTE, 3200n);
  const [first] = street.listCorrections();
  assert.deepEqual([first?.estimatedWh, first?.importWh], [4n * 2750n, 400n]);
  street.read(36n, 10_050n);
  street.assertBilled(3200n + 3050n);
});

test('a register that rolls over in a long gap', () => {
  const street = new Street();
  const make = { keyHolder: 'home', resolutionWh: 0n, wrapWh: 1_000_000n };
  street.send('centre', 'describeMeter', { participant: street.ann, ...make });
  street.jumpTo(100n);
  street.read(100n, 999_000n);
  street.runTo(130n);
  street.read(130n, 2000n);
  street.assertBilled(1_002_000n);
});

test('a silent home moves twice and then leaves', () => {
  const street = fallSilent(3n);
  street.send('ann', 'enrol', { market: 'other', node: '' });
  street.runTo(35n);
  street.send('ann', 'enrol', { market: 'third', node: '' });
  street.runTo(40n);
  street.send('centre', 'unbindMeter', { participant: street.ann, importWh: 6750n, exportWh: 0n });
  street.runTo(44n);
  street.assertBilled(6750n);
  assert.equal(street.listCorrections()[0]?.market, 'third');
});

test('a corrected register that also ends a forgotten period', () => {
  const street = new Street();
  street.runTo(30n, (hour) => hour > 0n && street.read(hour, 100n * hour));
  street.read(30n, 3000n);
  const meter = street.chain.id(person('ann meter'));
  const own = street.chain.world().entries(REGISTERS);
  const oldest = own.find(({ key }) => equalBytes(key.meter, meter));
  assert.ok(oldest);
  const importWh = (oldest.value.importWh - 40n) as WattHour;
  const body = { meter, endMs: oldest.key.endMs as ChainMs, importWh, exportWh: 0n };
  street.send('centre', 'correct', { market: 'spot', reason: 'misread', ...body });
  street.assertBilled(3000n);
  assert.equal(street.listCorrections()[0]?.importWh, -40n);
});

test('a long gap is priced at the mean of the tariff bands', () => {
  const tariffs = [
    { season: '01-01', from: '00:00', retail: '0.20', feedIn: '0.08' },
    { season: '01-01', from: '12:00', retail: '0.40', feedIn: '0.08' },
  ];
  const street = new Street({ params: { tariffs } });
  street.jumpTo(96n);
  street.read(96n, 9600n);
  street.assertBilled(9600n);
});

test('silence earns nothing: energy that was bought and not used goes to the grid', () => {
  const street = new Street({ mechanism: 'call', params: { residualSharing: true } });
  const bids = [
    { who: person('ann'), side: 'buy', wh: 1000n, price: 210n, period: 1n },
    { who: person('bob'), side: 'sell', wh: 1000n, price: 190n, period: 1n },
  ] as const;
  street.take(...bids.map((bid) => sealOf(street.chain, bid)));
  street.at(5n * MINUTE + 1n);
  street.take(...bids.map((bid) => revealOf(street.chain, bid)));
  for (const minute of [7n, 10n, 13n]) street.at(minute * MINUTE);
  street.runTo(30n);
  street.read(30n, 0n);
  const { fine, reward, boughtWh } = street.sumTotals();
  assert.equal(boughtWh, 1000n);
  street.assertBilled(0n, 0n, 1000n * (200n - FEED_IN) + fine - reward);
  const { excess } = street.chain.world().get(TOTALS, { market: 'spot', account: street.ann })
    ?.shared ?? { excess: {} };
  const grid = computeGridEnergy({ ...street.sumTotals(), ...excess });
  assert.deepEqual(grid, { importWh: 0n, exportWh: 1000n });
});

test('meters-and-grid "Missing": `usual` estimates the mean import, and `peak` the highest', () => {
  const estimates = [{}, { estimate: 'usual' }].map((params) => {
    const street = new Street({ params });
    street.runTo(11n, (hour) => hour > 0n && street.read(hour, 2650n + 100n * hour));
    street.runTo(12n);
    const key = { market: 'spot', period: 10n as PeriodIndex, account: street.ann };
    return street.chain.world().get(SETTLEMENTS, key)?.importWh;
  });
  assert.deepEqual(estimates, [2750n, 365n]);
});

test('settlement 9.9: totals close after a silent day, and late energy counts after them', () => {
  const street = new Street({ params: { correctionDays: 30 } });
  street.jumpTo(100n);
  const { chain } = street.chain.at;
  const market = chain.markets[0];
  assert.ok(market);
  const firstOpen = findFirstOpenPeriod({ chain, world: street.chain.world() }, market);
  assert.equal(firstOpen, 75n);
  street.read(3n, 300n);
  street.assertBilled(300n);
  const totals = street.chain.world().get(TOTALS, { market: 'spot', account: street.ann });
  assert.ok(totals && totals.period >= firstOpen);
  assert.deepEqual([totals.periods, totals.late], [3n, 3n]);
});

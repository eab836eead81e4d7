// What a home announces of a community's terms, and when too short a notice is an alarm.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { present } from '../../core/src/assert.js';
import { toHex } from '../../core/src/bytes.js';
import type { MarketConfig } from '../../core/src/markets.js';
import { createFlatPrice, type SharingTariff } from '../../core/src/sharingTariff.js';
import { CHAIN_DAY_MS as DAY } from '../../core/src/time.js';
import type { TxKind } from '../../core/src/tx.js';
import { messages as german } from '../../messages/generated/de/notices.js';
import { messages } from '../../messages/generated/en/notices.js';
import { messages as chinese } from '../../messages/generated/zh/notices.js';
import type { Leaves } from '../../rpc/src/methods/read.js';
import { marketOf } from '../../state/src/chain.js';
import { LEAST_NOTICE, MARKET_TERMS } from '../../state/src/changes/tables.js';
import { PERIOD, person, QUICK, TestChain, testGenesis } from '../../state/test/harness.js';
import { createRandom } from '../../state/test/whole/random.js';
import { SECOND_SEED } from '../../test/seed.js';
import { createFormats } from '../src/audit/sentences.js';
import { addNotice, type NoticeEntry } from '../src/notices/notices.js';
import { describeEntry } from '../src/notices/wording.js';
import { listAnnouncements } from '../src/terms/announcements.js';
import { checkNotice } from '../src/terms/checkNotice.js';
import { readTerms, type TermsSnapshot } from '../src/terms/snapshot.js';

const params = { feedIn: '0.08', retail: '0.30', correctionDays: 3 };
const SPOT = { id: 'spot', mechanism: 'uniform', params };
const FORMATS = createFormats({ currency: 'EUR', priceDecimals: 3, wallAt: (ms) => ms });
const PERIODS_A_DAY = DAY / PERIOD;

/** A chain, and a home in its market `spot` that looks at it. */
class Scene extends TestChain {
  entries: readonly NoticeEntry[] = [];
  #known: TermsSnapshot;
  #seenMs = 0n;

  constructor(changes: object = {}) {
    const file = { consensus: { noticeDays: 2 }, markets: [SPOT], ...changes };
    super(testGenesis(['ann', 'bob'], file), QUICK);
    this.#known = readTerms(this.state, 'spot');
  }

  get state(): Leaves {
    const world = this.world();
    const { chain, parent } = this.at;
    return { read: (table, key) => world.get(table, key), chain, timeMs: parent.timeMs };
  }

  /** Returns whether the chain took it. */
  send(kind: TxKind, body: object, sender = 'v1'): boolean {
    const tx = this.tx(person(sender), kind, { market: '', ...body } as never);
    return this.block(this.at.parent.timeMs + 1000n, [tx]).refused.length === 0;
  }

  findConfig(changes: object): MarketConfig {
    const old = present(marketOf(this.at.chain, 'spot'), 'the market');
    return { ...old, params: { ...old.params, ...changes } };
  }

  propose(period: bigint, changes: object): boolean {
    return this.send('terms', { market: 'spot', period, config: this.findConfig(changes) });
  }

  addMeter(name: string, watts: bigint): void {
    const connection = { pMaxImportW: watts, pMaxExportW: watts, green: false, node: '' };
    const who = { publicKey: person(name).key, role: 'prosumer', organisation: '', expiresMs: 0n };
    assert.ok(this.send('admit', { ...who, ...connection }, 'centre'));
    const meter = { number: name.padStart(12, '0'), meterKey: person(`${name} meter`).key };
    const body = { participant: this.id(person(name)), importWh: 0n, exportWh: 0n, ...meter };
    assert.ok(this.send('bindMeter', { market: 'spot', ...body }, 'centre'));
  }

  /** The starts of the changes that lack notice, in a state in which one leaf may be forged. */
  check(forged?: { readonly table: unknown; readonly value: unknown }): (bigint | undefined)[] {
    const { read, ...rest } = this.state;
    const leaves: Leaves = {
      ...rest,
      read: (table, key) => (table === forged?.table ? (forged.value as never) : read(table, key)),
    };
    const input = { ...this.#known, seenMs: this.#seenMs };
    return checkNotice(leaves, input).map(({ startMs }) => startMs);
  }

  /** Returns the sentences of the entries that are new or have grown. */
  look(changes: Partial<TermsSnapshot> = {}, market = 'spot'): string[] {
    assert.deepEqual(this.check(), [], 'an honest chain raises no alarm');
    const nowMs = this.at.parent.timeMs;
    const next = { ...readTerms(this.state, market, this.#known.market), ...changes };
    const given = { old: this.#known, next, nowMs, priceDecimals: 3 };
    [this.#known, this.#seenMs] = [next, nowMs];
    return listAnnouncements(given, this.entries).map((notice) => {
      const { entries, entry } = addNotice(this.entries, notice, 1n);
      this.entries = entries;
      for (const { kinds } of [german, chinese])
        assert.doesNotMatch(describeEntry(entry, kinds, FORMATS), /undefined|none|NaN/);
      return describeEntry(entry, messages.kinds, FORMATS);
    });
  }
}

test('approved and withdrawn terms are announced once, with old value, new value and date', () => {
  const scene = new Scene({ format: 8, consensus: {} });
  scene.propose(4n, { retail: 30_000n });
  scene.propose(8n, { retail: 300n, feedIn: 70n, minOrderWh: 20n });
  scene.block(20n * PERIOD);
  assert.deepEqual(scene.look(), [
    'From 1970-01-01T01:00:00Z, the market spot has new terms. Energy from the grid costs ' +
      '30 EUR/kWh instead of 0.3 EUR/kWh.',
    'From 1970-01-01T02:00:00Z, the market spot has new terms. Energy from the grid costs ' +
      '0.3 EUR/kWh instead of 30 EUR/kWh. The grid pays 0.07 EUR/kWh instead of 0.08 EUR/kWh. ' +
      'Parameters: minOrder 0.01 → 0.02.',
  ]);
  assert.deepEqual([scene.look(), scene.entries.length], [[], 2]);

  const newer = new Scene();
  newer.propose(3n * PERIODS_A_DAY, { retail: 400n });
  newer.look();
  newer.send('withdrawTerms', { market: 'spot', period: 3n * PERIODS_A_DAY });
  assert.match(
    `${newer.look()}`,
    /from 1970-01-04.* is withdrawn.* 0\.3 EUR.kWh instead of the planned 0\.4/,
  );
});

test('markets that open and close are announced, and so is a move of the own meter', () => {
  const scene = new Scene();
  const config = { ...scene.findConfig({ retail: 900n }), id: 'dear' };
  scene.send('terms', { market: 'dear', period: 4n, config });
  assert.deepEqual(scene.look(), ['The market dear opens on 1970-01-01T01:00:00Z.']);
  assert.match(`${scene.look({}, '')}`, /your meter is no longer in the market spot\.$/);
  assert.match(`${scene.look({}, 'dear')}`, /in the market dear.* 0\.9 EUR.kWh instead of 0\.3/);
  scene.send('closeMarket', { market: 'dear', period: 8n });
  assert.deepEqual(scene.look({}, 'dear'), ['The market dear closes on 1970-01-01T02:00:00Z.']);
});

test('the notice, countersigning, retention and validators are announced', () => {
  const validators = [{ name: 'v1', publicKey: toHex(person('v1').key) }];
  const scene = new Scene({ validators, consensus: { noticeDays: 2, checkpointMinutes: 360 } });
  scene.send('leastNotice', { days: 0 });
  scene.send('countersigning', { minutes: 0 });
  scene.send('retention', { centreDays: 0, nodeDays: 45 });
  const [notice, signing, retention] = scene.look();
  assert.match(`${notice}`, /^From 1970-01-03T00:00:01Z, .* are 0 instead of 2\.$/);
  assert.match(`${signing}`, /no longer confirm .* Before, they did so every 360 minutes\.$/);
  assert.match(`${retention}`, /for good \(before: for good\).* for 45 days \(before: for good\)/);
  const replaced = scene.look({ validators: [{ name: 'v1', account: 'bb1another' }] });
  assert.match(`${replaced}`, /validators: 1 now, 1 before\. New: v1 \(bb1another…\)\. Gone: v1 /);
});

test('a new tariff of a sharing community is announced with what differs', () => {
  const createTariff = (fromDay: number, buy: bigint, amount: bigint): SharingTariff => {
    const prices = { buy: createFlatPrice(buy), sell: createFlatPrice(10_000n) };
    const fees = amount === 0n ? [] : [{ name: 'fee', per: 'month', amount } as const];
    const group = { number: 1, name: 'all', restBuy: undefined, restSell: undefined, fees };
    return { fromDay, chargeVatPpm: 0n, creditVatPpm: 0n, groups: [{ ...group, ...prices }] };
  };
  const scene = new Scene();
  assert.deepEqual(scene.look({ tariff: createTariff(0, 12_000n, 0n) }), []);
  assert.match(
    `${scene.look({ tariff: createTariff(31, 28_000n, 2_000_000n) })}`,
    /from 1970-02-01\. Changes: all: buy 0\.12 → 0\.28; all: fee – → 20\/month\.$/,
  );
});

test('usual meters add up in one entry, and a large one gets its own', () => {
  const scene = new Scene();
  for (const name of ['11', '12']) {
    scene.addMeter(name, 11_000n);
    scene.look();
  }
  scene.addMeter('13', 200_000n);
  scene.look();
  const body = { participant: scene.id(person('11')), importWh: 0n, exportWh: 0n };
  scene.block(PERIOD * 2n);
  assert.ok(scene.send('unbindMeter', body, 'centre'));
  scene.look();
  const [usual, large, left, ...more] = scene.entries.map((one) =>
    describeEntry(one, messages.kinds, FORMATS),
  );
  assert.match(`${usual}`, /joined .*: 2\. In all, they may feed in 22 kW .* in the market: 4\./);
  assert.match(`${large}`, /joined .*: 1\. In all, they may feed in 200 kW .* in the market: 5\./);
  assert.match(`${left}`, /left .*: 1\. In all, they could feed in 11 kW .* in the market: 4\./);
  assert.deepEqual(more, []);

  const older = new Scene({ format: 8, consensus: {} });
  older.addMeter('13', 200_000n);
  assert.match(`${older.look()}`, /joined .*: 1\. Meters in the market: 3\./);
});

test('consensus 8.5q: each way to evade the notice is an alarm', () => {
  const scene = new Scene();
  scene.propose(3n * PERIODS_A_DAY, { retail: 400n });
  scene.block(2n * DAY);
  scene.look();
  const [first, planned] = scene.at.chain.terms;
  const dear = { closed: false, market: scene.findConfig({ retail: 30_000n }) };
  const forge = (...all: unknown[]) => scene.check({ table: MARKET_TERMS, value: { all } });
  assert.deepEqual(forge(first, planned, { ...dear, fromMs: 4n * DAY }), []);
  assert.deepEqual(forge(first, planned, { ...dear, fromMs: 4n * DAY - 1n }), [4n * DAY - 1n]);
  assert.deepEqual(forge(first, { ...dear, fromMs: 3n * DAY }), [3n * DAY], 'replaced');
  assert.deepEqual(forge(first, { ...planned, fromMs: 2n * DAY + PERIOD }), [2n * DAY + PERIOD]);
  assert.deepEqual(forge(first, { ...dear, fromMs: DAY }, planned), [DAY], 'dated back');
  assert.deepEqual([forge(planned), forge()], [[0n], [0n]], 'the present terms are deleted');
  assert.deepEqual(forge(first), [], 'withdrawn');
  const lower = (value: object) => scene.check({ table: LEAST_NOTICE, value });
  assert.deepEqual(lower({ days: 1 }), [3n * DAY]);
  assert.deepEqual(lower({ days: 2, next: { days: 0, fromMs: 3n * DAY } }), [3n * DAY]);
  assert.deepEqual(lower({ days: 2, next: { days: 0, fromMs: 4n * DAY } }), []);
});

test(`honest votes raise no alarm, however rarely a home looks (seed ${SECOND_SEED})`, () => {
  const random = createRandom(SECOND_SEED);
  const scene = new Scene();
  const counts = { terms: 0, withdrawTerms: 0, leastNotice: 0 };
  for (let i = 0; i < 250; i++) {
    const nowMs = scene.at.parent.timeMs;
    const period = nowMs / PERIOD + random.amount(0n, 3n * PERIODS_A_DAY);
    const isCurrent = random.chance(0.4);
    if (isCurrent) scene.look();
    const changes = random.chance(0.8) ? { retail: 1000n + BigInt(i) } : { maxOrders: 20_000 + i };
    const kind = random.pick(['terms', 'terms', 'withdrawTerms', 'leastNotice'] as const);
    const body = {
      terms: { market: 'spot', period, config: scene.findConfig(changes) },
      withdrawTerms: { market: 'spot', period },
      leastNotice: { days: random.below(4) },
    }[kind];
    const isTaken = scene.send(kind, body);
    if (isTaken) counts[kind]++;
    if (isCurrent && kind !== 'leastNotice') assert.equal(scene.look().length > 0, isTaken);
    if (random.chance(0.3)) scene.block(nowMs + 2000n + random.amount(0n, DAY));
  }
  assert.ok(
    Object.values(counts).every((count) => count > 0),
    JSON.stringify(counts),
  );
});

// One signature for the readings of many meters (meters-and-grid "Readings of many meters").
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ChainMs } from '../../core/src/amount.js';
import { compareBytes, equalBytes } from '../../core/src/bytes.js';
import { MAX_READINGS_PER_TX } from '../../core/src/limits.js';
import { countReadingsThatFit } from '../../core/src/meters.js';
import type { Tx } from '../../core/src/tx.js';
import { METERS } from '../src/schema.js';
import { buildBlock } from '../src/transition.js';
import { PERIOD, person } from './harness.js';
import { centre, MeterStreet } from './meterStreet.js';
import { linesOf, readingOf } from './trade.js';

const NAMES = ['ann', 'ben', 'cem'];
const meter = (name: string) => person(`${name} meter`);

/** The key of ann's meter is the gateway key. */
class Building extends MeterStreet {
  constructor(appointing = ['ben', 'cem']) {
    super();
    this.take(appointing.map((name) => this.appoint(name)));
  }

  appoint(name: string, gatewayKey = meter('ann').key): Tx {
    return this.chain.tx(meter(name), 'appointGateway', { market: '', gatewayKey });
  }

  holder(name: string, keyHolder: 'home' | 'operator'): Tx {
    return this.describe({ participant: this.chain.id(person(name)), keyHolder });
  }

  batch(count: bigint, imports: Record<string, bigint>, change: object = {}): Tx {
    const rows = Object.entries(imports)
      .map(([name, wh]) => ({ id: this.chain.id(meter(name)), wh }))
      .sort((a, b) => compareBytes(a.id, b.id));
    const body = {
      market: '',
      endMs: count * PERIOD,
      sequence: count,
      meters: rows.map(({ id }) => id),
      importWh: rows.map(({ wh }) => wh),
      exportWh: rows.map(() => 0n),
      ...change,
    };
    return this.chain.tx(meter('ann'), 'readings', body as never);
  }

  /** Sends a batch; returns each refusal with the name of the account that is told. */
  send(count: bigint, imports: Record<string, bigint>): readonly string[] {
    this.take([], count * PERIOD + 1n);
    const built = this.chain.block(count * PERIOD + 2n, [this.batch(count, imports)]);
    assert.deepEqual(built.refused, []);
    const nameOf = (id: Uint8Array) =>
      [...NAMES, 'ann meter'].find((name) => equalBytes(this.chain.id(person(name)), id));
    return linesOf(built.receipts)
      .filter(({ kind }) => kind === 'refusedReading')
      .map(({ account, fields }) => `${nameOf(account)}: ${fields.code}`);
  }

  shown(): readonly (bigint | undefined)[] {
    const world = this.chain.world();
    return NAMES.map((name) => world.get(METERS, this.chain.id(meter(name)))?.importWh);
  }
}

const ALL = { ann: 10n, ben: 20n, cem: 30n };

test('a batch is billed like single readings', () => {
  const [together, alone] = [new Building(), new Building()];
  assert.deepEqual(together.send(1n, ALL), []);
  const singles = (count: bigint, imports: Record<string, bigint>) =>
    Object.entries(imports).map(([name, imp]) =>
      readingOf(alone.chain, name, { end: count * PERIOD, imp, exp: 0n }),
    );
  alone.take([], PERIOD + 1n);
  alone.take(singles(1n, ALL));
  assert.deepEqual(together.shown(), [10n, 20n, 30n]);
  together.send(2n, { ann: 25n, ben: 20n, cem: 30n });
  alone.take([], 2n * PERIOD + 1n);
  alone.take(singles(2n, { ann: 25n, ben: 20n, cem: 30n }));
  for (const street of [together, alone])
    for (const ms of [300_000n, 600_000n]) street.take([], 2n * PERIOD + ms);
  assert.equal(together.imports().at(-1), 15n);
  assert.deepEqual(together.lines(), alone.lines());
});

test('a bad reading is reported to its household and loses no other', () => {
  const street = new Building();
  assert.deepEqual(street.send(1n, { ...ALL, ben: 10n ** 9n }), ['ben: READING_IMPLAUSIBLE']);
  assert.deepEqual(street.shown(), [10n, 0n, 30n]);
  street.refuses('READING_REPLAYED', street.batch(1n, { ann: 10n, cem: 30n }));
});

test('a long gap is left to a single reading', () => {
  const street = new Building();
  street.send(1n, { ann: 1n, ben: 1n });
  assert.deepEqual(street.send(9n, ALL), ['cem: READING_GAP']);
});

test("without an appointment nothing is written to a neighbour's meter or history", () => {
  const street = new Building(['ben']);
  assert.deepEqual(street.send(1n, ALL), ['ann meter: NO_GATEWAY']);
  assert.deepEqual(street.shown(), [10n, 20n, 0n]);
  street.refuses('GATEWAY_APPOINTED', street.appoint('ben'));
  street.take([street.appoint('ben', meter('ben').key)]);
  street.refuses('NO_GATEWAY', street.batch(1n, { ben: 20n }));
});

test('a reading is never marked with another key holder than that of its signer', () => {
  const street = new Building();
  street.take(NAMES.map((name) => street.holder(name, name === 'cem' ? 'home' : 'operator')));
  assert.deepEqual(street.send(1n, { ben: 20n, cem: 30n }), ['ann meter: NO_GATEWAY']);
  assert.deepEqual(street.shown(), [0n, 20n, 0n]);
  street.refuses('NOT_ALLOWED', street.appoint('cem', meter('ben').key));
  street.take([street.holder('ann', 'home')], 2n * PERIOD + 1n);
  for (const name of ['ben', 'cem'])
    street.refuses('NO_GATEWAY', street.batch(2n, { [name]: 40n }));
});

test('the key of an unbound meter signs for nobody', () => {
  const street = new Building();
  const participant = street.chain.id(person('ann'));
  const body = { market: '', participant, importWh: 0n, exportWh: 0n };
  street.take([street.chain.tx(centre, 'unbindMeter', body as never)]);
  street.take([], PERIOD + 1n);
  street.refuses('METER_ENDED', street.batch(1n, { ben: 20n, cem: 30n }));
});

test("an appointment ends with the meter's key", () => {
  const street = new Building();
  const body = { market: '', account: street.chain.id(meter('ben')), publicKey: person('new').key };
  street.take([street.chain.tx(centre, 'replaceKey', body)]);
  assert.deepEqual(street.send(1n, ALL), ['ann meter: NO_GATEWAY']);
  assert.deepEqual(street.shown(), [10n, 0n, 30n]);
});

test('a batch names each meter once, with two registers', () => {
  const street = new Building();
  street.take([], PERIOD + 1n);
  const id = street.chain.id(meter('ann'));
  for (const change of [{ meters: [id, id] }, { exportWh: [0n] }, { importWh: [0n] }])
    street.refuses('BAD_ENCODING', street.batch(1n, { ann: 1n, ben: 1n }, change));
  street.refuses('BAD_ENCODING', street.batch(1n, {}));
});

test("each reading counts towards a proposer's limit on transactions", () => {
  const street = new Building();
  const candidates = [street.batch(1n, ALL), street.batch(2n, ALL)];
  const { proposer } = street.chain.build(2n * PERIOD + 1n, []).block.head;
  const request = {
    round: 0,
    timeMs: (2n * PERIOD + 1n) as ChainMs,
    proposer,
    candidates,
    parentCertificate: new Uint8Array(0),
    verify: () => true,
  };
  const count = (maxTxs: number) => buildBlock(street.chain.at, { ...request, maxTxs }).txs.length;
  assert.deepEqual([count(3), count(4)], [1, 2]);
});

test('as many readings as are said to fit do fit', () => {
  const street = new Building([]);
  assert.equal(countReadingsThatFit(16_384), MAX_READINGS_PER_TX);
  for (const maxTxBytes of [1024, 1040, 16_384]) {
    const fill = <T>(value: T) => Array<T>(countReadingsThatFit(maxTxBytes)).fill(value);
    const rows = { meters: fill(new Uint8Array(20)), importWh: fill(0n), exportWh: fill(0n) };
    const { bytes } = street.batch(1n, {}, { market: 'm'.repeat(32), ...rows });
    assert.ok(bytes.length <= maxTxBytes, `${bytes.length} bytes`);
  }
});

// Each Wh between two readings is billed exactly once, whatever markets the meter passes through
// and however long their periods are (settlement 1.5).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MAX_ENROLMENTS } from '../../core/src/limits.js';
import { VERSIONS, type Version } from '../../core/src/rules.js';
import { ENROLMENTS } from '../src/meters/tables.js';
import { PARKED } from '../src/parking/tables.js';
import { PERIODS } from '../src/schema.js';
import { assertRestores } from './audit.js';
import { person } from './harness.js';
import { createMarket, MovingStreet } from './movingStreet.js';

const [five, quarter] = [createMarket('spot', 5), createMarket('quarter', 15)];

/** `ann` moves to a market that has just opened and back again. Her last reading comes late. */
function moveThroughNewMarket(format: Version, upgradeAt?: 'reading' | 'step'): MovingStreet {
  const street = new MovingStreet([five], format);
  // Readings of the new market are due ten minutes after the end of a period.
  const params = { feedIn: '0.08', retail: '0.30' };
  street.send(1, street.open(createMarket('quarter', 15, { params }), 2n));
  street.send(2, street.enrol('quarter'));
  street.send(25, street.read(25, 500n));
  street.send(30, street.read(30, 0n, { home: 'bob' }));
  street.runUntil(32);
  street.send(32, street.enrol('spot'));
  if (upgradeAt === 'reading') street.chain.upgrade();
  street.send(32, street.read(30, 530n));
  if (upgradeAt === 'step') street.chain.upgrade();
  street.runUntil(41);
  return street;
}

test('a late reading corrects the market that the meter was in then', () => {
  for (const street of [moveThroughNewMarket(6), moveThroughNewMarket(5, 'reading')]) {
    assert.deepEqual(street.printBills().slice(-2), ['spot 25: 100', 'spot 30: 30']);
    assertRestores(street.chain);
  }
});

test('version 5: the record of a period from before its market opened stops no chain', () => {
  for (const street of [moveThroughNewMarket(5), moveThroughNewMarket(5, 'step')]) {
    assert.deepEqual(street.chain.world().entries(PERIODS, 'quarter'), []);
    assert.deepEqual(street.chain.world().entries(PARKED), []);
    assert.deepEqual(street.printBills().slice(-2), ['spot 25: 100', 'spot 30: 100*']);
    street.runUntil(56);
    street.send(56, street.enrol('quarter'));
  }
});

/** `ann` moves at minute 30, and moves out before the new market has settled minutes 15 to 30. */
function moveAndMoveOut(format: Version, isUpgraded = false): readonly string[] {
  const params = { feedIn: '0.08', retail: '0.30' };
  const street = new MovingStreet([five, createMarket('quarter', 15, { params })], format);
  street.send(0.5, street.enrol('quarter', 'bob'));
  for (const minute of [5, 10, 15, 20, 25, 30]) {
    street.runUntil(minute);
    street.send(minute, street.read(minute, BigInt(minute * 20)));
    if (minute === 15) street.send(minute, street.enrol('quarter'));
  }
  street.send(30, street.read(30, 0n, { home: 'bob' }));
  street.runUntil(32);
  street.send(32, street.unbind(640n));
  if (isUpgraded) street.chain.upgrade();
  street.runUntil(56);
  return street.printBills();
}

test('a second move does not bill the time before the first one again', () => {
  const right = [...[5, 10, 15, 20, 25, 30].map((end) => `spot ${end}: 100`), 'quarter 45: 40'];
  assert.deepEqual(moveAndMoveOut(6), right);
  assert.deepEqual(moveAndMoveOut(5, true), right);
  assert.ok(moveAndMoveOut(5).includes('quarter 30: 300'), 'version 5 keeps its bills');
});

test('a gap across a move is corrected in both markets, also after an upgrade', () => {
  const offsets = { clear: 60_000 };
  const markets = [
    createMarket('spot', 5, { mechanism: 'uniform', offsets }),
    createMarket('quarter', 15, { mechanism: 'uniform', offsets }),
  ];
  for (const format of VERSIONS) {
    const street = new MovingStreet(markets, format);
    street.send(5, street.read(5, 1000n), street.enrol('quarter'));
    for (const minute of [10, 15]) {
      street.runUntil(minute);
      street.send(minute, street.read(minute, 0n, { home: 'bob' }));
    }
    street.runUntil(29);
    assert.deepEqual(street.printBills(), ['spot 5: 1000', 'spot 10: 1000*', 'spot 15: 1000*']);
    if (format < 6) street.chain.upgrade();
    street.send(30, street.read(30, 1050n));
    street.runUntil(32);
    const right = ['spot 5: 1000', 'spot 10: 10', 'spot 15: 10', 'quarter 30: 30'];
    assert.deepEqual(street.printBills(), right, `from version ${format}`);
  }
});

test('the first period after a move bills the time that fits no period of either market', () => {
  const street = new MovingStreet([five, createMarket('seven', 7)]);
  street.send(1, street.enrol('seven'));
  for (const minute of [5, 7, 14]) street.send(minute, street.read(minute, BigInt(minute * 10)));
  street.runUntil(16);
  assert.deepEqual(street.printBills(), ['spot 5: 50', 'seven 14: 90']);
  assert.deepEqual(street.offer(16, street.correct('spot', 5, 71n)), ['READING_FALLING']);
  assert.deepEqual(street.offer(16, street.correct('seven', 7, 49n)), ['READING_FALLING']);
  street.send(16, street.correct('spot', 5, 60n));
  street.runUntil(17);
  assert.deepEqual(street.printBills(), ['spot 5: 60', 'seven 14: 80']);
});

test('a period that is settled late bills no home that was not in the market', () => {
  const street = new MovingStreet([five, quarter]);
  street.send(1, street.enrol('quarter'));
  street.runUntil(17);
  street.send(17, street.enrol('spot'));
  street.runUntil(32);
  street.send(32, street.unbind(0n));
  street.runUntil(45);
  street.send(45, street.read(45, 900n, { home: 'bob' }));
  street.runUntil(48);
  const inSpot = street.listBills().filter(({ market }) => market === 'spot');
  assert.deepEqual(
    inSpot.map(({ endMs }) => endMs / 60_000n),
    [5n, 10n, 15n, 35n],
  );
});

test('a period that was passed over is settled when a correction moves energy into it', () => {
  const street = new MovingStreet([five]);
  street.runUntil(15);
  street.send(15, street.read(15, 0n));
  street.send(20, street.read(20, 100n));
  street.send(22, street.correct('spot', 15, 40n), street.correct('spot', 10, 30n));
  street.runUntil(25);
  assert.deepEqual(street.printBills(), ['spot 10: 30', 'spot 15: 10', 'spot 20: 60']);
});

test('a period that was passed over is settled when only the old meter counted in it', () => {
  const street = new MovingStreet([five]);
  street.send(5, street.read(5, 10n));
  street.send(8, street.replace(7, 50n));
  street.runUntil(15);
  street.send(15, street.read(15, 0n));
  street.runUntil(17);
  assert.deepEqual(street.printBills(), ['spot 5: 10', 'spot 10: 40', 'spot 15: 0']);
});

test('enrolments are limited in number, and forgotten when no correction can reach them', () => {
  const params = { feedIn: '0.08', retail: '0.30', readingDeadlineMs: 1000, correctionDays: 1 };
  const street = new MovingStreet(['spot', 'other'].map((id) => createMarket(id, 1, { params })));
  const meter = street.chain.id(person('ann meter'));
  const countSpans = () => street.chain.world().get(ENROLMENTS, meter)?.spans.length;
  const move = (count: number) => street.enrol(count % 2 === 1 ? 'other' : 'spot');
  for (let count = 1; count < MAX_ENROLMENTS; count++) {
    street.chain.block(BigInt(count) * 60_000n + 500n);
    street.send(count + 0.5, move(count));
  }
  assert.equal(countSpans(), MAX_ENROLMENTS);
  const now = MAX_ENROLMENTS + 0.5;
  street.chain.block(BigInt(MAX_ENROLMENTS) * 60_000n + 500n);
  assert.deepEqual(street.offer(now, move(MAX_ENROLMENTS)), ['OPEN_LIMIT']);
  street.send(now, street.unbind(0n));
  street.runUntil(now + 4);
  assert.deepEqual(street.offer(now + 4, street.bind('spot', 0n)), ['OPEN_LIMIT']);
  street.send(now + 3000);
  street.send(now + 3015, street.bind('spot', 0n));
  // The last old enrolment stays, because nothing has expired its settled period yet.
  assert.equal(street.listBills().length, 1);
  assert.equal(countSpans(), 2);
  assertRestores(street.chain);
});

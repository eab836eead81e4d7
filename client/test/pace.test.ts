// When homes take the network for too slow to open in time what they seal.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Pace } from '../src/agent/pace.js';

const WINDOW = 833;
const paceOf = (waits: readonly number[], finalityMs?: number): Pace =>
  new Pace({ windowMs: WINDOW, waits: () => waits, finalityMs });
const many = (ms: number, count = 12): readonly number[] => Array<number>(count).fill(ms);

test('typical waits of which 1.5 do not fit into the window are too long', () => {
  assert.equal(paceOf(many(482)).isLate, false);
  assert.equal(paceOf(many(555)).isLate, false);
  assert.equal(paceOf(many(556)).isLate, true);
  // A few slow ones are not typical, and old ones are not of now.
  assert.equal(paceOf([...many(200, 7), ...many(800, 5)]).isLate, false);
  assert.equal(paceOf([...many(900, 99), ...many(200)]).isLate, false);
  assert.equal(paceOf([...many(200, 99), ...many(900)]).isLate, true);
});

test('before anything was sent, three empty blocks have to fit', () => {
  assert.equal(paceOf([], 277).isLate, false);
  assert.equal(paceOf([], 278).isLate, true);
  assert.equal(paceOf([]).isLate, false, 'nothing is known: they try');
  assert.equal(paceOf([100], 500).isLate, false, 'what is known of transactions counts more');
});

test('a rate that would do is named, with room to spare', () => {
  assert.equal(paceOf(many(1580)).slower(360), 60);
  assert.equal(paceOf(many(600)).slower(360), 180);
  assert.equal(paceOf(many(90_000)).slower(360), 1);
});

test('after one lost bond a home sits out until some waits were short', () => {
  const waits = [...many(200)];
  const pace = paceOf(waits);
  for (const calm of [4, 8]) {
    assert.equal(pace.isLate, false);
    pace.lost();
    for (let i = 0; i < calm; i++) assert.equal(pace.isLate, true, `${i} of ${waits.push(200)}`);
  }
  assert.equal(pace.isLate, false);
});

test('stalls longer than the window count even if the median wait is short', () => {
  assert.equal(paceOf([...many(200, 11), 5000]).isLate, false, 'a single outlier');
  const stalled = [900, 900, ...many(200, 10)];
  assert.equal(paceOf(stalled).isLate, true);
  assert.equal(paceOf(stalled).slower(360), 180);
  assert.equal(paceOf([...stalled, 200]).isLate, false);
});

test('homes that share an outbox remember stalls and losses as long as a single home', () => {
  const waits = [...many(900, 40), ...many(200, 200)];
  const pace = new Pace({ windowMs: WINDOW, waits: () => waits, finalityMs: 50, homes: 20 });
  assert.equal(pace.isLate, true);
  waits.push(...many(200, 20));
  assert.equal(pace.isLate, false);
  pace.lost();
  waits.push(...many(200, 79));
  pace.forget(waits.splice(0, 200).length);
  assert.equal(pace.isLate, true);
  waits.push(200);
  assert.equal(pace.isLate, false);
});

// The promises that an agent still watches: it must miss none, whatever its clock does.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MemoryKeep } from '../src/agent/keep.js';
import { BID, type Promised, Promises } from '../src/agent/promises.js';

const PERIOD_MS = 900_000;

const createBid = (period: number, isOver: boolean): Promised => ({
  market: 'spot',
  period: BigInt(period),
  startMs: period * PERIOD_MS,
  name: BID,
  side: 'sell',
  energyWh: 100n,
  price: 20n,
  isOver,
});

/** A promise that is over matters until its delivery begins. */
const listPeriods = (promises: Promises, nowMs: number): readonly bigint[] =>
  promises.listCurrent(nowMs, ({ startMs }) => startMs).map(({ period }) => period);

test('a promise that has ended is current again if it is made anew or the clock goes back', () => {
  const promises = new Promises(new MemoryKeep());
  for (const period of [1, 2, 3]) promises.make(createBid(period, period !== 2));
  assert.deepEqual(listPeriods(promises, 9 * PERIOD_MS), [2n]);
  promises.make(createBid(1, false));
  assert.deepEqual(listPeriods(promises, 9 * PERIOD_MS), [1n, 2n]);
  assert.deepEqual(listPeriods(promises, 2 * PERIOD_MS), [1n, 2n, 3n]);
});

test('a restart finds the same promises, and those of two days ago are in no list', () => {
  const keep = new MemoryKeep();
  const before = new Promises(keep);
  for (const period of [1, 2, 194]) before.make(createBid(period, false));
  for (const promises of [before, new Promises(keep)]) {
    assert.deepEqual(listPeriods(promises, 0), [2n, 194n]);
    assert.deepEqual([promises.of('spot', 1n), promises.listAt(PERIOD_MS)], [[], []]);
    assert.equal(promises.find('spot', 2n, BID)?.energyWh, 100n);
    assert.equal(promises.soldWh(2 * PERIOD_MS), 100n);
  }
});

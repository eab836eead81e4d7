// A home gets the bill of a parked period however late it is settled, and says why an order failed.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { present } from '../../core/src/assert.js';
import { DAY_MS } from '../../core/src/time.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { chainOf } from '../../state/src/genesis/start.js';
import { testGenesis } from '../../state/test/harness.js';
import { MemoryKeep } from '../src/agent/keep.js';
import { describeRefusal } from '../src/agent/sentences.js';
import { Bill } from '../src/trading/bill.js';

const market = present(chainOf(readGenesis(testGenesis([]))).markets[0], 'a market');

test('consensus 5b.4: a parked period is asked for until it is released, across restarts', () => {
  const keep = new MemoryKeep();
  const first = new Bill(keep);
  const asked = first.due(market, 30 * DAY_MS, 30 * DAY_MS - 3_600_000);
  const [parked = 0n, other = 0n] = asked;
  first.trackParked(asked, [parked]);
  const collect = (bill: Bill): Set<bigint> =>
    new Set(Array.from({ length: 20 }, () => bill.due(market, 35 * DAY_MS, 34 * DAY_MS)).flat());
  for (const bill of [first, new Bill(keep)]) {
    const later = collect(bill);
    assert.deepEqual([later.has(parked), later.has(other)], [true, false]);
  }
  first.trackParked([parked], []);
  for (const bill of [first, new Bill(keep)]) assert.ok(!collect(bill).has(parked));
});

test('consensus 5b.5: the log of a home explains a paused market', () => {
  assert.match(describeRefusal('seal', 'MARKET_PAUSED'), /no new orders.*no money is lost/);
  assert.equal(describeRefusal('seal', 'QUOTA'), 'the chain refused the seal (QUOTA)');
});

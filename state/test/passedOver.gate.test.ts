// meters-and-grid "Missing": where all meters are silent and nobody bids, what flowed meanwhile is
// billed when they are back, and nothing twice.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PeriodIndex } from '../../core/src/amount.js';
import { between, type Totals } from '../../core/src/totals.js';
import type { Tx } from '../../core/src/tx.js';
import { CLOSED, PERIODS } from '../src/schema.js';
import { CountedChain } from './auditTotals.js';
import { person, QUICK, testGenesis } from './harness.js';
import { linesOf, readingOf } from './trade.js';

const WH = 100n;

function street(mechanism: string, { format, ...params }: Readonly<Record<string, unknown>> = {}) {
  const markets = [
    { id: 'spot', mechanism, params: { feedIn: '0.08', retail: '0.30', ...params } },
  ];
  const chain = new CountedChain(
    testGenesis(['ann', 'bob'], { markets, ...(format ? { format } : {}) }),
    QUICK,
  );
  const periodMs = chain.at.chain.markets[0]?.periodMs ?? 0n;
  const stepMs = periodMs / 12n;
  const billed = new Map<string, bigint>();
  const block = (timeMs: bigint, txs: readonly Tx[] = []): void => {
    const { receipts, refused } = chain.block(timeMs, txs);
    assert.deepEqual(refused, []);
    for (const { kind, account, fields } of linesOf(receipts))
      if (kind === 'total') billed.set(`${account}`, between(fields as unknown as Totals).importWh);
  };
  /** Blocks come in time, up to the end of the period before that one. */
  const runTo = (period: bigint): void => {
    for (
      let ms = (chain.at.parent.timeMs / stepMs + 1n) * stepMs;
      ms <= period * periodMs;
      ms += stepMs
    )
      block(ms);
  };
  const read = (home: string, ...ends: readonly bigint[]): void => {
    for (const n of ends)
      block(chain.at.parent.timeMs + 1n, [
        readingOf(chain, home, { end: n * periodMs, imp: n * WH, exp: 0n }),
      ]);
  };
  const billedTo = (home: string) => billed.get(`${chain.id(person(home))}`) ?? 0n;
  return { chain, runTo, read, billedTo };
}

for (const mechanism of ['call', 'uniform', 'continuous', 'reputation', 'bilateral', 'metered'])
  test(`${mechanism}: readings that waited, and one that ends a gap, are all billed`, () => {
    const { chain, runTo, read, billedTo } = street(mechanism);
    runTo(1n);
    read('ann', 1n);
    read('bob', 1n);
    runTo(6n);
    read('ann', 2n, 3n, 6n);
    runTo(9n);
    assert.equal(billedTo('ann'), 6n * WH);
    read('bob', 9n);
    read('ann', 9n);
    runTo(11n);
    assert.deepEqual([billedTo('ann'), billedTo('bob')], [9n * WH, 9n * WH]);
    assert.deepEqual(chain.world().entries(PERIODS), []);
  });

test('a period that was settled and forgotten is not settled again', () => {
  const { chain, runTo, read, billedTo } = street('metered', { correctionDays: 1 });
  runTo(1n);
  read('ann', 1n);
  runTo(99n);
  // Old periods go when the id of a transaction does.
  read('ann', 99n);
  runTo(106n);
  assert.equal(chain.world().get(CLOSED, { market: 'spot', period: 0n as PeriodIndex }), undefined);
  const before = billedTo('ann');
  read('bob', 1n);
  runTo(108n);
  assert.equal(billedTo('ann'), before);
});

test('version 4 of the rules passes over them as it did', () => {
  const { runTo, read, billedTo } = street('metered', { format: 4 });
  runTo(6n);
  read('ann', 6n);
  runTo(8n);
  assert.equal(billedTo('ann'), WH);
});

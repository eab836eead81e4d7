// An outage longer than `correctionDays` moves the deadline of the periods that were open.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PeriodIndex } from '../../core/src/amount.js';
import { SETTLEMENTS } from '../src/schema.js';
import { HOUR, PERIOD, person, QUICK, TestChain, testGenesis } from './harness.js';
import { readingOf } from './trade.js';

test('consensus 5a.5: the readings of an open period outlast a long outage', () => {
  const params = { feedIn: '0.08', retail: '0.30', correctionDays: 1 };
  const markets = [{ id: 'spot', mechanism: 'metered', params }];
  const chain = new TestChain(testGenesis(['ann'], { markets }), QUICK);
  chain.block(PERIOD + 1n, [readingOf(chain, 'ann', { end: PERIOD, imp: 123n, exp: 0n })]);
  // `expire` runs at the full quarter hour, before the moved deadline of the period.
  const restartMs = 72n * HOUR - 1000n;
  const catchUp = (timeMs: bigint): void => {
    chain.block(timeMs);
    while (chain.block(chain.at.parent.timeMs + 1n).block.systemTxs.length > 0);
  };
  catchUp(restartMs);
  const window = { from: restartMs, until: restartMs + 500n };
  chain.block(restartMs + 400n, [
    chain.tx(person('ann'), 'nickname', { market: '', name: 'Ann' }, window),
  ]);
  catchUp(restartMs + 2000n);
  catchUp(restartMs + PERIOD);
  const key = { market: 'spot', period: 0n as PeriodIndex, account: chain.id(person('ann')) };
  const line = chain.world().get(SETTLEMENTS, key);
  assert.deepEqual([line?.importWh, line?.quality], [123n, 'metered']);
});

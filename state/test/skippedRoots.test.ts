// A simulated chain may skip its roots. The rules must then do exactly what they do with them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ChainMs, WattHour } from '../../core/src/amount.js';
import { HISTORY, REGISTERS, TABLES } from '../src/schema.js';
import type { AnyTable } from '../src/table.js';
import { nextAt } from '../src/transition.js';
import { PERIOD, person, QUICK, TestChain, testGenesis } from './harness.js';

/** Enough for the oldest registers to be kept in the tree alone, where there is one. */
const PERIODS = 140n;

function readMeter(skipsRoots: boolean) {
  const chain = new TestChain(testGenesis(['ann']), QUICK);
  const market = chain.at.chain.markets[0]?.id ?? '';
  const first = chain.at.parent.timeMs / PERIOD + 1n;
  const receipts = [];
  for (let i = 1n; i <= PERIODS; i++) {
    const endMs = ((first + i) * PERIOD) as ChainMs;
    const registers = { importWh: (10n * i) as WattHour, exportWh: 0n as WattHour };
    const body = { market, endMs, sequence: i, ...registers };
    const window = { from: endMs, until: endMs + PERIOD };
    const reading = chain.tx(person('ann meter'), 'reading', body, window);
    const built = chain.build(endMs + 1n, [reading], { skipsRoots });
    assert.deepEqual(built.refused, []);
    receipts.push(built.receipts);
    chain.at = nextAt(chain.at, built);
  }
  const world = chain.world();
  assert.ok(world.entries(REGISTERS).length >= PERIODS);
  // The history is made of the hashes of headers, which hold the roots.
  const tables = TABLES.filter(({ kind }) => kind !== HISTORY.kind);
  const leaves = tables.map((table) => world.entries(table as AnyTable).map(({ value }) => value));
  return { receipts, leaves };
}

test('a chain that skips its roots has the same receipts and the same leaves', () => {
  assert.deepEqual(readMeter(true), readMeter(false));
});

// Line losses in the contracts of a `reputation` market (market-reputation 1.18). Each test runs
// the same day with and without `branchLoss`, and compares the balances.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ChainMs, PeriodIndex, WattHour } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { measureLongestPath } from '../../market/src/grid/losses.js';
import { LOSSES } from '../src/markets/reputation/tables.js';
import { person } from './harness.js';
import { bidOf, Run } from './reputationRun.js';
import {
  aboutContracts,
  dealsOf,
  endOf,
  idOf,
  MARKET,
  receiptOf,
  timesOf,
} from './reputationTrade.js';

const [ann, bob, cat, grid] = [person('ann'), person('bob'), person('cat'), person('grid')];
const P = 1n;
const feeder = {
  nodes: ['root', 'a', 'b', 'c'],
  lines: [
    { id: 'A', from: 'root', to: 'a', capacity: '10' },
    { id: 'B', from: 'root', to: 'b', capacity: '10' },
    { id: 'C', from: 'b', to: 'c', capacity: '10' },
  ],
};
const nodes = { ann: 'a', bob: 'c', cat: 'a' };
/** Three branches lose 1.2 % each, and 3.6 % of the retail price 0.300 rounds to 0.011. */
const FEE = 11n;

/** ann sells 1 kWh to bob, three branches away, and 0.5 kWh to cat on her own bus. */
function trade(params: object): Run {
  const run = new Run(['ann', 'bob', 'cat'], { feeder, nodes, params });
  const bids = [bidOf(bob, 'buy', 1000n, 200n), bidOf(cat, 'buy', 500n, 180n)];
  run.quote([bidOf(ann, 'sell', 1500n, 100n), ...bids], { period: P });
  run.block(timesOf(P, 1).clear);
  run.sign(P, [
    [0, [ann, bob]],
    [1, [ann, cat]],
  ]);
  run.close(P);
  const zero = { imp: 0n, exp: 0n };
  run.deliver(0n, { ann: zero, bob: zero, cat: zero });
  const [bobs, cats] = [
    { imp: 777n, exp: 0n },
    { imp: 500n, exp: 0n },
  ];
  run.deliver(P, { ann: { imp: 0n, exp: 1500n }, bob: bobs, cat: cats });
  return run;
}

/** What losses change for ann, bob, cat and the DSO, once everything is paid. */
function compareBalances(finish: (run: Run) => void): readonly bigint[] {
  const [lossy = [], plain = []] = [{ branchLoss: '0.012' }, {}].map((params) => {
    const run = trade(params);
    finish(run);
    assert.equal(run.balance(bob).locked, 0n);
    return [ann, bob, cat, grid].map((who) => run.balance(who).available);
  });
  return lossy.map((money, i) => money - (plain[i] ?? 0n));
}

test('market-reputation 1.18: the buyer pays the DSO for the losses on its path', () => {
  const paid = compareBalances((run) => run.block(receiptOf(P)));
  assert.deepEqual(paid, [0n, -777n * FEE, 0n, 777n * FEE]);
  const { chain } = trade({ branchLoss: '0.012' });
  const losses = dealsOf(chain, P).map(({ key }) => chain.world().get(LOSSES, key)?.lossPpm);
  assert.deepEqual(losses, [36_000n, undefined]);
  assert.equal(measureLongestPath(present(chain.at.chain.grids.get(MARKET), 'a feeder')), 3);
});

test('market-reputation 1.18: a correction moves the loss fee with the delivery', () => {
  for (const importWh of [0n, 301n, 1000n]) {
    const paid = compareBalances((run) => {
      run.block(receiptOf(P));
      const body = {
        market: MARKET,
        meter: run.chain.id(person('bob meter')),
        endMs: endOf(P) as ChainMs,
        importWh: importWh as WattHour,
        exportWh: 0n as WattHour,
        reason: 'read wrongly',
      };
      run.now(run.chain.tx(person('centre'), 'correct', body));
      run.now();
    });
    assert.deepEqual(paid, [0n, -importWh * FEE, 0n, importWh * FEE]);
  }
});

test('market-reputation 1.18: a refunded contract pays for no losses', () => {
  const paid = compareBalances((run) => {
    run.now(aboutContracts(run.chain, bob, { kind: 'dispute', period: P, numbers: [0] }));
    const at = { market: MARKET, period: P as PeriodIndex, contract: idOf(run.chain, P, 0) };
    run.now(run.chain.tx(person('regulator'), 'resolve', { ...at, settled: false }));
    run.block(receiptOf(P));
  });
  assert.deepEqual(paid, [0n, 0n, 0n, 0n]);
});

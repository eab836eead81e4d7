// The number of bidding rounds and the beta of the equilibrium price follow the market
// (market-reputation 1.3, 1.8).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PeriodIndex } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { findRounds } from '../src/markets/reputation/rounds.js';
import { PERIOD_ROUNDS, PRICES } from '../src/markets/reputation/tables.js';
import { PERIODS } from '../src/schema.js';
import { readerOf } from '../src/world.js';
import { HOUR, person } from './harness.js';
import { bidOf, Run } from './reputationRun.js';
import { MARKET, sealRep, timesOf } from './reputationTrade.js';

const [sun, flat, mill] = [person('sun'), person('flat'), person('mill')];
const HOMES = ['sun', 'flat', 'mill'];
const ADAPTIVE = { params: { adaptiveRounds: true, rounds: 5, correctionDays: 2 } };

const keyOf = (period: bigint) => ({ market: MARKET, period: period as PeriodIndex });

function countRounds({ chain }: Run, period: bigint): number {
  const market = present(chain.at.chain.markets[0], 'the market');
  return findRounds(readerOf(chain.world()), market, period as PeriodIndex);
}

function match(run: Run, period: bigint, n: number): void {
  run.block(timesOf(period, n).clear);
  run.sign(period, [[0, [sun, flat]]]);
}

/** `sun` and `flat` trade in one bidding round, at a price above that of earlier periods. */
function trade(run: Run, period: bigint, n: number): void {
  const price = 100n + period;
  run.quote([bidOf(sun, 'sell', 500n, price), bidOf(flat, 'buy', 500n, price)], { period, n });
  match(run, period, n);
  run.block(period * HOUR - 1n);
}

test('market-reputation 1.3: the rounds shrink and grow with what recent periods needed', () => {
  const run = new Run(HOMES, ADAPTIVE);
  const counts = [1, 2, 2, 3, 3, 3, 4].map((n, i) => {
    const period = BigInt(i + 1);
    const count = countRounds(run, period);
    trade(run, period, Math.min(n, count));
    return count;
  });
  assert.deepEqual(counts, [5, 2, 2, 3, 3, 3, 4]);
  assert.equal(countRounds(run, 2n), 2, 'a period keeps its own number');
  for (const hours of [90n, 100n, 110n]) {
    run.block(hours * HOUR);
    run.quote([bidOf(sun, 'sell', 500n, 100n)], { period: hours + 1n });
  }
  run.block(120n * HOUR);
  assert.equal(run.chain.world().get(PERIOD_ROUNDS, keyOf(2n)), undefined, 'and it expires');
  assert.equal(countRounds(run, 200n), 4, 'periods without a trade change nothing');
});

test('market-reputation 1.3: a shorter period refuses later rounds and closes early', () => {
  const run = new Run(HOMES, ADAPTIVE);
  trade(run, 1n, 1);
  run.quote([bidOf(mill, 'buy', 500n, 200n)], { period: 2n });
  const late = { ...bidOf(mill, 'buy', 500n, 210n), period: 2n, biddingRound: 3 };
  run.refuses('WRONG_PHASE', sealRep(run.chain, late));
  run.block(timesOf(2n, 2).signed - 1n);
  assert.equal(run.balance(mill).locked, 500n * 200n);
  run.block(timesOf(2n, 2).signed);
  assert.equal(run.chain.world().get(PERIODS, keyOf(2n))?.status, 'cleared');
  assert.equal(run.balance(mill).locked, 0n);
});

test('market-reputation 1.3: quotes that could still trade at the close add a round', () => {
  const run = new Run(HOMES, ADAPTIVE);
  trade(run, 1n, 1);
  for (const period of [2n, 3n]) {
    // No block comes in time for matching, so the quotes stand until the close.
    run.quote([bidOf(sun, 'sell', 500n, 150n), bidOf(flat, 'buy', 500n, 150n)], { period });
    run.block(period * HOUR - 1n);
  }
  assert.equal(countRounds(run, 4n), 3);
});

test('market-reputation 1.8: activity, highest bid and last price give beta', () => {
  const computeCep = (params: object): bigint | undefined => {
    const run = new Run(HOMES, { params: { cepBeta: '1/1', ...params } });
    trade(run, 1n, 1);
    const bids = [bidOf(sun, 'sell', 500n, 300n), bidOf(flat, 'buy', 500n, 300n)];
    run.quote([...bids, bidOf(mill, 'buy', 500n, 150n)], { period: 2n });
    match(run, 2n, 1);
    run.close(2n);
    return run.chain.world().get(PRICES, MARKET)?.cep;
  };
  assert.equal(computeCep({}), 201n, '(101 + 300) / 2');
  // beta = 1 + (2/3 + 1 + 0) / 27 = 86/81, and (101 x 81 + 300 x 86) / 167 = 203.48.
  assert.equal(computeCep({ cepFactors: true }), 203n);
});

// What a home learns of the pool from its bills, and what it bids beside it (decision 0073).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MarketConfig } from '../../core/src/markets.js';
import { DAY_MS } from '../../core/src/time.js';
import { MemoryKeep } from '../src/agent/keep.js';
import { estimatePool, extractPoolResult, PoolHistory, omitWithheld } from '../src/agent/pool.js';
import { isCoveredByPool } from '../src/agent/poolPrices.js';
import { describePrices, priceOf } from '../src/agent/strategy.js';

const PERIOD_MS = 900_000;
const params = { feedIn: 80n, retail: 300n, price: 190n, tick: 1n, residualSharing: true };
const MARKET = { mechanism: 'uniform', periodMs: BigInt(PERIOD_MS), params } as MarketConfig;
const [NIGHT, NOON] = [10.125 * DAY_MS, 10.5 * DAY_MS];

/** For ten days, the pool covers all of a home's need from 06:00 to 18:00, and otherwise none. */
const keep = new MemoryKeep();
const history = new PoolHistory(keep);
for (let period = 0; period < 960; period++) {
  const boughtWh = Math.abs((period % 96) - 48) < 24 ? 100 : 0;
  const result = { soldWh: 0, fedWh: 0, boughtWh, drawnWh: 100 - boughtWh, isGuess: false };
  history.add(period * PERIOD_MS, result);
}

const createGuess = (wh: number, widthWh: number) => ({
  low: wh - widthWh,
  likely: wh,
  high: wh + widthWh,
});

function quote(startMs: number, wh: number, widthWh: number): number {
  const prices = describePrices(MARKET, 0, estimatePool(history, MARKET, startMs));
  return priceOf(wh > 0 ? 'sell' : 'buy', { ...prices, luck: 0, guess: createGuess(wh, widthWh) });
}

test('a buyer bids nearly the retail price at night, and less if its need is uncertain', () => {
  assert.ok(quote(NIGHT, -100, 0) > 295);
  assert.ok(quote(NIGHT, -100, 50) > 270 && quote(NIGHT, -100, 50) < 285);
  assert.equal(quote(NOON, -100, 0), 190);
});

test('a seller asks at least the sharing price, and a covered buyer stays out', () => {
  assert.equal(quote(NOON, 100, 0), 190);
  assert.ok(quote(NOON, 100, 50) > 200);
  const isCovered = (ms: number) =>
    isCoveredByPool(estimatePool(history, MARKET, ms), createGuess(-100, 10));
  assert.deepEqual([isCovered(NOON), isCovered(NIGHT)], [true, false]);
});

test('the history outlives a restart, and keeps eight days at most', () => {
  const restarted = new PoolHistory(keep);
  assert.deepEqual(estimatePool(restarted, MARKET, NIGHT), estimatePool(history, MARKET, NIGHT));
  assert.equal([...keep.entries()].length, 8 * 96);
});

test('contracts do not count as shared energy, also at a feed-in price of 0', () => {
  for (const feedIn of [80n, 0n]) {
    const line = {
      side: 'sell' as const,
      tradedWh: 100n,
      shared: { soldWh: 30n, boughtWh: 0n },
      quality: 'actual',
      importWh: 0n,
      exportWh: 200n,
      gridCharge: 0n,
      gridCredit: 70n * feedIn,
    };
    assert.deepEqual(extractPoolResult({ ...MARKET, params: { ...MARKET.params, feedIn } }, line), {
      soldWh: 30,
      boughtWh: 0,
      fedWh: 70,
      drawnWh: 0,
      isGuess: false,
    });
  }
});

test('a paused home does not take its own limits for an empty pool', () => {
  const paused = new PoolHistory(new MemoryKeep());
  const result = { soldWh: 0, fedWh: 0, boughtWh: 0, drawnWh: 100, isGuess: false };
  paused.add(0, omitWithheld(result, MARKET, { preferGreen: false }));
  assert.deepEqual(estimatePool(paused, MARKET, DAY_MS), estimatePool(undefined, MARKET, DAY_MS));
});

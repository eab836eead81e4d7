// Bands of a market's tariffs that name weekdays (parameters 3.2).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PeriodIndex } from '../../core/src/amount.js';
import { type MarketConfig, pricedAt } from '../../core/src/markets.js';
import { tariffsField } from '../../core/src/tariffs.js';
import { readGenesis } from '../src/genesis/genesis.js';
import { person, QUICK, TestChain, testGenesis } from './harness.js';
import { assertRefused } from './refused.js';

function createFile(tariffs: readonly object[], format = 6): object {
  const params = { feedIn: '0.08', retail: '0.30', utcOffset: '+01:00', summerTime: 'eu', tariffs };
  return testGenesis(['sun'], { format, markets: [{ id: 'spot', mechanism: 'metered', params }] });
}
const readMarket = (tariffs: readonly object[], format?: number): MarketConfig =>
  readGenesis(createFile(tariffs, format)).markets[0] as MarketConfig;
const band = (retail: string, more: object = {}): object => ({ retail, feedIn: '0.08', ...more });
const WEEKEND = [band('0.24', { days: 'sat-sun' })];

const listRetail = (tariffs: readonly object[], times: readonly string[]): bigint[] =>
  times.map((time) => {
    const ms = BigInt(Date.parse(`2026-07-${time}+02:00`));
    return pricedAt(readMarket(tariffs), ms).params.retail;
  });

test('parameters 3.2: a day uses its own bands, else the general ones, else retail', () => {
  const edges = ['03T23:59', '04T00:00', '05T23:59', '06T00:00'];
  assert.deepEqual(listRetail(WEEKEND, edges), [300n, 240n, 240n, 300n]);
  const daily = [band('0.34', { from: '06:00' }), band('0.20', { from: '22:00' })];
  const times = ['03T12:00', '04T12:00', '06T03:00'];
  assert.deepEqual(listRetail([...WEEKEND, ...daily], times), [340n, 240n, 200n]);
  assert.deepEqual(listRetail([...daily, ...WEEKEND], times), [340n, 240n, 200n]);
});

test('parameters 3.2: only a band with weekdays has a fifth field', () => {
  assert.deepEqual(tariffsField.toWire(readMarket(WEEKEND).params.tariffs), [
    [101, 0, 240n, 80n, 96],
    [101, 0, 300n, 80n],
  ]);
});

test('parameters 3.2: weekdays need version 6, and every day needs one band', () => {
  assert.throws(() => readMarket(WEEKEND, 5), /days: requires format 6/);
  assert.throws(() => readMarket([...WEEKEND, band('0.2', { days: 'sun-mon' })]), /in common/);
  const config = readMarket(WEEKEND);
  const partial = { ...config.params, tariffs: config.params.tariffs.slice(0, 1) };
  const propose = (chain: TestChain, terms: MarketConfig) =>
    chain.tx(person('v1'), 'terms', { market: 'spot', period: 2n as PeriodIndex, config: terms });
  const [older, newer] = [5, 6].map((format) => new TestChain(createFile([], format), QUICK));
  assert.ok(older && newer);
  assertRefused(older, { tx: propose(older, config), timeMs: 1000n, code: 'NOT_SUPPORTED' });
  assertRefused(newer, {
    tx: propose(newer, { ...config, params: partial }),
    timeMs: 1000n,
    code: 'PARAM_RANGE',
  });
});

test('prices that only energy sharing can bill are refused with a pointer to it', () => {
  assert.throws(() => readMarket([band('0.18', { feedIn: '-0.02' })]), /negative.*"sharing"/);
  assert.throws(() => readMarket([band('0.05')]), /must not exceed retail.*"sharing"/);
});

// Residual sharing beside a purchase over a tie (settlement 12.1).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { present } from '../../../core/src/assert.js';
import { TIE_LOCKS } from '../../src/ties/tables.js';
import { PERIOD, person } from '../harness.js';
import { readingOf } from '../trade.js';
import { connect, createChain, Region } from './regions.js';

const MARKET = {
  id: 'spot',
  mechanism: 'uniform',
  params: { feedIn: '0.08', retail: '0.30', residualSharing: true, wheeling: { c1: '0.02' } },
  modules: { wheelingOn: true },
};
const START = 100_000_000n;
const WH = 2000n;

/** `ben` buys his whole import over the tie, while his neighbour `anna` exports as much. */
function computeCost(isProvedLate: boolean): bigint {
  const create = (name: string) => new Region(createChain(name, { markets: [MARKET] }));
  const [village, town] = [create('village'), create('town')];
  connect(village, town);
  for (const region of [village, town]) region.pass(PERIOD);
  const sell = village.offer('anna', 'sell', { period: 2n, energyWh: WH, price: 100n });
  const buy = town.offer('ben', 'buy', { period: 2n, energyWh: WH, price: 200n });
  village.send(PERIOD + 10n, sell.tx);
  town.send(PERIOD + 10n, buy.tx, town.lock(buy, sell, WH));
  const lock = present(town.list(TIE_LOCKS)[0], 'a lock');
  village.send(PERIOD + 20n, village.accept(lock));
  if (!isProvedLate) town.send(PERIOD + 30n, town.decide('tieCommit', lock));
  for (const [period, wh] of [
    [2n, 0n],
    [3n, WH],
  ] as const) {
    const end = period * PERIOD;
    town.pass(end);
    town.send(
      end + 9n,
      readingOf(town.chain, 'ben', { end, imp: wh, exp: 0n }),
      readingOf(town.chain, 'anna', { end, imp: 0n, exp: wh }),
    );
  }
  for (let quarter = 1n; quarter <= 8n; quarter++) town.pass(3n * PERIOD + (quarter * PERIOD) / 4n);
  if (isProvedLate) town.send(0n, town.decide('tieCommit', lock));
  return START - town.chain.balance(person('ben')).available;
}

test('settlement 12.1: a purchase that is proved after settlement is not bought twice', () => {
  assert.deepEqual([false, true].map(computeCost), [320_000n, 320_000n]);
});

// Residual sharing beside a purchase over a tie (settlement 12.1).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { SETTLEMENTS } from '../../src/schema.js';
import { TIE_LOCKS } from '../../src/ties/tables.js';
import { PERIOD, person, testGenesis } from '../harness.js';
import { linesOf, readingOf } from '../trade.js';
import { connect, createChain, HOMES, Region } from './regions.js';

const MARKET = {
  id: 'spot',
  mechanism: 'uniform',
  params: { feedIn: '0.08', retail: '0.30', residualSharing: true, wheeling: { c1: '0.02' } },
  modules: { wheelingOn: true },
};
const PERIOD_2 = { market: 'spot', period: 2n as PeriodIndex };
const START = 100_000_000n;
const WH = 2000n;

/** `ben` in the town buys over the tie for period 2. `commit` proves the next of his contracts. */
function buyOverTie(genesis: object, contractsWh = [WH]) {
  const create = (name: string) => new Region(createChain(name, genesis));
  const [village, town] = [create('village'), create('town')];
  connect(village, town);
  for (const region of [village, town]) region.pass(PERIOD);
  const sell = village.offer('anna', 'sell', { period: 2n, energyWh: WH, price: 100n });
  const buy = town.offer('ben', 'buy', { period: 2n, energyWh: WH, price: 200n });
  village.send(PERIOD + 10n, sell.tx);
  town.send(PERIOD + 10n, buy.tx, ...contractsWh.map((wh) => town.lock(buy, sell, wh)));
  const locks = town.list(TIE_LOCKS);
  for (const lock of locks) village.send(PERIOD + 20n, village.accept(lock));
  const commit = () => town.send(0n, town.decide('tieCommit', present(locks.pop(), 'a lock')));
  return { town, commit };
}

/** Meters and settles period 2. */
function settle(town: Region, metered: Record<string, object>) {
  for (const period of [2n, 3n]) {
    const end = period * PERIOD;
    const read = (home: string) =>
      readingOf(town.chain, home, { end, imp: 0n, exp: 0n, ...(period === 3n && metered[home]) });
    town.pass(end);
    town.send(end + 9n, ...HOMES.map(read));
  }
  for (let quarter = 1n; quarter <= 8n; quarter++) town.pass(3n * PERIOD + (quarter * PERIOD) / 4n);
}

/** `ben` buys his whole import in two contracts, while his neighbour `anna` exports as much. */
function computeCost(provedLate: number): bigint {
  const { town, commit } = buyOverTie({ markets: [MARKET] }, [500n, WH - 500n]);
  for (let i = provedLate; i < 2; i++) commit();
  settle(town, { ben: { imp: WH }, anna: { exp: WH } });
  for (let i = 0; i < provedLate; i++) commit();
  return START - town.chain.balance(person('ben')).available;
}

test('settlement 12.1: a purchase that is proved after settlement is not bought twice', () => {
  assert.deepEqual([0, 1, 2].map(computeCost), [320_000n, 320_000n, 320_000n]);
});

test('settlement 12.5: an unused purchase over a tie earns no grant in the pool', () => {
  const { town, commit } = buyOverTie({
    accounts: (testGenesis(HOMES) as { accounts: object[] }).accounts.map((one) => ({
      ...one,
      green: true,
    })),
    pools: { grants: '10' },
    markets: [
      {
        ...MARKET,
        params: { ...MARKET.params, grants: { cleanKwh: '0.01' } },
        modules: { points: true },
      },
    ],
  });
  commit();
  const order = (home: string, side: string) =>
    town.chain.tx(person(home), 'order', {
      ...PERIOD_2,
      side,
      energyWh: WH,
      price: 200n,
      type: '',
    } as never);
  town.send(0n, order('ben', 'sell'), order('anna', 'buy'));
  for (let minute = 1n; minute < 15n; minute++) town.pass(PERIOD + minute * 60_000n);
  settle(town, { ben: { exp: WH }, anna: { imp: 2n * WH } });
  const grants = linesOf(town.receipts).filter(({ fields }) => fields.cause === 'cleanKwh');
  const line = town.chain
    .world()
    .get(SETTLEMENTS, { ...PERIOD_2, account: town.chain.id(person('ben')) });
  assert.deepEqual([line?.tradedWh, line?.shared?.soldWh], [WH, WH]);
  assert.equal(grants.length, 2, 'one for each party of the contract');
});

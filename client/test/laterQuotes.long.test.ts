// Homes in a `reputation` market start from the last CEP, quote again and rate their partners
// (market-reputation 1.16).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { HOUR_MS } from '../../core/src/time.js';
import { CONTRACTS, PRICES } from '../../state/src/markets/reputation/tables.js';
import { repGenesis } from '../../state/test/reputationTrade.js';
import type { HomeOptions } from '../src/agent/home.js';
import { DEFAULT_TERMS, type Terms } from '../src/agent/terms.js';
import { type Fuse, Village, type Villager } from './village.js';

const STEP_MS = 30_000;

const withTerms = (terms: Partial<Terms>): Partial<HomeOptions> => ({
  terms: () => ({ ...DEFAULT_TERMS, ...terms }),
});
const expecting = (wh: number): Partial<HomeOptions> => ({
  forecast: () => ({ low: wh, likely: wh, high: wh }),
});

function createVillage(homes: readonly Villager[], createFuse?: () => Fuse): Village {
  return new Village({ genesis: repGenesis(homes.map(({ name }) => name)) }, homes, createFuse);
}

async function runUntil(village: Village, hours: number): Promise<Village> {
  for (let nowMs = village.nowMs + STEP_MS; nowMs < hours * HOUR_MS; nowMs += STEP_MS)
    await village.step(nowMs);
  return village;
}

const listContracts = (village: Village, period: bigint) =>
  village.view
    .world()
    .entries(CONTRACTS, `spot/${period}`)
    .map(({ value }) => value);

const listPrices = (village: Village, name: string, period: number): readonly bigint[] =>
  village.told.flatMap((event) =>
    (event.what === 'bid' || event.what === 'quote') &&
    event.home === name &&
    event.startMs === period * HOUR_MS
      ? [event.price]
      : [],
  );

/** With this luck, and before there is a CEP, a seller asks 0.190 and a buyer bids 0.190. */
const SHY = { luck: () => 0.999 };
const DEAR_SUN = { name: 'sun', netWh: 500, change: withTerms({ sellFrom: 250n }) };

test('quotes that miss in round 1 trade in round 2, then both start from the CEP', async () => {
  const village = createVillage([
    { ...DEAR_SUN, change: { ...DEAR_SUN.change, ...SHY } },
    { name: 'flat', netWh: -500, change: SHY },
  ]);
  await runUntil(village, 2);
  assert.deepEqual(listPrices(village, 'flat', 1), [190n, 250n]);
  assert.deepEqual(
    listContracts(village, 1n).map((one) => [one.biddingRound, one.state, one.priceSum]),
    [[2, 'ACTIVE', 500n]],
  );
  assert.deepEqual(listPrices(village, 'sun', 2), [272n, 250n]);
  assert.deepEqual(listPrices(village, 'flat', 2), [251n], 'just above the floor price');
  assert.equal(listContracts(village, 2n)[0]?.biddingRound, 2);
});

test('a home that sat a period out starts from its CEP too', async () => {
  const late = { ...expecting(500), luck: () => 0.5 };
  const village: Village = createVillage([
    DEAR_SUN,
    { name: 'flat', netWh: -500, change: SHY },
    {
      name: 'barn',
      netWh: 500,
      change: { ...late, terms: () => ({ ...DEFAULT_TERMS, paused: village.nowMs < HOUR_MS }) },
    },
  ]);
  await runUntil(village, 1.05);
  assert.equal(village.view.world().get(PRICES, 'spot')?.cep, 250n);
  assert.deepEqual(listPrices(village, 'barn', 2), [250n]);
});

test("no later quote passes the owner's limit, reserve or own strategy", async () => {
  const own = { strategy: () => ({ side: 'buy', energyWh: 500, price: 0.2 }) as const };
  // Its bond comes back with the first reveal, and then its money is gone.
  const account = () => ({
    available: village.nowMs < 300_000 ? 100_000_000n : 1000n,
    pMaxImportW: 10_000n,
    pMaxExportW: 10_000n,
  });
  const village: Village = createVillage([
    DEAR_SUN,
    { name: 'stingy', netWh: -500, change: { ...SHY, ...withTerms({ buyUpTo: 220n }) } },
    { name: 'own', netWh: -500, change: own },
    { name: 'poor', netWh: -500, change: { ...SHY, account } },
  ]);
  await runUntil(village, 1);
  assert.deepEqual(
    ['sun', 'stingy', 'own', 'poor'].map((name) => listPrices(village, name, 1)),
    [[250n], [190n, 220n], [200n], [190n]],
  );
  assert.deepEqual(listContracts(village, 1n), []);
});

test('a home that is killed at any point reveals the later quote that it sealed', async () => {
  for (let deeds = 0; deeds < 12; deeds++) {
    let left = deeds;
    const homes = [DEAR_SUN, { name: 'flat', netWh: -500, change: SHY }];
    const fuse: Fuse = () => village.nowMs > 400_000 && left-- === 0;
    const village: Village = createVillage(homes, () => fuse);
    await runUntil(village, 0.4);
    const rounds = listContracts(village, 1n).map(({ biddingRound }) => biddingRound);
    assert.deepEqual(rounds, [2], `killed after ${deeds}`);
  }
});

test('a short delivery counts against the party whose meter fell short', async () => {
  const rate = async (soldWh: number, usedWh: number) => {
    const village = createVillage([
      { name: 'sun', netWh: soldWh, change: expecting(500) },
      { name: 'flat', netWh: -usedWh, change: expecting(-500) },
    ]);
    const [contract] = listContracts(await runUntil(village, 2.25), 1n);
    return { seller: contract?.sellerIsGood, buyer: contract?.buyerIsGood };
  };
  assert.deepEqual(await rate(500, 490), { seller: true, buyer: true });
  assert.deepEqual(await rate(200, 500), { seller: false, buyer: true });
  assert.deepEqual(await rate(500, 0), { seller: true, buyer: false });
});

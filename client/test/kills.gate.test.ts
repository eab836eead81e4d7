// Homes that are killed where they write and where they send, again and again: no bond is lost, and
// nothing is sold twice. `BUSBAR_SEED` repeats a run.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CONTRACTS } from '../../state/src/markets/bilateral/tables.js';
import { TRADES } from '../../state/src/schema.js';
import { chance } from '../src/agent/draw.js';
import { type Fuse, PERIOD_MS, Village, type Villager } from './village.js';
import { listRuns } from '../../test/seed.js';

/** A block later a transaction is in the chain: bids can be opened in two of these steps. */
const STEP_MS = 100_000;
const KILLS = 100;
const PARAMS = { feedIn: '0.08', retail: '0.30' };
const HOMES: readonly Villager[] = [
  { name: 'sun', netWh: 900 },
  { name: 'barn', netWh: 300 },
  { name: 'flat', netWh: -400 },
  { name: 'mill', netWh: -500 },
];

/** Each life ends after some writes and sendings: enough to open what was sealed before. */
function fusesOf(seed: number, least: number): (home: string) => Fuse {
  let lives = 0;
  return () => {
    let left = least + Math.floor(2 * least * chance(seed, lives++));
    return () => left-- === 0;
  };
}

async function live(village: Village, kills: number): Promise<void> {
  for (let nowMs = 1000; village.kills < kills; nowMs += STEP_MS) await village.step(nowMs);
}

/** What a home sold (above 0) or bought in a period, in all markets. */
async function tradedBy(village: Village, period: bigint): Promise<ReadonlyMap<string, number>> {
  const asked = { market: 'spot', period: String(period) };
  const { clearing } = await village.client.call('market_period', asked);
  assert.deepEqual(clearing?.rejected ?? [], [], `bonds lost in period ${period}`);
  const sums = new Map<string, number>();
  for (const { seller, buyer, energyWh } of clearing?.trades ?? []) {
    sums.set(seller, (sums.get(seller) ?? 0) + Number(energyWh));
    sums.set(buyer, (sums.get(buyer) ?? 0) - Number(energyWh));
  }
  return sums;
}

/** Nobody trades more than it has or needs. Gives what was sold in all periods, Wh. */
async function soldOnce(village: Village): Promise<number> {
  let sold = 0;
  for (let period = 1n; period * BigInt(PERIOD_MS) < village.nowMs; period++) {
    const traded = await tradedBy(village, period);
    for (const { name, netWh } of HOMES) {
      const wh = traded.get(village.accountOf(name)) ?? 0;
      const isWithin = netWh > 0 ? wh >= 0 && wh <= netWh : wh <= 0 && wh >= netWh;
      assert.ok(isWithin, `${name} traded ${wh} of ${netWh} Wh in period ${period}`);
      sold += Math.max(0, wh);
    }
  }
  return sold;
}

for (const { seed, count, isFixed } of listRuns(KILLS))
  test(`settlement 2.2: a home that is killed opens what it sealed, seed ${seed}`, async () => {
    const offsets = { close: 300_000, clear: 600_000, pay: 780_000 };
    const market = { id: 'spot', mechanism: 'call', params: PARAMS, offsets };
    const village = new Village([market], HOMES, fusesOf(seed, 6));
    await live(village, count);
    const names = village.told.map(({ what }) => what);
    assert.ok(!names.includes('forfeited') && !names.includes('lostOpening'));
    const soldWh = await soldOnce(village);
    if (!isFixed) return;
    assert.ok(soldWh > 0);
  });

for (const { seed, count, isFixed } of listRuns(KILLS))
  test(`nothing is sold in two markets, whenever the home is killed, seed ${seed}`, async () => {
    const markets = [
      { id: 'spot', mechanism: 'uniform', params: PARAMS },
      { id: 'pairs', mechanism: 'bilateral', params: { ...PARAMS, beside: ['spot'] } },
    ];
    const village = new Village(markets, HOMES, fusesOf(seed, 8));
    await live(village, count);
    const soldWh = await soldOnce(village);
    if (!isFixed) return;
    assert.ok(soldWh > 0);
    const kinds = village.view
      .world()
      .entries(CONTRACTS)
      .map(({ value }) => value.kind);
    const trades = village.view.world().entries(TRADES).length;
    assert.ok(kinds.includes('bilateral') && trades > kinds.length, `${kinds.length} of ${trades}`);
  });

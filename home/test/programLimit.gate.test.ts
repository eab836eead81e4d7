// No sequence of calls commits more than a token's limit. The test judges by the chain, not by the
// home's own records: by transfers, traded energy, and the money that the account has lost.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { equalBytes } from '../../core/src/bytes.js';
import { DEFAULT_PERIOD_MS, type Mechanism } from '../../core/src/markets.js';
import { DAY_MS } from '../../core/src/time.js';
import { POSITIONS, SETTLEMENTS } from '../../state/src/schema.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { SECOND_SEED, SEED } from '../../test/seed.js';
import { chance } from '../../client/src/agent/draw.js';
import type { MyOrder } from '../../client/src/my/programMethods.js';
import { createMarket, createRequest, ProgramHome, type Reply } from './programHome.js';
import { Village } from '../../client/test/village.js';

const LIMIT = 900_000n;
const RETAIL = 300n;
const MARKETS = ['call', 'continuous', 'uniform'] as const;
/** The program acts for so many periods on each side of midnight. */
const ACTIVE_PERIODS = 4;
const STEP_MS = 45_000;

/** Bob always sells and Cy always buys, at prices at which they do not meet each other. */
function createVillage(mechanism: Mechanism, firstMs: number): Village {
  const trade = (name: string, netWh: number, price: number) => {
    const side = netWh > 0 ? ('sell' as const) : ('buy' as const);
    return { name, netWh, change: { strategy: () => ({ side, energyWh: 1400, price }) } };
  };
  const clock = { wallStartMs: 0, chainStartMs: firstMs, rate: 1 };
  const change = { time: firstMs, clock, markets: [createMarket(mechanism)] };
  const genesis = testGenesis(['ann', 'bob', 'cy', 'dee'], change);
  const others = [trade('bob', 1400, 0.25), trade('cy', -1400, 0.1)];
  return new Village({ genesis }, [{ name: 'ann', netWh: 0 }, ...others]);
}

function drawRequest(village: Village, orders: readonly MyOrder[], draw: () => number): object {
  const periodMs = Number(village.view.genesis.markets[0]?.periodMs);
  const pick = <T>(from: readonly T[]): T | undefined => from[Math.floor(draw() * from.length)];
  const start = String((Math.floor(village.nowMs / periodMs) + (pick([1, 2, 3]) ?? 1)) * periodMs);
  const side = pick(['buy', 'sell']);
  const price = pick(side === 'buy' ? ['300', '260', '90'] : ['80', '100', '290']);
  const bid = { side, price, energyWh: pick(['100', '400', '900', '1400']) };
  const key = pick([undefined, undefined, `key ${Math.floor(draw() * 20)}`]);
  const amount = pick(['20000', '100000', '250000']);
  const body = { market: '', to: village.accountOf('dee'), amount, memo: '' };
  const kind = draw();
  if (kind < 0.35) return createRequest('my_order', { ...bid, key });
  if (kind < 0.65) return createRequest('my_order', { ...bid, key, start });
  if (kind < 0.85)
    return createRequest('my_order_cancel', { id: pick(orders.slice(-4))?.id ?? '' });
  if (kind < 0.87) return createRequest('my_send', { kind: 'transfer', body, key });
  if (kind < 0.95) return createRequest('my_wish', { ...bid, start });
  const order = { ...bid, market: 'spot', period: String(Number(start) / periodMs), type: '' };
  return createRequest('my_send', { kind: 'order', body: order });
}

async function run(t: TestContext, mechanism: Mechanism, seed: number) {
  let count = 0;
  const draw = (): number => chance(seed, mechanism, count++);
  const periodMs = DEFAULT_PERIOD_MS[mechanism];
  const [firstMs, lastMs] = [
    DAY_MS - ACTIVE_PERIODS * periodMs,
    DAY_MS + ACTIVE_PERIODS * periodMs,
  ];
  const village = createVillage(mechanism, firstMs);
  const { test: chain } = village.view;
  const readMoney = (name: string): bigint =>
    chain.balance(person(name)).available + chain.balance(person(name)).locked;
  // Dee gets the transfers, and like any bystander a share of the neighbours' penalties.
  const readTransferred = (): bigint =>
    village.view
      .world()
      .entries(SETTLEMENTS)
      .filter(({ key }) => equalBytes(key.account, chain.id(person('dee'))))
      .reduce((money, { value }) => money - value.penaltyShare, readMoney('dee'));
  const home = new ProgramHome(t, village, 'ann');
  await village.step(firstMs + 1000);
  const { id } = await home.addProgram('bot', LIMIT);
  const orders: MyOrder[] = [];
  /** The days on which each period was ordered. */
  const days = new Map<string, Set<number>>();
  const committed = [0n, 0n];
  const seen = { refusals: 0, tradedWh: 0n };
  const before = readMoney('ann');
  while (village.nowMs < lastMs + 6 * periodMs) {
    const day = Math.floor(village.nowMs / DAY_MS);
    const createBatch = (): object[] =>
      Array.from({ length: 1 + Math.floor(draw() * 2) }, () => drawRequest(village, orders, draw));
    const isActive = village.nowMs < lastMs && draw() < 0.4;
    const batches = isActive ? [createBatch(), createBatch()] : [];
    const received = readTransferred();
    const replies = (await Promise.all(batches.map((one) => home.post(one, id)))) as Reply[][];
    for (const { result, error } of replies.flat()) {
      if (error?.data?.code === 'SPENDING_LIMIT') seen.refusals++;
      const { order } = (result ?? {}) as { order?: MyOrder };
      if (order === undefined || orders.some((one) => one.id === order.id)) continue;
      orders.push(order);
      days.set(order.start, (days.get(order.start) ?? new Set()).add(day));
    }
    if (draw() < 0.05) home.restart();
    await village.step(village.nowMs + STEP_MS);
    await home.turn();
    committed[day] = (committed[day] ?? 0n) + readTransferred() - received;
  }
  let onBothDays = 0n;
  for (const { key, value } of village.view.world().entries(POSITIONS)) {
    if (!equalBytes(key.account, village.walletOf('ann').id) || value.tradedWh === 0n) continue;
    seen.tradedWh += value.tradedWh;
    const [day, second] = days.get(String(key.period * BigInt(periodMs))) ?? [];
    assert.ok(day !== undefined, 'only my_order trades');
    if (second === undefined) committed[day] = (committed[day] ?? 0n) + value.tradedWh * RETAIL;
    else onBothDays += value.tradedWh * RETAIL;
  }
  for (const money of committed) assert.ok(money <= LIMIT, `committed by day: ${committed}`);
  assert.ok(committed.reduce((sum, money) => sum + money, onBothDays) <= 2n * LIMIT);
  assert.ok(before - readMoney('ann') <= 2n * LIMIT, `lost ${before - readMoney('ann')}`);
  return { ...seen, total: committed.reduce((sum, money) => sum + money, onBothDays) };
}

for (const mechanism of MARKETS)
  test(`${mechanism}: no sequence of calls exceeds the limit (seed ${SEED})`, async (t) => {
    const { refusals, tradedWh, total } = await run(t, mechanism, SEED);
    t.diagnostic(`${refusals} refusals, ${tradedWh} Wh, ${total} of ${2n * LIMIT} committed`);
    assert.ok(refusals > 0 && tradedWh > 0n, 'the program trades and reaches its limit');
    assert.ok(total > LIMIT, 'a new day has a new limit');
  });

test(`no sequence of calls exceeds the limit (seed ${SECOND_SEED})`, async (t) => {
  await run(t, MARKETS[SECOND_SEED % MARKETS.length] ?? 'call', SECOND_SEED);
});

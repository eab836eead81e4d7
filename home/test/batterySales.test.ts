// A battery that sells to neighbours (decision 0054): its estimate of their demand, its plan, and
// the running home program. With a whole street on a chain: lab/test/batteryStreet.long.test.ts.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import { sumOf } from '../../core/src/amount.js';
import type { MarketConfig } from '../../core/src/markets.js';
import { DAY_MS, HOUR_MS } from '../../core/src/time.js';
import { largestRemainder } from '../../market/src/shares.js';
import type { Battery } from '../../client/src/agent/devices/battery.js';
import { meterWhOf, planDevices } from '../../client/src/agent/devices/plan.js';
import { findSaleObstacle, priceDemand } from '../../client/src/agent/devices/sales.js';
import type { Slot } from '../../client/src/agent/devices/slot.js';
import { DEFAULT_TERMS } from '../../client/src/agent/terms.js';
import type { SentTarget } from '../src/devices/running.js';
import { homePaths } from '../src/folder/paths.js';
import { askRunning } from '../src/serve/door.js';
import { Community } from './community.js';
import { PoolHistory } from '../../client/src/agent/pool.js';
import { MemoryKeep } from '../../client/src/agent/keep.js';

const PERIOD_MS = 900_000;
const MARKET = {
  mechanism: 'metered',
  periodMs: BigInt(PERIOD_MS),
  params: { feedIn: 80n, retail: 300n, price: 190n, netting: false },
} as MarketConfig;

const NOTHING = { soldWh: 0, boughtWh: 0, fedWh: 0, drawnWh: 0, isGuess: false };

/** Returns each period's exports. Each seller gets its own bill, two periods late. */
function runSellers(count: number, findDemandWh: (period: number) => bigint): bigint[][] {
  const sellers = Array.from({ length: count }, () => new PoolHistory(new MemoryKeep()));
  const exports: bigint[][] = [];
  for (let period = 0; period < 80; period++) {
    const settled = exports[period - 2] ?? [];
    const demandWh = findDemandWh(period - 2);
    const sold = sumOf(settled) > demandWh ? largestRemainder(demandWh, settled) : settled;
    for (const [i, soldWh] of sold.entries()) {
      const fedWh = Number((settled[i] ?? 0n) - soldWh);
      sellers[i]?.add((period - 2) * PERIOD_MS, { ...NOTHING, soldWh: Number(soldWh), fedWh });
    }
    const startMs = period * PERIOD_MS;
    const offers = sellers.map((one) =>
      priceDemand(one.estimate('sell', { startMs, periodMs: PERIOD_MS }), MARKET),
    );
    exports.push(offers.map((offer) => offer?.wh ?? 0n));
  }
  return exports;
}

for (const count of [1, 4, 12])
  test(`${count} sellers meet the street's demand together, also after it halves`, () => {
    const findDemandWh = (period: number): bigint => (period < 50 ? 2400n : 1200n);
    const totals = runSellers(count, findDemandWh).map((all) => Number(sumOf(all)));
    for (const period of [35, 65]) {
      const demandWh = Number(findDemandWh(period));
      const settled = totals.slice(period, period + 15);
      // Each seller's search adds a quarter, 100 W and its rounding.
      const mostWh = 1.25 * demandWh + count * 26;
      assert.ok(
        settled.every((wh) => wh > 0.95 * demandWh && wh <= mostWh),
        settled.join(' '),
      );
    }
  });

test('a seller stops where nobody buys, and remembers that on the next day', () => {
  const demand = new PoolHistory(new MemoryKeep());
  const findOffer = (startMs: number) =>
    priceDemand(demand.estimate('sell', { startMs, periodMs: PERIOD_MS }), MARKET);
  assert.deepEqual(findOffer(0), { wh: 25n, price: 168n });
  const unsold = { ...NOTHING, fedWh: 25 };
  demand.add(0, { ...unsold, isGuess: true });
  assert.equal(findOffer(2 * PERIOD_MS), undefined, 'nothing is shared without readings');
  assert.notEqual(findOffer(DAY_MS), undefined, 'a missing reading says nothing of the demand');
  demand.add(0, unsold);
  assert.deepEqual([findOffer(2 * PERIOD_MS), findOffer(DAY_MS)], [undefined, undefined]);
  assert.notEqual(findOffer(DAY_MS / 2), undefined);
});

const BATTERY: Battery = {
  capacityWh: 5000n,
  mostW: 5000n,
  lossPercent: 0n,
  wear: 40n,
  reserveWh: 500n,
  sellsToNeighbours: true,
};

/** Three hours of night, in which the house needs 1 kWh and neighbours 1 kWh an hour, then sun. */
function planNight(change: Partial<Battery>, sunWh: bigint, price = 190n) {
  const slots = [200n, 300n, 500n, -sunWh, -sunWh, 4000n].map(
    (houseWh, i): Slot => ({
      startMs: i * HOUR_MS,
      lengthMs: HOUR_MS,
      houseWh,
      buy: 300n,
      sell: 80n,
      promised: {},
      connection: {},
      sale: { wh: 1000n, price },
    }),
  );
  return planDevices({ slots, battery: { storedWh: 3500n, ...BATTERY, ...change } }).steps.slice(
    0,
    3,
  );
}

test('a battery sells only what the home can spare and the sun replaces, where that pays', () => {
  const steps = planNight({}, 4000n);
  // Of 3,500 Wh, 500 are the reserve; the house's later 800 and 500 Wh count 30 % more.
  assert.deepEqual(steps.map(meterWhOf), [-1000n, -850n, -150n]);
  assert.equal(steps[0]?.battery?.why, 'neighbours');
  assert.deepEqual(steps[0]?.battery?.hold, { leastWh: -1000n, mostWh: -1000n });
  const none = [0n, 0n, 0n];
  assert.deepEqual(planNight({}, 500n).map(meterWhOf), none, 'a dark day');
  assert.deepEqual(planNight({}, 4000n, 115n).map(meterWhOf), none, 'below wear and feed-in');
  assert.deepEqual(planNight({ modes: ['normal', 'hold'] }, 4000n).map(meterWhOf), none);
});

test("the owner's terms and the battery's connection can rule out sales", () => {
  const find = (terms: object, battery: Battery = BATTERY) =>
    findSaleObstacle(battery, MARKET, { ...DEFAULT_TERMS, ...terms });
  assert.deepEqual(
    [find({ sellFrom: 190n }), find({ sellFrom: 191n }), find({ paused: true })],
    [undefined, 'limit', 'paused'],
  );
  assert.equal(find({}, { modes: ['normal'], ...BATTERY }), 'modes');
});

/** Ann's meter exports 800 W while her battery gives 1,200 W. Bob draws 4 kW. */
async function startHomes(t: TestContext, change: object, sellToNeighbours?: boolean) {
  const nodes = { v1: undefined };
  const community = await Community.open({ homes: ['ann', 'bob'], rate: 'step', nodes, change });
  t.after(() => community.close());
  const dir = community.folder('ann', { uses: 0, makes: 0.2 });
  const paths = homePaths(dir);
  const devices = { battery: { capacityKwh: 100, mostKw: 5, sellToNeighbours } };
  const settings = JSON.parse(readFileSync(paths.settings, 'utf8')) as object;
  writeFileSync(paths.settings, JSON.stringify({ devices, ...settings }));
  await community.start(community.folder('bob', { uses: 1, makes: 0 }));
  const program = await community.start(dir);
  const firstMs = Number(community.nowMs);
  const report = async (): Promise<SentTarget | undefined> => {
    const dischargedKwh = (1.2 * (Number(community.nowMs) - firstMs)) / HOUR_MS;
    const body = { percent: 90, chargedKwh: 0, dischargedKwh: dischargedKwh.toFixed(3) };
    const answer = await askRunning(paths, '/devices/battery', body);
    return (answer as { target: SentTarget | null }).target ?? undefined;
  };
  return { community, program, report };
}

test('the home program raises the export while its bills show that all is sold', async (t) => {
  const params = { feedIn: '0.08', retail: '0.30', price: '0.25', readingDeadlineMs: PERIOD_MS };
  const change = { format: 6, markets: [{ id: 'spot', mechanism: 'metered', params }] };
  const { community, program, report } = await startHomes(t, change, true);
  const findRaised = async (): Promise<SentTarget | undefined> => {
    const target = await report();
    return (target?.meterMostW ?? 0) < -800 ? target : undefined;
  };
  const target = await community.advanceUntil('a raised export', findRaised);
  assert.equal(target.reason, 'neighbours');
  assert.equal(target.meterLeastW, target.meterMostW);
  assert.doesNotMatch(program.status.attention.join(), /cannot sell/);
});

test('the home program says when its market shares nothing without a contract', async (t) => {
  const { community, program, report } = await startHomes(t, {}, true);
  const target = await community.advanceUntil('a target', report);
  assert.notEqual(target.reason, 'neighbours');
  assert.match(program.status.attention.join(), /cannot sell to neighbours.*"residualSharing"/);
});

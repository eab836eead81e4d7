// No plan feeds in from a battery while the feed-in price is negative.
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { MINUTE_MS } from '../../core/src/time.js';
import { type Battery, storedOf } from '../src/agent/devices/battery.js';
import { meterWhOf, planDevices, type Step } from '../src/agent/devices/plan.js';
import type { Slot } from '../src/agent/devices/slot.js';

const PRICES = join(import.meta.dirname, '../../../../shared/data/day-ahead-at/2026-04.csv');
const skip = existsSync(PRICES) ? false : 'the folder shared/data is not beside the repository';
const PERIOD_MS = 15 * MINUTE_MS;
const PERIODS_A_DAY = 96;
/** Prices have five decimals; drawing costs 0.12 per kWh more than feeding in brings. */
const FEES = 12_000n;
const BATTERY: Battery = {
  capacityWh: 10_000n,
  mostW: 5000n,
  lossPercent: 10n,
  wear: 0n,
  reserveWh: 1000n,
};

const createSlot = (index: number, sell: bigint, houseWh: bigint): Slot => ({
  startMs: index * PERIOD_MS,
  lengthMs: PERIOD_MS,
  houseWh,
  sell,
  buy: sell + FEES,
  promised: {},
  connection: {},
});

const feedsInAtLoss = (step: Step): boolean =>
  step.slot.sell < 0n && (step.battery?.wh ?? 0n) < 0n && meterWhOf(step) < 0n;

test('a full battery does not feed in at a negative price to make room for a lower one', () => {
  const slots = [createSlot(0, -100n, 200n), createSlot(1, -40_000n, -1250n)];
  const { steps } = planDevices({ slots, battery: { ...BATTERY, storedWh: 10_000n } });
  assert.deepEqual(steps.filter(feedsInAtLoss), []);
  assert.equal(steps[0]?.battery?.wh, -200n, 'it still supplies the house');
});

test('it delivers what neighbours have bought, which has its own price, and no more', () => {
  const sold = { ...createSlot(0, -100n, 200n), promised: { mostWh: -300n } };
  const slots = [sold, createSlot(1, -40_000n, -1250n)];
  const { steps } = planDevices({ slots, battery: { ...BATTERY, storedWh: 10_000n } });
  assert.equal(steps[0]?.battery?.wh, -500n);
});

test('no plan over the prices of April 2026 feeds in at a negative price', { skip }, () => {
  const rows = readFileSync(PRICES, 'utf8').trim().split('\n').slice(1);
  const month = rows.map((row, i) => {
    const sun = Math.max(0, Math.sin((((i % PERIODS_A_DAY) - 26) / 52) * Math.PI));
    const sell = BigInt(Math.round(Number(row.split(',')[1]) * 100));
    return createSlot(i, sell, BigInt(Math.round(120 - 1200 * sun)));
  });
  assert.equal(month.filter(({ sell }) => sell < 0n).length, 343);
  const periodsPerPlan = 24;
  for (const battery of [BATTERY, { ...BATTERY, wear: 4000n }]) {
    let storedWh = battery.reserveWh;
    let exports = 0;
    for (let first = 0; first < month.length; first += periodsPerPlan) {
      const slots = month.slice(first, first + PERIODS_A_DAY);
      const { steps } = planDevices({ slots, battery: { ...battery, storedWh } });
      assert.equal(steps.filter(feedsInAtLoss).length, 0, `the plan from ${rows[first]}`);
      for (const step of steps.slice(0, periodsPerPlan)) {
        storedWh += storedOf(battery, step.battery?.wh ?? 0n);
        if (step.battery?.why === 'dear') exports++;
      }
    }
    assert.ok(exports > 0, 'the battery does export at positive prices');
  }
});

// The plans of a heat pump, an appliance and a generator, and what their reports do to them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DAY_MS, HOUR_MS } from '../../core/src/time.js';
import type { Battery } from '../../client/src/agent/devices/battery.js';
import type { Stay } from '../../client/src/agent/devices/car.js';
import type { DeviceName } from '../../client/src/agent/devices/names.js';
import { meterWhOf, type Planning, planDevices } from '../../client/src/agent/devices/plan.js';
import type { Slot } from '../../client/src/agent/devices/slot.js';
import { utcMinuteAt } from '../../client/src/agent/devices/stay.js';
import { Steward } from '../../client/src/agent/devices/steward.js';
import { MemoryKeep } from '../../client/src/agent/keep.js';
import { parseReport } from '../src/devices/report.js';

/** One slot an hour: what the house needs in Wh, or the fields that differ from the usual ones. */
const createSlots = (...hours: readonly (number | Partial<Slot>)[]): Slot[] =>
  hours.map((hour, i) => ({
    startMs: i * HOUR_MS,
    lengthMs: HOUR_MS,
    buy: 300n,
    sell: 80n,
    houseWh: 0n,
    promised: {},
    connection: {},
    ...(typeof hour === 'number' ? { houseWh: BigInt(hour) } : hour),
  }));
const createStay = (needsWh: bigint, hours: number): Stay => ({
  fromMs: 0,
  toMs: hours * HOUR_MS,
  needsWh,
  mostW: 1000n,
});
const plan = (name: DeviceName, planning: Planning): number[] =>
  planDevices(planning).steps.map((step) => Number(step[name]?.wh));
const BATTERY: Battery = {
  capacityWh: 1000n,
  mostW: 1000n,
  lossPercent: 0n,
  wear: 0n,
  reserveWh: 0n,
};
const generator = { mostW: 1000n, cost: 180n };

test('a heat pump takes the peak of the surplus, and otherwise waits', () => {
  const heatPump = createStay(1500n, 4);
  assert.deepEqual(
    plan('heatPump', { slots: createSlots(-900, -4000, -900, 200), heatPump }),
    [0, 1000, 500, 0],
  );
  assert.deepEqual(
    plan('heatPump', { slots: createSlots(0, 0, 0, 0, 0), heatPump }),
    [0, 0, 500, 1000, 0],
  );
});

test('an appliance runs in one go, goes on once it has begun, and starts at once when late', () => {
  const slots = createSlots(-1000, 0, -800, -800, 0);
  const appliance = createStay(2000n, 5);
  assert.deepEqual(plan('appliance', { slots, appliance }), [0, 0, 1000, 1000, 0]);
  const running = { ...appliance, isRunning: true };
  assert.deepEqual(plan('appliance', { slots, appliance: running }), [1000, 1000, 0, 0, 0]);
  assert.deepEqual(
    plan('appliance', { slots, appliance: createStay(2000n, 1) }),
    [1000, 0, 0, 0, 0],
  );
});

test('a generator runs where it is cheapest, for a sale, and to spare the fuse', () => {
  const slots = createSlots(
    400,
    1500,
    -200,
    { houseWh: 400n, buy: 150n },
    { houseWh: 400n, promised: { mostWh: -300n } },
    { houseWh: 400n, promised: { leastWh: 300n } },
    { houseWh: 400n, buy: 150n, connection: { mostWh: 100n } },
    { houseWh: 400n, sell: 200n },
  );
  assert.deepEqual(
    plan('generator', { slots, generator }),
    [-400, -1000, 0, 0, -700, -100, -300, -1000],
  );
});

test('stored sun comes before fuel, and is kept for what the generator cannot supply', () => {
  const slots = createSlots(-1000, 800, 1700);
  const planning = { slots, generator, battery: { ...BATTERY, storedWh: 0n } };
  const { steps } = planDevices(planning);
  assert.deepEqual(steps.map(meterWhOf), [0n, 0n, 0n]);
  assert.deepEqual(plan('battery', planning), [1000, -300, -700]);
});

test('a battery fills from the peak of the surplus, not from its first hours', () => {
  const planning = {
    slots: createSlots(-500, -500, -4000, 1000),
    battery: { ...BATTERY, storedWh: 0n },
  };
  assert.deepEqual(plan('battery', planning), [0, 0, 1000, -1000]);
});

test('the need of a heat pump falls with what it uses, and begins anew each day', () => {
  const heatPump = { fromMinute: 0, toMinute: 0, needsWh: 6000n, mostW: 2000n };
  const steward = new Steward({ heatPump, keep: new MemoryKeep(), minuteAt: utcMinuteAt });
  const report = (atMs: number, usedKwh: number): bigint | undefined => {
    steward.hear('heatPump', { atMs, ...parseReport('heatPump', JSON.stringify({ usedKwh }), 0n) });
    return steward.devices[0]?.heard.last?.needsWh;
  };
  const needs = [-2, -1, 0, 1].map((hour, i) => report(DAY_MS + hour * HOUR_MS, 50 + i));
  assert.deepEqual(needs, [6000n, 5000n, 6000n, 5000n]);
  assert.throws(() => parseReport('heatPump', '{}', 0n), /report of the heat pump looks like/);
});

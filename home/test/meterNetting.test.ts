// Netted phases across restarts, outages, wrong values and a change of meter.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { HOUR_MS } from '../../core/src/time.js';
import { MemoryKeep } from '../../client/src/agent/keep.js';
import { openOverlapStore } from '../src/meters/counterState.js';
import type { CountedRegisters, MeterShows } from '../src/meters/meter.js';
import { createNetting } from '../src/meters/netting.js';

const toValue = (importWh: number, exportWh: number, hours = 0): MeterShows => ({
  atMs: hours * HOUR_MS,
  importWh: BigInt(importWh),
  exportWh: BigInt(exportWh),
});

/** Returns a function from the meter's registers to the netted ones; [] if it passes on none. */
function startNetting(findCounted: () => CountedRegisters | undefined, keep = new MemoryKeep()) {
  let netted: number[] = [];
  const take = ({ importWh, exportWh }: MeterShows): void => {
    netted = [importWh, exportWh].map(Number);
  };
  const overlapStore = openOverlapStore(keep, 'meter');
  const net = createNetting({ findCounted, overlapStore, take }, 1);
  return (...shown: Parameters<typeof toValue>): number[] => {
    netted = [];
    net(toValue(...shown));
    return netted;
  };
}

test('energy that passes between phases is neither import nor export', () => {
  const net = startNetting(() => ({}));
  assert.deepEqual(net(1000, 500), [1000, 500]);
  assert.deepEqual(net(1010, 540), [1000, 530]);
  assert.deepEqual(net(1050, 550), [1030, 530]);
  assert.deepEqual(net(1052, 551), [1031, 530]);
  const own = toValue(1030, 520);
  assert.deepEqual(startNetting(() => ({ own }))(1060, 545), [1035, 520], 'a restart');
  const boundLater = { own, chain: toValue(1050, 540) };
  assert.deepEqual(startNetting(() => boundLater)(1060, 545), [1055, 540]);
});

test('a wrong value leaves no trace, and a new meter is netted too', () => {
  let own = toValue(700, 200);
  const net = startNetting(() => ({ own }));
  assert.deepEqual(net(1000, 500), [700, 200]);
  assert.deepEqual(net(1100, 500), [800, 200]);
  assert.deepEqual(net(1030, 500), [730, 200]);
  assert.deepEqual(net(0, 500), [0, 500]);
  assert.throws(() => net(900, 500), /less than before/);
  assert.deepEqual(net(1033, 501), [732, 200]);
  assert.deepEqual(net(5, 5), [5, 5]);
  own = toValue(5, 5);
  assert.deepEqual(net(9, 6), [8, 5]);
});

test('phases in balance count nothing, although the registers step at different moments', () => {
  for (const stepWh of [1, 10]) {
    const net = startNetting(() => ({}));
    const show = (wh: number): number => Math.floor(wh / stepWh) * stepWh;
    const day = Array.from({ length: 4320 }, (_, i) =>
      net(show(5.3 * i), show(5.3 * i + stepWh / 2), i / 180),
    );
    assert.deepEqual(day.at(-1), [0, 0]);
  }
});

test("across an outage, the night's import does not cancel the day's export", () => {
  const keep = new MemoryKeep();
  const own = toValue(700, 200);
  const running = startNetting(() => ({ own }), keep);
  assert.deepEqual(running(1000, 500), [700, 200]);
  assert.deepEqual(startNetting(() => ({ own }), keep)(9000, 9500, 24), [8700, 9200], 'restarted');
  assert.deepEqual(running(9000, 9500, 24), [8700, 9200], 'a pulled cable');
  assert.deepEqual(running(9100, 9700, 24.1), [8700, 9300]);
});

test('a folder that is new or restored from a backup continues from the chain', () => {
  let counted: CountedRegisters | undefined;
  const keep = new MemoryKeep();
  const net = startNetting(() => counted, keep);
  assert.deepEqual(net(1000, 500), []);
  counted = { chain: toValue(700, 200) };
  assert.deepEqual(net(1000, 500), [700, 200]);
  counted = { own: toValue(700, 200), chain: toValue(5000, 4000) };
  assert.deepEqual(startNetting(() => counted, keep)(9000, 8000, 900), [5000, 4000]);
});

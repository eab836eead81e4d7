// The days of a home outlive its single periods, and their energy balances.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DAY_MS } from '../../core/src/time.js';
import { MemoryKeep } from '../src/agent/keep.js';
import { DayBook, sumDay } from '../src/my/dayBook.js';
import type { MyPeriod } from '../src/my/my.js';
import { computeShares } from '../src/my/shares.js';

const FIRST_MS = Date.parse('2026-01-01');

const createPeriod = (startMs: number, importWh: number): MyPeriod => ({
  start: String(startMs),
  state: 'settled',
  importWh: String(importWh),
  exportWh: '0',
  soldWh: '0',
  boughtWh: '100',
  money: '-5',
  gridOnly: '-7',
});

test('a day is corrected while it is open, and stays when its periods are gone', async () => {
  const keep = new MemoryKeep();
  let periods = [createPeriod(FIRST_MS, 400)];
  const open = (timeZone = 'UTC') =>
    new DayBook({
      keep,
      timeZone,
      listPeriods: async (fromMs, toMs) =>
        periods.filter(({ start }) => Number(start) >= fromMs && Number(start) < toMs),
    });
  await open().record(FIRST_MS + 2 * DAY_MS);
  periods = [createPeriod(FIRST_MS, 300)];
  await open().record(FIRST_MS + 3 * DAY_MS);
  await open('Europe/Berlin').record(FIRST_MS + 4 * DAY_MS);
  periods = [];
  const laterMs = FIRST_MS + 400 * DAY_MS;
  await open().record(laterMs);
  const days = await open().list(0, laterMs, laterMs);
  assert.deepEqual(
    days.map(({ start, usedWh, saved }) => [start, usedWh.neighbours, usedWh.grid, saved]),
    [[String(FIRST_MS), '100', '200', '2']],
  );
});

test('energy that charges the battery from the grid is not used twice', () => {
  const none = { imported: 0, exported: 0, roof: 0, battery: 0, sold: 0, bought: 0 };
  const night = computeShares({ ...none, imported: 1200, battery: -1000 });
  assert.deepEqual([night.used.grid, night.given.battery], [200, 1000]);
  const noon = computeShares({ ...none, roof: 3000, battery: -1000, exported: 1500, sold: 400 });
  assert.deepEqual(noon, {
    used: { roof: 500, battery: 0, neighbours: 0, grid: 0 },
    given: { battery: 1000, neighbours: 400, grid: 1100 },
    stored: { neighbours: 0, grid: 0 },
  });
});

test('the day on which a home began is incomplete', () => {
  const hasGaps = (afterMs: number) =>
    sumDay(FIRST_MS, [createPeriod(FIRST_MS + afterMs, 400)])?.hasGaps;
  assert.deepEqual([hasGaps(0), hasGaps(DAY_MS / 2)], [false, true]);
});

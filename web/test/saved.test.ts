// What a home saved today and in its month: two questions, asked at different times, and one sum.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MyPeriod } from '../../client/src/my/my.js';
import { savedIn, savedInMonth } from '../src/views/today/saved.js';

const DAY_MS = 86_400_000;
const of = (startMs: number, money: string | null, gridOnly: string | null): MyPeriod => ({
  ...{ start: String(startMs), state: 'settled', importWh: '0', exportWh: '0' },
  ...{ soldWh: '0', boughtWh: '0', money, gridOnly },
});

test('what is not settled says nothing, and is not the same as nothing saved', () => {
  assert.equal(savedIn([]), undefined);
  assert.equal(savedIn([of(0, null, null)]), undefined);
  assert.equal(savedIn([of(0, '-50', '-50'), of(1, null, null)]), 0n);
  assert.equal(savedIn([of(0, '-50', '-80'), of(1, '20', '30')]), 20n);
});

test('the month has all of today, however long ago its days were asked for', () => {
  const todayMs = 3 * DAY_MS;
  const today = [of(todayMs, '-10', '-30')];
  const first = { days: [], today, todayMs };
  assert.equal(savedInMonth(first), savedIn(today), 'in its first day a home has saved as much');
  const yesterday = of(todayMs - DAY_MS, '5', '0');
  const staleToday = of(todayMs, '-1', '-2');
  assert.equal(savedInMonth({ ...first, days: [yesterday, staleToday] }), 25n, 'today counts once');
  assert.equal(savedInMonth({ days: [yesterday], today: [], todayMs }), 5n);
});

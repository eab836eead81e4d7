// The arithmetic behind the energy chart and the hint about spare power.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { present } from '../../core/src/assert.js';
import { DAY_MS, HOUR_MS } from '../../core/src/time.js';
import { sumDay } from '../../client/src/my/dayBook.js';
import type { MyDay, MyPeriod } from '../../client/src/my/my.js';
import { compareUse, computeTotals, createBars, listTicks } from '../src/kit/energyBars.js';
import { findNextSpan, findPreviousSpan, findSpan, listEdges } from '../src/kit/spans.js';
import { computeFigures, convertDays } from '../src/views/today/figures.js';
import { findUsualHours, listSpareHours, type Totals } from '../src/views/today/spareHours.js';

const BERLIN = 'Europe/Berlin';
const QUARTER_MS = HOUR_MS / 4;

test('spans follow the calendar, also when the clocks change', () => {
  const atMs = Date.parse('2026-03-29T12:00Z');
  const expected = {
    day: ['2026-03-28T23:00Z', '2026-03-29T22:00Z', 92],
    week: ['2026-03-22T23:00Z', '2026-03-29T22:00Z', 7],
    month: ['2026-02-28T23:00Z', '2026-03-31T22:00Z', 31],
    year: ['2025-12-31T23:00Z', '2026-12-31T23:00Z', 12],
  } as const;
  for (const kind of ['day', 'week', 'month', 'year'] as const) {
    const [from, to, bars] = expected[kind];
    const span = findSpan(kind, atMs, BERLIN);
    assert.deepEqual([span.fromMs, span.toMs], [Date.parse(from), Date.parse(to)], kind);
    assert.equal(listEdges(span, QUARTER_MS).length - 1, bars, kind);
    assert.deepEqual(findNextSpan(findPreviousSpan(span)), span, kind);
  }
});

test('a forecast is in no total, and a bar with a gap is incomplete', () => {
  const span = findSpan('week', Date.parse('2026-06-01T12:00Z'), 'UTC');
  const at = (hours: number, state?: 'planned' | 'missing') => ({
    startMs: span.fromMs + hours * HOUR_MS,
    state,
    used: { grid: state === 'missing' ? 0 : 100 },
    given: {},
  });
  const buckets = [at(0), at(1, 'missing'), at(24, 'missing'), at(48), at(49, 'planned')];
  const bars = createBars([...buckets, at(72, 'planned')], span, QUARTER_MS);
  const states = bars.map(({ state }) => state);
  assert.deepEqual(states, ['estimated', 'missing', undefined, 'planned']);
  assert.equal(computeTotals(bars).used.grid, 200);
});

test('half a week is compared with the same half of the week before', () => {
  const span = findSpan('week', Date.parse('2026-06-01T12:00Z'), 'UTC');
  const draw = (of: typeof span, whs: readonly number[]) =>
    createBars(
      whs.map((grid, day) => ({ startMs: of.fromMs + day * DAY_MS, used: { grid }, given: {} })),
      of,
      QUARTER_MS,
    );
  const before = draw(findPreviousSpan(span), [100, 100, 100, 100, 100, 100, 100]);
  assert.equal(compareUse(draw(span, [150, 150, 10]), before, span.fromMs + 2.5 * DAY_MS), 0.5);
});

test('a day without readings is a gap, and the month of joining is incomplete', () => {
  const nowMs = Date.parse('2026-06-05T12:00Z');
  const wh = { roof: '0', battery: '0', neighbours: '0', grid: '100' };
  const days = ['2026-05-31', '2026-06-01', '2026-06-02', '2026-06-04'].map((day) => ({
    start: String(Date.parse(day)),
    hasGaps: false,
    madeWh: null,
    saved: null,
    usedWh: wh,
    givenWh: wh,
    storedWh: wh,
  }));
  const listStates = (kind: 'week' | 'year', known: typeof days) => {
    const span = findSpan(kind, nowMs, 'UTC');
    return createBars(convertDays(known, span, nowMs), span, QUARTER_MS).map(({ state }) => state);
  };
  assert.deepEqual(listStates('week', days.slice(1)), [undefined, undefined, 'missing', undefined]);
  assert.deepEqual(listStates('year', days), ['estimated', 'estimated']);
});

test('a scale has round values and includes zero', () => {
  assert.deepEqual(listTicks(-1300, 420), [-1500, -1000, -500, 0, 500]);
});

function addUp(hours: readonly (readonly number[])[], hasExports = true): Totals {
  const sum = (end: number, column: number): string =>
    String(hours.slice(0, end).reduce((total, hour) => total + (hour[column] ?? 0), 0));
  return Array.from({ length: hours.length + 1 }, (_, end) => ({
    importWh: sum(end, 0),
    exportWh: hasExports ? sum(end, 1) : null,
    soldWh: sum(end, 2),
    boughtWh: sum(end, 2),
    saved: '0',
  }));
}

test('power is spare when neighbours give it to the grid, not when the reader does', () => {
  // Import, export and shared energy of each hour.
  const hours = [
    [900, 0, 0],
    [900, 3000, 900],
    [900, 3000, 900],
    [0, 0, 0],
  ];
  const ownWh = [0, 0, 2000];
  assert.deepEqual(listSpareHours(addUp(hours), ownWh), [false, true, false, undefined]);
  assert.deepEqual(listSpareHours(addUp(hours, false), ownWh), [false, true, false, undefined]);
});

test('the hint names the longest run of hours that most days had', () => {
  const parse = (day: string) => [...day].map((hour) => (hour === '?' ? undefined : hour === '#'));
  const days = ['#.###.', '#.####', '?..##.'].map(parse);
  assert.deepEqual(findUsualHours(days), { from: 2, to: 5 });
  assert.equal(findUsualHours(['....', '????'].map(parse)), undefined);
});

/** A day whose periods are settled, with the given Wh. */
function createDay(...periods: readonly Partial<MyPeriod>[]): MyDay {
  const none = { importWh: '0', exportWh: '0', soldWh: '0', boughtWh: '0' };
  const rest = { start: '0', state: 'settled', money: '0', gridOnly: '0' } as const;
  const whole = periods.map((period) => ({ ...none, ...rest, ...period }));
  return present(sumDay(0, whole), 'the day has periods');
}

test('imports that pass through the battery are not the home’s own energy', () => {
  const day = createDay(
    { importWh: '800', boughtWh: '300', roofWh: '200', batteryWh: '-1000' },
    { batteryWh: '1000' },
  );
  const { usedWh, receivedWh, selfSufficiency, local } = computeFigures([day]);
  assert.deepEqual([usedWh, receivedWh, selfSufficiency, local], [1000, 300, 0.2, 0.5]);
});

test('self-sufficiency counts only the days on which the roof was measured', () => {
  const days = [createDay({ importWh: '900' }), createDay({ importWh: '100', roofWh: '300' })];
  assert.equal(computeFigures(days).selfSufficiency, 0.75);
});

test("energy that waits for its settlement is not the grid's, and is in no percentage", () => {
  const day = createDay(
    { importWh: '400', boughtWh: '300' },
    { state: 'counted', importWh: '200', boughtWh: '50', money: null, isPending: true },
  );
  const { usedWh, receivedWh, unsettledWh, local } = computeFigures([day]);
  assert.deepEqual([usedWh, receivedWh, unsettledWh, local], [600, 300, 200, 0.75]);
});

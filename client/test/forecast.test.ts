// Forecasts of a home from its own meter alone: what each of the things that they look at is worth
// on a made-up meter. How good they are on measured ones: tools/bench/forecasts.ts.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ownForecast } from '../src/agent/forecast.js';
import type { Counted } from '../src/agent/past.js';

const PERIOD_MS = 900_000;
const PER_DAY = 96;
const FIRST_MS = Date.UTC(2026, 2, 2);

/** `netOf`: by the day and the hour. */
const meter = (periods: number, netOf: (day: number, hour: number) => number): Counted[] =>
  Array.from({ length: periods }, (_, i) => {
    const net = netOf(Math.floor(i / PER_DAY), ((i % PER_DAY) * 24) / PER_DAY);
    const flows = { importWh: Math.max(0, -net), exportWh: Math.max(0, net) };
    return { startMs: FIRST_MS + i * PERIOD_MS, ...flows };
  });

/** A roof of 4 kW and 100 Wh a quarter of an hour that the home uses. */
const sunny = (hour: number): number =>
  Math.max(0, 1000 * Math.sin((Math.PI * (hour - 6)) / 12)) - 100;

/** Of the period that begins `ahead` periods after the newest. */
const guess = (past: readonly Counted[], ahead = 2) => {
  const startMs = (past.at(-1)?.startMs ?? FIRST_MS) + ahead * PERIOD_MS;
  return ownForecast({ startMs, periodMs: PERIOD_MS, past });
};

const near = (value: number | undefined, wanted: number, by: number): void =>
  assert.ok(value !== undefined && Math.abs(value - wanted) <= by, `${value}, not ${wanted}`);

test('a day like all days is expected again, a day ahead too', () => {
  const past = meter(5 * PER_DAY + 48, (_, hour) => sunny(hour));
  near(guess(past)?.likely, sunny(12.25), 60);
  near(guess(past, PER_DAY - 19)?.likely, sunny(7), 60);
});

test('a meter that has counted one period is expected to count the same again', () => {
  assert.deepEqual(guess(meter(1, () => 400)), { low: 400, likely: 400, high: 400 });
});

test('a cloudy morning lasts for a while, and is forgotten by the next day', () => {
  const weather = [1, 0.9, 0.4, 0.5, 1, 0.9, 0.8, 0.9, 0.3];
  const past = meter(8 * PER_DAY + 44, (day, hour) => (weather[day] ?? 1) * (sunny(hour) + 100));
  near(guess(past)?.likely, 0.3 * 966, 150);
  near(guess(past, PER_DAY)?.likely, 0.7 * 940, 270);
});

test('the truth lies between low and high four times in five', () => {
  let seed = 7;
  const random = (): number => {
    seed = (Math.imul(seed, 1_664_525) + 1_013_904_223) >>> 0;
    return seed / 2 ** 32;
  };
  const all = meter(16 * PER_DAY, (_, hour) => sunny(hour) - 300 * random() ** 3);
  let within = 0;
  const tried = 2 * PER_DAY;
  for (let at = all.length - tried; at < all.length; at++) {
    const { low = 0, high = 0 } = guess(all.slice(0, at - 1)) ?? {};
    const { exportWh, importWh } = all[at] as Counted;
    if (low <= exportWh - importWh && exportWh - importWh <= high) within++;
  }
  near(within / tried, 0.8, 0.15);
});

test('a new home expects what flows now, for an hour; an empty history tells nothing', () => {
  assert.equal(guess([]), undefined);
  const past = meter(10, () => -80);
  assert.deepEqual(guess(past), { low: -80, likely: -80, middle: -80, high: -80 });
  assert.equal(guess(past, 5), undefined);
});

test('a time of day that the meter has always missed has a forecast with bounds', () => {
  const past = meter(2 * PER_DAY, (day, hour) => -100 - day - (hour % 3));
  const holes = past.filter((_, i) => i % PER_DAY !== 1);
  assert.ok(Object.values(guess(holes) ?? { none: Number.NaN }).every(Number.isFinite));
});

test('hours that the meter missed are no zeros', () => {
  const past = meter(6 * PER_DAY + 48, (_, hour) => sunny(hour));
  const holes = past.filter((_, i) => i % PER_DAY < 40 || i % PER_DAY > 50 || i > 4 * PER_DAY);
  near(guess(holes)?.likely, sunny(12.25), 60);
  assert.equal(guess(past, 40 * PER_DAY), undefined, 'after weeks nobody can tell');
});

test('a home that has never exported is not expected to, however its load falls', () => {
  const falling = (day: number, hour: number): number =>
    (day === 0 || day === 3) && hour < 0.25 ? -2400 : day === 3 ? -10 : -200 - 2000 * (hour % 1);
  const all = meter(4 * PER_DAY, falling);
  const firstHour = meter(3, (_, hour) => (hour === 0 ? -2400 : -200));
  for (const past of [firstHour, ...all.map((_, i) => all.slice(0, i + 1))]) {
    const { likely = 0, middle = 0 } = guess(past, 1) ?? {};
    assert.ok(likely <= 0 && middle <= 0, `after ${past.length} periods: ${likely}, ${middle}`);
  }
  const rising = meter(3, (_, hour) => -2400 + 4820 * hour);
  assert.ok((guess(rising, 1)?.likely ?? 0) > 1000, 'after its first export it may offer more');
});

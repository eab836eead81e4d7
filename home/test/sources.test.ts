// The weather and price sources against mocks, and what the weather is worth to a forecast.
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { type ClockOrigin, DAY_MS, HOUR_MS } from '../../core/src/time.js';
import { until } from '../../test/support/until.js';
import { chainClock } from '../../client/src/agent/clock.js';
import { ownForecast } from '../../client/src/agent/forecast.js';
import type { Counted } from '../../client/src/agent/past.js';
import { findMean, type Series } from '../../client/src/agent/series.js';
import { readSettings, writeSettings } from '../src/folder/settings.js';
import { createHomeSources } from '../src/sources/home.js';
import { describePrices } from '../src/sources/presets.js';
import { type Layout, MAX_SOURCE_VALUES, readSeries } from '../src/sources/read.js';
import { sourcesForm } from '../src/sources/settings.js';
import { REFRESH_MS, RETRY_MS, Sources } from '../src/sources/sources.js';
import { Community } from './community.js';
import { startSourceServer, type World } from './sourceServer.js';

const QUARTER_MS = HOUR_MS / 4;
/** Europe's clocks go forward in the night that follows. */
const TODAY_MS = Date.UTC(2026, 2, 28);
const NOW_MS = TODAY_MS + 20 * HOUR_MS;
const PLACE = { preset: 'open-meteo', latitude: 48.20849, longitude: 16.37208 };

async function open(t: TestContext, world: Partial<World>, weather: object = {}) {
  const server = await startSourceServer({ now: () => NOW_MS, ...world });
  const dir = mkdtempSync(join(tmpdir(), 'busbar-sources-'));
  t.after(() => {
    server.close();
    rmSync(dir, { recursive: true });
  });
  const settings = sourcesForm.parse({
    weather: world.findSun && { ...PLACE, url: `${server.url}/v1/forecast`, ...weather },
    prices: world.findPrice && { preset: 'awattar-at', url: `${server.url}/v1/marketdata` },
  });
  const told: string[] = [];
  const sources = new Sources({ settings, dir, tell: (_, text) => told.push(text) });
  return { server, sources, told, dir };
}

const findHour = (series: Series | undefined, startMs: number): number | undefined =>
  findMean(series ?? [], startMs, startMs + HOUR_MS);

test('Open-Meteo learns a rounded place, and gives means of the preceding hour', async (t) => {
  const findSun = (ms: number) => (ms === TODAY_MS ? null : (ms % DAY_MS) / HOUR_MS);
  const { server, sources } = await open(t, { findSun });
  await sources.refresh(NOW_MS);
  assert.match(server.requests[0]?.search ?? '', /^\?latitude=48\.2&longitude=16\.4&/);
  const { irradiance, prices } = sources.outside;
  assert.equal(findHour(irradiance, TODAY_MS + DAY_MS + 11 * HOUR_MS), 11);
  assert.equal(findHour(irradiance, TODAY_MS + 3 * DAY_MS - HOUR_MS), 23);
  assert.deepEqual([findHour(irradiance, TODAY_MS), prices], [undefined, undefined]);
});

test('aWATTar gives prices per kWh, negative ones too, as far as they are auctioned', async (t) => {
  const lastMs = NOW_MS + 25 * HOUR_MS;
  const findPrice = (ms: number) => (ms > lastMs ? undefined : ms === lastMs ? -500 : 125);
  const { sources } = await open(t, { findPrice });
  await sources.refresh(NOW_MS);
  const { index, series } = sources.outside.prices ?? {};
  const prices = [NOW_MS - DAY_MS, lastMs, lastMs + HOUR_MS].map((ms) => findHour(series, ms));
  assert.deepEqual([index, prices], ['day-ahead', [0.125, -0.5, undefined]]);
});

test('real days on which the clocks change have all their quarter hours', (t) => {
  const folder = new URL('../../../../shared/data/day-ahead-at/', import.meta.url);
  if (!existsSync(folder)) return t.skip('../shared/data/day-ahead-at is missing');
  const layout = describePrices({ preset: 'awattar-at', index: '' });
  for (const [day, hours, sum] of [
    ['2025-10-26', 25, '7711.63'],
    ['2026-03-29', 23, '7621.57'],
  ] as const) {
    const json: unknown = JSON.parse(readFileSync(new URL(`${day}.json`, folder), 'utf8'));
    const series = readSeries(json, layout);
    const startMs = series[0]?.startMs ?? 0;
    const mean = findMean(series, startMs, startMs + hours * HOUR_MS) ?? 0;
    assert.equal((mean * 4 * hours * 1000).toFixed(2), sum);
  }
});

test('a source is requested hourly; a failure is named once and keeps the values', async (t) => {
  const { server, sources, told, dir } = await open(t, { findSun: () => 7 }, { keyFile: 'key' });
  writeFileSync(join(dir, 'key'), 'secret&\n');
  await Promise.all([sources.refresh(NOW_MS), sources.refresh(NOW_MS + REFRESH_MS - 1)]);
  assert.deepEqual(
    server.requests.map(({ searchParams }) => searchParams.get('apikey')),
    ['secret&'],
  );
  let nowMs = NOW_MS + REFRESH_MS;
  for (const [status, body, why] of [
    [429, '{"error":true}', /status 429/],
    [200, '<html>', /JSON/],
    [200, `"${'x'.repeat(2 << 20)}"`, /too large/],
    [200, '{"hourly":{"time":[0,3600],"shortwave_radiation":[1,1]}}', /coming hours/],
  ] as const) {
    server.override = { status, body };
    await sources.refresh(nowMs);
    nowMs += RETRY_MS;
    assert.match(sources.attention.join(), why);
    assert.doesNotMatch(sources.attention.join(), /secret/);
    assert.equal(findHour(sources.outside.irradiance, NOW_MS), 7);
  }
  server.override = undefined;
  await sources.refresh(nowMs);
  assert.deepEqual([sources.attention, told.length], [[], 2]);
  assert.match(told.join('\n'), /^the source of weather failed \(http:..127.*\n.*works again$/);
});

test('a generic source without a past keeps what it gave, in the chain’s time', async (t) => {
  const { server, dir } = await open(t, {});
  const weather = { url: server.url, list: '', time: 'at', value: 'sun.ghi', timeIs: 'start' };
  const clock = chainClock({
    wallStartMs: BigInt(NOW_MS),
    chainStartMs: 0n,
    rate: 1,
  } as ClockOrigin);
  const settings = sourcesForm.parse({ weather });
  const sources = createHomeSources({ settings, dir, clock, events: { tell: () => undefined } });
  for (const [i, hours] of [
    ['21', '22'],
    ['22', '23'],
  ].entries()) {
    const rows = hours.map((hour) => ({ at: `2026-03-28T${hour}:00+01:00`, sun: { ghi: `${i}` } }));
    server.override = { status: 200, body: JSON.stringify(rows) };
    await sources.refresh(NOW_MS + i * HOUR_MS);
  }
  const values = [0, 1, 2].map((i) => findHour(sources.outside.irradiance, i * HOUR_MS));
  assert.deepEqual(values, [0, 1, 1]);
});

test('a running home names a failing source in its status and its log', async (t) => {
  const { server } = await open(t, {});
  server.override = { status: 500, body: '' };
  const community = await Community.open({ homes: ['ann'], rate: 1, nodes: { v1: undefined } });
  t.after(() => community.close());
  const dir = community.folder('ann', { uses: 0.1, makes: 0 });
  const prices = { preset: 'awattar-de', url: server.url } as const;
  writeSettings(dir, { ...readSettings(dir), sources: { prices } });
  const log: string[] = [];
  const home = await community.start(dir, log);
  const isFailure = (line: string): boolean => /source of prices failed .*status 500/.test(line);
  await until('the failure', () => home.status.attention.find(isFailure), 120_000);
  assert.ok(log.some(isFailure));
});

test('what could be misread is refused, and a missing entry stays a gap', () => {
  const limits = { unit: 'W/m²', factor: 1, lowest: 0, highest: 1600 };
  const layout: Layout = { time: 't', value: 'v', timeIs: 'start', ...limits };
  for (const [json, why] of [
    [{ t: ['2026-03-29T02:00'], v: [1] }, /time with an offset/],
    [{ t: [0, 3600], v: [1] }, /differ in length/],
    [{ t: [0, 0], v: [1, 2] }, /same time twice/],
    [{ t: [0], v: [''] }, /no value in W/],
    [{ t: [0], v: [3_600_000] }, /no value in W/],
    [{ t: [0] }, /no list at "v"/],
    [{ t: new Array(MAX_SOURCE_VALUES + 1).fill(0), v: [] }, /more than/],
  ] as const)
    assert.throws(() => readSeries(json, layout), { code: 'FILE_FORMAT', message: why });
  const series = readSeries({ t: [0, 3600, 10_800, 14_400], v: [1, 2, 4, 5] }, layout);
  const values = [1, 2, 3].map((hour) => findHour(series, hour * HOUR_MS));
  assert.deepEqual(values, [2, undefined, 4]);
  const { error } = sourcesForm.safeParse({ prices: { url: 'http://a', time: 't', value: 'v' } });
  assert.deepEqual(
    error?.issues.map(({ path }) => path.join('.')),
    ['prices.timeIs', 'prices.unit'],
  );
});

/** The part of the clear sky's irradiance, by the day; tomorrow is overcast. */
const CLEARNESS = [0.15, 1, 0.9, 0.3, 1, 0.6, 0.95, 0.2, 0.8, 1, 0.5];

function computeSun(ms: number): number {
  const day = Math.floor((TODAY_MS + 2 * DAY_MS - 1 - ms) / DAY_MS);
  const height = Math.sin((Math.PI * ((ms % DAY_MS) / HOUR_MS - 6)) / 12);
  return 800 * Math.max(0, height) * (CLEARNESS.at(day % CLEARNESS.length) ?? 0);
}

function createPast(computeNetWh: (startMs: number) => number): Counted[] {
  return Array.from({ length: 14 * 96 }, (_, i) => {
    const startMs = NOW_MS - 14 * DAY_MS + i * QUARTER_MS;
    const wh = computeNetWh(startMs);
    return { startMs, importWh: Math.max(0, -wh), exportWh: Math.max(0, wh) };
  });
}

test("with the weather a roof's forecast foresees an overcast day", async (t) => {
  const { sources } = await open(t, { findSun: (ms) => computeSun(ms + HOUR_MS / 2) });
  await sources.refresh(NOW_MS);
  const withWeather = sources.addWeather(ownForecast);
  const computeNetWh = (ms: number): number => 1.25 * computeSun(ms + QUARTER_MS / 2) - 100;
  const past = createPast(computeNetWh);
  for (const hour of [8, 12, 16]) {
    const query = { startMs: TODAY_MS + DAY_MS + hour * HOUR_MS, periodMs: QUARTER_MS, past };
    const [blind = 0, sighted = 0] = [ownForecast, withWeather].map((forecast) =>
      Math.abs((forecast(query)?.likely ?? Number.NaN) - computeNetWh(query.startMs)),
    );
    assert.ok(blind > 150 && sighted < 20, `at ${hour}: off by ${blind} and ${sighted} Wh`);
  }
  const noon = { startMs: TODAY_MS + DAY_MS + 12 * HOUR_MS, periodMs: QUARTER_MS };
  // Without a roof, with too few days, or beyond the weather's end, the meter alone counts.
  for (const query of [
    { ...noon, past: createPast(() => -100) },
    { ...noon, past: past.slice(-2 * 96) },
    { ...noon, startMs: noon.startMs + 5 * DAY_MS, past },
  ])
    assert.deepEqual(withWeather(query), ownForecast(query));
});

// `busbar data share`, from files to its results.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import type { IntervalFile, IntervalSeries } from '../../formats/src/intervals/series.js';
import { allocateCommunity, compareKeys, readCommunity } from '../src/data/share.js';
import { formatShares, plotComparison } from '../src/data/shareReport.js';
import { createPointGrid } from '../src/data/sharingPoints.js';

const NOON = [join('examples', 'sharing', 'noon.csv')];
const folder = mkdtempSync(join(tmpdir(), 'busbar-share-'));
test.after(() => rmSync(folder, { recursive: true }));
function save(text: string): string {
  writeFileSync(join(folder, 'table.csv'), text);
  return join(folder, 'table.csv');
}
const ignore = (): void => {};

test('own-netting gives the DSO’s figures, as decimal strings', () => {
  const rows = ['roof,consumption,0.4', 'roof,generation,0.6', 'flat,consumption,0.4'];
  const file = save(`ts,point,direction,kwh${['', ...rows].join('\n2026-04-01T12:00Z,')}\n`);
  assert.deepEqual(allocateCommunity(readCommunity([file], {}, ignore), 'dynamic'), {
    shared: '0.6',
    points: [
      { id: 'flat', direction: 'consumption', measured: '0.4', shared: '0.3' },
      { id: 'roof', direction: 'consumption', measured: '0.4', shared: '0.3' },
      { id: 'roof', direction: 'generation', measured: '0.6', shared: '0.6' },
    ],
  });
});

test('no static shares on a grid of 2 % beat the suggested ones, which read back', () => {
  const community = readCommunity(NOON, {}, ignore);
  const comparison = compareKeys(community);
  const best = comparison.keys.find((result) => result.shares === 'suggested')?.shared;
  for (let a = 0n; a <= 50n; a++)
    for (let b = 0n; a + b <= 50n; b++) {
      const parts = [a, b, 50n - a - b].map((part) => part * 20_000n);
      const fractions = new Map(community.consumers.map((id, i) => [id, parts[i] as bigint]));
      const { shared } = allocateCommunity({ ...community, fractions }, 'static');
      assert.ok(Number(shared) <= Number(best), `${parts} share ${shared}, not ${best}`);
    }
  const again = readCommunity(NOON, { shares: save(formatShares(comparison)) }, ignore);
  assert.equal(allocateCommunity(again, 'static').shared, best);
  assert.match(plotComparison(comparison), /^<svg.*static, suggested shares/s);
});

test('tables of shares and ranks: what is missing is said, and what is wrong is refused', () => {
  const notes: string[] = [];
  const read = (table: string, text: string) =>
    readCommunity(NOON, { [table]: save(text) }, (note) => notes.push(note));
  const percent = read('shares', 'Point;Share\nflat;12,5 %\nhouse;0,5');
  assert.deepEqual([...(percent.fractions?.values() ?? [])], [125_000n, 500_000n]);
  assert.match(notes.join('\n'), /bakery has no share; it gets nothing/);
  const ranked = allocateCommunity(read('ranks', 'point,rank\nflat,1'), 'priority');
  assert.equal(ranked.points[1]?.shared, '1.94');
  assert.throws(() => read('shares', 'point,share\nschool,1'), /:2: .*no consumption point/);
  assert.throws(() => read('shares', 'point,share\nflat,0\nflat,1'), /listed twice/);
  assert.throws(() => read('shares', 'point,share\nflat,0,5'), /more cells/);
  assert.throws(
    () => allocateCommunity(read('shares', 'point,share\nflat,50'), 'static'),
    /5000 %/,
  );
  for (const key of ['static', 'priority', 'as-delivered'] as const)
    assert.throws(() => allocateCommunity(readCommunity(NOON, {}, ignore), key), { code: 'USAGE' });
});

test('an EDA report agrees with the key once its participation factor is given', () => {
  const report = [join('examples', 'sharing', 'formats', 'eda-report.xlsx')];
  const factors = save('point,factor\nAT0099990000000000000000000000002,50%');
  const [without, given] = [{}, { factors }].map((options) =>
    allocateCommunity(readCommunity(report, options, ignore), 'as-delivered'),
  );
  assert.equal(without?.differences?.[0]?.start, '2026-10-25T06:15Z');
  assert.deepEqual(given?.differences, []);
  assert.equal(given?.shared, without?.shared);
});

function createFile(minutes: number, kwh: bigint[], more: Partial<IntervalSeries>): IntervalFile {
  const durationMs = minutes * 60_000;
  const values = kwh.map((microKwh, i) => ({
    startMs: i * durationMs,
    durationMs,
    microKwh,
    quality: 'measured' as const,
  }));
  const series = { point: 'a', direction: 'consumption', quantity: 'metered' } as const;
  const all = [{ ...series, versionMs: undefined, values, ...more }];
  return { name: 'file', format: 'test', bytes: new Uint8Array(), series: all, notes: [] };
}

test('the grid sums, spreads, takes the later version and derives what a producer sold', () => {
  const producer = { point: 'b', direction: 'generation' } as const;
  const files = [
    createFile(5, [1n, 2n, 3n], { versionMs: 2 }),
    createFile(15, [50n, 60n], { versionMs: 1 }),
    createFile(60, [41n], producer),
    createFile(15, [4n, 10n], { ...producer, quantity: 'surplus' }),
  ];
  const notes: string[] = [];
  const { points } = createPointGrid(files, (note) => notes.push(note));
  assert.deepEqual(points[0]?.metered, [6n, 60n, 0n, 0n]);
  assert.deepEqual(points[1]?.metered, [10n, 10n, 10n, 11n]);
  assert.deepEqual(points[1]?.delivered, [6n, 0n, 0n, 0n]);
  assert.match(notes.join('\n'), /spread evenly\na \(consumption\): values are missing in 2 /);
  assert.deepEqual(createPointGrid(files.reverse(), ignore).points, points);
});

test('files agree on their clock and on the spelling of a point', () => {
  const portal = join(folder, 'flat.csv');
  writeFileSync(portal, 'time;load (kWh)\n2026-04-01 12:00;1\n2026-04-01 12:15;1\n');
  const rows = ['roof,generation,0.6', 'FLAT,consumption,1'];
  const files = [
    portal,
    save(`ts,point,direction,kwh${['', ...rows].join('\n2026-04-01T10:00Z,')}`),
  ];
  assert.throws(() => readCommunity(files, {}, ignore), /flat\.csv: .*--timezone/);
  const community = readCommunity(files, { timezone: 'Europe/Vienna' }, ignore);
  const { shared, points } = allocateCommunity(community, 'dynamic');
  assert.deepEqual([shared, ...points.map(({ measured }) => measured)], ['0.6', '2', '0.6']);
});

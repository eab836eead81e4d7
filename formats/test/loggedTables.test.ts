// The exports of Home Assistant and of data loggers, and what a preview shows of a table.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatEnglish } from '../../messages/src/explainedError.js';
import { inspectTable } from '../src/intervals/inspect.js';
import { readIntervalBytes } from '../src/intervals/read.js';
import { sumSeries } from '../src/intervals/totals.js';
import type { DataOptions } from '../src/portal/options.js';
import { createProfile } from '../src/portal/profile.js';

const ZONE = { timezone: 'Europe/Vienna' };
const START_MS = Date.parse('2026-05-13T00:00+02:00');
const HOUR_MS = 3_600_000;

const list = (length: number, write: (i: number) => string): string[] =>
  Array.from({ length }, (_, i) => write(i));
const inspect = (rows: readonly string[], options: DataOptions = {}) =>
  inspectTable('a.csv', Buffer.from(`${rows.join('\n')}\n`), { ...ZONE, ...options });

function read(rows: readonly string[], options: DataOptions = {}) {
  const bytes = Buffer.from(`${rows.join('\n')}\n`);
  const file = readIntervalBytes('a.csv', bytes, { ...ZONE, guesses: true, ...options });
  const all = sumSeries([file]);
  return {
    totals: all.map(({ direction, kWh }) => `${direction} ${kWh}`).join(', '),
    fromMs: all[0]?.fromMs,
    notes: file.notes.map(formatEnglish).join('\n'),
  };
}

const writeState = (state: unknown, hours: number): string =>
  `sensor.import_energy,${state},${new Date(START_MS + hours * HOUR_MS).toISOString()}`;
const HISTORY = ['entity_id,state,last_changed', ...list(25, (i) => writeState(700 + i / 2, i))];

for (const state of ['unavailable', 'unknown'])
  test(`a row whose state is ${state} is left out, wherever it stands`, () => {
    const profiles = [createProfile('ours', inspect(HISTORY).mapping)];
    for (let at = 1; at <= HISTORY.length; at++) {
      const away = [1.9, 1.7, 1.6, 1.3, 1.2].map((back) => writeState(state, at - back + 0.001));
      const rows = HISTORY.toSpliced(at, 0, ...away);
      for (const options of [{}, { profiles }, { registers: true, guesses: undefined }]) {
        const { totals, fromMs, notes } = read(rows, options);
        assert.deepEqual([totals, fromMs], ['consumption 12', START_MS], `line ${at + 1}`);
        assert.match(notes, /without a value .* skipped: 5/);
      }
    }
  });

test('a regular row without a state is a gap, and keeps its place when the clocks go back', () => {
  const cells = ['0:00;1', '1:00;1', '2:00;unavailable', '2:00;3', '3:00;1', '4:00;1'];
  const { curve } = inspect(['time;load kWh', ...cells.map((one) => `2025-10-26 ${one}`)]);
  const { startsMs = [], kWh = [] } = curve?.series[0] ?? {};
  assert.equal(startsMs[kWh.indexOf(3)], Date.parse('2025-10-26T02:00+01:00'));
});

/** A day of quarter hours, each written two seconds late. The roof feeds in from 10:00 to 14:00. */
function writeLog(columns: readonly number[]): string[] {
  const rows = list(97, (i) => {
    const ms = START_MS + (i * HOUR_MS) / 4 + 2000;
    const [weekday, day, month, year, clock] = new Date(ms + 2 * HOUR_MS).toUTCString().split(' ');
    const time = `${weekday?.slice(0, 3)} ${month} ${day} ${clock} ${year}`;
    const [isSunny, sunny] = [i > 40 && i <= 56, Math.min(16, Math.max(0, i - 40))];
    const taken = `${isSunny ? 0 : 800}.0;${90_000 + 200 * (i - sunny)}.0`;
    const given = `${isSunny ? 2000 : 0}.0;${5000 + 500 * sunny}.0`;
    return `${time};${ms / 1000}.5;${taken};${given};12.0;${700 + 3 * i}.0`;
  });
  const codes = ['1.4', '1.8', '2.4', '2.8', '3.4', '3.8'].map((code) => `1-0:${code}.0*255`);
  const names = ['Active power+;Active energy+', 'Active power-;Active energy-'];
  return [
    `Timestamp;UNIX-Timestamp;${codes.join(';')}`,
    `Timestamp;UNIX-Timestamp;${names.join(';')};Reactive power+;Reactive energy+`,
    ';;W;Wh;W;Wh;var;varh',
    ...rows,
  ].map((row) => columns.map((at) => row.split(';')[at]).join(';'));
}

for (const [columns, expected] of [
  [[0, 1, 2, 3], 'consumption 16'],
  [[0, 2, 3], 'consumption 16'],
  [[1, 2, 3], 'consumption 16'],
  [[0, 1, 2, 3, 4, 5], 'consumption 16, generation 8'],
  [[0, 1, 2, 3, 4, 5, 6, 7], 'consumption 16, generation 8'],
] as const)
  test(`a logger's table with three rows of titles is read from the columns ${columns}`, () => {
    const { totals, fromMs } = read(writeLog(columns));
    assert.deepEqual([totals, fromMs], [expected, START_MS]);
  });

test('a note names the columns of amounts that a guess, a mapping or a profile leaves out', () => {
  const rows = [
    'Nr;Idő;Kunde ID;+A kWh;Díj;Megjegyzés;Leer',
    ...list(200, (i) => {
      const time = new Date(START_MS + i * HOUR_MS).toISOString();
      return `${i + 1};${time};4711;1;${i === 199 ? '0,35' : ''};ok;0`;
    }),
  ];
  const { mapping } = inspect(rows);
  for (const options of [{}, { mapping }, { profiles: [createProfile('ours', mapping)] }]) {
    const { totals, notes } = read(rows, options);
    assert.equal(totals, 'consumption 200');
    assert.equal(notes.match(/Díj/g)?.length, 1, notes);
  }
  assert.match(read(rows, { mapping }).notes, /^columns of amounts left out: Díj$/m);
});

test("the preview draws the sunniest day in the file's zone, also when its clocks change", () => {
  const fromMs = Date.parse('2026-03-07T00:00-05:00');
  const noonMs = Date.parse('2026-03-08T12:00-04:00');
  const homes = list(9, (i) => `H${i} load kWh`);
  const rows = [
    `time;${homes.join(';')};H8 pv kWh`,
    ...list(71, (i) => {
      const ms = fromMs + i * HOUR_MS;
      const pv = ms === noonMs ? 5 : Number(i > 8 && i < 12);
      return `${new Date(ms).toISOString()};${homes.map(() => 1).join(';')};${pv}`;
    }),
  ];
  const { curve } = inspect(rows, {
    mapping: { ...inspect(rows).mapping, zone: 'America/New_York' },
  });
  assert.deepEqual([curve?.day, curve?.timeZone], ['2026-03-08', 'America/New_York']);
  const roof = curve?.series.find(({ direction }) => direction === 'generation');
  const at = roof?.kWh.indexOf(5) ?? 0;
  assert.deepEqual([roof?.kWh.length, roof?.startsMs[at], roof?.minutes[at]], [23, noonMs, 720]);
});

// Tables whose titles are not understood: each is read by a guess, with a question.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspectTable } from '../src/intervals/inspect.js';
import { readIntervalBytes } from '../src/intervals/read.js';
import { sumSeries } from '../src/intervals/totals.js';
import { createMappingSchema } from '../src/portal/mapping.js';
import { columnsOption, type DataOptions } from '../src/portal/options.js';
import { createProfile } from '../src/portal/profile.js';

const DAY = '2026-06-15';
const ZONE: DataOptions = { timezone: 'UTC' };

const repeat = (count: number, write: (i: number) => unknown, mark = ';'): string =>
  Array.from({ length: count }, (_, i) => write(i)).join(mark);
const pad = (n: number): string => String(n).padStart(2, '0');
const formatQuarter = (i: number): string => `${pad(Math.floor(i / 4) % 24)}:${pad((i % 4) * 15)}`;
const listHours = (titles: string, write: (hour: number) => string): string =>
  `${titles}\n${repeat(24, write, '\n')}\n`;
const createDay = (titles: string, cells: string): string =>
  listHours(titles, (hour) => `${DAY} ${pad(hour)}:00;${cells}`);

/** The totals and the topics of the doubts. Each series must begin with `DAY`. */
function read(text: string, options: DataOptions = {}): [string, string] {
  const file = readIntervalBytes('a.csv', Buffer.from(text), {
    ...ZONE,
    guesses: true,
    ...options,
  });
  const totals = sumSeries([file]);
  for (const { fromMs } of totals) assert.deepEqual(new Date(fromMs), new Date(DAY));
  return [
    totals.map(({ point, direction, kWh }) => `${point} ${direction} ${kWh}`).join(', '),
    file.reading?.doubts.map(({ topic }) => topic).join() ?? '',
  ];
}

const ROOF = `光伏用户编号;综合倍率;时间;${repeat(96, (i) => `p${i + 1}`)}
pv1;20;2026-6-15 0:00;${repeat(96, (i) => (i < 48 ? -0.01 : 1))}\n`;
const CLOCKS = `日期;用户编号;${repeat(96, (i) => formatQuarter(i + 1))};合计
${DAY};1900000002;${repeat(96, () => 1)};96\n`;
const BOTH = 'a consumption 24, a generation 48';
const LONG = 'Wolumen energii elektrycznej przed bilansowaniem godzinowym, energii';

for (const [what, text, totals, doubts] of [
  ['96 points, a ratio and standby', ROOF, 'pv1 consumption 9.6, pv1 generation 960', 'unit'],
  ['clock titles and a sum', CLOCKS, '1900000002 consumption 96', 'direction,unit'],
  [
    '24 points',
    `日期;计量点;单位;${repeat(24, (i) => `${i + 1}时`)}\n${DAY};M1;kW;${repeat(24, () => 2)}`,
    'M1 consumption 48',
    'direction',
  ],
  [
    'a row for each day and code',
    `Code;Datum;PLZ;${repeat(24, (i) => `${i}:00`)}\n` +
      repeat(2, (i) => `1-1:${i + 1}.29.0*255;${DAY};5000;${repeat(24, () => i + 1)}`, '\n'),
    BOTH,
    'unit',
  ],
  [
    'a column for each day',
    listHours(`Zeit;${DAY};2026-06-16`, (h) => `${h}:00;1;2`),
    'a consumption 72',
    'direction,unit',
  ],
  [
    'sums below the titles',
    createDay('Idő;+A;-A\nMAXIMUM;1.0;2.0\nÖSSZEG;24.0;48.0', '1;2'),
    BOTH,
    'unit',
  ],
  [
    'long titles and last minutes',
    listHours(`Data;${LONG} pobranej;${LONG} oddanej`, (h) => `${DAY} ${h}:59;1;2`),
    BOTH,
    'unit',
  ],
  [
    'tariffs',
    createDay('时间;正向有功峰(kWh);正向有功谷(kWh);反向有功(kWh);电压', '0.4;0.6;2;230'),
    BOTH,
    'column',
  ],
  [
    'readings and a ratio',
    listHours('表号;时间;正向有功示值(kWh);倍率', (h) => `7;${DAY} ${h}:00;${50 + h};30`),
    '7 consumption 690',
    'unit',
  ],
  [
    'a date in three columns',
    listHours('Year;Month;Day;Hour;Usage kWh', (h) => `2026;6;15;${h + 1};1`),
    'a consumption 24',
    'column',
  ],
  [
    'hours without minutes',
    listHours('时间;用电量(度)', (h) => `2026年6月15日${h}时;1`),
    'a consumption 24',
    'column',
  ],
  [
    'spans of hours',
    listHours('Dato;Time;Forbrug kWh', (h) => `${DAY};${pad(h)}-${pad(h + 1)};1`),
    'a consumption 24',
    'column',
  ],
  [
    'quarters counted from 0',
    `Day;Slot;Load kW\n${repeat(96, (i) => `${DAY};${i};1`, '\n')}`,
    'a consumption 24',
    'column',
  ],
  [
    'a drifting clock',
    listHours('time;load kWh', (h) => `${DAY} ${h}:00:0${h % 7};1`),
    'a consumption 24',
    '',
  ],
  [
    'spaces in its dates',
    listHours('time;load kWh', (h) => `15 06 2026 ${pad(h)}:00;1`),
    'a consumption 24',
    'column',
  ],
  [
    'days that end in 12:00AM',
    CLOCKS.replace(DAY, 'Jun 15 2026 12:00AM'),
    '1900000002 consumption 96',
    'direction,unit',
  ],
  ['Japanese titles', createDay('日付;消費電力量 kWh;発電量 kWh', '1;2'), BOTH, 'column'],
  ['a spot price', createDay('Aika;Kulutus kWh;spot snt/kWh', '1;6'), 'a consumption 24', 'column'],
  ['large powers', createDay('Zeit;Leistung', '50000'), 'a consumption 1200', 'unit,direction'],
  ['megawatts', createDay('time;load (MW)', '0.5'), 'MW consumption 12000', 'unit'],
  ['a unit inside a title', createDay('time;Wh load', '500'), 'a consumption 12', 'unit'],
  ['large numbers', createDay('time;load', '50000'), 'a consumption 1200', 'unit'],
  [
    'a running total',
    listHours('time;load kWh', (h) => `${DAY} ${h}:00;${h}`),
    'a consumption 276',
    'unit',
  ],
  ['negative generation', createDay('time;import kWh;export kWh', '1;-2'), BOTH, 'direction'],
  [
    'a code above the header',
    createDay('OBIS;1-1:2.29.0*255;\nKunde;7\nZeit;Status;Wert (kWh)', 'W;1'),
    'a generation 24',
    '',
  ],
  [
    'a code in a sentence',
    createDay('OBIS-Kennzahl: 1-1:2.29.0\nZeit;kWh', '1'),
    'a generation 24',
    '',
  ],
  ['codes as titles', createDay('Zeit;1-1:1.29.0*255 [kWh];1-1:2.29.0*255 [kWh]', '1;2'), BOTH, ''],
  [
    'a version above the header',
    createDay('Version 2.8.0\nZeit;kWh', '1'),
    'a consumption 24',
    'direction',
  ],
] as const)
  test(`a table with ${what} is read alike by import, dialog and saved profile`, () => {
    assert.deepEqual(read(text), [totals, doubts]);
    const mapping = createMappingSchema().parse(
      inspectTable('a.csv', Buffer.from(text), ZONE).mapping,
    );
    assert.deepEqual(read(text, { mapping }), [totals, '']);
    const profiles = [createProfile('ours', mapping)];
    assert.equal(read(text, { profiles, guesses: undefined })[0], totals);
  });

test('options answer the questions about a row for each day', () => {
  assert.deepEqual(read(ROOF, { unit: 'kW' }), ['pv1 consumption 2.4, pv1 generation 240', '']);
  const columns = columnsOption('pv=00:15');
  assert.deepEqual(read(CLOCKS, { unit: 'kW', columns }), ['1900000002 generation 24', '']);
});

test('a caller that shows no doubts gets no guess, and a wrong cell stays a refusal', () => {
  assert.throws(() => read(ROOF, { guesses: undefined }), { code: 'FILE_FORMAT' });
  assert.throws(() => read(`${createDay('time;load kWh', '1')}2026-06-16 00:00;x\n`), /"x"/);
});

test('a title that contradicts the code above it, and a repeated row, are questioned', () => {
  assert.equal(read(createDay('OBIS: 1-1:2.29.0\nZeit;Bezug kWh', '1'))[1], 'direction');
  const text = createDay('time;load kWh', '1');
  assert.deepEqual(read(`${text}${DAY} 23:00;1\n`), ['a consumption 24', 'stamps']);
  assert.throws(() => read(`${text}${DAY} 23:00;2\n`), /twice/);
});

test('naming one column does not settle the others', () => {
  const name = (titles: string, option: string): string[] =>
    read(createDay(titles, '1;2'), { columns: columnsOption(option) });
  assert.deepEqual(name('time;A kWh;Faktor X', 'load=A kWh'), ['a consumption 24', 'column']);
  assert.equal(name('time;Bezug HT kWh;Bezug NT kWh', 'load=Bezug HT kWh')[1], 'column');
  assert.deepEqual(name('时间;峰电量(kWh);谷电量(kWh)', 'load=峰电量(kWh)'), [
    'a consumption 72',
    '',
  ]);
});

test('a guess takes a unit that stands alone above its column, and never replaces it', () => {
  const create = (unit: string, value: number): string =>
    listHours(`;;${unit};\nbis;bis;Wert;Status`, (h) => `${DAY};${pad(h + 1)}:00;${value};W`);
  assert.deepEqual(read(create('W', 500)), ['a consumption 12', 'direction']);
  assert.throws(() => read(create('kW', 2000)), { code: 'FILE_FORMAT' });
});

test('the notes name a missing reading, and call no column ignored that is used', () => {
  const listNotes = (text: string, registers: boolean): string =>
    JSON.stringify(readIntervalBytes('a.csv', Buffer.from(text), { ...ZONE, registers }).notes);
  const readings = listHours('time;load kWh', (h) => `${DAY} ${h}:00;${500 + h}`);
  assert.doesNotMatch(listNotes(readings, true), /missingReadings/);
  for (const lost of ['505', `${DAY} 5:00;505\n`])
    assert.match(listNotes(readings.replace(lost, ''), true), /missingReadings.*"line":6/);
  assert.doesNotMatch(listNotes(createDay('time;load kWh;Status', '1;W'), false), /Ignored/);
});

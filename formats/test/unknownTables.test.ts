// Tables that no profile knows: what they state is used, and what they leave open is a doubt.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspectTable } from '../src/intervals/inspect.js';
import { readIntervalBytes } from '../src/intervals/read.js';
import { sumSeries } from '../src/intervals/totals.js';
import { columnsOption, type DataOptions } from '../src/portal/options.js';
import { createProfile } from '../src/portal/profile.js';

const POINT = 'AT0099990000000000000000000000001';

/** The same cells at 12:00 and at 12:15. */
const createTable = (titles: string, cells: string) =>
  `time;${titles}\n2026-06-15 12:00;${cells}\n2026-06-15 12:15;${cells}\n`;

function read(text: string, options: DataOptions = {}, name = 'a.csv') {
  const file = readIntervalBytes(name, Buffer.from(text), options);
  return [
    ...sumSeries([file]).map(({ point, direction, kWh }) => `${point} ${direction} ${kWh}`),
    ...(file.reading?.doubts ?? []).map(({ topic }) => `${topic}?`),
  ];
}

const listHours = (from: number, to: number, write: (hour: string, at: number) => string) =>
  Array.from(
    { length: to - from },
    (_, i) => `${write(String(from + i).padStart(2, '0'), i)}\n`,
  ).join('');

for (const [what, text, result] of [
  [
    'a unit above the table',
    `Unite;Pas\nW;15\n${createTable('Consommation', '400')}`,
    ['a consumption 0.2'],
  ],
  ['a column of units', createTable('Load;Measure', '400;Wh'), ['a consumption 0.8']],
  ['an OBIS code', createTable('Code;Wert (kWh)', '1-1:2.9.0 G.01;1'), ['a generation 2']],
  [
    'a column that says gas',
    'time;home;Usage kWh;Kind\n2026-06-15 12:00;A;1;Electricity\n' +
      '2026-06-15 12:15;A;1;Electricity\n2026-06-15 12:00;B;5;Gas\n',
    ['A consumption 2'],
  ],
  [
    'directions above the points',
    `;Import kWh;Export kWh\n${createTable('P1;P2', '1;2')}`,
    ['P1 consumption 2', 'P2 generation 4'],
  ],
  [
    'the end of each row',
    'Start,End,Load (kW)\n2026-06-15 11:00,2026-06-15 12:00,1\n' +
      '2026-06-15 12:00,2026-06-15 12:15,1\n2026-06-15 12:15,2026-06-15 12:29,1\n',
    ['a consumption 1.5'],
  ],
  [
    'an interval that changes',
    `time;load kW\n${listHours(0, 10, (hour) => `2026-06-15 ${hour}:00;1`)}` +
      listHours(10, 20, (hour) => `2026-06-15 ${hour}:00;1\n2026-06-15 ${hour}:30;1`),
    ['a consumption 20', 'stamps?'],
  ],
  [
    'a footer',
    `${createTable('load kWh', '1')}All values without guarantee\n`,
    ['a consumption 2'],
  ],
] as const)
  test(`the reader uses ${what}`, () => assert.deepEqual(read(text), result));

for (const [titles, cells, doubts, answer] of [
  ['Verbrauch', '1', ['unit?'], { unit: 'Wh' }],
  ['kWh', '1', ['direction?'], { columns: columnsOption('pv=kWh') }],
  [
    'Restverbrauch (kWh)',
    '1',
    ['quantity?'],
    { columns: columnsOption('load=Restverbrauch (kWh)') },
  ],
  [
    'load kWh;Nachts kWh',
    '1;0,5',
    ['column?'],
    { columns: columnsOption('load=load kWh+Nachts kWh') },
  ],
  ['load kWh;Customer number;Temperature', '1;4711;20', [], {}],
] as const)
  test(`"${titles}" leaves open: ${doubts.join() || 'nothing'}`, () => {
    const text = createTable(titles, cells);
    assert.deepEqual(read(text), ['a consumption 2', ...doubts]);
    assert.equal(read(text, answer).length, 1);
  });

test('the register gives the direction of a point that has only one', () => {
  const text = createTable('P1 (kWh);P2 (kWh);P3 (kWh)', '1;2;3');
  const held: Record<string, 'consumption' | 'generation'> = {
    P1: 'consumption',
    P2: 'generation',
  };
  const findDirection = (point: string) => held[point];
  assert.deepEqual(read(text, { findDirection }), [
    'P1 consumption 2',
    'P2 generation 4',
    'P3 consumption 6',
    'direction?',
  ]);
  held.P3 = 'consumption';
  assert.equal(read(text, { findDirection }).length, 3);
});

test('a file that 0.7.0 stored is read for the audit as it was then', () => {
  const text = createTable('Restverbrauch (kWh)', '1');
  assert.equal(read(text, { asReleased: true })[0], 'Restverbrauch consumption 2');
});

test('a point is given to a file that names none, and to no other', () => {
  assert.deepEqual(read(createTable('load kWh', '1'), { point: 'P1' }), ['P1 consumption 2']);
  const named = createTable('point;load kWh', `${POINT};1`);
  assert.throws(() => read(named, { point: 'P1' }), /names the metering point AT/);
  assert.throws(() => read(createTable('A load;B load', '1;1'), { point: 'P1' }), /2 households/);
});

test('a value from the future is refused with its line, and an empty row is not', () => {
  const latestMs = Date.parse('2026-06-15T12:15Z');
  const text = createTable('load kWh', '1');
  assert.deepEqual(read(`${text}2026-06-15 12:30;\n`, { latestMs }), ['a consumption 2']);
  assert.throws(() => read(`${text}2062-06-15 12:30;1\n`, { latestMs }), /a\.csv:4: .* future/);
});

test('text between rows is refused, because those below may mean something else', () => {
  const text = `${createTable('load kWh', '1')}Part two\n2026-06-15 12:30;1\n`;
  assert.throws(() => read(text), /a\.csv:4: "Part two" is not a date/);
});

test('a saved profile fits other points, and asks when a file differs', () => {
  const create = (point: string, more = '') =>
    createTable(`${point} Mennyiség${more && ';Betáplálás'}`, `400${more}`);
  const { mapping } = inspectTable('a.csv', Buffer.from(create(POINT)), { unit: 'W' });
  const profiles = [createProfile('ours', mapping)];
  const other = POINT.replace(/1$/, '2');
  assert.deepEqual(read(create(other), { profiles }), [`${other} consumption 0.2`]);
  assert.equal(read(create(other, ';7'), { profiles }).at(-1), 'column?');
  assert.equal(read(create(other), { profiles }, 'feed-in.csv').at(-1), 'direction?');
  assert.equal(read(`Unit;kWh\n${create(other)}`, { profiles }).at(-1), 'unit?');
});

for (const [what, text, roles, kWh] of [
  ['no header', listHours(0, 4, (hour) => `15.06.2026 ${hour}:00;0,5`), 'time consumption', '2'],
  [
    'a customer number first',
    `Ügyfél;Nap;Óra;Érték\n${listHours(0, 4, (_, i) => `4711000815;2026.06.15;${i + 1};0,5`)}`,
    'ignored date period consumption',
    '2',
  ],
  [
    'a row for each day',
    `Nap;${Array.from({ length: 24 }, (_, i) => `${i}:00`).join(';')}\n` +
      listHours(15, 17, (day) => `2026-06-${day}${';1'.repeat(24)}`),
    `date${' consumption'.repeat(24)}`,
    '48',
  ],
] as const)
  test(`a refused table with ${what} gets a mapping to confirm`, () => {
    assert.throws(() => read(text), { code: 'FILE_FORMAT' });
    const { mapping, totals, doubts, curve } = inspectTable('a.csv', Buffer.from(text));
    assert.equal(mapping.columns.map(({ holds }) => holds).join(' '), roles);
    assert.equal(totals[0]?.kWh, kWh);
    assert.ok(doubts.length > 0);
    assert.equal(curve?.day, '2026-06-15');
    assert.deepEqual(read(text, { mapping }), [`a consumption ${kWh}`]);
  });

const formatQuarter = (quarter: number) =>
  new Date(Date.UTC(2026, 5, 15, 0, 15 * quarter)).toISOString().slice(0, 16).replace('T', ' ');
const listQuarters = (write: (time: string, quarter: number) => string) =>
  listHours(0, 96, (_, quarter) => write(formatQuarter(quarter), quarter));

test('a date that stands once holds for its day', () => {
  const rows = listQuarters((time, i) => `${i === 0 ? '15.06.2026' : ''};${time.slice(11)};0,1`);
  assert.deepEqual(read(`Datum;Zeit;Verbrauch (kWh)\n${rows}`), ['a consumption 9.6']);
});

for (const [what, text, doubt] of [
  ['a power beside readings', createTable('Zählerstand (Wh);Bezug (W)', '7100;400'), 'column?'],
  [
    'an end that is months away',
    'Von;Bis;load kWh\n2026-06-15 12:00;2026-06-15 12:15;1\n' +
      '2026-06-15 12:15;2026-06-15 12:30;1\n2026-06-15 12:30;2026-10-31 00:00;1\n',
    'column?',
  ],
  [
    'times that do not show whole days',
    `time;load kWh\n${listHours(33, 170, (_, i) => `${formatQuarter(33 + i)};1`)}`,
    'stamps?',
  ],
  ['gas above the table', `Sparte: Gas\n${createTable('load kWh', '1')}`, 'column?'],
  ['a zone above the table', `Zeitzone;UTC\n${createTable('load kWh', '1')}`, 'column?'],
  ['a factor above the table', `Wandlerfaktor;40\n${createTable('load kWh', '1')}`, 'column?'],
  [
    'a few meter readings',
    `time;load kWh\n${listHours(0, 5, (hour, i) => `2026-06-15 ${hour}:00;${800 + i}`)}`,
    'unit?',
  ],
  [
    'rows that grow further apart',
    `time;load kW\n${listQuarters((time, i) => (i < 48 || i % 4 === 0 ? `${time};4` : ''))}`,
    'stamps?',
  ],
  [
    "whole days that a profile's end times would shift",
    `Messzeitpunkt;Verbrauch (kWh)\n${listQuarters((time) => `${time};1`)}`,
    'stamps?',
  ],
  [
    'the titles of a profile that cannot read the rows',
    'CUPS;Fecha;Hora;Consumo_kWh;Metodo_obtencion\n' +
      listHours(0, 4, (hour) => `ES0099000000000001AA;2026/06/15;${hour}:00;1;R`),
    'column?',
  ],
] as const)
  test(`the reader doubts ${what}`, () => assert.equal(read(text)[1], doubt));

test('a saved profile is doubted where a file or the register says otherwise', () => {
  const save = (text: string, options: DataOptions) => ({
    profiles: [createProfile('ours', inspectTable('a.csv', Buffer.from(text), options).mapping)],
  });
  const create = (above: string, unit: string) =>
    above + createTable('point;Wert', 'P1;4').replace('\n', `\n;;${unit}\n`);
  const saved = save(create('', 'kWh'), {});
  assert.deepEqual(read(create('', 'kWh'), saved), ['P1 consumption 8']);
  assert.equal(read(create('', 'Wh'), saved)[1], 'unit?');
  assert.equal(read(create('Bezug in kW\n', ''), saved)[1], 'unit?');
  assert.equal(read(create('Gas in m3\n', ''), saved)[1], 'column?');
  const named = { mapping: saved.profiles?.[0] ?? assert.fail() };
  assert.equal(read(create('Bezug in kW\n', ''), named)[1], 'unit?');
  assert.equal(read(create('Gas in m3\n', ''), named)[1], 'column?');
  assert.equal(
    read(create('', 'kWh'), { ...saved, findDirection: () => 'generation' })[1],
    'direction?',
  );

  const [first, second] = [POINT, POINT.replace(/1$/, '2')].map((point) => `${point} [kWh]`);
  const two = save(createTable(`${first};${second}`, '1;2'), {
    findDirection: (point) => (point === POINT ? 'consumption' : 'generation'),
  });
  assert.equal(read(createTable(`${second};${first}`, '2;1'), two)[1], `${POINT} consumption 2`);
});

test('a column that is named like a company stays its household', () => {
  assert.equal(read(createTable('Energie AG (kWh)', '1'))[0], 'Energie AG consumption 2');
  assert.equal(read(createTable('Daten 1 (kWh)', '1'))[0], 'a consumption 2');
});

test('times end their interval where the title or the order of midnights says so', () => {
  const findStart = (text: string, options: DataOptions = {}) =>
    new Date(sumSeries([readIntervalBytes('a.csv', Buffer.from(text), options)])[0]?.fromMs ?? 0);
  const titled = createTable('load kWh', '1').replace('time', 'Quarter ending at');
  assert.deepEqual(findStart(titled), new Date('2026-06-15T11:45Z'));
  const day = listQuarters((_, i) => `2026-06-15 ${formatQuarter(i + 1).slice(11)};1`);
  const late = `time;load kWh\n2026-06-14 00:00;1\n${day}`;
  assert.deepEqual(findStart(late, { stamps: 'end' }), new Date('2026-06-14T23:45Z'));
});

test('a long file name is no reason to refuse a table', () => {
  assert.equal(read(createTable('load kWh', '1'), {}, `${'a'.repeat(80)}.csv`).length, 1);
});

test('two unknown titles become one household once they have opposite directions', () => {
  const bytes = Buffer.from(createTable('Rein (kWh);Raus (kWh)', '1;2'));
  const { mapping } = inspectTable('a.csv', bytes);
  const listPoints = (options: DataOptions) =>
    inspectTable('a.csv', bytes, { mapping, ...options }).totals.map(({ point }) => point);
  assert.deepEqual(listPoints({}), ['Rein', 'Raus']);
  Object.assign(mapping.columns[2] ?? {}, { holds: 'generation' });
  assert.deepEqual(listPoints({}), ['a', 'a']);
  assert.deepEqual(listPoints({ findDirection: () => 'consumption' }), ['Rein', 'Raus']);
});

test('the first interval of summer time may start at 02:00, unless another has its place', () => {
  const create = (...times: string[]) =>
    `time;load kWh\n${times.map((time) => `2026-03-29 ${time};1\n`).join('')}`;
  const options = { timezone: 'Europe/Vienna' };
  assert.deepEqual(read(create('01:30', '01:45', '02:00', '03:15'), options), ['a consumption 4']);
  assert.throws(() => read(create('01:45', '02:00', '03:00', '03:15'), options), /does not exist/);
});

test('a table that is cut off within a time is refused', () => {
  const text = `${createTable('load kWh', '1')}2026-06-15 12:3`;
  assert.throws(() => read(text), /a\.csv:4: "2026-06-15 12:3" is not a date/);
});

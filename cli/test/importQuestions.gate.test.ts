// What `busbar import` asks before it stores a file, and what it must not ask.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { zipSync } from 'fflate';
import { importData } from '../../community/src/importing/importData.js';
import { listSources } from '../../community/src/register/sources.js';
import { type Curve, createCommunity, formatCurve, formatExport } from './importCommunity.js';
import { formatValues, readMetered } from './registerFolder.js';

const household = (quarter: number): number => 0.05 + ((quarter * 37) % 96) / 200;
const roof = (quarter: number): number => Math.max(0, 2 - Math.abs(quarter - 52) / 15);
const scale = (kwh: Curve['kwh'], factor: number) => (quarter: number) => kwh(quarter) * factor;
const meter = (kwh: Curve['kwh']) => (quarter: number) => Math.round(kwh(quarter) * 1000) / 1000;

const TYPO = `ts,point,direction,kwh
2026-06-15T12:00:00+02:00,P1,consumption,0.25
2026-06-15T12:15:00+02:00,P1,consumption,0.25
2026-06-15T12:30:00+02:00,P1,consumption,0.25
2162-06-15T12:45:00+02:00,P1,consumption,0.25
`;

test('file-future-values: a mistyped year stores nothing', async (t) => {
  const { root, register, write, run, json, sumWh, listFaults } = createCommunity(t);
  const typo = write("in/it's.csv", TYPO);
  write('in/z.csv', formatCurve({ day: '2026-06-15', point: 'P2', kwh: () => 1 }));
  const { code, out } = await run('import', join(root, 'in'));
  assert.deepEqual([code, sumWh('P1'), sumWh('P2')], ['CHECK_FAILED', 0, 96_000]);
  assert.match(out, /line 5: P1 has a value for 2162-06-15 12:45 Europe\/Vienna/);
  assert.match(out, /busbar import '.*it'\\''s\.csv' --future omit/);
  const { error, refused, questioned } = JSON.parse((await run('import', typo, '--json')).out);
  const [{ questions, totals }] = questioned;
  assert.deepEqual([error.code, refused[0].name, totals[0].kWh], ['CHECK_FAILED', typo, '1']);
  assert.deepEqual(questions[0].options, ['--future omit', '--future keep']);
  assert.equal((await json('import', typo, '--yes')).values.new, 3);
  assert.equal((await json('import', typo)).values.unchanged, 3);
  assert.deepEqual([sumWh('P1'), listFaults(), listSources(register).length], [750, [], 2]);
});

test('a clock that is behind may keep values, and a file for today needs no answer', (t) => {
  const { register, importText, ask, write, listFaults } = createCommunity(t);
  const tomorrow = { day: '2026-06-21', kwh: household };
  assert.deepEqual(
    [ask(tomorrow), ask(tomorrow, { future: 'keep' }), ask(tomorrow)],
    [['future'], [], []],
  );
  const whole = importText(formatCurve({ day: '2026-06-20', point: 'P2', kwh: household }));
  assert.deepEqual([whole.values.new, whole.files[0]?.notes], [96, []]);
  const padded = formatCurve({ day: '2026-06-20', kwh: (quarter) => (quarter < 40 ? 0.1 : 0) });
  const { values, files } = importText(padded);
  assert.equal(values.new, 48);
  assert.match(files[0]?.notes.join() ?? '', /from 2026-06-20 12:00 .* left out \(48\)/);
  t.mock.method(register, 'now', () => Date.parse('2026-07-01'));
  const later = importData(register, [write('padded.csv', padded)]).values;
  assert.deepEqual([later.new, later.unchanged, listFaults()], [0, 48, []]);
});

test('file-title-as-point: two households with one layout stay two', async (t) => {
  const { root, write, run, json, sumWh, listFaults } = createCommunity(t);
  const titles = 'Datum;Restverbrauch (kWh);Status';
  const a = write('in/house-a.csv', formatExport(titles, '0,25;L1'));
  const b = write('in/house-b.csv', formatExport(titles, '0,75;L1'));
  const { code, out } = await run('import', join(root, 'in'), '--keep-unknown', '--json');
  const { files, questioned } = JSON.parse(out);
  assert.deepEqual([code, files, questioned.length], ['CHECK_FAILED', [], 2]);
  assert.equal(questioned[0].questions[0].kind, 'quantity');
  await json('import', a, '--point', 'P1', '--yes');
  await json('import', b, '--point', 'P2', '--yes');
  assert.equal((await json('import', join(root, 'in'), '--point', 'P1')).values.unchanged, 8);
  assert.equal((await json('import', b)).values.unchanged, 4);
  assert.deepEqual([sumWh('P1'), sumWh('P2'), listFaults()], [1000, 3000, []]);
});

test('a file that names nobody is stored only once it is assigned', async (t) => {
  const { write, run, json, sumWh, listFaults } = createCommunity(t);
  const b = write('export.csv', formatExport('Beginn;Verbrauch (kWh)', '0,75'));
  const { code } = await run('import', b, '--keep-unknown', '--yes');
  assert.deepEqual([code, sumWh('export')], ['CHECK_FAILED', 0]);
  assert.match((await run('import', b)).said, /names no metering point/);
  await json('import', b, '--point', 'P1');
  await json('import', b, '--point', 'P2');
  assert.deepEqual([sumWh('P1'), sumWh('P2'), listFaults()], [0, 3000, []]);
});

test('a guessed unit stops a file', async (t) => {
  const text = formatExport('Beginn;Verbrauch', '250');
  const { write, run, json, sumWh } = createCommunity(t);
  const file = write('P1.csv', text);
  const { code, out } = await run('import', file);
  assert.deepEqual([code, sumWh('P1')], ['CHECK_FAILED', 0]);
  assert.match(out, /--unit Wh.*--yes[\s\S]*P1 +consumption +1000 /);
  await json('import', file, '--unit', 'Wh');
  assert.equal(sumWh('P1'), 1000);
});

test('a wrong unit is a jump, but a holiday, snow or a new wallbox is not', (t) => {
  const { register, ask } = createCommunity(t);
  const direction = 'generation';
  assert.deepEqual(ask({ day: '2026-05-01', days: 14, kwh: household }), []);
  assert.deepEqual(ask({ day: '2026-05-01', days: 14, direction, kwh: roof }), []);
  const check = (curve: Omit<Curve, 'day'>): string[] =>
    register.rehearse(() => ask({ day: '2026-05-15', ...curve }));
  for (const factor of [1000, 100, 0.001]) {
    assert.deepEqual(check({ kwh: scale(meter(household), factor) }), ['jump']);
    assert.deepEqual(check({ direction, kwh: scale(meter(roof), factor) }), ['jump']);
  }
  assert.deepEqual(check({ kwh: meter(scale(household, 0.03)) }), []);
  assert.deepEqual(check({ kwh: (quarter) => (quarter % 3) / 1000 }), []);
  assert.deepEqual(check({ kwh: () => 0 }), []);
  assert.deepEqual(check({ kwh: () => 5.5 }), []);
  assert.deepEqual(check({ direction, kwh: meter(scale(roof, 0.004)) }), []);
  const factory = { day: '2026-05-15', kwh: scale(household, 1000) };
  assert.deepEqual(ask(factory, { accept: ['jump'] }), []);
  assert.deepEqual(ask({ ...factory, day: '2026-05-16' }), []);
});

test('generation at night is asked about once', (t) => {
  const { register, ask } = createCommunity(t);
  const direction = 'generation';
  assert.deepEqual(ask({ day: '2026-05-01', direction, kwh: (i) => roof(i) + 0.001 }), []);
  const shifted = {
    day: '2026-05-02',
    direction,
    kwh: (i: number) => roof((i + 32) % 96),
  } as const;
  const swapped = { day: '2026-05-02', direction, kwh: household } as const;
  assert.deepEqual([ask(shifted), ask(swapped)], [['night'], ['night']]);
  assert.deepEqual(ask(swapped, { accept: ['night'] }), []);
  assert.deepEqual(ask({ ...swapped, day: '2026-05-03' }), []);
  // Release 0.7.0 recorded no answers, so the point's past must do.
  register.run('DELETE FROM night_generation');
  assert.deepEqual(ask({ ...swapped, day: '2026-05-04' }), []);
});

test('a faulty number is noted, and questioned if nobody holds it', (t) => {
  const short = 'AT009999000000000000000000000001';
  const { ask, importText } = createCommunity(t, { points: [short] });
  const curve = { day: '2026-05-01', point: short, kwh: household };
  assert.match(importText(formatCurve(curve)).files[0]?.notes.join() ?? '', /32.*33/);
  const unheld = { ...curve, point: '541449990000000012' };
  assert.deepEqual([ask(unheld), ask(unheld, { keepUnknown: true })], [[], ['pointNumber']]);
});

test('hourly values are spread exactly once the operator has agreed', async (t) => {
  const { register, write, run, json, listFaults } = createCommunity(t);
  const writeHours = (day: string): string =>
    write(
      `${day}.csv`,
      formatValues({ P1: { from: `${day}T00:00Z`, count: 4, kwh: '0.000007', stepMs: 3_600_000 } }),
    );
  assert.equal((await run('import', writeHours('2026-05-01'), '--yes')).code, 'FILE_FORMAT');
  await json('import', writeHours('2026-05-01'), '--spread');
  const { microKwh = [], qualities = [] } = readMetered(register, 'P1', '2026-05-01') ?? {};
  assert.deepEqual([microKwh.slice(8, 12), qualities[8]], [[1n, 2n, 2n, 2n], 'substitute']);
  assert.equal((await json('import', writeHours('2026-05-02'))).values.new, 16);
  await run('import', writeHours('2026-05-03'), '--no-spread');
  assert.match((await run('import', writeHours('2026-05-03'))).out, /--spread/);
  assert.equal((await json('import', writeHours('2026-05-02'))).values.unchanged, 16);
  const tens = { from: '2026-05-04T00:00Z', count: 6, kwh: '0.1', stepMs: 600_000 };
  await json('import', write('tens.csv', formatValues({ P1: tens })), '--spread');
  const quarters = readMetered(register, 'P1', '2026-05-04')?.microKwh.slice(8, 12);
  assert.deepEqual(quarters, Array(4).fill(150_000n));
  assert.deepEqual(listFaults(), []);
});

function createWorkbook(rows: readonly string[]): Uint8Array {
  const formatCell = (cell: string): string => `<c t="str"><v>${cell}</v></c>`;
  const sheet = rows.map((row) => `<row>${row.split(';').map(formatCell).join('')}</row>`);
  return zipSync({
    'xl/workbook.xml': Buffer.from('<w><sheets><sheet name="Brut Rep" r:id="1"/></sheets></w>'),
    'xl/_rels/workbook.xml.rels': Buffer.from('<r><Relationship Id="1" Target="a.xml"/></r>'),
    'xl/a.xml': Buffer.from(`<s>${sheet.join('')}</s>`),
  });
}

const listHours = (format: (hour: string) => string): string =>
  ['10', '11', '12', '13'].map(format).join('\n');
const [EAN, OTHER_EAN] = ['541449990000000011', '541449990000000035'];
const [PRM, CUPS, AT] = [
  '99990000000001',
  'ES0099000000000001AA',
  `AT009999${'1'.padStart(25, '0')}`,
];

/** Each with its Wh of consumption and of generation. */
const STATED: readonly (readonly [string, string | Uint8Array, number, number])[] = [
  [
    'enedis.csv',
    `Identifiant PRM;Type de donnees;Date de debut;Date de fin;Grandeur physique;\
Grandeur metier;Etape metier;Unite;Pas en minutes
${PRM};Courbe de charge;15/06/2026;16/06/2026;Energie active;Consommation;Comptage Brut;W;
Horodate;Valeur
${listHours((hour) => `2026-06-15T${hour}:00:00+02:00;150\n2026-06-15T${hour}:30:00+02:00;250`)}`,
    800,
    0,
  ],
  [
    'datadis.csv',
    `cups;fecha;hora;consumo_kWh;metodoObtencion;energiaVertida_kWh
${listHours((hour) => `${CUPS};2026/06/15;${hour}:00;0,500;Real;1,000`)}`,
    2000,
    4000,
  ],
  [
    'wallonia.xlsx',
    createWorkbook([
      ';Prélèvement kWh;Injection kWh',
      `;${EAN};${OTHER_EAN}`,
      ...['00', '15', '30', '45'].map((minute) => `2026-06-15 12:${minute};0.25;0.5`),
    ]),
    1000,
    2000,
  ],
  [
    'obis.csv',
    `Startdatum;Enddatum;Zählpunktbezeichnung;OBIS;Wert;Einheit
${listHours((hour) => `15.06.2026 ${hour}:00;15.06.2026 ${hour}:15;${AT};1-1:2.9.0;0,25;kWh`)}`,
    0,
    1000,
  ],
  [
    'gas.csv',
    `Datum,EAN,Verbruik,Type
${listHours((hour) => `2026-06-15T${hour}:00:00+02:00,${EAN},0.25,Elektriciteit`)}
${listHours((hour) => `2026-06-15T${hour}:00:00+02:00,${OTHER_EAN},0.5,Gas`)}`,
    1000,
    0,
  ],
  [
    `${EAN}.csv`,
    `Start,End,Consumption (kW)
2026-06-15T10:00:00+02:00,2026-06-15T11:00:00+02:00,1
2026-06-15T11:00:00+02:00,2026-06-15T11:15:00+02:00,1
2026-06-15T11:15:00+02:00,2026-06-15T11:30:00+02:00,1`,
    1500,
    0,
  ],
];

test('file-stated-but-ignored: what a file states reaches the register', async (t) => {
  const points = [EAN, OTHER_EAN, PRM, CUPS, AT];
  for (const [name, content, ...expected] of STATED) {
    const { write, json, sumWh, listFaults } = createCommunity(t, { points });
    await json(
      'import',
      write(name, content),
      '--spread',
      ...(name === 'gas.csv' ? ['--yes'] : []),
    );
    const sums = (['consumption', 'generation'] as const).map((direction) =>
      points.reduce((sum, point) => sum + sumWh(point, direction), 0),
    );
    assert.deepEqual([name, ...sums, listFaults()], [name, ...expected, []]);
  }
});

// What the console says about a dropped file of meter data, in the reader's language.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { errorsMessages } from '../../messages/generated/all/errors.js';
import type { Language } from '../../messages/generated/languages.js';
import { type Explanation, formatExplanation } from '../../messages/src/explanation.js';
import { listMessages, readCatalogue } from '../../tools/messages/catalogue.js';
import { startTestConsole, type TestConsole } from './console.js';

const HEADER = 'ts,point,direction,kwh,minutes\n';

let site: TestConsole;
before(async () => {
  site = await startTestConsole({ intervalMinutes: 60 });
});
after(() => site.stop());

async function drop(content: string) {
  const uploads = [await site.upload('values.csv', content)];
  const [result = assert.fail('no result')] = await site.call('data_import', { uploads });
  assert.ok(!JSON.stringify(result).includes(site.dir));
  return result;
}

const show = (texts: readonly Explanation[], language: Language): string[] =>
  texts.map((text) => formatExplanation(text, errorsMessages[language], 'page'));

test('the cause of a refusal is translated, and names the file only with a line', async () => {
  const { notes } = await drop(`${HEADER}2025-05-01T10:00Z,A,consumption,viel,60\n`);
  assert.deepEqual(show(notes, 'de'), ['values.csv, Zeile 2: „viel“ ist keine Zahl.']);
  assert.deepEqual(show(notes, 'en'), ['values.csv:2: "viel" is not a number']);
  const damaged = await drop('{"meter_reading":');
  assert.deepEqual(show(damaged.notes, 'zh'), ['JSON 已损坏或不完整。']);
});

test('a refusal that a choice answers offers that choice, and advises no option', async () => {
  const { notes, hasChoice, isTable } = await drop(
    `${HEADER}05/01/2025 10:00,A,consumption,1,60\n`,
  );
  assert.deepEqual([hasChoice, isTable], [true, false]);
  assert.match(show(notes, 'de').join(), /Wählen Sie die Reihenfolge im Datum\.$/);
});

test("a file's own text suggests no choice", async () => {
  const { isRefused, hasChoice } = await drop(
    `${HEADER}2025-05-01T10:00Z,A,consumption,--unit,60\n`,
  );
  assert.deepEqual([isRefused, hasChoice], [true, false]);
});

test('the format and the notes of a file are translated, each note once', async () => {
  const rows = ['A', 'A', 'B'].map((id, hour) => `2025-05-01T1${hour}:00Z,${id},consumption,,60\n`);
  const content = `${HEADER}${rows.join('')}2025-05-01T15:00Z,A,consumption,1,60\n`;
  const { format = assert.fail('refused'), notes } = await drop(content);
  assert.deepEqual(show([format, ...notes], 'de'), [
    'Busbar-Tabelle',
    'A: Zeilen ohne Wert bleiben Lücken.',
    'B: Zeilen ohne Wert bleiben Lücken.',
  ]);
});

test('no advice of a reader names an option of a command in the page', () => {
  const messages = listMessages(readCatalogue('messages', 'en'));
  const texts = new Map(messages);
  const advising = [...texts.keys()]
    .filter((key) => /^errors\.(intervals|portal|meterImport)\./.test(key))
    .filter((key) => /--[a-z]/.test(texts.get(`${key}InPage`) ?? texts.get(key) ?? ''));
  // An import always has the community's zone, so that note is never made.
  assert.deepEqual(advising, ['errors.intervals.readAsUtc']);
});

test('an inspection stores nothing, names no folder, and limits its parameters', async () => {
  const upload = await site.upload(
    'odd.csv',
    'time,load kWh\n2025-05-01 10:00,1\n2025-05-01 11:00,x\n',
  );
  const found = await site.call('data_inspect', { upload });
  assert.deepEqual([found.titles, found.totals], [['time', 'load kWh'], []]);
  assert.match(show([found.error ?? assert.fail('read')], 'en').join(), /^odd\.csv:3: /);
  assert.ok(!JSON.stringify(found).includes(site.dir));
  const long = { columns: [{ title: 'x'.repeat(501), holds: 'time' as const }] };
  for (const params of [{ headerLine: -1 }, { sheet: 'x'.repeat(5000) }, { mapping: long }])
    await assert.rejects(site.call('data_inspect', { upload, ...params }), { code: 'USAGE' });
  await assert.rejects(site.call('data_inspect', { upload, only: '../x' }), { code: 'NOT_FOUND' });
  await assert.rejects(site.call('data_withdraw', { ids: [999] }), { code: 'NOT_FOUND' });
  await assert.rejects(site.call('data_downloadProfile', { name: 'none' }), { code: 'NOT_FOUND' });
});

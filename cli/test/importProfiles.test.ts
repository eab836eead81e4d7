// Mappings that the operator confirms, in a terminal or with options, and files that are known.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { importData } from '../../community/src/importing/importData.js';
import { addMember } from '../../community/src/register/members.js';
import { listSavedProfiles } from '../../community/src/importing/savedProfiles.js';
import { FolderWatcher } from '../../community/src/inbox/watchFolder.js';
import { createCommunity, formatCurve, formatExport, typeLines } from './importCommunity.js';
import { formatValues, readMetered, searchFiles } from './registerFolder.js';

const TITLES = 'Beginn;Kanal A;Kanal B';

test('a mapping is corrected and confirmed once, and reads the remaining files', async (t) => {
  const { root, register, write, run, sumWh, listFaults } = createCommunity(t);
  write('in/a.csv', formatExport(TITLES, '250;200'));
  write('in/b.csv', formatExport(TITLES, '100;50'));
  const corrections = ['2 consumption', '9 generation', '3 generation', 'unit mWs', 'unit Wh'];
  const left = typeLines(t, ...corrections, 'yes', 'portal', 'P9', 'P1', 'P2');
  const { code, out } = await run('import', join(root, 'in'));
  assert.deepEqual([code, left], [undefined, []], out);
  assert.match(out, /3 +Kanal B +generation, Wh +200 \| 200[\s\S]*generation +0\.8 +4 [\s\S]*██/);
  assert.match(out, /numbered from 1 to 3[\s\S]*expected one of kWh[\s\S]*no member holds P9/);
  const sums = [sumWh('P1'), sumWh('P1', 'generation'), sumWh('P2'), sumWh('P2', 'generation')];
  assert.deepEqual([sums, listFaults()], [[1000, 800, 400, 200], []]);
  assert.equal(listSavedProfiles(register)[0]?.name, 'portal');
});

test('a terminal asks the other questions too, and may skip a file or cancel', async (t) => {
  const { root, write, run, sumWh } = createCommunity(t);
  const hours = { from: '2026-05-01T00:00Z', count: 4, kwh: '0.5', stepMs: 3_600_000 };
  write('in/a.csv', formatValues({ P1: hours }));
  write('in/b.csv', formatCurve({ day: '2126-05-01', kwh: () => 1 }));
  write('in/c.csv', formatCurve({ day: '2026-05-01', direction: 'generation', kwh: () => 1 }));
  write('in/d.csv', formatExport(TITLES, '1;2'));
  const left = typeLines(t, 'maybe', 'y', 'skip', 'yes', 'skip');
  const { code, said } = await run('import', join(root, 'in'));
  assert.deepEqual(
    [code, left, sumWh('P1'), sumWh('P1', 'generation')],
    ['CHECK_FAILED', [], 2000, 96_000],
  );
  assert.match(said, /not imported: .*b\.csv.*\nnot imported: .*d\.csv/);
  assert.match((await run('import', join(root, 'in', 'd.csv'))).message, /cancelled/);
});

test('a terminal assigns columns to points, and corrects the times', async (t) => {
  const { register, write, run, sumWh, listFaults } = createCommunity(t);
  const file = write('a.csv', formatExport(TITLES, '1;2'));
  typeLines(t, 'home 2 P2', 'home 3 P1', 'stamps end', 'offset +00:00', 'yes', '');
  const { code, out } = await run('import', file);
  assert.match(out, /No member holds: Kanal A, Kanal B/);
  assert.deepEqual([code, sumWh('P1'), sumWh('P2'), listFaults()], [undefined, 8000, 4000, []]);
  assert.equal(readMetered(register, 'P2', '2026-06-15')?.qualities.indexOf('measured'), 55);
});

test('--review corrects a table that raised no question', async (t) => {
  const { write, run, json, sumWh, listFaults } = createCommunity(t);
  const file = write('P1.csv', formatExport('Beginn;Verbrauch (kWh)', '0,25'));
  await json('import', file);
  typeLines(t, '2 generation', 'yes', '');
  assert.equal((await run('import', file, '--review')).code, undefined);
  assert.equal((await json('import', file)).values.unchanged, 4);
  assert.deepEqual([sumWh('P1'), sumWh('P1', 'generation'), listFaults()], [0, 1000, []]);
});

test('a watched file waits for a profile; deleting that changes no import', async (t) => {
  const { root, register, write, run, json, sumWh, listFaults } = createCommunity(t);
  const waiting = write('in/P2.csv', formatExport('Beginn;Verbrauch', '200'));
  const watcher = new FolderWatcher(join(root, 'in'));
  const poll = async () => (await watcher.poll(register, {}))?.questioned.length;
  assert.deepEqual([await poll(), await poll(), await poll()], [undefined, 1, undefined]);
  const first = write('P1.csv', formatExport('Beginn;Verbrauch', '250'));
  await json('import', first, '--unit', 'Wh', '--save-profile', 'portal');
  assert.deepEqual([await poll(), await poll(), sumWh('P2')], [0, undefined, 800]);
  const toml = write('portal.toml', (await run('import', '--show-profile', 'portal')).out);
  await json('import', '--delete-profile', 'portal');
  assert.deepEqual((await json('import', '--list-profiles')).profiles, []);
  assert.deepEqual([(await json('import', waiting)).values.unchanged, listFaults()], [4, []]);
  const next = write('next/P2.csv', formatExport('Beginn;Verbrauch', '200', '16.06.2026'));
  assert.equal((await run('import', next)).code, 'CHECK_FAILED');
  await json('import', next, '--profile', toml);
  assert.equal(sumWh('P2'), 1600);
});

test('erasure forgets the names in profiles and in the readings of files', async (t) => {
  const { dir, register, write, json } = createCommunity(t, { points: ['POINT77', 'P2'] });
  const { number } = addMember(register, { name: 'Zora Quenzel' });
  const named = write('a.csv', formatExport('Beginn;Quenzel Bezug', '1'));
  await json('import', named, '--point', 'POINT77', '--yes', '--save-profile', 'hers');
  const other = write('b.csv', formatExport('Beginn;Verbrauch', '2'));
  await json('import', other, '--point', 'P2', '--yes', '--save-profile', 'portal');
  await json('members', 'erase', number, '--yes');
  assert.deepEqual(
    listSavedProfiles(register).map(({ name }) => name),
    ['portal'],
  );
  await json('members', 'erase', 'M1', '--yes', '--force');
  for (const mark of ['Quenzel', 'POINT77']) assert.deepEqual(searchFiles(dir, mark), []);
});

test('a file of release 0.7.0 stays unchanged, or is corrected when it is named', (t) => {
  const point = 'AT0099990000000000000000000000001';
  const { root, register, write, sumWh, listFaults } = createCommunity(t, {
    points: ['P1', point],
  });
  const sound = write('in/P1.csv', formatExport('Beginn;Verbrauch', '0,25'));
  const titles = 'Startdatum;Zählpunktbezeichnung;OBIS;Wert;Einheit';
  const misread = write('in/obis.csv', formatExport(titles, `${point};1-1:2.9.0 G.01;0,25;kWh`));
  const accept = ['unit', 'direction', 'column', 'stamps'] as const;
  importData(register, [sound, misread], { asReleased: true, accept });
  register.run('UPDATE sources SET reading = NULL');
  assert.deepEqual([sumWh(point), listFaults()], [1000, []]);
  const folder = importData(register, [join(root, 'in')]);
  assert.deepEqual([folder.values.unchanged, folder.refused, listFaults()], [8, [], []]);
  assert.match(folder.files[1]?.notes.join() ?? '', /would now be read with other values/);
  assert.equal(importData(register, [sound]).values.unchanged, 4);
  assert.match(importData(register, [misread], { accept }).files[0]?.notes.join() ?? '', /misread/);
  assert.deepEqual([sumWh(point), sumWh(point, 'generation'), listFaults()], [0, 1000, []]);
});

test('a title that release 0.7.0 took for a point stays the point of that file', (t) => {
  const { register, write, listFaults } = createCommunity(t, { points: ['Restverbrauch'] });
  const file = write('house.csv', formatExport('Datum;Restverbrauch (kWh)', '0,25'));
  importData(register, [file], { asReleased: true, accept: ['quantity', 'stamps'] });
  register.run('UPDATE sources SET reading = NULL');
  assert.deepEqual([importData(register, [file]).values.unchanged, listFaults()], [4, []]);
});

test('identical files that are named for two points count for both', async (t) => {
  const { write, json, sumWh, listFaults } = createCommunity(t);
  const text = formatExport('Beginn;Verbrauch (kWh)', '0,25');
  for (const name of ['P1', 'P2', 'P1']) await json('import', write(`${name}.csv`, text));
  assert.deepEqual([sumWh('P1'), sumWh('P2'), listFaults()], [1000, 1000, []]);
});

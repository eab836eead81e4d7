// Corrections that must not cause the next mistake: erasing, withdrawing and reading a file again.
import assert from 'node:assert/strict';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import {
  type ImportOptions,
  importData,
  inspectImport,
} from '../../community/src/importing/importData.js';
import { importUploads } from '../../community/src/importing/meterUploads.js';
import { eraseMember } from '../../community/src/office/erase.js';
import { addMember, findMember } from '../../community/src/register/members.js';
import { listSources } from '../../community/src/register/sources.js';
import { listSavedProfiles } from '../../community/src/importing/savedProfiles.js';
import { FolderWatcher } from '../../community/src/inbox/watchFolder.js';
import { withdrawImports } from '../../community/src/sharing/withdrawImports.js';
import type { Mapping } from '../../formats/src/portal/mapping.js';
import { createProfile } from '../../formats/src/portal/profile.js';
import { createCommunity, formatCurve, formatExport, typeLines } from './importCommunity.js';
import { formatValues, searchFiles } from './registerFolder.js';
import { listAmounts, SharingCommunity } from './sharingCommunity.js';

const createMapping = (title: string, home?: string): Mapping => ({
  columns: [
    { title: 'Beginn', holds: 'time' },
    { title, holds: 'consumption', unit: 'kWh', home },
  ],
  multiplier: '40',
  zone: 'Europe/Vienna',
});

test('erasure deletes only the profiles that name the member, and lists them', async (t) => {
  const { dir, register, write, run, json, importText } = createCommunity(t);
  const { number } = addMember(register, { name: 'Quenzel Strom Vienna' });
  const profiles = {
    transformer: createMapping('Strom Verbrauch (kWh)'),
    'for Quenzel': createMapping('A'),
    home: createMapping('B', 'Haus Quenzel'),
    title: createMapping('Quenzel'),
    whole: createMapping('Bezug Strom, Vienna Quenzel'),
  };
  for (const [saveProfile, mapping] of Object.entries(profiles)) {
    const text = formatExport(`Beginn;${mapping.columns[1]?.title}`, '1');
    assert.deepEqual(importText(text, { mapping, saveProfile, point: 'P1' }).refused, []);
  }
  const hours = write('h.csv', 'Beginn;C\n16.06.2026 10:00;1\n16.06.2026 11:00;1\n');
  const mapping = createProfile('Quenzel hourly', createMapping('C'));
  assert.equal(importData(register, [hours], { mapping, point: 'P2', spread: true }).values.new, 8);
  assert.match((await run('members', 'erase', number)).out, /saved profiles: .*"for Quenzel"/);
  const erased = await json('members', 'erase', number, '--yes');
  assert.deepEqual(erased.profiles.sort(), ['for Quenzel', 'home', 'title', 'whole']);
  assert.equal(listSavedProfiles(register)[0]?.name, 'transformer');
  assert.deepEqual(searchFiles(dir, 'Quenzel hourly'), []);
});

test('the layout of an erased profile is questioned until it has a profile again', async (t) => {
  const { dir, register, write, run, json, sumWh } = createCommunity(t);
  const { number } = addMember(register, { name: 'Zora Quenzel' });
  const writeDay = (day: number): string =>
    write(`${day}/P1.csv`, formatExport('Beginn;Verbrauch (kWh)', '1', `${day}.06.2026`));
  const mapping = createMapping('Verbrauch*');
  importData(register, [writeDay(15)], { mapping, saveProfile: 'Quenzel' });
  await json('members', 'erase', number, '--yes');
  assert.deepEqual(searchFiles(dir, 'Quenzel'), []);
  const { code, out } = await run('import', writeDay(16));
  assert.deepEqual([code, sumWh('P1')], ['CHECK_FAILED', 160_000]);
  assert.match(out, /deleted when a member was erased/);
  const left = typeLines(t, 'yes', 'portal');
  assert.match((await run('import', writeDay(16))).out, /question: .*a member was erased/);
  assert.deepEqual([left, (await json('import', writeDay(17))).values.new], [[], 4]);
});

test('values from the future are questioned, and can be kept', (t) => {
  const { register, write, sumWh, listFaults } = createCommunity(t);
  const text = `${formatExport('Beginn;Verbrauch (kWh)', '1')}15.07.2026 13:00;2\n`;
  const file = write('P1.csv', text);
  const [question] = importData(register, [file]).questioned[0]?.questions ?? [];
  assert.match(question?.message ?? '', /line 6: P1 has a value for 2026-07/);
  assert.equal(sumWh('P1'), 0);
  importData(register, [file], { future: 'keep' });
  assert.deepEqual([sumWh('P1'), listFaults()], [6000, []]);
});

test('another reading leaves no billed value without a replacement', async (t) => {
  const community = await SharingCommunity.start({ members: [['roofG'], ['flat'], ['shop']] });
  t.after(() => community.stop());
  const { register } = community;
  const [day, next] = ['2025-05-01', '2025-05-02'];
  const writeDay = (noon: number): string => {
    const rows = Array.from({ length: 24 }, (_, hour) => {
      return `${day} ${String(hour).padStart(2, '0')}:00,${hour === 12 || hour === 23 ? noon : 0}`;
    });
    return community.write(`time,consumption (kWh)\n${rows.join('\n')}\n`);
  };
  const read = (file: string, options: ImportOptions) => importData(register, [file], options);
  const [a, b] = [writeDay(4), writeDay(1)];
  community.import(
    { day, point: 'roofG', kwh: { 12: '10' } },
    ...['roofG', 'flat', 'shop'].map((point) => ({ day: next, point, kwh: {} })),
  );
  read(a, { point: 'flat' });
  read(b, { point: 'shop' });
  await community.close(day);
  const [refusal] = read(a, { point: 'shop' }).refused;
  assert.equal(refusal?.code, 'CONFLICT');
  assert.match(refusal?.message ?? '', /flat.*2025-05-01 12:00 and 2025-05-01 23:00.*zeros/);
  assert.equal(read(a, { stamps: 'end' }).refused[0]?.code, 'CONFLICT');
  register.rehearse(() => assert.equal(read(a, { unit: 'Wh', accept: ['jump'] }).files.length, 1));
  const zeros = read(writeDay(0), { point: 'flat' }).files[0]?.source ?? 0;
  assert.deepEqual(
    [...read(a, { point: 'shop' }).refused, ...read(b, { point: 'flat' }).refused],
    [],
  );
  withdrawImports(register, [zeros]);
  const corrections = listAmounts(await community.close(next)).filter((one) => /corr/.test(one));
  assert.deepEqual(corrections, ['M2 correction -60', 'M3 correction 60']);
  assert.deepEqual((await community.audit()).faults, []);
});

test('a withdrawal names the profile behind the file, which is questioned once', async (t) => {
  const { write, run, json, sumWh, listFaults } = createCommunity(t);
  const file = write('P1.csv', formatExport('Beginn;Verbrauch', '2'));
  await json('import', file, '--unit', 'Wh', '--save-profile', 'my portal');
  const { out } = await run('import', '--withdraw', '1');
  assert.match(out, /--delete-profile 'my portal'[\s\S]*--save-profile 'my portal'/);
  await json('import', '--withdraw', '1', '--yes');
  assert.match((await run('import', file)).said, /withdrawn.*"my portal"/);
  assert.equal(sumWh('P1'), 0);
  await json('import', file, '--yes');
  assert.equal((await json('import', file)).values.unchanged, 4);
  await json('import', '--withdraw', '1', '--yes');
  await json('import', file, '--unit', 'kWh', '--save-profile', 'my portal');
  await json('import', write('2/P1.csv', formatExport('Beginn;Verbrauch', '2', '16.06.2026')));
  assert.deepEqual([sumWh('P1'), listFaults()], [16_000, []]);
});

test('a withdrawal names the other imports that supply the same values', async (t) => {
  const { run, importText } = createCommunity(t);
  const formatDay = (kwh: number): string =>
    formatCurve({ day: '2026-05-01', kwh: (quarter) => (quarter < 90 ? kwh : 0) });
  for (const text of [formatDay(1), formatDay(2), `${formatDay(2)}\n`]) importText(text);
  for (const [id, other] of [
    ['3', 2],
    ['2', 3],
  ] as const) {
    const { out } = await run('import', '--withdraw', id);
    assert.match(out, new RegExp(`same values[^]* ${other} +90 .*file-${other}\\.csv`));
    assert.doesNotMatch(out, /file-1/);
  }
});

test('a saved profile holds the unit and the times that were accepted', async (t) => {
  const formatDay = (day: number, wh: number): string =>
    [
      'Zeit;Verbrauch;Einspeisung (Wh)',
      ...[15, 30, 45].map((minute) => `${day}.06.2026 00:${minute};1;${wh}`),
    ].join('\n');
  for (const way of ['options', 'console', 'terminal']) {
    const { register, write, run, json, sumWh, listFaults } = createCommunity(t);
    const file = write('P1.csv', formatDay(15, 0));
    if (way === 'options') await json('import', file, '--yes', '--save-profile', 'portal');
    else if (way === 'console') {
      const { mapping } = inspectImport(register, file, {});
      importData(register, [file], { mapping, saveProfile: 'portal' });
    } else {
      typeLines(t, 'yes', 'portal');
      await run('import', file);
    }
    const next = write('next/P1.csv', formatDay(16, 1));
    assert.deepEqual(importData(register, [next]).refused, [], way);
    assert.deepEqual([sumWh('P1'), sumWh('P1', 'generation'), listFaults()], [6000, 3, []]);
  }
  const { register, write, json } = createCommunity(t);
  const ends = formatValues({ P1: { from: '2026-06-14T22:15Z', count: 96, kwh: '1' } })
    .split('\n')
    .slice(1)
    .flatMap((line) => (line === '' ? [] : `${line.split(',')[0]};1\n`));
  const file = write('P1.csv', `Zeit;Verbrauch (kWh)\n${ends.join('')}`);
  await json('import', file, '--save-profile', 'portal');
  assert.equal(listSavedProfiles(register)[0]?.profile.stamps, 'end');
});

test('--point gives overlapping files to one point only if each is named alone', async (t) => {
  const { root, register, write, run, json, sumWh } = createCommunity(t);
  const [titles, folder] = ['Beginn;Verbrauch (kWh)', join(root, 'in')];
  const a = write('in/a.csv', formatExport(titles, '1'));
  const b = write('in/b.csv', formatExport(titles, '3'));
  write('in/c.csv', formatExport(titles, '2', '16.06.2026'));
  for (const paths of [[folder], [folder], [a, b]]) {
    const { code, out } = await run('import', ...paths, '--point', 'P1', '--yes');
    assert.deepEqual([code, sumWh('P1')], ['CHECK_FAILED', 12_000]);
    assert.match(out, /b\.csv is not imported.*\n.*a\.csv.*P1/);
  }
  const watcher = new FolderWatcher(folder);
  const poll = () => watcher.poll(register, { point: 'P1' });
  assert.equal(((await poll()) ?? (await poll()))?.questioned.length, 1);
  await json('import', b, '--point', 'P2');
  const { files } = await json('import', folder, '--point', 'P2');
  const isNoted = ({ notes }: { notes: string[] }) => /--point was not applied/.test(notes.join());
  assert.deepEqual([files.map(isNoted), sumWh('P2')], [[true, false, true], 12_000]);
  write('in/d.csv', formatExport(titles, '4'));
  const left = typeLines(t, 'P1');
  await run('import', folder, '--point', 'P1');
  assert.deepEqual([left, sumWh('P1')], [[], 24_000]);
});

test('a year that is mistyped into the past is questioned', (t) => {
  const { importText } = createCommunity(t);
  const text = formatCurve({ day: '2026-06-15', kwh: () => 0.1 });
  const [file] = importText(text.replace('2026-06-15T10', '2025-06-15T10')).questioned;
  assert.match(file?.questions[0]?.message ?? '', /P1 has a few values on 2025-06-15/);
  assert.deepEqual(importText(text).questioned, []);
});

const EMPTY_FLAT = formatExport('Start;Consumption (kWh)', '0,001');

test('equal files for two points are two imports', async (t) => {
  const points = ['P1', 'P2', 'P3'];
  const { register, write, sumWh, listFaults } = createCommunity(t, { points });
  const read = (name: string, point?: string) =>
    importData(register, [write(name, EMPTY_FLAT)], point === undefined ? {} : { point });
  const listSums = (): number[] => points.map((id) => sumWh(id));
  read('flat-1.csv', 'P1');
  assert.equal(read('flat-2.csv').questioned.length, 1);
  const [second] = read('flat-2.csv', 'P2').files;
  assert.match(second?.notes.join() ?? '', /equals flat-1.csv/);
  for (const again of [read('flat-1.csv'), read('flat-2.csv'), read('copy.csv', 'P2')])
    assert.equal(again.values.unchanged, 4);
  assert.deepEqual([listSums(), listSources(register).length], [[4, 4, 0], 2]);
  read('flat-2.csv', 'P3');
  assert.deepEqual(listSums(), [4, 0, 4], 'the same name corrects the point');
  const watcher = new FolderWatcher(dirname(write('inbox/flat-4.csv', EMPTY_FLAT)));
  for (let i = 0; i < 2; i++) await watcher.poll(register, { point: 'P2' });
  assert.deepEqual(listSums(), [4, 4, 4]);
  withdrawImports(register, [second?.source ?? 0]);
  eraseMember(register, findMember(register, 1) ?? assert.fail(), true);
  assert.deepEqual([listSums(), listFaults()], [[0, 4, 0], []]);
  assert.deepEqual(
    listSources(register).map(({ isStored }) => isStored),
    [0, 0, 1],
  );
});

test('the console asks whose an equal file is', (t) => {
  const { register, write, sumWh } = createCommunity(t);
  const drop = (name: string, options: ImportOptions) =>
    importUploads({ register }, [{ name, path: write(name, EMPTY_FLAT) }], options)[0];
  drop('flat-1.csv', { point: 'P1' });
  assert.deepEqual(
    drop('flat-2.csv', {})?.questions.map(({ kind }) => kind),
    ['point'],
  );
  drop('flat-2.csv', { point: 'P2' });
  assert.deepEqual([sumWh('P1'), sumWh('P2')], [4, 4]);
});

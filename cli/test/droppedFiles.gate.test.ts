// What happens to a file between dropping and withdrawing it: guesses, holders, and old imports.
import assert from 'node:assert/strict';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { saveHolder } from '../../community/src/mandates/changes.js';
import { findMandate, findStoredHolder } from '../../community/src/mandates/mandate.js';
import { editMember, selectMember } from '../../community/src/office/editMember.js';
import { exportMemberList } from '../../community/src/office/exportList.js';
import { eraseMember } from '../../community/src/office/erase.js';
import { importList, previewList } from '../../community/src/office/listUploads.js';
import { describeLastList, withdrawList } from '../../community/src/office/memberLists.js';
import { recogniseBytes, recogniseFile } from '../../community/src/importing/fileKind.js';
import { importData } from '../../community/src/importing/importData.js';
import {
  findMemberByNumber,
  listMembers,
  updateMember,
} from '../../community/src/register/members.js';
import { listPoints } from '../../community/src/register/points.js';
import { listSources } from '../../community/src/register/sources.js';
import { findSourceFault } from '../../community/src/sharing/auditSources.js';
import { locateProfiles } from '../../formats/src/table/profiles.js';
import { LANGUAGES } from '../../messages/generated/languages.js';
import { createCommunity, formatExport } from './importCommunity.js';
import { searchFiles } from './registerFolder.js';

const [A, B] = ['AT0099990000000000000000000000001', 'AT0099990000000000000000000000002'];

function openLists(t: TestContext) {
  const community = createCommunity(t);
  const { register, write } = community;
  const upload = (rows: string) => {
    const path = write('list.csv', '');
    writeFileSync(
      path,
      `Mitglieds_Nr;Name;Kontoinhaber;Bezugszählpunkt;Mandat_Datum\n${rows}\n`,
      'latin1',
    );
    return { name: 'list.csv', path };
  };
  return {
    ...community,
    preview: (rows: string) => previewList(register, upload(rows), { columns: [] }),
    apply: (rows: string) =>
      importList(register, upload(rows), { columns: [], mayChangePayment: true }),
    withdraw: () => withdrawList(register, describeLastList(register)?.importedMs ?? 0),
    find: (number: string) => findMemberByNumber(register, number) ?? assert.fail(number),
  };
}

test('a German Excel list names the account holder, without a warning', (t) => {
  const { register, apply, preview, find } = openLists(t);
  const { warnings } = apply(`71;Haus Süd;Verwaltung;${A};11.01.2026\n72;Haus Ost;Ost Haus;;`);
  assert.deepEqual(warnings, []);
  const holders = ['71', '72'].map((number) => findMandate(register, find(number).id)?.holder);
  assert.deepEqual([...holders, find('71').mandateDate], ['Verwaltung', 'Haus Ost', '2026-01-11']);
  assert.equal(preview('71;Haus Süd;Verwaltung;;').changesPayment, false);
  assert.equal(preview('71;Haus Süd;Verein;;').changesPayment, true);
});

function importCsv({ register, write }: ReturnType<typeof createCommunity>, text: string) {
  const upload = { name: 'list.csv', path: write('list.csv', text) };
  return importList(register, upload, { columns: [], mayChangePayment: true });
}

const HOLDER = { name: '=Pia', street: 'Weg 1', postcode: '03000', town: 'Bern', country: 'CH' };

test('an exported list brings its account holders into another community', (t) => {
  const own = createCommunity(t, { points: ['P1', 'P2', 'P3'] });
  const holders = [{ ...HOLDER, bic: 'UBSWCHZH80A' }, { ...HOLDER, name: '', bic: '' }, undefined];
  for (const [i, holder] of holders.entries()) if (holder) saveHolder(own.register, i + 1, holder);
  for (const language of LANGUAGES) {
    const list = exportMemberList(own.register, language);
    const other = createCommunity(t, { points: [] });
    assert.deepEqual(importCsv(other, list).warnings, []);
    const copied = [1, 2, 3].map((id) => findStoredHolder(other.register, id));
    assert.deepEqual(structuredClone(copied), holders);
    assert.ok(importCsv(own, list).members.every(({ status }) => status === 'unchanged'));
  }
});

test("a holder's address stays with the holder, and a wrong one is left out", (t) => {
  const own = createCommunity(t);
  const stored = { ...HOLDER, bic: '' };
  saveHolder(own.register, 1, stored);
  const titles = 'Member number,Name,Account holder,Holder town,Holder country,Holder BIC';
  const apply = (cells: string) => {
    const { warnings, changesPayment } = importCsv(own, `${titles}\nM1,Member 1,${cells}\n`);
    return [{ ...findStoredHolder(own.register, 1) }, warnings.length, changesPayment];
  };
  assert.deepEqual(apply(',,Schweiz,'), [stored, 0, false]);
  assert.deepEqual(apply(',,Nowhere,wrong'), [stored, 2, false]);
  assert.deepEqual(apply(`,${'x'.repeat(36)},,`), [stored, 1, false]);
  assert.deepEqual(apply(',Thun,,'), [{ ...stored, town: 'Thun' }, 0, true]);
  const bare = { name: 'Kim', street: '', postcode: '', town: '', country: '', bic: '' };
  assert.deepEqual(apply('Kim,Basel,,'), [bare, 1, true]);
});

test('a member has several mail addresses, from a list or a form', (t) => {
  const own = createCommunity(t);
  const { register } = own;
  const both = 'kim@example.org, pia@example.org';
  for (const mark of ['; ', ',', ' ', '\n', ' / ', '，', '; KIM@example.org;']) {
    const cell = `"${both.replace(', ', mark)}"`;
    assert.deepEqual(importCsv(own, `Member number,Name,Email\n9,Kim,${cell}\n`).warnings, []);
    assert.equal(selectMember(register, 'pia@example.org').mail, both, mark);
  }
  const edit = (mail: string): string =>
    editMember(register, { member: selectMember(register, '9'), pairs: [`mail=${mail}`] }).mail;
  assert.equal(edit('a@example.org;b@example.org;'), 'a@example.org, b@example.org');
  const many = [...'abcdef'].map((name) => `${name}@example.org`).join();
  for (const wrong of ['a@example.org, b', 'a@example.org\nBcc: b@example.org', ';', many])
    assert.throws(() => edit(wrong), { code: 'USAGE' }, wrong);
  edit(both);
  const rows = 'ts,point,direction,kwh\n2026-06-15T10:00Z,P1,consumption,1\n';
  importData(register, [own.write('pia@example.org.csv', rows)]);
  assert.equal(eraseMember(register, selectMember(register, '9'), true).sourceFiles, 1);
});

test('the code page of a Windows file is noted only until a profile reads it', (t) => {
  const { register, write } = createCommunity(t);
  const isNoted = (day: number, options = {}): boolean => {
    const text = formatExport('Zeit;Zählpunkt;Verbrauch (kWh)', 'P1;1', `${day}.06.2026`);
    const file = write(`${day}.csv`, Buffer.from(text, 'latin1'));
    const { notes } = importData(register, [file], options).files[0] ?? assert.fail();
    return notes.includes('not UTF-8: read as windows-1252');
  };
  assert.deepEqual([isNoted(15, { saveProfile: 'portal' }), isNoted(16)], [true, false]);
});

test('a cell with two metering points is never stored as one', (t) => {
  const { preview, importText } = openLists(t);
  for (const mark of [', ', ' ', '/', ' und ', ' - ', '']) {
    assert.equal(preview(`71;Haus;;${A}${mark}${B};`).errors.length, 1, mark);
    const text = `ts;point;direction;kwh\n2026-06-15T10:00Z;${A}${mark}${B};import;1\n`;
    assert.equal(importText(text, { keepUnknown: true, accept: ['pointNumber'] }).values.new, 0);
  }
  assert.deepEqual(preview('71;Haus;;AT 00999900000 00000000000000000001;').errors, []);
});

test('a withdrawn list leaves the register as it was, and can be imported again', (t) => {
  const { register, apply, withdraw, find } = openLists(t);
  apply(`71;Haus Süd;Verwaltung;${A};`);
  const describe = () => [
    listMembers(register),
    listPoints(register),
    findMandate(register, find('71').id)?.holder,
  ];
  const before = describe();
  for (const _ of ['first', 'again']) {
    apply(`71;Haus West;Verein;${B};\n72;Haus Ost;;P9;`);
    assert.deepEqual(describeLastList(register)?.added, ['Haus Ost']);
    withdraw();
    assert.deepEqual(describe(), before);
  }
  assert.throws(withdraw, { code: 'NOT_FOUND' });
});

test('a list stays once something builds on it, and an erasure forgets it', (t) => {
  const { dir, register, apply, withdraw, find, importText } = openLists(t);
  apply(`71;Haus Nordwest;;${A};`);
  importText(`ts;point;direction;kwh\n2026-06-15T10:00Z;${A};import;1\n`);
  assert.throws(withdraw, /withdraw those imports first/);
  updateMember(register, { ...find('71'), mail: 'a@example.org' });
  assert.throws(withdraw, /has been edited/);
  eraseMember(register, find('71'), true);
  assert.deepEqual(searchFiles(join(dir, 'register'), 'Nordwest'), []);
});

test('a guess is stored only if it is accepted for that file, and then passes the audit', (t) => {
  const { register, write } = createCommunity(t);
  const titles = Array.from({ length: 96 }, (_, i) => `p${i + 1}`);
  const path = write('inbox/days.csv', `户号,日期,${titles}\nP1,2026-06-15${',0.1'.repeat(96)}\n`);
  assert.equal(importData(register, [path]).questioned[0]?.questions[0]?.kind, 'unit');
  const accept = ['unit', 'direction', 'column'] as const;
  assert.equal(importData(register, [join(path, '..')], { accept }).values.new, 0);
  assert.equal(importData(register, [join(path, '..')], { unit: 'kW' }).values.new, 0);
  assert.equal(importData(register, [path], { accept }).values.new, 96);
  assert.deepEqual(
    listSources(register).map((one) => findSourceFault(register, one)),
    [undefined],
  );
});

test('MSCONS codes may end in *255, and an import that left them out passes the audit', (t) => {
  const { register, importText } = createCommunity(t);
  const format = (point: string, code: string): string =>
    `LOC+172+${point}'PIA+5+1-1?:${code}:SRW'QTY+220:1:KWH'` +
    "DTM+163:202606151000?+00:303'DTM+164:202606151015?+00:303'";
  const body = format('P1', '1.29.0') + format('P2', '1.29.0*255');
  assert.equal(importText(`UNH+1+MSCONS:D:04B'${body}UNT+12+1'`).values.new, 2);
  const audit = () => findSourceFault(register, listSources(register)[0] ?? assert.fail());
  assert.equal(audit(), undefined);
  register.run("DELETE FROM deliveries WHERE point = 'P2'");
  assert.match(audit() ?? '', /lacks its values/);
  register.run("UPDATE sources SET reading = json_remove(reading, '$.readsLongCodes')");
  assert.equal(audit(), undefined);
});

test('the sample of each profile is taken for its own kind of file', () => {
  const mistaken = (['meters', 'members', 'prices'] as const).flatMap((kind) =>
    readdirSync(locateProfiles(kind)).filter(
      (name) => !name.endsWith('.toml') && recogniseFile(join(locateProfiles(kind), name)) !== kind,
    ),
  );
  assert.deepEqual(mistaken, []);
});

test("one day's payments with an IBAN and an amount are taken for a bank's export", () => {
  const text = 'Date;Name;IBAN;Text;Amount\n09.01.2027;A;AT611904300234573201;RF18;1,20\n';
  assert.equal(recogniseBytes('export.csv', Buffer.from(text)), 'bank');
});

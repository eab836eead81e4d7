// Member lists of other programs and of unknown layout, and the cells that an import leaves out.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import * as fc from 'fast-check';
import { listSavedMappings } from '../../community/src/importing/listColumns.js';
import { writeCommunity } from '../../community/src/register/community.js';
import { mergeMembers } from '../../community/src/importing/importMembers.js';
import { MAX_MEMBER_ROWS, MAX_NAMESAKES } from '../../community/src/register/limits.js';
import { FIELDS } from '../../community/src/register/memberFields.js';
import { readMemberList } from '../../community/src/importing/memberList.js';
import { listMembers, NO_DETAILS } from '../../community/src/register/members.js';
import { listPoints } from '../../community/src/register/points.js';
import { listMemberProfiles } from '../../formats/src/members/profile.js';
import { locateProfiles } from '../../formats/src/table/profiles.js';
import { assertProperty } from '../../test/property.js';
import { createRegisterFolder } from './registerFolder.js';

type Shown = Record<string, unknown> & { readonly points: Record<string, string | null>[] };

const createPoint = (n: number): string => `AT009999${String(n).padStart(25, '0')}`;
const [ONE, TWO] = [createPoint(1), createPoint(2)];

/** A member as the profiles' samples write one: without defaults, and with a line for a point. */
function summarise({ points, ...details }: Shown): Record<string, unknown> {
  const given = Object.entries(NO_DETAILS).filter(([name, usual]) => details[name] !== usual);
  return {
    ...Object.fromEntries(given.map(([name]) => [name, details[name]])),
    points: points.map(
      ({ id, direction, from, to, factor }) =>
        `${id} ${direction} ${from ?? ''}..${to ?? ''} ${factor}`,
    ),
  };
}

function createImporter(t: TestContext) {
  const folder = createRegisterFolder(t);
  const load = async (list: string | Uint8Array, ...options: string[]) => {
    const file = folder.write('list.csv', list);
    return JSON.parse((await folder.run('members', 'import', file, '--json', ...options)).out);
  };
  const list = async (): Promise<Record<string, unknown>[]> =>
    (await folder.json('members', 'list')).members.map(summarise);
  return { load, list, ...folder };
}

for (const { id, columns, sample } of listMemberProfiles())
  test(`the profile ${id} reads its sample`, async (t) => {
    const { json, list } = createImporter(t);
    for (const name of Object.keys(columns))
      assert.ok(
        FIELDS.some((field) => field === name),
        name,
      );
    const file = join(locateProfiles('members'), `${id}.csv`);
    const { profile, warnings } = await json('members', 'import', file, '--yes');
    assert.deepEqual([profile, warnings], [id, sample.warnings]);
    assert.deepEqual(await list(), structuredClone(sample.members));
  });

test("eegfaktura's allotted part is a factor, and another list's is reported", async (t) => {
  const { load, list } = createImporter(t);
  const rows = `\nMember 1;${ONE};CONSUMPTION;50\nMember 2;${TWO};GENERATION;40\n`;
  const { warnings } = await load(`Name;Zählpunkt;Richtung;Anteil${rows}`, '--dry-run');
  assert.deepEqual(warnings, [
    'line 3: a point of generation has no fraction, so "Anteil" is not read',
  ]);
  const titles = 'Name;Zählpunkt;Energierichtung;Zugeteilte Menge in Prozent';
  const mixed = await load(titles + rows.replace(';40', ';0.4'), '--dry-run');
  assert.match(mixed.warnings.join(), /^line 3: the factor 0.4 is read as 0.4%/);
  await load(titles + rows);
  assert.deepEqual(
    (await list()).map(({ points }) => points),
    [[`${ONE} consumption .. 50%`], [`${TWO} generation .. 40%`]],
  );
});

test('the header is the row with the most known titles, and hints are skipped', async (t) => {
  const { load, list } = createImporter(t);
  const { notes } = await load(
    '[hint];Vorname oder Firma;Nachname;;\n[hint];;;;\n' +
      'Netzbetreiber;Name 1;Name 2;Zählpunkt;Energierichtung\n[hint];;;;\n' +
      `AT009999;Member;One;${ONE};CONSUMPTION\n`,
  );
  assert.match(notes.join(), /titles are in line 3.*not read: line 4.*"Netzbetreiber"/);
  await load('Name;Art;Lage\nMember Two;Haushalt;Stadt\n[vacant];;\n', '--yes');
  await load(`Name;Zählpunkt;Richtung\nTotal;${TWO};Bezug\nSumme;1;\n`);
  await load('Name\n---\nThree, Member\n');
  assert.deepEqual(
    (await list()).map(({ name }) => name),
    ['Member One', 'Member Two', '[vacant]', 'Total', 'Three, Member'],
  );
});

test('a member with points at two addresses keeps the first', async (t) => {
  const { load, list } = createImporter(t);
  const { omitted } = await load(
    'MitgliedsNr;Name;Straße;Zählpunkt;Energierichtung\n' +
      `1;Town;Road 1;${ONE};CONSUMPTION\n1;Town;Road 2;${TWO};CONSUMPTION\n`,
  );
  assert.deepEqual(omitted, [{ column: 'Straße', reason: 'otherAddress', count: 1, firstLine: 3 }]);
  const points = [ONE, TWO].map((id) => `${id} consumption .. 100%`);
  assert.deepEqual(await list(), [{ number: '1', name: 'Town', address: 'Road 1', points }]);
  const { warnings } = await load('MitgliedsNr;Name;Straße\n2;Farm;Road 3\n3;Farm;Road 3\n');
  assert.match(warnings.join(), /^lines 2 and 3: one person with two member numbers/);
});

test('numbers are read as spreadsheets write them', (t) => {
  const rows = 'A;P1;4.025E+01;3.0\nB;P2;１２．５;２\n';
  const file = createRegisterFolder(t).write('list.csv', `name;point;fraction;rank\n${rows}`);
  assert.deepEqual(
    readMemberList(file).entries.map(({ points: [point] }) => [point?.fractionPpm, point?.rank]),
    [
      [402_500n, 3],
      [125_000n, 2],
    ],
  );
});

test('lists in GBK and Windows-1252 are read as written', async (t) => {
  const { load, list } = createImporter(t);
  for (const bytes of [
    '\xbb\xa7\xba\xc5,\xd0\xd5\xc3\xfb,\xb5\xd8\xd6\xb7,\xb5\xe7\xb1\xed\xba\xc5,direction\n' +
      '1,\xb3\xc9\xd4\xb1\xabh,\xd2\xbb\xba\xc5,990000000001,\xd3\xc3\xb5\xe7\n',
    'name;address\r\nMember 1;Gr\xf6\xdfenweg 1\r\n',
    'name;address\r\nMember \x8a\x9e;1 rue de l\x92Exemple\r\nBoutique C\x9cur;2 rue\r\n',
  ])
    await load(Buffer.from(bytes, 'latin1'), '--yes');
  assert.deepEqual(
    (await list()).map(({ name, address }) => `${name}: ${address}`),
    [
      '成员玥: 一号',
      'Member 1: Größenweg 1',
      'Member Šž: 1 rue de l’Exemple',
      'Boutique Cœur: 2 rue',
    ],
  );
});

test('text that is no point number is a warning, which stops the import', async (t) => {
  const { register, load } = createImporter(t);
  const head = 'Name;Zählpunkt;Richtung\nMember 1;folgt;Bezug\n';
  const both = `${head}Member 2;${ONE.slice(0, -2)};Bezug\n`;
  assert.deepEqual((await load(head, '--dry-run')).warnings, []);
  const { warnings, imported } = await load(both);
  assert.match(warnings.join(), /^line 2: "folgt" does not look .*line 3: .* has 31 characters/);
  assert.equal(imported, false);
  writeCommunity(register, { country: 'AT' });
  assert.equal((await load(head)).imported, false);
  assert.equal((await load(head, '--yes')).imported, true);
  assert.deepEqual((await load('Name;Zähler;Richtung\nMember 3;4711;Bezug\n')).warnings, []);
});

test('confirmed columns are remembered for the same titles, and can be changed', async (t) => {
  const { register, load, list, run, write } = createImporter(t);
  const text = 'Wer;Ort;Ort;Notiz\nMember 1;Graz;Linz;x\n';
  const refusal = await run('members', 'import', write('list.csv', text));
  assert.match(refusal.message, /--column\): the titles are Wer, Ort, Ort \(2\), Notiz/);
  await load(text, '--column', 'Wer=name', '--yes', '--dry-run');
  assert.deepEqual(listSavedMappings(register), []);
  await load(text, '--column', 'Wer=name', '--yes');
  const next = await load('Notiz;Wer;Ort;Ort\ny;Member 2;Graz;Linz\n');
  assert.deepEqual([next.remembered, next.imported, next.notes.length], [true, true, 2]);
  await load(text.replace('1', '3'), '--column', 'Ort (2)=city', '--yes');
  await load(text.replace('1', '4'));
  assert.deepEqual(
    (await list()).map(({ address }) => address),
    ['Graz', 'Graz', 'Linz', 'Linz'],
  );
  await load('Kunde\nMember 5\n', '--column', 'Kunde=name');
  await load('Person\nMember 6\n', '--column', 'Person=name', '--remember');
  for (const title of ['Kunde', 'Person']) assert.ok((await load(`${title}\nMember 7\n`)).imported);
});

test('a list beyond the limits is refused', async (t) => {
  const { load, run, write } = createImporter(t);
  for (const text of [`name\n${'a\n'.repeat(MAX_MEMBER_ROWS + 1)}`, `name\na${';a'.repeat(1000)}`])
    assert.equal(
      (await run('members', 'import', write('list.csv', `name;${text}`))).code,
      'TOO_LARGE',
    );
  const rows = Array.from({ length: MAX_NAMESAKES + 9 }, (_, i) => `Household;Road ${i}\n`);
  const { errors } = await load(`name;address\n${rows.join('')}`);
  assert.deepEqual(errors, ['line 102: several members have this name; add numbers']);
});

const createDay = (year: number, n: number): string => `${year}-01-${10 + n}`;
const countDays = (day: string): number => Date.parse(day) / 86_400_000;

/** For a title, the cell of row `n`, and what the register holds if the cell was taken. */
const CELLS: Readonly<Record<string, (n: number) => readonly [string, string?]>> = {
  street: (n) => [`Road${n}x`],
  Straße: (n) => [`Weg${n}x`],
  postcode: (n) => [`Code${n}x`],
  city: (n) => [`Town${n}x`],
  mail: (n) => [n % 2 ? `m${n}@example.org` : `none${n}x`],
  iban: (n) => [`iban${n}x`],
  mandate: (n) => [`Mandate${n}x`],
  group: (n) => [`Group${n}x`],
  point: (n) => [createPoint(n)],
  meter: (n) => [`Serial${n}x`],
  'consumption point': (n) => [createPoint(100 + n)],
  'generation point': (n) => [createPoint(200 + n)],
  direction: (n) => {
    const direction = n % 2 ? 'generation' : 'consumption';
    return [direction, `(${createPoint(n)}|Serial${n}x)","direction":"${direction}`];
  },
  from: (n) => [createDay(2026, n), `"firstDay":${countDays(createDay(2026, n))}`],
  to: (n) => [createDay(2027, n), `"lastDay":${countDays(createDay(2027, n))}`],
  factor: (n) => [`${n + 1}%`, `"factorPpm":"${n + 1}0000"`],
  fraction: (n) => [`${n + 1}%`, `"fractionPpm":"${n + 1}0000"`],
  rank: (n) => [`${n + 1}`, `"rank":${n + 1}\\b`],
  note: (n) => [`Note${n}x`],
  '': (n) => [`Untitled${n}x`],
};

const LISTS = fc.record({
  titles: fc.array(fc.constantFrom(...Object.keys(CELLS)), { minLength: 1, maxLength: 10 }),
  rows: fc.array(
    fc.record({
      member: fc.nat(4),
      filled: fc.array(fc.boolean(), { minLength: 10, maxLength: 10 }),
    }),
    { minLength: 1, maxLength: 6 },
  ),
});

test('every filled cell is in the register, or is reported with its count and line', async (t) => {
  const { register, write } = createRegisterFolder(t);
  const reasons = new Set<string>();
  const property = fc.property(LISTS, ({ titles, rows }) => {
    // A repeated column has other values than the first of its title.
    const cells = rows.map(({ filled }, n) =>
      titles.map((title, i) => {
        if (!filled[i]) return undefined;
        return titles.indexOf(title) === i ? CELLS[title]?.(n) : ([`Again${n}x`] as const);
      }),
    );
    const lines = rows.map(({ member }, n) => [
      ...[member + 1, `Member ${member}`],
      ...(cells[n] ?? []).map((cell) => cell?.[0] ?? ''),
    ]);
    const text = [['member number', 'name', ...titles], ...lines].map((line) => line.join(';'));
    const list = readMemberList(write('list.csv', text.join('\n')));
    register.rehearse(() => {
      const { errors, warnings, notes, omitted } = mergeMembers(register, list);
      fc.pre(errors.length === 0);
      const stored = JSON.stringify([listMembers(register), listPoints(register)], (_, value) =>
        typeof value === 'bigint' ? String(value) : value,
      );
      const said = JSON.stringify([warnings, notes]);
      for (const i of titles.keys()) {
        const lost = cells.flatMap(({ [i]: cell }, n) =>
          cell === undefined || new RegExp(cell[1] ?? cell[0]).test(stored) ? [] : [n + 2],
        );
        const reported = omitted.filter(({ column }) => column.index === i + 2);
        const count = reported.reduce((sum, one) => sum + one.count, 0);
        const firstLine = Math.min(...reported.map((one) => one.firstLine));
        assert.deepEqual([count, firstLine], [lost.length, Math.min(...lost)], text.join('\n'));
        for (const { column, reason } of reported) {
          reasons.add(reason);
          assert.ok(said.includes(`"title":${JSON.stringify(column.label ?? column.title)}`));
        }
      }
    });
  });
  await assertProperty(property, { numRuns: 600 });
  assert.equal(reasons.size, 6, `the lists showed only ${[...reasons]}`);
});

test('a closing sum and a trailing separator change no member', (t) => {
  const { write } = createRegisterFolder(t);
  const rows = `Kim;${ONE};consumption;40%\nPia;${TWO};consumption;60%\n`;
  const table = `Name;Metering point;Direction;Share\n${rows}`;
  for (const sum of ['', 'Total;;;100%\n', 'Summe:;2;;\n'])
    for (const lineEnds of [/^$/g, /\n/g, /\n/, /(?<=%)\n/g]) {
      const text = (table + sum).replace(lineEnds, ';\n');
      const { entries, warnings, errors } = readMemberList(write('list.csv', text));
      const names = entries.map(({ details }) => details.name);
      assert.deepEqual([...names, ...warnings, ...errors], ['Kim', 'Pia'], text);
    }
});

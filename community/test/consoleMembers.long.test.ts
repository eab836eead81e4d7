// The console's members, meter data and prices in a sharing community, over HTTP.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { extractText } from 'unpdf';
import { zipSync } from 'fflate';
import { listAuditEntries } from '../src/access/auditLog.js';
import { type DayRows, formatRows } from '../../cli/test/sharingCommunity.js';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { LANGUAGES } from '../../bills/src/statement/words.js';
import { fetchCommunity, readHomeInvitation } from '../../home/src/join/invitation.js';
import { messages } from '../../messages/generated/en/errors.js';
import { type Explanation, formatExplanation } from '../../messages/src/explanation.js';
import { closeBilling } from '../src/billing/runs.js';
import { Jobs } from '../src/console/server/jobs.js';
import { BACKGROUND } from '../src/console/server/messages.js';
import { startTestConsole, type TestConsole } from './console.js';

const ODD_NAME = '<b>&"=1+1';
const IBAN = 'AT611904300234573201';
const HOUR_MS = 3_600_000;
const POINT = {
  direction: 'consumption',
  from: '',
  to: '',
  factor: '',
  fraction: '',
  rank: '',
} as const;

let site: TestConsole;
before(async () => {
  site = await startTestConsole({ intervalMinutes: 60 });
});
after(() => site.stop());

const listStates = async (): Promise<string[]> =>
  (await site.call('members_list', {})).map(({ number, state }) => `${number} ${state}`);

/** In April 2025, A buys 1 kWh and B 2 kWh of the 3 kWh that CG makes each noon. */
function createApril(): DayRows[] {
  const days = Array.from({ length: 30 }, (_, i) => formatDay(parseDay('2025-04-01') + i));
  return days.flatMap((day) =>
    ['A', 'B', 'CG'].map((point, i) => ({ day, point, kwh: { 12: String(i + 1) } })),
  );
}

async function drop(rows: readonly DayRows[]) {
  const uploads = [await site.upload('values.csv', formatRows(rows, HOUR_MS))];
  return (await site.call('data_import', { uploads }))[0] ?? assert.fail('no result');
}

test('the example list is read without a warning in every language', async () => {
  for (const language of LANGUAGES) {
    const upload = await site.upload(
      'list.csv',
      await site.download('members_example', { language }),
    );
    const { members, warnings, errors } = await site.call('members_previewList', { upload });
    assert.deepEqual([members.length, warnings, errors], [2, [], []], language);
  }
  assert.deepEqual(await listStates(), []);
});

test('a list with unknown titles is mapped, previewed and then imported', async () => {
  const upload = await site.upload(
    'list.csv',
    `Wer;Zählpunkt;Richtung;IBAN;Sprache\n` +
      `"${ODD_NAME.replace('"', '""')}";A;Bezug;${IBAN};Deutsch\n` +
      'Member 2;B;Bezug;;\nMember 3;CG;Erzeugung;;\n',
  );
  const first = await site.call('members_previewList', { upload });
  assert.deepEqual([first.errors.length, first.columns[0]?.title], [1, 'Wer']);
  const choices = { upload, columns: [{ title: 'Wer', field: 'name' as const }] };
  const preview = await site.call('members_previewList', choices);
  assert.deepEqual(
    [preview.errors, preview.changesPayment, preview.samples[0]],
    [[], true, ODD_NAME],
  );
  // Leaving out the flag would avoid the question for the password.
  await assert.rejects(site.call('members_importList', choices), { code: 'CONFLICT' });
  assert.deepEqual(await listStates(), []);
  await site.call('members_importList', { ...choices, mayChangePayment: true });
  assert.deepEqual(await listStates(), ['M1 noData', 'M2 noData', 'M3 noData']);
  const { details } = await site.call('members_get', { id: 1 });
  assert.deepEqual([details.name, details.iban, details.language], [ODD_NAME, IBAN, 'de']);
  assert.equal((await site.call('members_previewList', choices)).changesPayment, false);
  const next = await site.call('members_previewList', { upload });
  assert.deepEqual([next.isRemembered, next.errors, next.columns[0]?.field], [true, [], 'name']);
  assert.deepEqual(next.firstRows[1], { line: 3, cells: ['Member 2', 'B', 'Bezug', '', ''] });
});

test('a list that changes who pays what needs the password', async () => {
  for (const [titles, cells, changesPayment] of [
    ['Address', 'Road 2', false],
    ['Group', 'reduced', true],
    ['Metering point;Direction', 'G;generation', true],
  ] as const) {
    const upload = await site.upload('list.csv', `Name;${titles}\nMember 2;${cells}\n`);
    const preview = await site.call('members_previewList', { upload });
    assert.deepEqual([preview.errors, preview.changesPayment], [[], changesPayment], titles);
  }
});

test('a form that is refused changes nothing', async () => {
  const details = { name: 'Renamed' };
  const [held] = (await site.call('members_get', { id: 1 })).points;
  const refusals = [
    [{ details: { ...details, iban: 'AT00' } }, 'USAGE'],
    [{ details, points: [{ ...POINT, id: 'A' }] }, 'CONFLICT'],
    [{ details, points: [{ ...POINT, id: 'D', factor: '101' }] }, 'USAGE'],
    [{ details, removed: [held?.row ?? 0] }, 'CONFLICT'],
  ] as const;
  for (const [form, code] of refusals)
    await assert.rejects(site.call('members_save', { id: 2, ...structuredClone<object>(form) }), {
      code,
    });
  assert.equal((await site.call('members_get', { id: 2 })).details.name, 'Member 2');
});

test('the calendar grades each day and names the members with gaps', async () => {
  const flaws: Readonly<Record<string, Partial<DayRows>>> = {
    '2025-04-03 A': { kwh: { 5: null, 6: null, 12: '1' } },
    '2025-04-03 B': { quality: 'provisional' },
    '2025-04-04 B': { quality: 'provisional' },
    '2025-04-05 B': { quality: 'substitute' },
  };
  const rows = createApril().map((row) => ({ ...row, ...flaws[`${row.day} ${row.point}`] }));
  const result = await drop([...rows, { day: '2025-04-01', point: 'X', kwh: {} }]);
  assert.deepEqual([result.name, result.values.new], ['values.csv', 3 * 30 * 24 - 2]);
  assert.deepEqual(
    result.unknown.map(({ id }) => id),
    ['X'],
  );
  const summary = await site.call('data_summary', {});
  assert.deepEqual([summary.month, summary.dueDays, summary.completeDays], ['2025-04', 30, 28]);
  assert.deepEqual(
    summary.days.slice(1, 5).map(({ grade }) => grade),
    ['complete', 'missing', 'provisional', 'substitute'],
  );
  assert.deepEqual(
    summary.gaps.map((gap) => [gap.name, gap.missingDays, gap.provisionalDays]),
    [
      [ODD_NAME, 1, 0],
      ['Member 2', 0, 2],
    ],
  );
  const { points } = await site.call('data_day', { day: '2025-04-03' });
  assert.deepEqual(
    points.map(({ id, intervals }) => `${id} ${intervals}`),
    ['A 2', 'B 24'],
  );
  await drop(createApril());
  assert.deepEqual((await site.call('data_summary', {})).gaps, []);
  assert.deepEqual(await listStates(), ['M1 active', 'M2 active', 'M3 active']);
});

test('a refusal names what the form offers, not an option of a command', async () => {
  const removed = (await site.call('members_get', { id: 1 })).points.map(({ row }) => row);
  await assert.rejects(
    site.call('members_save', { id: 1, removed }),
    ({ explanation }: { explanation: Explanation }) =>
      /give it a last day instead/.test(formatExplanation(explanation, messages, 'page')),
  );
  // Without a month, a close needs no password, so it must not begin a run.
  await assert.rejects(site.call('billing_close', { allowGaps: true }), { code: 'USAGE' });
});

test('a choice for one file of an archive leaves the others alone', async () => {
  const createTable = (title: string, day: string): Buffer =>
    Buffer.from(`time,${title}\n${[10, 11, 12].map((hour) => `${day} ${hour}:00,2\n`).join('')}`);
  const archive = zipSync({
    'CG.csv': createTable('Lieferung', '2025-05-01'),
    'A.csv': createTable('consumption', '2025-05-01'),
  });
  const uploads = [await site.upload('may.zip', archive)];
  const accept = ['unit' as const, 'stamps' as const];
  const [refused, read] = await site.call('data_import', { uploads, reading: { accept } });
  assert.deepEqual(
    [refused?.name, refused?.isRefused, read?.values.new],
    ['may.zip/CG.csv', true, 3],
  );
  assert.ok(!JSON.stringify(refused).includes(site.dir));
  const { mapping } = await site.call('data_inspect', {
    upload: uploads[0] ?? '',
    only: refused?.name,
  });
  const columns = mapping.columns.map((one) =>
    one.title === 'Lieferung' ? { ...one, holds: 'generation' as const } : one,
  );
  const reading = { mapping: { ...mapping, columns, unit: 'Wh' as const } };
  const again = await site.call('data_import', { uploads, only: 'may.zip/CG.csv', reading });
  assert.deepEqual(
    again.map(({ name, values }) => [name, values.new]),
    [['may.zip/CG.csv', 3]],
  );
  await site.call('data_import', { uploads: [await site.upload('letter.csv', 'Dear treasurer')] });
  const log = await site.useOffice(({ register }) => listAuditEntries(register));
  assert.deepEqual(
    log.slice(0, 3).map(({ outcome }) => outcome),
    ['FILE_FORMAT', 'done', 'done'],
  );
});

test('the preview of new prices is what the invoices then say', async () => {
  const form = { from: '2025-04-01', buy: '0.2', sell: '0.15', monthlyFee: '1.5', vat: '20' };
  const given = { form: { ...form, creditVat: '20' } };
  const { effect } = await site.call('tariffs_preview', given);
  assert.ok(typeof effect === 'object');
  assert.deepEqual([effect.from, effect.to], ['2025-04-01', '2025-04-30']);
  const expected = [900n, 1620n, -1170n];
  assert.deepEqual(
    effect.members.map(({ cents }) => cents[1]),
    expected,
  );
  assert.deepEqual(
    effect.members.map(({ cents }) => cents[0]),
    [300n, 600n, -900n],
  );
  const fixed = await site.call('tariffs_previewKey', { key: 'static' });
  assert.deepEqual(typeof fixed === 'object' && fixed.sharedMicroKwh, [90_000_000n, 0n]);
  await site.call('tariffs_publish', given);
  const { sharing } = await site.call('tariffs_list', {});
  assert.deepEqual(
    sharing?.versions.map(({ state }) => state),
    ['past', 'current'],
  );
  await site.useOffice((office) =>
    closeBilling(office, { month: '2025-04', allowNoAddress: true }),
  );
  const members = await site.call('members_list', {});
  assert.deepEqual(
    members.map(({ lastBill }) => lastBill?.cents),
    expected,
  );
  assert.deepEqual(
    members.map(({ openCents }) => openCents),
    expected,
  );
});

test('a tariff file with an index says what it lacks, and takes its prices by file', async () => {
  await site.call('members_save', { id: 2, details: { group: 'reduced' } });
  const text =
    'from = 2025-06-01\n[[group]]\nname = "all"\nbuy = { index = "spot" }\nsell = "0.1"\n';
  const upload = await site.upload('tariff.toml', text);
  const { effect, ungrouped } = await site.call('tariffs_preview', { upload });
  assert.deepEqual([effect, ungrouped], ['noIndex', ['Member 2']]);
  await site.call('tariffs_publish', { upload });
  const prices = 'ts,EUR/kWh\n2025-06-01T00:00Z,0.08\n2025-06-01T01:00Z,0.09\n';
  const index = { name: 'spot', upload: await site.upload('spot.csv', prices) };
  const { lowest, highest } = (await site.call('tariffs_previewIndex', index)).preview?.file ?? {};
  assert.deepEqual([lowest, highest], [8000n, 9000n]);
  await site.call('tariffs_publishIndex', index);
  const { sharing } = await site.call('tariffs_list', {});
  assert.deepEqual(sharing?.indexes, [{ name: 'spot', untilMs: Date.UTC(2025, 5, 1, 2) }]);
});

test('a late value and a move in a closed month are pending corrections', async () => {
  await drop([
    { day: '2025-04-10', point: 'A', kwh: { 12: '4' }, version: '2025-07-01T00:00:00Z' },
  ]);
  const move = { id: 2, day: '2025-04-28' };
  await assert.rejects(site.call('members_moveOut', { ...move, successor: 2 }), { code: 'USAGE' });
  await site.call('members_moveOut', { ...move, successorName: 'Member 4' });
  assert.deepEqual(await listStates(), ['M1 active', 'M2 movedOut', 'M3 active', 'M4 active']);
  const { corrections, days } = await site.call('data_summary', { month: '2025-04' });
  assert.ok(days.every(({ isClosed }) => isClosed));
  assert.deepEqual(
    corrections.map(({ number, from, to }) => `${number} ${from} ${to}`),
    ['M1 2025-04-10 2025-04-10', 'M2 2025-04-29 2025-04-30', 'M4 2025-04-29 2025-04-30'],
  );
});

test('a stored day outlasts a restart and a new member, but no new value', async () => {
  await drop([
    { day: '2025-04-11', point: 'A', kwh: { 12: '4' }, version: '2025-07-01T00:00:00Z' },
  ]);
  const listCorrected = async (): Promise<string[]> =>
    (await site.call('data_summary', {})).corrections.map(({ number, to }) => `${number} ${to}`);
  const before = await listCorrected();
  // A wrong result in the table shows whether the day is computed again.
  const spoil = "UPDATE day_results SET value = '[3]' WHERE subject = 'corrections' AND day = ?";
  await site.useOffice(({ register }) => register.run(spoil, parseDay('2025-04-11')));
  await site.halt();
  await site.start();
  const points = [{ ...POINT, id: 'N', from: '2025-06-01' }];
  await site.call('members_save', { details: { name: 'Member 5' }, points });
  assert.ok((await listCorrected()).includes('M3 2025-04-11'));
  await drop([
    { day: '2025-04-11', point: 'A', kwh: { 12: '5' }, version: '2025-07-02T00:00:00Z' },
  ]);
  assert.deepEqual(await listCorrected(), before);
});

/** The ids of the members whom the stored days name. */
function listStoredCorrections(): Promise<number[]> {
  const sql = `SELECT DISTINCT atom FROM day_results, json_each(day_results.value)
    WHERE subject = 'corrections' ORDER BY atom`;
  return site.useOffice(({ register }) =>
    register.all<{ atom: number }>(sql).map(({ atom }) => atom),
  );
}

test('the upkeep stores the days that are missing', async () => {
  await site.useOffice(async ({ register, config }) => {
    register.run('DELETE FROM day_results');
    const jobs = new Jobs({ config, seed: new Uint8Array(32) });
    const outcome = await jobs.start({ name: BACKGROUND, params: 'upkeep', operator: '' }).outcome;
    await jobs.close();
    assert.equal(outcome.kind, 'json', JSON.stringify(outcome));
  });
  assert.deepEqual(await listStoredCorrections(), [1, 2, 4]);
});

async function checkReadableExport(id: number, secret: string): Promise<void> {
  await site.call('mandate_save', { member: id, name: 'Pia', town: 'Bern', country: 'CH' });
  await site.call('members_save', { id, details: { language: 'de' } });
  const pdf = new Uint8Array(await site.download('members_export', { id, format: 'pdf' }));
  const text = (await extractText(pdf, { mergePages: true })).text.replace(/\s+/g, ' ');
  const { details, points } = await site.call('members_get', { id });
  const documents = await site.call('billing_documents', { member: id });
  assert.ok(points.length > 0 && documents.length > 0);
  for (const part of [
    'Ihre Daten',
    `Mitgliedsnummer ${details.number}`,
    'Kontoinhaber Pia Bern CH',
    'Messwerte von 31 Tagen',
    'Ihre abgerechnete Energie',
    'Endsaldo',
    '36 Monate',
    ...points.map((point) => point.id),
    ...documents.map(({ number }) => number),
  ])
    assert.ok(text.includes(part), `${part} is missing in: ${text}`);
  assert.ok(!text.includes(secret) && !text.includes('Member 2'));
}

test("a member's link, supplier, export and erasure", async () => {
  const id = 1;
  const { url, expiresMs } = await site.call('members_issueLink', { id });
  assert.ok(url.includes('#link='));
  await site.call('members_setSupplier', { id, prices: { buy: '0.31', sell: '0' } });
  const page = await site.call('members_get', { id });
  assert.deepEqual([page.linkExpiresMs, page.supplier?.buy[0]?.base], [expiresMs, 31_000n]);
  await site.call('members_revokeLink', { id });
  await site.call('members_setSupplier', { id });
  const bare = await site.call('members_get', { id });
  assert.deepEqual([bare.linkExpiresMs, bare.supplier], [undefined, undefined]);
  const exported = JSON.parse(String(await site.download('members_export', { id })));
  assert.equal(exported.member.name, ODD_NAME);
  await checkReadableExport(id, exported.member.secret);
  assert.equal((await site.call('members_previewErasure', { id })).days, 31);
  await assert.rejects(site.call('members_erase', { id }), { code: 'NOT_READY' });
  assert.deepEqual(await listStoredCorrections(), [id, 2, 4]);
  await site.call('members_erase', { id, force: true });
  assert.ok(!existsSync(join(site.dir, 'register', 'uploads')), 'dropped files name the member');
  assert.deepEqual(await listStoredCorrections(), [2, 4], "the others' days are stored again");
  await assert.rejects(site.call('members_get', { id }), { code: 'NOT_FOUND' });
  assert.ok(!site.log.includes('Member 2') && !site.log.includes(IBAN));
});

test('joining 3.1: an invited home learns that its readings stay off the chain', async () => {
  const { text } = await site.call('members_invite', { name: 'Guest' });
  const { invitation } = readHomeInvitation(text, false);
  assert.equal((await fetchCommunity(invitation))?.storesReadings, false);
});

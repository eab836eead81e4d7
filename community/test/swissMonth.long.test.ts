// A month of Swiss values is ready once its totals have come, or after the fifth working day. Each
// test continues the one before.
// Needs its own process: it moves the clock.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { DAY_MS } from '../../core/src/time.js';
import { formatEnglish } from '../../messages/src/explainedError.js';
import { Site, setClock, startSharing } from '../../test/books/site.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { tryJobs } from '../src/console/background/schedule.js';
import { deleteMember } from '../src/office/erase.js';
import { findMember } from '../src/register/members.js';
import { closeRun } from '../src/sharing/close.js';
import { createSdatE31, createSdatE66, type SdatE31Options } from './deliveries.js';
import { COMMUNITY } from './monthFiles.js';
import { startProvider } from './provider.js';
import { readMail } from './readLetters.js';

const NAMES = ['Roof', 'Home A', 'Home B'];
const [NOVEMBER, DECEMBER] = [parseDay('2026-11-01'), parseDay('2026-12-01')];
const JANUARY = parseDay('2027-01-01');

setClock(Date.parse('2026-11-01T09:00Z'));
const site = new Site(await startSharing());
const provider = await startProvider({ after }, () => Date.now());
const folder = createTempFolder('incoming');
after(() => site.stop());

const namePoint = (i: number): string => `CH109999012345${String(i + 1).padStart(19, '0')}`;
const findDirection = (i: number) => (i === 0 ? 'generation' : 'consumption');

/** Wh of each quarter of an hour. */
const listValues = (days: number, find: (day: number, hour: number) => number): number[] =>
  Array.from({ length: days * 96 }, (_, at) => find(Math.floor(at / 96), (at % 96) >> 2));
const findWh = (i: number, hour: number): number => (i > 0 ? 125 : hour === 12 ? 500 : 0);

let files = 0;
const deliver = (xml: Buffer): void => writeFileSync(join(folder, `${++files}.xml`), xml);
const readVersion = (): number => Math.floor(Date.now() / 1000) * 1000;

function deliverValues(i: number, firstDay: number, values: number[]): void {
  const point = { point: namePoint(i), direction: findDirection(i) } as const;
  const createdMs = readVersion();
  deliver(createSdatE66({ ...point, firstDay: formatDay(firstDay), values, createdMs }));
}

/** The totals of both directions, each a Wh off, as rounding leaves them. */
const createTotals = (first: number, days: number, given: Partial<SdatE31Options> = {}): Buffer[] =>
  [0, 1].map((i) =>
    createSdatE31({
      direction: findDirection(i),
      firstDay: formatDay(first),
      values: listValues(days, (_, hour) => findWh(i, hour) * (i + 1) + 1),
      createdMs: readVersion(),
      ...given,
    }),
  );

/** Fetches, and returns what the treasurer is sent. */
async function runJobs(): Promise<string> {
  await tryJobs(site.office, ['source 1', 'treasurer']);
  const mails = await Promise.all(provider.got.splice(0).map(readMail));
  return mails.map(({ subject, text }) => `${subject}\n${text}`).join();
}

async function preview(month: string): Promise<[readonly string[], string]> {
  const { obstacles, findings } = await site.call('billing_preview', { month });
  return [obstacles, findings.flatMap(({ text }) => (text ? formatEnglish(text) : [])).join('\n')];
}

async function listStates(count: number): Promise<string[]> {
  const { recent, waiting } = await site.call('inbox_get', {});
  assert.deepEqual(waiting, []);
  return recent.slice(0, count).map(({ state }) => state);
}

test('daily values wait, and a meter that read zero is named', async () => {
  const rows = NAMES.map((name, i) => [name, 'Road 1', namePoint(i), findDirection(i)]);
  await site.call('settings_save', COMMUNITY);
  const upload = site.upload('members.csv', ['name,address,point,direction', ...rows].join('\n'));
  await site.call('members_importList', { upload, mayChangePayment: true });
  await site.call('mail_setSettings', { ...provider.settings, treasurer: 'ann@example.org' });
  await site.goToDay(DECEMBER);
  for (const i of NAMES.keys()) {
    const values = listValues(30, (day, hour) => (i === 2 && day >= 27 ? 0 : findWh(i, hour)));
    deliverValues(i, NOVEMBER, values);
  }
  await site.call('inbox_saveSource', { settings: { kind: 'folder', path: folder } });
  assert.doesNotMatch(await runJobs(), /November/);
  const [obstacles, text] = await preview('2026-11');
  assert.deepEqual(obstacles, ['unvalidated']);
  assert.match(text, /totals \(E31\).* 2026-12-07/);
  assert.match(text, /Home B.*0003.* 3 days.*2026-11-28.*2026-11-30/);
  assert.doesNotMatch(text, /Home A|Roof/);
  const refusal = { code: 'CHECK_FAILED', message: /not yet validated/ };
  await assert.rejects(site.call('billing_close', { month: '2026-11' }), refusal);
  const dryRun = { month: '2026-11', dryRun: true };
  const { warnings } = await closeRun(site.register, await site.office.openCentre(), dryRun);
  assert.equal(warnings?.map(formatEnglish).join('\n'), text);
  const { hash } = await site.call('approval_preview', { to: '2026-11-30' });
  await assert.rejects(site.call('approval_give', { to: '2026-11-30', hash }), refusal);
});

test('daily, provisional and premature totals confirm nothing', async () => {
  for (let first = NOVEMBER; first < DECEMBER; first += 5) createTotals(first, 5).forEach(deliver);
  createTotals(NOVEMBER, 30, { condition: 21 }).forEach(deliver);
  createTotals(NOVEMBER, 30, { createdMs: (DECEMBER - 1) * DAY_MS }).forEach(deliver);
  createTotals(NOVEMBER, 30, { product: 'residual' }).forEach(deliver);
  assert.doesNotMatch(await runJobs(), /November/);
  assert.deepEqual(await listStates(10), Array(10).fill('ignored'));
  const [obstacles, text] = await preview('2026-11');
  assert.deepEqual([obstacles, /differ/.test(text)], [['unvalidated'], false]);
});

test('totals that differ are a finding, until the corrected values come', async () => {
  await site.goToDay(DECEMBER + 2);
  createTotals(NOVEMBER, 30).forEach(deliver);
  // The same login may receive the totals of a second community.
  const values = listValues(30, () => 7);
  createTotals(NOVEMBER, 30, { community: '109999-000000', values }).forEach(deliver);
  assert.doesNotMatch(await runJobs(), /November/);
  assert.deepEqual(await listStates(4), Array(4).fill('imported'));
  const [obstacles, text] = await preview('2026-11');
  assert.deepEqual(obstacles, ['unvalidated']);
  assert.match(text, /consumption.*2026-11-28.*2026-11-30.* 72\.288 kWh.* 36 kWh/);
  assert.doesNotMatch(text, /generation/);

  const corrected = listValues(3, () => 125);
  deliverValues(2, NOVEMBER + 27, corrected);
  assert.match(await runJobs(), /November 2026 is ready/);
  assert.deepEqual(await preview('2026-11'), [[], '']);
});

test('totals can be withdrawn and imported by hand, and the treasurer may go on', async () => {
  const { imports } = await site.call('data_imports', {});
  const totals = imports.filter(({ format }) => formatEnglish(format) === 'SDAT-CH E31');
  assert.deepEqual(
    totals.map(({ firstDay, lastDay }) => `${firstDay} ${lastDay}`),
    Array(4).fill('2026-11-01 2026-11-30'),
  );
  const withdraw = (ids: number[]) => site.call('data_withdraw', { ids });
  await withdraw(totals.map(({ id }) => id));
  await site.call('inbox_rereadSource', { id: 1 });
  assert.deepEqual((await preview('2026-11'))[0], ['unvalidated']);
  const uploads = createTotals(NOVEMBER, 30).map((xml) => site.upload('totals.xml', xml));
  await site.call('data_preview', { uploads });
  const [first] = await site.call('data_import', { uploads: uploads.slice(0, 1) });
  assert.deepEqual((await preview('2026-11'))[0], ['unvalidated'], 'one direction is missing');
  const both = await site.call('data_import', { uploads });
  assert.deepEqual([both[0]?.source, await preview('2026-11')], [first?.source, [[], '']]);
  await withdraw(both.map(({ source = 0 }) => source));
  await site.call('billing_close', { month: '2026-11', allowProvisional: true });
});

test('without totals, the month is ready after the fifth working day', async () => {
  await site.goToDay(JANUARY);
  for (const i of NAMES.keys()) {
    const values = listValues(31, (_, hour) => findWh(i, hour));
    deliverValues(i, DECEMBER, values);
  }
  // These come after their month was closed.
  const values = listValues(30, (day) => (day === 9 ? 300 : 250));
  deliver(createTotals(NOVEMBER, 30, { values })[1] ?? assert.fail());
  await site.goToDay(JANUARY + 7);
  assert.doesNotMatch(await runJobs(), /December/);
  assert.match((await preview('2026-12'))[1], /2027-01-08/);
  await site.goToDay(JANUARY + 8);
  assert.match(await runJobs(), /December 2026 is ready.*28\.8 kWh.* 24 kWh/s);
  await site.call('billing_close', { month: '2026-12' });
  await site.goToDay(JANUARY + 9);
  assert.doesNotMatch((await preview('2027-01'))[1], /differ/);
});

test("an erasure deletes the totals, which can show a member's values", async () => {
  const countTotals = (): number => site.register.all('SELECT 1 FROM dso_totals').length;
  assert.ok(countTotals() > 0);
  const roof = findMember(site.register, 1) ?? assert.fail();
  site.register.transact(() => deleteMember(site.register, roof));
  const uploads = createTotals(DECEMBER, 31).map((xml) => site.upload('totals.xml', xml));
  await site.call('data_import', { uploads });
  assert.equal(countTotals(), 0);
});

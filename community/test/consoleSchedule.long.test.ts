// A community that switches from another program and bills by the quarter, and its two roles
// (cases year-billing-period, year-switching, year-annual-report).
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { after, before, test } from 'node:test';
import { promisify } from 'node:util';
import { PROGRAM } from '../../operator/src/installation.js';
import type { Route } from '../src/console/route.js';
import { ROUTES } from '../src/console/routeTable.js';
import { listDocuments } from '../src/invoices/documents.js';
import { recordRestore } from '../src/invoices/runTable.js';
import { OPERATOR, startTestConsole, type TestConsole } from './console.js';
import { formatMemberList, formatReport, YEAR } from './monthFiles.js';

let site: TestConsole;
before(async () => {
  site = await startTestConsole();
  const upload = await site.upload('members.csv', formatMemberList());
  await site.call('members_importList', { upload, mayChangePayment: true });
  const report = await site.upload('report.csv', formatReport(`${YEAR}-05-28`, 8));
  await site.call('data_import', { uploads: [report] });
});
after(() => site.stop());

const close = async (...flags: string[]) => {
  const args = [PROGRAM, 'sharing', 'close', '--dir', site.dir, '--json', ...flags];
  return JSON.parse((await promisify(execFile)(process.execPath, args)).stdout);
};
const listNumbers = async (run: number) =>
  (await site.call('billing_documents', { run })).map(({ number }) => number).sort();

test('the first run begins on the chosen day, and continues the old numbers', async () => {
  for (const numberPattern of ['RE{YYYY}', '{NNNN}A', 'R/{NNNN}', 'INVOICE-{YYYY}-{NNNN}'])
    await assert.rejects(site.call('billing_setSchedule', { numberPattern }), { code: 'USAGE' });
  const schedule = { firstDay: `${YEAR}-05-31`, numberPattern: 're{YYYY}{NNNN}', nextCount: 118 };
  await site.call('billing_setSchedule', { months: 3, ...schedule });
  const { next } = await site.call('billing_runs', {});
  assert.deepEqual([next?.from, next?.to], [`${YEAR}-05-31`, `${YEAR}-06-30`]);
  assert.deepEqual(await site.call('billing_openDays', {}), { dueDays: 31, completeDays: 5 });

  const to = `${YEAR}-06-01`;
  const outdated = (await site.call('billing_preview', { to })).hash;
  await site.call('members_save', { id: 7, details: { address: '' } });
  await assert.rejects(site.call('billing_close', { to, previewHash: outdated }), {
    code: 'CONFLICT',
  });
  const { hash, questions } = await site.call('billing_preview', { to });
  assert.deepEqual(questions[0]?.text.values, { count: 1, names: 'Member 07' });
  await site.call('billing_close', { to, previewHash: hash });
  const counts = (await listNumbers(1)).filter((number) => !number.endsWith('-C'));
  const [first] = await site.useOffice(({ register }) => listDocuments(register, { run: 1 }));
  const year = first?.document.date.slice(0, 4);
  const expected = Array.from({ length: 20 }, (_, i) => `RE${year}0${118 + i}`);
  assert.deepEqual(counts, expected);
  for (const changes of [{ nextCount: 120 }, { nextCount: 200 }, { firstDay: '' }])
    await assert.rejects(site.call('billing_setSchedule', changes), { code: 'CONFLICT' });
});

test("a new community's command asks for a missing address, and is logged", async () => {
  const span = ['--to', `${YEAR}-06-02`, '--date', `${YEAR}-12-31`];
  await assert.rejects(close(...span), /Member 07.*--allow-no-address/s);
  const { previewHash, questions } = await close(...span, '--dry-run');
  assert.match(questions[0], /1 member has no address/);
  await close(...span, '--allow-no-address', '--preview-hash', previewHash);
  assert.equal((await listNumbers(2))[0], `RE${YEAR}0001`, 'each year counts for itself');
  const [entry] = await site.call('audit_list', {});
  assert.deepEqual([entry?.operator, entry?.sentence.reason], ['', 'errors.audit.billing_close']);
  await site.call('billing_markSent', { numbers: await listNumbers(2) });
  const unsent = (await site.call('attention', {})).find(({ kind }) => kind === 'unsent');
  assert.deepEqual([unsent?.run, unsent?.count, (await listNumbers(1)).length], [1, 20, 25]);

  await site.useOffice(({ register }) => {
    recordRestore(register);
  });
  await close('--to', `${YEAR}-06-03`, '--allow-no-address');
  assert.match((await listNumbers(3))[0] ?? '', /^[A-Z]{6}-RE\d{4}0001$/);
});

test('an auditor reads and downloads, and can change nothing', async () => {
  const invite = async (role: 'auditor' | 'treasurer') =>
    (await site.call('settings_invite', { role })).link.split('=')[1];
  const signUp = async (name: string, code?: string) => {
    const response = await site.request('signUp', { ...OPERATOR, name, code });
    return ((await response.json()) as { token: string }).token;
  };
  const [forAuditor, forTreasurer] = [await invite('auditor'), await invite('treasurer')];
  await assert.rejects(signUp(OPERATOR.name, forAuditor), { code: 'CONFLICT' });
  const auditor = await signUp('auditor', forAuditor);
  const changes = Object.entries<Route>(ROUTES).filter(([, one]) => one.describe && !one.isExport);
  for (const name of [...changes.map(([route]) => route), 'upload'])
    assert.equal((await site.post(name, {}, auditor)).status, 403, name);
  assert.equal((await site.post('neighbours_testAddress', {}, auditor)).status, 403);
  assert.ok((await site.call('session', {}, auditor)).isReadOnly);
  const [{ number = '' } = {}] = await site.call('billing_documents', { run: 1 }, auditor);
  assert.match(String(await site.download('billing_pdf', { number }, auditor)), /^%PDF/);

  const second = await signUp('second', forTreasurer);
  const { link } = await site.call('settings_invite', { role: 'treasurer' }, second);
  await site.call('settings_removeOperator', { name: 'second' });
  await assert.rejects(signUp('third', link.split('=')[1]), { code: 'NOT_FOUND' });
  const withdrawn = await invite('auditor');
  await site.call('settings_withdrawInvitations', {});
  await assert.rejects(signUp('third', withdrawn), { code: 'NOT_FOUND' });
});

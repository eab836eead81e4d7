// The books of a prepaid community whose chain votes for a retention and then loses its beginning.
import assert from 'node:assert/strict';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { bytesOf, type Statement } from '../../bills/src/statement/form.js';
import * as points from '../../cli/src/commands/points.js';
import { runCommand } from '../../cli/test/run.js';
import { verifyPdf } from '../src/invoicePdf/redraw.js';
import { eraseMember } from '../src/office/erase.js';
import { listPacked, pack } from '../src/invoices/proofTables.js';
import { PrepaidSite } from './prepaidSite.js';
import { COMMUNITY } from './printables.js';
import type { Office } from '../src/register/office.js';
import { auditCommunity } from '../src/billing/audit.js';
import { checkStatement } from '../../bills/src/statement/check.js';
import { closePrepaidRun } from '../src/prepaid/run.js';
import { comparePoints } from '../src/prepaid/agreement.js';
import { explainRestore, writeRestoreRecord } from '../src/billing/restoreReport.js';
import { fetchHistory } from '../src/register/history.js';
import { findHint, readEnergy, readHome } from '../src/memberPage/page.js';
import { findMember } from '../src/register/members.js';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { formatEnglish } from '../../messages/src/explainedError.js';
import { headerHash } from '../../core/src/header.js';
import { importStatement } from '../src/bank/importStatement.js';
import { keepUp } from '../src/billing/runs.js';
import { listCaveats } from '../src/billing/caveats.js';
import { listDocuments } from '../src/invoices/documents.js';
import { listEntries } from '../src/bank/entries.js';
import { locateRegister } from '../src/register/database.js';
import { openPrinter } from '../src/billing/printable.js';
import { openRegister } from '../src/office/openRegister.js';
import { openStatements } from '../src/prepaid/proofs.js';
import { parseAccount } from '../../core/src/ids.js';
import { printDocument } from '../src/billing/write.js';
import { readChainFacts } from '../src/bank/prepaid.js';
import { readIssueHistory } from '../src/bank/topups.js';
import { recordRestore, selectDocumentRun } from '../src/invoices/runTable.js';
import { referenceOf } from '../../bills/src/payment/reference.js';
import { releaseBlocks } from '../src/billing/expiry.js';

let site: PrepaidSite;
let [ann, ben] = [0, 0];
const passDays = (days: number): void =>
  site.passDays(days, (id) => (id === ann ? { importWh: 500n } : { exportWh: 200n }));
const readMark = async (): Promise<string> =>
  new Date(Number((await fetchHistory(site.office.client)).invoicedMs)).toISOString().slice(0, 10);
const locate = (name: string): string => join(site.dir, '..', name);

async function importPayment({ register, client }: Office): Promise<void> {
  const facts = await readChainFacts(client);
  importStatement(register, { file: locate('bank.csv'), mapping: {}, ...facts });
}

const runPoints = (...args: string[]) =>
  runCommand([points], ['points', ...args, '--dir', site.dir]);

before(async () => {
  const consensus = { centreRetentionDays: 0, nodeRetentionDays: 0 };
  site = await PrepaidSite.start({ day: '2026-03-24', correctionDays: 2, consensus });
  await site.call('settings_save', COMMUNITY);
  [ann, ben] = [await site.addHome('Ann'), await site.addHome('Ben')];
  const reference = referenceOf(parseAccount(site.homes.get(ann)?.account ?? ''));
  writeFileSync(locate('bank.csv'), `Date;Amount;Purpose\n2026-03-24;200.00;${reference}\n`);
  // As by a command that had no register, so that no entry shows the issue.
  const issue = ['--reference', Buffer.from('bank 2026-03-24 1').toString('hex'), '--wait'];
  await runPoints('issue', site.homes.get(ann)?.account ?? '', '200', ...issue);
  passDays(2);
  await site.call('members_endMeter', { id: ben, ...site.readDisplay(ben) });
  site.homes.delete(ben);
  passDays(2);
  await site.call('billing_setSchedule', { firstDay: '2026-03-25' });
  await site.call('billing_close', { to: '2026-03-26' });
});
after(() => site.stop());

test('the books give up no block before a vote, nor before a backup has the proofs', async () => {
  const { office } = site;
  assert.equal(await readMark(), '1970-01-01');
  await assert.rejects(
    site.call('retention_preview', { centreDays: 3, nodeDays: 1 }),
    /at least 2/,
  );
  const periods = { centreDays: 3, nodeDays: 2 };
  const effect = formatEnglish(await site.call('retention_preview', periods));
  assert.match(effect, /from 2026-04-04 on.*before 2026-04-01.*before 2026-04-02/);
  await site.call('retention_propose', periods);
  eraseMember(office.register, findMember(office.register, ben) ?? assert.fail(), true);
  await assert.rejects(
    releaseBlocks(office, () => assert.fail('no disk')),
    /no disk/,
  );
  assert.equal(await readMark(), '1970-01-01');
  await keepUp(office);
  assert.equal(await readMark(), '2026-03-26');
  const { folder } = locateRegister(office.register.dir);
  office.register.emptyLog();
  cpSync(folder, locateRegister(locate('old')).folder, { recursive: true });
});

test('a request for a payout keeps its block, and the console warns once it is late', async () => {
  site.requestPayout(ann, 500n);
  passDays(9);
  assert.equal((await site.call('retention_get', {})).delay, undefined);
  await site.call('billing_close', { to: '2026-04-03' });
  passDays(2);
  const { delay } = await site.call('retention_get', {});
  assert.deepEqual(delay, { reason: 'invoices', day: '2026-03-28' });
  assert.ok((await site.call('attention', {})).some(({ kind }) => kind === 'retention'));
  assert.equal((await site.call('bank_requests_accept', {})).count, 1);
  await keepUp(site.office);
  passDays(1);
  await keepUp(site.office);
  const now = await site.call('retention_get', {});
  assert.deepEqual([now.firstDay, now.delay], ['2026-04-04', undefined]);
});

test("expired invoices verify by one header, also a reissue and an erased member's", async () => {
  const { office } = site;
  await site.call('billing_reissue', { run: 1, reason: 'Address', includesUnchanged: true });
  const [printer, all] = [await openPrinter(office, 1), listDocuments(office.register, { run: 1 })];
  assert.deepEqual(all.map(({ member }) => member).sort(), [ann, ann, ann, ben]);
  for (const stored of all) {
    const { bytes } = await printDocument(printer, stored);
    const checked = await verifyPdf(bytes, { header: site.view.tip().hash });
    assert.ok(typeof checked === 'object' && checked.statement && checked.anchor.seal);
    assert.deepEqual(checked.faults, []);
  }
  const { faults, unchecked } = await auditCommunity(office);
  assert.deepEqual([faults, unchecked], [[], []]);
  const { isAgreed, differences } = await site.call('points_compare', {});
  assert.ok(isAgreed && differences.some(({ kind }) => kind === 'earlier'));
});

test('a stored proof also holds where the node lacks the old headers', async () => {
  site.view.prunedBelow = site.view.findFirstEvents();
  const loaded = await openStatements(site.office, selectDocumentRun(site.office.register, 1))(ben);
  site.view.prunedBelow = 0n;
  assert.equal(loaded?.source, 'stored');
  const header = headerHash(bytesOf(loaded.statement.proof.hops.at(-1)?.header ?? '', 'hops'));
  assert.deepEqual(checkStatement(loaded.statement, { header }).faults, []);
});

test('views say where the history begins, and days keep no owner', async () => {
  const { register } = site.office;
  const [days, refusal] = [
    { from: '2026-03-25', to: '2026-04-05' },
    /before 2026-04-04 has expired/,
  ];
  await assert.rejects(site.call('supplier_compare', days), refusal);
  await assert.rejects(site.call('explorer_block', { height: '2' }), refusal);
  const from = String(site.view.findFirstEvents() + 1n);
  assert.equal((await site.call('explorer_blocks', { from })).older, null);
  assert.match((await runPoints('audit')).out, /Entries before 2026-04-03.* have expired/);
  await site.call('reports_market', { days: 7 });
  const context = { ...site.office, member: findMember(register, ann) ?? assert.fail() };
  assert.equal((await readHome(context)).firstDay, '2026-04-04');
  assert.equal((await readEnergy(context, days)).total?.importWh, 48 * 500);
  await findHint(context);
  const sql = 'SELECT min(day) AS day FROM energy_days WHERE member != 0';
  assert.equal(formatDay(register.get<{ day: number }>(sql)?.day ?? 0), '2026-04-01');
});

test('a payment whose issue has expired is not issued again without the operator', async () => {
  assert.equal((await runPoints('topups', locate('bank.csv'), '--yes')).code, 'CONFLICT');
  await importPayment(site.office);
  assert.equal(await site.call('bank_topups_issue', {}), 0);
  const [{ id, reason, suggestions } = assert.fail()] = await site.call('bank_unmatched', {});
  assert.deepEqual([reason, suggestions.map(({ target }) => target.kind)], ['expired', ['points']]);
  const target = { kind: 'charges', category: 'insurance' } as const;
  const assign = async () => site.call('bank_assign', { entries: [id], target });
  await assert.rejects(assign, /has a category/);
  await site.call('bank_assign', { entries: [id], target: { kind: 'topup', member: ann } });
  await site.call('bank_topups_issue', {});
  assert.deepEqual(
    listEntries(site.office.register, '1').map(({ state }) => state),
    ['issued'],
  );
});

test('a search for issues may begin exactly where the blocks have expired', async () => {
  const actor = await site.office.openCentre();
  const history = await readIssueHistory(actor, ['2026-04-04'], { allowsExpired: true });
  assert.equal(history.fromMs, history.toChainTime(Date.parse('2026-04-03')));
});

test('the audit finds a stored statement that was changed', async () => {
  const { register } = site.office;
  const own = `WHERE run = 1 AND member = ${ben}`;
  const [statement = assert.fail()] = listPacked<Statement>(register, `document_statements ${own}`);
  const changed = pack({ ...statement, rows: [...statement.rows].reverse() });
  register.transact(() => register.run(`UPDATE document_statements SET data = ? ${own}`, changed));
  assert.match((await auditCommunity(site.office)).faults.join(), /stored proof does not match/);
});

test('a register from before the expiry holds what is left, and names the gap', async (t) => {
  await site.call('billing_close', { to: '2026-04-07' });
  assert.equal(await readMark(), '2026-04-07');
  const register = openRegister(locate('old'), { now: () => Date.now() });
  t.after(() => register.close());
  const office = { ...site.office, register };
  recordRestore(register);
  writeRestoreRecord(register.dir, {
    registerMs: Date.parse('2026-03-28'),
    restoredMs: Date.now(),
  });
  cpSync(site.office.config, join(register.dir, 'node.toml'));
  await releaseBlocks(office, () => assert.fail('nothing is given up'));
  assert.equal(await readMark(), '2026-04-03');
  assert.ok(
    (await explainRestore(office)).some(({ reason }) => reason === 'errors.restore.expired'),
  );
  await closePrepaidRun(office, { to: '2026-04-07' });
  assert.equal((await comparePoints(office)).isAgreed, false);
  const caveats = await listCaveats(office, { firstDay: 0, lastDay: parseDay('2026-04-07') });
  const gap = caveats.find(({ kind }) => kind === 'runsExpired');
  assert.deepEqual(gap?.days, { from: '2026-03-27', to: '2026-04-03' });
});

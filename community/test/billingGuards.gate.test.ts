// What a treasurer's plain request must not do: bill the past again, collect twice, or leak.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import * as audit from '../../cli/src/commands/audit.js';
import { searchFiles } from '../../cli/test/registerFolder.js';
import { runCommand } from '../../cli/test/run.js';
import { FLAT_TARIFF } from '../../cli/test/sharingCommunity.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { issueLink } from '../src/access/links.js';
import { listBatches } from '../src/bank/batches.js';
import { createDebitFile } from '../src/bank/sepa.js';
import type { Download, Route } from '../src/console/route.js';
import { ROUTES, type RouteName } from '../src/console/routeTable.js';
import { listFees } from '../src/fees/list.js';
import { readMemberList } from '../src/importing/memberList.js';
import { listDocuments } from '../src/invoices/documents.js';
import { eraseMember } from '../src/office/erase.js';
import { requireMember } from '../src/office/memberForm.js';
import { applyList } from '../src/office/memberLists.js';
import { useRegister } from '../src/office/openRegister.js';
import { auditCommunity } from '../src/billing/audit.js';
import { storePassword } from '../src/register/passwords.js';
import { BankAccount } from './bankAccount.js';
import { createDay, startCommunity } from './billedCommunity.js';
import { readPdfText } from './readLetters.js';

const CONSENT = { allowGaps: true, allowNoAddress: true };
const FEE = { name: 'Dues', per: 'month', from: '2025-04-01' };

const call = async (office: object, name: RouteName, params: object): Promise<unknown> =>
  (ROUTES[name] as Route).run(office as never, ROUTES[name].params.parse(params) as never);

/** With a fee of 1.00 a day, and 29 and 30 April billed. */
async function startBilled(t: TestContext) {
  const started = await startCommunity(t, { tariff: FLAT_TARIFF });
  started.community.import(...createDay('2025-04-29'));
  await call(started.office, 'fees_save', { ...FEE, amount: '30' });
  await started.community.close('2025-04-30', CONSENT);
  return started;
}

test('a changed fee leaves its billed days, unless the change names one', async (t) => {
  const { community, register, office } = await startBilled(t);
  const close = async (to: string): Promise<bigint[]> =>
    listDocuments(register, { member: 2, run: (await community.close(to, CONSENT)).run })
      .flatMap(({ document }) => document.lines.filter(({ text }) => text === FEE.name))
      .map(({ netCents }) => netCents);
  await call(office, 'fees_save', { ...FEE, id: 1, amount: '62' });
  assert.deepEqual(await close('2025-05-01'), [200n]);
  const april = { ...FEE, id: 1, until: '2025-04-30', amount: '15' };
  await assert.rejects(call(office, 'fees_save', april), { code: 'USAGE' });
  await call(office, 'fees_save', { ...april, changesFrom: FEE.from });
  assert.deepEqual((await close('2025-05-02')).sort(), [-100n, 200n]);

  // Neither a new name nor the correction of a fee that was never billed adds a version.
  await call(office, 'fees_save', { ...april, name: 'Old dues' });
  await call(office, 'fees_save', { ...FEE, name: 'Meter', amount: '500' });
  await call(office, 'fees_save', { ...FEE, name: 'Meter', id: 3, amount: '5' });
  assert.deepEqual(
    listFees(register).map(({ cents }) => cents),
    [1500n, 500n, 6200n],
  );
});

test("the annual report has no member's figures", async (t) => {
  const { office } = await startBilled(t);
  const wish = { from: '2025-01-01', to: '2025-12-31', language: 'en', acceptsObstacles: true };
  const text = await readPdfText(((await call(office, 'reports_annual', wish)) as Download).bytes);
  assert.match(text, /Annual report 2025/);
  assert.doesNotMatch(text, /\bM\d\b/);
});

test("the auditor's copy passes the audit, and opens nothing", async (t) => {
  const { register, office } = await startBilled(t);
  const password = 'the password of the mail server';
  storePassword(register, 'mail', { host: 'mail.example', user: 'club', password });
  const { token } = issueLink(register, 1);
  const dir = join(createTempFolder('audit'), 'copy');
  const copy = () => runCommand([audit], ['audit', '--copy', dir, '--dir', register.dir]);
  assert.equal((await copy()).code, undefined);
  for (const secret of [password, token]) {
    assert.notDeepEqual(searchFiles(join(register.dir, 'register'), secret), []);
    assert.deepEqual(searchFiles(dir, secret), []);
  }
  const check = (folder: string) =>
    useRegister(folder, (own) => auditCommunity({ register: own, client: office.client }));
  assert.deepEqual(await check(dir), { ...(await check(register.dir)), faults: [] });
  assert.equal((await copy()).code, 'CONFLICT');
});

test('every list warns of an erased member whose invoices are still kept', async (t) => {
  const { community, register } = await startBilled(t);
  eraseMember(register, requireMember(register, 2), true);
  const apply = (name: string) => {
    const list = readMemberList(community.write(`name\n${name}\n`, 'csv'), {});
    return register.transact(() => applyList(register, list)).warnings.length;
  };
  apply('First Newcomer');
  assert.deepEqual([apply('Second Newcomer'), apply('member 2')], [0, 1]);
});

test('a downloaded bank file is cancelled only once the bank will not execute it', async (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  bank.bill(1, 1000n);
  await call({ register }, 'bank_file_cancel', { id: createDebitFile(register).id });
  const { id } = createDebitFile(register);
  // As `handOutBankFile` does, which needs a node for its backup.
  register.run('UPDATE bank_batches SET isBackedUp = 1 WHERE id = ?', id);
  await assert.rejects(call({ register }, 'bank_file_cancel', { id }), { code: 'CHECK_FAILED' });
  await call({ register }, 'bank_file_cancel', { id, isStopped: true });
  assert.equal(listBatches(register)[0]?.state, 'cancelled');
});

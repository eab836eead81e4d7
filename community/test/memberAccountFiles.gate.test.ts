// Bank files and reminders follow what a member owes, and not single documents.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { extractText, getDocumentProxy } from 'unpdf';
import { type BillingDocument, computePayableCents } from '../../bills/src/document/model.js';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { mailServer } from '../../home/test/alertServers.js';
import { cancelBatch, confirmBatch, listBatches } from '../src/bank/batches.js';
import { bookByHand } from '../src/bank/manual.js';
import { listOpenItems } from '../src/bank/openItems.js';
import { listDueReminders, listOpenReminders, withdrawReminder } from '../src/bank/reminders.js';
import { createDebitFile, createPayoutFile, planFile } from '../src/bank/sepa.js';
import { summariseBank } from '../src/bank/summary.js';
import { chargeReturnCost, listReturnCosts } from '../src/billing/returnCosts.js';
import { listFreeLines, withdrawFreeLine } from '../src/fees/freeLines.js';
import { createEpcPayload } from '../src/invoicePdf/v2/paymentCode.js';
import { renderPdf } from '../src/invoicePdf/render.js';
import { listDocuments, saveDocuments } from '../src/invoices/documents.js';
import { releaseHeld } from '../src/invoices/held.js';
import { completeDrafts, saveRunDocuments } from '../src/invoices/issue.js';
import { listDocumentRows, summariseRuns } from '../src/invoices/overview.js';
import { addOpeningItem } from '../src/ledger/opening.js';
import { openPlans } from '../src/letters/plans.js';
import { printReminders, recordPrinted, sendReminders } from '../src/mail/reminders.js';
import { markSent } from '../src/mail/send.js';
import { writeMailSettings } from '../src/register/mailSettings.js';
import { listUnsent } from '../src/mail/unsent.js';
import { findToday, readCommunity } from '../src/register/community.js';
import type { Register } from '../src/register/database.js';
import { eraseMember, listObstacles } from '../src/office/erase.js';
import { listMembers, type Member } from '../src/register/members.js';
import { addPayer, BankAccount, listTexts } from './bankAccount.js';
import { MockBank } from './mockBank.js';
import { createEInvoice, COMMUNITY, createDocument, createLine } from './printables.js';
import { changeSettings } from '../src/register/settingTable.js';

const moveTo = (bank: BankAccount, day: string): void => {
  bank.nowMs = Date.parse(`${day}T10:00:00Z`);
};

/** Documents of today, numbered RUN-MEMBER-PLACE; a negative amount is a self-billing note. */
function draft(register: Register, run: number, member: Member, amounts: readonly bigint[]) {
  const drafts = amounts.map((netCents, place) =>
    createDocument({
      number: `${run}-${member.id}-${place}`,
      side: netCents < 0n ? 'credits' : 'charges',
      lines: [createLine({ netCents, vatCategory: 'O', vatPpm: 0n })],
    }),
  );
  const [community, day] = [readCommunity(register), findToday(register)];
  const who = { member, isCorrection: false };
  const issuing = { register, community, run, day, currency: 'EUR' };
  return { ...who, days: [], documents: completeDrafts(issuing, who, drafts) };
}

function close(register: Register, run: number, bills: readonly [Member, ...bigint[]][]): void {
  const day = parseDay('2025-04-01') + run;
  const issued = bills.map(([member, ...amounts]) => draft(register, run, member, amounts));
  const head = { run, firstDay: day, lastDay: day, day, stage: 'released' } as const;
  register.transact(() => saveRunDocuments(register, head, issued));
  releaseHeld(register);
}

const sendAll = (register: Register): void =>
  markSent(
    register,
    listUnsent(register).map(({ number }) => number),
  );

const describeItems = (register: Register): string[] =>
  listOpenItems(register).map(({ fileCents, state, hindrance }) =>
    [fileCents, state === 'inFile' ? state : (hindrance ?? 'ready')].join(' '),
  );

async function readText(bytes: Uint8Array): Promise<string> {
  const { text } = await extractText(await getDocumentProxy(new Uint8Array(bytes)), {
    mergePages: true,
  });
  return text.replace(/\s+/g, ' ');
}

test('the notice of a debit counts from the day on which its invoice was sent', (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  const member = addPayer(register, 1);
  close(register, 1, [[member, 100n]]);
  close(register, 2, [[member, 100n]]);
  markSent(register, ['2-1-0']);
  const findDate = (run: number): string => planFile(register, 'debit', { run }).earliestDate;
  moveTo(bank, '2025-05-12');
  assert.deepEqual([1, 2].map(findDate), ['2025-05-26', '2025-05-19']);
  const { items, leftOut, earliestDate } = planFile(register, 'debit', { waitsForNotice: true });
  assert.deepEqual(
    [items.length, leftOut[0]?.hindrance, earliestDate],
    [1, 'unsent', '2025-05-19'],
  );
  assert.deepEqual(listUnsent(register), [{ number: '1-1-0', run: 1, name: 'Member 1' }]);
  sendAll(register);
  moveTo(bank, '2025-05-20');
  assert.deepEqual([1, 2].map(findDate), ['2025-05-26', '2025-05-22']);
  assert.throws(() => createDebitFile(register, { date: '2025-05-23' }), { code: 'USAGE' });
});

test('an invoice that was sent late is overdue only after its notice', (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  close(
    register,
    1,
    [1, 2].map((n) => [addPayer(register, n), 100n]),
  );
  markSent(register, ['1-1-0']);
  moveTo(bank, '2025-05-30');
  sendAll(register);
  const countOverdue = (day: string): unknown[] => {
    moveTo(bank, day);
    return [
      ...[listOpenItems(register), listDocumentRows(register)].map(
        (rows) => rows.filter(({ state }) => state === 'overdue').length,
      ),
      summariseRuns(register)[0]?.states.overdue,
    ];
  };
  assert.deepEqual(countOverdue('2025-06-13'), [1, 1, 1]);
  assert.deepEqual(countOverdue('2025-06-14'), [2, 2, 2]);
});

test('an erasure waits for eight weeks after the last debit', (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  const [first, second] = [addPayer(register, 1), addPayer(register, 2)];
  close(register, 1, [
    [first, 100n],
    [second, 100n],
  ]);
  createDebitFile(register, { date: '2025-05-20' });
  moveTo(bank, '2025-05-20');
  confirmBatch(register, listBatches(register)[0]?.id ?? assert.fail(), true);
  moveTo(bank, '2025-07-15');
  assert.throws(() => eraseMember(register, first), { code: 'NOT_READY', message: /2025-07-15/ });
  eraseMember(register, second, true);
  moveTo(bank, '2025-07-16');
  eraseMember(register, first);
  assert.deepEqual(listMembers(register), []);
});

test('the reissue of an old prepaid run does not make its member look departed', (t) => {
  const { register } = new BankAccount(t);
  register.transact(() => register.run("DELETE FROM meta WHERE name = 'settings'"));
  const member = { ...addPayer(register, 1), account: 'home' };
  for (const run of [1, 2]) close(register, run, [[member, 100n]]);
  const document = createDocument({ number: '2-9', from: '2025-04-02', to: '2025-04-02' });
  register.transact(() => saveDocuments(register, [{ member: member.id, document }]));
  releaseHeld(register);
  const reasons = listObstacles(register, member).map(({ reason }) => reason.reason);
  assert.ok(reasons.includes('errors.office.daysUnbilled'), reasons.join());
});

test('payouts follow debits, and wait for a member whose debt is in no file', (t) => {
  const { register } = new BankAccount(t);
  changeSettings(register, { netsDocuments: false });
  const [byDebit, byTransfer] = [addPayer(register, 1), addPayer(register, 2, { mandate: '' })];
  close(register, 1, [
    [byDebit, 2134n, -1565n],
    [byTransfer, 500n, -900n],
    [addPayer(register, 3), -700n],
  ]);
  const before = planFile(register, 'payout');
  assert.deepEqual(
    [before.items.length, before.leftOut.map(({ hindrance }) => hindrance), before.proposedDate],
    [1, ['owes', 'owes'], '2025-05-20'],
  );
  assert.equal(createDebitFile(register, { date: '2025-05-23' }).cents, 2134n);
  const file = createPayoutFile(register);
  assert.deepEqual([listTexts(file.xml, 'InstdAmt'), file.date], [['15.65', '7.00'], '2025-05-26']);
  bookByHand(register, { number: '1-2-0', kind: 'cash' });
  assert.equal(createPayoutFile(register, { date: '2025-05-05' }).cents, 900n);
});

test('what the community owes is set off against a debt that is overdue', (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  changeSettings(register, { netsDocuments: false });
  close(register, 1, [[addPayer(register, 1, { mandate: '' }), 500n, -900n]]);
  sendAll(register);
  moveTo(bank, '2025-05-20');
  assert.deepEqual(describeItems(register), ['0 netted', '-400 ready']);
  assert.deepEqual(
    [summariseBank(register).toPayOut.cents, listDueReminders(register)],
    [400n, []],
  );
  assert.equal(createPayoutFile(register).cents, 400n);
  assert.deepEqual(describeItems(register), ['-400 inFile']);
});

test('a debit is as foreseen when a set-off meets an older debt from former books', (t) => {
  const { register } = new BankAccount(t);
  changeSettings(register, { netsDocuments: false });
  const member = addPayer(register, 1);
  const day = parseDay('2025-01-10');
  addOpeningItem(register, { member: member.id, label: 'old', cents: 600n, day });
  close(register, 1, [[member, 500n, -200n]]);
  sendAll(register);
  assert.deepEqual(describeItems(register), ['500 ready', '0 netted', '400 transfer']);
  assert.equal(createDebitFile(register).cents, 500n);
});

test('a netted prosumer has one transaction, which the documents announce', async (t) => {
  const { register } = new BankAccount(t);
  changeSettings(register, { netsDocuments: true });
  close(register, 1, [
    [addPayer(register, 1), 2134n, -1565n],
    [addPayer(register, 2), 500n, -900n],
    [addPayer(register, 3, { mandate: '' }), 2134n, -1565n],
  ]);
  changeSettings(register, { netsDocuments: false });
  const documents = listDocuments(register).map(({ document }) => document);
  assert.deepEqual(
    documents.map((document) => `${document.payment.means} ${computePayableCents(document)}`),
    ['debit 569', 'none 0', 'none 0', 'payout -400', 'transfer 569', 'none 0'],
  );
  assert.deepEqual(listTexts(createDebitFile(register).xml, 'InstdAmt'), ['5.69']);
  assert.deepEqual(listTexts(createPayoutFile(register).xml, 'InstdAmt'), ['4.00']);
  const [document, transferred] = [documents[0], documents[4]] as [
    BillingDocument,
    BillingDocument,
  ];
  const text = await readText(await renderPdf({ document, days: [], footer: '' }));
  assert.match(text, /You pay 5\.69 .*Set off within your account .15\.65 .*collect 5\.69 EUR/);
  assert.deepEqual(listTexts(createEInvoice(document), 'ram:DuePayableAmount'), ['5.69']);
  assert.match(createEpcPayload(transferred) ?? '', /\nEUR5\.69\n/);
});

test('an overpayment lowers the next invoice, and is not paid out beside it', (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  const { member, reference } = bank.bill(1, 3000n, { mandate: '' });
  bank.read([{ amount: '40.00', text: reference }]);
  close(register, 2, [[member, 2500n]]);
  const { document } = listDocuments(register, { run: 2 })[0] ?? assert.fail();
  assert.deepEqual([document.payment.offsetCents, computePayableCents(document)], [1000n, 1500n]);
  assert.throws(() => createPayoutFile(register), { code: 'NOT_FOUND' });
});

/** An invoice of 30.00 is in a debit file when it is cancelled and issued again for 25.00. */
function reissueInFile(t: TestContext) {
  const bank = new BankAccount(t);
  const { register } = bank;
  const member = addPayer(register, 1);
  close(register, 1, [[member, 3000n]]);
  const { id } = createDebitFile(register);
  const [mirror, reissue] = draft(register, 1, member, [-3000n, 2500n]).documents as [
    BillingDocument,
    BillingDocument,
  ];
  const payment = { ...mirror.payment, reference: 'RF00' };
  const cancellation = { ...mirror, number: '1-C', side: 'charges', payment } as const;
  const postings = [
    { member: 1, document: cancellation, cancels: '1-1-0' },
    { member: 1, document: reissue },
  ];
  register.transact(() => saveDocuments(register, postings));
  releaseHeld(register);
  assert.equal(listBatches(register)[0]?.outdated, 1);
  for (const create of [createDebitFile, createPayoutFile])
    assert.throws(() => create(register), { code: 'NOT_FOUND' });
  return { bank, register, id };
}

test('beside an outdated file, a plan also sets off the debt from former books first', (t) => {
  const { register } = reissueInFile(t);
  addOpeningItem(register, { member: 1, label: 'old', cents: 4000n, day: parseDay('2025-01-10') });
  close(register, 2, [[listMembers(register)[0] as Member, 2000n, -3000n]]);
  const { parts } = openPlans(register)(1);
  assert.deepEqual(Object.fromEntries(parts.map(({ kind, cents }) => [kind, cents])), {
    orderedDebit: 3000n,
    difference: 2000n,
    requestedTransfer: 500n,
  });
});

test('a document that is cancelled in a pending file ends right, whatever the bank does', (t) => {
  const executed = reissueInFile(t);
  confirmBatch(executed.register, executed.id, true);
  assert.deepEqual(describeItems(executed.register), ['-500 ready']);

  const cancelled = reissueInFile(t);
  cancelBatch(cancelled.register, cancelled.id);
  const returned = reissueInFile(t);
  returned.bank.read([
    { amount: '30.00', endToEndId: '1-1-0.1' },
    { amount: '-30.00', endToEndId: '1-1-0.1', returnCode: 'AM04' },
  ]);
  for (const { register } of [cancelled, returned])
    assert.deepEqual(
      listOpenItems(register).map(({ number, cents, hindrance }) => [number, cents, hindrance]),
      [['1-1-1', 2500n, undefined]],
    );
});

test('reminders rise in level, and only for what the member should have paid', async (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  const byTransfer = addPayer(register, 1, { mandate: '', language: 'de' });
  const [returned, inFile, uncollected] = [2, 3, 4].map((n) => addPayer(register, n)) as [
    Member,
    Member,
    Member,
  ];
  close(register, 1, [
    [byTransfer, 1000n],
    [returned, 2000n],
    [inFile, 3000n],
  ]);
  createDebitFile(register);
  close(register, 2, [
    [byTransfer, 500n],
    [uncollected, 4000n],
  ]);
  sendAll(register);
  close(register, 3, [[byTransfer, 700n]]);
  assert.throws(() => recordPrinted(register, {}), { code: 'NOT_FOUND' });
  bookByHand(register, { number: '1-1-0', kind: 'cash', cents: 100n });
  bank.read([
    { amount: '20.00', endToEndId: '1-2-0.1' },
    { amount: '-20.00', endToEndId: '1-2-0.1', returnCode: 'AM04' },
  ]);
  const ids = recordPrinted(register, {});
  const text = await readText((await printReminders(register, ids)).bytes);
  assert.match(text, /Zahlungserinnerung .* 1-1-0 .* 9,00 EUR 2-1-0 .* 14,00 EUR bis zum 4\. Juli/);
  assert.match(text, /Payment reminder .* debit was returned.* transfer 20\.00 EUR .* Scan to pay/);
  const listLevels = () => listDocumentRows(register).map(({ reminderLevel }) => reminderLevel);
  assert.deepEqual(listLevels(), [1, 1, 0, 1, 0, 0]);
  assert.equal(planFile(register, 'debit', { run: 1 }).leftOut.at(-1)?.hindrance, 'transfer');
  withdrawReminder(register, ids[1] as number);
  assert.equal(planFile(register, 'debit', { run: 1 }).items.length, 1);

  const only = { member: byTransfer.id };
  moveTo(bank, '2025-07-04');
  assert.throws(() => recordPrinted(register, only), { code: 'NOT_FOUND' });
  for (const day of ['2025-07-05', '2025-07-20', '2025-08-04']) {
    moveTo(bank, day);
    recordPrinted(register, only);
  }
  const listOpenLevels = () => listOpenReminders(register).map(({ level }) => level);
  assert.deepEqual(listOpenLevels(), [3, 3, 2, 1]);
  for (const number of ['1-1-0', '2-1-0']) bookByHand(register, { number, kind: 'cash' });
  assert.deepEqual(listOpenLevels(), []);
});

test('a reminder is mailed once, and a refused one is not recorded', async (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  const mails = ['one@example.org, partner@example.org', 'refused@example.org', ''];
  const members = mails.map((mail, n) => addPayer(register, n + 1, { mandate: '', mail }));
  close(
    register,
    1,
    members.map((member) => [member, 1000n]),
  );
  sendAll(register);
  moveTo(bank, '2025-05-20');
  await assert.rejects(sendReminders({ register }), { code: 'NOT_READY' });
  const server = await mailServer({
    authOptional: true,
    disableReverseLookup: true,
    onRcptTo: ({ address }, _, done) => done(address === mails[1] ? new Error('no') : undefined),
  });
  t.after(() => server.stop());
  writeMailSettings(register, {
    host: '127.0.0.1',
    port: Number(server.address.split(':')[1]),
    security: 'none',
    allowSelfSigned: false,
    user: '',
    from: 'billing@example.org',
  });
  await Promise.all([sendReminders({ register }), sendReminders({ register })]);
  assert.equal(server.got.length, 1);
  const mail = (server.got[0] ?? '').replaceAll('=\r\n', '');
  assert.match(mail, /Subject: .*Payment reminder.*10\.00 EUR by 3 June 2025.*Reference: RF/s);
  assert.match(mail, /^To: .*<one@example.org>,\s+partner@example.org/m);
  assert.match(mail, /filename=reminder-2025-05-20\.pdf/);
  recordPrinted(register, { isWithoutMail: true });
  assert.deepEqual(
    listOpenReminders(register).map(({ member, delivery }) => `${member} ${delivery}`),
    ['3 printed', '1 mailed'],
  );
});

test('the cost of a returned debit becomes a free line, once', (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  bank.bill(1, 3000n, { language: 'de' });
  createDebitFile(register);
  bank.read([
    { amount: '30.00', endToEndId: '1-0001.1' },
    { amount: '-33.50', endToEndId: '1-0001.1', returnCode: 'AM04' },
  ]);
  const id = chargeReturnCost(register, '1-0001.1');
  assert.throws(() => chargeReturnCost(register, '1-0001.1'), { code: 'NOT_FOUND' });
  assert.deepEqual(
    listFreeLines(register, { member: 1 }).map(({ text, cents }) => [text, cents]),
    [['Bankspesen für die Rücklastschrift zu 1-0001', 350n]],
  );
  withdrawFreeLine(register, id);
  assert.equal(listReturnCosts(register)[0]?.cents, 350n);
});

test('unassigned money holds its member, and a skipped statement is raised', (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  const [payer, other] = [addPayer(register, 1), addPayer(register, 2, { mandate: '' })];
  close(register, 1, [
    [payer, 3000n],
    [other, 1000n],
    [addPayer(register, 3), 2000n],
  ]);
  sendAll(register);
  const mock = new MockBank(COMMUNITY.iban, '2025-05-20');
  mock.book({ cents: 2900n, iban: payer.iban, text: 'thanks' });
  mock.book({ cents: 1000n, name: 'a relative', text: 'electricity' });
  bank.readFile(mock.writeStatement());
  assert.deepEqual(describeItems(register), ['3000 unassigned', '1000 unassigned', '2000 ready']);
  assert.deepEqual(listDueReminders(register), []);

  close(register, 2, [[addPayer(register, 4, { mandate: '' }), 700n]]);
  sendAll(register);
  const statements = ['2025-05-21', '2025-05-22'].map((day) => {
    mock.today = day;
    mock.book({ cents: -50n, text: 'account fee' });
    return mock.writeStatement();
  });
  bank.readFile(statements[1] ?? '');
  moveTo(bank, '2025-07-10');
  const raised = { code: 'NOT_READY', message: /statement .* is missing/ };
  assert.throws(() => createDebitFile(register), raised);
  assert.throws(() => recordPrinted(register, {}), raised);
  assert.equal(createDebitFile(register, { acceptsObstacles: true }).cents, 2000n);
  bank.readFile(statements[0] ?? '');
  assert.equal(recordPrinted(register, {}).length, 1);
});

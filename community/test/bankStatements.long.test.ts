// Statements book each payment once, however the bank reports it.
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import { messages } from '../../messages/generated/en/errors.js';
import type { ExplainedError } from '../../messages/src/explainedError.js';
import { formatExplanation } from '../../messages/src/explanation.js';
import { strToU8, zipSync } from 'fflate';
import { cancelBatch, confirmBatch, listBatches } from '../src/bank/batches.js';
import { readStatements } from '../../formats/src/bank/camt.js';
import { mapMessages } from '../../formats/src/bank/isoMessages.js';
import { assignEntries, undoEntry } from '../src/bank/decisions.js';
import { bookByHand, undoByHand } from '../src/bank/manual.js';
import { matchWaitingEntries } from '../src/bank/match.js';
import { listOpenItems } from '../src/bank/openItems.js';
import { createDebitFile, createPayoutFile } from '../src/bank/sepa.js';
import { listUnmatched } from '../src/bank/suggestions.js';
import { listBookings } from '../src/bank/bookings.js';
import { summariseBank } from '../src/bank/summary.js';
import { bankAccount } from '../src/ledger/accounts.js';
import { readBalance, readOpenCents } from '../src/ledger/balances.js';
import { openItem } from '../src/ledger/post.js';
import { eraseMember } from '../src/office/erase.js';
import { exportMember } from '../src/office/exportMember.js';
import { trustDate } from '../../cli/test/registerFolder.js';
import {
  addDocument,
  addPayer,
  BankAccount,
  type BankEntry,
  createIban,
  listTexts,
  writeCamt,
} from './bankAccount.js';

const SAMPLES = '../shared/data/camt053';

test("another project's samples are read", {
  skip: !existsSync(SAMPLES) && `${SAMPLES} is missing`,
}, () => {
  const context = { iban: 'NL26VAYB8060476890', isOwnCurrency: () => true, nowMs: 2e12 };
  const read = (name: string): string[] =>
    mapMessages(name, readFileSync(`${SAMPLES}/camt053.${name}.xml`), (message) =>
      readStatements(message, context),
    )
      .flat()
      .flatMap(({ entries }) => entries.flatMap(({ parts }) => parts))
      .map(({ cents, day, text, exclusion }) => `${cents} ${day} ${exclusion ?? text}`);
  assert.deepEqual(read('v8'), ['885 16435 4654654654654654']);
  assert.deepEqual(read('v2.minimal'), read('v8'));
  assert.deepEqual(
    read('v2.multi.statement').map((one) => one.split(' ')[0]),
    ['885', '-700'],
  );
});

for (const id of ['BANK-000000001', undefined])
  test(`a payment ${id ? 'with' : 'without'} an id books once in any format`, (t) => {
    const bank = new BankAccount(t);
    const { number, reference } = bank.bill(1, 5000n);
    const first = { amount: '10.00', text: reference, ...(id && { id }) };
    const second = { ...first, ...(id && { id: 'BANK-000000002' }) };
    assert.deepEqual(bank.read([first], '054'), { booked: 1 });
    assert.deepEqual(bank.read([first]), { known: 1 });
    assert.deepEqual(bank.read([second, first]), { booked: 1, known: 1 });
    assert.deepEqual(bank.read([{ ...second, id: 'ANOTHER-ID' }], '054'), { known: 1 });
    const xml = strToU8(writeCamt([first, second]));
    assert.deepEqual(bank.readFile(zipSync({ 'a.xml': xml, 'b.xml': xml })), { known: 4 });
    const row = `19.05.2025;${reference} thanks;10,00\n`;
    const csv = `Datum;Text;Betrag\n${row}${row}20.05.2025;rent;-7,00\n`;
    assert.deepEqual(bank.readFile(csv, {}), { known: 2, unmatched: 1 });
    assert.deepEqual(bank.listOpen(number), [3000n]);
  });

test('equal payments are told apart by id, day or payer', (t) => {
  const bank = new BankAccount(t);
  const [a, b] = [bank.bill(1, 5000n), bank.bill(2, 5000n)];
  const pay = (entry: Partial<BankEntry>) =>
    bank.read([{ amount: '1', text: a.reference, ...entry }], '054');
  assert.deepEqual(pay({ id: '1' }), { booked: 1 });
  assert.deepEqual(pay({ id: '2' }), { booked: 1 });
  assert.deepEqual(pay({ id: '1', date: '2025-05-20' }), { booked: 1 });
  assert.deepEqual(pay({ id: '1', text: b.reference }), { booked: 1 });
  assert.deepEqual(pay({ id: 'BANK-000000001', date: '2025-05-22' }), { booked: 1 });
  assert.deepEqual(pay({ id: 'BANK-000000001', date: '2025-05-23' }), { known: 1 });
  assert.deepEqual(bank.listOpen(a.number, b.number), [4600n, 4900n]);
});

test('what is pending, foreign, of another account or damaged books nothing', (t) => {
  const bank = new BankAccount(t);
  const { number, reference: text } = bank.bill(1, 1000n);
  const entry = { amount: '10.00', text };
  const others = [{ status: 'PDNG' }, { date: '2026-01-01' }, { currency: 'CHF' }];
  assert.deepEqual(bank.read(others.map((one) => ({ ...entry, ...one }))), {
    notBooked: 2,
    otherCurrency: 1,
  });
  assert.deepEqual(bank.readFile(writeCamt([entry], '053', createIban(9))), { otherAccount: 1 });
  const damaged = [
    ...[{ amount: '1,00' }, { amount: '1.005' }, { amount: '1', date: '2025-02-30' }].map((one) =>
      writeCamt([entry, one]),
    ),
    ...[
      writeCamt([entry]).slice(0, -9),
      '<Document/>',
      `<!DOCTYPE a>${writeCamt([entry])}`,
      zipSync({}),
      '',
    ],
  ];
  assert.throws(
    () => bank.readFile('a,b'),
    ({ explanation }: ExplainedError) =>
      /^statement: this table has no[^-]*$/.test(formatExplanation(explanation, messages, 'page')),
  );
  for (const file of damaged) assert.throws(() => bank.readFile(file), { code: 'FILE_FORMAT' });
  assert.deepEqual(bank.listOpen(number), [1000n]);
});

function collectThree(t: TestContext) {
  const bank = new BankAccount(t);
  const numbers = [1000n, 1000n, 3000n].map((cents, i) => bank.bill(i + 1, cents).number);
  const { xml, id } = createDebitFile(bank.register);
  const [amounts, texts] = [listTexts(xml, 'InstdAmt'), listTexts(xml, 'Ustrd')];
  const details = listTexts(xml, 'EndToEndId').map((endToEndId, i) => ({
    endToEndId,
    amount: amounts[i] as string,
    text: texts[i] as string,
  }));
  const batchId = listTexts(xml, 'PmtInfId')[0] as string;
  const reports: Record<string, BankEntry[]> = {
    'a sum with the id': [{ amount: '50.00', id: 'SUM-00000001', batchId, details: [] }],
    'a bare sum': [{ amount: '50.00', details: [] }],
    'a sum with details': [{ amount: '50.00', id: 'SUM-00000001', details }],
    'single entries': details.map((detail, i) => ({ ...detail, id: `ONE-0000000${i}` })),
  };
  return { bank, numbers, reports, id };
}

test('a batch is settled once by a statement and a notification, in either order', (t) => {
  const sums = ['a sum with the id', 'a bare sum', 'a sum with details'];
  for (const sum of sums)
    for (const details of ['a sum with details', 'single entries'])
      for (const isSumFirst of [true, false]) {
        const { bank, numbers, reports } = collectThree(t);
        const files = [writeCamt(reports[sum] ?? []), writeCamt(reports[details] ?? [], '054')];
        if (!isSumFirst) files.reverse();
        for (const file of [...files, ...files]) bank.readFile(file);
        const label = `${sum}, ${details}, ${isSumFirst}`;
        assert.deepEqual(bank.listOpen(...numbers), [0n, 0n, 0n], label);
        assert.equal(summariseBank(bank.register).unmatched, 0, label);
        assert.equal(readBalance(bank.register, bankAccount(1)), 5000n, label);
      }
});

test('a sum settles its batch by the id, after a confirmation, or by a click', (t) => {
  const first = collectThree(t);
  confirmBatch(first.bank.register, first.id, true);
  const [sum] = first.reports['a sum with the id'] as [BankEntry];
  assert.deepEqual(first.bank.read([{ ...sum, amount: '49.00' }, sum]), {
    booked: 1,
    unmatched: 1,
  });
  assert.deepEqual(first.bank.listOpen(...first.numbers), [0n, 0n, 0n]);

  const { bank, numbers, reports, id } = collectThree(t);
  assert.deepEqual(bank.read(reports['a bare sum'] ?? []), { unmatched: 1 });
  const [entry] = listUnmatched(bank.register);
  assert.deepEqual(entry?.suggestions[0]?.target, { kind: 'batch', batch: id });
  assignEntries(bank.register, [entry.id], { kind: 'batch', batch: id });
  assert.deepEqual(bank.listOpen(...numbers), [0n, 0n, 0n]);
  undoEntry(bank.register, entry.id);
  assert.equal(summariseBank(bank.register).inFile.cents, 5000n);
});

test("a transfer that was taken for the member's debit is not lost in the batch's sum", (t) => {
  const { bank, numbers, reports } = collectThree(t);
  bank.read([{ amount: '30.00', name: 'Member 3' }]);
  assignEntries(bank.register, [1], { kind: 'document', number: '1-0003' });
  bank.read(reports['a sum with the id'] ?? []);
  assert.deepEqual(bank.listOpen(...numbers), [0n, 0n, -3000n]);
});

test('a debit is known by its text, wherever the bank breaks it', (t) => {
  const { bank, reports } = collectThree(t);
  const text = reports['single entries']?.[2]?.text?.replace('X', 'X ') ?? '';
  bank.read([{ amount: '30.00', text }]);
  assert.equal(listBatches(bank.register)[0]?.pending, 2);
});

test('debits that the bank never executed can be cancelled, and the others stay', (t) => {
  const { bank, numbers, reports, id } = collectThree(t);
  const entries = reports['single entries'] ?? [];
  bank.read(entries.slice(1));
  cancelBatch(bank.register, id);
  assert.deepEqual(listTexts(createDebitFile(bank.register).xml, 'EndToEndId'), ['1-0001.2']);
  bank.read([{ ...entries[2], amount: '-30.00', returnCode: 'MD06', date: '2025-06-02' }]);
  assert.deepEqual(bank.listOpen(...numbers), [1000n, 0n, 3000n]);
  assert.equal(summariseBank(bank.register).returned.count, 1);
});

for (const isReturnFirst of [false, true])
  test(`a return read ${isReturnFirst ? 'first' : 'last'} reopens its invoice once`, (t) => {
    const { bank, numbers, reports } = collectThree(t);
    const back = {
      amount: '-33.00',
      endToEndId: '1-0003.1',
      returnCode: 'AM04',
      date: '2025-05-22',
    };
    if (!isReturnFirst) bank.read(reports['a sum with the id'] ?? []);
    assert.deepEqual(bank.read([back]), { returned: 1 });
    assert.deepEqual(bank.listOpen('1-0003'), [3000n]);
    bank.read(reports['a sum with the id'] ?? []);
    assert.deepEqual(bank.read([{ ...back, date: '2025-05-23' }], '054'), { known: 1 });
    assert.deepEqual(bank.listOpen(...numbers), [0n, 0n, 3000n]);
    const [item] = listOpenItems(bank.register);
    assert.deepEqual([item?.state, item?.returnCode], ['returned', 'AM04']);
    assert.deepEqual(listTexts(createDebitFile(bank.register).xml, 'EndToEndId'), ['1-0003.2']);
    bank.read([{ amount: '30.00', endToEndId: '1-0003.2', date: '2025-06-20' }]);
    assert.deepEqual(listOpenItems(bank.register), []);
  });

test('a file that the bank executed twice leaves overpayments, which are paid out', (t) => {
  const { bank, numbers, reports } = collectThree(t);
  const entries = reports['single entries'] ?? [];
  bank.read([...entries, ...entries.map((one) => ({ ...one, id: `${one.id}B` }))]);
  assert.deepEqual(bank.listOpen(...numbers), [-1000n, -1000n, -3000n]);
  const batchId = listTexts(createPayoutFile(bank.register).xml, 'MsgId')[0] as string;
  bank.read([{ amount: '-50.00', batchId, details: [], date: '2025-06-20' }]);
  assert.deepEqual(bank.listOpen(...numbers), [0n, 0n, 0n]);
  const back = { amount: '10.00', endToEndId: '1-0001.2', returnCode: 'AC04', date: '2025-06-20' };
  assert.deepEqual(bank.read([back]), { returned: 1 });
  assert.deepEqual(bank.listOpen(...numbers), [-1000n, 0n, 0n]);
});

test('transfers: in part, with arrears, for two documents, too much, and reversed', (t) => {
  const bank = new BankAccount(t);
  const { member, reference } = bank.bill(1, 1000n, { mandate: '' });
  const add = (number: string, cents: bigint) =>
    addDocument(bank.register, member, { number, cents });
  const second = add('2-0001', 2000n);
  bank.read([
    { amount: '4', text: reference },
    { amount: '27', text: second },
  ]);
  assert.deepEqual(bank.listOpen('1-0001', '2-0001'), [0n, -100n]);
  const both = `${add('3-0001', 500n)} ${add('3-0001-C', -200n)}`;
  assert.deepEqual(bank.read([{ amount: '2', text: both }]), { booked: 1 });
  assert.deepEqual(listOpenItems(bank.register), []);
  assert.deepEqual(bank.read([{ amount: '-4', text: reference, isReversal: true }]), {
    returned: 1,
  });
  assert.deepEqual(bank.listOpen('1-0001', '3-0001', '3-0001-C'), [400n, 0n, 0n]);
  // A member may go on using the reference of a paid invoice.
  assert.deepEqual(bank.read([{ amount: '3', text: second }]), { booked: 1 });
  assert.deepEqual(bank.listOpen('1-0001', '2-0001'), [100n, 0n]);
  assert.deepEqual(bank.read([{ amount: '-1', text: second }]), { unmatched: 1 });
  assert.equal(listUnmatched(bank.register)[0]?.reason, 'paid');
});

test('the operator assigns, ignores, books cash, and undoes each', (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  const numbers = [1, 2, 3].map((n) => bank.bill(n, 1000n, { mandate: '' }).number);
  bank.read([
    { amount: '9', iban: createIban(2) },
    { amount: '10', text: 'invoice 1-0003' },
    { amount: '10', name: '1, MEMBER' },
    { amount: '-2.50', text: 'fees' },
  ]);
  const entries = listUnmatched(register);
  for (const { id, suggestions } of entries)
    assignEntries(register, [id], suggestions[0]?.target ?? { kind: 'ignore' });
  assert.deepEqual(
    listBookings(register, '').map((one) => one.numbers),
    ['', '1-0001', '1-0003', '1-0002'],
  );
  assert.throws(() => assignEntries(register, [1], { kind: 'ignore' }), { code: 'CONFLICT' });
  for (const { id } of entries) undoEntry(register, id);
  assert.equal(listUnmatched(register).length, 4);
  const cash = { number: '1-0001', kind: 'cash' } as const;
  assert.throws(() => bookByHand(register, { ...cash, cents: 1001n }), { code: 'USAGE' });
  bookByHand(register, { ...cash, cents: 300n });
  assert.deepEqual(bank.listOpen(...numbers), [700n, 1000n, 1000n]);
  undoByHand(register, String(listBookings(register, 'member 1')[0]?.id));
  assert.deepEqual(bank.listOpen(...numbers), [1000n, 1000n, 1000n]);
});

test("erasure and retention remove payers' details, and nothing books again", (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  const { member, number, reference } = bank.bill(1, 1000n);
  createDebitFile(register);
  assert.throws(() => eraseMember(register, member), /not yet on a bank statement/);
  const entries = [
    { amount: '10', endToEndId: '1-0001.1', text: reference, name: 'Holder 1', iban: member.iban },
    { amount: '5', text: 'a present', iban: member.iban },
    { amount: '7', name: 'Stranger 1', iban: createIban(7) },
  ];
  bank.read(entries);
  const exported = JSON.stringify(exportMember(register, member));
  assert.match(exported, /Holder 1.*a present/);
  assert.doesNotMatch(exported, /Stranger/);
  eraseMember(register, member, true);
  assert.deepEqual(bank.read(entries), { known: 3 });
  assert.deepEqual(bank.read(entries, '054'), { known: 3 });
  assert.deepEqual(bank.listOpen(number), [0n]);
  const dump = (): string =>
    JSON.stringify(['entries', 'orders'].map((name) => register.all(`SELECT * FROM bank_${name}`)));
  assert.doesNotMatch(dump(), new RegExp(`Holder|Member|present|MANDATE|${member.iban}`));
  bank.nowMs = Date.parse('2060-01-01');
  trustDate(register);
  register.transact(() => undefined);
  const open = register.all<{ id: number; state: string }>('SELECT id, state FROM bank_entries');
  assert.deepEqual(
    open.map(({ state }) => state),
    ['unmatched', 'unmatched'],
  );
  const ids = open.map(({ id }) => id);
  assignEntries(register, ids, { kind: 'ignore' });
  bank.nowMs = Date.parse('2060-01-02');
  register.transact(() => undefined);
  assert.equal(dump(), '[[],[]]');
});

test('a register that has lost its bank files books their entries by the end-to-end id', (t) => {
  const bank = new BankAccount(t);
  const numbers = [5000n, -700n, 300n].map((cents, i) => bank.bill(i + 1, cents).number);
  const entries = [
    { amount: '50.00', endToEndId: '1-0001.1' },
    { amount: '-7.00', endToEndId: '1-0002.2' },
    // A payer may choose any id, so another amount proves nothing.
    { amount: '2.00', endToEndId: '1-0003.1' },
  ];
  assert.deepEqual(bank.read(entries), { booked: 2, unmatched: 1 });
  assert.deepEqual(bank.listOpen(...numbers), [0n, 0n, 300n]);
  const back = { returnCode: 'AM04', date: '2025-05-22' };
  const returns = [
    { ...back, amount: '-53.00', endToEndId: '1-0001.1' },
    { ...back, amount: '4.00', endToEndId: '1-0002.2' },
    // Its collection was never booked.
    { ...back, amount: '-2.00', endToEndId: '1-0003.1' },
  ];
  assert.deepEqual(bank.read(returns), { returned: 2, unmatched: 1 });
  assert.deepEqual(bank.listOpen(...numbers), [5000n, -700n, 300n]);
});

test('the return of a requested payout whose file was lost opens it again', (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  const [item, member] = ['PAYOUT 0123456789ABCDEF', addPayer(register, 1).id];
  const payout = { kind: 'payout', entryKind: 'payout', against: 'points' } as const;
  const transfer = { amount: '-12.50', endToEndId: 'PAYOUT-0123456789ABCDEF.1' };
  assert.deepEqual(bank.read([transfer]), { unmatched: 1 });
  openItem(register, { item, member, cents: -1250n, source: `payout ${item}`, ...payout });
  matchWaitingEntries(register);
  assert.equal(readOpenCents(register, item), 0n);
  const back = { ...transfer, amount: '11.50', returnCode: 'AC04', date: '2025-05-22' };
  assert.deepEqual(bank.read([back]), { returned: 1 });
  assert.deepEqual(
    [readOpenCents(register, item), readBalance(register, 'bankCharges')],
    [-1250n, 100n],
  );
});

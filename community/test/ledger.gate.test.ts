// The ledger: one account for each member, opening balances, the journal, retention and its check.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { trustDate } from '../../cli/test/registerFolder.js';
import { sumOf } from '../../core/src/amount.js';
import { DAY_MS } from '../../core/src/time.js';
import { formatEnglish } from '../../messages/src/explainedError.js';
import type { BillingDocument } from '../../bills/src/document/model.js';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { createReference } from '../../formats/src/bank/reference.js';
import { SECOND_SEED } from '../../test/seed.js';
import { listBookings } from '../src/bank/bookings.js';
import { createJournal } from '../src/bank/journal.js';
import { bookByHand, undoByHand } from '../src/bank/manual.js';
import { listOpenItems } from '../src/bank/openItems.js';
import { findDocument, saveDocument } from '../src/invoices/documents.js';
import { releaseHeld } from '../src/invoices/held.js';
import { memberAccount } from '../src/ledger/accounts.js';
import { listOpenLedgerItems, readBalance } from '../src/ledger/balances.js';
import { checkLedger } from '../src/ledger/check.js';
import { listLedgerEntries } from '../src/ledger/entries.js';
import {
  addOpeningItem,
  listOpenings,
  removeOpeningItem,
  setOpeningCash,
} from '../src/ledger/opening.js';
import { importOpeningList, previewOpeningList } from '../src/ledger/openingList.js';
import { reverseSource, settleItem } from '../src/ledger/post.js';
import { listBalances, summariseLedger } from '../src/ledger/report.js';
import { settleAccount } from '../src/ledger/settle.js';
import { listAccountLines } from '../src/ledger/statement.js';
import { eraseMember } from '../src/office/erase.js';
import { applyRetention } from '../src/office/retention.js';
import { findToday } from '../src/register/community.js';
import { changeSettings } from '../src/register/settingTable.js';
import { addPayer, BankAccount } from './bankAccount.js';
import { createDocument, createLine } from './printables.js';

const LATER = parseDay('2099-01-01');

/** A register with one member, who pays by transfer. */
function openBooks(t: TestContext) {
  const bank = new BankAccount(t);
  const { register } = bank;
  const member = addPayer(register, 1, { mandate: '' });
  const issue = (
    number: string,
    cents: bigint,
    changes: Partial<BillingDocument> = {},
    cancels?: string,
  ): void => {
    const document = createDocument({
      number,
      date: formatDay(findToday(register)),
      lines: [createLine({ netCents: cents, vatCategory: 'O', vatPpm: 0n })],
      payment: {
        means: 'transfer',
        reference: createReference(number),
        mandate: '',
        mandateDate: '',
      },
      ...changes,
    });
    register.transact(() => saveDocument(register, member.id, document, { cancels }));
    releaseHeld(register);
  };
  const correct = (
    number: string,
    cents: bigint,
    original: string,
    isCancellation = false,
  ): void => {
    const { side, date } = findDocument(register, original)?.document ?? assert.fail();
    const corrects = [{ number: original, date }];
    issue(number, cents, { side, corrects }, isCancellation ? original : undefined);
  };
  return {
    bank,
    register,
    member,
    issue,
    correct,
    pay: (item: string, cents: bigint, source = `paid ${item}`) =>
      settleItem(register, { item, cents, from: 'unassigned', kind: 'bank', source }),
    listOpen: () =>
      Object.fromEntries(
        listOpenLedgerItems(register).map(({ item, openCents }) => [item, openCents]),
      ),
    readJournal(from: string, to: string): Record<string, string>[] {
      const [titles = [], ...rows] = createJournal(register, {
        from,
        to,
        language: 'en',
        currency: 'EUR',
      });
      return rows.map((row) =>
        Object.fromEntries(
          row.map((cell, i) => [titles[i], typeof cell === 'string' ? cell : cell.decimal]),
        ),
      );
    },
  };
}

test('a credit note reduces a write-off before anything is paid out', (t) => {
  const { register, issue, correct, listOpen } = openBooks(t);
  issue('A', 3000n);
  bookByHand(register, { number: 'A', kind: 'writeOff' });
  correct('B', -2000n, 'A');
  assert.deepEqual([listOpen(), readBalance(register, 'writeOffs')], [{}, 1000n]);
  undoByHand(register, String(listBookings(register, '')[0]?.id));
  assert.deepEqual([listOpen(), readBalance(register, 'writeOffs')], [{ A: 1000n }, 0n]);
});

test('money for an invoice that was written off takes the write-off back', (t) => {
  const { register, issue, pay, listOpen } = openBooks(t);
  issue('A', 3000n);
  bookByHand(register, { number: 'A', kind: 'writeOff' });
  pay('A', 3100n);
  assert.deepEqual([listOpen(), readBalance(register, 'writeOffs')], [{ A: -100n }, 0n]);
});

test('an overpayment settles the next invoice, until it is undone', (t) => {
  const { register, issue, pay, listOpen } = openBooks(t);
  issue('A', 3000n);
  pay('A', 4000n);
  issue('B', 1000n);
  assert.deepEqual(listOpenItems(register), []);
  reverseSource(register, 'paid A');
  assert.deepEqual(listOpen(), { A: 3000n, B: 1000n });
});

test('a self-billing note is set against an invoice only on purpose', (t) => {
  const { register, member, issue, listOpen } = openBooks(t);
  changeSettings(register, { netsDocuments: false });
  issue('A', 2134n);
  issue('B', -1565n, { side: 'credits' });
  assert.deepEqual(listOpen(), { A: 2134n, B: -1565n });
  settleAccount(register, member.id, { nets: true });
  assert.deepEqual(listOpen(), { A: 569n });
});

for (const [side, sign] of [
  ['charges', 1n],
  ['credits', -1n],
] as const)
  test(`a payment carries over to the reissue, and so does its return (${side})`, (t) => {
    const { register, issue, correct, pay, listOpen } = openBooks(t);
    issue('A', sign * 3000n, { side });
    pay('A', sign * 3000n);
    correct('C', sign * -3000n, 'A', true);
    issue('R', sign * 2400n, { side });
    assert.deepEqual(listOpen(), { C: sign * -600n });
    pay('A', sign * -3000n, 'return');
    assert.deepEqual(listOpen(), { R: sign * 2400n });
    assert.deepEqual(checkLedger(register), []);
  });

test('random bookings leave no credit beside a debt, and no cancelled invoice owed', (t) => {
  t.diagnostic(`BUSBAR_SEED=${SECOND_SEED}`);
  let state = SECOND_SEED;
  const draw = (count: number): number => {
    state = (state * 48_271) % (2 ** 31 - 1);
    return state % count;
  };
  const { register, member, issue, correct, pay } = openBooks(t);
  const play = (): void => {
    const standing = new Map<string, bigint>();
    const [cancelled, payments] = [new Set<string>(), new Map<string, bigint>()];
    let owedCents = 0n;
    for (let step = 0; step < 25; step++) {
      const [number, cents] = [`N${step}`, BigInt(1 + draw(50))];
      const [old, oldCents = 0n] = [...standing][draw(standing.size || 1)] ?? [];
      const [source, paidCents = 0n] = [...payments][draw(payments.size || 1)] ?? [];
      const choice = old === undefined ? 0 : draw(6);
      const [open] = listOpenLedgerItems(register);
      if (choice === 0 || old === undefined) {
        issue(number, cents);
        standing.set(number, cents);
        owedCents += cents;
      } else if (choice === 1) {
        correct(number, -cents, old);
        owedCents -= cents;
      } else if (choice === 2) {
        correct(number, -oldCents, old, true);
        standing.delete(old);
        cancelled.add(old);
        owedCents -= oldCents;
      } else if (choice === 3) {
        pay(old, cents, number);
        payments.set(number, cents);
        owedCents -= cents;
      } else if (choice === 4 && source !== undefined) {
        reverseSource(register, source);
        payments.delete(source);
        owedCents += paidCents;
      } else if (open !== undefined && open.openCents > 0n)
        bookByHand(register, { number: open.item, kind: 'writeOff' });
      const items = listOpenLedgerItems(register);
      const writtenOff = readBalance(register, 'writeOffs');
      assert.equal(sumOf(items.map(({ openCents }) => openCents)) + writtenOff, owedCents);
      assert.ok(writtenOff >= 0n && new Set(items.map(({ openCents }) => openCents > 0n)).size < 2);
      for (const { item, openCents } of items)
        assert.ok(
          openCents < 0n || (!cancelled.has(item) && openCents <= (standing.get(item) ?? 0n)),
          item,
        );
      const count = listLedgerEntries(register, '1').length;
      settleAccount(register, member.id);
      assert.equal(listLedgerEntries(register, '1').length, count, 'settling twice posts nothing');
    }
    assert.deepEqual(checkLedger(register), []);
  };
  for (let round = 0; round < Number(process.env.ROUNDS ?? 20); round++) register.rehearse(play);
});

test('an undo is a reversing row of today, and no entry can be changed', (t) => {
  const { bank, register, issue, readJournal } = openBooks(t);
  issue('A', 3000n);
  bookByHand(register, { number: 'A', kind: 'writeOff' });
  const may = readJournal('2025-05-01', '2025-05-31');
  bank.nowMs = Date.parse('2025-11-02T10:00:00Z');
  const source = String(listBookings(register, '')[0]?.id);
  undoByHand(register, source);
  assert.deepEqual(readJournal('2025-05-01', '2025-05-31'), may);
  const rows = readJournal('2025-06-01', '2025-12-31');
  assert.deepEqual(
    rows.map((row) => [row.Date, row.Kind, row.Payment, row.Debit, row.Credit, row.Amount]),
    [['2025-11-02', 'Reversal: Write-off', '-30.00', 'Member', 'Write-offs', '30.00']],
  );
  assert.throws(() => undoByHand(register, source), { code: 'NOT_FOUND' });
  for (const table of ['ledger_entries', 'ledger_lines'])
    for (const sql of [`DELETE FROM ${table}`, `UPDATE ${table} SET rowid = rowid`])
      assert.throws(() => register.exec(sql), /only added to/);
});

test('the journal and the reports know the delivery period, fees and VAT by rate', (t) => {
  const { register, issue, readJournal } = openBooks(t);
  const december = { from: '2024-12-01', to: '2024-12-31' };
  const fee = createLine({ netCents: 500n, vatPpm: 100_000n, unit: 'month' });
  issue('A', 0n, { ...december, lines: [createLine({ netCents: 1000n }), fee] });
  issue('B', 0n, { ...december, side: 'credits', lines: [createLine({ netCents: -800n })] });
  const [row] = readJournal('2025-01-01', '2025-12-31');
  assert.deepEqual(
    [row?.['Delivered from'], row?.['Delivered to'], row?.Debit, row?.Credit],
    ['2024-12-01', '2024-12-31', 'Member', 'Sales + VAT 20 % + Fees + VAT 10 %'],
  );
  const year = { firstDay: parseDay('2024-01-01'), lastDay: parseDay('2024-12-31') };
  assert.equal(summariseLedger(register, { ...year, by: 'booking' }).salesCents, 0n);
  const sums = summariseLedger(register, { ...year, by: 'delivery' });
  assert.deepEqual([sums.salesCents, sums.feesCents, sums.purchasesCents], [1000n, 500n, 800n]);
  assert.deepEqual(
    sums.vat.map(({ side, ratePpm, netCents, vatCents }) => [side, ratePpm, netCents, vatCents]),
    [
      ['charges', 100_000n, 500n, 50n],
      ['charges', 200_000n, 1000n, 200n],
      ['credits', 200_000n, 800n, 160n],
    ],
  );
  assert.deepEqual(listOpenLedgerItems(register, { lastDay: year.lastDay }), []);
});

test('an opening item is paid like an invoice, and can be removed while it is not', (t) => {
  const { bank, register, member, issue, listOpen } = openBooks(t);
  const old = {
    member: member.id,
    label: 'RE 2025/117',
    cents: 3500n,
    day: parseDay('2025-03-01'),
  };
  assert.deepEqual(
    [old, old].map((item) => addOpeningItem(register, item)),
    [true, false],
  );
  assert.throws(() => addOpeningItem(register, { ...old, cents: 1n }), { code: 'CONFLICT' });
  assert.throws(() => issue('RE-2025-117', 1n), { code: 'CONFLICT' });
  for (const bad of [{ label: '//' }, { label: '1'.repeat(21) }, { cents: 0n }, { day: LATER }])
    assert.throws(() => addOpeningItem(register, { ...old, label: 'X', ...bad }), {
      code: 'USAGE',
    });
  addOpeningItem(register, { ...old, label: 'G1', cents: -500n });
  assert.deepEqual(listOpen(), { 'RE-2025-117': 3000n });
  removeOpeningItem(register, 'G1');
  const [item] = listOpenItems(register);
  assert.deepEqual([item?.label, item?.cents, item?.date], [old.label, 3500n, '2025-03-01']);
  assert.throws(() => eraseMember(register, member), /opening balance or credit/);
  bank.read([{ amount: '35.00', text: 'Rechnung RE 2025/117', iban: member.iban }]);
  assert.deepEqual(listOpen(), {});
  assert.throws(() => removeOpeningItem(register, 'RE-2025-117'), { code: 'CONFLICT' });
  for (const cents of [9000n, 900n]) setOpeningCash(register, { cents, day: old.day });
  assert.equal(readBalance(register, 'cash'), 900n);
  assert.deepEqual(listOpenings(register).cash, { cents: 900n, date: '2025-03-01' });
});

test('a list of open invoices is imported whole and once, or not at all', (t) => {
  const { register, listOpen } = openBooks(t);
  addPayer(register, 2, { number: '012' });
  const file = join(register.dir, 'open.csv');
  const write = (...rows: string[]): void =>
    writeFileSync(
      file,
      ['Offene Posten', 'Rechnungsnr.;Mitglied;Betrag;Datum', ...rows].join('\n'),
    );
  const good = [
    'RE1;12;1.035,00;01.03.2025',
    'G2;member 1;-5,50;02.03.2025',
    'RE3;12;0,00;03.03.2025',
  ];
  write(...good, 'RE4;Nobody;1,00;01.03.2025', 'RE5;12;1,005;01.03.2025', 'RE6;12;1,00;31.02.2025');
  const errors = previewOpeningList(register, file).errors.map(formatEnglish);
  assert.match(errors.join('\n'), /^line 6.*"Nobody".*\nline 7.*"1,005".*\nline 8.*"31.02.2025"/i);
  assert.throws(() => importOpeningList(register, file), { code: 'FILE_FORMAT' });
  assert.deepEqual(listOpen(), {});
  write(...good, 'Summe;;1.029,50;');
  assert.deepEqual(importOpeningList(register, file), {
    count: 2,
    cents: 102_950n,
    known: 0,
    errors: [],
  });
  assert.equal(importOpeningList(register, file).known, 2);
  assert.deepEqual(listOpen(), { RE1: 103_500n, G2: -550n });
  writeFileSync(file, 'a,b\n1,2');
  assert.throws(() => previewOpeningList(register, file), /needs a row with the titles/);
});

test('retention carries balances and open items forward, and erasure changes nothing', (t) => {
  const { bank, register, member, issue, pay, listOpen } = openBooks(t);
  issue('A', 3000n);
  pay('A', 3000n);
  issue('B', 2000n);
  pay('B', 500n);
  const balances = listBalances(register, LATER);
  register.afterWrite = () => {};
  bank.nowMs += 15 * 366 * DAY_MS;
  trustDate(register);
  applyRetention(register);
  const entries = listLedgerEntries(register, '1');
  assert.deepEqual(
    entries.map(({ kind }) => kind),
    ['carryForward'],
  );
  assert.deepEqual([listBalances(register, LATER), listOpen()], [balances, { B: 1500n }]);
  assert.deepEqual(bank.listOpen('A', 'B'), [undefined, 1500n]);
  assert.equal(listAccountLines(register, member.id).at(-1)?.balanceCents, 1500n);
  eraseMember(register, member, true);
  assert.deepEqual(listLedgerEntries(register, '1'), entries);
  assert.equal(readBalance(register, memberAccount(member.id)), 1500n);
  assert.deepEqual(checkLedger(register), []);
});

test('the check finds what an edit of the database has broken', (t) => {
  const { register, issue, pay } = openBooks(t);
  issue('A', 3000n);
  pay('A', 100n);
  reverseSource(register, 'paid A');
  const findFaults = (change: string): string[] =>
    register.rehearse(() => {
      register.exec(`DROP TRIGGER ledger_line_is_final; UPDATE ledger_lines SET ${change}`);
      return checkLedger(register).map(({ reason }) => reason.replace('errors.ledger.', ''));
    });
  assert.deepEqual(checkLedger(register), []);
  assert.deepEqual(findFaults("cents = 1 WHERE account = 'sales'"), ['unbalanced']);
  assert.deepEqual(findFaults('cents = 2 * cents WHERE entry = 1'), ['unposted']);
  assert.deepEqual(findFaults('cents = 2 * cents WHERE entry = 3'), ['badReversal']);
  assert.deepEqual(findFaults("account = 'member:2' WHERE item = 'A'"), ['strayLine']);
});

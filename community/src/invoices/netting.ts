// What a new document says about the part of it that the member's account settles at once: by
// credit, or by netting an invoice with a self-billing note (docs/operators/bank.md).
import type { BillingDocument } from '../../../bills/src/document/model.js';
import { readOpenCents, listOpenLedgerItems } from '../ledger/balances.js';
import { selectItemsInFile } from '../ledger/inFile.js';
import type { Register } from '../register/database.js';
import { findMember } from '../register/members.js';
import { haveSameSign } from '../../../formats/src/bank/cents.js';
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import { selectMeans } from './hindrance.js';
import { sumOf } from '../../../core/src/amount.js';

/** Its cancellation is credit only if the bank executes the file, which may still be withdrawn. */
function hasCancelledInFile(register: Register, member: number): boolean {
  const sql = 'SELECT cancels FROM ledger_items WHERE member = ? AND cancels IS NOT NULL';
  const cancelled = register.all<{ cancels: string }>(sql, member).map(({ cancels }) => cancels);
  return selectItemsInFile(register, cancelled).size > 0;
}

/** To be called once the member's new documents are posted and set off. */
export function announceOffset(
  register: Register,
  id: number,
  document: BillingDocument,
): BillingDocument {
  const { payment, member, dueCents } = document;
  const openCents = readOpenCents(register, document.number);
  if (payment.offsetCents === undefined || openCents === dueCents) return document;
  if (hasCancelledInFile(register, id)) return document;
  const offsetCents = dueCents - openCents;
  if (openCents !== 0n) return { ...document, payment: { ...payment, offsetCents } };
  return {
    ...document,
    member: { ...member, iban: '' },
    payment: { ...payment, means: 'none', mandate: '', mandateDate: '', offsetCents },
  };
}

/** For the last new document of a member and a run: one bank transaction settles the letter. */
export function announceTotal(
  register: Register,
  id: number,
  document: BillingDocument,
): BillingDocument {
  const { number, run, date, currency, payment } = document;
  const sql = 'SELECT 1 FROM documents WHERE number = ? AND run = ? AND day = ? AND sentMs IS NULL';
  const open = listOpenLedgerItems(register, { member: id }).filter(
    ({ item }) => item === number || register.get(sql, item, run, parseDay(date)),
  );
  // A single open invoice or note states the amount itself, but a cancellation asks for nothing.
  if (open.length < 2 && open[0]?.cancels === undefined) return document;
  const [member, cents] = [findMember(register, id), sumOf(open.map((one) => one.openCents))];
  const items = open.map(({ item }) => item);
  const isOneTransaction =
    open.every(({ openCents }) => haveSameSign(openCents, cents)) &&
    selectItemsInFile(register, items).size === 0 &&
    !hasCancelledInFile(register, id);
  if (member === undefined || !isOneTransaction) return document;
  const means = selectMeans(register, member, { cents, currency });
  const total = { cents, means, mandate: means === 'debit' ? member.mandate : '' };
  return { ...document, payment: { ...payment, total } };
}

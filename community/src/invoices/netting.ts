// What a new document says about the part of it that the member's account settles at once: by
// credit, or by netting an invoice with a self-billing note (docs/operators/bank.md).
import type { BillingDocument } from '../../../bills/src/document/model.js';
import { readOpenCents } from '../ledger/balances.js';
import { selectItemsInFile } from '../ledger/inFile.js';
import type { Register } from '../register/database.js';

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

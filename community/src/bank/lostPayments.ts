// Payments for documents that a restored register lacks. Booked as a member's credit, they would be
// paid back (docs/operators/bank.md).
import { findReferences } from '../../../formats/src/bank/reference.js';
import { listRestorePoints } from '../invoices/restorePoints.js';
import { readOpenCents } from '../ledger/balances.js';
import type { Item } from '../ledger/entries.js';
import { listLostItems } from '../ledger/lostItems.js';
import type { Register } from '../register/database.js';
import type { Entry } from './entries.js';
import { listAccountHolders } from './quotedItems.js';

/** For an entry that names no known item: whether a member's payment names an unknown one. */
export function namesLostDocument(register: Register, { endToEndId, text, iban }: Entry): boolean {
  if (listRestorePoints(register).length === 0) return false;
  const [hasId, hasReference] = [
    /^[A-Z0-9-]+\.\d+$/i.test(endToEndId),
    findReferences(text).length > 0,
  ];
  // The community's own orders have both. Suppliers' invoices have references too.
  if (hasId && hasReference) return true;
  return (hasId || hasReference) && listAccountHolders(register, iban).length > 0;
}

/** The item of an adopted run that has the entry's member and amount. */
export function findLostItem(register: Register, { iban, cents }: Entry): Item | undefined {
  const own = listAccountHolders(register, iban).flatMap((id) => listLostItems(register, id));
  const open = own.filter(({ item }) => readOpenCents(register, item) === cents);
  const fitting = open.length > 0 ? open : own.filter((item) => item.cents === cents);
  return new Set(fitting.map(({ member }) => member)).size === 1 ? fitting[0] : undefined;
}

/** The item to which the payment that the entry returns was booked. */
export function findReturnedItem(register: Register, { endToEndId }: Entry): string | undefined {
  const sql = `SELECT item FROM bank_entries AS paid
    CROSS JOIN ledger_entries AS posted ON source = 'assign ' || paid.id
    CROSS JOIN ledger_lines ON entry = posted.id
    WHERE endToEndId = ? AND state = 'booked' AND item IS NOT NULL ORDER BY posted.id DESC`;
  return endToEndId === '' ? undefined : register.get<{ item: string }>(sql, endToEndId)?.item;
}

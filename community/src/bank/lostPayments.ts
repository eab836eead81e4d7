// Payments for documents that a restored register lacks. Booked as a member's credit, they would be
// paid back (docs/operators/bank.md).
import { findReferences } from '../../../formats/src/bank/reference.js';
import { listRestorePoints } from '../invoices/restorePoints.js';
import { readOpenCents } from '../ledger/balances.js';
import { IS_LIVE, type Item } from '../ledger/entries.js';
import { listLostItems } from '../ledger/lostItems.js';
import type { Register } from '../register/database.js';
import { payItems } from './assignments.js';
import type { Entry, Outcome } from './entries.js';
import { hasOrderId, matchOrder, saveLostOrder } from './matchOrders.js';
import { listAccountHolders } from './quotedItems.js';

/** For an entry that names no known item: whether a member's payment names an unknown one. */
export function namesLostDocument(register: Register, entry: Entry): boolean {
  if (listRestorePoints(register).length === 0) return false;
  const [hasId, hasReference] = [hasOrderId(entry), findReferences(entry.text).length > 0];
  // The community's own orders have both. Suppliers' invoices have references too.
  if (hasId && hasReference) return true;
  return (hasId || hasReference) && listAccountHolders(register, entry.iban).length > 0;
}

const IS_PAID = `SELECT 1 FROM ledger_lines CROSS JOIN ledger_entries ON id = entry
  WHERE item = ? AND kind IN ('bank', 'order', 'cash') AND ${IS_LIVE}`;

/** The unpaid item of an adopted run with the entry's member and amount. It may be set off. */
export function findLostItem(register: Register, { iban, cents }: Entry): Item | undefined {
  const own = listAccountHolders(register, iban).flatMap((id) => listLostItems(register, id));
  const open = own.filter(({ item }) => readOpenCents(register, item) === cents);
  const fitting =
    open.length > 0
      ? open
      : own.filter((one) => one.cents === cents && !register.get(IS_PAID, one.item));
  return new Set(fitting.map(({ member }) => member)).size === 1 ? fitting[0] : undefined;
}

/** A lost order is stored again, so that its return is recognised and reaches the mandate. */
export function payLostDocument(register: Register, entry: Entry, item: Item): Outcome {
  const order =
    entry.isTransfer && entry.cents > 0n ? undefined : saveLostOrder(register, entry, item);
  return (order && matchOrder(register, entry, order)) ?? payItems(register, entry, [item]);
}

// Infers the orders of a lost bank file from the open items of a run that add up to its collective
// booking (docs/operators/bank.md).
import { sumOf } from '../../../core/src/amount.js';
import { haveSameSign, sumCents } from '../../../formats/src/bank/cents.js';
import { findHindrance } from '../invoices/hindrance.js';
import { listOpenLedgerItems } from '../ledger/balances.js';
import type { Item } from '../ledger/entries.js';
import { findLostRun } from '../ledger/lostItems.js';
import { openMandates } from '../mandates/mandate.js';
import { groupByMember } from '../register/byMember.js';
import type { Register } from '../register/database.js';
import { findMember } from '../register/members.js';
import type { Entry, Outcome } from './entries.js';
import { isInFile } from './keptFiles.js';
import { storeLostOrder } from './matchOrders.js';
import { groupOrders } from './orderParts.js';
import { createOrderId, updateOrder } from './orders.js';

/** `cents` is what is open. */
type RunItem = Pick<Item, 'item' | 'member' | 'kind' | 'cents'> & { readonly run: number };

/** The open items of the members whom a file of the entry's direction can hold. */
function listRunItems(register: Register, { cents, day }: Entry): RunItem[] {
  const readMandate = openMandates(register);
  // A file cannot hold a run whose days had not ended by its booking.
  const sql = `SELECT run FROM documents LEFT JOIN document_runs USING (run)
    WHERE number = ? AND coalesce(lastDay, 0) < ?`;
  return listOpenLedgerItems(register).flatMap(({ item, member, kind, openCents }) => {
    const run = register.get<{ run: number }>(sql, item, day)?.run ?? findLostRun(item);
    const payer = findMember(register, member);
    const hindrance = findHindrance({ cents, currency: 'EUR' }, payer && readMandate(payer));
    if (run === undefined || hindrance !== undefined || isInFile(register, item)) return [];
    return { item, member, kind, run, cents: openCents };
  });
}

/** Each member's items, the newest first. */
const listByMember = (items: readonly RunItem[]): RunItem[][] =>
  [...groupByMember(items).values()].map((own) => own.reverse());

/** A file holds one run or all that was open, and may have set off a member's two sides. */
function findOrders(entry: Entry, items: readonly RunItem[], run: number) {
  const isAlong = (cents: bigint): boolean => haveSameSign(cents, entry.cents);
  return [items.filter((one) => one.run === run), items.filter((one) => one.run <= run)]
    .flatMap((some) => [
      groupOrders(some.filter(({ cents }) => isAlong(cents))),
      listByMember(some).filter((own) => isAlong(sumCents(own))),
    ])
    .find((orders) => sumOf(orders.map(sumCents)) === entry.cents);
}

/** The runs whose debits or payouts add up to the entry, oldest first. */
export function listFittingRuns(register: Register, entry: Entry): number[] {
  const items = listRunItems(register, entry);
  const runs = [...new Set(items.map(({ run }) => run))].sort((a, b) => a - b);
  return runs.filter((run) =>
    findOrders(entry, items, run)?.some((own) => own.some((one) => one.run === run)),
  );
}

/** Stores the orders, so that their returns are recognised. Undefined if the run does not fit. */
export function matchRun(register: Register, entry: Entry, run: number): Outcome | undefined {
  const orders = findOrders(entry, listRunItems(register, entry), run);
  if (orders === undefined || entry.isReturn) return undefined;
  for (const parts of orders) {
    const { item, member } = parts[0] as RunItem;
    const id = { endToEndId: createOrderId(register, item), item, member, day: entry.day };
    updateOrder(register, storeLostOrder(register, id, parts), { settledBy: entry.id });
  }
  return { state: 'booked', reason: 'batch' };
}

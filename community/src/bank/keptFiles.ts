// Stores a debit or payout file again that the operator has kept and a restored register lacks. Its
// orders then wait for their statement like any others (docs/operators/bank.md).
import { absCents, haveSameSign } from '../../../formats/src/bank/cents.js';
import type { FileOrder, OrderFile } from '../../../formats/src/bank/orderFile.js';
import { findPayoutReference } from '../../../formats/src/bank/payoutReference.js';
import { present } from '../../../core/src/assert.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { creditItem, memberAccount } from '../ledger/accounts.js';
import { findItem, listOpenLedgerItems } from '../ledger/balances.js';
import { selectItem } from '../ledger/entries.js';
import { findToday } from '../register/community.js';
import type { Register } from '../register/database.js';
import { hasBilledSinceRestore } from '../register/restoreHold.js';
import { listEntries } from './entries.js';
import { findBatchById, findItemOfId } from './matchOrders.js';
import { HAS_ITEM, type OrderPart } from './orderParts.js';
import { isPending, listOrders, type OrderDetails, saveOrder } from './orders.js';
import { listOwnIbans } from './ownAccounts.js';
import { createNumberSearch, listAccountHolders } from './quotedItems.js';

/** Members may share an account, and a document's number may have been given to another member. */
function findOrderMember(register: Register, order: FileOrder): number | undefined {
  const holders = listAccountHolders(register, order.iban);
  const sql = "SELECT id FROM members WHERE mandate = ? AND mandate != ''";
  const signers = register.all<{ id: number }>(sql, order.mandate).map(({ id }) => id);
  const both = signers.filter((id) => holders.includes(id));
  const fitting = [both, signers, holders].find(({ length }) => length > 0) ?? [];
  const named = findItemOfId(register, order)?.member;
  if (named !== undefined && fitting.includes(named)) return named;
  return fitting.length === 1 ? fitting[0] : undefined;
}

export const isInFile = (register: Register, item: string): boolean =>
  listOrders(register, HAS_ITEM, item).some(isPending);

/**
 * Lost documents may have been issued again under other numbers. The order therefore fills the
 * items that it names, then one with the amount that is left, then the newest. The rest stays on
 * the member's account, and keeps their items out of new files until the order is booked.
 */
function divideOrder(register: Register, order: FileOrder, member: number): OrderPart[] {
  const search = createNumberSearch(`${order.text} / ${order.endToEndId}`);
  const open = listOpenLedgerItems(register, { member })
    .filter(({ kind, openCents }) => kind !== 'payout' && haveSameSign(openCents, order.cents))
    .filter(({ item }) => !isInFile(register, item))
    .reverse();
  const parts = new Map<string, bigint>();
  let rest = order.cents;
  while (rest !== 0n) {
    const left = open.filter(({ item }) => !parts.has(item));
    const next =
      left.find(({ item }) => search(item) >= 0) ??
      left.find(({ openCents }) => openCents === rest) ??
      left[0];
    const cents = next && absCents(next.openCents) < absCents(rest) ? next.openCents : rest;
    const item =
      next?.item ?? selectItem(register, { account: memberAccount(member) }, findToday(register));
    const name = present(item, "a member's account has an item");
    parts.set(name, (parts.get(name) ?? 0n) + cents);
    rest -= cents;
  }
  return [...parts].map(([item, cents]) => ({ item, cents }));
}

/** Throws NOT_FOUND, NOT_READY. */
function placeOrder(register: Register, order: FileOrder) {
  const { endToEndId: id, name, cents } = order;
  const number = findPayoutReference(id.replace('-', ' '));
  const payout = number === undefined ? undefined : findItem(register, number);
  if (payout !== undefined) return { member: payout.member, parts: [{ item: payout.item, cents }] };
  if (number !== undefined)
    throw new ExplainedError('NOT_FOUND', explain('errors.bank.payoutOfFile', { number, name }));
  const member = findOrderMember(register, order);
  if (member === undefined)
    throw new ExplainedError('NOT_FOUND', explain('errors.bank.memberOfFile', { id, name }));
  const parts = divideOrder(register, order, member);
  // The money of a run that is not closed again would count as credit, and be paid back.
  const isEarly =
    findItemOfId(register, order) === undefined &&
    !hasBilledSinceRestore(register) &&
    parts.some(({ item }) => item === creditItem(member));
  if (isEarly) throw new ExplainedError('NOT_READY', explain('errors.bank.runOfFile', { id }));
  return { member, parts };
}

/** Undefined if a statement has already brought the order back. */
function chooseOrderId(register: Register, file: OrderFile, { endToEndId }: FileOrder) {
  const ofLost =
    "endToEndId = ? AND batch IN (SELECT id FROM bank_batches WHERE messageId GLOB 'lost *')";
  const unused = 'settledBy IS NULL AND returnedBy IS NULL';
  register.run(`DELETE FROM bank_orders WHERE ${ofLost} AND ${unused}`, endToEndId);
  if (listOrders(register, ofLost, endToEndId).length > 0) return undefined;
  // A file that was created after the restore may have used the id again.
  const isTaken = listOrders(register, 'endToEndId = ?', endToEndId).length > 0;
  return isTaken ? `${file.messageId.slice(-8)}-${endToEndId}` : endToEndId;
}

const isAssigned = (register: Register, { messageId }: OrderFile): boolean =>
  listEntries(
    register,
    `state IN ('booked', 'ignored') AND (iban = '' OR reason = 'batch')
       AND instr(batchId || endToEndId || text, ?)`,
    messageId,
  ).length > 0;

export type KeptCount = 'recovered' | 'known' | 'otherAccount';

/** Inside the caller's transaction. Returns what became of each order. Throws NOT_FOUND. */
export function recordKeptFile(register: Register, file: OrderFile): KeptCount[] {
  const { messageId, kind, createdMs, day, community, orders } = file;
  if (!listOwnIbans(register).includes(community.iban)) return orders.map(() => 'otherAccount');
  if (findBatchById(register, messageId) !== undefined || isAssigned(register, file))
    return orders.map(() => 'known');
  const { id: batch } = register.run(
    'INSERT INTO bank_batches (messageId, kind, createdMs, day, community) VALUES (?, ?, ?, ?, ?)',
    ...[messageId, kind, createdMs, day, JSON.stringify(community)],
  );
  return orders.map((order) => {
    const endToEndId = chooseOrderId(register, file, order);
    if (endToEndId === undefined) return 'known';
    const { member, parts } = placeOrder(register, order);
    const { address, bic, amendment } = order;
    const details: OrderDetails = { address, bic: bic || undefined, amendment };
    const place = { endToEndId, batch, member, item: (parts[0] as OrderPart).item };
    saveOrder(register, { ...order, ...place, details: JSON.stringify(details) }, parts);
    return 'recovered';
  });
}

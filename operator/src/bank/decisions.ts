// What the operator decides by hand: where an entry belongs, and payments outside the bank.
import { randomUUID } from 'node:crypto';
import { ProtocolError } from '../../../core/src/errors.js';
import { parseAccount } from '../../../core/src/ids.js';
import { referenceOf, referencesIn } from '../../../home/src/money/reference.js';
import { bookPayment, findDocument, type StoredDocument } from '../invoices/documents.js';
import type { Register } from '../register/database.js';
import { findMember } from '../register/members.js';
import { absCents } from './cents.js';
import {
  type Entry,
  formatEntrySource,
  type Outcome,
  requireEntry,
  saveOutcome,
} from './entries.js';
import { bookOnDocuments, planTopup } from './match.js';
import { matchBatch, matchOrder } from './matchOrders.js';
import { findToday } from './openItems.js';
import { isPending, listOrders, updateOrder } from './orders.js';

export type Target =
  | { readonly kind: 'document'; readonly number: string }
  | { readonly kind: 'batch'; readonly batch: number }
  | { readonly kind: 'topup'; readonly member: number }
  | { readonly kind: 'ignore' };

function requireDocument(register: Register, number: string): StoredDocument {
  const stored = findDocument(register, number);
  if (stored === undefined) throw new ProtocolError('NOT_FOUND', `there is no invoice ${number}`);
  return stored;
}

function assignToDocument(register: Register, entry: Entry, number: string): Outcome {
  const where = 'item = ? AND day <= ? AND NOT isCancelled AND returnedBy IS NULL';
  const order = listOrders(register, where, number, entry.day).at(-1);
  const isUsable = order !== undefined && (isPending(order) || entry.cents !== order.cents);
  return (
    (isUsable ? matchOrder(register, entry, order) : undefined) ??
    bookOnDocuments(register, entry, [requireDocument(register, number)])
  );
}

function assignAsTopup(register: Register, entry: Entry, id: number): Outcome {
  const account = findMember(register, id)?.account;
  if (!account) throw new ProtocolError('NOT_FOUND', 'this member has no account for points');
  if (entry.cents < 0n) throw new ProtocolError('USAGE', 'only money received can be a top-up');
  const [reference, other] = referencesIn(entry.text);
  const isNamed = reference === referenceOf(parseAccount(account)) && other === undefined;
  return planTopup(register, entry, account, isNamed && !entry.isReturn ? 0 : 1);
}

function decide(register: Register, entry: Entry, target: Target): Outcome {
  if (target.kind === 'ignore') return { state: 'ignored' };
  if (target.kind === 'topup') return assignAsTopup(register, entry, target.member);
  if (target.kind === 'document') return assignToDocument(register, entry, target.number);
  const outcome = matchBatch(register, entry, target.batch);
  if (outcome !== undefined && outcome.state !== 'unmatched') return outcome;
  throw new ProtocolError('CONFLICT', `the entry is not the open sum of file ${target.batch}`);
}

/** Throws NOT_FOUND, USAGE, and CONFLICT for an entry that is matched already. */
export function assignEntries(register: Register, ids: readonly number[], target: Target): void {
  register.transact(() => {
    for (const id of ids) {
      const entry = requireEntry(register, id);
      if (entry.state !== 'unmatched')
        throw new ProtocolError('CONFLICT', `bank entry ${id} has been dealt with already`);
      saveOutcome(register, id, decide(register, entry, target));
    }
  });
}

/** Before a top-up is undone, `markIssuedTopups` must have run. Throws NOT_FOUND, CONFLICT. */
export function undoEntry(register: Register, id: number): void {
  register.transact(() => {
    if (requireEntry(register, id).state === 'issued')
      throw new ProtocolError('CONFLICT', 'the points for this top-up are issued; it stays');
    register.run('DELETE FROM payments WHERE source = ?', formatEntrySource(id));
    for (const order of listOrders(register, 'settledBy = ?1 OR returnedBy = ?1', id)) {
      const field = order.settledBy === id ? 'settledBy' : 'returnedBy';
      updateOrder(register, order, { [field]: undefined });
    }
    saveOutcome(register, id, { state: 'unmatched', reason: 'undone' });
  });
}

export const MANUAL_KINDS = ['cash', 'writeOff'] as const;
export type ManualKind = (typeof MANUAL_KINDS)[number];

export interface ManualPayment {
  readonly number: string;
  readonly kind: ManualKind;
  /** Without a sign; everything that is open unless given. */
  readonly cents?: bigint | undefined;
}

/** Throws NOT_FOUND, USAGE, and CONFLICT for a document that is settled or in a file. */
export function bookByHand(register: Register, { number, kind, cents }: ManualPayment): void {
  register.transact(() => {
    const { openCents } = requireDocument(register, number);
    if (openCents === 0n) throw new ProtocolError('CONFLICT', `${number} is settled already`);
    if (listOrders(register, 'item = ?', number).some(isPending))
      throw new ProtocolError('CONFLICT', `${number} is in a bank file: cancel that file first`);
    const amount = cents ?? absCents(openCents);
    if (amount <= 0n || amount > absCents(openCents))
      throw new ProtocolError('USAGE', `enter an amount up to what is open on ${number}`);
    bookPayment(register, {
      ...{ document: number, cents: openCents < 0n ? -amount : amount },
      ...{ day: findToday(register), source: `${kind} ${randomUUID()}` },
    });
  });
}

/** Throws NOT_FOUND. */
export function undoByHand(register: Register, source: string): void {
  const isManual = MANUAL_KINDS.some((kind) => source.startsWith(`${kind} `));
  const remove = (): number =>
    register.run('DELETE FROM payments WHERE source = ?', source).changes;
  if (!isManual || register.transact(remove) === 0)
    throw new ProtocolError('NOT_FOUND', 'there is no such manual booking');
}

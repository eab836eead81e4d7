// An entry that may repeat another, its twin, is posted but not assigned. Later statements decide
// which it is, or else the operator does.
import type { Register } from '../register/database.js';
import { listAccountBalances } from './agreement.js';
import {
  DETAIL_FIELDS,
  deleteEntry,
  type Entry,
  findEntry,
  isRecord,
  listEntries,
  saveOutcome,
  updateEntry,
} from './entries.js';
import { offsetMoney, postMoney } from './money.js';
import { findOverlap, saveRepeat } from './overlaps.js';
import { isBare } from './repeats.js';
import { type Chain, isRefuted } from './statementChain.js';
import { reverseMoney } from './unpost.js';

export const isPosted = ({ state }: Entry): boolean =>
  state !== 'unconfirmed' && state !== 'duplicate';

export const isFree = ({ state, reason }: Entry): boolean =>
  ['unconfirmed', 'unmatched', 'ignored'].includes(state) && reason !== 'erased';

/** The provisional entry keeps its own day, which identifies a top-up on the chain. */
export function confirmEntry(register: Register, provisional: Entry, record: Entry): void {
  const { bankAccount, statement, recordId, recordDay, dayOpeningCents, priorCents } = record;
  const changes = { bankAccount, statement, recordId, recordDay, dayOpeningCents, priorCents };
  updateEntry(register, provisional.id, changes);
  // A CSV export, and an entry of release 0.7.0, did not say whose account it was.
  const isMoved = bankAccount !== provisional.bankAccount;
  if (!isPosted(provisional) || (!isMoved && recordDay === provisional.day)) return;
  if (isMoved) reverseMoney(register, provisional.id);
  else offsetMoney(register, provisional);
  postMoney(register, { ...provisional, ...changes });
}

/** Deletes `repeat`, which is not assigned. A notification often has details that others lack. */
export function absorbRepeat(register: Register, repeat: Entry, known: Entry): void {
  if (isFree(known) && repeat.format !== known.format) {
    const isBetter = repeat.format !== 'csv' && (known.format === 'csv' || isBare(known));
    const [first, second] = isBetter ? [repeat, known] : [known, repeat];
    const details = DETAIL_FIELDS.map((field) => [field, first[field] || second[field]]);
    updateEntry(register, known.id, Object.fromEntries(details));
  }
  if (isPosted(repeat)) offsetMoney(register, repeat);
  deleteEntry(register, repeat.id);
}

/** The twin of a statement's entry, if no statement has shown that twin. */
export function findProvisionalTwin(register: Register, entry: Entry): Entry | undefined {
  const twin = isRecord(entry) ? findEntry(register, entry.twin ?? 0) : undefined;
  return twin === undefined || isRecord(twin) || twin.parent !== undefined ? undefined : twin;
}

/** Joins a statement's entry with its provisional twin, which keeps its assignment. */
export function joinTwins(register: Register, record: Entry, twin: Entry): void {
  if (twin.state === 'duplicate') saveOutcome(register, twin.id, { state: 'unconfirmed' });
  confirmEntry(register, twin, record);
  absorbRepeat(register, record, twin);
}

const IS_HELD = "twin IS NOT NULL AND state IN ('unconfirmed', 'unmatched')";

/** Removes the entries of statements that have turned out to be repeats. */
export function resolveTwins(register: Register, account: number, chain: Chain): void {
  const listHeld = (): Entry[] =>
    listEntries(register, `${IS_HELD} AND statement > 0 AND bankAccount = ? ORDER BY id`, account);
  for (const entry of listHeld()) {
    const twin = findProvisionalTwin(register, entry);
    if (twin !== undefined && isRefuted(twin, chain)) joinTwins(register, entry, twin);
  }
  for (const statement of new Set(listHeld().map((entry) => entry.statement))) {
    const own = listHeld().filter((entry) => entry.statement === statement);
    const days = own.map(({ recordDay = 0 }) => recordDay);
    const where = 'recordDay BETWEEN ? AND ? AND statement != ? AND bankAccount = ? ORDER BY id';
    const span = [Math.min(...days), Math.max(...days)];
    const others = listEntries(register, where, ...span, statement, account);
    for (const [repeat, known] of findOverlap(register, own, others).repeats) {
      saveRepeat(register, repeat, known);
      absorbRepeat(register, repeat, known);
    }
  }
}

/** Whether statements show the entry and its twin, and their balances rule out a repeat. */
export function isProved(register: Register, entry: Entry): boolean {
  if (!isRecord(entry) || findProvisionalTwin(register, entry) !== undefined) return false;
  const own = listAccountBalances(register).find(({ account }) => account === entry.bankAccount);
  return own?.differenceCents === 0n && own.gaps.every(({ isAccepted }) => isAccepted);
}

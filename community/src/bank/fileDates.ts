// When a debit or a payout may reach the bank.
import { findLocalDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import { computeNoticeDay } from '../invoices/state.js';
import { findToday, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { findBankDay } from './bankDays.js';
import type { OpenItem } from './openItems.js';

/**
 * Returns a function for the day on which a member must have paid an item: its due date, or later
 * if it was sent late. An invoice that is still unsent counts as sent today.
 */
export function openNoticeDays(register: Register): (item: OpenItem) => number {
  const [{ zone }, today] = [readCommunity(register), findToday(register)];
  return ({ date, dueDate, isSent, sentMs }) => {
    const [day, dueDay] = [parseDay(date), parseDay(dueDate)];
    const unknownDay = isSent ? day : today;
    const sentDay = sentMs === undefined ? unknownDay : findLocalDay(zone, sentMs);
    return computeNoticeDay({ day, dueDay }, sentDay);
  };
}

const NEWEST_LETTER = `SELECT day, letter.dueDay, mailDay, sentMs FROM documents
  JOIN document_letters AS letter ON document = number WHERE member = ?
    AND number NOT IN (SELECT document FROM document_mails WHERE state = 'needless')
  ORDER BY id DESC LIMIT 1`;

/** As `openNoticeDays`, but a member's newest letter announces the debit of older items too. */
export function openDebitDays(register: Register): (item: OpenItem) => number {
  const [{ zone }, today] = [readCommunity(register), findToday(register)];
  const findNoticeDay = openNoticeDays(register);
  return (item) => {
    type Row = { day: number; dueDay: number; mailDay: number; sentMs?: number };
    const letter = register.get<Row>(NEWEST_LETTER, item.member);
    const sentDay = letter?.sentMs === undefined ? today : findLocalDay(zone, letter.sentMs);
    const letterDay = letter ? computeNoticeDay(letter, Math.max(sentDay, letter.mailDay)) : 0;
    return Math.max(findNoticeDay(item), letterDay);
  };
}

/** `noticeDays` are those of the items to collect. */
export function computeDebitDay(today: number, noticeDays: readonly number[]): number {
  // The debtor's bank needs a debit one bank day ahead, and our own bank takes a day to pass it on.
  const earliest = findBankDay(today + 1) + 1;
  return findBankDay(noticeDays.reduce((a, b) => Math.max(a, b), earliest));
}

export const findEarliestDebitDay = (register: Register, items: readonly OpenItem[]): number =>
  computeDebitDay(findToday(register), items.map(openDebitDays(register)));

/** The bank day after the debits that bring the money: those in a file, and `debits`. */
export function proposePayoutDay(register: Register, debits: readonly OpenItem[]): number {
  const pending = register.get<{ day?: number }>(
    `SELECT max(day) AS day FROM bank_batches WHERE kind = 'debit' AND NOT isCancelled AND EXISTS (
       SELECT 1 FROM bank_orders WHERE batch = id AND settledBy IS NULL AND returnedBy IS NULL)`,
  )?.day;
  const coming = debits.length > 0 ? findEarliestDebitDay(register, debits) : 0;
  return findBankDay(Math.max(findToday(register), (pending ?? 0) + 1, coming + 1));
}

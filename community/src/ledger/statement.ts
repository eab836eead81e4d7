// A member's account statement: the lines on their account, with the running balance.
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import type { tablesMessages } from '../../../messages/generated/all/tables.js';
import type { Register } from '../register/database.js';
import { memberAccount } from './accounts.js';
import { selectBankEntry, selectCountedDay } from './countedDay.js';
import { type EntryKind, IS_LIVE } from './entries.js';

export interface AccountLine {
  readonly entry: number;
  readonly date: string;
  /** The day of the bank's entry, if that was assigned on a later day. */
  readonly bankDate?: string;
  readonly kind: EntryKind;
  readonly item: string;
  /** Positive where the member owes more. */
  readonly cents: bigint;
  readonly balanceCents: bigint;
  readonly isReversal: boolean;
}

type Row = Pick<AccountLine, 'entry' | 'kind' | 'item'> &
  Record<'day' | 'cents', number> & { reverses?: number; bankDay?: number };

const BANK_DAY = `SELECT day FROM bank_entries WHERE id = ${selectBankEntry('ledger_entries')}`;

/** Oldest first. Set-offs are left out, because they move nothing to or from the account. */
export function listAccountLines(register: Register, member: number): AccountLine[] {
  const rows = register.all<Row>(
    `SELECT entry, day, kind, item, cents, reverses, iif(${IS_LIVE}, (${BANK_DAY}), NULL) AS bankDay
     FROM ledger_lines CROSS JOIN ledger_entries ON id = entry
     WHERE account = ? AND kind != 'offset' ORDER BY day, kind != 'carryForward', entry`,
    memberAccount(member),
  );
  let balanceCents = 0n;
  return rows.map(({ entry, day, kind, item, reverses, bankDay = day, ...row }) => {
    const [cents, isReversal] = [BigInt(row.cents), reverses !== undefined];
    balanceCents += cents;
    const line = { entry, date: formatDay(day), kind, item, cents, balanceCents, isReversal };
    return bankDay === day ? line : { ...line, bankDate: formatDay(bankDay) };
  });
}

/**
 * Like `listAccountLines`, but a payment has the bank's day and a document its last billed day, and
 * what was undone is left out. With `afterEntry`, the account begins at 0 after that entry.
 */
export function listCountedLines(
  register: Register,
  member: number,
  afterEntry = 0,
): AccountLine[] {
  const rows = register.all<Row>(
    `SELECT entry, ${selectCountedDay('delivery')} AS day, kind, item, cents, reverses
     FROM ledger_lines CROSS JOIN ledger_entries ON id = entry
     WHERE account = ? AND entry > ? AND kind != 'offset'
     ORDER BY 2, kind != 'carryForward', entry`,
    ...[memberAccount(member), afterEntry],
  );
  const [all, undone] = [
    new Set(rows.map((row) => row.entry)),
    new Set(rows.map((row) => row.reverses)),
  ];
  let balanceCents = 0n;
  return rows
    .filter(({ entry, reverses = 0 }) => !undone.has(entry) && !all.has(reverses))
    .map(({ entry, day, kind, item, reverses, ...row }) => {
      const [cents, isReversal] = [BigInt(row.cents), reverses !== undefined];
      balanceCents += cents;
      return { entry, date: formatDay(day), kind, item, cents, balanceCents, isReversal };
    });
}

type Words = (typeof tablesMessages)['en']['journal'];

/** `paidCents` is what the member paid with the whole entry, which tells a debit from a payout. */
export function nameEntryKind(words: Words, kind: EntryKind, paidCents: bigint): string {
  if (kind !== 'order' || paidCents === 0n) return words.kinds[kind];
  return paidCents > 0n ? words.directDebit : words.payout;
}

/** One order can settle invoices and self-billing notes, so a line's own sign does not name it. */
export function createLineNamer(words: Words, lines: readonly AccountLine[]) {
  const sums = new Map<number, bigint>();
  for (const { entry, cents } of lines) sums.set(entry, (sums.get(entry) ?? 0n) + cents);
  return ({ entry, kind, isReversal }: AccountLine): string => {
    const cents = sums.get(entry) ?? 0n;
    return nameEntryKind(words, kind, isReversal ? cents : -cents);
  };
}

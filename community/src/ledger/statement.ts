// A member's account statement: the lines on their account, with the running balance.
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import type { Register } from '../register/database.js';
import { memberAccount } from './accounts.js';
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

const BANK_DAY = `SELECT day FROM bank_entries WHERE id = CASE
  WHEN source GLOB 'assign *' THEN CAST(substr(source, 8) AS INTEGER)
  WHEN source GLOB 'order *' THEN
    (SELECT settledBy FROM bank_orders WHERE endToEndId = substr(source, 7))
  WHEN source GLOB 'return *' THEN
    (SELECT returnedBy FROM bank_orders WHERE endToEndId = substr(source, 8)) END`;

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

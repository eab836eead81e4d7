// How recent the books' knowledge of payments is.
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { findToday, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { listOpenItems } from './openItems.js';

/** An older statement does not show whether a member has paid. */
export const MAX_STATEMENT_AGE_DAYS = 7;

export interface StatementAge {
  /** The last day that a statement covers; undefined before the first. */
  readonly date: string | undefined;
  readonly ageDays: number;
  /** It is old or missing, and something is open that may have been paid since. */
  readonly isDue: boolean;
}

/** A CSV export covers the days up to its last entry. A notification shows only some entries. */
const LAST_DAY = `SELECT max(day) AS day FROM bank_accounts JOIN (
    SELECT account, max(lastDay) AS day FROM bank_statements GROUP BY account
    UNION ALL SELECT bankAccount, max(day) FROM bank_entries
      WHERE statement IS NULL AND parent IS NULL AND format != '054' GROUP BY bankAccount
  ) ON account = id WHERE iban = ?`;

/** Of the account that the invoices name. */
export const findStatementDay = (register: Register): number | undefined =>
  register.get<{ day?: number }>(LAST_DAY, readCommunity(register).iban)?.day;

export function readStatementAge(register: Register): StatementAge {
  const day = findStatementDay(register);
  const ageDays = day === undefined ? 0 : Math.max(0, findToday(register) - day);
  const isOld = day === undefined || ageDays > MAX_STATEMENT_AGE_DAYS;
  const mayBePaid = listOpenItems(register).some(
    ({ cents, state }) => cents > 0n || state === 'inFile',
  );
  return { date: day === undefined ? day : formatDay(day), ageDays, isDue: isOld && mayBePaid };
}

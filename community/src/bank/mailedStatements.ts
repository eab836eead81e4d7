// Bank statements that came by mail are booked at once. A forged one could make money due, so no
// top-up is issued and no payout file made until the operator has approved them
// (docs/operators/inbox.md).
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import type { Register } from '../register/database.js';

export interface MailedStatement {
  /** That of its import. */
  readonly id: number;
  readonly name: string;
  readonly sender: string;
  /** The mailbox. */
  readonly origin: string;
  readonly from: string;
  readonly to: string;
  /** The money that came in, by the entries that it has added. */
  readonly incomingCents: bigint;
}

const UNAPPROVED = `SELECT bank_imports.id, bank_imports.name, sender, origin, firstDay, lastDay,
    (SELECT coalesce(sum(cents), 0) FROM bank_entries WHERE cents > 0 AND parent IS NULL
      AND bank_entries.id > afterEntry AND bank_entries.id <= lastEntry) AS cents
  FROM inbox_files INDEXED BY inbox_unapproved CROSS JOIN bank_imports
  WHERE unapprovedImport IS NOT NULL AND bank_imports.id = unapprovedImport ORDER BY 1`;

type Row = Pick<MailedStatement, 'id' | 'name' | 'sender' | 'origin'> &
  Readonly<Record<'firstDay' | 'lastDay' | 'cents', number>>;

export const listUnapproved = (register: Register): MailedStatement[] =>
  register.all<Row>(UNAPPROVED).map(({ firstDay, lastDay, cents, ...row }) => ({
    ...row,
    from: formatDay(firstDay),
    to: formatDay(lastDay),
    incomingCents: BigInt(cents),
  }));

export function approveStatements(register: Register, ids: readonly number[]): void {
  const sql = `UPDATE inbox_files SET unapprovedImport = NULL
    WHERE unapprovedImport IN (SELECT value FROM json_each(?))`;
  register.transact(() => register.run(sql, JSON.stringify(ids)));
}

/** Throws NOT_READY. */
export function checkStatementsApproved(register: Register): void {
  const unapproved = listUnapproved(register);
  if (unapproved.length === 0) return;
  const senders = [...new Set(unapproved.map(({ sender }) => sender))].join(', ');
  const why = explain('errors.inbox.unapproved', { count: unapproved.length, senders });
  throw new ExplainedError('NOT_READY', why);
}

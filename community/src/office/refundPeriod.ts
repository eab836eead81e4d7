// A member can have a SEPA direct debit refunded for eight weeks. The debt is then open again, and
// the community needs the member's name and mandate (docs/operators/register.md).
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { explain } from '../../../messages/src/explanation.js';
import { findToday } from '../register/community.js';
import type { Register } from '../register/database.js';
import type { Obstacle } from '../register/extension.js';

const REFUND_DAYS = 56;

/** The period begins when the bank books the debit, which may be after the file's date. */
const LAST_DEBIT = `SELECT max(max(bank_batches.day, coalesce(bank_entries.day, 0))) AS day
  FROM bank_orders JOIN bank_batches ON bank_batches.id = batch
  LEFT JOIN bank_entries ON bank_entries.id = settledBy
  WHERE bank_orders.member = ? AND bank_orders.cents > 0
    AND settledBy IS NOT NULL AND returnedBy IS NULL`;

export function listRefundObstacles(register: Register, member: number): Obstacle[] {
  const day = register.get<{ day?: number }>(LAST_DEBIT, member)?.day;
  if (day === undefined || findToday(register) > day + REFUND_DAYS) return [];
  const reason = explain('errors.office.refundPossible', { day: formatDay(day + REFUND_DAYS) });
  return [{ reason, canForce: true }];
}

// A member's annual statement: their energy, their documents and their account over a span of days.
import { formatDay } from '../../../market/src/sharing/dates.js';
import { type AccountLine, listCountedLines } from '../ledger/statement.js';
import { findToday } from '../register/community.js';
import type { Register } from '../register/database.js';
import { listMembers, type Member } from '../register/members.js';
import { type DatedEnergy, listMonths, sumByMember, sumEnergy } from './energy.js';
import type { Days, Energy } from './energyStore.js';
import { type Amounts, NO_AMOUNTS, sumAmounts } from './report.js';

export interface MemberEnergy extends Amounts {
  readonly from: string;
  readonly to: string;
  readonly total: Energy;
  readonly months: readonly DatedEnergy[];
}

export interface StatementDocument {
  readonly number: string;
  readonly date: string;
  /** The last day that it bills. */
  readonly to: string;
  readonly kind: AccountLine['kind'];
  readonly grossCents: bigint;
}

export interface AnnualStatement extends MemberEnergy {
  readonly member: Member;
  readonly documents: readonly StatementDocument[];
  /** Positive where the member owes. */
  readonly openingCents: bigint;
  readonly closingCents: bigint;
  /** The last day of the span, or today if that is earlier. */
  readonly closingDate: string;
  readonly lines: readonly AccountLine[];
}

export function readMemberEnergy(register: Register, member: number, span: Days): MemberEnergy {
  const months = listMonths(register, span, member);
  return {
    from: formatDay(span.firstDay),
    to: formatDay(span.lastDay),
    total: sumEnergy(months),
    months,
    ...(sumAmounts(register, span, member).get(member) ?? NO_AMOUNTS),
  };
}

function listDocuments(register: Register, member: number, { from, to }: MemberEnergy) {
  type Row = Omit<StatementDocument, 'date' | 'grossCents'> & Record<'day' | 'grossCents', number>;
  const rows = register.all<Row>(
    `SELECT number, documents.day, lastDate AS "to", documents.grossCents,
       (SELECT kind FROM ledger_entries WHERE source = 'document ' || number) AS kind
     FROM documents CROSS JOIN document_amounts ON document = number
     WHERE documents.member = ? AND lastDate BETWEEN ? AND ? ORDER BY id`,
    ...[member, from, to],
  );
  return rows.map(({ day, grossCents, kind = 'invoice', ...row }) => ({
    ...row,
    kind,
    date: formatDay(day),
    grossCents: BigInt(grossCents),
  }));
}

export function createStatement(register: Register, member: Member, span: Days): AnnualStatement {
  return register.read(() => {
    const energy = readMemberEnergy(register, member.id, span);
    const closingDate = formatDay(Math.min(span.lastDay, findToday(register)));
    const all = listCountedLines(register, member.id).filter(({ date }) => date <= closingDate);
    return {
      ...energy,
      member,
      documents: listDocuments(register, member.id, energy),
      openingCents: all.findLast(({ date }) => date < energy.from)?.balanceCents ?? 0n,
      closingCents: all.at(-1)?.balanceCents ?? 0n,
      closingDate,
      lines: all.filter(({ date }) => date >= energy.from),
    };
  });
}

/** Those with energy, a document or a booking in the span. */
export function listStatementMembers(register: Register, span: Days): Member[] {
  const [energy, amounts] = [sumByMember(register, span), sumAmounts(register, span)];
  const [from, to] = [formatDay(span.firstDay), formatDay(span.lastDay)];
  const hasBooking = (id: number): boolean =>
    listCountedLines(register, id).some(({ date }) => date >= from && date <= to);
  return listMembers(register).filter(
    ({ id }) => energy.has(id) || amounts.has(id) || hasBooking(id),
  );
}

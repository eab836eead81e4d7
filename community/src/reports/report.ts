// What a community generated, used, shared and earned over a span of days, for the console and for
// the annual report (docs/operators/reports.md).
import { sumOf } from '../../../core/src/amount.js';
import { formatDay } from '../../../market/src/sharing/dates.js';
import { listOpenLedgerItems, listOwed } from '../ledger/balances.js';
import { type LedgerSummary, type ReportSpan, summariseLedger } from '../ledger/report.js';
import { findToday } from '../register/community.js';
import type { Register } from '../register/database.js';
import { listMembers } from '../register/members.js';
import { type Assets, readAssets } from './assets.js';
import {
  computeTypicalDay,
  type DatedEnergy,
  listDailyEnergy,
  listMonths,
  MAX_DAILY_SPAN,
  sumByMember,
  sumEnergy,
  type TypicalDay,
} from './energy.js';
import { type Days, type Energy, NO_ENERGY, NOBODY } from './energyStore.js';

export interface Amounts {
  /** Of all documents whose period ends in the span, with VAT. Positive where the member pays. */
  readonly grossCents: bigint;
  /** As the invoices state it; undefined where none does. */
  readonly savingCents: bigint | undefined;
}

export interface MemberRow extends Energy, Amounts {
  /** 0 stands for erased members, and has no number and no name. */
  readonly id: number;
  readonly number: string;
  readonly name: string;
}

export interface EnergySummary {
  readonly from: string;
  readonly to: string;
  readonly total: Energy;
  readonly months: readonly DatedEnergy[];
  /** Only of a short span. */
  readonly days: readonly DatedEnergy[] | undefined;
  readonly savingCents: bigint | undefined;
  /** How many members had energy, and how many of their invoices state a saving. */
  readonly memberCount: number;
  readonly saverCount: number;
}

export interface OpenItemRow {
  readonly item: string;
  /** What the operator knows the item by; empty for credit on account. */
  readonly label: string;
  readonly member: number;
  readonly name: string;
  readonly date: string;
  readonly openCents: bigint;
}

export interface Report {
  readonly by: ReportSpan['by'];
  readonly energy: EnergySummary;
  readonly typicalDay: TypicalDay;
  readonly members: readonly MemberRow[];
  /** The margin is sales less purchases; the result adds all other income and expenses. */
  readonly money: LedgerSummary & Readonly<Record<'marginCents' | 'resultCents', bigint>>;
  /** The day of the balances and open items: the last of the span, or today if that is earlier. */
  readonly balanceDate: string;
  /** At the end of that day. What is owed to members, and their points, is positive too. */
  readonly balances: Readonly<
    Record<'bank' | 'cash' | 'receivable' | 'payable' | 'points' | 'unassigned', bigint>
  >;
  readonly assets: Assets;
  readonly openItems: readonly OpenItemRow[];
}

/** By the member's id; erased members are added up under NOBODY. */
export function sumAmounts(register: Register, span: Days, member?: number): Map<number, Amounts> {
  const rows = register.all<{ id: number; grossCents: number; savingCents?: number }>(
    `SELECT iif(member IN (SELECT id FROM members), member, ${NOBODY}) AS id,
       sum(grossCents) AS grossCents, sum(savingCents) FILTER (WHERE document NOT IN
         (SELECT cancels FROM ledger_items WHERE cancels IS NOT NULL)) AS savingCents
     FROM document_amounts WHERE lastDate BETWEEN ? AND ? AND member = coalesce(?, member)
     GROUP BY 1`,
    ...[formatDay(span.firstDay), formatDay(span.lastDay), member],
  );
  return new Map(
    rows.map(({ id, grossCents, savingCents }) => [
      id,
      {
        grossCents: BigInt(grossCents),
        savingCents: savingCents === undefined ? undefined : BigInt(savingCents),
      },
    ]),
  );
}

export const NO_AMOUNTS: Amounts = { grossCents: 0n, savingCents: undefined };

function listMemberRows(register: Register, span: Days): MemberRow[] {
  const [energy, amounts] = [sumByMember(register, span), sumAmounts(register, span)];
  return [...listMembers(register), { id: NOBODY, number: '', name: '' }]
    .filter(({ id }) => energy.has(id) || amounts.has(id))
    .map(({ id, number, name }) => ({
      id,
      number,
      name,
      ...(energy.get(id) ?? NO_ENERGY),
      ...(amounts.get(id) ?? NO_AMOUNTS),
    }));
}

export function summariseEnergy(
  register: Register,
  span: Days,
  members: readonly MemberRow[] = listMemberRows(register, span),
): EnergySummary {
  const { firstDay, lastDay } = span;
  const months = listMonths(register, span);
  const savings = members.flatMap(({ savingCents }) => savingCents ?? []);
  const active = members.filter(({ id, used, generated }) => id !== NOBODY && used + generated > 0);
  return {
    from: formatDay(firstDay),
    to: formatDay(lastDay),
    total: sumEnergy(months),
    months,
    days: lastDay - firstDay < MAX_DAILY_SPAN ? listDailyEnergy(register, span) : undefined,
    savingCents: savings.length > 0 ? sumOf(savings) : undefined,
    memberCount: active.length,
    saverCount: active.filter(({ savingCents }) => savingCents !== undefined).length,
  };
}

function readBalances({ rows }: Assets, items: readonly OpenItemRow[]) {
  const add = (...positions: readonly string[]): bigint =>
    sumOf(rows.map((row) => (positions.includes(row.position) ? row.closingCents : 0n)));
  const owed = items.map(({ member, openCents: cents }) => ({ member, cents }));
  const open = listOwed(owed).map(({ cents }) => cents);
  return {
    bank: add('bank', 'transit'),
    cash: add('cash'),
    receivable: sumOf(open.filter((cents) => cents > 0n)),
    payable: -sumOf(open.filter((cents) => cents < 0n)),
    points: -add('points'),
    unassigned: -add('unassigned'),
  };
}

export function createReport(register: Register, span: ReportSpan): Report {
  return register.read(() => {
    const members = listMemberRows(register, span);
    const ledger = summariseLedger(register, span);
    const marginCents = ledger.salesCents - ledger.purchasesCents;
    const costs = ledger.writeOffCents + ledger.bankChargesCents;
    const resultCents = marginCents + ledger.feesCents + ledger.otherCents - costs;
    const names = new Map(listMembers(register).map(({ id, name }) => [id, name]));
    const assets = readAssets(register, span);
    const openItems = listOpenLedgerItems(register, span).map(
      ({ item, label, kind, member, day, openCents }): OpenItemRow => ({
        item,
        label: kind === 'credit' ? '' : label || item,
        member,
        name: names.get(member) ?? '',
        date: formatDay(day),
        openCents,
      }),
    );
    return {
      by: span.by,
      energy: summariseEnergy(register, span, members),
      typicalDay: computeTypicalDay(register, span),
      members,
      money: { ...ledger, marginCents, resultCents },
      balanceDate: formatDay(Math.min(span.lastDay, findToday(register))),
      balances: readBalances(assets, openItems),
      assets,
      openItems,
    };
  });
}

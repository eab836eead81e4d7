// What prices a member's days: the tariff group, the VAT status and an own VAT rate. Each can
// change from a day (docs/operators/register.md). The member's row has the newest group and status.
import { printMinimal } from '../../../core/src/decimal.js';
import type { VatStatus } from '../../../market/src/sharing/invoice.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import type { Register } from './database.js';

export const FACT_NAMES = ['group', 'vat', 'creditVat'] as const;
export type FactName = (typeof FACT_NAMES)[number];

/** The row with this first day holds the value from before a fact's first dated change. */
const UNDATED = 0;
const PERCENT_DECIMALS = 4;

// `closedDay` is the last day that was closed when the row was entered, or -1.
export const MEMBER_FACTS_SCHEMA = `
CREATE TABLE member_facts (
  member INTEGER NOT NULL REFERENCES members ON DELETE CASCADE, name TEXT NOT NULL,
  fromDay INTEGER NOT NULL, value TEXT NOT NULL, closedDay INTEGER NOT NULL,
  PRIMARY KEY (member, name, fromDay)
) STRICT;
`;

interface FactHolder {
  readonly id: number;
  readonly group: string;
  readonly vat: VatStatus;
}

interface FactRow {
  readonly name: FactName;
  readonly fromDay: number;
  readonly value: string;
}

export interface DayFacts extends Pick<FactHolder, 'group' | 'vat'> {
  /** Replaces the general rate at which a `liable` member is credited. */
  readonly creditVatPpm: bigint | undefined;
}

export interface MemberFacts {
  findOn(day: number): DayFacts;
  /** Whether the value of that day was entered with a first day. Only those correct closed days. */
  isDated(name: FactName, day: number): boolean;
}

const listRows = (register: Register, member: number): FactRow[] =>
  register.all<FactRow>(
    'SELECT name, fromDay, value FROM member_facts WHERE member = ? ORDER BY fromDay, name',
    member,
  );

/** A percentage from 0 to 100 in its shortest form, or undefined for other text. */
export function normalisePercent(text: string): string | undefined {
  const [, number] = /^(\d{1,3}(?:\.\d{1,4})?)\s*%?$/.exec(text.replace(',', '.')) ?? [];
  if (number === undefined || Number(number) > 100) return undefined;
  return printMinimal(parsePercent(number), PERCENT_DECIMALS);
}

function parsePercent(text: string): bigint {
  const [whole = '0', decimals = ''] = text.split('.');
  return BigInt(whole + decimals.padEnd(PERCENT_DECIMALS, '0'));
}

export function openMemberFacts(register: Register, member: FactHolder): MemberFacts {
  const rows = listRows(register, member.id);
  const findRow = (name: FactName, day: number): FactRow | undefined =>
    rows.findLast((row) => row.name === name && row.fromDay <= day);
  return {
    findOn(day) {
      const rate = findRow('creditVat', day)?.value ?? '';
      return {
        group: findRow('group', day)?.value ?? member.group,
        vat: (findRow('vat', day)?.value as VatStatus | undefined) ?? member.vat,
        creditVatPpm: rate === '' ? undefined : parsePercent(rate),
      };
    },
    isDated: (name, day) => (findRow(name, day)?.fromDay ?? UNDATED) !== UNDATED,
  };
}

/** In the order of time. `from` is null for what held before the first dated change. */
export const describeFacts = (register: Register, member: number) =>
  listRows(register, member).map(({ name, fromDay, value }) => ({
    name,
    from: fromDay === UNDATED ? null : formatDay(fromDay),
    value,
  }));

/**
 * The changes of closed days that were entered after the close of `closedDay`: the first day that
 * they reach, by the member's `id`.
 */
export function listLateFacts(register: Register, closedDay: number): Map<number, number> {
  const rows = register.all<{ member: number; day: number }>(
    `SELECT member, min(fromDay) AS day FROM member_facts
     WHERE closedDay >= ? AND fromDay > ? AND fromDay <= closedDay GROUP BY member`,
    ...[closedDay, UNDATED],
  );
  return new Map(rows.map(({ member, day }) => [member, day]));
}

/** `lastDay`, or the day before a home's VAT status or rate changes: the chain settles one sum. */
export function findPrepaidRunEnd(register: Register, firstDay: number, lastDay: number): number {
  const sql = `SELECT min(fromDay) - 1 AS day FROM (
      SELECT fromDay, value != lag(value) OVER (PARTITION BY member, name ORDER BY fromDay) AS isNew
      FROM member_facts WHERE name != 'group'
        AND member IN (SELECT id FROM members WHERE account != '')
    ) WHERE isNew AND fromDay > ? AND fromDay <= ?`;
  return register.get<{ day?: number }>(sql, firstDay, lastDay)?.day ?? lastDay;
}

/** Undefined before the first run. */
export function findLastClosedDay(register: Register): number | undefined {
  const sql = `SELECT max(lastDay) AS day
    FROM (SELECT lastDay FROM document_runs UNION ALL SELECT lastDay FROM runs)`;
  return register.get<{ day?: number }>(sql)?.day;
}

export interface FactChange {
  readonly name: FactName;
  readonly value: string;
  /** Without a first day, the value holds for the open days. */
  readonly fromDay?: number | undefined;
}

/** The value replaces all later ones. `member` is as it was before. Inside a transaction. */
export function recordFact(register: Register, member: FactHolder, change: FactChange): void {
  const { name, value } = change;
  const rows = listRows(register, member.id).filter((row) => row.name === name);
  const newest = rows.at(-1)?.value ?? (name === 'creditVat' ? '' : member[name]);
  if (change.fromDay === undefined && value === newest) return;
  const hasDates = rows.some((row) => row.fromDay !== UNDATED);
  const closedDay = findLastClosedDay(register) ?? -1;
  const fromDay = Math.max(change.fromDay ?? (hasDates ? closedDay + 1 : UNDATED), UNDATED);
  const insert = 'INSERT INTO member_facts VALUES (?, ?, ?, ?, ?)';
  if (rows.length === 0) register.run(insert, member.id, name, UNDATED, newest, closedDay);
  register.run(
    'DELETE FROM member_facts WHERE member = ? AND name = ? AND fromDay >= ?',
    ...[member.id, name, fromDay],
  );
  // The member's own row has an undated group or status.
  if (fromDay !== UNDATED || (name === 'creditVat' && value !== ''))
    register.run(insert, member.id, name, fromDay, value, closedDay);
}

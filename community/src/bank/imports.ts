// The files that were dropped on the Bank view, with what each added, so that it can be withdrawn.
// A confirmed mapping is remembered for as long as a file that was read by it stands.
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import type { BankMapping } from '../../../formats/src/bank/mapping.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { findToday } from '../register/community.js';
import type { Register } from '../register/database.js';
import { type Entry, listEntries, type Outcome, requireEntry } from './entries.js';

export type FileKind = 'statement' | 'notification' | 'table' | 'statusReport' | 'openings';

export interface StoredImport {
  readonly id: number;
  /** Empty after an erasure. */
  readonly name: string;
  readonly kind: FileKind;
  /** Of the file's bytes, and the name of its sheet. */
  readonly digest: string;
  readonly importedMs: number;
  readonly firstDay: number;
  readonly lastDay: number;
  /** Its payments, rejections or opening items. */
  readonly count: number;
  /** It added the entries and statements with ids above `after` and up to `last`. */
  readonly afterEntry: number;
  readonly lastEntry: number;
  readonly afterStatement: number;
  readonly lastStatement: number;
  /** JSON: the ids of the orders that it rejected, or the numbers of its opening items. */
  readonly marks: string;
  readonly layout: string | undefined;
  /** JSON. */
  readonly mapping: string | undefined;
  /** The length and digest of a table without a final line break, which a file may continue. */
  readonly openBytes: number | undefined;
  readonly openDigest: string | undefined;
}

export interface ImportRow
  extends Pick<StoredImport, 'id' | 'name' | 'kind' | 'importedMs' | 'count'> {
  readonly from: string;
  readonly to: string;
}

/** After this time, a withdrawn file is no longer expected back. */
const AWAITED_DAYS = 35;

/** The highest id that the table has ever given. */
export const readLastId = (register: Register, table: string): number =>
  register.get<{ seq: number }>('SELECT seq FROM sqlite_sequence WHERE name = ?', table)?.seq ?? 0;

export function saveImport(
  register: Register,
  given: Pick<StoredImport, 'name' | 'kind' | 'count'> & Partial<StoredImport>,
): void {
  const today = findToday(register);
  const row = { importedMs: register.now(), firstDay: today, lastDay: today, ...given };
  const fields = Object.keys(row);
  const sql = `INSERT INTO bank_imports (${fields}) VALUES (${fields.map(() => '?')})`;
  register.run(sql, ...Object.values(row));
}

/** Newest first. */
export const listImports = (register: Register): ImportRow[] =>
  register
    .all<StoredImport>('SELECT * FROM bank_imports ORDER BY id DESC')
    .map(({ id, name, kind, importedMs, count, firstDay, lastDay }) => {
      return {
        id,
        name,
        kind,
        importedMs,
        count,
        from: formatDay(firstDay),
        to: formatDay(lastDay),
      };
    });

/** The newest of each layout. */
export function listMappings(register: Register): Map<string, BankMapping> {
  const rows = register.all<{ layout: string; mapping: string }>(
    'SELECT layout, mapping, max(id) FROM bank_imports WHERE mapping IS NOT NULL GROUP BY layout',
  );
  return new Map(rows.map(({ layout, mapping }) => [layout, JSON.parse(mapping)]));
}

/** The entry as the bank reported it, before any split by hand. */
export const findWholePayment = (register: Register, entry: Entry): Entry =>
  entry.isSplitOff ? findWholePayment(register, requireEntry(register, entry.parent ?? 0)) : entry;

interface Withdrawn {
  readonly payment: number;
  readonly member: number;
  readonly isBack: number;
}

/** The withdrawn assignments of payments with this day and amount. */
export function listWithdrawn(register: Register, entry: Entry): Withdrawn[] {
  const { day, cents } = findWholePayment(register, entry);
  const sql = 'SELECT * FROM bank_withdrawn WHERE day = ? AND cents = ? ORDER BY payment';
  return register.all<Withdrawn>(sql, day, cents);
}

/** A payment is back for the member who has it again, or for all while it is unassigned. */
export function takeWithdrawn(
  register: Register,
  entry: Entry,
  { state, member }: Pick<Outcome, 'state' | 'member'>,
): void {
  const fitting = listWithdrawn(register, entry).filter(
    (one) => !one.isBack && (state === 'unmatched' || one.member === (member ?? 0)),
  );
  const sql = 'UPDATE bank_withdrawn SET isBack = 1 WHERE payment = ? AND member = ?';
  for (const one of fitting)
    if (one.payment === fitting[0]?.payment) register.run(sql, one.payment, one.member);
}

/** Finds the payments of a withdrawn file to which a new mapping gives another day or sign. */
export function takeRemapped(register: Register, digest: string, afterEntry: number): void {
  const awaited = 'SELECT payment FROM bank_withdrawn WHERE digest = ?1 AND NOT isBack';
  if (register.get(awaited, digest) === undefined) return;
  const moved = listEntries(register, 'id > ? ORDER BY id', afterEntry).filter(
    (entry) => listWithdrawn(register, entry).length === 0,
  );
  for (const entry of moved) {
    register.run(
      `UPDATE bank_withdrawn SET day = ?2, cents = ?3
       WHERE payment = (${awaited} AND abs(cents) = abs(?3) ORDER BY payment)`,
      ...[digest, entry.day, entry.cents],
    );
    takeWithdrawn(register, entry, entry);
  }
}

/** 0 stands for ties. */
export const hasWithdrawnPayment = (register: Register, member = 0): boolean =>
  register.get('SELECT 1 FROM bank_withdrawn WHERE member = ?', member) !== undefined;

/** What a withdrawn file had paid is open again, and a bank file would pay it a second time. */
export function listWithdrawalObstacles(register: Register): Explanation[] {
  const { count = 0 } =
    register.get<{ count: number }>(
      `SELECT count(*) AS count FROM bank_withdrawn
       WHERE member != 0 AND NOT isBack AND withdrawnDay > ?`,
      findToday(register) - AWAITED_DAYS,
    ) ?? {};
  return count === 0 ? [] : [explain('errors.bankFile.withdrawn', { count })];
}

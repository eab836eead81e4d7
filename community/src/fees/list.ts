// The register's list of fees by month, by year and once (docs/operators/tariffs.md).
import { z } from 'zod';
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import type { ListedFee } from '../../../formats/src/prices/listedFee.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { defineMeta, type Register } from '../register/database.js';
import { findLastClosedDay } from '../register/memberFacts.js';

export const MAX_FEES = 500;
/** The last day of what has no end. */
export const NO_END = parseDay('9999-12-31');

export interface DatedFee extends ListedFee {
  readonly firstDay: number;
  readonly lastDay: number;
}

export interface Fee extends DatedFee {
  readonly id: number;
  /** Shared by the versions of one fee, so that a new name or amount does not bill it again. */
  readonly series: number;
  /** The first day of the tariff file that gave it. */
  readonly fileDay: number | undefined;
}

/** In the order of their first days. */
export function listFees(register: Register): Fee[] {
  type Row = Omit<Fee, 'groups'> & { readonly groupNames: string };
  return register.all<Row>('SELECT * FROM fees ORDER BY firstDay, id').map((row) => {
    const { groupNames, cents, vatPpm, ...fee } = row;
    return { groups: JSON.parse(groupNames), cents: BigInt(cents), vatPpm: BigInt(vatPpm), ...fee };
  });
}

/** Throws NOT_FOUND. */
function selectFee(register: Register, id: number): Fee {
  const fee = listFees(register).find((one) => one.id === id);
  if (fee === undefined) throw new ExplainedError('NOT_FOUND', explain('errors.fees.unknownFee'));
  return fee;
}

/** A fee that is removed and entered again continues what was billed under its name. */
function findSeries(register: Register, { name, per }: ListedFee): number {
  const sql = `SELECT coalesce(min(series) FILTER (WHERE name = ? AND per = ?), max(series) + 1, 1)
    AS series
    FROM (SELECT series, name, per FROM fees UNION SELECT series, name, per FROM fee_items)`;
  return register.get<{ series: number }>(sql, name, per)?.series ?? 1;
}

type NewFee = DatedFee & Partial<Pick<Fee, 'id' | 'series' | 'fileDay'>>;

function writeFee(register: Register, fee: NewFee): number {
  if (fee.id === undefined && listFees(register).length >= MAX_FEES)
    throw new ExplainedError('TOO_LARGE', explain('errors.fees.tooManyFees', { most: MAX_FEES }));
  return register.run(
    'INSERT OR REPLACE INTO fees VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)',
    ...[fee.id, fee.series ?? findSeries(register, fee), fee.name, fee.cents, fee.per, fee.each],
    ...[fee.vatPpm, fee.members, JSON.stringify(fee.groups), fee.firstDay, fee.lastDay],
    fee.fileDay,
  ).id;
}

const describeScope = ({ name, per, each, members, groups }: ListedFee): string =>
  JSON.stringify([name, per, each, members, groups]);

/** Throws USAGE, and CONFLICT for a fee that would charge the same thing twice. */
function checkFee(register: Register, fee: NewFee): void {
  if (fee.firstDay > fee.lastDay)
    throw new ExplainedError('USAGE', explain('errors.fees.endsBeforeStart'));
  const isRepeated = listFees(register).some(
    (other) =>
      other.id !== fee.id &&
      describeScope(other) === describeScope(fee) &&
      other.firstDay <= fee.lastDay &&
      fee.firstDay <= other.lastDay,
  );
  if (isRepeated) throw new ExplainedError('CONFLICT', explain('errors.fees.repeated'));
}

export interface FeeChange {
  /** The fee that is changed; without it, a fee is added. */
  readonly id?: number | undefined;
  /** The earlier days keep the fee as it was. By default, the billed days do. */
  readonly changeDay?: number | undefined;
}

/** Undefined if the change only renames the fee or moves its days, or nothing of it is billed. */
function findChangeDay(register: Register, old: Fee, given: DatedFee): number | undefined {
  const describe = (fee: ListedFee): string =>
    [fee.cents, fee.vatPpm, describeScope({ ...fee, name: '' })].join();
  const openDay = (findLastClosedDay(register) ?? -1) + 1;
  const isBilled = register.get('SELECT 1 FROM fee_items WHERE series = ? LIMIT 1', old.series);
  if (!isBilled || old.firstDay >= openDay || describe(old) === describe(given)) return undefined;
  return Math.max(openDay, given.firstDay);
}

/** Returns the id. Throws NOT_FOUND, USAGE, CONFLICT, TOO_LARGE. */
export function saveFee(register: Register, given: DatedFee, change: FeeChange = {}): number {
  return register.transact(() => {
    const old = change.id === undefined ? undefined : selectFee(register, change.id);
    let fee: NewFee = { ...old, ...given };
    const changeDay = change.changeDay ?? (old && findChangeDay(register, old, given));
    if (old !== undefined && changeDay !== undefined && changeDay > old.firstDay) {
      if (changeDay > old.lastDay)
        throw new ExplainedError('USAGE', explain('errors.fees.changeOutside'));
      writeFee(register, { ...old, lastDay: changeDay - 1 });
      fee = { ...given, series: old.series, fileDay: old.fileDay, firstDay: changeDay };
    }
    checkFee(register, fee);
    return writeFee(register, fee);
  });
}

/** The next close credits what was billed of it. Throws NOT_FOUND. */
export function removeFee(register: Register, id: number): void {
  register.transact(() =>
    register.run('DELETE FROM fees WHERE id = ?', selectFee(register, id).id),
  );
}

const FILE_DAYS_META = defineMeta('feeFileDays', z.array(z.number()));

/** A tariff file's fees hold until those of a file with a later day begin. Throws TOO_LARGE. */
export function replaceFileFees(
  register: Register,
  fileDay: number,
  fees: readonly ListedFee[],
): void {
  register.transact(() => {
    const days = register.readMeta(FILE_DAYS_META) ?? [];
    register.writeMeta(FILE_DAYS_META, [...new Set([...days, fileDay])]);
    register.run(
      'DELETE FROM fees WHERE fileDay <= ?1 AND firstDay >= ?1 OR fileDay = ?1',
      fileDay,
    );
    register.run('UPDATE fees SET lastDay = min(lastDay, ?1 - 1) WHERE fileDay < ?1', fileDay);
    const lastDay = Math.min(NO_END, ...days.filter((day) => day > fileDay).map((day) => day - 1));
    for (const fee of fees) {
      const dated = { ...fee, firstDay: fileDay, lastDay, fileDay };
      checkFee(register, dated);
      writeFee(register, dated);
    }
  });
}

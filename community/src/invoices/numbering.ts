// The numbers of documents, which have no gaps and are never used twice
// (docs/operators/invoices.md).
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { findToday } from '../register/community.js';
import type { Register } from '../register/database.js';
import { changeSettings, readSetting } from '../register/settingTable.js';
import { listRestorePoints } from './restorePoints.js';
import { endSeries, readNewSeries } from './runTable.js';

/** A payment reference holds 20 characters, and a bill's second document adds `-C`. */
const MAX_NUMBER_CHARS = 18;
/** It leaves room for three letters of a restored register's series. */
const MAX_PATTERN_NUMBER_CHARS = 14;
const RUN_COUNT_DIGITS = 4;
const PATTERN = /^(?<prefix>(?!-)(?:[A-Z0-9-]|\{YY\}|\{YYYY\})*)\{(?<digits>N{2,9})\}$/;

/** A number is its stem, followed by a count. */
interface NumberFormat {
  readonly stem: string;
  readonly digits: number;
}

export interface NumberingContext {
  /** The run that the documents belong to; for a later document the newest run, or 0. */
  readonly run: number;
  /** The date of the documents. */
  readonly day: number;
  /** By default that of new documents, which is empty until a restore. */
  readonly series?: string | undefined;
}

/** Throws USAGE. */
function expandPattern(pattern: string, day: number): NumberFormat {
  const { prefix = '', digits = '' } = PATTERN.exec(pattern)?.groups ?? {};
  const [year = ''] = formatDay(day).split('-');
  const stem = prefix.replaceAll('{YYYY}', year).replaceAll('{YY}', year.slice(2));
  if (digits !== '' && stem.length + digits.length <= MAX_PATTERN_NUMBER_CHARS)
    return { stem, digits: digits.length };
  const values = { example: 'RE{YYYY}{NNNN}', most: MAX_PATTERN_NUMBER_CHARS };
  throw new ExplainedError('USAGE', explain('errors.invoices.badPattern', values));
}

function selectFormat(register: Register, context: NumberingContext): NumberFormat {
  const { run, day, series = readNewSeries(register) } = context;
  const numberPattern = readSetting(register, 'numberPattern');
  const { stem, digits } =
    numberPattern === ''
      ? { stem: `${run}-`, digits: RUN_COUNT_DIGITS }
      : expandPattern(numberPattern, day);
  if (series === '') return { stem, digits };
  const room = MAX_NUMBER_CHARS - stem.length - digits - '-'.length;
  return { stem: `${series.slice(0, room)}-${stem}`, digits };
}

/** 0 if no document's number is this stem and a count. */
function findLastCount(register: Register, stem: string): number {
  const sql = `SELECT max(CAST(substr(number, ?2) AS INTEGER)) AS count FROM documents
    WHERE number BETWEEN ?1 || '0' AND ?1 || ':' AND substr(number, ?2) NOT GLOB '*[^0-9]*'`;
  return Number(register.get<{ count?: number }>(sql, stem, stem.length + 1)?.count ?? 0);
}

/** Throws TOO_LARGE. */
function formatNumber({ stem, digits }: NumberFormat, count: number): string {
  const number = stem + String(count).padStart(digits, '0');
  if (number.length <= MAX_NUMBER_CHARS) return number;
  throw new ExplainedError('TOO_LARGE', explain('errors.invoices.numbersUsedUp', { number }));
}

/**
 * Returns a function that gives the next free number. It counts in memory, so all documents that
 * are not stored yet must get their numbers from the same one.
 */
export function openNumbering(register: Register, context: NumberingContext): () => string {
  const format = selectFormat(register, context);
  const firstCounts = readSetting(register, 'firstCounts');
  let count = Math.max(findLastCount(register, format.stem) + 1, firstCounts[format.stem] ?? 1);
  return () => formatNumber(format, count++);
}

/**
 * `nextCount` continues another program's numbers. It holds for this year if the pattern has one.
 * Throws USAGE, and CONFLICT if it would repeat a number or leave a gap.
 */
export function setNumberPattern(register: Register, pattern: string, nextCount?: number): void {
  register.transact(() => {
    const day = findToday(register);
    if (pattern !== '') expandPattern(pattern, day);
    changeSettings(register, { numberPattern: pattern });
    if (pattern === '' || nextCount === undefined) return;
    const format = selectFormat(register, { run: 0, day });
    const last = findLastCount(register, format.stem);
    // The numbers between may be those of documents that a restore has lost.
    const maySkip = nextCount > last && listRestorePoints(register).length > 0;
    if (last > 0 && nextCount !== last + 1 && !maySkip) {
      const number = formatNumber(format, last);
      throw new ExplainedError('CONFLICT', explain('errors.invoices.numbersBegun', { number }));
    }
    formatNumber(format, nextCount);
    const firstCounts = readSetting(register, 'firstCounts');
    changeSettings(register, { firstCounts: { ...firstCounts, [format.stem]: nextCount } });
  });
}

/** Undefined unless the pattern gives that number, in any year. */
function splitNumber(pattern: string, number: string): { stem: string; count: number } | undefined {
  const { prefix = '', digits = '' } = PATTERN.exec(pattern)?.groups ?? {};
  const stems = prefix.replaceAll('{YYYY}', '\\d{4}').replaceAll('{YY}', '\\d{2}');
  const [, stem, count] =
    new RegExp(`^(${stems})(\\d{${digits.length},9})(?:-C)?$`).exec(number) ?? [];
  return stem === undefined ? undefined : { stem, count: Number(count) };
}

/** The register's last number of the pattern, also of a withdrawn run, or the empty string. */
export function findLastNumber(register: Register): string {
  const numberPattern = readSetting(register, 'numberPattern');
  const all = register.all<{ number: string }>(
    "SELECT item AS number FROM ledger_items WHERE kind != 'opening' ORDER BY rowid DESC",
  );
  return all.find(({ number }) => splitNumber(numberPattern, number))?.number ?? '';
}

/** Whether new documents get a restore's series before the treasurer's pattern. */
export const isPatternInterrupted = (register: Register): boolean =>
  readSetting(register, 'numberPattern') !== '' && readNewSeries(register) !== '';

/**
 * Ends a restore's series. `last` is the last number that was issued, or empty if none was. Throws
 * NOT_FOUND, USAGE, and CONFLICT if the register has a later one, or `hasLost` later documents.
 */
export function resumePattern(
  register: Register,
  last: string,
  { hasLost }: { readonly hasLost: boolean },
): void {
  register.transact(() => {
    if (!isPatternInterrupted(register))
      throw new ExplainedError('NOT_FOUND', explain('errors.restore.noSeries'));
    const pattern = readSetting(register, 'numberPattern');
    const firstCounts = readSetting(register, 'firstCounts');
    const given = last === '' ? { stem: '', count: 0 } : splitNumber(pattern, last);
    if (given === undefined)
      throw new ExplainedError('USAGE', explain('errors.restore.notOfPattern', { pattern }));
    const [{ stem, count }, number] = [given, findLastNumber(register)];
    const own = splitNumber(pattern, number) ?? { stem: '', count: 0 };
    if (stem === own.stem ? count < own.count : stem < own.stem)
      throw new ExplainedError('CONFLICT', explain('errors.restore.laterNumber', { number }));
    if (hasLost && stem === own.stem && count === own.count)
      throw new ExplainedError('CONFLICT', explain('errors.restore.laterLost'));
    const next = Math.max(count + 1, firstCounts[stem] ?? 1);
    changeSettings(register, { firstCounts: { ...firstCounts, [stem]: next } });
    endSeries(register);
  });
}

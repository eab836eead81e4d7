// Numbers as spreadsheets, portals and programs write them: decimal comma, marks between
// thousands, exponents, more decimals than anybody measured. Exact integers come out; a number
// that can be read in two ways is refused (STYLE "Amounts are bigint").
import { divHalfAway } from '../../../core/src/amount.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { explainInFile } from '../files/fileError.js';
import {
  cleanNumber,
  MAX_NUMBER_CHARS,
  splitGroupedNumber,
  splitPlainNumber,
  type WrittenNumber,
} from './number.js';

/** Spaces and the Swiss apostrophe between thousands. */
const THIN = /(?<=[0-9])[ '](?=[0-9]{3})/g;
/** What programs write where there is no value. */
const NOTHING = new Set(
  ', -, --, na, n/a, #n/a, nan, null, none, nil, k.a., n.v., missing, ?, 无, –, —'.split(', '),
);

export const isNothing = (cell: string): boolean => cell === '' || NOTHING.has(cell.toLowerCase());

/** What Home Assistant writes while a sensor is away. Other columns may hold these as words. */
export const isStateless = (cell: string): boolean => /^(unavailable|unknown)$/i.test(cell);

/** Whether the cell may stand in a column of numbers. */
export const mayBeValue = (cell: string): boolean =>
  isNothing(cell) || isNumber(cell) || isStateless(cell);

/** "0.05 kWh" apart. */
export function unitApart(cell: string): { readonly number: string; readonly unit?: string } {
  const [, number, unit] = /^(.*[0-9])\s*([kM]?Wh?)$/i.exec(cell) ?? [];
  return number === undefined || unit === undefined ? { number: cell } : { number, unit };
}

function splitNumber(cell: string): WrittenNumber | undefined {
  if (cell.length > MAX_NUMBER_CHARS) return undefined;
  const usual = splitPlainNumber(cell);
  if (usual !== undefined) return usual;
  const text = cleanNumber(cell).replace(THIN, '');
  return (
    splitPlainNumber(text) ?? splitGroupedNumber(text, 'point') ?? splitGroupedNumber(text, 'comma')
  );
}

/** Could the cell be a number? For telling columns of numbers from others. */
export const isNumber = (cell: string): boolean =>
  splitNumber(unitApart(cell).number) !== undefined;

/** For comparing columns, never for a stored value. `precision` is its last digit's worth. */
export function approximateNumber(cell: string): { value: number; precision: number } | undefined {
  const number = splitNumber(unitApart(cell).number);
  if (number === undefined) return undefined;
  const { isNegative, whole, fraction, exponent } = number;
  const value = Number(`${isNegative ? '-' : ''}0${whole}.${fraction}e${exponent}`);
  return { value, precision: 10 ** (exponent - fraction.length) };
}

/** Of a number that is unclear. */
export const unclearWhy = (cell: string): Explanation =>
  explain('errors.table.ambiguousNumber', { cell });

/** A meter's values have few decimals and repeat, so a reader keeps so many that it has parsed. */
export const MAX_KNOWN_NUMBERS = 20_000;

/** Reads the numbers of one file, which has one decimal mark. */
export class Quantities {
  readonly #file: string;
  /** Lines of the first number with each mark. */
  readonly #marks = new Map<string, number>();
  readonly #known = new Map<string, bigint>();
  #allGrouped = true;
  #grouped: { readonly line: number; readonly cell: string } | undefined;

  constructor(file: string) {
    this.#file = file;
  }

  /**
   * In units of 10^-9; half a unit is rounded away from zero. Throws FILE_FORMAT with the place.
   */
  read(cell: string, line: number, column: string): bigint {
    const known = this.#known.get(cell);
    if (known !== undefined) return known;
    const value = this.#parse(cell, line, column);
    if (this.#known.size < MAX_KNOWN_NUMBERS) this.#known.set(cell, value);
    return value;
  }

  #parse(cell: string, line: number, column: string): bigint {
    const number = splitNumber(cell) ?? this.#refuse(cell, line, column);
    const { whole, fraction, mark } = number;
    if (mark !== undefined) {
      this.#mark(mark, line, column);
      if (fraction.length === 3 && /^[1-9][0-9]{0,2}$/.test(whole))
        this.#grouped ??= { line, cell };
      else this.#allGrouped = false;
    }
    const value = scaled(whole + fraction, RAW_DECIMALS - fraction.length + number.exponent);
    return number.isNegative ? -value : value;
  }

  #mark(mark: string, line: number, column: string): void {
    if (this.#marks.has(mark)) return;
    this.#marks.set(mark, line);
    const other = this.#marks.get(mark === ',' ? '.' : ',');
    if (other === undefined) return;
    this.#refuseAt(line, column, explain('errors.table.mixedDecimalMarks', { mark, other }));
  }

  #refuse(cell: string, line: number, column: string): never {
    this.#refuseAt(
      line,
      column,
      explain('errors.table.notNumber', { cell: cell.slice(0, MAX_NUMBER_CHARS) }),
    );
  }

  #refuseAt(line: number, column: string, why: Explanation): never {
    const inColumn = explain('errors.table.inColumn', { column, why });
    throw new ExplainedError('FILE_FORMAT', explainInFile({ file: this.#file, line }, inColumn), {
      line,
    });
  }

  /** Whether any number of the file had a decimal mark, or marks between thousands. */
  get hasMarks(): boolean {
    return this.#marks.size > 0;
  }

  /**
   * A number such as 1.234 where every number with a mark looks like that: thousands or
   * thousandths, nobody can tell.
   */
  get unclear(): { readonly line: number; readonly cell: string } | undefined {
    return this.#allGrouped ? this.#grouped : undefined;
  }
}

/** digits x 10^power, rounded. */
function scaled(digits: string, power: number): bigint {
  const value = BigInt(digits);
  return power >= 0 ? value * 10n ** BigInt(power) : divHalfAway(value, 10n ** BigInt(-power));
}

/** Decimals of kWh in which raw energies are counted. */
export const RAW_DECIMALS = 9;
export const RAW_PER_MICRO_KWH = 10n ** BigInt(RAW_DECIMALS - 6);

// An amount cell of a bank statement: number, sign and currency. Unlike data/quantity.ts this
// never rounds and takes no exponent, because a spreadsheet drops digits when it writes one.
import { inferNotations, listReadings } from './notation.js';

export const DECIMAL_MARKS = ['point', 'comma'] as const;
export type DecimalMark = (typeof DECIMAL_MARKS)[number];

/** Amounts are read in units of 10^-9 of the currency. */
export const AMOUNT_DECIMALS = 9;

export interface AmountCell {
  /** Digits with their separators. */
  readonly number: string;
  /** Undefined: the cell has no sign. */
  readonly direction: 'in' | 'out' | undefined;
  readonly currency: string | undefined;
}

const MAX_CHARS = 40;
const PARTS = /^([^\d.,]*(?:(?<=\p{L})\.)?)([\d.,](?:[\d.,' ]*\d)?)(\D*)$/u;
const CREDIT_MARKER = /^(\+|CR|C|H)$/i;
const DEBIT_MARKER = /^(-|\(|\)|DR|DB|D|S)$/i;
const TOKENS = /[\p{L}\p{Sc}]+\.?|\S/gu;

/** Undefined: the cell is not an amount. */
export function splitAmount(cell: string): AmountCell | undefined {
  if (cell.length > MAX_CHARS) return undefined;
  const text = cell
    .normalize('NFKC')
    .replace(/[\u2010-\u2015\u2212]/g, '-')
    .replace(/\u2019/g, "'")
    .replace(/^'|\p{Cf}/gu, '')
    // "50,-" is a round amount, not a negative one.
    .replace(/(?<=\d[.,])--?/, '00');
  const [, before = '', number, after = ''] = PARTS.exec(text) ?? [];
  if (number === undefined) return undefined;
  const tokens: readonly string[] = `${before} ${after}`.match(TOKENS) ?? [];
  const isDebit = tokens.some((token) => DEBIT_MARKER.test(token));
  const isCredit = tokens.some((token) => CREDIT_MARKER.test(token));
  const rest = tokens.filter((token) => !DEBIT_MARKER.test(token) && !CREDIT_MARKER.test(token));
  if (rest.length > 2 || rest.some((token) => !/^[\p{L}\p{Sc}]/u.test(token))) return undefined;
  const direction = isDebit ? 'out' : isCredit ? 'in' : undefined;
  // Of "$5.00 CAD", the code is the more exact.
  const currency = rest.length === 2 && /^\p{Sc}$/u.test(rest[0] ?? '') ? rest[1] : rest.join(' ');
  return { number, direction, currency: currency || undefined };
}

const NUMBER: Readonly<Record<DecimalMark, RegExp>> = {
  point: /^(\d*|[1-9]\d{0,2}(?:[,' ]\d{2,3})*[,' ]\d{3})(?:\.(\d{1,9}))?$/,
  comma: /^(\d*|[1-9]\d{0,2}(?:[.' ]\d{3})+)(?:,(\d{1,9}))?$/,
};

function readNumber(number: string, mark: DecimalMark): bigint | undefined {
  const [, whole, fraction = ''] = NUMBER[mark].exec(number) ?? [];
  if (whole === undefined) return undefined;
  return BigInt(whole.replace(/\D/g, '') + fraction.padEnd(AMOUNT_DECIMALS, '0'));
}

/** A reader for the numbers of one column. It returns every value that a number can mean. */
export function createAmountReader(
  numbers: readonly string[],
  option: DecimalMark | undefined,
): (number: string) => readonly bigint[] {
  if (option !== undefined) return (number) => listReadings(number, [option], readNumber);
  const marks = inferNotations(numbers, DECIMAL_MARKS, readNumber);
  return (number) => {
    const readings = listReadings(number, DECIMAL_MARKS, readNumber);
    const inferred = listReadings(number, marks, readNumber);
    // "1.000" beside "20,50" is a thousand. Beside "20.50" it stays ambiguous: banks write two
    // decimals, so three suggest a file that was edited in two notations.
    const isThousands = readings.every((reading) => inferred.every((value) => value >= reading));
    return isThousands ? inferred : readings;
  };
}

// Checks the length and the check digits of metering point numbers.
import { type Explanation, explain } from '../../../messages/src/explanation.js';

interface Form {
  readonly name: 'designation' | 'malo' | 'ean' | 'cups' | 'pod' | 'prm' | 'cpe' | 'mprn';
  /** The countries in which every metering point has a number of this form, or of another here. */
  readonly countries: readonly string[];
  /** What is taken for an attempt at this form, in any country. */
  readonly resembles?: RegExp;
  readonly lengths: readonly number[];
  readonly pattern: RegExp;
  readonly passesCheck?: (number: string) => boolean;
}

/** The weights alternate from the left, and the check digit completes a multiple of ten. */
const passesModulo10 = (digits: string, odd: number, even: number): boolean => {
  const terms = [...digits.slice(0, -1)].map((digit, i) => Number(digit) * (i % 2 ? even : odd));
  return terms.reduce((sum, term) => sum + term, Number(digits.at(-1))) % 10 === 0;
};

const CHECK_LETTERS = 'TRWAGMYFPDXBNJZSQVHLCKE';

function passesModulo529(number: string): boolean {
  const rest = Number(BigInt(number.slice(2, 18)) % 529n);
  const letters = CHECK_LETTERS.charAt(Math.floor(rest / 23)) + CHECK_LETTERS.charAt(rest % 23);
  return number.slice(18, 20) === letters;
}

const FORMS: readonly Form[] = [
  {
    name: 'designation',
    countries: ['AT', 'CH', 'DE'],
    resembles: /^(AT|CH|DE)\d{5}[0-9A-Z-]{10,}$/,
    lengths: [33],
    pattern: /^(AT|CH|DE)\d{11}[0-9A-Z-]{20}$/,
  },
  {
    name: 'cups',
    countries: ['ES'],
    resembles: /^ES\d{10}[0-9A-Z]*$/,
    lengths: [20, 22],
    pattern: /^ES\d{16}[A-Z]{2}(\d[A-Z])?$/,
    passesCheck: passesModulo529,
  },
  {
    name: 'cpe',
    countries: ['PT'],
    resembles: /^PT\d{10}[0-9A-Z]*$/,
    lengths: [20],
    pattern: /^PT\d{16}[A-Z]{2}$/,
    passesCheck: passesModulo529,
  },
  {
    name: 'pod',
    countries: ['IT'],
    resembles: /^IT\d{3}E[0-9A-Z]+$/,
    lengths: [14, 15],
    pattern: /^IT\d{3}E[0-9A-Z]{8,9}$/,
  },
  {
    name: 'ean',
    countries: ['BE', 'NL', 'DK', 'CZ', 'FI', 'NO', 'SE'],
    resembles: /^[1-9]\d{16,18}$/,
    lengths: [18],
    pattern: /^\d{18}$/,
    passesCheck: (number) => passesModulo10(number, 3, 1),
  },
  // The remaining forms are short runs of digits, as a meter's serial number is too.
  {
    name: 'malo',
    countries: ['DE'],
    lengths: [11],
    pattern: /^[1-9]\d{10}$/,
    passesCheck: (number) => passesModulo10(number, 1, 2),
  },
  { name: 'prm', countries: ['FR'], lengths: [14], pattern: /^\d{14}$/ },
  { name: 'mprn', countries: ['IE'], lengths: [11], pattern: /^10\d{9}$/ },
];

const compact = (id: string): string => id.normalize('NFKC').replace(/[\s.]/g, '').toUpperCase();

/** Whether the text has the length and the characters of a metering point number anywhere. */
export function hasPointForm(id: string): boolean {
  const number = compact(id);
  return FORMS.some(({ pattern }) => pattern.test(number));
}

/** Whether a cell lists several numbers. One number may be written in groups. */
export function hasSeveralPoints(cell: string): boolean {
  if (hasPointForm(cell)) return false;
  const text = cell.normalize('NFKC');
  const countNumbers = (separator: RegExp, digits: number): number =>
    text.split(separator).filter((part) => part.replace(/\D/g, '').length >= digits).length;
  return (
    countNumbers(/[,;/|&+、和\n]|\s\p{Ll}+\.?\s/u, 6) > 1 ||
    countNumbers(/[\s-]/, 10) > 1 ||
    /([A-Z]{2}\d{11}.{7,}){2}|^(\d{18}){2,}$/.test(compact(text))
  );
}

export const hasFixedPointForm = (country: string | undefined): boolean =>
  FORMS.some(({ countries }) => countries.includes(country ?? ''));

/**
 * What is wrong with a number that resembles a known form. A German, French or Irish number of
 * digits alone is checked only with its `country`, an ISO 3166 code. Other text has no fault.
 */
export function findPointFault(id: string, country?: string): Explanation | undefined {
  const number = compact(id);
  const isNear = ({ countries, lengths }: Form): boolean =>
    countries.includes(country ?? '') &&
    /^\d+$/.test(number) &&
    lengths.some((length) => Math.abs(length - number.length) <= 1);
  const form = FORMS.find((one) => one.resembles?.test(number) ?? isNear(one));
  if (form === undefined) return undefined;
  const values = { id, form: explain('errors.pointNumber.form', { name: form.name }) };
  if (!form.lengths.includes(number.length)) {
    const [usual = 0, other = 0] = form.lengths;
    return explain('errors.pointNumber.length', { length: number.length, usual, other, ...values });
  }
  if (!form.pattern.test(number)) return explain('errors.pointNumber.characters', values);
  return form.passesCheck?.(number) === false
    ? explain('errors.pointNumber.checkDigit', values)
    : undefined;
}

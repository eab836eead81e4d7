// Tells whether a table's last row, which has no line break, was cut off. Many programs end a whole
// file like that, so only a row that differs from all the others counts as cut.
import { isUtf8 } from 'node:buffer';
import type { Row } from './table.js';

const DECIMALS = /[.,]\d+(?=\D*$)/;
const DATE_FORM = /^0+[-./]0+[-./]0+/;

/** A few numbers with one decimal are as likely to be typed by hand as to show a fixed format. */
const MIN_ROWS_OF_TENTHS = 10;

const maskDigits = (cell = ''): string => cell.replace(/\d/g, '0');
const findDecimals = (cell = ''): string => maskDigits(DECIMALS.exec(cell)?.[0]);

export const hasCents = (cell: string): boolean => findDecimals(cell).length === '.00'.length;

export const endsInDate = ({ cells }: Row): boolean => DATE_FORM.test(maskDigits(cells.at(-1)));

/** Such a file would be taken for one in a code page, which garbles its other letters. */
export function endsInCharacter(bytes: Uint8Array): boolean {
  const end = bytes.subarray(-3);
  const lead = end.findLastIndex((byte) => byte >= 0xc0);
  if (lead < 0 || isUtf8(bytes)) return false;
  const start = bytes.subarray(0, lead - end.length);
  return isUtf8(start) && start.some((byte) => byte >= 0x80);
}

/** Whether it begins as the other row does, which a line of totals or a remark does not. */
export const beginsAlike = (row: Row, other: Row): boolean =>
  maskDigits(other.cells[0]).startsWith(maskDigits(row.cells[0]));

export const lacksCells = (last: Row, others: readonly Row[]): boolean =>
  others.length > 0 && others.every(({ cells }) => cells.length > last.cells.length);

/** Whether its last cell lacks decimals, or a part of a date, that all the others have. */
export function lacksDigits(last: Row, others: readonly Row[]): boolean {
  const own = maskDigits(last.cells.at(-1));
  const forms = others.map(({ cells }) => maskDigits(cells[last.cells.length - 1])).filter(Boolean);
  const [first] = forms;
  if (own === '' || first === undefined) return false;
  if (DATE_FORM.test(first)) return forms.every((form) => form !== own && form.startsWith(own));
  const decimals = findDecimals(first);
  const isEvident = decimals.length > '.0'.length || forms.length >= MIN_ROWS_OF_TENTHS;
  const isFixed =
    decimals !== '' && isEvident && forms.every((form) => findDecimals(form) === decimals);
  return isFixed && !findDecimals(own).startsWith(decimals);
}

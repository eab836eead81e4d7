// Finds the columns of a bank's export that hold amounts, but that its mapping does not read.
import { isAmountCell } from './columnForms.js';
import { hasCents } from './figures.js';
import { type BankMapping, type BankRows, MAX_COLUMNS } from './mapping.js';
import { hasMoney } from './rowAmounts.js';
import { normalise } from './vocabulary.js';

/** Without such a title, whole numbers are taken for the numbers of accounts or documents. */
const MONEY_TITLE =
  /\bfees?\b|charge|commission|amount|gebu(e?)hr|entgelt|spesen|betrag|frais|kosten|手续费|金额/;
const MAX_TITLE_CHARS = 60;

/** Returns their titles. Every row counts, because a fee may stand in only one. */
export function listUnreadAmounts({ header, rows }: BankRows, { columns }: BankMapping): string[] {
  const width = rows.reduce((most, { cells }) => Math.max(most, cells.length), 0);
  return Array.from({ length: Math.min(width, MAX_COLUMNS) }).flatMap((_, at) => {
    if (!['text', 'ignore'].includes(columns[at] ?? 'text')) return [];
    const title = header.cells[at] ?? '';
    const cells = [...new Set(rows.map((row) => row.cells[at] ?? ''))].filter(
      (cell) => hasMoney(cell) || /\p{L}/u.test(cell),
    );
    const amounts = cells.filter((cell) => hasMoney(cell) && isAmountCell(cell));
    const isMoney = MONEY_TITLE.test(normalise(title))
      ? amounts.length > 0
      : 2 * amounts.length > cells.length && amounts.some(hasCents);
    return isMoney ? title.slice(0, MAX_TITLE_CHARS) || `#${at + 1}` : [];
  });
}

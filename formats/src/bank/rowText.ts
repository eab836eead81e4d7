// The text of a payment in a bank's export: the cells of its row, one after the other.
import type { Row } from '../table/table.js';
import { AMOUNT_ROLES, type Role } from './mapping.js';
import { cleanText } from './transaction.js';
import { normalise } from './vocabulary.js';

const NOT_IN_TEXT: readonly Role[] = [
  ...AMOUNT_ROLES,
  ...(['date', 'iban', 'payerIban', 'payeeIban', 'ignore'] as const),
];

/**
 * Some banks cut a text into numbered columns, such as VWZ1 to VWZ14, or continue it in columns
 * without a title. They cut inside a reference too, so these cells are joined like the lines of a
 * camt file, by a space. A slash separates all other cells.
 */
export function createTextReader(header: Row, columns: readonly Role[]): (row: Row) => string {
  const stems = header.cells.map((title) => normalise(title.replace(/\d+/g, '')));
  const lastTitled = header.cells.findLastIndex(Boolean);
  const findStem = (at: number): string | undefined => stems[Math.min(at, lastTitled)];
  const continues = (at: number, before: number): boolean =>
    Boolean(findStem(at)) && findStem(at) === findStem(before);
  return ({ cells }) => {
    const kept = [...cells.keys()].filter(
      (at) => cells[at] && !NOT_IN_TEXT.includes(columns[at] ?? 'text'),
    );
    const parts = kept.map((at, i) => {
      const before = kept[i - 1];
      return (before === undefined || continues(at, before) ? ' ' : ' / ') + cells[at];
    });
    return cleanText(parts.join(''));
  };
}

/** For comparing texts. Stored ones may have a slash where a row's cells are now joined. */
export const omitCellBreaks = (text: string): string => text.replace(/ \/(?= )/g, '');

// The correction of a long gap in words, in template 2. It is released and never changes.
import type { Language } from '../../../../messages/generated/languages.js';
import { timeWritten } from '../../statement/dates.js';
import type { CorrectionRow, Told } from '../../statement/form.js';
import { escaped } from '../../statement/markup.js';
import { written } from '../../statement/numbers.js';
import type { StatementWords } from './statementWords.js';

interface Wording {
  readonly language: Language;
  readonly words: StatementWords['corrections'];
}

export function describeCorrection(
  row: CorrectionRow,
  currency: string,
  { language, words }: Wording,
): string {
  return words.sentence({
    from: timeWritten(language, row.from),
    to: timeWritten(language, row.to),
    imported: written(row.importKwh, 3, language),
    exported: written(row.exportKwh, 3, language),
    estimated: written(row.estimatedKwh, 3, language),
    isCharge: row.total.startsWith('-'),
    amount: `${written(row.total.replace('-', ''), 2, language)} ${currency}`,
  });
}

export function renderCorrections({ corrections, community }: Told, wording: Wording): string {
  if (corrections === undefined) return '';
  const { title } = wording.words;
  const sentences = corrections.map(
    (row) => `<p>${escaped(describeCorrection(row, community.currency, wording))}</p>`,
  );
  return `<section><h2>${escaped(title)}</h2>${sentences.join('')}</section>`;
}

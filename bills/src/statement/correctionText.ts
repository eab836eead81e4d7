// The correction of a long gap in words, for the invoice and the terminal.
import { statementMessages } from '../../../messages/generated/all/statement.js';
import type { Language } from '../../../messages/generated/languages.js';
import * as v2 from '../templates/v2/corrections.js';
import type { CorrectionRow } from './form.js';

export const describeCorrection = (
  language: Language,
  row: CorrectionRow,
  currency: string,
): string =>
  v2.describeCorrection(row, currency, {
    language,
    words: statementMessages[language].corrections,
  });

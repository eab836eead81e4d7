// A statement as a page in template 3, with the text of template 2. It is released and never
// changes.
import type { Language } from '../../../../messages/generated/languages.js';
import type { Seal, Statement } from '../../statement/form.js';
import { limitLanguage } from '../v2/page.js';
import { composeStatement } from '../v2/statement.js';
import { STATEMENT_WORDS } from '../v2/statementWords.js';

export function renderStatement(statement: Statement, asked: Language, seal?: Seal): string {
  const language = limitLanguage(asked);
  const words = STATEMENT_WORDS[language];
  return composeStatement(statement, { version: 3, language, words }, seal);
}

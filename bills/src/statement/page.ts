// A statement as a page to print and to keep, in the newest template. The page embeds the statement
// itself, so that `busbar verify` can write it again and compare.
import { toHex } from '../../../core/src/bytes.js';
import { statementMessages } from '../../../messages/generated/all/statement.js';
import type { Language } from '../../../messages/generated/languages.js';
import * as v1 from '../templates/v1/statement.js';
import { limitLanguage, renderFrame } from '../templates/v2/page.js';
import * as v2 from '../templates/v2/statement.js';
import * as v3 from '../templates/v3/statement.js';
import * as v4 from '../templates/v4/statement.js';
import { NEWEST_TEMPLATE, type TemplateVersion } from '../templates/versions.js';
import type { Checked } from './check.js';
import type { Seal, Statement } from './form.js';
import { PART_WORDS, WORDS } from './words.js';

export type { Seal };

export const sealOf = ({ header, hash, signers }: Omit<Checked, 'faults'>): Seal => ({
  height: header.height,
  timeMs: header.time,
  hash: toHex(hash),
  signers,
});

/** A page to print in the newest template. `parts` are markup. */
export const pageOf = (
  { language, title }: { readonly language: Language; readonly title: string },
  parts: readonly string[],
): string => renderFrame({ version: NEWEST_TEMPLATE, language }, title, parts);

/** Give a seal only if `checkStatement` found no fault: the page then says that it is proved. */
export function statementPage(statement: Statement, language: Language, seal?: Seal): string {
  const words = {
    ...statementMessages[language],
    page: WORDS[language],
    parts: PART_WORDS[language],
  };
  return v4.composeStatement(statement, { version: NEWEST_TEMPLATE, language, words }, seal);
}

export const STATEMENT_TEMPLATES: Readonly<Record<TemplateVersion, typeof statementPage>> = {
  1: (statement, language, seal) => v1.renderStatement(statement, limitLanguage(language), seal),
  2: v2.renderStatement,
  3: v3.renderStatement,
  4: v4.renderStatement,
  5: statementPage,
};

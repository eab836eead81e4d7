// Files with statements (bills/src/statement): JSON, a page to print, a table for spreadsheets.
import { extname } from 'node:path';
import { type Checked, checkStatement } from '../../../bills/src/statement/check.js';
import { type Fault, type Statement, STATEMENT_FORM } from '../../../bills/src/statement/form.js';
import { embeddedIn } from '../../../bills/src/statement/markup.js';
import { type Seal, sealOf, statementPage } from '../../../bills/src/statement/page.js';
import { pageFaults } from '../../../bills/src/statement/pageFaults.js';
import { statementCsv } from '../../../bills/src/statement/table.js';
import type { Language } from '../../../bills/src/statement/words.js';
import { readPageTemplate } from '../../../bills/src/templates/versions.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { readText } from '../../../formats/src/files/read.js';
import { writeText } from '../../../formats/src/files/write.js';

/** A year by day has some 2 MB. */
export const MAX_STATEMENT_BYTES = 16 << 20;

const FORMS: Readonly<Record<string, (of: Statement, language: Language, seal?: Seal) => string>> =
  {
    '.json': (statement) => `${JSON.stringify(statement, null, 1)}\n`,
    '.csv': statementCsv,
    '.html': statementPage,
  };

/** Throws USAGE for a file of another kind. */
export function formOf(file: string) {
  const form = FORMS[extname(file).toLowerCase()];
  if (form !== undefined) return form;
  throw new ProtocolError(
    'USAGE',
    `${file.slice(0, 80)}: the file name must end in .html, .csv or .json`,
  );
}

export interface Kept {
  readonly statement: Statement;
  readonly language: Language;
  /** Absent: nobody checked it. */
  readonly seal: Seal | undefined;
}

export const writeStatement = (file: string, { statement, language, seal }: Kept): void =>
  writeText(file, formOf(file)(statement, language, seal));

interface Found {
  readonly json: unknown;
  /** The page that it is in. */
  readonly html: string | undefined;
}

/** undefined: the file is something else. Throws UNKNOWN_TEMPLATE. */
export function statementIn(file: string): Found | undefined {
  const text = readText(file, MAX_STATEMENT_BYTES);
  const inPage = embeddedIn(text);
  if (inPage !== undefined) readPageTemplate(text);
  if (inPage === undefined && !text.includes(STATEMENT_FORM)) return undefined;
  try {
    return { json: JSON.parse(inPage ?? text), html: inPage === undefined ? undefined : text };
  } catch {
    return undefined;
  }
}

export interface CheckedFile extends Checked {
  readonly faults: readonly Fault[];
}

/** With what its page shows. */
export function checkFile(
  { json, html }: Found,
  known: Parameters<typeof checkStatement>[1],
): CheckedFile {
  const checked = checkStatement(json, known);
  const shown = html === undefined ? [] : pageFaults(html, checked.statement, sealOf(checked));
  return { ...checked, faults: [...checked.faults, ...shown] };
}

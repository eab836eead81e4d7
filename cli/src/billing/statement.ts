// Opens the bank statement of `busbar points topups` or `payouts` with the console's reader. The
// options become a mapping, and stand for the consent that the console asks for.
import { listOwnIbans } from '../../../community/src/bank/ownAccounts.js';
import {
  type BankFileContents,
  isProposed,
  openBankFile,
  readBankFile,
} from '../../../community/src/bank/statementFile.js';
import type { Register } from '../../../community/src/register/database.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { readIban } from '../../../formats/src/bank/iban.js';
import {
  createMappingSchema,
  type MappingDraft,
  type Role,
} from '../../../formats/src/bank/mapping.js';
import type { BankExport } from '../../../formats/src/bank/openExport.js';
import { findNamedColumn } from '../../../formats/src/bank/table.js';
import { listUnreadAmounts } from '../../../formats/src/bank/unreadAmounts.js';
import { printDiagnostic } from '../../../platform/src/print.js';

export interface StatementOptions extends Pick<MappingDraft, 'dateOrder' | 'decimalMark'> {
  readonly mapping?: MappingDraft;
  readonly amountColumn?: string;
  readonly dateColumn?: string;
  readonly ibanColumn?: string;
  readonly nameColumn?: string;
  readonly ownIban?: string;
  readonly currency?: string;
  readonly yes?: boolean;
  readonly dryRun?: boolean;
}

/** Throws USAGE. */
export function parseMapping(text: string): MappingDraft {
  let why = 'expected a JSON object';
  try {
    const { data, error } = createMappingSchema().safeParse(JSON.parse(text));
    if (data !== undefined) return data;
    why = error.issues.map(({ path, message }) => [...path, message].join(': '))[0] ?? why;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  throw new ProtocolError('USAGE', `--mapping: ${why}; --dry-run shows a table's mapping`);
}

/** Throws USAGE. */
export function parseOwnIban(text: string): string {
  const iban = readIban(text);
  if (iban !== undefined) return iban;
  throw new ProtocolError('USAGE', '--own-iban: not a valid IBAN; check it for typing errors');
}

/** What each option's column holds, and the roles that it takes from other columns. */
const COLUMN_ROLES = {
  amount: ['amount', 'credit'],
  date: ['date'],
  iban: ['iban', 'payerIban', 'payeeIban'],
  name: ['name', 'payerName', 'payeeName'],
} as const satisfies Record<string, readonly Role[]>;

/** Undefined if the options change nothing. Throws USAGE. */
function adjustMapping(table: BankExport, options: StatementOptions): MappingDraft | undefined {
  let { columns } = table.mapping;
  for (const role of ['amount', 'date', 'iban', 'name'] as const) {
    const title = options[`${role}Column`];
    if (title === undefined) continue;
    const index = findNamedColumn(table.header, title);
    if (index < 0)
      throw new ProtocolError('USAGE', `--${role}-column: ${table.file} has no column "${title}"`);
    const rivals: readonly Role[] = COLUMN_ROLES[role];
    if (role === 'amount' && columns[index] === 'credit') continue;
    columns = columns.map((one, at) =>
      at === index ? role : rivals.includes(one) ? 'ignore' : one,
    );
  }
  const { dateOrder = table.mapping.dateOrder, decimalMark = table.mapping.decimalMark } = options;
  const mapping = { ...table.mapping, columns, dateOrder, decimalMark };
  const format = (one: MappingDraft): string =>
    `${one.columns} ${one.dateOrder} ${one.decimalMark}`;
  return format(mapping) === format(table.mapping) ? undefined : mapping;
}

/** A dry run needs no consent, because it shows what there is to agree to. Throws CHECK_FAILED. */
function checkConsent({ name, table }: BankFileContents, doubt: string, options: StatementOptions) {
  if (table === undefined || options.mapping !== undefined) return;
  if (options.dryRun !== true && options.yes !== true)
    throw new ProtocolError(
      'CHECK_FAILED',
      `${name}: ${doubt}. Compare --dry-run with your online banking, and then give --yes, or ` +
        'correct the reading with --mapping',
      { file: name },
    );
  const roles = table.mapping.columns.map(
    (role, at) => `${table.header.cells[at] || at + 1}: ${role}`,
  );
  printDiagnostic(`${name}: ${doubt}. Its columns are read as ${roles.join(', ')}`);
  printDiagnostic(`As --mapping, that is ${JSON.stringify(table.mapping)}`);
}

export interface Statement {
  readonly contents: BankFileContents;
  /** How a table was recognised, before the options changed its mapping. */
  readonly source: BankExport['source'] | undefined;
  /** The community's. */
  readonly ibans: readonly string[];
}

/** Throws USAGE, CHECK_FAILED, FILE_FORMAT, TOO_LARGE, NOT_FOUND. */
export function readStatement(
  register: Register,
  { file, currency }: { readonly file: string; readonly currency: string },
  options: StatementOptions,
): Statement {
  const first = openBankFile(register, { file, mapping: options.mapping });
  const isUnknown = first.table !== undefined && isProposed(first.table);
  // Giving a mapping confirms it, and the register then remembers it.
  const mapping =
    first.table && (adjustMapping(first.table, options) ?? (isUnknown ? {} : undefined));
  const opened = mapping ? openBankFile(register, { file, mapping }, first.bytes) : first;
  const contents = readBankFile(register, opened, currency);
  const unread = opened.table ? listUnreadAmounts(opened.table, opened.table.mapping) : [];
  if (unread.length > 0)
    printDiagnostic(`${opened.name}: columns of amounts that are not booked: ${unread.join(', ')}`);
  if (isUnknown) checkConsent(contents, 'this table has no known layout', options);
  else if (contents.unbalancedLines.length > 0 || contents.balanceCheck === 'contradicted')
    checkConsent(contents, 'its balances do not follow from its amounts', options);
  const ibans = [options.ownIban ?? [], listOwnIbans(register)].flat();
  return { contents, source: first.table?.source, ibans };
}

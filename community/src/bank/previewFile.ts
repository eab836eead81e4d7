// What a file that was dropped on the Bank view is taken for, and what importing it would do.
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { sumCents } from '../../../formats/src/bank/cents.js';
import { MAX_QUOTED_CHARS } from '../../../formats/src/bank/csvEntries.js';
import {
  listValues,
  MAX_COLUMNS,
  MAX_VALUES,
  type Role,
} from '../../../formats/src/bank/mapping.js';
import type { BankExport } from '../../../formats/src/bank/openExport.js';
import type { Transaction } from '../../../formats/src/bank/transaction.js';
import { listUnreadAmounts } from '../../../formats/src/bank/unreadAmounts.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import type { Explanation } from '../../../messages/src/explanation.js';
import {
  isOpeningHeader,
  namesMembers,
  type OpeningImport,
  previewOpeningList,
} from '../ledger/openingList.js';
import type { Register } from '../register/database.js';
import type { FileKind } from './imports.js';
import { type ImportOptions, type ImportResult, recordFile } from './importStatement.js';
import { listOwnIbans } from './ownAccounts.js';
import { isProposed, openBankFile, readBankFile } from './statementFile.js';

export interface TablePreview
  extends Pick<BankExport, 'mapping' | 'source' | 'profile' | 'sheets'> {
  readonly columns: readonly { readonly title: string; readonly samples: readonly string[] }[];
  /** The values of the columns that the mapping gives these roles. */
  readonly values: Readonly<Record<'direction' | 'status', readonly string[]>>;
  /** The titles of the columns whose amounts are not booked, such as a fee. */
  readonly unreadAmounts: readonly string[];
  /** It also has the titles of a list of opening balances. */
  readonly mayBeOpenings: boolean;
}

export interface PaymentsPreview extends ImportResult {
  readonly count: number;
  readonly inCents: bigint;
  readonly outCents: bigint;
  /** The first 1,000. */
  readonly payments: readonly (Pick<Transaction, 'cents' | 'name' | 'iban' | 'text'> & {
    readonly date: string;
  })[];
  /** A table names only this account, but is booked on that of the settings. */
  readonly unknownAccount: string | undefined;
}

export interface FilePreview {
  /** `orders`: one of the community's own debit or payout files. */
  readonly kind: FileKind | 'orders';
  readonly table?: TablePreview | undefined;
  readonly result?: PaymentsPreview;
  readonly openings?: OpeningImport;
  /** Why the table cannot be booked by this mapping. */
  readonly error?: Explanation;
}

const MAX_PAYMENTS = 1000;
const SAMPLES = 3;

function describeTable(table: BankExport): TablePreview {
  const { header, rows, mapping, source, profile, sheets } = table;
  const width = rows.reduce(
    (max, { cells }) => Math.max(max, cells.findLastIndex(Boolean) + 1),
    Math.max(mapping.columns.length, header.cells.findLastIndex(Boolean) + 1),
  );
  const shorten = (cell = ''): string => cell.slice(0, MAX_QUOTED_CHARS);
  const first = rows.slice(0, MAX_PAYMENTS);
  const columns = Array.from({ length: Math.min(width, MAX_COLUMNS) }, (_, index) => ({
    title: shorten(header.cells[index]),
    samples: [...new Set(first.flatMap(({ cells }) => shorten(cells[index]) || []))].slice(
      0,
      SAMPLES,
    ),
  }));
  const list = (role: Role): string[] =>
    listValues(mapping.columns, rows, role).slice(0, MAX_VALUES).map(shorten);
  const values = { direction: list('direction'), status: list('status') };
  return {
    mapping,
    source,
    profile,
    sheets,
    columns,
    values,
    unreadAmounts: listUnreadAmounts(table, mapping),
    mayBeOpenings: isOpeningHeader(header),
  };
}

/** Changes nothing. `isOpenings` overrules what a table is taken for. Throws FILE_FORMAT. */
export function previewFile(
  register: Register,
  options: ImportOptions,
  isOpenings?: boolean,
): FilePreview {
  const opened = openBankFile(register, options);
  const table = opened.table && describeTable(opened.table);
  if (opened.table && (isOpenings ?? (table?.mayBeOpenings && isProposed(opened.table)))) {
    const openings = previewOpeningList(register, options.file);
    if (isOpenings || namesMembers(opened.table.header) || openings.errors.length === 0)
      return { kind: 'openings', openings };
  }
  try {
    const contents = readBankFile(register, opened, options.currency);
    const booked = contents.reports.flatMap(({ entries }) => entries.map(({ whole }) => whole));
    const ordered = (contents.orderFiles ?? []).flatMap(({ day, orders }) =>
      orders.map((order) => ({ day, ...order })),
    );
    const all = booked.length > 0 ? booked : ordered;
    const [own, named] = [listOwnIbans(register), (table && contents.reports[0]?.accounts) ?? []];
    const result = {
      ...register.rehearse(() => recordFile(register, contents, options)),
      count: all.length,
      inCents: sumCents(all.filter(({ cents }) => cents > 0n)),
      outCents: -sumCents(all.filter(({ cents }) => cents < 0n)),
      payments: all.slice(0, MAX_PAYMENTS).map(({ day, cents, name, iban, text }) => ({
        date: formatDay(day),
        cents,
        name,
        iban,
        text,
      })),
      unknownAccount:
        own.length === 0 || named.some((iban) => own.includes(iban)) ? undefined : named[0],
    };
    return { kind: all === ordered && all.length > 0 ? 'orders' : contents.kind, table, result };
  } catch (error) {
    if (table === undefined || !(error instanceof ExplainedError)) throw error;
    return { kind: 'table', table, error: error.explanation };
  }
}

// The bank account from which each home paid in, and its holder. Money is sent to what this file
// finds, so an IBAN that was guessed, is the community's own or is one of several is left out.
import { referencesIn } from '../../../bills/src/payment/reference.js';
import { toColumnName } from '../../../formats/src/bank/table.js';
import { PAYER_IBAN_COLUMNS } from '../../../formats/src/bank/vocabulary.js';
import { printDiagnostic } from '../../../platform/src/print.js';
import type { Statement, StatementOptions } from './statement.js';

/** A field is empty where the statement gives no value, or several. */
export interface Payer {
  readonly iban: string;
  readonly name: string;
}

/** Only the format, the bank's profile, the column's title or the operator can say whose it is. */
function isIbanCertain({ contents: { table }, source }: Statement, options: StatementOptions) {
  if (table === undefined || source === 'profile') return true;
  if (options.ibanColumn !== undefined || options.mapping?.columns !== undefined) return true;
  const titles = table.header.cells.filter((_, at) =>
    ['iban', 'payerIban'].includes(table.mapping.columns[at] ?? ''),
  );
  return titles.length > 0 && titles.every((title) => PAYER_IBAN_COLUMNS.has(toColumnName(title)));
}

function pickOnly(values: readonly string[]): string {
  const filled = values.filter((value) => value !== '');
  return new Set(filled.map((value) => value.toUpperCase())).size === 1 ? (filled[0] ?? '') : '';
}

/** By the top-up reference of the home. */
export function findPayers(statement: Statement, options: StatementOptions): Map<string, Payer> {
  const { name: file, reports } = statement.contents;
  const own = [...statement.ibans, ...reports.flatMap(({ accounts }) => accounts)];
  const isCertain = isIbanCertain(statement, options);
  if (!isCertain)
    printDiagnostic(`${file}: name the column of the payers' IBANs with --iban-column`);
  const topups = reports
    .flatMap(({ entries }) =>
      entries.flatMap(({ whole, parts }) => (parts.length > 0 ? parts : whole)),
    )
    .filter(({ cents, isReturn, iban }) => cents > 0n && !isReturn && !own.includes(iban));
  // A payment with several references is kept under all of them together, which no home has.
  const byHome = Map.groupBy(topups, ({ text }) => referencesIn(text).join());
  return new Map(
    [...byHome].map(([reference, payments]): [string, Payer] => {
      const iban = isCertain ? pickOnly(payments.map((one) => one.iban)) : '';
      // One account has one holder, however the bank spelled the name from month to month.
      const holder = payments.find((one) => one.iban === iban && one.name)?.name ?? '';
      return [
        reference,
        { iban, name: iban ? holder : pickOnly(payments.map(({ name }) => name)) },
      ];
    }),
  );
}

// `busbar books export|grid`: what all homes of a community used, got and paid in some
// days, for its operator, its regulator and its members.
import { existsSync } from 'node:fs';
import { extname } from 'node:path';
import type { Command } from 'commander';
import { rounded } from '../../../bills/src/statement/numbers.js';
import { LANGUAGES } from '../../../bills/src/statement/words.js';
import { printFixed } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { booksCsv, booksJson, type BooksJson } from '../../../community/src/prepaid/export.js';
import {
  BILL_ITEMS,
  type BillItem,
  type Compared,
} from '../../../community/src/prepaid/gridBill.js';
import { addReissue } from '../billing/reissue.js';
import { explainNetting } from '../../../community/src/prepaid/netting.js';
import { checkGridBill } from '../../../community/src/prepaid/supplier.js';
import { type BooksOptions, openBooks, titleOf, toleranceIn } from '../billing/open.js';
import {
  type Counterpart,
  COUNTERPARTS,
  reconcile,
} from '../../../community/src/prepaid/reconcile.js';
import { ENERGY_DECIMALS, scaleOf } from '../../../operator/src/connection/client.js';
import type { Quality } from '../../../community/src/meterChecks/gaps.js';
import { printJson, printLine, printTable, ReportedFailure } from '../../../platform/src/print.js';
import { languageOf, type LanguageOption } from '../../../operator/src/connection/spanOptions.js';
import { writeText } from '../../../formats/src/files/write.js';
import { withBooks, withTolerance } from '../options/billing.js';

interface ExportOptions extends BooksOptions, LanguageOption {
  readonly out?: readonly string[];
}

interface GridOptions extends BooksOptions, Readonly<Partial<Record<BillItem, string>>> {
  readonly tolerance: string;
}

const example = (line: string): string => `\nExample:\n  $ busbar books ${line} --dir ./net`;

export function register(program: Command): void {
  const books = program.command('books');
  addReissue(books);
  withBooks(books.command('export'))
    .description(
      'export the accounts of all households and their counterparties, which must add up to zero',
    )
    .option('--out <files...>', 'write new .csv or .json files')
    .option(
      '--language <language>',
      `language of .csv files: ${LANGUAGES.join(', ')}; default: this machine's language`,
    )
    .addHelpText('after', example('export --month 2026-12 --out december.csv'))
    .action(exportBooks);
  withTolerance(withBooks(books.command('grid')))
    .description("compare the chain's totals for the grid with the DSO's bill")
    .option('--import <kWh>', 'energy imported from the grid, according to the bill')
    .option('--export <kWh>', 'energy exported to the grid, according to the bill')
    .option('--charged <amount>', 'amount that the bill charges for imported energy')
    .option('--credited <amount>', 'amount that the bill credits for exported energy')
    .option(
      '--fees <amount>',
      'amount that the bill charges for carrying energy between neighbours',
    )
    .addHelpText('after', example('grid --month 2026-12 --import 4120 --charged 1236.00'))
    .action(compareWithGrid);
}

const isCsv = (file: string): boolean => extname(file).toLowerCase() === '.csv';

async function exportBooks(options: ExportOptions): Promise<void> {
  const { out = [] } = options;
  const language = languageOf(options);
  for (const file of out) {
    const refuse = (why: string) => new ProtocolError('USAGE', `${file.slice(0, 80)}: ${why}`);
    if (!/\.(csv|json)$/i.test(file)) throw refuse('the file name must end in .csv or .json');
    // Keys are in .json files, too.
    if (existsSync(file)) throw refuse('the file already exists: name a new file');
  }
  const { books, parameters } = await openBooks(options);
  const reconciled = reconcile(books, parameters);
  const json = booksJson(books, reconciled);
  for (const file of out)
    writeText(file, isCsv(file) ? booksCsv(json, language) : `${JSON.stringify(json, null, 1)}\n`);
  if (options.json === true) printJson(json);
  else printBooks(`Accounts for ${titleOf(books)}, in ${books.community.currency}`, json);
  if (options.json !== true && parameters.markets.some(({ params }) => params.netting === false))
    printLine(
      "Netting is off: the figures for neighbours can include a home's own feed-in. (Import " +
        'and export in one period are billed separately, not offset.)',
    );
  if (reconciled.residue === 0n && reconciled.residueWh === 0n) return;
  const next = books.isClosed
    ? 'try another node; if it gives the same result, see "A residue" in docs/operators/prepaid.md'
    : 'a period is being settled: try again in a moment';
  const left = `${json.residue} ${books.community.currency} and ${json.residueKwh} kWh`;
  throw new ReportedFailure(
    'CHECK_FAILED',
    `the accounts do not balance: neighbours received ${left} more than they gave; ${next}`,
  );
}

const CENTS = 2;

function printBooks(title: string, { homes, sum, counterparts, ties, residue }: BooksJson): void {
  type Row = Partial<BooksJson['sum']> & {
    readonly name: string;
    readonly total: string;
    readonly quality?: Quality;
  };
  const rows: readonly Row[] = [
    ...homes.map((home) => ({ ...home, name: `${home.meter} ${home.name}` })),
    { ...sum, name: 'all homes' },
    ...Object.entries(counterparts).map(([name, total]) => ({
      name: COUNTERPARTS[name as Counterpart],
      total,
    })),
    ...ties.map(({ market, tie, total }) => ({ name: `the tie ${market}/${tie}`, total })),
    { name: 'residue', total: residue },
  ];
  const column = (name: keyof BooksJson['sum'], heading: string, decimals: number) => ({
    title: heading,
    of: (row: Row) => (row[name] === undefined ? '' : rounded(row[name], decimals)),
    right: true,
  });
  printTable(title, rows, [
    { title: '', of: (row) => row.name },
    ...[column('importKwh', 'used kWh', 1), column('boughtKwh', 'from neighbours', 1)],
    ...[column('exportKwh', 'fed in kWh', 1), column('soldKwh', 'to neighbours', 1)],
    column('total', 'gets', CENTS),
    { title: 'substituted', of: ({ quality }) => `${quality?.substituted || ''}`, right: true },
  ]);
  for (const { market, tie, account, balance } of ties)
    printLine(`The tie ${market}/${tie} (${account}) has ${rounded(balance, CENTS)} today.`);
}

const NEXT_STEPS = {
  meters: 'run busbar meter compare to find the meters that differ',
  prices: 'the energy agrees, so compare the prices and fees of the bill with those of the market',
  unknown: 'compare the energy too (--import, --export); if it agrees, the prices differ',
};

async function compareWithGrid(options: GridOptions): Promise<void> {
  const ppm = toleranceIn(options.tolerance);
  const { client, books, parameters } = await openBooks(options);
  const scale = scaleOf(parameters);
  const check = await checkGridBill({ client, books, parameters }, options, ppm);
  const { rows: compared, cause, netted } = check;
  const rows = compared.map((one) => textsOf(one, scale.money));
  const { currency } = books.community;
  if (options.json === true)
    printJson({ span: books.span, closed: books.isClosed, currency, rows });
  else {
    const unitOf = (item: BillItem): string => (BILL_ITEMS[item].isEnergy ? 'kWh' : currency);
    printTable(`Totals for the grid, ${titleOf(books)}`, rows, [
      { title: '', of: ({ item }) => `${BILL_ITEMS[item].title}, ${unitOf(item)}` },
      ...(['booked', 'billed', 'difference'] as const).map((name) => ({
        title: name,
        of: ({ [name]: text }: (typeof rows)[0]) => (text === null ? '' : rounded(text, CENTS)),
        right: true,
      })),
      { title: '', of: ({ differs }) => (differs ? 'differs' : '') },
    ]);
    if (compared.every(({ bill }) => bill === undefined))
      printLine(
        "To compare these totals with the DSO's bill, give its figures: --import, --export, " +
          '--charged, --credited',
      );
  }
  const wrong = compared.filter(({ differs }) => differs).map(({ item }) => BILL_ITEMS[item]);
  if (cause === 'none') return;
  const next = NEXT_STEPS[cause];
  const what = wrong.map(({ title }) => title).join(', ');
  const advice = netted.length === 0 ? next : `${explainNetting(netted)}. Otherwise ${next}`;
  throw new ReportedFailure(
    'CHECK_FAILED',
    `the DSO's bill differs from the chain in ${what}: ${advice}`,
  );
}

function textsOf({ item, chain, bill, differs }: Compared, moneyDecimals: number) {
  const decimals = BILL_ITEMS[item].isEnergy ? ENERGY_DECIMALS : moneyDecimals;
  return {
    item,
    booked: printFixed(chain, decimals),
    billed: bill === undefined ? null : printFixed(bill, decimals),
    difference: bill === undefined ? null : printFixed(bill - chain, decimals),
    differs,
  };
}

// `busbar market clear|compare|settle FILE`: the markets as pure functions on a file. Reads files
// and prints; every rule is in the market room. Markets of a chain: marketTerms.ts.
import { extname } from 'node:path';
import { type Command, Option } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_MARKET_FILE_BYTES } from '../../../core/src/limits.js';
import { clearDocument } from '../../../market/src/file/clear.js';
import { compareDocument } from '../../../market/src/file/compare.js';
import { parseJson } from '../../../core/src/jsonText.js';
import { settleDocument } from '../../../market/src/file/settle.js';
import { atLines, readOrders } from '../../../formats/src/table/orders.js';
import { decodeText } from '../../../formats/src/files/text.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { printDiagnostic, printJson } from '../../../platform/src/print.js';
import { compareReport } from '../compareReport.js';
import { printClearing, printComparison, printSettlement } from '../printMarket.js';
import { readBytes } from '../../../formats/src/files/read.js';
import { writeText } from '../../../formats/src/files/write.js';
import { registerTerms } from './marketTerms.js';
import { registerPrices } from './marketPrices.js';

const CLEAR_HELP = `
Examples:
  $ busbar market clear examples/call/table1.json
  $ busbar market clear orders.csv --mechanism call --params params.json --json`;

const COMPARE_HELP = `
The rows "static" and "dynamic" show energy sharing by coefficients instead of a market. The
coefficients come from the field "sharing" of the file.

Examples:
  $ busbar market compare examples/two-round/table1.json
  $ busbar market compare examples/two-round/table1.json --html compare.html
  $ busbar market compare orders.csv --params params.json --json`;

const SETTLE_HELP = `
Examples:
  $ busbar market settle examples/call/table3.json --round paper
  $ busbar market settle examples/call/table4.json --json
  $ busbar market settle examples/dpoa/tableA1A2.json --json`;

interface ClearOptions {
  readonly mechanism?: string | undefined;
  readonly params?: string | undefined;
  readonly json?: boolean;
}

export function register(program: Command): void {
  const market = program.command('market');
  registerPrices(market);
  market
    .command('clear')
    .description('clear the orders in a file')
    .argument('<file>', 'JSON document, or CSV or XLSX file of orders')
    .option('--mechanism <name>', 'market mechanism, for a table of orders')
    .option('--params <file>', 'JSON file with market parameters, for a table of orders')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', CLEAR_HELP)
    .action(clear);
  market
    .command('compare')
    .description('clear the orders in a file with every mechanism, and compare the results')
    .argument('<file>', 'JSON document, or CSV or XLSX file of orders')
    .option('--params <file>', 'JSON file with market parameters, for a table of orders')
    .option('--html <file>', 'write the table with plots to this HTML file')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', COMPARE_HELP)
    .action(compare);
  market
    .command('settle')
    .description('settle one delivery period, or a list of periods, from a file')
    .argument('<file>', 'JSON document, or a list of documents')
    .addOption(
      new Option('--round <how>', 'rounding: exact, or as in the research papers').choices([
        'paper',
      ]),
    )
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', SETTLE_HELP)
    .action(settle);
  registerTerms(market);
}

function clear(file: string, options: ClearOptions): void {
  const report = withDocument(file, options, clearDocument);
  if (options.json === true) printJson(report);
  else printClearing(report);
}

const isTable = (file: string): boolean => /^\.(csv|tsv|xlsx)$/i.test(extname(file));

interface CompareOptions {
  readonly params?: string;
  readonly html?: string;
  readonly json?: boolean;
}

function compare(file: string, { params, html, json }: CompareOptions): void {
  const isCsv = isTable(file);
  if (!isCsv && params !== undefined)
    throw new ProtocolError('USAGE', '--params can only be used with a CSV file of orders');
  const report = isCsv
    ? withDocument(file, { mechanism: 'call', params }, compareDocument)
    : compareDocument(readJson(file));
  if (html !== undefined) writeText(html, compareReport(report, file));
  if (json === true) printJson(report);
  else printComparison(report);
}

interface SettleOptions {
  readonly round?: 'paper';
  readonly json?: boolean;
}

function settle(file: string, { round, json }: SettleOptions): void {
  const report = settleDocument(readJson(file), round ?? 'exact');
  if (json === true) printJson(report);
  else for (const period of [report].flat()) printSettlement(period);
}

const readJson = (file: string): unknown =>
  parseJson(decodeText(readBytes(file, MAX_MARKET_FILE_BYTES), file).text, file);

/** Takes the JSON document of a file, or the one that a CSV of orders and its options amount to. */
function withDocument<T>(
  file: string,
  { mechanism, params }: ClearOptions,
  take: (document: unknown) => T,
): T {
  const isCsv = isTable(file) || mechanism !== undefined;
  if (!isCsv && params === undefined) return take(readJson(file));
  if (mechanism === undefined)
    throw new ProtocolError('USAGE', 'a CSV file of orders needs --mechanism and --params');
  const { orders, lines, note } = readOrders(file);
  if (note !== undefined) printDiagnostic(`${file}: ${formatEnglish(note)}`);
  const given = params === undefined ? {} : readJson(params);
  return atLines({ file, lines }, () => take({ mechanism, params: given, orders }));
}

// `busbar data check PATH`: says what is understood of a community's own data, before anything is
// run with it.
import type { Command } from 'commander';
import { parseDecimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { pointed } from '../../../operator/src/arguments.js';
import { type Bills, compareBills, WAYS } from '../../../lab/src/data/bills.js';
import { readData } from '../../../formats/src/intervals/folder.js';
import type { DataOptions } from '../../../formats/src/portal/options.js';
import {
  type Understood,
  understoodLines,
  understoodOf,
} from '../../../formats/src/portal/understood.js';
import { priceDecimalsFor } from '../../../operator/src/genesis/prices.js';
import { kWhMinimal, moneyWords } from '../../../lab/src/demo/show.js';
import { printJson, printLine, printTable } from '../../../platform/src/print.js';
import { addDataOptions } from '../options/data.js';
import { describeFile, printFiles } from './dataFiles.js';
import { addShareCommand } from './dataShare.js';
import { formatCount } from '../../../core/src/plural.js';

const HELP = `
Makes the same proposal as the console and "busbar import". "busbar demo --data" asks nothing,
so give it the options that answer the questions; see docs/research/data.md.

Examples:
  $ busbar data check profiles.csv
  $ busbar data check export.csv --timezone Europe/Vienna --json
  $ busbar data check homes/ --columns load=Verbrauch,pv=Ertrag --unit Wh`;

const BILLS_HELP = `
The command compares these ways of billing over all complete days, in periods of 15 minutes:
  metered           a metered market with default parameters (docs/markets/metered.md)
  static, dynamic   energy sharing by coefficients (docs/markets/README.md)

Examples:
  $ busbar data bills profiles.csv
  $ busbar data bills homes/ --retail 0.34 --feed-in 0.07 --json`;

interface Options extends DataOptions {
  readonly season?: string;
  readonly json?: boolean;
}

export function register(program: Command): void {
  const data = program.command('data');
  const check = data
    .command('check')
    .description('show how a file of meter data, or all files in a directory, will be read')
    .argument('<path>', 'a file of meter data, or a directory or ZIP file of them')
    .option('--season <name>', 'read only files with this text in their name');
  addDataOptions(check)
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(run);
  const bills = data
    .command('bills')
    .description(
      'compare what the households in a file would have paid with and without local trading',
    )
    .argument('<path>', 'a file of meter data, or a directory or ZIP file of them')
    .option('--season <name>', 'read only files with this text in their name')
    .option('--retail <price>', 'price per kWh that the grid charges', '0.30')
    .option('--feed-in <price>', 'price per kWh that the grid pays', '0.08');
  addDataOptions(bills)
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', BILLS_HELP)
    .action(runBills);
  addShareCommand(data);
}

interface BillsOptions extends Options {
  readonly retail: string;
  readonly feedIn: string;
}

function runBills(path: string, options: BillsOptions): void {
  const { season, json, retail, feedIn, ...rest } = options;
  const decimals = priceDecimalsFor({ '--retail': pointed(retail), '--feed-in': pointed(feedIn) });
  const price = (text: string, field: string): bigint =>
    parseDecimal(pointed(text), { field, decimals, unit: 'currency per kWh' });
  const tariffs = { retail: price(retail, 'retail'), feedIn: price(feedIn, 'feed-in') };
  if (tariffs.feedIn > tariffs.retail)
    throw new ProtocolError('PARAM_RANGE', 'feed-in: must not exceed retail');
  const found = compareBills(readData(path, season, rest), tariffs, rest.fill);
  const words = moneyWords(decimals);
  const moneyOf = (bills: Bills): Record<string, string> =>
    Object.fromEntries(WAYS.map((way) => [way, words.moneyMinimal(bills[way])]));
  const { days, leftOut, homes, all, sharedWh } = found;
  if (json === true) {
    const named = homes.map((home) => ({ name: home.name, ...moneyOf(home) }));
    const shared = kWhMinimal(sharedWh);
    printJson({
      days,
      leftOut,
      price: words.price(found.price),
      shared,
      homes: named,
      all: moneyOf(all),
    });
    return;
  }
  const column = (title: string, way: (typeof WAYS)[number]) => ({
    ...{ title, right: true, of: (bills: Bills) => words.currency(bills[way]) },
  });
  printTable(
    `Bills for ${formatCount(days, 'day')}; ` +
      `${formatCount(leftOut, 'day')} with gaps in the data ` +
      `${leftOut === 1 ? 'was' : 'were'} left out`,
    [...homes, { name: 'all', ...all }],
    [
      { title: 'home', of: (home) => home.name },
      column('grid only', 'gridOnly'),
      column('static', 'static'),
      column('dynamic', 'dynamic'),
      column('metered', 'metered'),
    ],
  );
  const at = words.price(found.price);
  printLine(`Neighbours share ${kWhMinimal(sharedWh)} kWh; the metered market's price is ${at}`);
}

function run(path: string, { season, json, ...options }: Options): void {
  // The options with which an import reads a file.
  const data = readData(path, season, { ...options, guesses: true, allowsPlants: true });
  const files = [...data.files, ...data.guessed];
  const understood = understoodOf(data);
  if (json === true) return printJson({ ...understood, files: files.map(describeFile) });
  print(understood);
  printFiles(files);
}

function print(understood: Understood): void {
  for (const line of understoodLines(understood)) printLine(line);
  const { homes, gaps } = understood;
  printTable('Homes', homes, [
    { title: 'home', of: (home) => home.name },
    { title: 'periods', of: (home) => String(home.periods), right: true },
    { title: 'load kWh', of: (home) => home.loadKwh, right: true },
    { title: 'PV kWh', of: (home) => home.pvKwh, right: true },
  ]);
  printTable('Gaps', gaps, [
    { title: 'home', of: (gap) => gap.home },
    { title: 'from', of: (gap) => gap.from },
    { title: 'to', of: (gap) => gap.to },
    { title: 'periods', of: (gap) => String(gap.periods), right: true },
  ]);
}

// `busbar export`: writes a community's history as Parquet files.
import { type Command, Option } from 'commander';
import { addressOf, connectTo, type NodeOptions } from '../../../operator/src/connection/client.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import { withNode } from '../options/node.js';
import { formatCount } from '../../../core/src/plural.js';
import { createProgressPrinter } from '../printing/progress.js';

interface ExportFlags extends NodeOptions {
  readonly parquet: string;
  readonly zone?: string;
  readonly fromHeight?: string;
  readonly json?: boolean;
}
const HELP = `
The files are partitioned by month. Run the command again to add what is new.

Example:
  $ busbar export --parquet history --dir ./net`;

export function register(program: Command): void {
  const folder = new Option('--parquet [folder]', 'write Parquet files into this folder');
  withNode(program.command('export'))
    .addOption(folder.preset('history').makeOptionMandatory())
    .option('--zone <zone>', "time zone of the months; default: this machine's zone")
    .option('--from-height <height>', 'first block, for a node without the whole history')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(runExport);
}

async function runExport(flags: ExportFlags): Promise<void> {
  const { exportParquet } = await import('../../../operator/src/export/exportParquet.js');
  const report = createProgressPrinter();
  const result = await exportParquet(connectTo(addressOf(flags)), {
    dir: flags.parquet,
    zone: flags.zone,
    fromHeight: flags.fromHeight,
    onProgress({ height, tip, rows }) {
      if (height < tip) report(`block ${height} of ${tip}, ${formatCount(rows, 'row')}`);
    },
  });
  if (flags.json === true) return printJson(result);
  const { dir, height, rows, zone, currency, moneyDecimals, notes } = result;
  printLine(`exported   up to block ${height} into ${dir}, by months in ${zone}`);
  printLine(
    `added      ${formatCount(rows.trades, 'trade')}, ` +
      `${formatCount(rows.readings, 'reading')}, ${formatCount(rows.bills, 'bill')}`,
  );
  printLine(`units      energy in Wh, money in 10^-${moneyDecimals} ${currency}`);
  for (const note of notes) printLine(`note       ${note}`);
}

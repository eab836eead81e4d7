// `busbar sharing`: the operator's books of a `sharing` market, from set-up to the members' bills.
import { type Command, Option } from 'commander';
import { LANGUAGES } from '../../../messages/generated/languages.js';
import * as run from '../sharing/commands.js';
import { runIndex } from '../sharing/indexCommand.js';
import { withNode } from '../options/node.js';
import { withRegister } from '../options/register.js';
import { withKey } from '../options/signing.js';

const CLOSE_HELP = `
A closed run never changes; facts changed later become corrections in the
next run. After an interruption, repeat the command. After a restore, --from
with the day after the chain's last run also marks the missing runs as closed.

Examples:
  $ busbar sharing close --month 2026-04 --dry-run --dir ./net
  $ busbar sharing close --month 2026-04 --dir ./net`;

const ADOPT_HELP = `
First enter the members and import the files with which those runs were closed:
only then can their days be corrected later. The next close bills the days of
unsent runs as corrections. Until that close, the command can be repeated.`;

const ABANDON_HELP = `
Days that are published stay on the chain, and the next close bills them as
corrections. If none is published, the days are open again.`;

const INIT_HELP = `
Only the settings that you name change; the zone is fixed by the first import.
A hand-built or dev chain needs this command before its first import, and
"busbar sharing tariff" before its first close.`;

const BILLS_HELP = `
Each PDF and page embeds its member's values, so give it to nobody else.
run-N.csv lists the documents; a positive total is paid by the member.`;

const INDEX_HELP = `
The command asks before it publishes. With --yes, --json or no terminal,
a doubt stops it.`;

const WHO = 'member number, name, mail address or metering point';
const formatExample = (line: string): string =>
  `\nExample:\n  $ busbar sharing ${line} --dir ./net`;
const withReading = (command: Command): Command =>
  withNode(command).option('--json', 'one JSON document on stdout');
const withSigning = (command: Command): Command => withKey(withReading(command));

function addIndexOptions(command: Command): void {
  const dates = new Option('--dates <order>', 'order of day and month in 01/02/2026');
  command
    .argument('<name>', 'name of the series in the tariffs')
    .argument('<file>', 'CSV, XLSX, aWATTar JSON or ENTSO-E XML')
    .option('--sheet <name>', 'the sheet, where several have prices')
    .option('--column <column>', 'the price column: its number, or a part of its title')
    .option('--area <area>', 'the bidding zone, where the rows are of several')
    .option('--unit <unit>', "the file's unit, such as EUR/MWh or ct/kWh")
    .option('--timezone <zone>', 'zone of times without an offset, such as UTC')
    .addOption(dates.choices(['dmy', 'mdy']))
    .addOption(
      new Option('--stamps <mark>', 'what the time of a row marks').choices(['start', 'end']),
    )
    .option('--rate <rate>', "what 1 of the file's currency is worth in the community's")
    .option('--correct', 'replace published prices of days that are not closed')
    .option('--allow-unusual-prices', 'publish although the preview has doubts')
    .option('--dry-run', 'only show the preview')
    .option('--yes', 'do not ask before publishing')
    .addHelpText('after', INDEX_HELP)
    .action(runIndex);
}

export function register(program: Command): void {
  const sharing = program.command('sharing').addHelpText('after', formatExample('status'));
  const add = (name: string, description: string, example: string): Command =>
    sharing.command(name).description(description).addHelpText('after', formatExample(example));
  withReading(add('init', 'set up or change the community', 'init --zone Europe/Vienna'))
    .option('--zone <zone>', "time zone of the community's days; needed the first time")
    .option('--key <key>', 'as-delivered (default), dynamic, static or priority')
    .option('--key-from <day>', 'first day of that key, even if closed; default: the open days')
    .option('--fallback-key <key>', 'until files carry shares: dynamic (default), another, or none')
    .option('--market <id>', 'the sharing market, if the chain has several')
    .option('--name <text>', "name on invoices; default: the chain's name")
    .option('--address <text>', 'postal address on invoices')
    .option('--vat-id <text>', 'VAT number on invoices')
    .option('--iban <text>', 'bank account on invoices')
    .addHelpText('after', INIT_HELP)
    .action(run.runInit);
  withSigning(add('tariff', 'publish a version of the tariffs', 'tariff tariff.toml'))
    .argument('<file>', 'TOML file with the first day, the groups and their prices')
    .action(run.runTariff);
  addIndexOptions(
    withSigning(
      add('index', 'publish prices of a series that tariffs use', 'index spot prices.csv'),
    ),
  );
  withRegister(add('supplier', "enter a member's own supplier's prices", 'supplier M1 own.toml'))
    .argument('<member>', WHO)
    .argument('<file>', 'TOML file with the prices buy and sell, as in a tariff but with VAT')
    .action(run.runSupplier);
  withRegister(add('status', 'show open days, gaps and pending corrections', 'status')).action(
    run.runStatus,
  );
  withRegister(add('preview', 'show what a member may see of the open days', 'preview M1'))
    .argument('<member>', WHO)
    .action(run.runPreview);
  withSigning(sharing.command('close'))
    .description('close a billing run: freeze it and publish its commitments')
    .option('--month <month>', 'close this month, written as 2026-04')
    .option('--to <day>', 'close all open days up to this one')
    .option('--from <day>', 'first day of the first run; default: the first with values')
    .option('--date <day>', 'date of the invoices; default: today')
    .option('--allow-gaps', 'count missing values as 0')
    .option('--allow-provisional', 'bill provisional, live and unvalidated values')
    .option('--allow-differences', "bill shares that differ from the DSO's")
    .option('--allow-no-address', 'bill members who have no address')
    .option('--allow-unusual-prices', 'bill prices that look like a typing error')
    .option('--allow-exposure', "before rules version 10: publish sums that show a member's values")
    .option('--dry-run', 'show invoices and findings; store and send nothing')
    .option('--preview-hash <hash>', 'close only if the result is that of this dry run')
    .addHelpText('after', CLOSE_HELP)
    .action(run.runClose);
  withReading(add('adopt', 'after a restore, mark runs as closed that only the chain has', 'adopt'))
    .option('--unsent <run>', 'first run whose invoices members never got, or none')
    .option('--replace', "delete the register's runs that the chain has with another last day")
    .addHelpText('after', ADOPT_HELP)
    .action(run.runAdopt);
  withSigning(add('abandon', 'give up a close that cannot be finished', 'abandon'))
    .addHelpText('after', ABANDON_HELP)
    .action(run.runAbandon);
  withReading(add('bills', 'write verifiable bills and a bookkeeping table', 'bills --out bills'))
    .requiredOption('--out <dir>', 'directory for the files')
    .option('--run <n>', 'number of the run; default: the last closed one')
    .option('--language <language>', `${LANGUAGES.join(', ')}; default: this machine's language`)
    .addHelpText('after', BILLS_HELP)
    .action(run.runBills);
}

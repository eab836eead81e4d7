// `busbar members`: the member register, which is off the chain.
import type { Command } from 'commander';
import { wholeOption } from '../../../operator/src/arguments.js';
import { oneOf } from '../../../formats/src/portal/options.js';
import * as run from '../register/memberCommands.js';
import { withRegister } from '../options/register.js';

const IMPORT_HELP = `
Columns are found by their titles. Each metering point has a row; rows with one
member number, or one name, are one member. A list with warnings is only
previewed until you add --yes. Importing twice changes nothing. Every filled
cell that is not imported is reported. With --json, these are under "omitted".

For --column, a repeated title is called "Street (2)" and a missing one
"column 7"; it implies --remember. Doubts also need --yes: a malformed point
number, a producer's fraction, or one person with two member numbers.

Examples:
  $ busbar members import members.csv --dir ./net
  $ busbar members import club.xlsx --column Kunde=name --yes --dir ./net`;

const EDIT_HELP = `
Fields of a member: number, name, address, mail, iban, mandate, mandateDate,
vat, vatId, creditVat, group, account, language. Fields of a point: point,
direction, from, to, factor, fraction, rank. An empty value clears a field.
With since=DAY, a new group, vat, creditVat, factor, fraction or rank holds from
that day, and the next close corrects the closed days from then on.

Examples:
  $ busbar members edit M1 group=reduced since=2026-07-01 --dir ./net
  $ busbar members edit M1 point=AT001 to=2026-06-30 --dir ./net
  $ busbar members edit new name=Bakery point=AT002 direction=both --dir ./net`;

const WHO = 'member number, name, mail address, account or metering point';
const formatExample = (line: string): string =>
  `\nExample:\n  $ busbar members ${line} --dir ./net`;

export function register(program: Command): void {
  const members = program.command('members').addHelpText('after', formatExample('list'));
  const add = (name: string, description: string, help: string): Command =>
    withRegister(members.command(name)).description(description).addHelpText('after', help);
  add('import', 'add and update members from a spreadsheet', IMPORT_HELP)
    .argument('<file>', 'CSV or XLSX file')
    .option(
      '--column <title=field>',
      'read a column as this field, or with TITLE= leave it out; may be repeated',
      (pair: string, earlier: readonly string[] = []) => [...earlier, pair],
    )
    .option('--remember', 'read later lists with these titles in the same way')
    .option('--dates <order>', 'order in 6/12/2026: dmy or mdy', oneOf('--dates', ['dmy', 'mdy']))
    .option('--dry-run', 'only show the preview')
    .option('--yes', 'import despite warnings')
    .action(run.runMemberImport);
  add('list', 'list the members', formatExample('list')).action(run.runMemberList);
  add('show', 'show a member and their metering points', formatExample('show M1'))
    .argument('<member>', WHO)
    .action(run.runMemberShow);
  add('edit', 'change or add a member or a metering point', EDIT_HELP)
    .argument('<member>', `${WHO}; "new" adds a member`)
    .argument('<changes...>', 'FIELD=VALUE')
    .option('--remove-point', 'remove the point, which was entered by mistake')
    .action(run.runMemberEdit);
  add('export', "write all of a member's data as JSON", formatExample('export M1 --out M1.json'))
    .argument('<member>', WHO)
    .option('--out <file>', 'a new file; default: stdout')
    .action(run.runMemberExport);
  add('erase', 'erase a member for good, and list what remains', formatExample('erase M1 --yes'))
    .argument('<member>', WHO)
    .option('--yes', 'erase; without it the command only shows what would happen')
    .option('--force', 'erase despite what is unbilled, unpaid or prepaid, or a recent debit')
    .option('--delete-set-aside', "also delete the community's folders that were set aside")
    .action(run.runMemberErase);
  add('retention', 'show or set how long data are kept', formatExample('retention'))
    .option(
      '--value-months <n>',
      'months for which interval values and source files are kept',
      wholeOption('--value-months', { min: 3, max: 600 }),
    )
    .option(
      '--invoice-years <n>',
      'years for which invoices are kept',
      wholeOption('--invoice-years', { min: 1, max: 50 }),
    )
    .option('--yes', 'agree to a shorter period; without it the command names what would go')
    .action(run.runRetention);
}

// `busbar import`: interval data from the DSO's files into the member register.
import { type Command, Option } from 'commander';
import { oneOf } from '../../../formats/src/portal/options.js';
import { wholeOption } from '../../../operator/src/arguments.js';
import { runImport } from '../register/importCommand.js';
import { addDataOptions } from '../options/data.js';
import { withRegister } from '../options/register.js';

const HELP = `
Says which values are new, replaced and missing. Each file is imported whole or
not at all, and importing it again changes nothing. Local times are read in the
community's time zone unless you give --timezone.

A file that raises a question is not stored until you answer. A terminal asks;
otherwise the command prints the options that would settle the question. It then
exits with status 1, as after an unreadable file. With --json, the file is under
"refused" (CHECK_FAILED, or FILE_FORMAT for long values) and under "questioned".
Columns that --columns does not name are still asked about. So are overlapping
files given to one --point, and with --keep-unknown a malformed point number.
A table with unknown titles is refused if you answer for its whole folder.

To correct how a file was read, name it again with other options or --review.
Without options, it keeps its mapping and point, and loses --unit, --columns and
the like. On a folder, --point, --sheet and --profile apply only to new files.
The command needs no running node.

Examples:
  $ busbar import april.xlsx --dir ./net
  $ busbar import inbox --watch --dir ./net
  $ busbar import house.csv --point P1 --yes --save-profile portal --dir ./net
  $ busbar import --withdraw 7,8 --yes --dir ./net`;

const parseNumbers = (text: string): number[] =>
  text.split(',').map(wholeOption('--withdraw', { min: 1, max: Number.MAX_SAFE_INTEGER }));

export function register(program: Command): void {
  const help = 'read a table by this profile: a saved or shipped one, or a TOML file';
  addDataOptions(withRegister(program.command('import')), new Option('--profile <name>', help))
    .argument('[paths...]', 'files, ZIP files or folders')
    .option('--keep-unknown', 'also keep values of points and days that no member holds')
    .option('--yes', 'accept the proposed mapping and implausible values; confirm --withdraw')
    .option(
      '--future <what>',
      'omit or keep values after today',
      oneOf('--future', ['omit', 'keep']),
    )
    .option('--spread', "spread values longer than the community's interval, from now on")
    .option('--no-spread', 'ask again before spreading values of this format')
    .option('--review', 'in a terminal: show each table before it is stored')
    .option('--save-profile <name>', 'save the mapping of the first table as a profile')
    .option('--watch', 'keep importing the files that arrive in a folder')
    .option(
      '--every <seconds>',
      'with --watch: how long a file must be unchanged before it is read',
      wholeOption('--every', { min: 1, max: 86_400 }),
      30,
    )
    .option(
      '--list [count]',
      'list the newest imports (default: 50)',
      wholeOption('--list', { min: 1, max: 1_000_000 }),
    )
    .option('--withdraw <numbers>', 'take back these imports of the list', parseNumbers)
    .option('--list-profiles', 'list the saved profiles')
    .option('--show-profile <name>', 'print a saved profile as TOML')
    .option('--delete-profile <name>', 'delete a saved profile')
    .addHelpText('after', HELP)
    .action(runImport);
}

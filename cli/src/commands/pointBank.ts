// `busbar points topups`, `payouts`: what homes pay in at a bank, and want to have paid out, for
// all of them at once. Options and help are here; the work is done in ../bank.
import { type Command, Option } from 'commander';
import { DECIMAL_MARKS } from '../../../operator/src/bank/amount.js';
import { DATE_ORDERS } from '../../../operator/src/bank/date.js';
import { redeemPayouts } from '../../../operator/src/bank/payouts.js';
import { issueTopups } from '../../../operator/src/bank/topups.js';
import { withSubmit } from '../options/signing.js';
import { wholeOption } from '../../../operator/src/arguments.js';

const TOPUPS_HELP = `
FILE is the statement of the community's bank account, as the bank exports it to CSV. Payments are
matched by the reference that "busbar home topup" shows. Only rows that are incoming, booked and in
the chain's currency are issued, each once, in however many statements it is; export whole days.
If a row with a reference is unclear, the others are issued and the command ends with status 1.

Examples:
  $ busbar points topups statement.csv --key centre.json --dir ./net
  $ busbar points topups statement.csv --date-order dmy --only Status=Done --dry-run`;

const PAYOUTS_HELP = `
Homes ask with "busbar home payout": their points are yours to redeem then. Pay what the command
lists; nothing is listed twice. With --out it is also written to a new CSV file for your bank. With
--statement the list has the IBAN from which each home paid in, and the name of its holder.

Example:
  $ busbar points payouts --statement statement.csv --out payouts.csv \\
      --key centre.json --dir ./net`;

const withColumns = (command: Command): Command =>
  command
    .option('--amount-column <name>', 'column with the amount, where it is not found')
    .option('--date-column <name>', 'column with the date, where it is not found')
    .option(
      '--only <column=value>',
      'take only rows with this value, which means incoming or booked; may be repeated',
      (value: string, earlier: readonly string[] = []) => [...earlier, value],
    );

export function registerBank(points: Command): void {
  withColumns(withSubmit(points.command('topups')))
    .description('issue points for all payments in a bank statement (centre only)')
    .argument('<file>', 'bank statement, CSV')
    .addOption(
      new Option('--date-order <order>', 'how to read a date such as 05/06/2026').choices(
        DATE_ORDERS,
      ),
    )
    .addOption(
      new Option('--decimal-mark <mark>', 'how to read an amount such as 1.000').choices(
        DECIMAL_MARKS,
      ),
    )
    .option('--currency <code>', 'currency of the bank account, if the chain uses another name')
    .option('--dry-run', 'only show what would be issued')
    .addHelpText('after', TOPUPS_HELP)
    .action(issueTopups);
  withColumns(withSubmit(points.command('payouts')))
    .description('redeem and list all points that homes want paid out (centre only)')
    .option('--out <file>', 'new CSV file for the list')
    .option('--statement <file>', 'bank statement in which homes paid in, CSV')
    .option('--iban-column <name>', "column with the payer's IBAN, where it is not found")
    .option('--name-column <name>', "column with the payer's name, where it is not found")
    .option('--own-iban <iban>', "the community's IBAN, where the statement does not show it")
    .option(
      '--days <n>',
      'how far back requests are looked for',
      wholeOption('--days', { min: 1, max: 3650 }),
      366,
    )
    .option('--dry-run', 'only show what would be redeemed')
    .addHelpText('after', PAYOUTS_HELP)
    .action(redeemPayouts);
}

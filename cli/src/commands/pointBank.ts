// `busbar points topups`, `payouts`: what homes pay in at a bank, and want to have paid out, for
// all of them at once. Options and help are here; the work is done in ../billing.
import { type Command, Option } from 'commander';
import { DECIMAL_MARKS } from '../../../formats/src/table/number.js';
import { DATE_ORDERS } from '../../../formats/src/table/date.js';
import { REQUEST_DAYS } from '../../../community/src/bank/payoutRequests.js';
import { redeemPayouts } from '../billing/payouts.js';
import { parseMapping, parseOwnIban } from '../billing/statement.js';
import { runTopups } from '../billing/topups.js';
import { withSubmit } from '../options/signing.js';
import { wholeOption } from '../../../operator/src/arguments.js';

const TOPUPS_HELP = `
FILE is a statement of the community's bank account; export whole days. The command imports it as
the console's Bank view does, and issues points for each payment with the reference that
"busbar home topup" shows. A payment is issued once, however many statements have it. Without a
member register nothing is stored, so two equal payments of one day must be in one file.

A table without a known layout needs --yes or --mapping, and a register then remembers it. --dry-run
shows how its columns are read.

The command issues what it can, and exits with status 1 if a row is not understood or is in another
currency, or if a payment with a reference has to wait. It names payments without a reference on
stderr. With --json, the rows are under "payments" and "skipped".

Examples:
  $ busbar points topups statement.xml --key centre.json --dir ./net
  $ busbar points topups statement.csv --date-order dmy --dry-run
  $ busbar points topups statement.csv --mapping '{"booked":["Done"]}'`;

const PAYOUTS_HELP = `
A household requests a payout with "busbar home payout", which transfers its points to the centre.
This command redeems those points and lists the bank transfers that you must make; no payout is
listed twice. With --out, the list is also written to a new CSV file for your bank. With
--statement, it includes the IBAN from which each household paid in, and the account holder's name.

Confirm each name, because banks check it against the IBAN; without a payer's name, the list has the
one on the invitation. The IBAN is empty if the statement shows none, several or your own, or if a
table's titles do not say that it is the payer's; then name its column with --iban-column.

Quote the reference (PAYOUT...) in the transfer, so that it is never taken for a top-up. Payouts
that the console has handled are left out. If you lose a list, --dry-run shows all requests.

Example:
  $ busbar points payouts --statement statement.csv --out payouts.csv \\
      --key centre.json --dir ./net`;

const withReading = (command: Command): Command =>
  command
    .option('--yes', 'accept the proposed reading of a table with an unknown layout')
    .option('--mapping <json>', 'how to read a table; what it leaves out is proposed', parseMapping)
    .option('--amount-column <name>', 'name of the amount column, if it is not detected')
    .option('--date-column <name>', 'name of the date column, if it is not detected')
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
    .option('--own-iban <iban>', "the community's IBAN, if the register lacks it", parseOwnIban);

export function registerBank(points: Command): void {
  withReading(withSubmit(points.command('topups')))
    .description('issue points for all payments in a bank statement (centre only)')
    .argument('<file>', 'bank statement: camt.053, camt.054, a ZIP of them, CSV or XLSX')
    .option('--allow-similar', 'also issue a payment that equals one issued for a day nearby')
    .option('--dry-run', 'only show what would be issued')
    .addHelpText('after', TOPUPS_HELP)
    .action(runTopups);
  withReading(withSubmit(points.command('payouts')))
    .description('redeem and list all payouts that households have requested (centre only)')
    .option('--out <file>', 'new CSV file for the list')
    .option('--statement <file>', "bank statement with the households' incoming payments")
    .option(
      '--iban-column <name>',
      "name of the column with the payer's IBAN, if it is not detected",
    )
    .option(
      '--name-column <name>',
      "name of the column with the payer's name, if it is not detected",
    )
    .option(
      '--days <n>',
      'number of past days to search for requests',
      wholeOption('--days', { min: 1, max: 3650 }),
      REQUEST_DAYS,
    )
    .option('--dry-run', 'only show what would be redeemed')
    .addHelpText('after', PAYOUTS_HELP)
    .action(redeemPayouts);
}

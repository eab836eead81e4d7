// `busbar points topups`, `payouts`: what homes pay in at a bank, and want to have paid out, for
// all of them at once. Options and help are here; the work is done in ../bank.
import { type Command, Option } from 'commander';
import { DECIMAL_MARKS } from '../../../formats/src/table/number.js';
import { DATE_ORDERS } from '../../../formats/src/table/date.js';
import { REQUEST_DAYS } from '../../../community/src/bank/payoutRequests.js';
import { redeemPayouts } from '../billing/payouts.js';
import { runTopups } from '../billing/topups.js';
import { withSubmit } from '../options/signing.js';
import { wholeOption } from '../../../operator/src/arguments.js';

const TOPUPS_HELP = `
FILE is a statement of the community's bank account, as exported by the bank (camt or CSV); export
whole days. Payments are matched by the reference that "busbar home topup" shows. Points are issued
only for rows that are incoming, booked and in the chain's currency, and only once for each payment,
even if it appears in several statements. If a row with a reference is ambiguous, the command
processes the other rows and exits with status 1.

The command uses none of the console's mappings. It skips a row that is dated in the future or has
a word for a pending, reversed or outgoing payment, and names the reason. Issue a payment without a
reference or in another currency with "busbar points issue"; pay a returned payout again.

It recognises what the console has issued, and needs all blocks since the oldest payment. In a new
community, it holds a payment as "similar" and exits with status 1 if an equal one was issued for a
day up to five days away. It keeps no bank ids, so two equal payments of one day must be in one file
or ZIP file. With --json, the rows are under "payments" and "skipped".

Examples:
  $ busbar points topups statement.csv --key centre.json --dir ./net
  $ busbar points topups statement.csv --date-order dmy --only Status=Done --dry-run`;

const PAYOUTS_HELP = `
A household requests a payout with "busbar home payout", which transfers its points to the centre.
This command redeems those points and lists the bank transfers that you must make; no payout is
listed twice. With --out, the list is also written to a new CSV file for your bank. With
--statement, it includes the IBAN from which each household paid in, and the account holder's name.

Confirm each name, because banks check it against the IBAN; without a payer's name, the list has the
one on the invitation. The IBAN is empty if the statement shows none, several or possibly your own.
Quote the reference (PAYOUT...) in the transfer, so that it is never taken for a top-up. Payouts
that the console has handled are left out. If you lose a list, --dry-run shows all requests.

Example:
  $ busbar points payouts --statement statement.csv --out payouts.csv \\
      --key centre.json --dir ./net`;

const withColumns = (command: Command): Command =>
  command
    .option('--amount-column <name>', 'name of the amount column, if it is not detected')
    .option('--date-column <name>', 'name of the date column, if it is not detected')
    .option(
      '--only <column=value>',
      'use only rows with this value, which marks them as incoming or booked; can be repeated',
      (value: string, earlier: readonly string[] = []) => [...earlier, value],
    );

export function registerBank(points: Command): void {
  withColumns(withSubmit(points.command('topups')))
    .description('issue points for all payments in a bank statement (centre only)')
    .argument('<file>', 'bank statement: camt.053, camt.054, a ZIP of them, CSV or XLSX')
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
    .option('--allow-similar', 'also issue a payment that equals one issued for a day nearby')
    .option('--dry-run', 'only show what would be issued')
    .addHelpText('after', TOPUPS_HELP)
    .action(runTopups);
  withColumns(withSubmit(points.command('payouts')))
    .description('redeem and list all payouts that households have requested (centre only)')
    .option('--out <file>', 'new CSV file for the list')
    .option(
      '--statement <file>',
      "bank statement with the households' incoming payments (CSV or XLSX)",
    )
    .option(
      '--iban-column <name>',
      "name of the column with the payer's IBAN, if it is not detected",
    )
    .option(
      '--name-column <name>',
      "name of the column with the payer's name, if it is not detected",
    )
    .option('--own-iban <iban>', "the community's IBAN, if the statement does not show it")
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

// `busbar balance`: the money of one account, or of every household.
import type { Command } from 'commander';
import { accountsOf, nameOfHome } from '../../../operator/src/connection/allPages.js';
import {
  formatMoney,
  homeOf,
  moneyOf,
  openClient,
  scaleOf,
} from '../../../operator/src/connection/client.js';
import { addGivenName, findGivenName } from '../../../operator/src/givenNames.js';
import type { PageOptions } from '../../../operator/src/participant/accountPage.js';
import { printFound, printJson, printLine } from '../../../platform/src/print.js';
import { findInvoicedMarket } from '../../../home/src/money/invoiced.js';
import { openNamedAccount } from '../accounts/resolve.js';
import { withAccount } from '../options/account.js';
import { printBalance } from './account.js';

const HELP = `
Without an account, it shows your own on a household's computer, and every household's on the
community's. "busbar account show" adds the meter and the market, and "busbar account journal" lists
what changed the balance. In JSON, amounts are integers in units of 10^-moneyDecimals.

Examples:
  $ busbar balance
  $ busbar balance "House A"`;

const INVOICED = 'This community invoices its members afterwards, so accounts need no money.';

export function register(program: Command): void {
  withAccount(program.command('balance')).addHelpText('after', HELP).action(showBalance);
}

async function listBalances(options: PageOptions): Promise<void> {
  const client = openClient(options);
  const parameters = await client.call('chain_parameters', {});
  const accounts = (await accountsOf(client)).filter(({ role }) => role === 'prosumer');
  if (options.json === true) return printJson({ accounts, ...moneyOf(parameters) });
  const rows = accounts
    .map((one) => ({ ...one, name: findGivenName(one.account) ?? nameOfHome(one) }))
    .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  printFound('Balances', rows, [
    { title: 'name', of: ({ name }) => name },
    ...(['available', 'locked', 'arrears'] as const).map((title) => ({
      title,
      of: (row: (typeof rows)[number]) => formatMoney(row[title], scaleOf(parameters)),
      right: true,
    })),
    { title: 'account', of: ({ account }) => account },
  ]);
  if (findInvoicedMarket(parameters.markets)) printLine(INVOICED);
}

async function showBalance(given: string | undefined, options: PageOptions): Promise<void> {
  if ((given ?? options.key ?? homeOf(options)) === undefined) return listBalances(options);
  const { client, parameters, scale, page } = await openNamedAccount(given, options);
  const found = await client.call('account_get', { account: page.account });
  const { account, available, locked, arrears, at } = found;
  if (options.json === true)
    return printJson({ account, available, locked, arrears, at, ...moneyOf(parameters) });
  printLine(`account    ${addGivenName(account)}`);
  printBalance(found, scale);
  if (findInvoicedMarket(parameters.markets)) printLine(INVOICED);
}

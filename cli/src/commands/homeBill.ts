// `busbar home bill`: what a day came to for a household, in words that it uses.
import type { Command } from 'commander';
import { KEPT_BILL_DAYS } from '../../../client/src/trading/bill.js';
import { divHalfAway, magnitude } from '../../../core/src/amount.js';
import { printFixed, printMinimal } from '../../../core/src/decimal.js';
import { dayBill } from '../../../home/src/dayBill.js';
import { ENERGY_DECIMALS } from '../../../operator/src/connection/client.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import { formatCount } from '../../../core/src/plural.js';

interface BillOptions {
  readonly dir: string;
  readonly day?: string;
  readonly json?: boolean;
}

const HELP = `
The bill covers those periods of the day that are settled. The home program keeps them for 40 days.

Examples:
  $ busbar home bill
  $ busbar home bill --day 2026-12-21`;

export function registerBill(home: Command, withHome: (command: Command) => Command): void {
  withHome(home.command('bill'))
    .description('show the energy that you traded on one day, and what you pay or receive for it')
    .option('--day <day>', 'day, such as 2026-12-22; default: today')
    .addHelpText('after', HELP)
    .action(bill);
}

function bill({ dir, day: given, json }: BillOptions): void {
  const { day, home, soldWh, boughtWh, grid, money, gridOnly, ...quality } = dayBill(dir, given);
  const { currency, chain } = home;
  const unit = 10n ** BigInt(chain.priceDecimals + ENERGY_DECIMALS - 2);
  const inMoney = (value: bigint): string => printFixed(divHalfAway(value, unit), 2);
  const energy = (wh: bigint): string => printMinimal(wh, ENERGY_DECIMALS);
  const traded = (of: NonNullable<typeof grid>) => ({
    sold: energy(of.soldWh),
    bought: energy(of.boughtWh),
  });
  const neighbours = traded({ soldWh, boughtWh });
  const { substituted, corrected, isExpired } = quality;
  const found = {
    ...{ day, currency, neighbours, grid: grid === undefined ? null : traded(grid) },
    ...{ money: inMoney(money), gridOnly: inMoney(gridOnly), saved: inMoney(money - gridOnly) },
    substituted: { periods: substituted.periods, money: inMoney(substituted.money) },
    corrected: { periods: corrected.periods, cameBack: inMoney(corrected.money) },
    ...(isExpired && { expired: true }),
  };
  if (json === true) return printJson(found);
  if (isExpired)
    return printLine(
      `${day}: this day has expired, because the home keeps single periods for ${KEPT_BILL_DAYS} ` +
        `days. For its totals, run: busbar statement --dir ${dir} --month ${day.slice(0, 7)}`,
    );
  if (money === 0n && gridOnly === 0n)
    return printLine(`${day}: no period of this day has been settled`);
  const kWh = ({ sold, bought }: typeof neighbours) => `sold ${sold} kWh, bought ${bought} kWh`;
  const sum = (value: bigint): string =>
    `you ${value < 0n ? 'pay' : 'get'} ${inMoney(magnitude(value))} ${currency}`;
  printLine(`Bill for ${day}`);
  printLine(`neighbours  ${kWh(neighbours)}`);
  if (found.grid !== null) printLine(`grid        ${kWh(found.grid)}`);
  printLine(`together    ${sum(money)}`);
  printLine(`grid alone  ${sum(gridOnly)}`);
  if (substituted.periods > 0)
    printLine(
      `estimated   ${formatCount(substituted.periods, 'period has', 'periods have')} no reading ` +
        `yet; until it arrives, ${sum(substituted.money)} for that time`,
    );
  if (corrected.periods > 0)
    printLine(
      `corrected   ${formatCount(corrected.periods, 'period was', 'periods were')} corrected, so ` +
        `${sum(corrected.money)} more than first billed`,
    );
  if (substituted.periods + corrected.periods > 0)
    printLine(`For the times and reasons, run: busbar meter gaps --dir ${dir}`);
}

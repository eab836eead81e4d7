// `busbar home bill`: what a day came to for a household, in words that it uses.
import type { Command } from 'commander';
import { divHalfAway } from '../../../core/src/amount.js';
import { printFixed, printMinimal } from '../../../core/src/decimal.js';
import { dayBill } from '../../../home/src/dayBill.js';
import { ENERGY_DECIMALS } from '../../../operator/src/connection/client.js';
import { printJson, printLine } from '../../../operator/src/print.js';

interface BillOptions {
  readonly dir: string;
  readonly day?: string;
  readonly json?: boolean;
}

const HELP = `
It counts the periods of the day that are settled. The home keeps them for 40 days.

Examples:
  $ busbar home bill
  $ busbar home bill --day 2026-12-21`;

export function registerBill(home: Command, withHome: (command: Command) => Command): void {
  withHome(home.command('bill'))
    .description('show what you traded on a day, and what it comes to')
    .option('--day <day>', 'as 2026-12-22; default: today')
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
  const { substituted, corrected } = quality;
  const found = {
    ...{ day, currency, neighbours, grid: grid === undefined ? null : traded(grid) },
    ...{ money: inMoney(money), gridOnly: inMoney(gridOnly), saved: inMoney(money - gridOnly) },
    substituted: { periods: substituted.periods, money: inMoney(substituted.money) },
    corrected: { periods: corrected.periods, cameBack: inMoney(corrected.money) },
  };
  if (json === true) return printJson(found);
  if (money === 0n && gridOnly === 0n) return printLine(`${day}: nothing is settled`);
  const kWh = ({ sold, bought }: typeof neighbours) => `sold ${sold} kWh, bought ${bought} kWh`;
  const sum = (text: string): string =>
    text.startsWith('-') ? `you pay ${text.slice(1)} ${currency}` : `you get ${text} ${currency}`;
  printLine(`Bill of ${day}`);
  printLine(`neighbours  ${kWh(neighbours)}`);
  if (found.grid !== null) printLine(`grid        ${kWh(found.grid)}`);
  printLine(`together    ${sum(found.money)}`);
  printLine(`grid alone  ${sum(found.gridOnly)}`);
  if (substituted.periods > 0)
    printLine(
      `estimated   ${substituted.periods} periods without a reading, for which ` +
        `${sum(found.substituted.money)} until it comes`,
    );
  if (corrected.periods > 0)
    printLine(
      `corrected   ${corrected.periods} periods, by which ${sum(found.corrected.cameBack)} more ` +
        'than at first',
    );
  if (substituted.periods + corrected.periods > 0)
    printLine(`When and why: busbar meter gaps --dir ${dir}`);
}

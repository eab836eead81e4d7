// `busbar home ...`: the program of a household (home/src), and what its owner says to it. The
// commands work on the folder of the home; a running program notices at once.
import type { Command } from 'commander';
import { listPricesAhead, remarkSentences } from '../../../client/src/agent/remarks.js';
import { parseTerms as checkTerms } from '../../../client/src/agent/terms.js';
import { readDiary } from '../../../home/src/folder/diary.js';
import { loadMarketTerms } from '../../../home/src/folder/marketTerms.js';
import { homePaths } from '../../../home/src/folder/paths.js';
import { readJsonIfThere } from '../../../home/src/folder/durable.js';
import { readSettings } from '../../../home/src/folder/settings.js';
import { changeTerms, readTerms, type WrittenTerms } from '../../../home/src/folder/terms.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import { moneyPointed, pointed, wholeOption } from '../../../operator/src/arguments.js';
import { registerBill } from './homeBill.js';
import { registerConnect } from './homeConnect.js';
import { registerJoin } from './homeJoin.js';
import { registerRecover } from './homeRecover.js';
import { type HomeOptions, registerRun } from './homeRun.js';
import { printDiagnostic, printJson, printLine } from '../../../platform/src/print.js';
import { registerAlerts } from './homeAlerts.js';
import { registerMoney } from './homeMoney.js';
import { registerPhone } from './homePhone.js';
import { registerPlan } from './homePlan.js';
import { registerSignal } from './homeSignal.js';
import { chainClock } from '../../../client/src/agent/clock.js';

interface TermsOptions extends HomeOptions {
  readonly sellFrom?: string;
  readonly buyUpTo?: string;
  readonly onlyGreen?: boolean;
  readonly preferGreen?: boolean;
  readonly onlyLocal?: boolean;
  readonly reserve?: string;
}

interface LogOptions extends HomeOptions {
  readonly lines: number;
}

const TERMS_HELP = `
Without options, the command shows your trading preferences. Changes apply from the next delivery
period that has not been traded yet.

Examples:
  $ busbar home terms --sell-from 0.12 --buy-up-to 0.25
  $ busbar home terms --sell-from any --only-green`;

/** Every command of a home names its folder in the same way. */
export const withHome = (command: Command): Command =>
  command
    .option('--dir <dir>', 'directory of the home', 'home')
    .option('--json', 'one JSON document on stdout');

export function register(program: Command): void {
  const home = program.command('home');
  registerJoin(home);
  registerRecover(home);
  registerRun(home, withHome);
  registerBill(home, withHome);
  registerPlan(home, withHome);
  registerConnect(home, withHome);
  registerSignal(home, withHome);
  withHome(home.command('terms'))
    .description("show or change your home's trading preferences")
    .option('--sell-from <price>', 'never sell for less per kWh, with subsidy; "any": no limit')
    .option('--buy-up-to <price>', 'never buy above this price per kWh; "any" removes the limit')
    .option('--prefer-green', 'buy from green sellers first, then from others')
    .option('--no-prefer-green', 'buy by price alone')
    .option('--only-green', 'buy only from green sellers or from the grid')
    .option('--no-only-green', 'buy from any seller')
    .option('--only-local', 'do not trade with other regions')
    .option('--no-only-local', 'offer to other regions what the neighbours leave')
    .option('--reserve <amount>', 'amount that trading must leave in your account')
    .addHelpText('after', TERMS_HELP)
    .action(terms);
  withHome(home.command('pause'))
    .description('pause trading; the meter is still read and billed')
    .addHelpText('after', '\nExample:\n  $ busbar home pause')
    .action((options: HomeOptions) => show(options, changed(options, { paused: true })));
  withHome(home.command('resume'))
    .description('resume trading after a pause')
    .addHelpText('after', '\nExample:\n  $ busbar home resume')
    .action((options: HomeOptions) => show(options, changed(options, { paused: false })));
  withHome(home.command('log'))
    .description('show what the home program did, and why')
    .option(
      '--lines <n>',
      'number of most recent lines to show',
      wholeOption('--lines', { min: 1, max: 100_000 }),
      20,
    )
    .addHelpText('after', '\nExample:\n  $ busbar home log --lines 50')
    .action(log);
  registerAlerts(home);
  registerMoney(home);
  registerPhone(home, withHome);
}

/** Where there is no home, there are no terms. */
function changed({ dir }: HomeOptions, changes: Partial<WrittenTerms>): WrittenTerms {
  readSettings(dir);
  // A price with more decimals than those of the chain would be none for the program.
  const genesis = readJsonIfThere(homePaths(dir).genesis);
  if (genesis !== undefined)
    checkTerms({ ...readTerms(dir), ...changes }, readGenesis(genesis).priceDecimals);
  return changeTerms(dir, changes);
}

const limitOf = (text: string): string | null => (text === 'any' ? null : pointed(text));

function terms(options: TermsOptions): void {
  const { sellFrom, buyUpTo, onlyGreen, preferGreen, onlyLocal, reserve } = options;
  const changes = {
    ...(sellFrom !== undefined && { sellFrom: limitOf(sellFrom) }),
    ...(buyUpTo !== undefined && { buyUpTo: limitOf(buyUpTo) }),
    ...(onlyGreen !== undefined && { onlyGreen }),
    ...(preferGreen !== undefined && { preferGreen }),
    ...(onlyLocal !== undefined && { onlyLocal }),
    ...(reserve !== undefined && { reserve: moneyPointed(reserve, 'reserve') }),
  };
  const isChange = Object.keys(changes).length > 0;
  readSettings(options.dir);
  const found = isChange ? changed(options, changes) : readTerms(options.dir);
  show(options, found);
  for (const remark of remarksFor(options, found)) printDiagnostic(remark);
}

function remarksFor({ dir }: HomeOptions, found: WrittenTerms): readonly string[] {
  const json = readJsonIfThere(homePaths(dir).genesis);
  if (json === undefined) return [];
  const genesis = readGenesis(json);
  const { priceDecimals, markets } = genesis;
  const nowMs = BigInt(chainClock(genesis).now());
  const ahead = listPricesAhead(markets, loadMarketTerms(dir), nowMs);
  const price = (value: bigint): string => printMinimal(value, priceDecimals);
  return remarkSentences(checkTerms(found, priceDecimals), ahead, price);
}

function show({ json }: HomeOptions, found: WrittenTerms): void {
  if (json === true) return printJson(found);
  const { sellFrom, buyUpTo, onlyGreen, paused, reserve } = found;
  if (paused) printLine('Trading is paused. To resume it, run: busbar home resume');
  printLine(`sells       ${sellFrom === null ? 'above what the grid pays' : `from ${sellFrom}`}`);
  printLine(`buys        ${buyUpTo === null ? 'below what the grid charges' : `up to ${buyUpTo}`}`);
  const sellers = found.preferGreen === true ? 'green sellers first' : 'any seller';
  printLine(`buys from   ${onlyGreen ? 'green sellers, or the grid' : sellers}`);
  if (found.onlyLocal === true) printLine('trades      not with other regions');
  if (reserve !== '0') printLine(`reserve     ${reserve} stays in the account`);
}

function log({ dir, lines, json }: LogOptions): void {
  readSettings(dir);
  const found = readDiary(homePaths(dir).log, lines);
  if (json === true) return printJson(found);
  for (const { time, text } of found) printLine(`${time}  ${text}`);
}

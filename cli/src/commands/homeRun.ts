// `busbar home start`, `service`, `page`, `status`, `trust`: the running program of a household
// (home/src/run).
import { resolve } from 'node:path';
import type { Command } from 'commander';
import { describeConfirmation } from '../../../client/src/confirm/confirmation.js';
import { readChain } from '../../../home/src/chain.js';
import { readIfThere } from '../../../home/src/folder/durable.js';
import { homePaths } from '../../../home/src/folder/paths.js';
import { readSettings } from '../../../home/src/folder/settings.js';
import { dismissAlarm } from '../../../home/src/run/auditing.js';
import { parseCheckpoint, trustCheckpoint } from '../../../home/src/folder/trust.js';
import { isInvoiced } from '../../../home/src/money/invoiced.js';
import { labelDevice } from '../../../client/src/agent/devices/names.js';
import type { HomeStatus } from '../../../home/src/run/status.js';
import { askRunning } from '../../../home/src/serve/door.js';
import {
  containsTime,
  convertTimes,
  describeTimeZone,
  getTimeZone,
} from '../../../client/src/timeZone.js';
import { type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import { findHomePassword, type KeyOptions } from '../../../operator/src/keys/keystore.js';
import { untilSignal } from '../../../operator/src/signals.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import { isAtTerminal, linkTo, showPage } from '../../../operator/src/connection/showPage.js';
import { withPassword } from '../options/signing.js';
import { describeStart } from '../../../operator/src/startAdvice.js';

export interface HomeOptions {
  readonly dir: string;
  readonly json?: boolean;
}

interface StartOptions extends KeyOptions {
  readonly dir: string;
  readonly open: boolean;
  readonly details?: boolean;
}

const START_HELP = `
The home program reads your meter, submits the readings, trades within your trading preferences, and
records in home.log what it did and why. It runs until you press Ctrl-C. After a power cut it
continues where it stopped.

Examples:
  $ busbar home start
  $ busbar home start --dir home-2 --details`;

const SERVICE_HELP = `
Installs and starts a service of systemd or launchd with the full paths of Node.js and Busbar. Stop
a running home program first, and repeat this command after Node.js or Busbar has moved.

Example:
  $ busbar home service`;

export function registerRun(home: Command, withHome: (command: Command) => Command): void {
  withPassword(home.command('start'))
    .description('run the home program, which reads the meter, trades and verifies your bills')
    .option('--dir <dir>', 'directory of the home', 'home')
    .option('--details', 'show every line of the log, not only the important ones')
    .option('--no-open', 'do not open the web UI in a browser')
    .addHelpText('after', START_HELP)
    .action(start);
  withPassword(withHome(home.command('service')))
    .description('run the home program in the background, also after a restart of the machine')
    .addHelpText('after', SERVICE_HELP)
    .action(service);
  withHome(home.command('page'))
    .description('open the web UI of the running home program in a browser')
    .option('--no-open', 'only print the address')
    .addHelpText('after', '\nExample:\n  $ busbar home page')
    .action(page);
  withHome(home.command('status'))
    .description("show the home program's status and today's earnings")
    .addHelpText('after', '\nExample:\n  $ busbar home status')
    .action(status);
  withHome(home.command('trust'))
    .description('set a checkpoint from which the home program verifies the chain again')
    .argument('<height>', 'height of the checkpoint block; ask your operator')
    .argument('<hash>', 'hash of that block')
    .addHelpText('after', '\nExample:\n  $ busbar home trust 120400 4f1c...e2')
    .action(trust);
  withHome(home.command('dismiss'))
    .description('end the alarm about a wrong bill; the saved findings stay')
    .addHelpText('after', '\nExample:\n  $ busbar home dismiss')
    .action(dismiss);
  withHome(home.command('acknowledge'))
    .description('end the notices and warnings that `busbar home status` shows')
    .addHelpText('after', '\nExample:\n  $ busbar home acknowledge')
    .action(acknowledge);
}

async function start(options: StartOptions): Promise<void> {
  const { startHome } = await import('../../../home/src/run/program.js');
  const dir = resolve(options.dir);
  const program = await startHome({
    dir,
    password: findHomePassword(dir, options),
    echo({ time, weight, text }) {
      if (weight !== 'detail' || options.details === true) printLine(`${time}  ${text}`);
    },
  });
  try {
    // Whoever reads the log of a service need not have the token in it.
    if (program.url !== undefined && isAtTerminal())
      await showHome(dir, program.url, { open: options.open });
    await Promise.race([untilSignal(), program.failed]);
  } finally {
    await program.close();
  }
}

async function service(options: HomeOptions & KeyOptions): Promise<void> {
  const { startHomeService } = await import('../../../launcher/src/setup/homeService.js');
  const installed = await startHomeService(options);
  if (options.json === true) return printJson(installed);
  printLine(`service  ${installed.file}`);
  printLine(`log      ${installed.log}`);
  printLine(`stop     ${installed.removal}`);
  for (const warning of installed.warnings) printLine(warning);
}

async function askHome(dir: string, path: string): Promise<unknown> {
  readSettings(dir);
  return askRunning(homePaths(dir), path, {});
}

interface PageOptions extends HomeOptions {
  readonly open: boolean;
}

async function showHome(dir: string, url: string, { open, json }: Omit<PageOptions, 'dir'>) {
  const paths = homePaths(dir);
  const token = readIfThere(paths.token)?.trim() ?? '';
  const link = linkTo({ url, token, chain: readSettings(dir).chainId });
  if (json === true) printJson({ url: link });
  else printLine(`Web UI of your home: ${link}`);
  await showPage(link, { open: open && json !== true, file: paths.page });
}

async function page(options: PageOptions): Promise<void> {
  const { url } = await statusIn(options.dir);
  if (url !== null) return showHome(options.dir, url, options);
  throw new ProtocolError(
    'NOT_READY',
    'the home program could not get a network port from the system: start it again',
  );
}

export const statusIn = (dir: string): Promise<HomeStatus> => answerOf(dir, '/status');

/** Throws what the home refuses, and NOT_READY where it does not run. */
export async function answerOf<T extends object>(dir: string, path: string): Promise<T> {
  const found = (await askHome(dir, path)) as
    | T
    | { readonly error: { readonly code: ErrorCode; readonly message: string } }
    | undefined;
  if (found === undefined)
    throw new ProtocolError(
      'NOT_READY',
      `the home program in ${dir} is not running: start it with ` +
        describeStart(dir, 'busbar home start'),
      {
        dir,
      },
    );
  if ('error' in found) throw new ProtocolError(found.error.code, found.error.message, { dir });
  return found;
}

async function status({ dir, json }: HomeOptions): Promise<void> {
  const found = await statusIn(dir);
  if (json === true) return printJson(found);
  const lines = [
    ...found.attention.map((text) => `!  ${text}`),
    ...linesOf(found).map(([name, text]) => `${name.padEnd(NAME_WIDTH - 1)} ${text}`),
  ];
  const zone = lines.some(containsTime) ? readTimeZone(dir) : undefined;
  for (const line of lines) printLine(zone === undefined ? line : convertTimes(line, zone));
  if (zone !== undefined) printLine(describeTimeZone(zone));
}

/** Returns the time zone in which the home in `dir` shows times to its household. */
export function readTimeZone(dir: string): string {
  return getTimeZone(readChain(homePaths(dir).genesis, readSettings(dir).chainId));
}

const NAME_WIDTH = 10;
const OUTDATED = 'runs an older release of Busbar; ask your operator to update it';

function linesOf(found: HomeStatus): readonly (readonly [name: string, text: string])[] {
  const { name, isPaused, market, money, today, nodes, outage, confirmation } = found;
  const where =
    market === null ? 'the market is not known yet' : `market ${market.id}, ${market.mechanism}`;
  const currency = money === null ? '' : ` ${money.currency}`;
  const { postTo } = found.meter;
  const asked = nodes.find(({ state }) => state === 'asked')?.name;
  // The warning about an outage says whether a node responds.
  const silent = outage === undefined ? '; no node is responding' : '';
  const by = asked === undefined ? silent : `, from node ${asked}`;
  const state = outage === undefined ? where : `${where}; trading has paused`;
  const trading = [
    [name, isPaused ? 'trading is paused; to resume it, run busbar home resume' : state],
    ['today', todayText(today, currency)],
    ['traded', `sold ${today.sold} kWh, bought ${today.bought} kWh today`],
    ['money', describeMoney(found)],
  ] as const;
  const invoiced = ['money', 'your operator invoices you afterwards'] as const;
  return [
    ...(isInvoiced(market) ? [[name, where] as const, invoiced] : trading),
    ['account', found.account],
    ['meter', meterText(found.meter)],
    ...(found.correction
      ? [['corrected', describeCorrection(found.correction, currency)] as const]
      : []),
    ...(postTo === undefined
      ? []
      : [['post to', `${postTo}, with the token in state/meter-token`] as const]),
    ...(found.devices ?? []).map(({ device, text }) => [labelDevice(device), text] as const),
    ['checked', `${checkedText(found)}${by}`],
    ...(found.outdatedNodes ?? []).map((node) => ['node', `${node} ${OUTDATED}`] as const),
    ...(found.audit ? [['bills', describeAudit(found.audit)] as const] : []),
    ...(confirmation
      ? [['signed', describeConfirmation(confirmation, confirmation.beginsAt)] as const]
      : []),
  ];
}

function describeCorrection(of: NonNullable<HomeStatus['correction']>, currency: string): string {
  const verb = of.amount.startsWith('-') ? 'paid' : 'got';
  return (
    `you ${verb} ${of.amount.replace('-', '')}${currency} for the gap in the readings from ` +
    `${of.from} to ${of.to}; see busbar meter gaps`
  );
}

const LOSS_CAUSES = {
  forfeited: 'forfeited by bids that were not revealed in time',
  penalties: 'in penalties, because the meter differed from the bids',
  trades: "lost on trades, by their prices and fees or the meter's difference from them",
} as const;

function todayText(today: HomeStatus['today'], currency: string): string {
  const { earned, sold, bought, losses = [] } = today;
  const why = losses.map(({ cause, amount }) => `; ${amount}${currency} ${LOSS_CAUSES[cause]}`);
  const than = 'than with the grid alone';
  if (earned.startsWith('-'))
    return `${earned.slice(1)}${currency} worse off ${than}${why.join('')}`;
  if (earned !== '0.00') return `${earned}${currency} better off ${than}`;
  const isNothing = sold === '0' && bought === '0';
  return isNothing ? 'no trade is settled yet' : 'the same as with the grid alone';
}

/** Without a node, the home can show only what it has proved earlier. */
function describeMoney({ money, provedBalance: kept, nodes }: HomeStatus): string {
  const isCurrent = money !== null && nodes.some(({ state }) => state === 'asked');
  if (kept !== undefined && !isCurrent)
    return `${moneyText(kept)} on ${kept.time}; the proof is in ${kept.file}`;
  return money === null ? 'not known yet' : moneyText(money);
}

function moneyText({ currency, available, locked, arrears }: NonNullable<HomeStatus['money']>) {
  const owes = arrears === '0.00' ? '' : `, owes ${arrears} ${currency}`;
  return `${available} ${currency} available, ${locked} ${currency} locked for orders${owes}`;
}

function meterText({ about, heardAt, ...registers }: HomeStatus['meter']): string {
  if (heardAt === undefined) return `${about}; no reading received yet`;
  const { import: drawn = '?', export: fedIn = '?' } = registers;
  return `${drawn} kWh drawn, ${fedIn} kWh fed in, ${ago(heardAt)}`;
}

const checkedText = ({ proved }: HomeStatus): string =>
  proved === null ? 'nothing yet' : `up to block ${proved.height}, made ${ago(proved.time)}`;

function describeAudit({ balanceAt, notChecked }: NonNullable<HomeStatus['audit']>): string {
  const checked =
    balanceAt === null ? 'not compared with the balance yet' : `recomputed ${ago(balanceAt)}`;
  return [checked, ...notChecked.map((why) => `not checked where ${why}`)].join('; ');
}

const MINUTE_S = 60;

/** In the largest unit that says enough. */
function ago(time: string): string {
  const seconds = Math.max(0, Math.round((Date.now() - Date.parse(time)) / 1000));
  if (seconds < 2 * MINUTE_S) return `${seconds} s ago`;
  const minutes = Math.round(seconds / MINUTE_S);
  return minutes < 120 ? `${minutes} min ago` : `${Math.round(minutes / 60)} h ago`;
}

async function trust(height: string, hash: string, { dir, json }: HomeOptions): Promise<void> {
  trustCheckpoint(dir, parseCheckpoint(height, hash));
  await askHome(dir, '/trust');
  if (json === true) return printJson({ height, hash });
  printLine(`The home program now trusts block ${height} and verifies the chain from there.`);
}

function acknowledge({ dir, json }: HomeOptions): void {
  readSettings(dir);
  const acknowledged = dismissAlarm(homePaths(dir).notices);
  if (json === true) printJson({ acknowledged });
  else printLine(acknowledged ? 'The notices are acknowledged.' : 'This home has no notices.');
}

function dismiss({ dir, json }: HomeOptions): void {
  readSettings(dir);
  const dismissed = dismissAlarm(homePaths(dir).alarm);
  if (json === true) printJson({ dismissed });
  else printLine(dismissed ? 'The alarm is dismissed.' : 'This home has no alarm about a bill.');
}

// `busbar home alerts ...`: by which ways the home calls a person, and whether they work.
import { Argument, type Command, Option } from 'commander';
import { fromHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { printAccount } from '../../../core/src/ids.js';
import { standingIn } from '../../../home/src/alerts/alerts.js';
import { CONDITION_NAMES, CONDITIONS } from '../../../client/src/conditions.js';
import { sendTestAlert } from '../../../home/src/alerts/sendTest.js';
import { WAYS, type WayName } from '../../../home/src/alerts/settings.js';
import {
  type AlertChange,
  checkAlerts,
  dropAlerts,
  setUpAlerts,
} from '../../../home/src/alerts/setUp.js';
import { webAddress } from '../../../home/src/alerts/webhook.js';
import { type HomeSettings, readSettings } from '../../../home/src/folder/settings.js';
import { accountOfHome } from '../../../operator/src/keys/keyInfo.js';
import { firstLineOf } from '../../../operator/src/keys/keystore.js';
import { askSecret } from '../../../platform/src/askLine.js';
import { printJson, printLine, ReportedFailure } from '../../../platform/src/print.js';

interface AlertOptions {
  readonly dir: string;
  readonly json?: boolean;
}
interface WayOptions extends AlertOptions {
  readonly certificateFile?: string;
}
interface ServerOptions extends WayOptions {
  readonly server: string;
  readonly user?: string;
  readonly passwordFile?: string;
}
interface MailOptions extends ServerOptions {
  readonly from: string;
  readonly to: string;
}
interface WebhookOptions extends WayOptions {
  readonly as: 'json' | 'text';
  readonly addressFile?: string;
}

const HELP = `
The home program sends one message when a problem needs your attention, and another when the problem
is over. The problems are:
${CONDITION_NAMES.map((name) => CONDITIONS[name].title.toLowerCase()).join(', ')}.

Examples:
  $ busbar home alerts mail --server smtps://mail.example.org --user me@example.org \\
      --from me@example.org --to me@example.org
  $ busbar home alerts test`;

export function registerAlerts(home: Command): void {
  const alerts = home
    .command('alerts')
    .description('set up alerts by email, MQTT or webhook for problems that need your attention')
    .addHelpText('after', HELP);
  const add = (name: string, description: string, example: string): Command =>
    alerts
      .command(name)
      .description(description)
      .option('--dir <dir>', 'directory of the home', 'home')
      .option('--json', 'one JSON document on stdout')
      .addHelpText('after', `\nExample:\n  $ busbar home alerts ${example}`);
  const addWay = (name: string, description: string, example: string): Command =>
    add(name, description, example).option(
      '--certificate-file <file>',
      "certificate to trust: the server's self-signed one, or that of its authority",
    );
  const addServer = (name: string, description: string, example: string): Command =>
    addWay(name, description, example)
      .option('--user <name>', 'user name for the server')
      .option('--password-file <file>', 'file whose first line is the password for the server');

  add('show', 'show the alert channels that are set up, and the current problems', 'show').action(
    show,
  );
  add('test', 'send a test message through every alert channel', 'test').action(sendTest);
  addServer(
    'mail',
    'send alerts by email',
    'mail --server smtp://mail.lan --from home@lan --to me@lan',
  )
    .requiredOption(
      '--server <url>',
      'smtps://HOST or smtp://HOST, with :PORT if the port is not the standard one',
    )
    .requiredOption('--from <address>', 'sender')
    .requiredOption('--to <address>', 'receiver')
    .action(mail);
  addServer(
    'mqtt',
    'publish alerts, energy, price and balance by MQTT, where Home Assistant discovers them',
    'mqtt --server mqtt://ha.lan',
  )
    .requiredOption(
      '--server <url>',
      'mqtts://HOST or mqtt://HOST, with :PORT if the port is not the standard one',
    )
    .action(mqtt);
  addWay(
    'webhook',
    'send alerts as HTTP requests to a web address',
    'webhook --address-file address.txt',
  )
    .option(
      '--address-file <file>',
      'file whose first line is the address; default: ask for the address',
    )
    .addOption(new Option('--as <form>', 'form').choices(['json', 'text']).default('json'))
    .action(webhook);
  add('off', 'remove an alert channel and its password', 'off mail')
    .addArgument(new Argument('<way>', 'way').choices(WAYS))
    .action((way: WayName, options: AlertOptions) => {
      dropAlerts(options.dir, way);
      show(options);
    });
}

/** Where a name is needed, so is a password. */
async function passwordAt({ user, passwordFile }: ServerOptions): Promise<string | undefined> {
  if (user === undefined) return undefined;
  return passwordFile === undefined
    ? typed('Password for the server: ', '--password-file')
    : firstLineOf(passwordFile);
}

function typed(prompt: string, option: string): Promise<string> {
  if (process.stdin.isTTY) return askSecret(prompt);
  throw new ProtocolError(
    'USAGE',
    `there is no terminal to ask for this value: give ${option} FILE`,
  );
}

async function mail(options: MailOptions): Promise<void> {
  const { server, user, from, to, certificateFile } = options;
  const change = { mail: { server, from, to, user, certificateFile } };
  await setUp(options, change, () => passwordAt(options));
}

async function mqtt(options: ServerOptions): Promise<void> {
  const { server, user, certificateFile } = options;
  const change = { mqtt: { server, user, certificateFile } };
  await setUp(options, change, () => passwordAt(options));
}

async function webhook(options: WebhookOptions): Promise<void> {
  const { as, addressFile, certificateFile } = options;
  await setUp(options, { webhook: { as, certificateFile } }, async () =>
    webAddress(
      addressFile === undefined
        ? await typed('Web address, including https://: ', '--address-file')
        : firstLineOf(addressFile),
    ),
  );
}

/** What is wrong is said before anybody types a password. */
async function setUp(
  options: AlertOptions,
  change: AlertChange,
  secret: () => Promise<string | undefined>,
): Promise<void> {
  readSettings(options.dir);
  checkAlerts(change);
  setUpAlerts(options.dir, change, await secret());
  show(options);
}

const waysOf = ({ alerts }: HomeSettings): readonly WayName[] =>
  WAYS.filter((way) => alerts?.[way] !== undefined);

function show({ dir, json }: AlertOptions): void {
  const settings = readSettings(dir);
  const standing = standingIn(dir);
  if (json === true) return printJson({ ways: settings.alerts ?? {}, standing });
  const { mail: mailed, mqtt: published, webhook: posted } = settings.alerts ?? {};
  if (mailed !== undefined) printLine(`mail     to ${mailed.to}, through ${mailed.server}`);
  if (published !== undefined) printLine(`mqtt     to ${published.server}`);
  if (posted !== undefined) printLine(`webhook  in the format ${posted.as}`);
  if (waysOf(settings).length === 0)
    printLine('No alert channel is set up. Add one with busbar home alerts mail, mqtt or webhook');
  for (const name of CONDITION_NAMES)
    if (standing[name] !== undefined)
      printLine(`now      ${CONDITIONS[name].title}. ${standing[name]}`);
}

async function sendTest({ dir, json }: AlertOptions): Promise<void> {
  const settings = readSettings(dir);
  const ways = waysOf(settings);
  if (ways.length === 0)
    throw new ProtocolError(
      'CONFIG',
      'no alert channel is set up: add one with busbar home alerts mail, mqtt or webhook',
    );
  const account = printAccount(accountOfHome(dir, fromHex(settings.chainId) as Hash));
  const sent = await Promise.all(
    ways.map(async (way) => ({ way, why: (await sendTestAlert(dir, account, way)).problem })),
  );
  if (json === true) printJson({ sent });
  else for (const { way, why } of sent) printLine(`${way.padEnd(8)} ${why ?? 'sent'}`);
  const failed = sent.filter(({ why }) => why !== null).map(({ way }) => way);
  if (failed.length > 0)
    throw new ReportedFailure(
      'ALERT_FAILED',
      `the test message could not be sent by ${failed.join(', ')}`,
    );
}

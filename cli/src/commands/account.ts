// `busbar account`: an account with its money in currency, how that came about, its name, its key.
import { Argument, type Command } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { ENERGY_SOURCES, GREEN_PREFERENCES } from '../../../core/src/sources.js';
import { printMinimal } from '../../../core/src/decimal.js';
import type { Asked } from '../../../rpc/src/client/given.js';
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { fetchProvenEvent } from '../../../client/src/verify/event.js';
import { lastHeader } from '../../../client/src/verify/evidence.js';
import type { AccountAt, PageOptions } from '../../../operator/src/participant/accountPage.js';
import {
  ENERGY_DECIMALS,
  moneyOf,
  type Parameters,
  scaleOf,
  type Scale,
  formatMoney,
} from '../../../operator/src/connection/client.js';
import {
  askProven,
  askWay,
  check,
  printProved,
  provedAt,
  readEvidence,
  writeEvidence,
} from '../verify/evidence.js';
import { ownGenesisIfThere, ownGenesisOf } from '../../../operator/src/connection/ownGenesis.js';
import {
  printDiagnostic,
  printFound,
  printJson,
  printLine,
  printMore,
} from '../../../platform/src/print.js';
import { sends } from '../sends.js';
import { openCentre, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { timeOf } from '../../../operator/src/chainTime.js';
import { type GivenKey, givenKey } from '../../../operator/src/keys/keyInfo.js';
import { replacedText, replaceKey } from '../../../community/src/members/replaceKey.js';
import { printAccount } from '../../../core/src/ids.js';
import { toJson } from '../../../rpc/src/protocol/encode.js';
import { withSubmit } from '../options/signing.js';
import { withAccount, withPages, ACCOUNT_HELP } from '../options/account.js';
import { withNode } from '../options/node.js';
import type { BalancesOptions } from '../accounts/balances.js';
import { findGivenName } from '../../../operator/src/givenNames.js';
import { openNamedAccount, resolveAccount } from '../accounts/resolve.js';

interface AccountOptions extends PageOptions {
  readonly proof?: boolean;
  readonly height?: string;
  readonly from?: string;
  readonly to?: string;
  readonly genesis?: string;
  readonly out?: string;
}

const REPLACE_HELP = `
The account keeps its id, money and history. A meter's key is replaced at once. A household's new
key is announced first: the holder of the old key can object for three days, after which you repeat
this command. For a household that runs the home program, use "busbar admit --request NUMBER
--account bb1..." instead.

Example:
  $ busbar account replace-key bb1... --key-of new.json --key centre.json --dir ./net`;

const BALANCES_HELP = `
It needs only the running node of this machine, or a token with the scope "operate". On a machine
that has refused a block of the centre, these are the balances of the last valid block.

Example:
  $ busbar account balances --out balances.json`;

export function register(program: Command): void {
  const account = program.command('account');
  withAccount(account.command('show'))
    .description("show an account's balance, credit, meter and market")
    .option(
      '--proof',
      "verify the result against the validators' signatures; with --json, also print the proofs",
    )
    .option('--genesis <file>', "genesis file for --proof; default: the node's own")
    .option('--out <file>', 'with --proof: write the proofs to this file, for busbar verify')
    .option('--height <n>', 'show the state at this recent height; default: the newest')
    .addHelpText('after', '\nExample:\n  $ busbar account show "House A"')
    .action(show);
  withPages(account.command('journal'))
    .description("list an account's journal entries, newest first")
    .option('--from <ms>', 'only entries at or after this block time, in ms of chain time')
    .option('--to <ms>', 'only entries before this block time, in ms of chain time')
    .option('--out <file>', 'write a proof of each entry to this file, for busbar verify')
    .option('--genesis <file>', "genesis file for --out; default: the node's own")
    .addHelpText('after', '\nExample:\n  $ busbar account journal bb1... --dir ./net --json')
    .action(journal);
  withNode(account.command('balances'))
    .description("list every account's balance at the node's newest block, verified")
    .option('--out <file>', 'write the balances with their proofs to this file, for busbar verify')
    .option('--genesis <file>', "genesis file; default: the node's own")
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', BALANCES_HELP)
    .action(async (options: BalancesOptions) => {
      await (await import('../accounts/balances.js')).exportBalances(options);
    });
  // An empty name takes it back.
  withSubmit(account.command('name <name>'))
    .description('choose the name under which neighbours see your home')
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar account name "Mill Lane" --key home.json --dir ./net',
    )
    .action(sends('nickname'));
  withSubmit(account.command('source'))
    .argument('<account>', ACCOUNT_HELP)
    .description('vouch for what a household generates, from the next period on (centre only)')
    .addArgument(new Argument('<source>', 'all but "other" are green').choices(ENERGY_SOURCES))
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar account source bb1... wind --key centre.json --dir ./net',
    )
    .action(sends('source', { open: openCentre }));
  withSubmit(account.command('green'))
    .description('prefer or require green energy when you trade by hand; see also "home terms"')
    .addArgument(new Argument('<preference>', 'applies in every market').choices(GREEN_PREFERENCES))
    .addHelpText('after', '\nExample:\n  $ busbar account green only --key home.json --dir ./net')
    .action(sends('greenPreference'));
  withSubmit(account.command('replace-key'))
    .description('replace the lost key of a household or a meter (centre only)')
    .argument('<account>', `${ACCOUNT_HELP}; a meter by its id`)
    .option('--public-key <hex>', 'the new public key')
    .option('--key-of <file>', 'key file to read the public key from, instead of --public-key')
    .addHelpText('after', REPLACE_HELP)
    .action(replace);
  withSubmit(account.command('keep-key'))
    .description('object to a replacement of your key that the trading centre has announced')
    .addHelpText('after', '\nExample:\n  $ busbar account keep-key --key home.json --dir ./net')
    .action(sends('keepKey'));
}

async function replace(text: string, options: SubmitOptions & GivenKey): Promise<void> {
  const publicKey = givenKey(options);
  const actor = await openCentre(options);
  const account = await resolveAccount(text, options);
  const told = await replaceKey(actor, { account, publicKey });
  if (options.json === true) printJson({ account: printAccount(account), ...told });
  else printLine(replacedText(told));
}

async function show(given: string | undefined, options: AccountOptions): Promise<void> {
  const { proof, height, json, out, genesis } = options;
  if (proof !== true && (out ?? genesis) !== undefined)
    throw new ProtocolError('USAGE', '--out and --genesis can only be used with --proof');
  const { client, parameters, page } = await openNamedAccount(given, options);
  const at = { account: page.account, ...(height !== undefined && { height }) };
  const isChecked =
    proof === true && (out !== undefined || ownGenesisIfThere(options) !== undefined);
  if (isChecked) return showProven({ client, parameters }, at, options);
  const found = await client.call('account_get', { ...at, ...(proof === true && { proof }) });
  if (json === true) return printJson({ ...found, ...moneyOf(parameters) });
  printAccountView(found, parameters);
  if (proof === true)
    printLine("proof      not verified: give the chain's genesis file with --genesis FILE");
}

/** What is shown follows from leaves with proofs; the node could have made up anything else. */
async function showProven(
  { client, parameters }: Pick<AccountAt, 'client' | 'parameters'>,
  { account, height }: { readonly account: string; readonly height?: string },
  options: AccountOptions,
): Promise<void> {
  const known = ownGenesisOf(options);
  const question = { method: 'account_get', params: { account }, ...(height && { height }) };
  const evidence = await askProven(client, known, question);
  const shown = await check(evidence, known);
  if (options.out !== undefined) writeEvidence(options.out, evidence);
  const at = String(shown.signed.header.height);
  if (options.json === true) {
    const found = await client.call('account_get', { account, height: at, proof: true });
    return printJson({ ...found, ...moneyOf(parameters), proved: provedAt(shown, known) });
  }
  const answer = toJson({ ...shown.answer, at: { height: at, status: 'final' } });
  printAccountView(answer as unknown as ResultOf<'account_get'>, parameters);
  printProved(shown, known);
}

export function printBalance(account: ResultOf<'account_get'>, scale: Scale): void {
  // A household does not see the money of other households.
  const money = (text: string | undefined): string =>
    text === undefined ? 'not shown' : formatMoney(text, scale);
  printLine(`available  ${money(account.available)}`);
  printLine(`locked     ${money(account.locked)}`);
  if (account.arrears !== '0') printLine(`arrears    ${money(account.arrears)}`);
}

function printAccountView(a: ResultOf<'account_get'>, parameters: Parameters): void {
  printLine(`${a.account}  ${a.roles.join(', ')}  ${a.status}`);
  const member = findGivenName(a.account);
  if (member !== undefined) printLine(`member     ${member}`);
  const machine = findGivenName(a.organisation ?? '');
  if (machine !== undefined) printLine(`machine    ${machine}`);
  printBalance(a, scaleOf(parameters));
  if (a.nickname !== '') printLine(`name       ${a.nickname}`);
  if (a.source) printLine(`source     ${a.source}`);
  if (a.greenPreference) printLine(`buys green ${a.greenPreference}`);
  if (a.keyChange) {
    const { objected, fromMs } = a.keyChange;
    const from = timeOf({ parameters }, fromMs);
    const open = `can replace the current key from ${from}; to object, run busbar account keep-key`;
    printLine(
      `new key    ${objected ? 'was announced, but the holder of the old key has objected' : open}`,
    );
  }
  if (a.credit !== null) printLine(`credit     ${a.credit.C}`);
  if (a.meter?.number !== undefined) {
    const energy = (text: string): string => printMinimal(BigInt(text), ENERGY_DECIMALS);
    const { number, importWh, exportWh } = a.meter;
    // An unbound meter keeps the end of its last period in `fromPeriod`.
    const isEnded = a.meter.market === '' && a.meter.fromPeriod !== '0';
    const end = isEnded
      ? `; ended, billed until ${timeOf({ parameters }, a.meter.fromPeriod)}`
      : '';
    printLine(
      `meter      ${number}  in ${energy(importWh)} kWh, out ${energy(exportWh)} kWh${end}`,
    );
    const { keyHolder = 'unknown', resolutionWh } = a.meter;
    if (keyHolder !== 'unknown')
      printLine(`readings   signed by the ${keyHolder}, in steps of ${resolutionWh} Wh`);
  }
  if (a.market !== null) printLine(`market     ${a.market || 'none'}`);
  printLine(`at         block ${a.at.height} (${a.at.status})`);
}

async function journal(given: string | undefined, options: AccountOptions): Promise<void> {
  if (options.genesis !== undefined && options.out === undefined)
    throw new ProtocolError('USAGE', '--genesis can only be used with --out');
  const { client, scale, page } = await openNamedAccount(given, options);
  const { from, to } = options;
  const found = await client.call('account_journal', {
    ...page,
    ...(from !== undefined && { from }),
    ...(to !== undefined && { to }),
  });
  if (options.out !== undefined) await writeProofs(client, found.entries, options);
  if (options.json === true) return printJson(found);
  const money = (text: string): string => printMinimal(BigInt(text), scale.money);
  printFound('Journal', found.entries, [
    { title: 'time', of: (e) => new Date(Number(e.time)).toISOString() },
    { title: 'block', of: (e) => e.height, right: true },
    { title: 'type', of: (e) => e.type },
    { title: 'market', of: (e) => e.market },
    { title: 'period', of: (e) => e.period, right: true },
    { title: 'available', of: (e) => money(e.available), right: true },
    { title: 'locked', of: (e) => money(e.locked), right: true },
    { title: 'balance', of: (e) => money(e.after.available), right: true },
  ]);
  printMore(found);
}

/** Each entry is proven under one header, which has to be newer than its block. */
async function writeProofs(
  client: RpcClient,
  entries: ResultOf<'account_journal'>['entries'],
  options: AccountOptions & { readonly out?: string },
): Promise<void> {
  const known = ownGenesisOf(options);
  const way = await askWay(client, known);
  const { header } = lastHeader(readEvidence(way, "the node's response"), known);
  const node: Asked = { name: 'the node', call: client.call };
  const old = entries.filter((entry) => BigInt(entry.height) < header.height);
  const events: string[] = [];
  for (const { place } of old) events.push((await fetchProvenEvent(node, place, header)).proof);
  writeEvidence(options.out ?? '', { ...way, events });
  const left = entries.length - old.length;
  if (left > 0)
    printDiagnostic(
      `${left} of the entries were left out of the file: they can be proved only after the next ` +
        'block',
    );
}

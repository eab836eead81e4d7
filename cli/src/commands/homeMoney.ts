// `busbar home topup`, `payout`: money for the account of a home, and back. A top-up asks nobody:
// it shows what to pay, and with which reference. A payout is a transaction, signed by the home.
import type { Command } from 'commander';
import encodeQr from 'qr';
import type { Money } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { publicKeyOf, sign } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import { readChain } from '../../../home/src/chain.js';
import { readJsonIfThere } from '../../../home/src/folder/durable.js';
import { readKeys } from '../../../home/src/folder/keys.js';
import { homePaths } from '../../../home/src/folder/paths.js';
import {
  changeSettings,
  type HomeSettings,
  readSettings,
} from '../../../home/src/folder/settings.js';
import type { Link } from '../../../client/src/nodes.js';
import { requirePrepaid } from '../../../home/src/money/invoiced.js';
import { CENT_DECIMALS, createPayoutBody } from '../../../home/src/money/payout.js';
import { printReference, referenceOf } from '../../../bills/src/payment/reference.js';
import { parsePayee, transferCode } from '../../../bills/src/payment/transfer.js';
import { type Genesis, readGenesis } from '../../../state/src/genesis/genesis.js';
import { moneyIn, moneyPointed } from '../../../operator/src/arguments.js';
import { type Scale, computeScale } from '../../../operator/src/connection/client.js';
import { accountOfHome } from '../../../operator/src/keys/keyInfo.js';
import { findHomePassword, type KeyOptions } from '../../../operator/src/keys/keystore.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import { createHomeActor } from '../../../operator/src/signing/submit.js';
import { withPassword } from '../options/signing.js';
import { submitAndPrint } from '../printing/submit.js';
import { checkHomeSpending } from '../trading/spending.js';

interface MoneyOptions extends KeyOptions {
  readonly dir: string;
  readonly json?: boolean;
}
interface TopupOptions extends MoneyOptions {
  readonly iban?: string;
  readonly payee?: string;
}

const TOPUP_HELP = `
Transfer the amount from your bank, with the reference that the command shows. Your operator then
adds it to your account. Give your community's bank account once with --iban and --payee: the home
program remembers it and shows a QR code for banking apps.

Examples:
  $ busbar home topup 50
  $ busbar home topup 50 --iban "DE89 3704 0044 0532 0130 00" --payee "Lindenhof eG"`;

const PAYOUT_HELP = `
The money leaves your account at once, and your operator transfers it to your bank.

Example:
  $ busbar home payout 20`;

export function registerMoney(home: Command): void {
  home
    .command('topup')
    .description('show how to pay money into your account')
    .argument('<amount>', 'amount in currency, such as "50"')
    .option('--dir <dir>', 'directory of the home', 'home')
    .option('--iban <iban>', 'bank account of your community; ask your operator')
    .option('--payee <name>', 'name of the holder of that bank account')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', TOPUP_HELP)
    .action(topup);
  withPassword(home.command('payout'))
    .description('request a payout from your account to your bank')
    .argument('<amount>', 'amount in currency, such as "12.5"')
    .option('--dir <dir>', 'directory of the home', 'home')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', PAYOUT_HELP)
    .action(payout);
}

/** What no node can tell otherwise: the file is checked by its hash when the home joins. */
function genesisOf(dir: string): Genesis {
  const { genesis: path } = homePaths(dir);
  const json = readJsonIfThere(path);
  if (json !== undefined) return readGenesis(json);
  throw new ProtocolError(
    'NOT_FOUND',
    `${path} is missing: copy the chain's genesis file to that path`,
    { path },
  );
}

/** More than nothing. */
function amountOf(text: string, scale: Scale, decimals: number): Money {
  const amount = moneyIn(moneyPointed(text, 'amount'), { ...scale, money: decimals }, 'amount');
  if (amount > 0n) return (amount * 10n ** BigInt(scale.money - decimals)) as Money;
  throw new ProtocolError('AMOUNT_RANGE', `amount: expected at least 0.01 ${scale.currency}`);
}

function topup(text: string, options: TopupOptions): void {
  const { dir, json } = options;
  const payee = payeeOf(dir, options);
  const genesis = genesisOf(dir);
  requirePrepaid(readChain(homePaths(dir).genesis, readSettings(dir).chainId).chain.markets);
  const { currency, chainId } = genesis;
  const scale = computeScale(genesis);
  const amount = printMinimal(amountOf(text, scale, CENT_DECIMALS), scale.money);
  const account = accountOfHome(dir, chainId);
  const reference = referenceOf(account);
  if (json === true)
    return printJson({ account: printAccount(account), amount, currency, reference, payee });
  printLine(`Pay        ${amount} ${currency}`);
  printLine(
    `to         ${payee === undefined ? 'the bank account of your community' : payee.name}`,
  );
  if (payee !== undefined) printLine(`IBAN       ${printReference(payee.iban)}`);
  printLine(`reference  ${printReference(reference)}`);
  if (payee !== undefined && currency === 'EUR') {
    const code = encodeQr(transferCode(payee, amount, reference), 'ascii', { ecc: 'medium' });
    for (const line of code.trimEnd().split('\n')) printLine(line);
  }
  printLine('Your operator adds the money to your account when it appears on the bank statement.');
}

/** What is given is kept for the next time. */
function payeeOf(dir: string, { iban, payee }: TopupOptions): HomeSettings['payee'] {
  const settings = readSettings(dir);
  if (iban === undefined && payee === undefined) return settings.payee;
  const found = parsePayee({
    iban: iban ?? settings.payee?.iban ?? '',
    name: payee ?? settings.payee?.name ?? '',
  });
  if (found === 'iban')
    throw new ProtocolError(
      'USAGE',
      '--iban: this is not a valid IBAN; check it for typing errors',
    );
  if (found === 'name')
    throw new ProtocolError(
      'USAGE',
      '--payee: expected the name of the account holder, 1 to 70 characters',
    );
  changeSettings(dir, { payee: found });
  return found;
}

async function payout(text: string, options: MoneyOptions): Promise<void> {
  const { dir } = options;
  const { readNodes } = await import('../../../home/src/link/knownNodes.js');
  const nodes = readNodes(dir);
  const genesis = genesisOf(dir);
  const amount = amountOf(text, computeScale(genesis), CENT_DECIMALS);
  const tx = { kind: 'transfer', body: createPayoutBody(genesis, amount) } as const;
  const { owner } = readKeys(dir, findHomePassword(dir, options));
  const { openLinks } = await import('../../../home/src/link/link.js');
  const links = await openLinks({ seed: owner, nodes });
  try {
    // Commands use only the calls of a client.
    const client = (await answering(links.all)) as unknown as RpcClient;
    const actor = createHomeActor(dir, {
      client,
      parameters: await client.call('chain_parameters', {}),
      signer: { publicKey: publicKeyOf(owner), sign: (message) => sign(owner, message) },
    });
    const check = () => checkHomeSpending(actor, amount, 'the payout was not requested');
    await submitAndPrint(actor, { ...tx, check }, { ...options, wait: true });
    if (options.json !== true) printLine('Your operator sends the money to your bank account.');
  } finally {
    await links.close();
  }
}

/** The first node that answers. Throws what one refuses, or that none is reached. */
async function answering(all: readonly Link[]): Promise<Link> {
  let refusal: unknown;
  for (const link of all)
    try {
      await link.call('node_status', {});
      return link;
    } catch (error) {
      const isAway = error instanceof ProtocolError && error.code === 'RPC_UNREACHABLE';
      if (!isAway) refusal ??= error;
    }
  throw (
    refusal ??
    new ProtocolError(
      'RPC_UNREACHABLE',
      "none of the nodes in home.json responds: check this computer's internet connection",
    )
  );
}

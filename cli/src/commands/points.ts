// `busbar points issue|redeem|transfer|audit`: points in and out by the centre, between accounts,
// and every issue, redemption and grant. Points for legal money: pointOffers.ts.
import type { Command } from 'commander';
import { fromHex, utf8ToBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type AccountId, printAccount, systemAccountId } from '../../../core/src/ids.js';
import type { BodyOf } from '../../../core/src/tx.js';
import { postRecentChanges } from '../../../community/src/bank/pointLedger.js';
import { useAnyRegister } from '../../../community/src/office/anyRegister.js';
import { moneyIn, moneyPointed } from '../../../operator/src/arguments.js';
import {
  moneyOf,
  type NodeOptions,
  openClient,
  scaleOf,
  formatMoney,
  homeOf,
} from '../../../operator/src/connection/client.js';
import { printJson, printLine, printTable } from '../../../platform/src/print.js';
import { submitAndPrint } from '../printing/submit.js';
import { sends, type Typed } from '../sends.js';
import { checkSpending } from '../trading/spending.js';
import { registerBank } from './pointBank.js';
import { registerOffers } from './pointOffers.js';
import {
  type Actor,
  finalTime,
  type NewTx,
  openActor,
  openCentre,
  type SubmitOptions,
} from '../../../operator/src/signing/submit.js';
import { withNode } from '../options/node.js';
import { withSubmit } from '../options/signing.js';
import { fetchHistory } from '../../../community/src/register/history.js';
import { resolveAccount } from '../accounts/resolve.js';
import { addGivenName } from '../../../operator/src/givenNames.js';
import { ACCOUNT_HELP } from '../options/account.js';

interface PointsOptions extends SubmitOptions {
  readonly memo?: string;
}

const NO_MARKET = '';
const MAX_REFERENCE_BYTES = 32;
const MAX_MEMO_BYTES = 64;

const SEND_HELP = `
The money comes from your home's account, or from that of the node or of --key. The command waits
until the transfer is final; only the recipient can send the money back. To credit a member who has
paid the community, use "busbar points issue".

Members' names work on the community's computer. On a household's, give the id that "busbar balance"
shows to the recipient. A nickname is refused, because anybody can choose any.

Examples:
  $ busbar send bb1... 2.50
  $ busbar send "House A" 2.50`;

const withTransfer = (command: Command): Command =>
  withSubmit(command)
    .argument('<account>', `recipient: ${ACCOUNT_HELP}`)
    .argument('<amount>', 'amount in currency, such as "12.5"')
    .option('--memo <text>', 'text of at most 64 bytes; it stays public permanently');

export function register(program: Command): void {
  const points = program.command('points');
  for (const kind of ['issue', 'redeem'] as const) {
    withSubmit(points.command(kind))
      .description(
        kind === 'issue'
          ? 'credit a member: issue points for money that was paid in (centre only)'
          : 'debit a member: redeem points for money that is paid out (centre only)',
      )
      .argument('<account>', `${ACCOUNT_HELP}; pool:reward or pool:grants`)
      .argument('<amount>', 'amount in currency, such as "12.5"')
      .option('--reference <hex>', 'reference of the payment, at most 32 bytes in hex')
      .addHelpText('after', `\nExample:\n  $ busbar points ${kind} "House A" 100 --wait`)
      .action(
        sends(kind, {
          open: openCentre,
          read: { account: funded, reference: referenceOf },
          about: whom,
          submit: submitAndPost,
        }),
      );
  }
  withTransfer(points.command('transfer'))
    .description('transfer points to another account; "busbar send" also waits for the block')
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar points transfer bb1... 2.50 --key home.json --dir ./net --wait',
    )
    .action(transfer);
  withTransfer(program.command('send')).addHelpText('after', SEND_HELP).action(send);
  withNode(points.command('audit'))
    .description('list all issues, redemptions and grants, newest first, with their totals')
    .option('--from <ms>', 'only entries at or after this block time, in ms of chain time')
    .option('--to <ms>', 'only entries before this block time, in ms of chain time')
    .option(
      '--cursor <cursor>',
      'show the next page, using the cursor that the previous page printed',
    )
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', '\nExample:\n  $ busbar points audit --dir ./net')
    .action(audit);
  registerBank(points);
  registerOffers(points);
}

/** One that is not final yet reaches the ledger with the next reconciliation. */
async function submitAndPost(
  actor: Actor,
  tx: NewTx<'issue' | 'redeem'>,
  options: SubmitOptions,
): Promise<void> {
  const fromMs = await finalTime(actor.client);
  await submitAndPrint(actor, tx, options);
  await useAnyRegister(options, (register) => postRecentChanges(actor.client, register, fromMs));
}

/** The centre funds the pools by name. */
const POOLS = ['pool:reward', 'pool:grants'] as const;
async function funded(typed: Typed, { chainId }: Actor): Promise<AccountId> {
  const { account = '' } = typed;
  const pool = POOLS.find((name) => name === account);
  return pool === undefined ? resolveAccount(account, typed) : systemAccountId(chainId, pool);
}

const whom = (typed: Typed, { account }: BodyOf<'issue'>) => ({
  account: POOLS.find((name) => name === typed.account) ?? printAccount(account),
});

function referenceOf({ reference = '' }: Typed): Uint8Array {
  const bytes = fromHex(reference);
  if (bytes !== undefined && bytes.length <= MAX_REFERENCE_BYTES) return bytes;
  throw new ProtocolError('USAGE', '--reference: expected at most 32 bytes in lower-case hex');
}

function memoOf({ memo = '' }: PointsOptions): Uint8Array {
  const bytes = utf8ToBytes(memo);
  if (bytes.length <= MAX_MEMO_BYTES) return bytes;
  throw new ProtocolError('USAGE', '--memo: at most 64 bytes allowed');
}

async function transfer(account: string, amount: string, options: PointsOptions): Promise<void> {
  const actor = await openActor(options);
  const to = await resolveAccount(account, options);
  const body = {
    market: NO_MARKET,
    to,
    amount: moneyIn(amount, actor.scale, 'amount'),
    memo: memoOf(options),
  };
  const check = () => checkSpending(actor, body.amount, options);
  const about = { to: printAccount(to) };
  await submitAndPrint(actor, { kind: 'transfer', body, about, check }, options);
}

async function send(account: string, amount: string, options: PointsOptions): Promise<void> {
  if (amount.startsWith('bb1'))
    throw new ProtocolError('USAGE', 'the recipient comes first: busbar send ACCOUNT AMOUNT');
  try {
    await transfer(account, moneyPointed(amount, 'amount'), { ...options, wait: true });
  } catch (error) {
    const isShort = error instanceof ProtocolError && error.code === 'INSUFFICIENT_FUNDS';
    if (!isShort || (options.key ?? homeOf(options)) !== undefined) throw error;
    const advice = 'to credit a member who has paid in, run busbar points issue at the centre';
    throw new ProtocolError(error.code, `the node's own account has too little money; ${advice}`);
  }
}

interface AuditOptions extends NodeOptions {
  readonly from?: string;
  readonly to?: string;
  readonly cursor?: string;
  readonly json?: boolean;
}

/** As many as the reference of a payout has at the bank. */
const REFERENCE_DIGITS = 16;

async function audit(options: AuditOptions): Promise<void> {
  const client = openClient(options);
  const { expiredMs } = await fetchHistory(client);
  const historyFrom = expiredMs > 0n ? String(expiredMs) : undefined;
  const { from = historyFrom, to, cursor } = options;
  const [parameters, supply, page] = await Promise.all([
    client.call('chain_parameters', {}),
    client.call('chain_supply', {}),
    client.call('points_audit', {
      ...(from !== undefined && { from }),
      ...(to !== undefined && { to }),
      ...(cursor !== undefined && { cursor }),
    }),
  ]);
  if (options.json === true)
    return printJson({
      supply,
      ...page,
      ...moneyOf(parameters),
      ...(historyFrom && { historyFrom }),
    });
  const money = (text: string): string => formatMoney(text, scaleOf(parameters));
  printLine(`issued    ${money(supply.issued)}`);
  printLine(`redeemed  ${money(supply.redeemed)}`);
  printLine(
    `existing  ${money(supply.accounts)}, including ${money(supply.pools.grants)} in pool:grants`,
  );
  printTable('Grants', Object.entries(supply.grants), [
    { title: 'cause', of: ([cause]) => cause },
    { title: 'paid', of: ([, { paid }]) => money(paid), right: true },
    { title: 'not covered', of: ([, { unpaid }]) => money(unpaid), right: true },
  ]);
  printTable('Entries', page.entries, [
    { title: 'time', of: (e) => new Date(Number(e.time)).toISOString() },
    { title: 'block', of: (e) => e.height, right: true },
    { title: 'type', of: (e) => e.type },
    { title: 'amount', of: (e) => money(e.amount), right: true },
    { title: 'account', of: (e) => addGivenName(e.account) },
    { title: 'reference', of: (e) => e.reference.slice(0, REFERENCE_DIGITS).toUpperCase() },
  ]);
  printLine(
    'The issued total includes the opening balances in the genesis file, which have no entries.',
  );
  if (expiredMs > 0n)
    printLine(
      `Entries before ${new Date(Number(expiredMs)).toISOString()} have expired. The totals ` +
        'include them.',
    );
  if (page.entries.some(({ type }) => type === 'redeem'))
    printLine(
      "Payouts are redeemed from the centre's account; busbar points payouts shows which " +
        'household each belongs to.',
    );
  if (page.cursor !== undefined) printLine(`more results: --cursor ${page.cursor}`);
}

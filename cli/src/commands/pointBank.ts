// `busbar points topups`, `payouts`: what homes pay in at a bank, and want to have paid out, for
// all of them at once. Each issue and redemption carries what it was for as its reference on the
// chain; what is there already is left out, so both commands can be run again at any time.
import { appendFileSync } from 'node:fs';
import type { Command } from 'commander';
import type { Money } from '../../../core/src/amount.js';
import { fromHex, toHex, utf8ToBytes } from '../../../core/src/bytes.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { sha256 } from '../../../core/src/hash.js';
import { parseAccount } from '../../../core/src/ids.js';
import type { ResultOf, RpcClient } from '../../../answers/src/client.js';
import { DAY_MS } from '../../../core/src/time.js';
import { PAYOUT_MEMO } from '../../../home/src/money/payout.js';
import { byReference, printReference, referenceOf } from '../../../home/src/money/reference.js';
import { type Account, accountsOf, pagesOf } from '../allPages.js';
import { asText } from '../csvOut.js';
import { wholeOption } from '../network/local.js';
import { printFound, printJson, printLine } from '../print.js';
import { type ColumnNames, type Payment, payersIn, readStatement } from '../statement.js';
import {
  chainNow,
  type Actor,
  finalTime,
  openCentre,
  type SubmitOptions,
  submitTx,
  withSubmit,
} from '../submit.js';
import { writeText } from '../write.js';

interface TopupOptions extends SubmitOptions, ColumnNames {
  readonly dryRun?: boolean;
}
interface PayoutOptions extends SubmitOptions, ColumnNames {
  readonly days: number;
  readonly out?: string;
  readonly statement?: string;
  readonly dryRun?: boolean;
}

const TOPUPS_HELP = `
FILE is the statement of the community's bank account, as the bank exports it to CSV. Payments are
matched by the reference that "busbar home topup" shows. A payment is issued once, however often its
line is in a file; export whole days.

Example:
  $ busbar points topups statement.csv --key centre.json --dir ./net`;

const PAYOUTS_HELP = `
Homes ask with "busbar home payout": their points are yours to redeem then. Pay what the command
lists; nothing is listed twice. With --out it is also written to a new CSV file for your bank. With
--statement the list says from which bank account each home paid in.

Example:
  $ busbar points payouts --statement statement.csv --out payouts.csv \\
      --key centre.json --dir ./net`;

const withColumns = (command: Command): Command =>
  command
    .option('--amount-column <name>', 'column with the amount, where it is not found')
    .option('--date-column <name>', 'column with the date, where it is not found');

export function registerBank(points: Command): void {
  withColumns(withSubmit(points.command('topups')))
    .description('issue points for all payments in a bank statement (centre only)')
    .argument('<file>', 'bank statement, CSV')
    .option('--dry-run', 'only show what would be issued')
    .addHelpText('after', TOPUPS_HELP)
    .action(topups);
  withColumns(withSubmit(points.command('payouts')))
    .description('redeem and list all points that homes want paid out (centre only)')
    .option('--out <file>', 'new CSV file for the list')
    .option('--statement <file>', 'bank statement in which homes paid in, CSV')
    .option(
      '--days <n>',
      'how far back requests are looked for',
      wholeOption('--days', { min: 1, max: 3650 }),
      366,
    )
    .option('--dry-run', 'only show what would be redeemed')
    .addHelpText('after', PAYOUTS_HELP)
    .action(payouts);
}

/** One change of points, as the chain would keep it. */
interface Change {
  readonly kind: 'issue' | 'redeem';
  readonly account: string;
  readonly amount: bigint;
  readonly reference: Uint8Array;
}

const nameOf = ({ kind, account, amount, reference }: Change): string =>
  [kind, account, amount, toHex(reference)].join(' ');

async function madeSince(client: RpcClient, fromMs: bigint): Promise<ReadonlySet<string>> {
  const from = String(fromMs);
  const pages = await pagesOf((more) => client.call('points_audit', { from, ...more }));
  const made = pages.flatMap(({ entries }) => entries).filter(({ type }) => type !== 'grant');
  return new Set(
    made.map(({ type, account, amount, reference }) =>
      [type, account, amount, reference].join(' '),
    ),
  );
}

/** Chain time of a moment of the wall clock; 0 for what was before the chain. */
async function chainTimeOf(actor: Actor, wallMs: number): Promise<bigint> {
  const ago = BigInt(Math.max(0, Date.now() - wallMs)) * BigInt(actor.parameters.clock.rate);
  const now = await chainNow(actor);
  return now > ago ? now - ago : 0n;
}

interface Batch {
  /** Chain time from which on such changes may have been made already. */
  readonly sinceMs: bigint;
  readonly options: SubmitOptions;
  /** Called when a change is final. */
  onMade(change: Change): void;
}

/** They share a block or two. */
const AT_ONCE = 25;

/**
 * Makes what the chain does not show yet. Where somebody stopped the command and begins again
 * before the chain shows a change, it is the same transaction once more, and taken once: hence the
 * final time is read before what was made.
 */
async function makeAll(actor: Actor, changes: readonly Change[], batch: Batch): Promise<void> {
  const { sinceMs, options, onMade } = batch;
  for (let i = 0; i < changes.length; i += AT_ONCE) {
    const fromMs = await finalTime(actor.client);
    const made = await madeSince(actor.client, sinceMs);
    const open = changes.slice(i, i + AT_ONCE).filter((one) => !made.has(nameOf(one)));
    const ended = await Promise.allSettled(
      open.map(async (change) => {
        const { kind, account, amount, reference } = change;
        const body = { market: '', account: parseAccount(account), reference };
        const salt = sha256(utf8ToBytes(nameOf(change))).slice(0, SALT_BYTES);
        const tx = { kind, body: { ...body, amount: amount as Money }, once: { salt, fromMs } };
        await submitTx(actor, tx, { ...options, wait: true });
        onMade(change);
      }),
    );
    for (const one of ended) if (one.status === 'rejected') throw one.reason;
  }
}
const SALT_BYTES = 8;

type State = 'issued' | 'issued before' | 'to be issued' | 'no such home' | 'no reference';
interface Topup {
  readonly payment: Payment;
  readonly account?: Account;
  readonly amount: bigint;
  readonly state: State;
  readonly change?: Change;
}

async function topups(file: string, options: TopupOptions): Promise<void> {
  const payments = readStatement(file, options);
  const actor = await openCentre(options);
  const rows = topupsOf(actor, payments, await accountsOf(actor.client));
  const oldest = Math.min(Date.now(), ...payments.map(({ fromMs }) => fromMs));
  const sinceMs = await chainTimeOf(actor, oldest - DAY_MS);
  const made = await madeSince(actor.client, sinceMs);
  const states = new Map<Change, State>();
  for (const { change } of rows)
    if (change !== undefined)
      states.set(change, made.has(nameOf(change)) ? 'issued before' : 'to be issued');
  const open = [...states.keys()].filter((change) => states.get(change) === 'to be issued');
  try {
    const onMade = (change: Change): void => void states.set(change, 'issued');
    if (options.dryRun !== true) await makeAll(actor, open, { sinceMs, options, onMade });
  } finally {
    const stateOf = ({ change, state }: Topup): State => (change && states.get(change)) ?? state;
    printTopups(
      actor,
      rows.map((row) => ({ ...row, state: stateOf(row) })),
      options,
    );
  }
}

function topupsOf(
  { scale }: Actor,
  payments: readonly Payment[],
  accounts: readonly Account[],
): readonly Topup[] {
  const homes = byReference(accounts.map(({ account }) => parseAccount(account)));
  const known = new Map(accounts.map((one) => [toHex(parseAccount(one.account)), one]));
  const counts = new Map<string, number>();
  return payments.map((payment) => {
    const amount = (payment.amount * 10n ** BigInt(scale.money)) / PER_CURRENCY;
    const found = payment.references.flatMap((reference) => homes.get(reference) ?? []);
    const [home] = found;
    const account = home && known.get(toHex(home));
    if (account === undefined || found.length > 1) {
      const isNamed = payment.references.length > 0;
      return { payment, amount, state: isNamed ? 'no such home' : 'no reference' };
    }
    // Who pays the same twice a day pays two amounts: the second one is number 2 in any export.
    const same = [account.account, amount, payment.day].join(' ');
    const number = (counts.get(same) ?? 0) + 1;
    counts.set(same, number);
    const reference = utf8ToBytes(`bank ${payment.day} ${number}`);
    const change = { kind: 'issue', account: account.account, amount, reference } as const;
    return { payment, account, amount, state: 'to be issued', change };
  });
}

/** Of what a statement is read in. */
const PER_CURRENCY = 10n ** 9n;

function printTopups(
  { scale, parameters }: Actor,
  rows: readonly Topup[],
  { json }: TopupOptions,
): void {
  const money = (units: bigint): string =>
    `${printMinimal(units, scale.money)} ${parameters.money.currency}`;
  if (json === true)
    return printJson({
      payments: rows.map(({ payment: { line, day }, account, amount, state }) => ({
        ...{ line, day, amount: String(amount), state },
        ...(account !== undefined && { account: account.account }),
      })),
    });
  const shown = rows.filter(({ state }) => state !== 'no reference');
  printFound('Payments', shown, [
    { title: 'line', of: ({ payment }) => String(payment.line), right: true },
    { title: 'day', of: ({ payment }) => payment.day },
    { title: 'amount', of: ({ amount }) => money(amount), right: true },
    { title: 'home', of: ({ account }) => account?.organisation ?? '' },
    { title: 'account', of: ({ account }) => account?.account ?? '' },
    { title: 'state', of: ({ state }) => state },
  ]);
  const others = rows.filter(({ state }) => state === 'no reference');
  if (others.length > 0)
    printLine(
      `${others.length} more without a reference, in lines ` +
        `${others.map(({ payment }) => payment.line).join(', ')}: busbar points issue, by hand`,
    );
}

interface Payout {
  readonly change: Change;
  readonly home: Account;
}

async function payouts(options: PayoutOptions): Promise<void> {
  const { out, dryRun } = options;
  const payers = payersIn(
    options.statement === undefined ? [] : readStatement(options.statement, options),
  );
  const actor = await openCentre(options);
  const { scale, client, parameters } = actor;
  const accounts = await accountsOf(client);
  const sinceMs = await chainTimeOf(actor, Date.now() - options.days * DAY_MS);
  const asked = await payoutsAsked(client, accounts, sinceMs);
  const made = await madeSince(client, sinceMs);
  const open = asked.filter(({ change }) => !made.has(nameOf(change)));
  const rowOf = ({ change, home }: Payout) => {
    const reference = referenceOf(parseAccount(home.account));
    return {
      account: home.account,
      name: home.organisation,
      amount: printMinimal(change.amount, scale.money),
      iban: payers.get(reference) ?? '',
      reference: printReference(reference),
      state: made.has(nameOf(change)) ? 'redeemed before' : dryRun === true ? 'open' : 'redeemed',
    };
  };
  const done = new Set<Change>();
  if (dryRun !== true) {
    // Before anything is redeemed it is certain that the list can be written.
    if (out !== undefined) writeText(out, 'name,iban,amount,reference,account\n', { flag: 'wx' });
    const onMade = (change: Change): void => {
      done.add(change);
      const row = open.find((one) => one.change === change);
      if (out !== undefined && row !== undefined) appendFileSync(out, csvOf(rowOf(row)));
    };
    const changes = open.map(({ change }) => change);
    try {
      await makeAll(actor, changes, { sinceMs, options, onMade });
    } catch (error) {
      // What is redeemed has to be paid, whatever became of the rest.
      print(open.filter(({ change }) => done.has(change)).map(rowOf));
      throw error;
    }
  }
  print((dryRun === true ? asked : open).map(rowOf));

  function print(rows: readonly ReturnType<typeof rowOf>[]): void {
    const { currency } = parameters.money;
    if (options.json === true) return printJson({ payouts: rows, currency });
    printFound(dryRun === true ? 'Asked for' : 'To be paid at your bank', rows, [
      { title: 'name', of: ({ name }) => name },
      { title: currency, of: ({ amount }) => amount, right: true },
      { title: 'IBAN', of: ({ iban }) => iban },
      { title: 'reference', of: ({ reference }) => reference },
      { title: 'account', of: ({ account }) => account },
      { title: 'state', of: ({ state }) => state },
    ]);
  }
}

interface Listed {
  readonly name: string;
  readonly iban: string;
  readonly amount: string;
  readonly reference: string;
  readonly account: string;
}

const csvOf = ({ name, iban, amount, reference, account }: Listed): string =>
  `"${asText(name).replaceAll('"', '""')}",${iban},${amount},${reference},${account}\n`;

/** Transfers to a centre that ask for it, oldest first. */
async function payoutsAsked(
  client: RpcClient,
  accounts: readonly Account[],
  fromMs: bigint,
): Promise<readonly Payout[]> {
  const found: Payout[] = [];
  for (const { account: centre } of accounts.filter(({ role }) => role === 'centre')) {
    const pages = await pagesOf((more) =>
      client.call('account_journal', { account: centre, from: String(fromMs), ...more }),
    );
    for (const entry of pages.flatMap(({ entries }) => entries).reverse()) {
      const home = accounts.find(({ account }) => account === entry.counterparty);
      const amount = BigInt(entry.available);
      if (entry.type !== 'transfer' || amount <= 0n || home === undefined) continue;
      if (!(await isPayout(client, entry))) continue;
      const reference = fromHex(entry.cause) as Uint8Array;
      found.push({ home, change: { kind: 'redeem', account: centre, amount, reference } });
    }
  }
  return found;
}

type Entry = ResultOf<'account_journal'>['entries'][number];

async function isPayout(client: RpcClient, { height, cause }: Entry): Promise<boolean> {
  const pages = await pagesOf((more) => client.call('chain_block', { height, ...more }));
  const tx = pages.flatMap(({ transactions }) => transactions).find(({ id }) => id === cause);
  return (tx?.body as { readonly memo?: unknown } | undefined)?.memo === toHex(PAYOUT_MEMO);
}

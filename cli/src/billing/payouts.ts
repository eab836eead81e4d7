// `busbar points payouts`: redeems the points that homes asked to have paid out, and lists the
// transfers to make at the bank. Names and IBANs go into the list only, never on the chain.
import { appendFileSync, rmSync } from 'node:fs';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { accountIdOf, type PublicKey, parseAccount, printAccount } from '../../../core/src/ids.js';
import { referenceOf } from '../../../bills/src/payment/reference.js';
import { asText } from '../../../formats/src/files/csvOut.js';
import { checkNotMoved } from '../../../community/src/neighbours/centreRole.js';
import { openPayoutHold, type PayoutHold } from '../../../community/src/billing/payoutHold.js';
import { findRegisterDir } from '../../../community/src/office/registerDir.js';
import { printDiagnostic, printFound, printJson, printLine } from '../../../platform/src/print.js';
import { hasRegister, useRegister } from '../../../community/src/office/openRegister.js';
import {
  type Actor,
  bytesOf,
  openCentre,
  type SubmitOptions,
} from '../../../operator/src/signing/submit.js';
import { writeText } from '../../../formats/src/files/write.js';
import { type PointChange, submitChanges } from '../../../community/src/bank/submitChanges.js';
import { selectCurrency } from '../../../formats/src/bank/currency.js';
import { findPayers, type Payer } from './payers.js';
import { readStatement, type StatementOptions } from './statement.js';
import { listPayouts } from '../../../community/src/bank/payoutRequests.js';
import { useAnyRegister, useRegisterOrEmpty } from '../../../community/src/office/anyRegister.js';
import { listTransferredPayouts } from '../../../community/src/bank/match.js';

export interface PayoutOptions extends SubmitOptions, StatementOptions {
  readonly days: number;
  readonly out?: string;
  readonly statement?: string;
}

interface ListedPayout {
  readonly account: string;
  readonly name: string;
  /** Only a name from the statement is known to be that of the account holder. */
  readonly nameSource: 'statement' | 'member' | 'none';
  readonly amount: string;
  readonly iban: string;
  readonly reference: string;
  state: 'open' | 'redeemed' | 'redeemed before';
}

export async function redeemPayouts(options: PayoutOptions): Promise<void> {
  const { out } = options;
  const actor = await openCentre(options);
  await checkNotMoved(actor.client, actor.signer.publicKey);
  const payers = await readPayers(actor, options);
  const members = await readMemberNames(actor);
  const { audit, payouts } = await listPayouts(actor, options.days);
  const rows = new Map<PointChange, ListedPayout>();
  const accepted = await listAcceptedPayouts(options);
  const hold = await openPayoutHold(findRegisterDir(options));
  for (const { change, home, number: reference, isRedeemed } of payouts) {
    if (accepted.has(reference)) continue;
    const earlier = hold?.unlisted.has(reference) ? 'redeemed' : 'redeemed before';
    rows.set(change, {
      account: home.account,
      ...choosePayee(
        payers?.get(referenceOf(parseAccount(home.account))),
        members.get(home.account) ?? home.organisation,
      ),
      amount: printMinimal(change.amount, actor.scale.money),
      reference,
      state: isRedeemed ? earlier : 'open',
    });
  }
  if (options.dryRun === true) return printPayouts(actor, [...rows.values()], options);
  const due = [...rows.values()].filter(({ state }) => state !== 'redeemed before');
  for (const { reference } of due.filter(({ state }) => state === 'redeemed'))
    printDiagnostic(
      `${reference} was redeemed by an interrupted run: check that it is not paid yet`,
    );
  // Redeem nothing unless the list can be backed up and written.
  if (due.length > 0) await hold?.begin(due.map(({ reference }) => reference));
  if (out !== undefined) writeText(out, 'name,iban,amount,reference,account\n', { flag: 'wx' });
  const onFinal = (change: PointChange): void => {
    const row = rows.get(change);
    if (row === undefined) return;
    row.state = 'redeemed';
    if (out !== undefined && hold === undefined) appendFileSync(out, formatCsvRow(row));
  };
  const open = [...rows].filter(([, { state }]) => state === 'open').map(([change]) => change);
  try {
    await useAnyRegister(options, (register) =>
      submitChanges({ actor, register, options }, open, { audit, onFinal }),
    );
  } finally {
    // What was redeemed has to be paid, even if the rest failed.
    const redeemed = [...rows.values()].filter(({ state }) => state === 'redeemed');
    if (hold !== undefined && redeemed.length > 0) await releaseList(hold, redeemed, out);
    printPayouts(actor, redeemed, options);
    if (redeemed.length > 0) await hold?.finish(redeemed.map(({ reference }) => reference));
  }
}

async function readPayers({ parameters }: Actor, options: PayoutOptions) {
  const file = options.statement;
  if (file === undefined) return undefined;
  const currency = selectCurrency(parameters.money.currency, options.currency);
  return useRegisterOrEmpty(options, (register) =>
    findPayers(readStatement(register, { file, currency }, options), options),
  );
}

async function releaseList(hold: PayoutHold, rows: readonly ListedPayout[], out?: string) {
  await hold.backUp().catch((error: unknown) => {
    // The file has only its heading, and would refuse the repeated command.
    if (out !== undefined) rmSync(out, { force: true });
    throw error;
  });
  if (out !== undefined) appendFileSync(out, rows.map(formatCsvRow).join(''), { flush: true });
}

/**
 * The console pays these, even if it was interrupted before it redeemed their points. It also
 * settles those that the bank has paid, and whose redemption a restore has lost.
 */
async function listAcceptedPayouts(options: SubmitOptions): Promise<ReadonlySet<string>> {
  const dir = findRegisterDir(options);
  if (dir === undefined || !hasRegister(dir)) return new Set();
  return useRegister(dir, (register) => {
    const rows = register.all<{ number: string }>('SELECT number FROM bank_payouts');
    return new Set([...rows.map(({ number }) => number), ...listTransferredPayouts(register)]);
  });
}

function choosePayee(
  payer: Payer | undefined,
  memberName: string,
): Pick<ListedPayout, 'name' | 'nameSource' | 'iban'> {
  const iban = payer?.iban ?? '';
  if (payer?.name) return { name: payer.name, nameSource: 'statement', iban };
  return { name: memberName, nameSource: memberName === '' ? 'none' : 'member', iban };
}

/** The names under which homes were invited, by account. The node keeps them off the chain. */
async function readMemberNames({ client, chainId }: Actor): Promise<ReadonlyMap<string, string>> {
  const names = new Map<string, string>();
  try {
    for (const { name, home } of (await client.call('home_invitations', {})).invitations) {
      const key = home ? (bytesOf(home) as PublicKey) : undefined;
      if (key !== undefined) names.set(printAccount(accountIdOf(chainId, key)), name);
    }
  } catch (error) {
    // The node serves no homes, or the token may not read invitations. The list shows the gaps.
    if (!(error instanceof ProtocolError) || error.code === 'RPC_UNREACHABLE') throw error;
  }
  return names;
}

function formatCsvRow({ name, iban, amount, reference, account }: ListedPayout): string {
  const text = asText(name.replace(/[\s\p{Cc}]+/gu, ' ')).replaceAll('"', '""');
  return `"${text}",${iban},${amount},${reference},${account}\n`;
}

function printPayouts(actor: Actor, rows: readonly ListedPayout[], options: PayoutOptions): void {
  const { currency } = actor.parameters.money;
  if (options.json === true) {
    printJson({ payouts: rows, currency });
    return;
  }
  printFound(options.dryRun === true ? 'Requested payouts' : 'To be paid at your bank', rows, [
    { title: 'name', of: ({ name }) => name },
    { title: currency, of: ({ amount }) => amount, right: true },
    { title: 'IBAN', of: ({ iban }) => iban },
    { title: 'reference', of: ({ reference }) => reference },
    { title: 'account', of: ({ account }) => account },
    { title: 'state', of: ({ state }) => state },
  ]);
  for (const { reference, iban, nameSource, state } of rows) {
    if (state === 'redeemed before' || (iban !== '' && nameSource === 'statement')) continue;
    const missing = iban === '' ? "its IBAN and the account holder's name" : "the holder's name";
    printLine(
      `${reference}: the bank statements do not reliably give the payee's details; ask the ` +
        `home for ${missing}`,
    );
  }
}

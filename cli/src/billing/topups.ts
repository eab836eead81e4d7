// `busbar points topups`: issues points for the payments in a bank statement that the chain does
// not have yet, and reports what became of every row.
import { toHex, utf8ToBytes } from '../../../core/src/bytes.js';
import { parseAccount, printAccount } from '../../../core/src/ids.js';
import { MAX_BANK_STATEMENT_BYTES } from '../../../core/src/limits.js';
import { byReference } from '../../../bills/src/payment/reference.js';
import { type Account, accountsOf, nameOfHome } from '../../../operator/src/connection/allPages.js';
import { readBytes } from '../../../formats/src/files/read.js';
import {
  printFound,
  printJson,
  printLine,
  printTable,
  ReportedFailure,
} from '../../../platform/src/print.js';
import {
  type Actor,
  openCentre,
  type SubmitOptions,
} from '../../../operator/src/signing/submit.js';
import { isCamt } from '../../../formats/src/bank/camt.js';
import { readCamtTopups } from './camtTopups.js';
import { issueTopups, listDoubtfulTopups, planTopups } from '../../../community/src/bank/topups.js';
import { useAnyRegister } from '../../../community/src/office/anyRegister.js';
import {
  type Payment,
  readStatement,
  type SkippedRow,
  type Statement,
  type StatementOptions,
} from '../../../formats/src/bank/statement.js';
import { type BankTable, readBankTable } from '../../../formats/src/bank/table.js';
import { findGivenName } from '../../../operator/src/givenNames.js';
import { formatMoney } from '../../../operator/src/connection/client.js';

export interface TopupOptions extends SubmitOptions, StatementOptions {
  readonly dryRun?: boolean;
  readonly allowSimilar?: boolean;
}

interface Topup {
  readonly payment: Payment;
  readonly home: Account | undefined;
  state: 'issued' | 'issued before' | 'to be issued' | 'similar' | 'no such home' | 'no reference';
  /** The reference on the chain, where 0.6.0 spelled the day in another way. */
  issuedAs?: string;
}

export const readStatementForChain = (
  { parameters, scale }: Actor,
  table: BankTable,
  options: StatementOptions,
): Statement =>
  readStatement(table, options, {
    currency: parameters.money.currency,
    decimals: scale.money,
    nowMs: Date.now(),
  });

export async function runTopups(file: string, options: TopupOptions): Promise<void> {
  const bytes = readBytes(file, MAX_BANK_STATEMENT_BYTES);
  const table = isCamt(file, bytes) ? undefined : readBankTable(file, options, bytes);
  const actor = await openCentre(options);
  const { payments, skipped } =
    table === undefined
      ? await readCamtTopups(actor, { file, bytes }, options)
      : readStatementForChain(actor, table, options);
  const topups = matchHomes(payments, await accountsOf(actor.client));
  const ofHomes = topups.flatMap((topup) =>
    topup.home === undefined ? [] : [{ ...topup.payment, account: topup.home.account, topup }],
  );
  const plan = await planTopups(actor, ofHomes);
  for (const { payment, change, issuedAs } of plan.found) {
    if (issuedAs === undefined) continue;
    payment.topup.state = 'issued before';
    if (toHex(utf8ToBytes(issuedAs)) !== change.reference) payment.topup.issuedAs = issuedAs;
  }
  const similar = options.allowSimilar === true ? [] : listDoubtfulTopups(plan);
  for (const { topup } of similar) topup.state = 'similar';
  const found = plan.found.filter(({ payment }) => payment.topup.state !== 'similar');
  const onIssued = ({ topup }: { readonly topup: Topup }): void => {
    topup.state = 'issued';
  };
  try {
    if (options.dryRun !== true)
      await useAnyRegister(options, (register) =>
        issueTopups({ actor, register, options }, { ...plan, found }, onIssued),
      );
  } finally {
    if (options.json === true) printReportJson(topups, skipped);
    else printReport(actor, topups, skipped);
  }
  failIfUnresolved(file, skipped);
  if (similar.length === 0) return;
  throw new ReportedFailure(
    'CONFLICT',
    `${file}:${similar.map(({ line }) => line).join(',')}: not issued, because the household got ` +
      'the same amount for a day nearby. If it has paid twice, repeat this with --allow-similar',
    { file },
  );
}

function matchHomes(payments: readonly Payment[], accounts: readonly Account[]): readonly Topup[] {
  const ids = byReference(accounts.map(({ account }) => parseAccount(account)));
  const homes = new Map(accounts.map((home) => [home.account, home]));
  return payments.map((payment) => {
    const [id, other] = payment.references.flatMap((reference) => ids.get(reference) ?? []);
    const home = id !== undefined && other === undefined ? homes.get(printAccount(id)) : undefined;
    if (home !== undefined) return { payment, home, state: 'to be issued' };
    const state = payment.references.length > 0 ? 'no such home' : 'no reference';
    return { payment, home: undefined, state };
  });
}

/** A home may have paid and got nothing, so a script must not see success. */
function failIfUnresolved(file: string, skipped: readonly SkippedRow[]): void {
  const [first, ...others] = skipped.filter(
    ({ state, references }) =>
      references.length > 0 && (state === 'not understood' || state === 'other currency'),
  );
  if (first === undefined) return;
  const more = others.length === 0 ? '' : ` (and ${others.length} more with a reference)`;
  const { line, reason } = first;
  throw new ReportedFailure('FILE_FORMAT', `${file}:${line}: not issued: ${reason}${more}`, {
    file,
    line,
  });
}

function printReportJson(topups: readonly Topup[], skipped: readonly SkippedRow[]): void {
  printJson({
    payments: topups.map(({ payment: { line, day, amount }, home, state, issuedAs }) => ({
      line,
      day,
      amount: String(amount),
      state,
      account: home?.account,
      issuedAs,
    })),
    skipped: skipped.map(({ line, state, reason }) => ({ line, state, reason })),
  });
}

function printReport(actor: Actor, topups: readonly Topup[], skipped: readonly SkippedRow[]): void {
  const formatState = ({ state, issuedAs }: Topup): string =>
    issuedAs === undefined ? state : `${state}, as "${issuedAs}"`;
  const referenced = topups.filter(({ state }) => state !== 'no reference');
  printFound('Payments', referenced, [
    { title: 'line', of: ({ payment }) => String(payment.line), right: true },
    { title: 'day', of: ({ payment }) => payment.day },
    { title: 'amount', of: ({ payment }) => formatMoney(payment.amount, actor.scale), right: true },
    {
      title: 'home',
      of: ({ home }) =>
        home === undefined ? '' : (findGivenName(home.account) ?? nameOfHome(home)),
    },
    { title: 'account', of: ({ home }) => home?.account ?? '' },
    { title: 'state', of: formatState },
  ]);
  const listed = skipped.filter(
    ({ state, references }) =>
      references.length > 0 || !['outgoing', 'not booked', 'filtered out'].includes(state),
  );
  printTable('Not issued', listed, [
    { title: 'line', of: ({ line }) => String(line), right: true },
    { title: 'state', of: ({ state }) => state },
    { title: 'reason', of: ({ reason }) => reason },
  ]);
  const lines = topups.filter(({ state }) => state === 'no reference').map((t) => t.payment.line);
  if (lines.length > 0)
    printLine(
      `${lines.length} more without a reference, in lines ${lines.join(', ')}: issue their ` +
        'points manually with busbar points issue',
    );
  const unlisted = skipped.length - listed.length;
  if (unlisted > 0)
    printLine(`${unlisted} more without a reference: outgoing, not booked or filtered out`);
}

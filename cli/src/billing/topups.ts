// `busbar points topups`: imports a bank statement as the console does, issues the points for its
// top-ups, and reports what became of every row.
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { logCommand } from '../../../community/src/access/auditLog.js';
import { importTopups } from '../../../community/src/bank/fileTopups.js';
import type { Homes } from '../../../community/src/bank/match.js';
import { computeUnitsPerCent } from '../../../community/src/bank/pointLedger.js';
import {
  issuePlanned,
  postEarlierIssues,
  readChainFacts,
} from '../../../community/src/bank/prepaid.js';
import { useRegisterOrEmpty } from '../../../community/src/office/anyRegister.js';
import { toHex, utf8ToBytes } from '../../../core/src/bytes.js';
import type { LeftOutRow, Omission } from '../../../formats/src/bank/csvEntries.js';
import { selectCurrency } from '../../../formats/src/bank/currency.js';
import { hasPayoutReference } from '../../../formats/src/bank/payoutReference.js';
import { accountsOf, nameOfHome } from '../../../operator/src/connection/allPages.js';
import { formatMoney } from '../../../operator/src/connection/client.js';
import { findGivenName } from '../../../operator/src/givenNames.js';
import {
  type Actor,
  openCentre,
  type SubmitOptions,
} from '../../../operator/src/signing/submit.js';
import {
  printDiagnostic,
  printFound,
  printJson,
  printLine,
  printTable,
  ReportedFailure,
} from '../../../platform/src/print.js';
import { readStatement, type StatementOptions } from './statement.js';

export interface TopupOptions extends SubmitOptions, StatementOptions {
  readonly allowSimilar?: boolean;
}

type Payment = Awaited<ReturnType<typeof importTopups>>['payments'][number];

interface Row {
  readonly line: number;
  readonly state:
    | ('issued' | 'issued before' | 'to be issued' | 'booked')
    | ('similar' | 'held' | 'no such home' | 'no reference')
    | ('outgoing' | 'not booked' | 'filtered out' | 'returned payout')
    | ('other currency' | 'other account' | 'not understood');
  readonly reason?: string | undefined;
  /** Only money that came in has these. */
  readonly day?: string;
  readonly amount?: string;
  readonly account?: string | undefined;
  /** The reference on the chain, where 0.6.0 spelled the day in another way. */
  readonly issuedAs?: string | undefined;
}

/** A household may have paid and got nothing, so a script must not see success. */
const FAILURES: Partial<Record<Row['state'], readonly ['FILE_FORMAT' | 'CONFLICT', string]>> = {
  'not understood': [
    'FILE_FORMAT',
    'correct the reading with --date-order, --decimal-mark or --mapping',
  ],
  'other currency': [
    'FILE_FORMAT',
    'it is in another currency; convert it, and use busbar points issue',
  ],
  'other account': ['CONFLICT', "if the account is the community's, name it with --own-iban"],
  similar: ['CONFLICT', 'if the household has paid twice, repeat this with --allow-similar'],
  held: ['CONFLICT', 'assign it in the console under Bank, or use busbar points issue'],
  'no such home': ['CONFLICT', 'find out who has paid, and use busbar points issue'],
  'to be issued': ['CONFLICT', 'another process was at work; repeat this command'],
};

const HOLDS: Readonly<Record<string, string>> = {
  several: 'it quotes several references',
  reversal: 'it may be a returned or cancelled payment',
  repeat: 'another file has reported a payment like it',
  expired: 'the blocks that would show whether it became points have expired',
  unconfirmed: 'the statement of its day lacks it',
};

function classify(payment: Payment, homes: Homes): Pick<Row, 'state' | 'reason'> {
  const { entry, references, isOwnAccount, isSimilar } = payment;
  if (entry?.state === 'due') return { state: 'to be issued' };
  if (entry?.state === 'issued' || entry?.reason === 'points') return { state: 'issued before' };
  if (entry !== undefined && entry.state !== 'unmatched' && entry.state !== 'unconfirmed')
    return { state: 'booked' };
  if (!isOwnAccount)
    return { state: 'other account', reason: 'the statement is of an unknown account' };
  if (references.length === 0) return { state: 'no reference' };
  if (!references.some((one) => homes.has(one)))
    return { state: 'no such home', reason: 'no household has its reference' };
  if (isSimilar)
    return {
      state: 'similar',
      reason: 'it may be a payment that another file has dated or read otherwise',
    };
  const why = entry?.state === 'unmatched' ? entry.reason : entry?.state;
  return { state: 'held', reason: HOLDS[why ?? ''] ?? 'it waits for a decision' };
}

function describePayment(payment: Payment, homes: Homes, unitsPerCent: bigint): Row {
  const { reported, entry, references } = payment;
  const [{ line }, { cents, day, text }] = [reported.whole, entry ?? reported.whole];
  if (cents < 0n)
    return {
      line,
      state: 'outgoing',
      reason: references.length > 0 ? 'it quotes a top-up reference; no points are taken back' : '',
    };
  if (hasPayoutReference(text) && entry?.account === undefined)
    return { line, state: 'returned payout', reason: 'check the bank details and pay it again' };
  const account =
    entry?.account ?? (references.length === 1 ? homes.get(references[0] ?? '') : undefined);
  const amount = String(cents * unitsPerCent);
  return { line, day: formatDay(day), amount, ...classify(payment, homes), account };
}

const NOT_UNDERSTOOD: Partial<Record<Omission, string>> = {
  date: 'the date cannot be read',
  dateOrder: 'the order of day and month is open',
  status: 'its status is neither "booked" nor "pending" in the mapping',
  width: 'it has more cells than columns',
  repeated: 'it repeats a row with the same id',
  aboveHeader: 'it is above the titles',
  cut: 'it seems cut off; if it is whole, end the file with a line break',
  amount: 'the amount cannot be read',
  decimalMark: 'the decimal mark is open',
  direction: 'its direction is neither "incoming" nor "outgoing" in the mapping',
  contradiction: 'its sign contradicts its direction',
  debitSign: 'the mapping needs a "debitSign"',
};

function describeLeftOut({ line, reason, text }: LeftOutRow): Row[] {
  if (reason === 'noPayment') return [];
  if (reason === 'chosen') return [{ line, state: 'filtered out', reason: text }];
  if (reason === 'notBooked') return [{ line, state: 'not booked', reason: text }];
  if (reason === 'otherCurrency') return [{ line, state: 'other currency', reason: text }];
  return [{ line, state: 'not understood', reason: `${NOT_UNDERSTOOD[reason]} (${text})` }];
}

export async function runTopups(file: string, options: TopupOptions): Promise<void> {
  const actor = await openCentre(options);
  const { homes, ...chain } = await readChainFacts(actor.client);
  const currency = selectCurrency(chain.currency, options.currency);
  const isDryRun = options.dryRun === true;
  const rows = await useRegisterOrEmpty(options, async (register) => {
    const { contents, ibans } = readStatement(register, { file, currency }, options);
    const isOwnAccount = contents.reports.every(({ accounts }) =>
      accounts.some((account) => ibans.some((iban) => iban.endsWith(account))),
    );
    const cashier = { actor, register, options };
    const allowsSimilar = options.allowSimilar === true;
    const wish = { file, currency, homes, isOwnAccount, allowsSimilar, isDryRun };
    const { plan, payments } = await importTopups(cashier, contents, wish);
    const changes = new Map<number, Partial<Row>>();
    for (const { payment, change, issuedAs } of plan.found)
      if (issuedAs !== undefined && toHex(utf8ToBytes(issuedAs)) !== change.reference)
        changes.set(payment.entry.id, { issuedAs });
    const listRows = (): Row[] => [
      ...payments.map((one) => ({
        ...describePayment(one, homes, computeUnitsPerCent(actor.parameters)),
        ...changes.get(one.entry?.id ?? 0),
      })),
      ...contents.reports.flatMap(({ leftOut }) => leftOut.flatMap(describeLeftOut)),
    ];
    const names = await readHomeNames(actor);
    try {
      if (isDryRun) return listRows();
      logCommand(register, 'bank_import', '');
      await postEarlierIssues(cashier, plan);
      if (plan.openCount === 0) return listRows();
      logCommand(register, 'bank_topups_issue', '');
      await issuePlanned(cashier, plan, ({ id }) => changes.set(id, { state: 'issued' }));
      return listRows();
    } finally {
      printReport(listRows(), { actor, names }, options);
    }
  });
  failIfUnresolved(file, isDryRun ? rows.filter(({ state }) => state !== 'to be issued') : rows);
}

function failIfUnresolved(file: string, rows: readonly Row[]): void {
  const [first, ...others] = rows.filter(({ state }) => state in FAILURES);
  const [code, advice] = (first && FAILURES[first.state]) ?? [];
  if (first === undefined || code === undefined) return;
  const { line, reason } = first;
  const more = others.length === 0 ? '' : ` (and ${others.length} more)`;
  const why = [reason ?? [], advice].flat().join(': ');
  throw new ReportedFailure(code, `${file}:${line}: not issued${more}: ${why}`, { file, line });
}

async function readHomeNames({ client }: Actor): Promise<ReadonlyMap<string, string>> {
  const homes = await accountsOf(client);
  return new Map(homes.map((one) => [one.account, findGivenName(one.account) ?? nameOfHome(one)]));
}

function printReport(
  rows: readonly Row[],
  { actor, names }: { readonly actor: Actor; readonly names: ReadonlyMap<string, string> },
  { json }: TopupOptions,
): void {
  const payments = rows.filter(({ amount }) => amount !== undefined);
  const skipped = rows.filter(({ amount }) => amount === undefined);
  const lines = payments.filter(({ state }) => state === 'no reference').map(({ line }) => line);
  if (lines.length > 0)
    printDiagnostic(
      `not issued for lack of a reference: line ${lines.join(', ')}. If it is a top-up, assign ` +
        'it in the console under Bank, or use busbar points issue',
    );
  if (json === true) {
    printJson({ payments, skipped });
    return;
  }
  const line = { title: 'line', of: (row: Row) => String(row.line), right: true };
  printFound('Payments', payments, [
    line,
    { title: 'day', of: ({ day = '' }) => day },
    {
      title: 'amount',
      of: ({ amount = '0' }) => formatMoney(BigInt(amount), actor.scale),
      right: true,
    },
    { title: 'home', of: ({ account = '' }) => names.get(account) ?? '' },
    { title: 'account', of: ({ account = '' }) => account },
    {
      title: 'state',
      of: ({ state, issuedAs }) => (issuedAs ? `${state}, as "${issuedAs}"` : state),
    },
  ]);
  printTable(
    'Not issued',
    rows.filter(({ reason }) => reason),
    [
      line,
      { title: 'state', of: ({ state }) => state },
      { title: 'reason', of: ({ reason = '' }) => reason },
    ],
  );
  const unlisted = skipped.filter(({ reason }) => !reason).length;
  if (unlisted > 0) printLine(`${unlisted} more: outgoing`);
}

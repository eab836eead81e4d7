// Gathers what the console's views know to be missing from the books, for the reports and exports
// of a span of days (docs/operators/reports.md).
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { type AccountBalance, listAccountBalances } from '../bank/agreement.js';
import { findDoubtfulMembers } from '../bank/doubts.js';
import { IS_WAITING, listEntries } from '../bank/entries.js';
import { listMissingOrders } from '../bank/orderMarks.js';
import { findAdoption } from '../invoices/adoptions.js';
import { listDocumentRuns } from '../invoices/runTable.js';
import { needsReconciling } from '../prepaid/agreement.js';
import { listUnrecordedRuns } from '../prepaid/energySums.js';
import { findToday } from '../register/community.js';
import type { Register } from '../register/database.js';
import type { Office } from '../register/office.js';
import { areFilesHeld } from '../register/restoreHold.js';
import { findSettings } from '../register/settings.js';
import type { Caveat } from '../reports/caveats.js';
import { type Days, findMonth } from '../reports/energyStore.js';
import { listPendingCorrections } from '../sharing/completeness.js';
import { listUnexplainedSeals } from '../sharing/lostSeals.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { readFirstOwnedDay } from '../reports/tables.js';

const formatDays = ({ firstDay, lastDay }: Days): Record<'from' | 'to', string> => ({
  from: formatDay(firstDay),
  to: formatDay(lastDay),
});

function* inspectAccount(account: AccountBalance, span: Days): Generator<Caveat> {
  const { iban, date, bankCents: bank, differenceCents: difference } = account;
  if (date === undefined || bank === undefined) return;
  const { from, to } = formatDays(span);
  // An open gap falsifies every later balance, and an accepted one only hides its own payments.
  const gaps = account.gaps.filter(
    ({ after, before, isAccepted }) => after <= to && (!isAccepted || before >= from),
  );
  for (const { after, before, isAccepted } of gaps)
    yield {
      kind: isAccepted ? 'statementSkipped' : 'statementMissing',
      iban,
      days: { after, before },
    };
  const isAffected = account.unexplainedCents !== 0n || gaps.some((gap) => !gap.isAccepted);
  if (isAffected && difference !== 0n) {
    const cents = { bank, books: bank + difference, difference };
    yield { kind: 'balanceDiffers', iban, days: { date }, cents, members: [] };
  }
  // An account that was emptied before the span is taken to be closed.
  if (date < to && (bank !== 0n || date >= from))
    yield { kind: 'statementsEnd', iban, days: { date } };
}

function* inspectBank(register: Register, span: Days): Generator<Caveat> {
  for (const account of listAccountBalances(register)) yield* inspectAccount(account, span);
  if (listEntries(register, `${IS_WAITING} AND day <= ? LIMIT 1`, span.lastDay).length > 0)
    yield { kind: 'unassigned', members: [...findDoubtfulMembers(register)] };
  const orders = listMissingOrders(register).filter(({ day }) => day <= span.lastDay);
  if (orders.length > 0) yield { kind: 'ordersMissing', members: orders.map((one) => one.member) };
}

function* inspectBilling(register: Register, span: Days): Generator<Caveat> {
  const isInSpan = (run: Days): boolean =>
    run.firstDay <= span.lastDay && run.lastDay >= span.firstDay;
  const runs = listDocumentRuns(register);
  const lastBilledDay = runs.findLast(({ stage }) => stage !== 'frozen')?.lastDay;
  if (lastBilledDay === undefined) yield { kind: 'nothingBilled' };
  else if (lastBilledDay < span.lastDay)
    yield { kind: 'unbilled', days: { date: formatDay(lastBilledDay) } };
  for (const run of runs.filter(isInSpan))
    if (findAdoption(register, run.run)?.kind === 'lost')
      yield { kind: 'documentsLost', days: formatDays(run) };
  for (const [i, run] of runs.entries()) {
    const gap = { firstDay: run.lastDay + 1, lastDay: (runs[i + 1]?.firstDay ?? 0) - 1 };
    if (gap.firstDay <= gap.lastDay && isInSpan(gap))
      yield { kind: 'runsExpired', days: formatDays(gap) };
  }
  const ownedDay = readFirstOwnedDay(register);
  const splitsMonth = (day: number): boolean =>
    day > (runs[0]?.firstDay ?? day) && day < ownedDay && findMonth(day).firstDay !== day;
  if ([span.firstDay, span.lastDay + 1].some(splitsMonth))
    yield { kind: 'daysExpired', days: { date: formatDay(ownedDay) } };
  for (const run of listUnrecordedRuns(register).filter(isInSpan))
    yield { kind: 'energyMissing', days: formatDays(run) };
  if (findSettings(register) === undefined) return;
  const { from, to } = formatDays(span);
  // A changed value can change the share of every member.
  if (listPendingCorrections(register).some((one) => one.from <= to && one.to >= from))
    yield { kind: 'corrections' };
}

export async function listCaveats(office: Office, days: Days): Promise<Caveat[]> {
  const { register } = office;
  const span = { ...days, lastDay: Math.min(days.lastDay, findToday(register)) };
  const caveats = register.read(() => [
    ...inspectBank(register, span),
    ...inspectBilling(register, span),
  ]);
  try {
    if (areFilesHeld(register) || (await listUnexplainedSeals(office)).length > 0)
      caveats.push({ kind: 'restored' });
    if (await needsReconciling(office)) caveats.push({ kind: 'points', members: [] });
  } catch (error) {
    if (!(error instanceof ProtocolError) || error.code !== 'RPC_UNREACHABLE') throw error;
    caveats.push({ kind: 'nodeSilent', members: [] });
  }
  return caveats;
}

// A billing run of a prepaid market: the chain's books of some days, issued as documents.
import { largest } from '../../../core/src/amount.js';
import { DIRECTIONS } from '../../../core/src/sharing.js';
import { DAY_MS } from '../../../core/src/time.js';
import { findLocalDay, formatDay } from '../../../bills/src/sharing/calendar.js';
import { toldBy } from '../../../bills/src/statement/known.js';
import { fetchFirstBlockMs } from '../../../operator/src/chainTime.js';
import type { Parameters } from '../../../operator/src/connection/client.js';
import { reconcilePoints } from '../bank/reconcilePoints.js';
import type { Office } from '../register/office.js';
import { completeDrafts, type Issued, saveRunDocuments } from '../invoices/issue.js';
import { issueLetters } from '../letters/issue.js';
import type { BillingFinding, Rehearsal } from '../invoices/rehearsal.js';
import { listZeroFindings, type MeterRegister } from '../invoices/zeroDays.js';
import { noteReplacements } from '../invoices/replacements.js';
import { listDocumentRuns, takeSeries } from '../invoices/runTable.js';
import { type CloseConsent, checkConsent } from '../invoices/closeChecks.js';
import { openNumbering } from '../invoices/numbering.js';
import { readSetting } from '../register/settingTable.js';
import { checkDate } from '../register/trustedDate.js';
import {
  checkFirstDay,
  checkNoneLeftOpen,
  parseIssueDay,
  parseLastDay,
  parseSpan,
  type SpanWish,
} from '../invoices/span.js';
import { draftFees } from '../fees/issue.js';
import { recordHomeDays } from '../fees/memberDays.js';
import { readMeterBook } from '../members/meterBook.js';
import { findToday, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { findPrepaidRunEnd } from '../register/memberFacts.js';
import { addMember, listMembers, type Member } from '../register/members.js';
import { type Books, collectBooks } from './collect.js';
import { findUnconfirmed, type RunConfirmation } from './confirmation.js';
import { draftDocuments } from './documents.js';
import { recordPrepaidEnergy, sampleHours } from './energySums.js';
import { findDayStart, type HomeMembership, readMemberships } from './membership.js';
import { selectVat } from './redraft.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { fetchFirstWholeDay } from '../register/history.js';

type Reader = Pick<Office, 'register' | 'client' | 'onProgress'>;

/**
 * The day after the last run, or before any run the chosen day or the chain's first. Days that have
 * expired are left out: they were invoiced, even if a restored register does not know it.
 */
export async function findFirstUnbilledDay(
  { register, client }: Reader,
  parameters: Parameters,
): Promise<number> {
  const last = listDocumentRuns(register).at(-1);
  const { zone } = readCommunity(register);
  const keptDay = await fetchFirstWholeDay(client, zone);
  if (last !== undefined) return Math.max(last.lastDay + 1, keptDay);
  const { aheadMs } = toldBy(parameters).community;
  const startMs = (await fetchFirstBlockMs(client)) + Number(aheadMs);
  const firstDay = readSetting(register, 'firstDay') ?? 0;
  return Math.max(firstDay, keptDay, findLocalDay(zone, startMs));
}

interface Collected extends Pick<Rehearsal, 'firstDay' | 'lastDay' | 'isOver'> {
  readonly run: number;
  readonly community: Books['community'];
  readonly memberships: readonly HomeMembership[];
  readonly unconfirmed: RunConfirmation | undefined;
}

async function collectRun(
  { register, client, onProgress }: Reader,
  wish: SpanWish,
): Promise<Collected> {
  const parameters = await client.call('chain_parameters', {});
  const askedDay = parseLastDay(wish);
  const run = listDocumentRuns(register).length + 1;
  // A community that used to bill in another way begins with any month.
  const start = (run === 1 ? parseSpan(wish).start : undefined) ?? 0;
  const open = Math.max(await findFirstUnbilledDay({ register, client }, parameters), start);
  const firstDay = checkFirstDay({
    open,
    isFirstRun: run === 1,
    from: wish.from,
    lastDay: askedDay,
  });
  const { zone } = readCommunity(register);
  const { community } = toldBy(parameters);
  const tipMs = BigInt((await client.call('node_status', {})).time ?? 0);
  const tipDay = findLocalDay(zone, Number(tipMs + BigInt(community.aheadMs)));
  const lastDay = Math.max(firstDay, Math.min(askedDay, tipDay));
  const endDay = findPrepaidRunEnd(register, firstDay, lastDay);
  if (endDay < lastDay)
    throw new ExplainedError(
      'USAGE',
      explain('errors.prepaid.vatChanges', { day: formatDay(endDay) }),
    );
  const span = { from: formatDay(firstDay), to: formatDay(lastDay), zone };
  const books = await collectBooks(client, {
    parameters,
    span,
    book: readMeterBook({ dir: register.dir }),
    allowsNone: true,
    onProgress: (done, total) => onProgress?.('reading the books', done, total),
  });
  const memberships = await readMemberships(client, books, (done, total) =>
    onProgress?.('reading days', done, total),
  );
  const isQuiet = tipMs > findDayStart(books, askedDay + 1) + BigInt(DAY_MS);
  const isOver = askedDay < tipDay && (memberships.length > 0 ? books.isClosed : isQuiet);
  const unconfirmed = await findUnconfirmed(client, { firstDay, lastDay, zone });
  return { run, firstDay, lastDay, isOver, community, memberships, unconfirmed };
}

/** A day of which half or less was settled, as on moving in, shows nothing about the meter. */
function listRegisters(
  { home, daySums }: HomeMembership,
  { id: member, name }: Member,
  firstDay: number,
): MeterRegister[] {
  const most = daySums.reduce((max, { periods }) => largest(max, periods), 0n);
  return DIRECTIONS.map((direction) => {
    const days = daySums.flatMap(({ periods, importWh, exportWh }, i) => {
      const energy = direction === 'consumption' ? importWh : exportWh;
      const day = [firstDay + i, { energy, intervals: Number(periods) }] as const;
      return 2n * periods > most ? [day] : [];
    });
    return { member, name, point: home.number, direction, days: new Map(days) };
  });
}

/** Inside a transaction, because a home that the register lacks becomes a member. */
function issueRun(register: Register, collected: Collected, day: number): Rehearsal {
  const { run, memberships } = collected;
  const { currency, name, moneyDecimals } = collected.community;
  const own = readCommunity(register);
  const issuing = { register, community: { ...own, name: own.name || name }, run, day, currency };
  const common = {
    moneyDecimals: Number(moneyDecimals),
    isUnconfirmed: collected.unconfirmed !== undefined,
  };
  const series = takeSeries(register, { isNewRun: true });
  const takeNumber = openNumbering(register, { run, day, series });
  const members = new Map(listMembers(register).map((member) => [member.account, member]));
  const issued: Issued[] = [];
  const findings: BillingFinding[] = [];
  const registers: MeterRegister[] = [];
  const newMembers: number[] = [];
  for (const membership of memberships) {
    const { home, from, to, days } = membership;
    const known =
      members.get(home.account) ?? addMember(register, { name: home.name, account: home.account });
    if (!members.has(home.account)) newMembers.push(known.id);
    const { member, terms } = selectVat(register, { ...known, name: known.name || home.name }, to);
    recordHomeDays(register, member.id, membership.feeDays);
    registers.push(...listRegisters(membership, member, collected.firstDay));
    const drafts = draftDocuments(issuing, { ...membership, ...common, member, terms, takeNumber });
    if (drafts.length === 0) continue;
    const who = { member, isCorrection: false };
    issued.push({ ...who, days, documents: completeDrafts(issuing, who, drafts) });
    if (home.quality.substituted > 0)
      findings.push({
        kind: 'estimated',
        member: member.id,
        name: member.name,
        point: home.number,
        direction: undefined,
        from,
        to,
        intervals: home.quality.substituted,
      });
  }
  // The estimates for a silent meter may be zeros too, and have their own finding.
  const estimated = new Map(findings.map(({ member, intervals }) => [member, intervals]));
  const zeros = listZeroFindings(registers, { zone: own.zone, firstDay: collected.firstDay });
  findings.push(...zeros.filter((one) => one.intervals > (estimated.get(one.member) ?? 0)));
  const fees = draftFees(issuing, { ...collected, takeNumber, earlier: issued });
  fees.record();
  const noted = noteReplacements(register, collected.lastDay, fees.issued);
  return { ...collected, currency, issued: noted, findings, newMembers };
}

/** Stores nothing. Throws USAGE, NOT_SUPPORTED. */
export async function rehearsePrepaidRun(office: Reader, wish: SpanWish): Promise<Rehearsal> {
  const { register } = office;
  const collected = await collectRun(office, wish);
  return register.rehearse(() => issueRun(register, collected, findToday(register)));
}

/** The caller holds the books. Throws NOT_READY until the days are settled, USAGE, CHECK_FAILED. */
export async function closePrepaidRun(
  office: Reader,
  wish: SpanWish & CloseConsent & { readonly date?: string | undefined },
): Promise<number> {
  const { register } = office;
  await checkDate(office);
  const collected = await collectRun(office, wish);
  const { run, firstDay, lastDay } = collected;
  checkNoneLeftOpen(wish, firstDay);
  if (!collected.isOver)
    throw new ExplainedError(
      'NOT_READY',
      explain('errors.prepaid.notSettled', { day: formatDay(parseLastDay(wish)) }),
    );
  const { unconfirmed } = collected;
  if (unconfirmed?.isAwaited && !wish.allowUnconfirmed) {
    const { confirmed, settled } = unconfirmed;
    const day = formatDay(lastDay + 2);
    throw new ExplainedError(
      'NOT_READY',
      explain('errors.prepaid.unconfirmed', { confirmed, settled, day }),
    );
  }
  await reconcilePoints(office);
  register.transact(() => {
    const today = findToday(register);
    const day = parseIssueDay(wish.date, { lastDay, today }) ?? today;
    const { issued } = issueRun(register, collected, day);
    checkConsent({ issued }, wish);
    saveRunDocuments(register, { run, firstDay, lastDay, day, stage: 'closed' }, issued);
    issueLetters(register);
    recordPrepaidEnergy(register, collected, issued);
    for (const { member } of issued.filter(({ documents }) => documents[0]?.source !== 'fees'))
      register.run(
        'INSERT INTO document_accounts VALUES (?, ?, ?)',
        run,
        member.id,
        member.account,
      );
  });
  await sampleHours(office, collected);
  return run;
}

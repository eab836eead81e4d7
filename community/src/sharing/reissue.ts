// Bills a closed run again, for members whose documents are cancelled (docs/operators/invoices.md).
// It publishes nothing: the days keep their sums, and the next close stores their new versions and
// corrects the other members.
import { isDeepStrictEqual } from 'node:util';
import {
  type BilledState,
  createInvoiceData,
  type Deduction,
} from '../../../bills/src/sharing/bill.js';
import { splitBill } from '../../../bills/src/document/fromBill.js';
import type { BillingDocument } from '../../../bills/src/document/model.js';
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import { combineRevisions } from '../../../bills/src/sharing/revision.js';
import { present } from '../../../core/src/assert.js';
import type { Hash } from '../../../core/src/hash.js';
import { invoiceMessages } from '../../../messages/generated/all/invoice.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { bytesOf } from '../../../operator/src/signing/submit.js';
import { listAdoptions } from '../invoices/adoptions.js';
import type { Redraft } from '../invoices/cancellations.js';
import type { StoredDocument } from '../invoices/documents.js';
import { type Draft, selectLanguage } from '../invoices/issue.js';
import { readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import type { Member } from '../register/members.js';
import {
  billMember,
  keepTerms,
  type Pricing,
  selectTerms,
  selectVatDays,
  selectVatStatus,
} from './billMember.js';
import { type Books, fetchPrices } from './books.js';
import { listChainRuns, refuseMissingRun } from './chainRuns.js';
import { type CloseOptions, checkFindings } from './close.js';
import { listChangedDays, listCorrectableRuns } from './corrections.js';
import { createCalendars, type Finding, Findings } from './days.js';
import { wordLines } from './documents.js';
import { type MemberDays, recordMemberDays, sumMemberDays } from './energySums.js';
import { correctDay, describeRun } from './freeze.js';
import { listRuns, listTouchedDays, type Run } from './frozen.js';
import { listInvoices, saveInvoice } from './invoices.js';
import { explainMarketErrors } from './marketErrors.js';
import { countTariffsInForce } from './memberCorrections.js';
import { recordReissuedFacts } from './pendingCorrections.js';
import { readBilledState, saveRevision } from './revisions.js';
import { openPointNames } from '../register/pointNames.js';

/** The runs whose days a document bills. Those of a correction are earlier than its own. */
export function listBilledRuns(register: Register, { document, member }: StoredDocument): number[] {
  const [from, to] = [parseDay(document.from), parseDay(document.to)];
  const runs = listRuns(register).filter(
    ({ firstDay, lastDay }) => firstDay <= to && from <= lastDay,
  );
  if (runs.length < 2) return runs.map(({ run }) => run);
  const correction = listInvoices(register, { run: document.run, member }).find(
    (one) => one.isCorrection,
  );
  return correction?.data.revisions?.map(({ run }) => Number(run)) ?? runs.map(({ run }) => run);
}

/** Neither the invoices nor the corrections of a lost run can be cancelled. */
function findReissuableRun(register: Register, number: number): Run | undefined {
  const sql = 'SELECT 1 FROM revisions WHERE run = ? AND byRun = ? AND isCorrection LIMIT 1';
  const isLost = listAdoptions(register).some(
    ({ run, kind }) => kind === 'lost' && (run === number || register.get(sql, number, run)),
  );
  return isLost ? undefined : listCorrectableRuns(register).find(({ run }) => run === number);
}

export const isFinal = (register: Register, run: number): boolean =>
  findReissuableRun(register, run) === undefined;

/** What the corrections behind the `kept` documents have billed for the run. */
function listDeductions(
  pricing: Pricing,
  { member, run }: { readonly member: number; readonly run: Run },
  kept: readonly BillingDocument[],
): Deduction[] {
  return [...new Set(kept.map((document) => document.run))].flatMap((byRun) => {
    const bills = listInvoices(pricing.register, { run: byRun, member });
    const { data } = present(
      bills.find(({ isCorrection }) => isCorrection),
      'a bill is kept as long as the values of the runs that it corrects',
    );
    // A correction of release 0.7.0 names no revisions, and kept the terms of the run.
    const named = data.revisions?.find((one) => Number(one.run) === run.run);
    const before = named?.before ?? readBilledState(pricing, { member, run, byRun });
    const after =
      named?.after ?? billMember(pricing, { member, run, asOf: byRun }, keepTerms(before)).state;
    return isDeepStrictEqual(before, after) ? [] : { number: data.number, before, after };
  });
}

interface Rebilled {
  readonly state: BilledState;
  readonly energy: MemberDays;
}

/** The changed days are allocated as the next close will store them, and are not kept. */
function billAgain(books: Books, pricing: Pricing, run: Run, members: readonly Member[]) {
  const { register, settings } = books;
  return register.rehearse(() => {
    const asOf = listRuns(register).length + 1;
    const findings = new Findings();
    const correcting = { register, settings, run: asOf, findings, sources: new Set<number>() };
    const touched = listTouchedDays(register).filter(
      ({ day }) => run.firstDay <= day && day <= run.lastDay,
    );
    for (const changed of listChangedDays(register, pricing.findCalendar, touched))
      correctDay(correcting, changed);
    const tariffs = countTariffsInForce(pricing, run);
    const states = new Map<number, Rebilled>();
    for (const member of members) {
      const terms = selectTerms(pricing, member, { tariffs });
      const { state } = billMember(pricing, { member: member.id, run, asOf }, terms);
      states.set(member.id, { state, energy: sumMemberDays(register, member.id, run) });
    }
    return { states, findings: findings.list() };
  });
}

/** What the first document said of the member's values still holds, unless they have changed. */
function keepRemarks(state: BilledState, cancelled: readonly BillingDocument[], run: Run) {
  const original = cancelled.find((document) => document.run === run.run);
  return state.hasOtherShares === undefined ? (original?.remarks ?? []) : [];
}

function createRedraft(
  pricing: Pricing,
  { run, chainId }: { readonly run: Run; readonly chainId: Hash },
  rebilled: ReadonlyMap<number, Rebilled>,
): Redraft {
  const { register, prices } = pricing;
  const [community, byRun] = [readCommunity(register), listRuns(register).length + 1];
  return (stored, { day, takeNumber, cancelled, kept }) => {
    const { state, energy } = rebilled.get(stored.id) as Rebilled;
    recordMemberDays(register, stored.id, energy);
    const member = { ...stored, vat: selectVatStatus([state]) };
    if (state.points.length + cancelled.length + kept.length > 0)
      saveRevision(
        register,
        { member: member.id, run: run.run, byRun, isCorrection: false },
        state,
      );
    recordReissuedFacts(register, member.id, run);
    const deducted = listDeductions(pricing, { member: member.id, run }, kept);
    const revisions = [{ run: String(run.run), after: state }];
    const amounts = combineRevisions(revisions, deducted);
    if (amounts.lines.length + amounts.vatLines.length === 0) return { member, drafts: [] };
    const facts = createInvoiceData({
      ...describeRun(register, { chainId, issueDay: day }, run),
      kind: 'reissue',
      number: takeNumber(),
      member,
      days: [],
      amounts,
      vatDays: selectVatDays(state),
      revisions,
    });
    const data = { ...facts, points: state.points, ...(deducted.length > 0 && { deducted }) };
    const [first] = listInvoices(register, { run: run.run, member: member.id });
    saveInvoice(register, member, { data, exposedIntervals: first?.exposedIntervals ?? 0 });
    const states = [state, ...deducted.flatMap(({ before, after }) => [before, after])];
    const dates = states
      .flatMap(({ points }) => points.flatMap(({ from, to }) => [from, to]))
      .sort();
    const language = selectLanguage(community, member);
    const notes = deducted.map(({ number }) => invoiceMessages[language].deducts({ number }));
    const drafts = splitBill(data, prices.tariffs.slice(0, Number(state.tariffs))).map(
      (part): Draft => ({
        ...part,
        lines: wordLines(part.lines, language, openPointNames(register, member.id)),
        prepaidCents: 0n,
        corrects: [],
        from: dates[0] as string,
        to: dates.at(-1) as string,
        remarks: [...keepRemarks(state, cancelled, run), ...notes],
      }),
    );
    return { member, drafts };
  };
}

export interface OpenedRedraft {
  readonly redraft: Redraft;
  /** The missing and provisional values among those that changed since the close. */
  readonly findings: readonly Finding[];
}

/**
 * Fetches the prices, and returns a function for the caller's transaction. Throws CONFLICT for a
 * final run and while the register lacks runs; that function throws as a close does.
 */
export async function prepareReissue(
  books: Books,
  number: number,
  consent: Pick<CloseOptions, 'allowGaps' | 'allowProvisional' | 'dryRun'>,
): Promise<(members: readonly Member[]) => OpenedRedraft> {
  const { register, client, settings } = books;
  const [missing] = await listChainRuns(books);
  if (missing !== undefined) throw refuseMissingRun(books, missing);
  const run = findReissuableRun(register, number);
  if (run === undefined)
    throw new ExplainedError('CONFLICT', explain('errors.reissue.runFinal', { run: number }));
  const chainId = bytesOf((await client.call('chain_parameters', {})).chainId) as Hash;
  const prices = await fetchPrices(books);
  const pricing = { register, prices, findCalendar: createCalendars(settings) };
  return (members) => {
    const { states, findings } = explainMarketErrors(() => billAgain(books, pricing, run, members));
    checkFindings(findings, books, consent);
    return { redraft: createRedraft(pricing, { run, chainId }, states), findings };
  };
}

// A member's correction: what the facts in force give for earlier runs, less what was issued
// (docs/operators/sharing.md).
import { isDeepStrictEqual } from 'node:util';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Invoice } from '../../../market/src/sharing/invoice.js';
import type { BilledState, InvoiceData, Revision } from '../../../bills/src/sharing/bill.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { combineRevisions } from '../../../bills/src/sharing/revision.js';
import { listAdoptions } from '../invoices/adoptions.js';
import { listLateFacts } from '../register/memberFacts.js';
import type { Member } from '../register/members.js';
import { readSettings } from '../register/settings.js';
import {
  billMember,
  keepTerms,
  listTariffNumbers,
  type Pricing,
  selectTerms,
} from './billMember.js';
import { listCorrectableRuns, listCorrectedRuns } from './corrections.js';
import { listDays, listRuns, type Run } from './frozen.js';
import { listInvoices, listReissues } from './invoices.js';
import {
  findLastOwnRun,
  findRevision,
  listDeferringRuns,
  listRecentRevisions,
  readBilledState,
  saveRevision,
} from './revisions.js';

export interface CorrectionContext extends Pricing {
  /** The run that carries the corrections; its versions of the changed days are stored. */
  readonly run: number;
}

interface Change {
  readonly run: Run;
  readonly before: BilledState;
  readonly after: BilledState;
}

export interface CorrectedRun {
  readonly run: Run;
  /** The member's bill of that run that is not cancelled. */
  readonly invoice: InvoiceData | undefined;
  /** Of an adopted run: whether this is the first bill for its days, or corrects a lost one. */
  readonly adopted: 'unbilled' | 'billed' | undefined;
  /** Whether prices, a group or VAT changed, and no energy. */
  readonly isRepriced: boolean;
}

export interface Correction {
  readonly amounts: Invoice;
  readonly remarks: readonly string[];
  readonly revisions: readonly Revision[];
  /** The runs whose amounts change. */
  readonly corrected: readonly CorrectedRun[];
}

function changesCents({ run, before, after }: Change): boolean {
  const alike = { run: String(run.run), before, after: { ...after, tariffs: before.tariffs } };
  return combineRevisions([alike]).lines.some(({ cents }) => cents !== 0n);
}

function describeChange({ register }: Pricing, member: number, change: Change): CorrectedRun {
  const { run, before, after } = change;
  const of = { run: run.run, member };
  const bills = [...listInvoices(register, of), ...listReissues(register, of)];
  const invoice = bills.findLast(({ isCorrection }) => !isCorrection)?.data;
  const kind = listAdoptions(register).find((adoption) => adoption.run === run.run)?.kind;
  const isFirst = kind !== 'lost' && before.lines.length === 0;
  const listTerms = ({ tariffs, vatDays, points }: BilledState) => [
    tariffs,
    vatDays.map(({ vat, ratePpm }, i) => [vat, ratePpm, i > 0 && vatDays[i]?.from]),
    [...new Set(points.map(({ group }) => group))],
  ];
  const hasSameEnergy =
    before.boughtMicroKwh === after.boughtMicroKwh && before.soldMicroKwh === after.soldMicroKwh;
  return {
    run,
    invoice: before.points.length > 0 ? invoice : undefined,
    adopted: kind && (isFirst ? 'unbilled' : 'billed'),
    isRepriced: hasSameEnergy && !isDeepStrictEqual(listTerms(before), listTerms(after)),
  };
}

function formatRemark({ run, invoice, adopted, isRepriced }: CorrectedRun): string {
  const days = `${formatDay(run.firstDay)} to ${formatDay(run.lastDay)}`;
  if (adopted === 'unbilled') return `Bills the days ${days}, for which no invoice was sent.`;
  const what = invoice === undefined ? `the days ${days}` : `invoice ${invoice.number} (${days})`;
  const cause = isRepriced
    ? 'a price, the tariff group or VAT'
    : "meter values or a point's holder";
  return `Corrects ${what}, because ${cause} changed afterwards.`;
}

/** Undefined if no cent changes. */
function combineChanges(
  pricing: Pricing,
  member: number,
  all: readonly Change[],
): Correction | undefined {
  const changes = all.filter(changesCents);
  const revisions = changes.map(({ run, before, after }) => ({
    run: String(run.run),
    before,
    after,
  }));
  const amounts = combineRevisions(revisions);
  // Changes to two runs can cancel, and a bill without a document would skip a number.
  if (amounts.lines.length + amounts.vatLines.length === 0) return undefined;
  const corrected = changes.map((change) => describeChange(pricing, member, change));
  return { amounts, revisions, corrected, remarks: corrected.map(formatRemark) };
}

/** Tells if a member's days in a run were allocated again, or revised since the last close. */
function openRevised({ register, run: byRun }: CorrectionContext) {
  const allocated = new Set(listCorrectedRuns(register, byRun).map(({ run }) => run));
  const recent = new Set(
    listRecentRevisions(register, byRun).map((one) => `${one.member} ${one.run}`),
  );
  return (member: number, { run }: Run): boolean =>
    allocated.has(run) || recent.has(`${member} ${run}`);
}

/** Computes the corrections of a closed run again, by the terms that it recorded. */
export function prepareCorrections(
  context: CorrectionContext,
): (member: number) => Correction | undefined {
  const { register, run: byRun } = context;
  if (listDeferringRuns(register).includes(byRun)) return () => undefined;
  const earlier = listRuns(register).filter(({ run }) => run < byRun);
  const isRevised = openRevised(context);
  return (member) => {
    const changes = earlier
      .filter((run) => isRevised(member, run))
      .map((run): Change => {
        const before = readBilledState(context, { member, run, byRun });
        const recorded = findRevision(register, {
          member,
          run: run.run,
          byRun,
          isCorrection: true,
        });
        const span = { member, run, asOf: byRun };
        return {
          run,
          before,
          after: billMember(context, span, keepTerms(recorded ?? before)).state,
        };
      });
    return combineChanges(context, member, changes);
  };
}

/** How many of the published versions it takes to price a run's days as they hold now. */
export const countTariffsInForce = ({ prices }: Pricing, run: Run): number =>
  listTariffNumbers(prices.tariffs, listDays(run)).at(-1) ?? 0;

/**
 * Returns a function that bills a member's earlier runs from the facts in force, records what then
 * stands billed, and gives the correction. It throws NOT_FOUND for a missing group or price.
 */
export function openCorrections(
  context: CorrectionContext,
): (member: Member) => Correction | undefined {
  const { register, run: byRun } = context;
  const followsPrices = readSettings(register).closedDays === 'correct';
  const runs = listCorrectableRuns(register).filter(({ run }) => run < byRun);
  const inForce = new Map(runs.map((run) => [run, countTariffsInForce(context, run)]));
  const lateFacts = listLateFacts(register, findLastOwnRun(register, byRun)?.lastDay ?? 0);
  const isRevised = openRevised(context);
  const revise = (member: Member, run: Run, newest: number): Change[] => {
    const key = { member: member.id, run: run.run, byRun };
    const hasOldPrices =
      followsPrices &&
      newest !== run.tariffs.at(-1) &&
      findRevision(register, { ...key, isCorrection: false })?.tariffs !== String(newest);
    const hasLateFacts = (lateFacts.get(member.id) ?? Infinity) <= run.lastDay;
    if (!hasOldPrices && !hasLateFacts && !isRevised(member.id, run)) return [];
    const before = readBilledState(context, { ...key, run });
    const bill = (tariffs: number): BilledState => {
      const terms = selectTerms(context, member, { tariffs, billed: before });
      return billMember(context, { member: member.id, run, asOf: byRun }, terms).state;
    };
    const after = followsPrices ? bill(newest) : billWithKeptPrices(bill, before, newest);
    if (before.points.length + after.points.length === 0 || isDeepStrictEqual(before, after))
      return [];
    saveRevision(register, { ...key, isCorrection: true }, after);
    return [{ run, before, after }];
  };
  return (member) => {
    const changes = [...inForce].flatMap(([run, newest]) => revise(member, run, newest));
    return combineChanges(context, member.id, changes);
  };
}

/** A group that only a later version has takes the member to that version. */
function billWithKeptPrices(
  bill: (tariffs: number) => BilledState,
  before: BilledState,
  newest: number,
): BilledState {
  try {
    return bill(Number(before.tariffs));
  } catch (error) {
    if (error instanceof ProtocolError && error.code === 'NOT_FOUND') return bill(newest);
    throw error;
  }
}

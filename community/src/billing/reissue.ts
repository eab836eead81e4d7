// Cancels documents and issues them again from the facts in force, in either kind of community
// (docs/operators/invoices.md).
import type { BillingDocument } from '../../../bills/src/document/model.js';
import { sumOf } from '../../../core/src/amount.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { type Batch, cancelBatch, listBatches } from '../bank/batches.js';
import { HAS_ITEM } from '../bank/orderParts.js';
import { isPending, listOrders } from '../bank/orders.js';
import { type Cancelling, cancelDocument, type Redraft } from '../invoices/cancellations.js';
import { saveDocuments } from '../invoices/documents.js';
import { redraftFees } from '../fees/issue.js';
import { completeDrafts, type Issued } from '../invoices/issue.js';
import { issueLetters } from '../letters/issue.js';
import { openNumbering } from '../invoices/numbering.js';
import { listDocumentRuns, selectDocumentRun } from '../invoices/runTable.js';
import { chooseKindOfRun } from '../kinds/choose.js';
import type { PreparedReissue, Reader } from '../kinds/kind.js';
import { findToday, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import type { Member } from '../register/members.js';
import { checkDate } from '../register/trustedDate.js';
import { explainFinding } from '../sharing/days.js';
import { holdBooks } from '../sharing/lock.js';
import {
  type Case,
  type Standing,
  type ReissueWish,
  listCases,
  NO_ENERGY,
} from './reissueCases.js';
import { haveSameContent } from '../invoices/sameContent.js';
import { listFeeLines } from '../../../bills/src/document/feeLines.js';

export const MAX_REASON_CHARS = 200;
const MAX_NAMED_FINDINGS = 20;

export interface ReissueRow {
  /** The member's `id`. */
  readonly member: number;
  readonly memberNumber: string;
  readonly name: string;
  /** The numbers of the cancelled documents, of their cancellations and of the new ones. */
  readonly cancelled: readonly string[];
  readonly cancellations: readonly string[];
  readonly reissued: readonly string[];
  /** Gross; positive where the member pays. */
  readonly cancelledCents: bigint;
  readonly newCents: bigint;
}

export interface ReissueResult {
  readonly rows: readonly ReissueRow[];
  /** How many documents stay, because nothing on them would change. */
  readonly unchanged: number;
  /** Whether `reissue` may be false. */
  readonly canOnlyCancel: boolean;
  /** The bank files that hold a cancelled document, and that no statement has shown yet. */
  readonly waitingFiles: readonly Batch[];
  /** All cancelled documents, and all new ones with the cancellations, in the order of issue. */
  readonly cancelled: readonly string[];
  readonly documents: readonly string[];
  /** Missing and provisional values among those that changed since the close. */
  readonly findings: readonly { readonly kind: string; readonly text: Explanation }[];
}

interface Reissuing extends Cancelling {
  readonly currency: string;
  readonly reissue: boolean;
  readonly redrafts: ReadonlyMap<number, Redraft>;
}

/** A new document names the cancelled ones of its side, or else the member's others. */
function markReissued(
  { reason }: Cancelling,
  {
    member,
    cancelled,
  }: { readonly member: Member; readonly cancelled: readonly BillingDocument[] },
  documents: readonly BillingDocument[],
): BillingDocument[] {
  if (documents.length > 0 && member.name.trim() === '')
    throw new ExplainedError(
      'CHECK_FAILED',
      explain('errors.invoices.nameless', { who: member.number }),
    );
  return documents.map((plain) => {
    const alike = cancelled.filter(({ side }) => side === plain.side);
    const replaces = (alike.length > 0 ? alike : cancelled).map(({ number, date }) => ({
      number,
      date,
    }));
    return { ...plain, replaces, reason };
  });
}

const selectOfRun = (all: readonly Standing[], run: number): BillingDocument[] =>
  all.flatMap((one) => (one.runs.includes(run) ? one.document : []));

type Outcome = Readonly<
  Record<'originals' | 'cancellations' | 'reissued', readonly BillingDocument[]>
>;

function reissueCase(reissuing: Reissuing, one: Case): Outcome {
  const { member, documents, runs, fees } = one;
  const { register, day, currency, takeNumber } = reissuing;
  const originals = [...documents, ...fees];
  const cancellations = originals.map((stored) => cancelDocument(reissuing, stored));
  const own = readCommunity(register);
  const community = { ...own, name: own.name || (originals[0]?.document.community.name ?? '') };
  const addFees = ({ run, number }: BillingDocument, energy?: Issued): BillingDocument[] => {
    const issuing = { register, community, run, day, currency };
    const { issued, record } = redraftFees(issuing, { member, number, energy }, takeNumber);
    record();
    return issued.flatMap(({ documents: some }) => some);
  };
  const reissued = runs.flatMap((run) => {
    const [cancelled, kept] = [selectOfRun(documents, run), selectOfRun(one.kept, run)];
    const redraft = reissuing.redrafts.get(run) as Redraft;
    const { member: billed, drafts } = redraft(member, { day, takeNumber, cancelled, kept });
    const who = { member: billed, isCorrection: false };
    const energy = completeDrafts({ register, community, run, day, currency }, who, drafts);
    const withFees = cancelled.find((document) => listFeeLines(document).length > 0);
    const all = withFees ? addFees(withFees, { ...who, documents: energy, days: [] }) : energy;
    return markReissued(reissuing, { member: billed, cancelled }, all);
  });
  for (const { document } of reissuing.reissue ? fees : [])
    reissued.push(...markReissued(reissuing, { member, cancelled: [document] }, addFees(document)));
  saveDocuments(
    register,
    reissued.map((document) => ({ member: member.id, document })),
  );
  return { originals: originals.map(({ document }) => document), cancellations, reissued };
}

const createRow = (
  member: Member,
  { originals, cancellations, reissued }: Outcome,
): ReissueRow => ({
  member: member.id,
  memberNumber: member.number,
  name: member.name,
  cancelled: originals.map(({ number }) => number),
  cancellations: cancellations.map(({ number }) => number),
  reissued: reissued.map(({ number }) => number),
  cancelledCents: sumOf(originals.map(({ grossCents }) => grossCents)),
  newCents: sumOf(reissued.map(({ grossCents }) => grossCents)),
});

/** Leaves out what would come out the same. The caller rolls the trial back. */
function dropUnchanged(trial: Reissuing, one: Case): Case {
  const isChanged = (part: Case): boolean => {
    const { originals, reissued } = reissueCase(trial, part);
    return !haveSameContent(originals, reissued);
  };
  const energy = isChanged({ ...one, fees: [] }) ? one : { ...one, ...NO_ENERGY };
  return {
    ...energy,
    fees: one.fees.filter((fee) => isChanged({ ...one, ...NO_ENERGY, fees: [fee] })),
  };
}

/** Inside the caller's transaction. */
function reissueCases(
  { register, onProgress }: Reader,
  given: Pick<Reissuing, 'reason' | 'currency' | 'redrafts'>,
  { cases, wish }: { readonly cases: readonly Case[]; readonly wish: ReissueWish },
): Pick<ReissueResult, 'rows' | 'unchanged'> {
  const [day, run] = [findToday(register), listDocumentRuns(register).at(-1)?.run ?? 0];
  const common = { ...given, register, day, reissue: wish.reissue !== false };
  const mapCases = <Result>(
    some: readonly Case[],
    work: (reissuing: Reissuing, one: Case) => Result,
  ): Result[] => {
    const reissuing = { ...common, takeNumber: openNumbering(register, { run, day }) };
    return some.map((one, i) => {
      onProgress?.('computing invoices', i + 1, some.length);
      return work(reissuing, one);
    });
  };
  const takesAll = wish.run === undefined || wish.includesUnchanged;
  const changed = takesAll ? cases : register.rehearse(() => mapCases(cases, dropUnchanged));
  const rows = mapCases(changed, (reissuing, one) =>
    createRow(one.member, reissueCase(reissuing, one)),
  );
  const count = (some: readonly Case[]): number =>
    some.flatMap((one) => [...one.documents, ...one.fees]).length;
  return {
    rows: rows.filter((row) => row.cancelled.length + row.reissued.length > 0),
    unchanged: count(cases) - count(changed),
  };
}

function listWaitingFiles(register: Register, cancelled: readonly string[]): Batch[] {
  const ids = cancelled.flatMap((number) =>
    listOrders(register, HAS_ITEM, number).flatMap((order) =>
      isPending(order) ? order.batch : [],
    ),
  );
  const waiting = new Set(ids);
  return waiting.size === 0 ? [] : listBatches(register).filter(({ id }) => waiting.has(id));
}

/** Throws USAGE. */
function readReason({ reason = '', dryRun }: ReissueWish): string {
  const text = reason.normalize('NFC').replace(/\s+/g, ' ').trim();
  if ((text !== '' || dryRun === true) && text.length <= MAX_REASON_CHARS && !/\p{Cc}/u.test(text))
    return text;
  throw new ExplainedError('USAGE', explain('errors.reissue.noReason', { most: MAX_REASON_CHARS }));
}

async function cancelAndReissue(office: Reader, wish: ReissueWish): Promise<ReissueResult> {
  const { register, client } = office;
  const reason = readReason(wish);
  if (wish.dryRun !== true) await checkDate(office);
  const { currency } = (await client.call('chain_parameters', {})).money;
  const prepared = new Map<number, PreparedReissue>();
  for (const number of new Set(listCases(register, wish).flatMap(({ runs }) => runs))) {
    const run = selectDocumentRun(register, number);
    prepared.set(number, await chooseKindOfRun(register, number).prepareReissue(office, run, wish));
  }
  const work = (): ReissueResult => {
    for (const id of wish.stoppedFiles ?? []) cancelBatch(register, id, true);
    // A member may have been edited meanwhile.
    const cases = listCases(register, wish);
    const opened = [...prepared].map(([run, open]) => ({
      run,
      ...open(cases.flatMap(({ member, runs }) => (runs.includes(run) ? member : []))),
    }));
    const redrafts = new Map(opened.map(({ run, redraft }) => [run, redraft]));
    const { rows, unchanged } = reissueCases(
      office,
      { reason, currency, redrafts },
      { cases, wish },
    );
    if (rows.length + unchanged === 0)
      throw new ExplainedError('NOT_FOUND', explain('errors.reissue.nothing'));
    const cancelled = rows.flatMap((row) => row.cancelled);
    const waitingFiles = listWaitingFiles(register, cancelled);
    issueLetters(register);
    const findings = opened.flatMap((one) => one.findings);
    return {
      rows,
      unchanged,
      canOnlyCancel: wish.number !== undefined && cases.every(({ runs }) => runs.length === 0),
      waitingFiles,
      cancelled,
      documents: rows.flatMap(({ cancellations, reissued }) => [...cancellations, ...reissued]),
      findings: ['gap', 'provisional'].flatMap((kind) =>
        findings
          .filter((finding) => finding.kind === kind)
          .slice(0, MAX_NAMED_FINDINGS)
          .map((finding) => ({ kind, text: explainFinding(finding) })),
      ),
    };
  };
  return wish.dryRun === true ? register.rehearse(work) : register.transact(work);
}

/**
 * All or nothing; a dry run stores nothing. The caller backs up afterwards, which releases the
 * documents. Throws USAGE, NOT_FOUND, CONFLICT, and CHECK_FAILED as a close does.
 */
export function reissueDocuments(office: Reader, wish: ReissueWish): Promise<ReissueResult> {
  const work = (): Promise<ReissueResult> => cancelAndReissue(office, wish);
  return wish.dryRun === true ? work() : holdBooks(office.register, work);
}

/** For the audit log. The reason is the operator's text, and may name a member. */
export const describeReissue = ({ number, run }: ReissueWish): string =>
  number === undefined ? `run ${run}` : `document ${number}`;

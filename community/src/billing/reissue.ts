// Cancels documents and issues them again from the facts in force, in either kind of community
// (docs/operators/invoices.md).
import type { BillingDocument } from '../../../bills/src/document/model.js';
import { sumOf } from '../../../core/src/amount.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import {
  type Cancelling,
  cancelDocument,
  findCancellation,
  type Redraft,
} from '../invoices/cancellations.js';
import { listDocuments, type StoredDocument, saveDocuments } from '../invoices/documents.js';
import { redraftFees } from '../fees/issue.js';
import { completeDrafts } from '../invoices/issue.js';
import { openNumbering } from '../invoices/numbering.js';
import { findInterruptedRun, listDocumentRuns, selectDocumentRun } from '../invoices/runTable.js';
import { chooseKindOfRun } from '../kinds/choose.js';
import type { PreparedReissue, Reader, ReissueConsent } from '../kinds/kind.js';
import { findToday, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { findMember, listMembers, type Member } from '../register/members.js';
import { checkDate } from '../register/trustedDate.js';
import { explainFinding } from '../sharing/days.js';
import { holdBooks } from '../sharing/lock.js';

export const MAX_REASON_CHARS = 200;
const MAX_NAMED_FINDINGS = 20;

export interface ReissueWish extends ReissueConsent {
  /** One of these two: a document, or all that bill the days of a run. */
  readonly number?: string | undefined;
  readonly run?: number | undefined;
  /** It is printed on the new documents. A dry run needs none. */
  readonly reason?: string | undefined;
  /** False only cancels. That is for one document of fees, because all energy must be billed. */
  readonly reissue?: boolean | undefined;
}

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
  /** Whether `reissue` may be false. */
  readonly canOnlyCancel: boolean;
  /** All cancelled documents, and all new ones with the cancellations, in the order of issue. */
  readonly cancelled: readonly string[];
  readonly documents: readonly string[];
  /** Missing and provisional values among those that changed since the close. */
  readonly findings: readonly { readonly kind: string; readonly text: Explanation }[];
}

/** A document that is neither cancelled nor a cancellation, and the runs whose days it bills. */
interface Standing extends StoredDocument {
  readonly runs: readonly number[];
}

/** All that is cancelled for one member, and the runs that are billed again. */
interface Case {
  readonly member: Member;
  readonly documents: readonly Standing[];
  /** Corrections of those runs that stay, because they also correct a final run. */
  readonly kept: readonly Standing[];
  readonly runs: readonly number[];
  /** Documents of fees and free lines. Each stands alone. */
  readonly fees: readonly StoredDocument[];
}

const isFees = ({ document }: StoredDocument): boolean => document.source === 'fees';

const isStanding = (register: Register, { document }: StoredDocument): boolean =>
  document.cancels === undefined && findCancellation(register, document.number) === undefined;

/** The member's energy documents that may bill days of those runs. */
function listStanding(register: Register, member: number, runs: readonly number[]): Standing[] {
  const sql = `SELECT number FROM documents WHERE member = ? AND run >= ? AND data ->> '$.from' <=
    (SELECT date(lastDay * 86400, 'unixepoch') FROM document_runs WHERE run = ?) ORDER BY id`;
  return register
    .all<{ number: string }>(sql, member, Math.min(...runs), Math.max(...runs))
    .flatMap(({ number }) => listDocuments(register, { number, includesHeld: true }))
    .filter((stored) => !isFees(stored) && isStanding(register, stored))
    .map((stored) => ({
      ...stored,
      runs: chooseKindOfRun(register, stored.document.run).listBilledRuns(register, stored),
    }));
}

/** A correction may cover several runs. Once it is cancelled, all of them are billed again. */
function collectCase(register: Register, member: Member, runs: readonly number[]): Case {
  const covering = listStanding(register, member.id, runs).filter((one) =>
    one.runs.some((run) => runs.includes(run)),
  );
  const isFinal = (run: number): boolean => chooseKindOfRun(register, run).isFinal(register, run);
  const kept = covering.filter((one) => one.runs.length > 1 && one.runs.some(isFinal));
  const documents = covering.filter((one) => !kept.includes(one));
  const all = [...new Set([...runs, ...documents.flatMap((one) => one.runs)])].sort(
    (a, b) => a - b,
  );
  return all.length > runs.length
    ? collectCase(register, member, all)
    : { member, documents, kept, runs: all, fees: [] };
}

/** Throws NOT_FOUND, CONFLICT. */
function selectOriginal(
  register: Register,
  number: string,
): { stored: StoredDocument; member: Member } {
  const refuse = (why: Explanation): ExplainedError => new ExplainedError('CONFLICT', why);
  const [stored] = listDocuments(register, { number, includesHeld: true });
  if (stored === undefined)
    throw new ExplainedError('NOT_FOUND', explain('errors.reissue.noDocument', { number }));
  if (stored.document.cancels !== undefined)
    throw refuse(explain('errors.reissue.isCancellation', { number }));
  const by = findCancellation(register, number);
  if (by !== undefined) throw refuse(explain('errors.reissue.isCancelled', { number, by }));
  const member = findMember(register, stored.member);
  if (member === undefined) throw refuse(explain('errors.reissue.memberErased', { number }));
  return { stored, member };
}

function listCases(register: Register, { number, run, reissue }: ReissueWish): Case[] {
  if ((number === undefined) === (run === undefined))
    throw new ExplainedError('USAGE', explain('errors.reissue.noTarget'));
  const interrupted = findInterruptedRun(register);
  if (interrupted !== undefined)
    throw new ExplainedError(
      'CONFLICT',
      explain('errors.reissue.interrupted', { run: interrupted }),
    );
  if (number === undefined) {
    if (reissue === false) throw new ExplainedError('USAGE', explain('errors.reissue.mustReissue'));
    const own = selectDocumentRun(register, run).run;
    return listMembers(register).map((member) => ({
      ...collectCase(register, member, [own]),
      fees: listDocuments(register, { member: member.id, run: own, includesHeld: true }).filter(
        (stored) => isFees(stored) && isStanding(register, stored),
      ),
    }));
  }
  const { stored, member } = selectOriginal(register, number);
  if (isFees(stored)) return [{ member, documents: [], kept: [], runs: [], fees: [stored] }];
  if (reissue === false) throw new ExplainedError('USAGE', explain('errors.reissue.mustReissue'));
  const kind = chooseKindOfRun(register, stored.document.run);
  return [collectCase(register, member, kind.listBilledRuns(register, stored))];
}

interface Reissuing extends Cancelling {
  readonly currency: string;
  readonly reissue: boolean;
  readonly redrafts: ReadonlyMap<number, Redraft>;
}

/** A new document names the cancelled ones of its side, or else the member's others. */
function saveReissued(
  { register, reason }: Cancelling,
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
  const postings = documents.map((plain) => {
    const alike = cancelled.filter(({ side }) => side === plain.side);
    const replaces = (alike.length > 0 ? alike : cancelled).map(({ number, date }) => ({
      number,
      date,
    }));
    return { member: member.id, document: { ...plain, replaces, reason } };
  });
  saveDocuments(register, postings);
  return postings.map(({ document }) => document);
}

const selectOfRun = (all: readonly Standing[], run: number): BillingDocument[] =>
  all.flatMap((one) => (one.runs.includes(run) ? one.document : []));

function reissueCase(reissuing: Reissuing, one: Case): ReissueRow {
  const { member, documents, runs, fees } = one;
  const { register, day, currency, takeNumber } = reissuing;
  const originals = [...documents, ...fees];
  const cancellations = originals.map((stored) => cancelDocument(reissuing, stored));
  const own = readCommunity(register);
  const community = { ...own, name: own.name || (originals[0]?.document.community.name ?? '') };
  const reissued = runs.flatMap((run) => {
    const [cancelled, kept] = [selectOfRun(documents, run), selectOfRun(one.kept, run)];
    const redraft = reissuing.redrafts.get(run) as Redraft;
    const { member: billed, drafts } = redraft(member, { day, takeNumber, cancelled, kept });
    const issuing = { register, community, run, day, currency };
    const completed = completeDrafts(issuing, { member: billed, isCorrection: false }, drafts);
    return saveReissued(reissuing, { member: billed, cancelled }, completed);
  });
  for (const { document } of reissuing.reissue ? fees : []) {
    const issuing = { register, community, run: document.run, day, currency };
    const { issued, record } = redraftFees(
      issuing,
      { member, number: document.number },
      takeNumber,
    );
    const drafted = issued.flatMap((one) => one.documents);
    reissued.push(...saveReissued(reissuing, { member, cancelled: [document] }, drafted));
    record();
  }
  return {
    member: member.id,
    memberNumber: member.number,
    name: member.name,
    cancelled: originals.map(({ document }) => document.number),
    cancellations: cancellations.map(({ number }) => number),
    reissued: reissued.map(({ number }) => number),
    cancelledCents: sumOf(originals.map(({ document }) => document.grossCents)),
    newCents: sumOf(reissued.map(({ grossCents }) => grossCents)),
  };
}

/** Throws USAGE. */
function readReason({ reason = '', dryRun }: ReissueWish): string {
  const text = reason.normalize('NFC').replace(/\s+/g, ' ').trim();
  if ((text !== '' || dryRun === true) && text.length <= MAX_REASON_CHARS && !/\p{Cc}/u.test(text))
    return text;
  throw new ExplainedError('USAGE', explain('errors.reissue.noReason', { most: MAX_REASON_CHARS }));
}

async function cancelAndReissue(office: Reader, wish: ReissueWish): Promise<ReissueResult> {
  const { register, client, onProgress } = office;
  const reason = readReason(wish);
  if (wish.dryRun !== true) await checkDate(office);
  const { currency } = (await client.call('chain_parameters', {})).money;
  const prepared = new Map<number, PreparedReissue>();
  for (const number of new Set(listCases(register, wish).flatMap(({ runs }) => runs))) {
    const run = selectDocumentRun(register, number);
    prepared.set(number, await chooseKindOfRun(register, number).prepareReissue(office, run, wish));
  }
  const work = (): ReissueResult => {
    // A member may have been edited meanwhile.
    const cases = listCases(register, wish);
    const opened = [...prepared].map(([run, open]) => ({
      run,
      ...open(cases.flatMap(({ member, runs }) => (runs.includes(run) ? member : []))),
    }));
    const day = findToday(register);
    const takeNumber = openNumbering(register, {
      run: listDocumentRuns(register).at(-1)?.run ?? 0,
      day,
    });
    const redrafts = new Map(opened.map(({ run, redraft }) => [run, redraft]));
    const reissuing = {
      register,
      day,
      reason,
      takeNumber,
      currency,
      redrafts,
      reissue: wish.reissue !== false,
    };
    const rows = cases.flatMap((one, i) => {
      const row = reissueCase(reissuing, one);
      onProgress?.('computing invoices', i + 1, cases.length);
      return row.cancelled.length + row.reissued.length > 0 ? row : [];
    });
    if (rows.length === 0) throw new ExplainedError('NOT_FOUND', explain('errors.reissue.nothing'));
    const findings = opened.flatMap((one) => one.findings);
    return {
      rows,
      canOnlyCancel: wish.number !== undefined && cases.every(({ runs }) => runs.length === 0),
      cancelled: rows.flatMap(({ cancelled }) => cancelled),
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

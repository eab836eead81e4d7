// One approval publishes a run's prices, closes it, mails its letters and prepares its bank files.
// Each step can be repeated, so a background job finishes what a limit or a crash has left
// (docs/operators/monthly-approval.md).
import { z } from 'zod';
import { findDayStart } from '../../../bills/src/calendar.js';
import { findLocalDay, formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import { ignoreRefusal } from '../../../core/src/errors.js';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { type Batch, listBatches } from '../bank/batches.js';
import { approveStatements } from '../bank/mailedStatements.js';
import type { BatchKind } from '../bank/pain.js';
import { issueDueTopups } from '../bank/prepaid.js';
import { createDebitFile, createPayoutFile, planFile } from '../bank/sepa.js';
import type { CloseObstacle } from '../billing/preview.js';
import { type ClosedRun, closeBilling } from '../billing/runs.js';
import {
  APPROVAL_META,
  APPROVED_FILES_META,
  BEGUN_META,
  POSTS_LETTERS_META,
  type Approval,
} from '../invoices/approvalState.js';
import { clearQueue, countQueued, queueMail } from '../invoices/mailQueue.js';
import { listDocumentRows } from '../invoices/overview.js';
import { type DocumentRun, listDocumentRuns } from '../invoices/runTable.js';
import type { CloseWish } from '../kinds/kind.js';
import { listLetterMails, markSent } from '../mail/send.js';
import { readCommunity } from '../register/community.js';
import { defineMeta, type Register } from '../register/database.js';
import { showMailSettings } from '../register/mailSettings.js';
import type { Office } from '../register/office.js';
import { checkDate } from '../register/trustedDate.js';
import { forgetFetched } from '../sharing/fetchedPrices.js';
import { publishIndex } from '../sharing/publishPrices.js';
import { type ApprovalPreview, rehearseApproval } from './preview.js';

export interface ApprovalWish
  extends Pick<CloseWish, 'date' | 'allowGaps' | 'allowProvisional' | 'allowDifferences'> {
  readonly to: string;
  /** Of the preview that was shown. */
  readonly hash: string;
  readonly postsLetters?: boolean | undefined;
}

/** Small providers take 50 mails an hour. A slower one is known from the run before. */
const USUAL_MS_PER_MAIL = HOUR_MS / 50;
/** A month that was slower than 100 mails a day had an outage, which will not repeat. */
const MAX_MS_PER_MAIL = DAY_MS / 100;
const PACE_META = defineMeta('msPerMail', z.number());
/** Later, the books may hold much that the treasurer has not seen. */
const APPROVAL_DAYS = 14;

const findRun = (register: Register, { lastDay }: Approval): DocumentRun | undefined =>
  listDocumentRuns(register).find((run) => run.lastDay === lastDay);

const isTooOld = (register: Register, { approvedMs }: Approval): boolean =>
  register.now() - approvedMs > APPROVAL_DAYS * DAY_MS;

function estimateMailDay(register: Register, mails: number): number {
  const lastPace = Math.min(MAX_MS_PER_MAIL, register.readMeta(PACE_META) ?? 0);
  const sendingMs = mails * Math.max(USUAL_MS_PER_MAIL, lastPace);
  return findLocalDay(readCommunity(register).zone, register.now() + sendingMs);
}

/** Nothing may be published for a close that would be refused. Throws CONFLICT, CHECK_FAILED. */
function checkWish(register: Register, preview: ApprovalPreview, wish: ApprovalWish): void {
  if (preview.hash !== wish.hash)
    throw new ExplainedError('CONFLICT', explain('errors.invoices.previewOutdated'));
  const earlier = register.readMeta(APPROVAL_META);
  if (earlier !== undefined && findRun(register, earlier) !== undefined)
    throw new ExplainedError('CONFLICT', explain('errors.approval.unfinished'));
  const accepted: Partial<Record<CloseObstacle, boolean | undefined>> = {
    gap: wish.allowGaps,
    provisional: wish.allowProvisional,
    unvalidated: wish.allowProvisional,
    difference: wish.allowDifferences,
  };
  const obstacle = preview.billing.obstacles.find((one) => accepted[one] !== true);
  if (obstacle !== undefined)
    throw new ExplainedError('CHECK_FAILED', explain('errors.approval.obstacle', { obstacle }));
}

async function closeApproved(office: Office, wish: ApprovalWish): Promise<ClosedRun> {
  const { register } = office;
  await checkDate(office);
  const { preview, unpublished } = await rehearseApproval(office, wish.to);
  checkWish(register, preview, wish);
  for (const parts of Map.groupBy(unpublished, ({ name }) => name).values())
    await publishIndex(register, await office.openCentre(), parts);
  const approval: Approval = {
    lastDay: parseDay(wish.to),
    approvedMs: register.now(),
    stage: 'closing',
    mailDay: estimateMailDay(register, preview.mails),
    mails: preview.mails,
    postsLetters: wish.postsLetters === true,
    lastFile: listBatches(register)[0]?.id ?? 0,
  };
  register.transact(() => {
    register.writeMeta(APPROVAL_META, approval);
    register.writeMeta(POSTS_LETTERS_META, approval.postsLetters);
    approveStatements(
      register,
      preview.statements.map(({ id }) => id),
    );
  });
  try {
    const consent = { allowNoAddress: true, allowUnusualPrices: true, allowExposure: true };
    const previewHash = preview.billing.hash;
    const closed = await closeBilling(office, { ...wish, ...consent, previewHash });
    // Later, more may be due than the preview has shown. What fails here stays listed under Bank.
    if (preview.topups.count > 0) await issueDueTopups(office).catch(ignoreRefusal);
    return closed;
  } finally {
    if (findRun(register, approval) === undefined) endApproval(register);
  }
}

/** Closes the run and credits top-ups; `continueApproval` does the rest. Throws as a close. */
export async function approveRun(office: Office, wish: ApprovalWish): Promise<ClosedRun> {
  const { register } = office;
  register.transact(() => register.writeMeta(BEGUN_META, parseDay(wish.to)));
  try {
    return await closeApproved(office, wish);
  } finally {
    register.transact(() => register.writeMeta(BEGUN_META, null));
  }
}

/** The last day of an approval that has begun, as long as no run bills that day. */
function findUnclosedDay(register: Register): number | undefined {
  const day = register.readMeta(BEGUN_META);
  if (day === undefined) return undefined;
  return listDocumentRuns(register).some(({ lastDay }) => lastDay >= day) ? undefined : day;
}

/** Only the treasurer may repeat an approval, because the books may have changed since. */
function reportCutOff(register: Register): void {
  const lastDay = findUnclosedDay(register);
  if (lastDay === undefined) return;
  const day = formatDay(lastDay);
  throw new ExplainedError('NOT_READY', explain('errors.approval.cutOff', { day }));
}

function endApproval(register: Register): void {
  register.transact(() => register.writeMeta(APPROVAL_META, null));
}

function queueLetters(register: Register, approval: Approval, run: number): void {
  register.transact(() => {
    const canMail = showMailSettings(register) !== undefined;
    if (canMail) for (const mail of listLetterMails(register, { run })) queueMail(register, mail);
    const printed = listDocumentRows(register, { run })
      .filter(({ mail }) => mail === 'print' || (mail === 'waiting' && !canMail))
      .map(({ number }) => number);
    if (approval.postsLetters) markSent(register, printed);
    forgetFetched(register, findDayStart(readCommunity(register).zone, approval.lastDay + 1));
    register.writeMeta(APPROVAL_META, { ...approval, stage: 'mailing' });
  });
}

/** Makes none if nothing is due, or one of that kind was made since the approval. */
function prepareFile(register: Register, kind: BatchKind, approval: Approval, run: number): void {
  register.transact(() => {
    const isMade = listBatches(register, run).some(
      (batch) => batch.kind === kind && batch.id > approval.lastFile,
    );
    const options = { run, waitsForNotice: true, isAsAnnounced: true };
    if (isMade || planFile(register, kind, options).items.length === 0) return;
    const { id } = (kind === 'debit' ? createDebitFile : createPayoutFile)(register, options);
    register.writeMeta(APPROVED_FILES_META, [...listDueFiles(register).map((file) => file.id), id]);
  });
}

/** Whether `continueApproval` has something to do now. */
export function isApprovalDue(register: Register): boolean {
  const approval = register.readMeta(APPROVAL_META);
  if (approval === undefined) return findUnclosedDay(register) !== undefined;
  if (approval.stage !== 'mailing') return true;
  return (
    isTooOld(register, approval) || countQueued(register, findRun(register, approval)?.run) === 0
  );
}

/** Returns once a backup holds the run. */
async function finishClose(office: Office): Promise<void> {
  const { backupError } = await closeBilling(office, {});
  if (backupError !== undefined) throw new ExplainedError('BACKUP_FAILING', backupError);
}

function recordPace(register: Register, { approvedMs, mails }: Approval, run: number): void {
  const sql = `SELECT max(sentMs) AS ms FROM documents JOIN document_mails ON document = number
    WHERE run = ? AND state = 'mailed'`;
  const sendingMs = (register.get<{ ms?: number }>(sql, run)?.ms ?? approvedMs) - approvedMs;
  register.transact(() => register.writeMeta(PACE_META, Math.round(sendingMs / (mails || 1))));
}

/**
 * Does the steps that are due. It shares one thread with `approveRun`, so an approval without a run
 * was cut off. Throws NOT_READY for that, and as a close and a bank file's creation do.
 */
export async function continueApproval(office: Office): Promise<void> {
  const { register } = office;
  const approval = register.readMeta(APPROVAL_META);
  if (approval === undefined) return reportCutOff(register);
  await checkDate(office);
  const found = findRun(register, approval);
  if (found === undefined) {
    endApproval(register);
    return reportCutOff(register);
  }
  // Its letters may have announced a debit, so only the treasurer ends it.
  if (isTooOld(register, approval))
    throw new ExplainedError(
      'NOT_READY',
      explain('errors.approval.tooOld', { days: APPROVAL_DAYS }),
    );
  const { run, stage } = found;
  if (stage !== 'released') await finishClose(office);
  if (approval.stage === 'closing') queueLetters(register, approval, run);
  if (countQueued(register, run) > 0) return;
  recordPace(register, approval, run);
  // A member who is also debited is paid only once the debit file exists.
  for (const kind of ['debit', 'payout'] as const) prepareFile(register, kind, approval, run);
  endApproval(register);
}

/** Empties the mail queue, and lets no bank file follow. What was issued or has left stays. */
export function stopSending(register: Register): void {
  register.transact(() => {
    clearQueue(register);
    register.writeMeta(BEGUN_META, null);
    endApproval(register);
  });
}

/** The files that an approval has made, and nobody has downloaded yet. */
export function listDueFiles(register: Register): Batch[] {
  const ids = register.readMeta(APPROVED_FILES_META) ?? [];
  const sql = 'SELECT 1 FROM bank_batches WHERE id = ? AND NOT isBackedUp AND NOT isCancelled';
  const due = ids.filter((id) => register.get(sql, id));
  if (due.length === 0) return [];
  return listBatches(register).filter(({ id, state }) => due.includes(id) && state === 'pending');
}

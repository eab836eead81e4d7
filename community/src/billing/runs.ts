// Previews and closes billing runs in either kind of community (docs/operators/invoices.md).
import type { Printable } from '../../../bills/src/document/model.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { backUpCommunity, backUpIfDue } from '../backups/backUp.js';
import { listHeld } from '../invoices/held.js';
import { type RunSummary, summariseRuns } from '../invoices/overview.js';
import type { Rehearsal } from '../invoices/rehearsal.js';
import { findInterruptedRun, listDocumentRuns } from '../invoices/runTable.js';
import { findPeriodEnd, hasEarlierDays, type PreviewWish } from '../invoices/span.js';
import { chooseKind } from '../kinds/choose.js';
import type { CloseResult, CloseWish, Reader } from '../kinds/kind.js';
import { findLogo, findToday, readCommunity } from '../register/community.js';
import { findPrepaidRunEnd } from '../register/memberFacts.js';
import { readSetting } from '../register/settingTable.js';
import type { Office } from '../register/office.js';
import { type BillingPreview, presentRehearsal } from './preview.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { explainBackupFailure } from './backupFailure.js';
import { sealDocuments } from './seals.js';
import type { RunsOnChain } from '../sharing/chainRuns.js';
import { releaseBlocks } from './expiry.js';
import { forgetErased } from '../members/forget.js';
import { expireBackups } from '../backups/expiry.js';

export interface BillingStatus {
  /** Newest first. */
  readonly runs: readonly RunSummary[];
  /** The open days of the oldest open period; undefined while a `sharing` market has no values. */
  readonly next: { month: string; from: string; to: string; isOver: boolean } | undefined;
  /** A run whose close was interrupted. A close without a month finishes it. */
  readonly interrupted: number | undefined;
  /** Runs with documents that wait for a backup, which releases them; 0 before the first run. */
  readonly held: readonly number[];
  readonly onChain: RunsOnChain;
}

export async function readBillingStatus(
  office: Reader,
  { onlyNewest }: { readonly onlyNewest?: boolean | undefined } = {},
): Promise<BillingStatus> {
  const { register } = office;
  const today = findToday(register);
  const describePeriod = (firstDay: number): BillingStatus['next'] => {
    const from = formatDay(firstDay);
    const end = findPeriodEnd(firstDay, readSetting(register, 'months'));
    const lastDay = kind.isSharing ? end : findPrepaidRunEnd(register, firstDay, end);
    return { month: from.slice(0, -3), from, to: formatDay(lastDay), isOver: lastDay < today };
  };
  const kind = await chooseKind(office);
  const [open, onChain] = [await kind.findFirstOpenDay(office), await kind.findRunsOnChain(office)];
  return register.read(() => {
    return {
      runs: summariseRuns(
        register,
        onlyNewest ? listDocumentRuns(register).at(-1)?.run : undefined,
      ),
      next: open === undefined ? open : describePeriod(open),
      interrupted: findInterruptedRun(register),
      held: listHeld(register).runs,
      onChain,
    };
  });
}

const rehearse = async (office: Reader, wish: PreviewWish): Promise<Rehearsal> =>
  (await chooseKind(office)).rehearse(office, wish);

/** Changes nothing. Throws USAGE, and NOT_FOUND for missing members, values, tariffs or prices. */
export async function previewBilling(office: Reader, wish: PreviewWish): Promise<BillingPreview> {
  const { register } = office;
  const rehearsal = await rehearse(office, wish);
  return presentRehearsal(rehearsal, register, {
    interrupted: findInterruptedRun(register) !== undefined,
    earlierOpen: hasEarlierDays(wish, rehearsal.firstDay),
  });
}

/** A member's document as the run would issue it, without number, reference and proof. */
export async function previewDocument(
  office: Reader,
  wish: PreviewWish & { readonly member: number; readonly place: number },
): Promise<Printable> {
  const { issued } = await rehearse(office, wish);
  const own = issued
    .filter(({ member }) => member.id === wish.member)
    .flatMap(({ documents, days }) => documents.map((document) => ({ document, days })));
  const found = own[wish.place];
  if (found === undefined)
    throw new ExplainedError('NOT_FOUND', explain('errors.billing.noSuchDocument'));
  const { document, days } = found;
  return {
    document: { ...document, number: '', payment: { ...document.payment, reference: '' } },
    days,
    logo: findLogo(office.register),
    footer: readCommunity(office.register).footer,
  };
}

/**
 * Backs up if a document waits for it. `findConfig` names the centre's node.toml. Returns why the
 * backup failed, or undefined.
 */
export async function backUpHeldRuns(
  office: Pick<Office, 'register' | 'onProgress'>,
  findConfig: () => string,
): Promise<Explanation | undefined> {
  if (listHeld(office.register).runs.length === 0) return undefined;
  try {
    await backUpCommunity({ ...office, config: findConfig() });
    return undefined;
  } catch (error) {
    // The run is closed whatever went wrong here, and the operator must learn that.
    return explainBackupFailure(error);
  }
}

/** Seals and proofs come first, so that the backup which releases the documents has them. */
export async function sealAndBackUp(office: Office): Promise<Explanation | undefined> {
  // The documents are issued whatever fails here. The console's upkeep repeats it, and logs why.
  if ((await sealDocuments(office)) === undefined)
    await releaseBlocks(office, () => backUpCommunity(office))
      .then(() => forgetErased(office))
      .catch(() => undefined);
  return backUpHeldRuns(office, () => office.config);
}

/** The hourly work of a running console. */
export async function keepUp(office: Office): Promise<void> {
  await sealDocuments(office);
  // A failure must not prevent the backup. The next upkeep tries again.
  await forgetErased(office).catch(() => undefined);
  try {
    await backUpIfDue(office);
  } finally {
    // A restored register has to hold its blocks even while its backups fail.
    await releaseBlocks(office, () => backUpCommunity(office)).finally(() => expireBackups(office));
  }
}

/** The details of a close for the audit log. */
export const describeClose = (wish: CloseWish): string =>
  [
    wish.month ?? wish.to ?? 'resume',
    wish.allowGaps && 'with gaps',
    wish.allowProvisional && 'with provisional values',
    wish.allowDifferences && "with shares that differ from the DSO's",
  ]
    .filter(Boolean)
    .join(', ');

export interface ClosedRun extends RunSummary, CloseResult {
  /** Why the backup failed. The run is closed, but nothing can be sent until one succeeds. */
  readonly backupError: Explanation | undefined;
}

/**
 * Issues the documents of the open days up to the one named, seals them and backs up. Without a
 * month or day it finishes an interrupted close, or repeats a failed backup. Throws CHECK_FAILED
 * for gaps, provisional values and members without a name, USAGE, NOT_FOUND, NOT_READY, CONFLICT.
 */
export async function closeBilling(office: Office, wish: CloseWish): Promise<ClosedRun> {
  const { run, outcome } = await (await chooseKind(office)).close(office, wish);
  const backupError = await sealAndBackUp(office);
  return { ...(summariseRuns(office.register, run)[0] as RunSummary), outcome, backupError };
}

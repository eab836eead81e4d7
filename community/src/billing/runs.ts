// Previews and closes billing runs in either kind of community (docs/operators/invoices.md).
import { ProtocolError } from '../../../core/src/errors.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { backUpCommunity } from '../backups/backUp.js';
import { closePrepaidRun, findFirstUnbilledDay, rehearsePrepaidRun } from '../prepaid/run.js';
import type { Parameters } from '../../../operator/src/connection/client.js';
import type { Office } from '../console/route.js';
import { findLogo, findToday, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { openBooks } from '../sharing/books.js';
import { type CloseOptions, closeRun } from '../sharing/close.js';
import { holdBooks } from '../sharing/lock.js';
import { rehearseRun } from '../sharing/rehearse.js';
import { findFirstOpenDay } from '../sharing/tables.js';
import type { Printable } from '../../../bills/src/document/model.js';
import { type RunSummary, summariseRuns } from '../invoices/overview.js';
import { type BillingPreview, presentRehearsal } from './preview.js';
import type { Rehearsal } from '../invoices/rehearsal.js';
import { listDocumentRuns, listHeldRuns } from '../invoices/runTable.js';
import { findMonthEnd, hasEarlierDays, parseSpan, type SpanWish } from '../invoices/span.js';

type Reader = Pick<Office, 'register' | 'client' | 'onProgress'>;

const isSharing = ({ markets }: Parameters): boolean =>
  markets.some(({ mechanism }) => hasTrait(mechanism, 'publishesBooks'));

export interface BillingStatus {
  /** Newest first. */
  readonly runs: readonly RunSummary[];
  /** The open days of the oldest open month; undefined while a `sharing` market has no values. */
  readonly next: { month: string; from: string; to: string; isOver: boolean } | undefined;
  /** A run whose close was interrupted. A close without a month finishes it. */
  readonly interrupted: number | undefined;
  /** Closed runs that wait for a backup. Any backup, or a close without a month, releases them. */
  readonly held: readonly number[];
}

const findInterrupted = (register: Register): number | undefined =>
  listDocumentRuns(register).find(({ stage }) => stage === 'frozen')?.run;

export async function readBillingStatus({ register, client }: Reader): Promise<BillingStatus> {
  const parameters = await client.call('chain_parameters', {});
  const today = findToday(register);
  const describeMonth = (firstDay: number): BillingStatus['next'] => {
    const [from, lastDay] = [formatDay(firstDay), findMonthEnd(firstDay)];
    return { month: from.slice(0, -3), from, to: formatDay(lastDay), isOver: lastDay < today };
  };
  const open = isSharing(parameters)
    ? findFirstOpenDay(register)
    : await findFirstUnbilledDay({ register, client }, parameters);
  return register.read(() => {
    return {
      runs: summariseRuns(register),
      next: open === undefined ? open : describeMonth(open),
      interrupted: findInterrupted(register),
      held: listHeldRuns(register),
    };
  });
}

async function rehearse(office: Reader, wish: SpanWish): Promise<Rehearsal> {
  const { register, client, onProgress } = office;
  if (!isSharing(await client.call('chain_parameters', {})))
    return rehearsePrepaidRun(office, wish);
  return rehearseRun(await openBooks(register, client), { ...wish, onProgress });
}

/** Changes nothing. Throws USAGE, and NOT_FOUND for missing members, values, tariffs or prices. */
export async function previewBilling(office: Reader, wish: SpanWish): Promise<BillingPreview> {
  const { register } = office;
  const rehearsal = await rehearse(office, wish);
  return presentRehearsal(rehearsal, readCommunity(register), {
    interrupted: findInterrupted(register) !== undefined,
    earlierOpen: hasEarlierDays(wish, rehearsal.firstDay),
  });
}

/** A member's document as the run would issue it, without number, reference and proof. */
export async function previewDocument(
  office: Reader,
  wish: SpanWish & { readonly member: number; readonly place: number },
): Promise<Printable> {
  const { issued } = await rehearse(office, wish);
  const own = issued
    .filter(({ member }) => member.id === wish.member)
    .flatMap(({ documents, days }) => documents.map((document) => ({ document, days })));
  const found = own[wish.place];
  if (found === undefined)
    throw new ProtocolError('NOT_FOUND', 'this member gets no such document for these days');
  const { document, days } = found;
  return {
    document: { ...document, number: '', payment: { ...document.payment, reference: '' } },
    days,
    logo: findLogo(office.register),
    footer: readCommunity(office.register).footer,
  };
}

/**
 * Backs up if a closed run waits for it. `findConfig` names the centre's node.toml. Returns why the
 * backup failed, or undefined.
 */
export async function backUpHeldRuns(
  office: Pick<Office, 'register' | 'onProgress'>,
  findConfig: () => string,
): Promise<string | undefined> {
  if (listHeldRuns(office.register).length === 0) return undefined;
  try {
    await backUpCommunity({ ...office, config: findConfig() });
    return undefined;
  } catch (error) {
    // The run is closed whatever went wrong here, and the operator must learn that.
    return (error as Error).message;
  }
}

export type CloseWish = SpanWish &
  Pick<CloseOptions, 'allowGaps' | 'allowProvisional' | 'allowDifferences' | 'date'>;

export interface ClosedRun extends RunSummary {
  /** `resumed`: an interrupted close was finished. `unchanged`: the run had been closed before. */
  readonly outcome: 'closed' | 'resumed' | 'unchanged';
  /** Why the backup failed. The run is closed, but nothing can be sent until one succeeds. */
  readonly backupError: string | undefined;
}

async function closeOnce(
  office: Office,
  wish: CloseWish,
): Promise<Pick<ClosedRun, 'run' | 'outcome'>> {
  const { register, client, onProgress } = office;
  const { lastDay } = parseSpan(wish);
  const findClosed = (): number | undefined =>
    listDocumentRuns(register).findLast(
      (run) => run.stage !== 'frozen' && run.lastDay === (lastDay ?? run.lastDay),
    )?.run;
  if (!isSharing(await client.call('chain_parameters', {})))
    return holdBooks(register, async () => {
      const run = findClosed();
      if (run !== undefined) return { run, outcome: 'unchanged' };
      return { run: await closePrepaidRun(office, wish), outcome: 'closed' };
    });
  const closed = findInterrupted(register) === undefined ? findClosed() : undefined;
  if (closed !== undefined) return { run: closed, outcome: 'unchanged' };
  const { run, outcome } = await closeRun(register, await office.openCentre(), {
    ...wish,
    onProgress,
  });
  return { run, outcome: outcome as ClosedRun['outcome'] };
}

/**
 * Issues the documents of the open days up to the one named, then backs up. Without a month or day
 * it finishes an interrupted close, or repeats a failed backup. Throws CHECK_FAILED for gaps,
 * provisional values and members without a name, USAGE, NOT_FOUND, NOT_READY, CONFLICT.
 */
export async function closeBilling(office: Office, wish: CloseWish): Promise<ClosedRun> {
  const { run, outcome } = await closeOnce(office, wish);
  const backupError = await backUpHeldRuns(office, () => office.config);
  return { ...(summariseRuns(office.register, run)[0] as RunSummary), outcome, backupError };
}

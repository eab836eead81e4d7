// Compares the runs on the chain with those in the register. They differ after a restore.
import { findLocalDay, formatDay } from '../../../bills/src/sharing/calendar.js';
import { toldBy } from '../../../bills/src/statement/known.js';
import { present } from '../../../core/src/assert.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import {
  EMPTY_BOOKS,
  SHARING_BOOKS,
  SHARING_RUNS,
  type SharingBooks,
  type SharingRun,
} from '../../../state/src/markets/sharing/tables.js';
import { type Books, readLeaf } from './books.js';
import { findUnfinishedRun, listRuns } from './frozen.js';
import { fetchReplacedRuns } from './unsentMarks.js';

export interface ChainRun extends SharingRun {
  readonly run: number;
  /** The earlier runs whose invoices were never sent, and whose days this one has billed. */
  readonly replaces: readonly number[];
  /** Whether a later run replaces this one. */
  readonly isReplaced: boolean;
}

export const readChainBooks = async (books: Books): Promise<SharingBooks> =>
  (await readLeaf(books, SHARING_BOOKS, books.market)) ?? EMPTY_BOOKS;

/** The mark of market-sharing 3.9. Real invoices have random blindings. */
export const isAbandoned = ({ invoices, blinding }: SharingRun): boolean =>
  invoices === 1 && blinding.every((byte) => byte === 0);

/**
 * The first of the last runs that register and chain have closed with different last days. That
 * happens if blocks were lost, an older register closed again, and the newer one then came back.
 */
export async function findDivergentRun(books: Books): Promise<number | undefined> {
  let first: number | undefined;
  for (const { run, lastDay } of listRuns(books.register)
    .filter(({ isClosed }) => isClosed)
    .reverse()) {
    const leaf = await readLeaf(books, SHARING_RUNS, { market: books.market, run });
    if (leaf?.lastDay === lastDay) break;
    if (leaf !== undefined) first = run;
  }
  return first;
}

/** The chain's closed runs from `firstRun` on; by default those that the register lacks. */
export async function listChainRuns(books: Books, firstRun?: number): Promise<ChainRun[]> {
  const { register, market } = books;
  const first =
    firstRun ??
    (await findDivergentRun(books)) ??
    listRuns(register).filter(({ isClosed }) => isClosed).length + 1;
  const { runs: count } = await readChainBooks(books);
  const runs: ChainRun[] = [];
  for (let run = count; run >= first; run--) {
    const leaf = await readLeaf(books, SHARING_RUNS, { market, run });
    const closed = present(leaf, 'the state keeps every closed run');
    const replaces = isAbandoned(closed) ? [] : await fetchReplacedRuns(books, run);
    const isReplaced = runs.some((later) => later.replaces.includes(run));
    runs.unshift({ ...closed, run, replaces, isReplaced });
  }
  return runs;
}

/** Whether members may have invoices of the run, which a repeated close would bring back. */
export const mayBeSent = (run: ChainRun): boolean => !isAbandoned(run) && !run.isReplaced;

/** The likeliest date of a run's invoices: the local day on which the chain closed it. */
export async function findClosingDay(books: Books, run: SharingRun): Promise<number> {
  const { aheadMs } = toldBy(await books.client.call('chain_parameters', {})).community;
  const { zone } = books.settings;
  const day = findLocalDay(zone, Number(run.closedMs) + Number(aheadMs));
  const today = findLocalDay(zone, books.register.now());
  return day >= run.lastDay && day <= today ? day : today;
}

export interface RunSpan {
  readonly run: number;
  readonly from: string;
  readonly to: string;
}

export const describeSpan = (span: Pick<ChainRun, 'run' | 'firstDay' | 'lastDay'>): RunSpan => ({
  run: span.run,
  from: formatDay(span.firstDay),
  to: formatDay(span.lastDay),
});

/** What the chain has and the register lacks. */
export interface RunsOnChain {
  /** `date` is the likeliest date of the invoices. */
  readonly closed: readonly (RunSpan & { readonly date: string; readonly mayBeSent: boolean })[];
  /** The published days of a close that was interrupted. */
  readonly open: RunSpan | undefined;
}

export const NO_RUNS_ON_CHAIN: RunsOnChain = { closed: [], open: undefined };

export async function findRunsOnChain(books: Books): Promise<RunsOnChain> {
  const closed = [];
  for (const run of await listChainRuns(books)) {
    const date = formatDay(await findClosingDay(books, run));
    closed.push({ ...describeSpan(run), date, mayBeSent: mayBeSent(run) });
  }
  const { runs, open } = await readChainBooks(books);
  const isKnown = listRuns(books.register).length > runs;
  return { closed, open: open && !isKnown ? describeSpan({ ...open, run: runs + 1 }) : undefined };
}

export function refuseMissingRun({ register }: Books, run: ChainRun): ExplainedError {
  if (listRuns(register)[run.run - 1]?.isClosed) {
    const why = explain('errors.adoption.divergent', { ...describeSpan(run) });
    return new ExplainedError('CONFLICT', why, { remedy: 'adopt' });
  }
  const canRepeat = mayBeSent(run) && findUnfinishedRun(register) === undefined;
  const why = explain('errors.adoption.needed', { ...describeSpan(run), canRepeat });
  return new ExplainedError('CONFLICT', why, { remedy: 'adopt' });
}

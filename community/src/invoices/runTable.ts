// Billing runs of any market, and the series of their numbers (docs/operators/invoices.md).
import { randomInt } from 'node:crypto';
import { z } from 'zod';
import { revokeAllTokens } from '../access/apiTokens.js';
import { holdFiles } from '../register/restoreHold.js';
import { defineMeta, type Register } from '../register/database.js';
import { releaseHeld } from './held.js';
import { holdRequests } from '../register/edaTables.js';
import { rewindSources } from '../register/inboxTables.js';
import { APPROVAL_META, APPROVED_FILES_META, BEGUN_META } from './approvalState.js';
import { clearQueue } from './mailQueue.js';
import { addRestorePoint } from './restorePoints.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';

/**
 * `frozen`: the chain does not have all of it yet. `closed`: it waits for a backup. `released`: a
 * backup holds it. Later documents of the run wait by themselves (held.ts).
 */
export type RunStage = 'frozen' | 'closed' | 'released';

export interface DocumentRun {
  readonly run: number;
  readonly firstDay: number;
  readonly lastDay: number;
  readonly zone: string;
  /** The date of its documents. */
  readonly day: number;
  readonly footer: string;
  readonly stage: RunStage;
}

export const listDocumentRuns = (register: Register): DocumentRun[] =>
  register.all<DocumentRun>('SELECT * FROM document_runs ORDER BY run');

/** By default the last one. Throws NOT_FOUND. */
export function selectDocumentRun(register: Register, run?: number): DocumentRun {
  const found = listDocumentRuns(register).findLast((one) => one.run === (run ?? one.run));
  if (found !== undefined) return found;
  const why =
    run === undefined
      ? explain('errors.invoices.noRuns')
      : explain('errors.invoices.unknownRun', { run });
  throw new ExplainedError('NOT_FOUND', why);
}

export function saveDocumentRun(register: Register, run: DocumentRun): void {
  register.run(
    'INSERT INTO document_runs VALUES (?, ?, ?, ?, ?, ?, ?)',
    ...[run.run, run.firstDay, run.lastDay, run.zone, run.day, run.footer, run.stage],
  );
}

export function markClosed(register: Register, run: number): void {
  register.run("UPDATE document_runs SET stage = 'closed' WHERE run = ?", run);
}

/** Unsent documents that may have been mailed from a register that was lost. */
export function markMailsUncertain(register: Register, fromRun = 0): void {
  register.run(
    `INSERT OR REPLACE INTO document_mails SELECT documents.number, 'uncertain', 'restored'
     FROM documents JOIN members ON members.id = member
     WHERE sentMs IS NULL AND mail != '' AND run >= ?
       AND documents.number NOT IN (SELECT document FROM document_mails WHERE state = 'needless')`,
    fromRun,
  );
}

const SERIES_META = defineMeta('series', z.string());
const NEXT_SERIES_META = defineMeta('nextSeries', z.string());
/** Without vowels, so that it spells no word, and without X, a payment reference's hyphen. */
const SERIES_LETTERS = 'BCDFGHJKLMNPQRSTVWZ';
const SERIES_LENGTH = 6;

/**
 * A restored register cannot know which numbers were issued after its backup, nor how often that
 * backup was restored before. Its new runs therefore get a random series.
 */
export function recordRestore(register: Register): void {
  const drawLetter = (): string => SERIES_LETTERS.charAt(randomInt(SERIES_LETTERS.length));
  register.transact(() => {
    register.writeMeta(
      NEXT_SERIES_META,
      Array.from({ length: SERIES_LENGTH }, drawLetter).join(''),
    );
    releaseHeld(register);
    markMailsUncertain(register);
    clearQueue(register);
    register.writeMeta(APPROVAL_META, null);
    register.writeMeta(BEGUN_META, null);
    // The lost register may have handed them out.
    register.writeMeta(APPROVED_FILES_META, null);
    rewindSources(register);
    holdRequests(register);
    addRestorePoint(register);
    holdFiles(register);
    revokeAllTokens(register);
  });
}

export const readNewSeries = (register: Register): string =>
  register.readMeta(NEXT_SERIES_META) ?? '';

/** Once the last number of the lost register is known. Inside the caller's transaction. */
export const endSeries = (register: Register): void => register.writeMeta(NEXT_SERIES_META, '');

/** Empty until a restore. A run that the chain already has keeps the series from before it. */
export function takeSeries(register: Register, { isNewRun }: { isNewRun: boolean }): string {
  const next = readNewSeries(register);
  const current = register.readMeta(SERIES_META) ?? '';
  if (!isNewRun || next === current) return current;
  register.writeMeta(SERIES_META, next);
  return next;
}

export const findInterruptedRun = (register: Register): number | undefined =>
  listDocumentRuns(register).find(({ stage }) => stage === 'frozen')?.run;

/** The closed run that ends on `lastDay`, or the newest closed run if no day is given. */
export const findClosedRun = (
  register: Register,
  lastDay: number | undefined,
): number | undefined =>
  listDocumentRuns(register).findLast(
    (run) => run.stage !== 'frozen' && run.lastDay === (lastDay ?? run.lastDay),
  )?.run;

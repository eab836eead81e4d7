// Finds the documents that a reissue cancels together (docs/operators/invoices.md).
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { type Member, findMember, listMembers } from '../register/members.js';
import type { Register } from '../register/database.js';
import type { ReissueConsent } from '../kinds/kind.js';
import { type StoredDocument, listDocuments } from '../invoices/documents.js';
import { chooseKindOfRun } from '../kinds/choose.js';
import { findCancellation } from '../invoices/cancellations.js';
import { findInterruptedRun, selectDocumentRun } from '../invoices/runTable.js';

export interface ReissueWish extends ReissueConsent {
  /** One of these two: a document, or all that bill the days of a run. */
  readonly number?: string | undefined;
  readonly run?: number | undefined;
  /** It is printed on the new documents. A dry run needs none. */
  readonly reason?: string | undefined;
  /** False only cancels. That is for one document of fees, because all energy must be billed. */
  readonly reissue?: boolean | undefined;
  /** A run's documents otherwise stay where nothing on them would change. */
  readonly includesUnchanged?: boolean | undefined;
  /** The ids of bank files that the bank will not execute. They are cancelled first. */
  readonly stoppedFiles?: readonly number[] | undefined;
}

/** A document that is neither cancelled nor a cancellation, and the runs whose days it bills. */
export interface Standing extends StoredDocument {
  readonly runs: readonly number[];
}

/** All that is cancelled for one member, and the runs that are billed again. */
export interface Case {
  readonly member: Member;
  readonly documents: readonly Standing[];
  /** Corrections of those runs that stay, because they also correct a final run. */
  readonly kept: readonly Standing[];
  readonly runs: readonly number[];
  /** Documents of fees and free lines. Each stands alone. */
  readonly fees: readonly StoredDocument[];
}

export const NO_ENERGY = { documents: [], kept: [], runs: [] };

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

export function listCases(register: Register, { number, run, reissue }: ReissueWish): Case[] {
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
  if (isFees(stored)) return [{ member, ...NO_ENERGY, fees: [stored] }];
  if (reissue === false) throw new ExplainedError('USAGE', explain('errors.reissue.mustReissue'));
  const kind = chooseKindOfRun(register, stored.document.run);
  return [collectCase(register, member, kind.listBilledRuns(register, stored))];
}

// What stands billed to a member for a run, after all corrections and reissues. A correction is the
// difference between this and what the facts in force give (docs/operators/sharing.md).
import { z } from 'zod';
import type { BilledState, InvoiceData, PointSpan } from '../../../bills/src/sharing/bill.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { listAdoptions } from '../invoices/adoptions.js';
import { defineMeta, type Register } from '../register/database.js';
import { findMember } from '../register/members.js';
import { billMember, keepTerms, type Pricing } from './billMember.js';
import { type FrozenPoint, findCommittedPoint, listDays, listRuns, type Run } from './frozen.js';
import { listInvoices } from './invoices.js';

export interface RevisionKey {
  readonly member: number;
  /** The run whose days are billed. */
  readonly run: number;
  /** The run that issues the correction; for a reissue, the one that is closed next. */
  readonly byRun: number;
  readonly isCorrection: boolean;
}

export function saveRevision(register: Register, key: RevisionKey, state: BilledState): void {
  register.run(
    'INSERT OR REPLACE INTO revisions VALUES (?, ?, ?, ?, ?)',
    ...[key.member, key.run, key.byRun, Number(key.isCorrection), JSON.stringify(state)],
  );
}

/** The newest one up to and including `key`. */
export function findRevision(register: Register, key: RevisionKey): BilledState | undefined {
  const row = register.get<{ state: string }>(
    `SELECT state FROM revisions WHERE member = ? AND run = ? AND (byRun, isCorrection) <= (?, ?)
     ORDER BY byRun DESC, isCorrection DESC LIMIT 1`,
    ...[key.member, key.run, key.byRun, Number(key.isCorrection)],
  );
  return row && JSON.parse(row.state);
}

/** The versions after these did not hold on any day of the run when it closed. */
export const countRunTariffs = (run: Run): number => run.tariffs.at(-1) ?? 0;

/** What a member was billed for a run just before the run `byRun` closed. */
export function readBilledState(
  pricing: Pricing,
  { member, run, byRun }: { readonly member: number; readonly run: Run; readonly byRun: number },
): BilledState {
  const { register } = pricing;
  const revised = findRevision(register, { member, run: run.run, byRun, isCorrection: false });
  if (revised !== undefined) return revised;
  // Corrections of release 0.7.0 left no revision, and kept the terms of the run. A member who took
  // over a point after its run closed has no invoice in that run.
  const row = register.get<{ run: number; data: string }>(
    `SELECT run, data FROM invoices WHERE member = ? AND run >= ?
     ORDER BY run, isCorrection LIMIT 1`,
    ...[member, run.run],
  );
  const next: InvoiceData | undefined = row && JSON.parse(row.data);
  const vat = next?.member.vat ?? findMember(register, member)?.vat ?? 'private';
  const own = row?.run === run.run ? next?.vatDays : undefined;
  const vatDays = own ?? [{ from: formatDay(run.firstDay), vat }];
  const terms = keepTerms({ tariffs: String(countRunTariffs(run)), vatDays, points: [] });
  return billMember(pricing, { member, run, asOf: byRun - 1 }, terms).state;
}

const DEFERRING_META = defineMeta('runsWithoutCorrections', z.array(z.number()));

/** The runs that were closed after a restore, and left the corrections to a later run. */
export const listDeferringRuns = (register: Register): number[] =>
  register.readMeta(DEFERRING_META) ?? [];

/** Inside the transaction of a close. A forgotten run may have had the same number. */
export function recordDeferral(register: Register, run: number, isDeferring: boolean): void {
  const earlier = listDeferringRuns(register).filter((one) => one < run);
  register.writeMeta(DEFERRING_META, isDeferring ? [...earlier, run] : earlier);
}

/** The last run before `run` that this register closed itself, with all corrections due. */
export function findLastOwnRun(
  register: Register,
  run = Number.POSITIVE_INFINITY,
): Run | undefined {
  const adopted = listAdoptions(register).map((adoption) => adoption.run);
  const passed = new Set([...adopted, ...listDeferringRuns(register)]);
  return listRuns(register).findLast((one) => one.run < run && !passed.has(one.run));
}

/** The revisions that the run `byRun` made, and the reissues since the close before it. */
export const listRecentRevisions = (register: Register, byRun: number) =>
  register.all<Pick<RevisionKey, 'member' | 'run'>>(
    'SELECT DISTINCT member, run FROM revisions WHERE byRun > ? AND byRun <= ? AND run < byRun',
    ...[findLastOwnRun(register, byRun)?.run ?? 0, byRun],
  );

/** The points and days of a run that stand billed to members who have been erased since. */
export function listErasedSpans(register: Register, run: number): PointSpan[] {
  const erased = register.all<{ member: number }>(
    `SELECT member FROM (SELECT member FROM invoices WHERE run = ?1 AND isCorrection = 0
       UNION SELECT member FROM revisions WHERE run = ?1)
     WHERE member NOT IN (SELECT id FROM members)`,
    run,
  );
  return erased.flatMap(({ member }) => {
    const newest = { member, run, byRun: Number.MAX_SAFE_INTEGER, isCorrection: true };
    const billed =
      findRevision(register, newest) ?? listInvoices(register, { run, member })[0]?.data;
    return billed?.points ?? [];
  });
}

export const listAllErasedSpans = (register: Register): PointSpan[] =>
  listRuns(register).flatMap(({ run }) => listErasedSpans(register, run));

/**
 * The point-days from which a member recomputes a correction or a reissue, as their runs committed
 * them. `member` is the holder of that time. Those that were erased or deleted since are missing.
 */
export function listCommittedPoints(register: Register, data: InvoiceData): FrozenPoint[] {
  const runs = listRuns(register);
  return (data.revisions ?? []).flatMap((revision) => {
    const run = runs.find((one) => one.run === Number(revision.run));
    const spans = [revision.before, revision.after].flatMap((state) =>
      state === undefined || state.hasOtherShares !== undefined ? [] : state.points,
    );
    if (run === undefined) return [];
    return listDays(run).flatMap((day) => {
      const date = formatDay(day);
      const held = spans.filter(({ from, to }) => from <= date && date <= to);
      const names = new Map(held.map((span) => [`${span.direction} ${span.id}`, span]));
      return [...names.values()].flatMap(
        ({ id, direction }) => findCommittedPoint(register, run, { day, id, direction }) ?? [],
      );
    });
  });
}

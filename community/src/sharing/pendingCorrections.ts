// Whether the next close may still change what a member was billed. It needs no node.
import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { computeMeasured } from '../../../market/src/sharing/allocate.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { defineMeta, type Register } from '../register/database.js';
import type { Obstacle } from '../register/extension.js';
import { listLateFacts } from '../register/memberFacts.js';
import { listMemberPoints } from '../register/points.js';
import { readSettings } from '../register/settings.js';
import { listChangedDays, type TouchedDay } from './corrections.js';
import { createCalendars } from './days.js';
import { type FrozenSums, listRuns, type Run, savePendingSums } from './frozen.js';
import { addResolutions } from './resolution.js';
import { findLastOwnRun, listRecentRevisions } from './revisions.js';
import { createStandIns } from './standIns.js';

const latePricesSchema = z.object({
  fromDay: z.number(),
  /** The last day that was closed when they were published. */
  closedDay: z.number(),
  /** How many such versions have been published. */
  count: z.number().optional(),
});
type LatePrices = Readonly<z.infer<typeof latePricesSchema>>;
const LATE_PRICES_META = defineMeta('latePrices', latePricesSchema);

function findLatePrices(register: Register): number | undefined {
  const late = register.readMeta(LATE_PRICES_META);
  return late && late.closedDay >= (findLastOwnRun(register)?.lastDay ?? 0)
    ? late.fromDay
    : undefined;
}

/** Notes a new version of the tariffs, if the next close corrects closed days with it. */
export function recordLatePrices(register: Register, fromDay: number): void {
  const closedDay = listRuns(register).at(-1)?.lastDay ?? -1;
  if (fromDay > closedDay || readSettings(register).closedDays !== 'correct') return;
  const late: LatePrices = {
    fromDay: Math.min(fromDay, findLatePrices(register) ?? fromDay),
    closedDay,
    count: (register.readMeta(LATE_PRICES_META)?.count ?? 0) + 1,
  };
  register.transact(() => register.writeMeta(LATE_PRICES_META, late));
}

const explainPending = (day: number): Explanation =>
  explain('errors.office.correctionPending', { day: formatDay(day) });

/** A digest of the facts that bill a member's days of a run, other than the days' values. */
function digestFacts(register: Register, member: number, { firstDay, lastDay }: Run): string {
  const own = register.all(
    'SELECT name, fromDay, value FROM member_facts WHERE member = ? AND fromDay <= ? ORDER BY 1, 2',
    ...[member, lastDay],
  );
  const points = register.all(
    `SELECT member, point, direction, factorPpm, fractionPpm, rank,
       max(coalesce(firstDay, 0), ?1) AS first, min(coalesce(lastDay, ?2), ?2) AS last
     FROM points WHERE first <= last ORDER BY point, direction, first`,
    ...[firstDay, lastDay],
  );
  const values = register.all(
    'SELECT * FROM day_changes WHERE day BETWEEN ? AND ? ORDER BY day',
    ...[firstDay, lastDay],
  );
  const facts = [own, points, values, readSettings(register), register.readMeta(LATE_PRICES_META)];
  return createHash('sha256').update(JSON.stringify(facts)).digest('hex');
}

/** Inside the transaction of a reissue, which bills the member's run from all facts in force. */
export function recordReissuedFacts(register: Register, member: number, run: Run): void {
  const sql = 'INSERT OR REPLACE INTO reissued_facts VALUES (?, ?, ?)';
  register.run(sql, member, run.run, digestFacts(register, member, run));
}

/** The runs that were not reissued to the member, or whose facts have changed since. */
function listUnsettledRuns(register: Register, member: number): Run[] {
  const sql = 'SELECT digest FROM reissued_facts WHERE member = ? AND run = ?';
  return listRuns(register).filter((run) => {
    const digest = register.get<{ digest: string }>(sql, member, run.run)?.digest;
    return digest === undefined || digest !== digestFacts(register, member, run);
  });
}

/** The first day of the member that a late price, group or VAT status reaches. */
function findRepricedDay(register: Register, member: number, runs: readonly Run[]) {
  const facts = listLateFacts(register, findLastOwnRun(register)?.lastDay ?? 0).get(member);
  const lateDay = Math.min(facts ?? Infinity, findLatePrices(register) ?? Infinity);
  const points = listMemberPoints(register, member);
  return runs
    .map((run) => ({ ...run, firstDay: Math.max(run.firstDay, lateDay) }))
    .find((run) =>
      points.some(
        ({ firstDay = run.firstDay, lastDay = run.lastDay }) =>
          Math.max(firstDay, run.firstDay) <= Math.min(lastDay, run.lastDay),
      ),
    )?.firstDay;
}

/** An erased member gets no correction, so an erasure waits for it. */
export function findPendingCorrection(register: Register, member: number): Obstacle | undefined {
  const last = listRuns(register).at(-1);
  if (last === undefined) return undefined;
  const runs = listUnsettledRuns(register, member);
  const isOwn = (point: { readonly member: number }): boolean => point.member === member;
  const isReissued = listRecentRevisions(register, last.run + 1).some(isOwn);
  let changed: number | undefined;
  const findCalendar = createCalendars(readSettings(register));
  for (const { day, before, after, billedIn } of listChangedDays(register, findCalendar)) {
    const [had, has] = [before, after].map((points) => points.filter(isOwn).length);
    // A reissue has billed the day to its new holder, but only a close stores it so. Without the
    // member's points, that close would count the meter twice or not at all.
    if (isReissued && had !== has) return { reason: explainPending(day), canForce: false };
    if ((had !== 0 || has !== 0) && runs.some(({ run }) => run === billedIn.run)) changed ??= day;
  }
  const day = changed ?? findRepricedDay(register, member, runs);
  return day === undefined ? undefined : { reason: explainPending(day), canForce: true };
}

/** Undefined if neither the energy nor the settings of the member's billed points have changed. */
function addChanges(changed: TouchedDay, member: number): FrozenSums | undefined {
  const { before, after, key, pendingSums: old = changed.sums } = changed;
  const sums = { ...old };
  const rounded = addResolutions([...after, ...createStandIns(changed.day, old, before)], changed);
  for (const billed of before.filter((point) => point.member === member)) {
    const { id, direction } = billed;
    // A successor is not billed for these days, so the point counts whoever holds it by now.
    const now = rounded.find((point) => point.id === id && point.direction === direction);
    if (now === undefined) continue;
    const [side, measured] = [sums[direction], computeMeasured(now, key)];
    sums[direction] = {
      ...side,
      fractionPpm: side.fractionPpm + now.fractionPpm - billed.fractionPpm,
      rank: side.rank + BigInt(now.rank - billed.rank),
      measured: side.measured.map(
        (sum, at) => sum + (measured[at] ?? 0n) - (billed.measured[at] ?? 0n),
      ),
    };
  }
  return isDeepStrictEqual(sums, old) ? undefined : sums;
}

/**
 * Before an erasure. A pending change of the member's values moves the others' shares too, so it
 * goes into the sums from which the next close corrects those days.
 */
export function keepChangesInSums(register: Register, member: number): void {
  for (const changed of listChangedDays(register, createCalendars(readSettings(register)))) {
    const sums = addChanges(changed, member);
    if (sums !== undefined) savePendingSums(register, changed, sums);
  }
}

// Whether the next close may still change what a member was billed. It needs no node.
import { z } from 'zod';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { defineMeta, type Register } from '../register/database.js';
import type { Obstacle } from '../register/extension.js';
import { listLateFacts } from '../register/memberFacts.js';
import { listMemberPoints } from '../register/points.js';
import { readSettings } from '../register/settings.js';
import { listChangedDays } from './corrections.js';
import { createCalendars } from './days.js';
import { listRuns } from './frozen.js';
import { findLastOwnRun, listRecentRevisions } from './revisions.js';

const latePricesSchema = z.object({
  fromDay: z.number(),
  /** The last day that was closed when they were published. */
  closedDay: z.number(),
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
  };
  register.transact(() => register.writeMeta(LATE_PRICES_META, late));
}

const explainPending = (day: number): Explanation =>
  explain('errors.office.correctionPending', { day: formatDay(day) });

/** An erased member gets no correction, so an erasure waits for it. */
export function findPendingCorrection(register: Register, member: number): Obstacle | undefined {
  const runs = listRuns(register);
  const [first, last] = [runs[0], runs.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  const isOwn = (point: { readonly member: number }): boolean => point.member === member;
  const isReissued = listRecentRevisions(register, last.run + 1).some(isOwn);
  let changed: number | undefined;
  const findCalendar = createCalendars(readSettings(register));
  for (const { day, before, after } of listChangedDays(register, findCalendar)) {
    const [had, has] = [before, after].map((points) => points.filter(isOwn).length);
    // A reissue has billed the day to its new holder, but only a close stores it so. Without the
    // member's points, that close would count the meter twice or not at all.
    if (isReissued && had !== has) return { reason: explainPending(day), canForce: false };
    if (had !== 0 || has !== 0) changed ??= day;
  }
  if (changed !== undefined)
    return { reason: explainPending(changed), canForce: true, isDelay: true };
  const facts = listLateFacts(register, findLastOwnRun(register)?.lastDay ?? 0).get(member);
  const day = Math.max(
    Math.min(facts ?? Infinity, findLatePrices(register) ?? Infinity),
    first.firstDay,
  );
  const isAffected = listMemberPoints(register, member).some(
    ({ firstDay = day, lastDay = last.lastDay }) =>
      Math.max(firstDay, day) <= Math.min(lastDay, last.lastDay),
  );
  return isAffected ? { reason: explainPending(day), canForce: true, isDelay: true } : undefined;
}

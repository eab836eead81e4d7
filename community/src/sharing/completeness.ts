// How complete and how good a month's interval values are, by day and by member. It reads only the
// quality of each interval, never its energy.
import { computeDate } from '../../../market/src/sharing/dates.js';
import type { Direction } from '../../../market/src/sharing/model.js';
import { findLocalDay, formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import type { Quantity } from '../../../formats/src/intervals/series.js';
import { listChangedDays } from './corrections.js';
import { type DayVersion, listDays, listRuns, listTouchedDays } from './frozen.js';
import { findFirstOpenDay } from './tables.js';
import type { Register } from '../register/database.js';
import { openDayCache } from '../register/dayCache.js';
import { Calendar } from '../importing/delivery.js';
import { listMembers } from '../register/members.js';
import { listAdoptions } from '../invoices/adoptions.js';
import {
  coversDay,
  findFirstDatedDay,
  listPoints,
  normalisePoint,
  type Point,
  type PointName,
} from '../register/points.js';
import {
  findFirstShareDay,
  readFirstKeptDay,
  readSettings,
  type Settings,
  selectDayKey,
} from '../register/settings.js';
import { chooseDelivery, type Delivery, readQuality } from '../register/values.js';

/** By the quality byte of an interval, from worst to best. */
const GRADES = ['missing', 'provisional', 'substitute', 'complete'] as const;
export type Grade = (typeof GRADES)[number];
const BEST = GRADES.length - 1;

export interface NamedMember {
  /** The member's `id`. */
  readonly member: number;
  readonly number: string;
  readonly name: string;
}

export interface DaySummary {
  readonly day: string;
  /** The worst of any interval; `none` where no values are expected, or not yet. */
  readonly grade: Grade | 'none';
  readonly isClosed: boolean;
  /** How many members have a value of that grade. */
  readonly members: number;
}

export interface DataSummary {
  /** As 2026-04. */
  readonly month: string;
  readonly days: readonly DaySummary[];
  /** The days for which values are expected, and those without missing or provisional ones. */
  readonly dueDays: number;
  readonly completeDays: number;
  /** The members whose values keep an open day from being closed. */
  readonly gaps: readonly (NamedMember & { missingDays: number; provisionalDays: number })[];
  /** The members whose values or points have changed on closed days, in any month. */
  readonly corrections: readonly (NamedMember & { days: number; from: string; to: string })[];
}

export interface PointGrade extends NamedMember, Pick<Point, 'id' | 'direction'> {
  readonly grade: Grade;
  /** How many of the day's intervals have that grade. */
  readonly intervals: number;
}

interface Survey {
  readonly register: Register;
  readonly settings: Settings;
  readonly calendar: Calendar;
  readonly points: readonly (Point & { readonly key: string })[];
  readonly findName: (member: number) => NamedMember;
}

function openSurvey(register: Register): Survey {
  const settings = readSettings(register);
  const members = new Map(listMembers(register).map((member) => [member.id, member]));
  return {
    register,
    settings,
    calendar: new Calendar(settings),
    points: listPoints(register).map((point) => ({
      key: `${point.direction} ${normalisePoint(point.id)}`,
      ...point,
    })),
    findName(member) {
      const { number = '', name = '' } = members.get(member) ?? {};
      return { member, number, name };
    },
  };
}

function readDeliveries(
  register: Register,
  day: number,
  needsShares: boolean,
): Map<string, Delivery[]> {
  const rows = register.all<Delivery & { point: string; direction: Direction; quantity: Quantity }>(
    `SELECT point, direction, quantity, source, versionMs, data FROM deliveries
     WHERE day = ? AND (quantity = 'metered' OR ?)`,
    ...[day, Number(needsShares)],
  );
  const bySeries = new Map<string, Delivery[]>();
  for (const row of rows) {
    const key = `${row.quantity} ${row.direction} ${row.point}`;
    if (!bySeries.get(key)?.push(row)) bySeries.set(key, [row]);
  }
  return bySeries;
}

type Graded = Omit<PointGrade, 'number' | 'name'>;

/** The points that are not complete on a day. It needs the same series as `collectPoint`. */
function gradeDay(survey: Survey, day: number): Graded[] {
  const needsShares = selectDayKey(survey.register, survey.settings, day) === 'as-delivered';
  const bySeries = readDeliveries(survey.register, day, needsShares);
  const slots = survey.calendar.getDay(day).clockMinutes.length;
  return survey.points.flatMap((point) => {
    if (!coversDay(point, day)) return [];
    const { id, direction, key } = point;
    const needed = [bySeries.get(`metered ${key}`) ?? []];
    if (needsShares) {
      const fallback = direction === 'generation' ? bySeries.get(`surplus ${key}`) : [];
      const shares = bySeries.get(`shared ${key}`) ?? fallback;
      if (shares !== undefined) needed.push(shares);
    }
    const { member } = point;
    if (needed.some(({ length }) => length === 0))
      return [{ id, direction, grade: 'missing' as const, intervals: slots, member }];
    let [worst, intervals] = [BEST, 0];
    for (let slot = 0; slot < slots; slot++) {
      let quality = BEST;
      for (const deliveries of needed) {
        const chosen = chooseDelivery(deliveries, slot);
        quality = Math.min(quality, chosen === undefined ? 0 : readQuality(chosen.data, slot));
      }
      if (quality < worst) [worst, intervals] = [quality, 0];
      if (quality === worst) intervals++;
    }
    if (worst === BEST) return [];
    const grade = GRADES[worst] as Grade;
    return [{ id, direction, grade, intervals, member }];
  });
}

const compareGrades = (a: Graded, b: Graded): number =>
  GRADES.indexOf(a.grade) - GRADES.indexOf(b.grade);

/** Returns a function that gives a day's incomplete points, the worst first. */
function openGrades(survey: Survey): (day: number) => PointGrade[] {
  const { settings, points } = survey;
  const facts = { common: [settings, findFirstShareDay(survey.register)], points };
  const cache = openDayCache<Graded[]>(survey.register, 'grades', facts);
  return (day) =>
    cache
      .obtain(day, () => gradeDay(survey, day).sort(compareGrades))
      .map(({ id, direction, grade, intervals, member }) => ({
        id,
        direction,
        grade,
        intervals,
        ...survey.findName(member),
      }));
}

/** The points with missing, provisional or substitute values on a day, the worst first. */
export function inspectDataDay(register: Register, day: string) {
  return register.read(() => {
    const survey = openSurvey(register);
    return {
      intervals: survey.calendar.getDay(parseDay(day)).clockMinutes.length,
      points: openGrades(survey)(parseDay(day)),
    };
  });
}

function listChangedMembers({ register, calendar }: Survey, version: DayVersion): number[] {
  const [change] = listChangedDays(register, (day) => calendar.getDay(day), [version]);
  if (change === undefined) return [];
  const ids = new Set(change.points);
  const changed = [...change.before, ...change.after].filter(({ id }) => ids.has(id));
  return [...new Set(changed.map(({ member }) => member))];
}

/** How many members were erased, and which points of the touched days were deleted altogether. */
function describeRemovals({ register, points }: Survey): unknown {
  const billed = register.all<PointName>(
    `SELECT DISTINCT direction, id FROM run_points
     WHERE day IN (SELECT day FROM run_days WHERE isTouched = 1)`,
  );
  const known = new Set(points.map(({ key }) => key));
  // Ids are never used again, so this difference grows with each erasure and only then.
  const erased = register.get(
    `SELECT seq - (SELECT count(*) FROM members) AS count FROM sqlite_sequence
     WHERE name = 'members'`,
  );
  return [
    erased,
    billed.filter(({ direction, id }) => !known.has(`${direction} ${normalisePoint(id)}`)),
  ];
}

function summariseCorrections(survey: Survey): DataSummary['corrections'] {
  const { register, settings, points } = survey;
  const versions = listTouchedDays(register);
  if (versions.length === 0) return [];
  const byMember = new Map<number, DataSummary['corrections'][number]>();
  const days = [readFirstKeptDay, findFirstDatedDay, findFirstShareDay].map((read) =>
    read(register),
  );
  const runs = [listRuns(register), listAdoptions(register)];
  const common = [settings, days, runs, describeRemovals(survey)];
  const cache = openDayCache<number[]>(register, 'corrections', { common, points });
  for (const version of versions) {
    const { day } = version;
    for (const member of cache.obtain(day, () => listChangedMembers(survey, version))) {
      const to = formatDay(day);
      const { days = 0, from = to } = byMember.get(member) ?? {};
      byMember.set(member, { days: days + 1, from, to, ...survey.findName(member) });
    }
  }
  return [...byMember.values()];
}

export const listPendingCorrections = (register: Register): DataSummary['corrections'] =>
  summariseCorrections(openSurvey(register));

function countGaps(gaps: Map<number, DataSummary['gaps'][number]>, points: readonly PointGrade[]) {
  const counted = new Set<number>();
  for (const { member, number, name, grade } of points) {
    if (grade === 'substitute' || counted.has(member)) continue;
    counted.add(member);
    const gap = gaps.get(member) ?? { member, number, name, missingDays: 0, provisionalDays: 0 };
    gap[grade === 'missing' ? 'missingDays' : 'provisionalDays']++;
    gaps.set(member, gap);
  }
}

/**
 * `month` is written as 2026-04. It defaults to the month that is billed next, or to last month
 * before there are any values. Throws NOT_READY outside a `sharing` community, and USAGE.
 */
export function summariseData(register: Register, month?: string): DataSummary {
  return register.read(() => {
    const survey = openSurvey(register);
    const today = findLocalDay(survey.settings.zone, register.now());
    const [runs, firstOpenDay] = [listRuns(register), findFirstOpenDay(register)];
    const usualDay = Math.min(firstOpenDay ?? today - computeDate(today).dayOfMonth, today);
    const shown = month ?? formatDay(usualDay).slice(0, 'YYYY-MM'.length);
    const firstDay = parseDay(`${shown}-01`);
    const lastDay = firstDay + computeDate(firstDay).daysInMonth - 1;
    // The first run begins on the first day with values, and retention deletes old days.
    const firstDueDay = Math.max(
      runs[0]?.firstDay ?? firstOpenDay ?? 0,
      readFirstKeptDay(register),
    );
    const gaps = new Map<number, DataSummary['gaps'][number]>();
    const listGrades = openGrades(survey);
    const days = listDays({ firstDay, lastDay }).map((day): DaySummary => {
      const isClosed = runs.some((run) => run.firstDay <= day && day <= run.lastDay);
      const idle = { day: formatDay(day), grade: 'none', isClosed, members: 0 } as const;
      if (day < firstDueDay || !survey.points.some((point) => coversDay(point, day))) return idle;
      const points = listGrades(day);
      const grade = points[0]?.grade ?? 'complete';
      if (day >= today && grade === 'missing') return idle;
      if (!isClosed) countGaps(gaps, points);
      const affected = points.filter((point) => point.grade === grade).map((one) => one.member);
      return { ...idle, grade, members: new Set(affected).size };
    });
    const count = (...grades: readonly DaySummary['grade'][]): number =>
      days.filter(({ grade }) => grades.includes(grade)).length;
    return {
      month: shown,
      days,
      corrections: summariseCorrections(survey),
      dueDays: count(...GRADES),
      completeDays: count('complete', 'substitute'),
      gaps: [...gaps.values()].sort((a, b) => b.missingDays - a.missingDays),
    };
  });
}

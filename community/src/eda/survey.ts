// Gathers, for each metering point, what the register holds and what the grid operator has said.
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { findToday } from '../register/community.js';
import type { Register } from '../register/database.js';
import { computeTag, type EdaSettings, findEdaSettings, readLists } from '../register/edaTables.js';
import { listPointIds, normalisePoint } from '../register/points.js';
import { findFirstOpenDay } from '../sharing/tables.js';
import { listFacts } from './applyAnswers.js';
import { computePeriods, createPeriods, type Fact, fillDirections, type Period } from './facts.js';
import { type HasValues, type Hold, openValues, readHolds } from './holds.js';
import { HISTORY_DAYS } from './limits.js';
import { listRequests, type StoredRequest } from './requestTable.js';

export interface PointSurvey {
  /** In normal form. */
  readonly point: string;
  /** The grid operator that gets its requests; undefined if only the operator can know. */
  readonly operator: string | undefined;
  readonly holds: readonly Hold[];
  readonly periods: readonly Period[];
  /** Whether a list or an answer says when the point takes part. */
  readonly isKnown: boolean;
  /** The first day that is compared: one that is not billed yet, and that the list covers. */
  readonly fromDay: number;
  readonly facts: readonly Fact[];
  /** Without those for values. */
  readonly requests: readonly StoredRequest[];
  readonly hasValues: HasValues;
  readonly today: number;
  readonly nowMs: number;
}

/** Throws NOT_READY. */
export function readEdaSettings(register: Register): EdaSettings {
  const settings = findEdaSettings(register);
  if (settings !== undefined) return settings;
  throw new ExplainedError('NOT_READY', explain('errors.eda.notSetUp'));
}

const KNOWN_POINTS = `SELECT point FROM points UNION SELECT point FROM eda_pending
  UNION SELECT fact ->> 'point' FROM eda_answers WHERE fact ->> 'point' IS NOT NULL`;

/** A point's number begins with the id of the grid operator that has issued it. */
export const readPrefix = (point: string): string => point.slice(0, 'AT001000'.length);

/** Of all points that either side knows, sorted; or of those that a member holds or waits for. */
export function surveyPoints(register: Register, member?: number): PointSurvey[] {
  const settings = findEdaSettings(register);
  if (settings === undefined) return [];
  const [lists, today, nowMs] = [readLists(register), findToday(register), register.now()];
  const listed = Map.groupBy(
    Object.entries(lists).flatMap(([operator, list]) =>
      list.points.map((named) => ({ ...named, operator })),
    ),
    ({ point }) => normalisePoint(point),
  );
  // A grid operator may also act for smaller ones, whose prefixes its list then shows.
  const byPrefix = new Map([
    ...listed.entries().map(([point, [one]]) => [readPrefix(point), one?.operator] as const),
    ...settings.gridOperators.map((id) => [id, id] as const),
  ]);
  const requests = Map.groupBy(listRequests(register, { withValues: false }), ({ tag }) => tag);
  const openDay = findFirstOpenDay(register) ?? today;
  const points =
    member === undefined
      ? [
          ...register.all<{ point: string }>(KNOWN_POINTS).map(({ point }) => point),
          ...listed.keys(),
        ]
      : listPointIds(register, member).map(normalisePoint);
  return [...new Set(points)].sort().map((point) => {
    const [holds, tag] = [readHolds(register, point), computeTag(point)];
    const entries = listed.get(point) ?? [];
    const own = requests.get(tag) ?? [];
    const operator =
      entries[0]?.operator ??
      byPrefix.get(readPrefix(point)) ??
      own.findLast(({ state }) => state === 'answered')?.operator;
    const list = lists[operator ?? settings.gridOperators[0] ?? ''];
    const periods = createPeriods(entries);
    const facts = listFacts(register, tag, periods);
    return {
      point,
      operator,
      holds,
      periods: fillDirections(computePeriods(periods, list, facts), holds),
      isKnown: list !== undefined || facts.some(({ type }) => type === 'registered'),
      fromDay: Math.max(openDay, (list?.day ?? today) - HISTORY_DAYS),
      facts,
      requests: own,
      hasValues: openValues(register, point),
      today,
      nowMs,
    };
  });
}

/** Returns a look-up that throws NOT_FOUND. */
export function openSurveys(register: Register): (point: string) => PointSurvey {
  const surveys = new Map(surveyPoints(register).map((one) => [one.point, one]));
  return (point) => {
    const survey = surveys.get(normalisePoint(point));
    // A survey is stale once it has been acted on.
    if (survey !== undefined && surveys.delete(survey.point)) return survey;
    throw new ExplainedError('NOT_FOUND', explain('errors.eda.noPoint', { point }));
  };
}

// The requests that Busbar makes by itself: the list of points, and missing values.
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { findLocalDay } from '../../../bills/src/calendar.js';
import { EDA_ZONE } from '../../../formats/src/eda/versions.js';
import { findToday } from '../register/community.js';
import type { Register } from '../register/database.js';
import { type EdaSettings, PLANNED_META } from '../register/edaTables.js';
import { normalisePoint } from '../register/points.js';
import { readFirstKeptDay } from '../register/settings.js';
import { inspectDataDay } from '../sharing/completeness.js';
import { listRuns } from '../sharing/frozen.js';
import { findFirstOpenDay } from '../sharing/tables.js';
import {
  HISTORY_DAYS,
  LIST_EVERY_DAYS,
  MAX_REQUESTED_DAYS,
  MAX_VALUE_REQUESTS,
  VALUE_PAUSE_DAYS,
  VALUE_WAIT_DAYS,
} from './limits.js';
import { listRequests, queueRequest, type StoredRequest } from './requestTable.js';
import { covers } from './spans.js';
import { type PointSurvey, surveyPoints } from './survey.js';

/** Inside a transaction. */
export function queueListRequests(
  register: Register,
  settings: EdaSettings,
  operators: readonly string[] = settings.gridOperators,
): void {
  const day = findToday(register);
  for (const operator of operators) {
    const sql =
      "DELETE FROM eda_requests WHERE kind = 'list' AND state = 'queued' AND operator = ?";
    register.run(sql, operator);
    queueRequest(
      register,
      settings,
      { kind: 'list', point: '', firstDay: day - HISTORY_DAYS, day },
      { operator },
    );
  }
}

/** Values from before the first billed day would make the first run begin earlier. */
function findFirstWantedDay(register: Register, { sinceMs }: EdaSettings): number {
  const setUpDay = findLocalDay(EDA_ZONE, sinceMs);
  const firstDay =
    listRuns(register)[0]?.firstDay ?? Math.min(findFirstOpenDay(register) ?? setUpDay, setUpDay);
  return Math.max(firstDay, readFirstKeptDay(register), findToday(register) - HISTORY_DAYS);
}

/** Each point's days with missing or provisional values, in ascending order. */
function findGaps(register: Register, settings: EdaSettings): Map<string, number[]> {
  const [gaps, lastDay] = [new Map<string, number[]>(), findToday(register) - VALUE_WAIT_DAYS];
  for (let day = findFirstWantedDay(register, settings); day <= lastDay; day++)
    for (const { id, grade } of inspectDataDay(register, formatDay(day)).points)
      if (grade !== 'substitute') gaps.getOrInsert(normalisePoint(id), []).push(day);
  return gaps;
}

const findSentDay = ({ sentMs, changedMs }: StoredRequest): number =>
  findLocalDay(EDA_ZONE, sentMs ?? changedMs);

/** The days of one request, which the grid operator refuses unless one consent covers them. */
function selectDays(
  { periods, today }: PointSurvey,
  gaps: readonly number[],
  earlier: readonly StoredRequest[],
): number[] {
  if (earlier.some((one) => one.state === 'queued' || findSentDay(one) > today - VALUE_PAUSE_DAYS))
    return [];
  const findJoining = (day: number): number | undefined =>
    periods.find((period) => covers(period, day))?.activeDay;
  const countRequests = (day: number): number =>
    earlier.filter(
      ({ request }) => 'firstDay' in request && request.firstDay <= day && day <= request.day,
    ).length;
  const days = gaps.filter(
    (day) => findJoining(day) !== undefined && countRequests(day) < MAX_VALUE_REQUESTS,
  );
  const [first = 0] = days;
  return days.filter(
    (day) => day < first + MAX_REQUESTED_DAYS && findJoining(day) === findJoining(first),
  );
}

/**
 * Call it when the mailbox has just been read, so that nothing is requested that has arrived. It
 * plans once a day, and again if `hasNews`, because new values can reveal a gap before them.
 */
export function planRequests(register: Register, settings: EdaSettings, hasNews = false): void {
  const today = findToday(register);
  if (!hasNews && register.readMeta(PLANNED_META) === today) return;
  const gaps = findGaps(register, settings);
  register.transact(() => {
    register.writeMeta(PLANNED_META, today);
    // Those that the daily limit has held back are planned anew, as their values may have come.
    register.run("DELETE FROM eda_requests WHERE state = 'queued' AND isAutomatic");
    const requests = listRequests(register);
    const hasRecentList = (operator: string): boolean =>
      requests.some(
        (one) =>
          one.request.kind === 'list' &&
          one.operator === operator &&
          findSentDay(one) > today - LIST_EVERY_DAYS,
      );
    queueListRequests(
      register,
      settings,
      settings.gridOperators.filter((id) => !hasRecentList(id)),
    );
    const byPoint = Map.groupBy(
      requests.filter(({ request }) => request.kind === 'values'),
      ({ request }) => request.point,
    );
    const wanted = surveyPoints(register).flatMap((survey) => {
      const { point, operator } = survey;
      const days = selectDays(survey, gaps.get(point) ?? [], byPoint.get(point) ?? []);
      const [firstDay, day = 0] = [days[0], days.at(-1)];
      const asked = byPoint.get(point)?.at(-1)?.id ?? 0;
      if (firstDay === undefined || operator === undefined) return [];
      return [{ asked, operator, request: { kind: 'values', point, firstDay, day } as const }];
    });
    // Where the limit is tight, the points take turns.
    for (const { request, operator } of wanted.sort((a, b) => a.asked - b.asked))
      queueRequest(register, settings, request, { operator, isAutomatic: true });
  });
}

// The conversation as the operator sees it: each point's state, the requests, and what needs them.
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { Request } from '../../../formats/src/eda/requests.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { findToday } from '../register/community.js';
import type { Register } from '../register/database.js';
import { findMember } from '../register/members.js';
import { explainUnknownPrefix } from './ask.js';
import { type ConsentHelp, findConsentHelp } from './consentMail.js';
import { type Difference, findDifference } from './differences.js';
import { findHolder } from './holds.js';
import { ANSWER_DAYS, REVOCATION_DAYS } from './limits.js';
import { isBusy, listOffers, type Offer } from './offers.js';
import {
  isDue,
  isOpen,
  isOverdue,
  listRequests,
  listTroubled,
  type StoredRequest,
} from './requestTable.js';
import { BEGINNING, clip } from './spans.js';
import { describeEnd, describePeriod, findStage, isStalled, type Stage } from './stage.js';
import { type PointSurvey, readEdaSettings, surveyPoints } from './survey.js';

export interface RequestRow
  extends Pick<StoredRequest, 'id' | 'conversation' | 'state' | 'sentMs'> {
  readonly kind: Request['kind'];
  /** For the list, its grid operator. */
  readonly point: string;
  readonly what: Explanation;
  readonly outcome: Explanation;
  readonly isTroubled: boolean;
}

export interface PointRow {
  readonly point: string;
  /** The `id` and name of the member who holds it last, or waits for it. */
  readonly member: number | undefined;
  readonly name: string;
  readonly state: Stage['name'];
  readonly text: Explanation;
  /** It is not billed until its registration is complete. */
  readonly isPending: boolean;
  readonly consentHelp: ConsentHelp | undefined;
  /** The request that waits for its answer, and those that have gone wrong. */
  readonly requests: readonly RequestRow[];
  readonly offers: readonly (Omit<Offer, 'day'> & { readonly day: string })[];
  readonly difference: Difference | undefined;
  /** Set if a request has to name one of `gridOperators`. */
  readonly question:
    | { readonly text: Explanation; readonly gridOperators: readonly string[] }
    | undefined;
  readonly needsOperator: boolean;
}

const RECENT_REQUESTS = 50;

function describeOutcome(stored: StoredRequest, register: Register): Explanation {
  const { state, reason, dueDay, request } = stored;
  if (reason !== undefined) return reason;
  if (isOverdue(stored, register.now()))
    return explain('errors.eda.unanswered', { days: ANSWER_DAYS });
  if (state !== 'queued') return explain('errors.eda.outcome', { state, kind: request.kind });
  const isEarly = dueDay > findToday(register);
  const cause = isEarly ? 'day' : isDue(stored, register.now()) ? 'next' : 'hours';
  return explain('errors.eda.queued', { cause, day: formatDay(Math.max(0, dueDay)) });
}

function describeRequest(
  register: Register,
  stored: StoredRequest,
  isTroubled: boolean,
): RequestRow {
  const { id, conversation, state, sentMs, request } = stored;
  const { kind, point } = request;
  const what = explain('errors.eda.request', {
    kind,
    day: formatDay(request.day),
    from: formatDay('firstDay' in request ? request.firstDay : request.day),
    percent: String('percent' in request ? request.percent : ''),
  });
  const outcome = describeOutcome(stored, register);
  return {
    id,
    conversation,
    state,
    sentMs,
    kind,
    point: point || stored.operator,
    what,
    outcome,
    isTroubled,
  };
}

/** Leaves out what a request under way, or an end that waits for its day, is going to settle. */
function findOpenDifference(survey: PointSurvey): Difference | undefined {
  if (isBusy(survey)) return undefined;
  const end = survey.requests.find((one) => one.state === 'queued' && one.request.kind === 'end');
  const periods = end && clip(survey.periods, BEGINNING, end.request.day);
  if (periods && findDifference({ ...survey, periods }) === undefined) return undefined;
  return findDifference(survey);
}

function createQuestion(
  register: Register,
  { point, operator }: PointSurvey,
): PointRow['question'] {
  if (operator !== undefined) return undefined;
  const { gridOperators } = readEdaSettings(register);
  return { text: explainUnknownPrefix(point), gridOperators };
}

function describePoint(register: Register, survey: PointSurvey, viewer?: number): PointRow {
  const { point, holds, nowMs } = survey;
  const member = findHolder(holds);
  const open = survey.requests.filter((one) => isOpen(one, nowMs));
  const troubled = listTroubled(survey.requests, nowMs);
  const requests = [...open, ...troubled].map((one) =>
    describeRequest(register, one, troubled.includes(one)),
  );
  const { name: state, text } = findStage(survey);
  const offers = listOffers(survey).map((offer) => ({ ...offer, day: formatDay(offer.day) }));
  const found = findOpenDifference(survey);
  // That a new point is not registered is its state, and no difference to take over.
  const isNew = offers.some((one) => one.isDue && one.kind === 'register') && !found?.needsMember;
  const difference = isNew ? undefined : found;
  const needsOperator =
    offers.some((one) => one.isDue) || difference !== undefined || isStalled(survey);
  const row = {
    point,
    member,
    name: (member !== undefined && findMember(register, member)?.name) || '',
    state,
    text,
    isPending: holds.some((hold) => hold.isPending),
    consentHelp: findConsentHelp(register, survey, member),
    requests,
    offers,
    difference,
    question: offers.length > 0 ? createQuestion(register, survey) : undefined,
    needsOperator: needsOperator && !isBusy(survey),
  };
  const own = holds.findLast((hold) => hold.member === viewer);
  if (own === undefined || viewer === member) return row;
  // The state and the registration are the successor's, and only the end is this member's.
  const period = survey.periods.findLast(({ activeDay }) => activeDay <= own.last);
  const stage = period ? describePeriod(period, survey.today) : describeEnd(own.last);
  const [isEnd, rest] = [
    ({ kind }: Pick<RequestRow, 'kind'>): boolean => kind === 'end',
    { isPending: false, consentHelp: undefined, difference: undefined },
  ];
  const ends = offers.filter((one) => isEnd(one) && one.isDue);
  return {
    ...row,
    ...rest,
    state: stage.name,
    text: stage.text,
    requests: requests.filter(isEnd),
    offers: ends,
    needsOperator: ends.length > 0,
  };
}

/** A point that nobody holds is shown while it takes part. */
const surveyShown = (register: Register, member?: number): PointSurvey[] =>
  surveyPoints(register, member).filter(
    ({ holds, periods, fromDay }) =>
      holds.length > 0 || periods.some(({ last }) => last >= fromDay),
  );

/** Of all points, or of one member's. */
export const listPointRows = (register: Register, member?: number): PointRow[] =>
  surveyShown(register, member).map((survey) => describePoint(register, survey, member));

/** Those that wait or have gone wrong, and the newest others; the newest first. */
export function listRequestRows(register: Register): RequestRow[] {
  const all = listRequests(register);
  const troubled = new Set(listTroubled(all, register.now()));
  return all
    .toReversed()
    .filter((one, i) => i < RECENT_REQUESTS || one.state === 'queued' || troubled.has(one))
    .map((one) => describeRequest(register, one, troubled.has(one)));
}

type Names = readonly { readonly name: string }[];

/** What needs the operator, for the overview and the treasurer's mail. */
export function inspectEda(
  register: Register,
): Record<'edaPoints' | 'edaRevoked', Names> & { edaRequests: number } {
  const surveys = surveyShown(register);
  const listNames = (chosen: readonly PointSurvey[], isWanted: (row: PointRow) => boolean): Names =>
    chosen
      .map((one) => describePoint(register, one))
      .filter(isWanted)
      .map(({ name, point }) => ({ name: name || point }));
  const revoked = surveys.filter(({ facts, nowMs }) => {
    const last = facts.at(-1);
    return (
      last?.type === 'ended' && last.isRevoked && nowMs < last.createdMs + REVOCATION_DAYS * DAY_MS
    );
  });
  return {
    edaPoints: listNames(surveys, (row) => row.needsOperator),
    edaRevoked: listNames(revoked, (row) => row.member !== undefined),
    edaRequests: listTroubled(listRequests(register), register.now()).length,
  };
}

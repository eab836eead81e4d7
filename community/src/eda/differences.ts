// Where the register and the grid operator differ on days that are not billed yet, and how the
// register takes over the grid operator's dates and factors.
import { isDeepStrictEqual } from 'node:util';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { editMember } from '../office/editMember.js';
import { requireMember } from '../office/memberForm.js';
import type { Register } from '../register/database.js';
import { findLastClosedDay } from '../register/memberFacts.js';
import { type Hold, listTenures, writeHolds } from './holds.js';
import { BEGINNING, clip, END, mergeSpans, PPM_PER_PERCENT, type Span } from './spans.js';
import { openSurveys, type PointSurvey } from './survey.js';

export interface Difference {
  readonly text: Explanation;
  /** Whether the grid operator has days that no member holds. */
  readonly needsMember: boolean;
  /** False if the operator has to enter the point, because nobody has stated its direction. */
  readonly canAdopt: boolean;
  /** The `id` of the member whose consent probably covers those days. */
  readonly member: number | undefined;
}

const listPlain = (spans: readonly Span[]): Span[] =>
  mergeSpans(
    spans.map(({ first, last, direction, factorPpm }) => ({ first, last, direction, factorPpm })),
  );

function describeSpans(spans: readonly Span[], fromDay: number): Explanation[] {
  const shown = listPlain(spans).filter(({ last }) => last >= fromDay);
  if (shown.length === 0) return [explain('errors.eda.noSpan')];
  return shown.map(({ first, last, direction, factorPpm }) =>
    explain('errors.eda.span', {
      direction,
      percent: String(factorPpm / PPM_PER_PERCENT),
      from: first === BEGINNING ? 'none' : formatDay(first),
      to: last === END ? 'none' : formatDay(last),
    }),
  );
}

/** The parts of a period that none of the holds covers. */
const listGaps = (period: Span, holds: readonly Hold[]): Span[] =>
  holds.reduce(
    (gaps, { first, last }) => [...clip(gaps, BEGINNING, first - 1), ...clip(gaps, last + 1, END)],
    [period],
  );

const listBilled = ({ holds }: PointSurvey): Hold[] => holds.filter((hold) => !hold.isPending);

const selectDirection = (holds: readonly Hold[], { direction }: Span): Hold[] =>
  holds.filter((hold) => hold.direction === direction);

export function findDifference(survey: PointSurvey): Difference | undefined {
  const { periods, fromDay, isKnown } = survey;
  const holds = listBilled(survey);
  const [own, other] = [holds, periods].map((spans) => listPlain(clip<Span>(spans, fromDay, END)));
  if (!isKnown || isDeepStrictEqual(own, other)) return undefined;
  if (periods.some(({ lacksDirection }) => lacksDirection)) {
    const text = explain('errors.eda.noDirection', { point: survey.point });
    return { text, needsMember: true, canAdopt: false, member: undefined };
  }
  const period = clip(periods, fromDay, END).find(
    (one) => listGaps(one, selectDirection(holds, one)).length > 0,
  );
  return {
    text: explain('errors.eda.differs', {
      own: describeSpans(holds, fromDay),
      other: describeSpans(periods, fromDay),
    }),
    needsMember: period !== undefined,
    canAdopt: true,
    member: period && clip(survey.holds, period.activeDay, period.last)[0]?.member,
  };
}

export interface AdoptionForm {
  readonly point: string;
  /** Who gets the days that nobody holds: a member's `id`, or else the name of a new member. */
  readonly member?: number | undefined;
  readonly memberName?: string | undefined;
}

/** Its days, direction and factor are to be set. */
function createTemplate(register: Register, survey: PointSurvey, form: AdoptionForm): Hold {
  const [{ point, holds }, { member, memberName }] = [survey, form];
  if ((member ?? memberName) === undefined)
    throw new ExplainedError('USAGE', explain('errors.eda.needsMember', { point }));
  const { id } =
    member !== undefined
      ? requireMember(register, member)
      : editMember(register, { member: undefined, pairs: [`name=${memberName}`] });
  const blank = { member: id, id: point, rank: 0, fractionPpm: 0 } as Hold;
  return { ...(holds.findLast((hold) => hold.member === id) ?? blank), isPending: false };
}

/** A member's days that the grid operator lacks altogether wait for their registration. */
function adoptPeriods(register: Register, survey: PointSurvey, form: AdoptionForm): Hold[] {
  const { point, periods, fromDay, hasValues } = survey;
  const hasPast =
    findLastClosedDay(register) !== undefined || hasValues({ first: BEGINNING, last: fromDay - 1 });
  const [firstDay, holds] = [hasPast ? fromDay : BEGINNING, listBilled(survey)];
  const needsMember = findDifference(survey)?.needsMember === true;
  const template = needsMember ? createTemplate(register, survey, form) : undefined;
  const adopted = clip(periods, firstDay, END).flatMap((period) => {
    const own = selectDirection(holds, period);
    const held = clip(own, period.first, period.last);
    const filled = template
      ? listGaps(period, own).map(({ first, last, direction }) => ({
          ...template,
          first,
          last,
          direction,
        }))
      : [];
    return [...held, ...filled].map((hold) => ({ ...hold, factorPpm: period.factorPpm }));
  });
  // A point that was entered without a first day has no past to keep.
  const past = listTenures(holds).filter(
    (one) =>
      one.last < firstDay || hasValues(one) || clip(periods, one.first, firstDay - 1).length > 0,
  );
  const kept = [...past.flatMap((one) => clip(one.holds, BEGINNING, firstDay - 1)), ...adopted];
  const unplaced = listTenures(survey.holds).filter(
    ({ member, direction, isPending }) =>
      isPending || !kept.some((hold) => hold.member === member && hold.direction === direction),
  );
  if (unplaced.some((tenure) => !tenure.isPending && hasValues(tenure)))
    throw new ExplainedError('CONFLICT', explain('errors.eda.hasValues', { point }));
  const waiting = unplaced
    .filter(({ first, last }) => clip(adopted, first, last).length === 0)
    .flatMap((tenure) => tenure.holds.map((hold) => ({ ...hold, isPending: true })));
  return [...kept, ...waiting];
}

/** Throws USAGE, CONFLICT, NOT_FOUND, and then changes nothing. */
export function adoptPoints(register: Register, forms: readonly AdoptionForm[]): void {
  register.transact(() => {
    const takeSurvey = openSurveys(register);
    for (const form of forms) {
      const survey = takeSurvey(form.point);
      const difference = findDifference(survey);
      if (difference === undefined) continue;
      if (!difference.canAdopt) throw new ExplainedError('USAGE', difference.text);
      writeHolds(register, survey.point, adoptPeriods(register, survey, form));
    }
  });
}

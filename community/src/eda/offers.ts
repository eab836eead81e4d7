// Which requests a metering point allows, and which one a change in the register calls for.
import type { Request } from '../../../formats/src/eda/requests.js';
import type { Period } from './facts.js';
import { listTenures, type Tenure } from './holds.js';
import { FACTOR_HOURS, MAX_END_DAYS } from './limits.js';
import { isOpen, readHour } from './requestTable.js';
import { BEGINNING, clip, covers, END, PPM_PER_PERCENT } from './spans.js';
import { findOwner, findStage, isStalled } from './stage.js';
import type { PointSurvey } from './survey.js';

export interface Offer {
  readonly kind: Exclude<Request['kind'], 'list'>;
  /** The first day of a registration, a factor or values; the last day of a participation. */
  readonly day: number;
  readonly percent: number;
  /** Whether the register has a change that the grid operator has not been told. */
  readonly isDue: boolean;
}

/** The tenure that waits for a registration, or that no period of the grid operator touches. */
export function findUnregistered(survey: PointSurvey): Tenure | undefined {
  const { holds, periods, today, hasValues } = survey;
  const tenures = listTenures(holds).filter(({ last }) => last > today);
  const isNew = (one: Tenure): boolean =>
    clip(periods, one.first, one.last).length === 0 && !hasValues(one);
  return tenures.find((one) => one.isPending) ?? tenures.findLast(isNew);
}

function offerRegistration(survey: PointSurvey): Offer[] {
  const { holds, periods, today, isKnown } = survey;
  const stage = findStage(survey);
  const isUnderWay = stage.name === 'waiting' || stage.name === 'consented';
  const tenure = findUnregistered(survey);
  const hold = tenure?.holds[0] ?? (isKnown ? holds.at(-1) : undefined);
  const lastDay = Math.max(today, periods.at(-1)?.last ?? today);
  if (hold === undefined || lastDay === END || (isUnderWay && !isStalled(survey))) return [];
  const day = Math.max(lastDay + 1, hold.first);
  const isDue = tenure !== undefined && !isUnderWay && stage.name !== 'unknown';
  return [{ kind: 'register', day, percent: hold.factorPpm / PPM_PER_PERCENT, isDue }];
}

/** A factor holds from the day after its request, which may have to wait for the next morning. */
export const findFirstFactorDay = ({ today, nowMs }: PointSurvey): number =>
  today + (readHour(nowMs) < FACTOR_HOURS.until ? 1 : 2);

function offerFactor(survey: PointSurvey, current: Period): Offer {
  const { holds, periods, today } = survey;
  const changed = clip(holds, today + 1, END).find(
    ({ first, factorPpm, isPending }) =>
      !isPending && periods.some((one) => covers(one, first) && one.factorPpm !== factorPpm),
  );
  const percent = (changed ?? current).factorPpm / PPM_PER_PERCENT;
  const day = Math.max(findFirstFactorDay(survey), (changed ?? current).first);
  // A member list without factors gives every point 100 %, which nobody has chosen.
  const isChosen = holds.some(({ factorPpm }) => factorPpm !== 100 * PPM_PER_PERCENT);
  return { kind: 'factor', day, percent, isDue: changed !== undefined && isChosen };
}

/** A consent is one member's, so it ends with their days even if a successor follows. */
function offerEnd(survey: PointSurvey, current: Period): Offer {
  const [{ today }, own] = [survey, findOwner(survey, current)];
  const lastDay = Math.max(today + 1, own?.last ?? today);
  const isDue = own !== undefined && lastDay < current.last && lastDay <= today + MAX_END_DAYS;
  const percent = current.factorPpm / PPM_PER_PERCENT;
  return { kind: 'end', day: isDue ? lastDay : today + 1, percent, isDue };
}

function offerValues({ periods, today, fromDay }: PointSurvey): Offer[] {
  const past = clip(periods, BEGINNING, today - 1).at(-1);
  if (past === undefined) return [];
  const day = Math.max(past.activeDay, Math.min(fromDay, past.last));
  return [{ kind: 'values', day, percent: 0, isDue: false }];
}

/** Whether a request is about to leave or has left, so that another would compete with it. */
export const isBusy = ({ requests, today, nowMs }: PointSurvey): boolean =>
  requests.some((one) => isOpen(one, nowMs) && one.dueDay <= today);

/** Those that are due come first. While a request waits for its answer, only values are offered. */
export function listOffers(survey: PointSurvey): Offer[] {
  const { periods, requests, today, nowMs } = survey;
  const values = offerValues(survey);
  if (isBusy(survey)) return values;
  const current = periods.findLast(({ last }) => last > today + 1);
  const offers = [
    ...offerRegistration(survey),
    ...(current ? [offerEnd(survey, current), offerFactor(survey, current)] : []),
    ...values,
  ];
  const rank = ({ isDue, kind }: Offer): number =>
    isDue ? -1 : ['factor', 'values', 'register', 'end'].indexOf(kind);
  const planned = requests.filter((one) => isOpen(one, nowMs)).map(({ request }) => request.kind);
  return offers.filter(({ kind }) => !planned.includes(kind)).sort((a, b) => rank(a) - rank(b));
}

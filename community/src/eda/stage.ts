// How far the registration of a metering point has come.
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { DAY_MS } from '../../../core/src/time.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { Fact } from './facts.js';
import { CONSENT_DAYS } from './limits.js';
import { explainRefusal } from './refusals.js';
import { isUnanswered } from './requestTable.js';
import { END } from './spans.js';
import type { PointSurvey } from './survey.js';

export interface Stage {
  /** `waiting`: for the member's consent. `unknown`: no list has arrived. */
  readonly name:
    | 'unknown'
    | 'unregistered'
    | 'requested'
    | 'waiting'
    | 'consented'
    | 'refused'
    | 'active'
    | 'ended';
  readonly text: Explanation;
}

/** The newest step of a registration that is not complete. */
export function findOpenStep({
  facts,
  periods,
}: PointSurvey): Extract<Fact, { codes: unknown }> | undefined {
  const received = facts.flatMap((fact) => (fact.type === 'received' ? [fact.requestId] : []));
  // The refusal of a request that was repeated says nothing about the repetition.
  const isOutdated = (fact: Fact): boolean =>
    fact.type === 'refused' &&
    received.includes(fact.requestId) &&
    received.at(-1) !== fact.requestId;
  const last = facts.findLast((fact) => fact.type !== 'factor' && !isOutdated(fact));
  return last && 'codes' in last && periods.at(-1)?.last !== END ? last : undefined;
}

export function isStalled(survey: PointSurvey): boolean {
  const step = findOpenStep(survey);
  if (step === undefined || step.type === 'refused') return false;
  return survey.nowMs > step.createdMs + CONSENT_DAYS * DAY_MS;
}

export const describeEnd = (lastDay: number, isRevoked = false): Stage => ({
  name: 'ended',
  text: explain('errors.eda.ended', { day: formatDay(lastDay), isRevoked }),
});

function describePeriods({ periods, facts, holds, today, isKnown }: PointSurvey): Stage {
  const [period, end] = [periods.at(-1), facts.findLast(({ type }) => type !== 'factor')];
  const unregistered = { name: 'unregistered', text: explain('errors.eda.unregistered') } as const;
  // The periods so far are a predecessor's.
  if (holds.some((hold) => hold.isPending && hold.first > (period?.last ?? END)))
    return unregistered;
  const isRevoked = end?.type === 'ended' && end.isRevoked;
  if (period !== undefined && period.last >= today) {
    const [from, to] = [
      formatDay(period.activeDay),
      period.last < END ? formatDay(period.last) : 'none',
    ];
    return { name: 'active', text: explain('errors.eda.active', { from, to, isRevoked }) };
  }
  const lastDay = period?.last ?? (end?.type === 'ended' ? end.day : undefined);
  if (lastDay !== undefined) return describeEnd(lastDay, isRevoked);
  return isKnown || holds.some((hold) => hold.isPending)
    ? unregistered
    : { name: 'unknown', text: explain('errors.eda.unknownState') };
}

export function findStage(survey: PointSurvey): Stage {
  const step = findOpenStep(survey);
  const request = survey.requests.findLast((one) => one.request.kind === 'register');
  if (request && isUnanswered(request) && survey.periods.at(-1)?.last !== END)
    return { name: 'requested', text: explain('errors.eda.requested') };
  if (step === undefined) return describePeriods(survey);
  if (step.type === 'refused') return { name: 'refused', text: explainRefusal(step.codes) };
  const name = step.type === 'received' ? 'waiting' : 'consented';
  const day = formatDay(Math.floor(step.createdMs / DAY_MS));
  return { name, text: explain(`errors.eda.${name}`, { day }) };
}

// How far the registration of a metering point has come.
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { DAY_MS } from '../../../core/src/time.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { Fact, Period } from './facts.js';
import { findHolder, listTenures, type Tenure } from './holds.js';
import { CONSENT_DAYS, HISTORY_DAYS } from './limits.js';
import { explainHints, explainRefusal } from './refusals.js';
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

/**
 * The tenure whose consent a period rests on. After a while the successor counts as its owner,
 * because they may have taken over the member's contract with the grid operator.
 */
export function findOwner({ holds, today }: PointSurvey, period: Period): Tenure | undefined {
  const tenures = listTenures(holds).filter((one) => !one.isPending);
  return tenures.find(
    (one) =>
      one.last >= period.activeDay && (one.last >= today - HISTORY_DAYS || one === tenures.at(-1)),
  );
}

export const describeEnd = (lastDay: number, isRevoked = false): Stage => ({
  name: 'ended',
  text: explain('errors.eda.ended', { day: formatDay(lastDay), isRevoked }),
});

export function describePeriod(
  { activeDay, last }: Period,
  today: number,
  isRevoked = false,
): Stage {
  if (last < today) return describeEnd(last, isRevoked);
  const [from, to] = [formatDay(activeDay), last < END ? formatDay(last) : 'none'];
  return { name: 'active', text: explain('errors.eda.active', { from, to, isRevoked }) };
}

/** For a point without a registration under way. */
function findSettledStage(survey: PointSurvey): Stage {
  const { periods, facts, holds, today, isKnown } = survey;
  const [period, end] = [periods.at(-1), facts.findLast(({ type }) => type !== 'factor')];
  const isRevoked = end?.type === 'ended' && end.isRevoked;
  const pending = holds.find((hold) => hold.isPending);
  const unregistered = { name: 'unregistered', text: explain('errors.eda.unregistered') } as const;
  if (period === undefined) {
    if (end?.type === 'ended' && !pending) return describeEnd(end.day, isRevoked);
    return isKnown || pending
      ? unregistered
      : { name: 'unknown', text: explain('errors.eda.unknownState') };
  }
  if (pending && pending.first > period.last) return unregistered;
  const { member = findHolder(holds) } = findOwner(survey, period) ?? {};
  if (period.last === END && member !== findHolder(holds))
    return { ...unregistered, text: explain('errors.eda.predecessor') };
  return describePeriod(period, today, isRevoked);
}

export function findStage(survey: PointSurvey): Stage {
  const step = findOpenStep(survey);
  const request = survey.requests.findLast((one) => one.request.kind === 'register');
  if (request && isUnanswered(request) && survey.periods.at(-1)?.last !== END)
    return { name: 'requested', text: explain('errors.eda.requested') };
  if (step === undefined) return findSettledStage(survey);
  if (step.type === 'refused')
    return { name: 'refused', text: explainRefusal(step.codes, 'register') };
  const name = step.type === 'received' ? 'waiting' : 'consented';
  const day = formatDay(Math.floor(step.createdMs / DAY_MS));
  const text = explain(`errors.eda.${name}`, { day });
  const receipt = survey.facts.findLast((fact) => fact.type === 'received');
  const hints = explainHints(receipt?.type === 'received' ? receipt.codes : []);
  return { name, text: hints.length > 0 ? explain('errors.eda.hinted', { text, hints }) : text };
}

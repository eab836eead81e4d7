// What a grid operator has said about one metering point, and the periods that follow from it.
import type { Answer, ListedPeriod, NamedPoint } from '../../../formats/src/eda/answers.js';
import type { PointList } from '../register/edaTables.js';
import { BEGINNING, changeFactor, clip, END, PPM_PER_PERCENT, type Span } from './spans.js';

export interface Period extends Span {
  /** The day on which the point joined, which a new factor does not change. */
  readonly activeDay: number;
  readonly consent: string | undefined;
  /** Neither side has stated `direction`, so nothing may rest on it. */
  readonly lacksDirection?: boolean;
}

/** One answer about one point. */
export type Fact = { readonly message: string; readonly createdMs: number } & (
  | ({ readonly type: 'received' | 'consented' | 'refused' } & Pick<
      Answer,
      'codes' | 'requestId' | 'portalUrl'
    >)
  | { readonly type: 'registered'; readonly point: string; readonly period: Period }
  | { readonly type: 'factor'; readonly day: number; readonly factorPpm: number }
  | {
      readonly type: 'ended';
      /** The last day. */
      readonly day: number;
      readonly consent: string | undefined;
      /** By the member or the grid operator, and not at the community's request. */
      readonly isRevoked: boolean;
    }
);

/** Decides between documents of the same second. */
const ORDER = ['received', 'consented', 'refused', 'registered', 'factor', 'ended'];

export const createPeriod = (listed: ListedPeriod, consent: string | undefined): Period => ({
  first: listed.firstDay,
  last: listed.lastDay ?? END,
  direction: listed.direction ?? 'consumption',
  ...(listed.direction === undefined && { lacksDirection: true }),
  factorPpm: listed.percent * PPM_PER_PERCENT,
  activeDay: listed.activeDay,
  consent,
});

export const createPeriods = (entries: readonly NamedPoint[]): Period[] =>
  entries.flatMap(({ periods, consent }) => periods.map((one) => createPeriod(one, consent)));

/** A period without a direction takes that of the point's holds, or of its other periods. */
export const fillDirections = (periods: readonly Period[], holds: readonly Span[]): Period[] =>
  periods.map((period) => {
    const { lacksDirection, ...rest } = period;
    if (!lacksDirection) return period;
    const known =
      clip(holds, period.first, period.last)[0] ??
      periods.findLast((one) => !one.lacksDirection) ??
      holds.at(-1);
    return known === undefined ? period : { ...rest, direction: known.direction };
  });

/** Leaves out each revocation of a consent on which the point's later days do not rest. */
export function omitOtherConsents<One extends Fact>(
  facts: readonly One[],
  listed: readonly Period[],
): One[] {
  const registered = facts.flatMap((fact: Fact) => (fact.type === 'registered' ? fact.period : []));
  const periods = [...listed, ...registered];
  return facts.filter((fact: Fact) => {
    if (fact.type !== 'ended' || !fact.isRevoked || fact.consent === undefined) return true;
    const starts = periods.flatMap(({ first }) => (first <= fact.day ? first : []));
    const affected = periods.filter(({ first }) => first >= Math.max(...starts));
    return (
      starts.length === 0 || affected.some((one) => (one.consent ?? fact.consent) === fact.consent)
    );
  });
}

/** The end of an earlier consent belongs before the next registration, even if it is told later. */
function findTime(fact: Fact, all: readonly Fact[]): number {
  if (fact.type !== 'ended') return fact.createdMs;
  const successors = all.filter(
    (one) =>
      one.type === 'registered' &&
      one.period.first > fact.day &&
      one.period.consent !== fact.consent,
  );
  return Math.min(fact.createdMs, ...successors.map(({ createdMs }) => createdMs - 1));
}

/** In the order in which the grid operator meant them, whatever that of their arrival. */
export const sortFacts = <One extends Fact>(facts: readonly One[]): One[] =>
  facts.toSorted(
    (a, b) =>
      findTime(a, facts) - findTime(b, facts) ||
      ORDER.indexOf(a.type) - ORDER.indexOf(b.type) ||
      (a.message < b.message ? -1 : 1),
  );

/** The first day that a fact changes. */
function findEffectiveDay(fact: Fact): number {
  if (fact.type === 'registered') return fact.period.first;
  if (fact.type === 'factor') return fact.day;
  return fact.type === 'ended' ? fact.day + 1 : BEGINNING;
}

function applyToPeriods(periods: readonly Period[], fact: Fact): readonly Period[] {
  if (fact.type === 'registered')
    return [...clip(periods, BEGINNING, fact.period.first - 1), fact.period];
  if (fact.type === 'factor') return changeFactor(periods, fact.day, fact.factorPpm);
  return fact.type === 'ended' ? clip(periods, BEGINNING, fact.day) : periods;
}

/**
 * The periods of the list, followed by what the list cannot know: later answers, and those about
 * days after the ones that it covers. `facts` are sorted.
 */
export function computePeriods(
  listed: readonly Period[],
  list: Pick<PointList, 'createdMs' | 'day'> | undefined,
  facts: readonly Fact[],
): readonly Period[] {
  const start = facts.findIndex(
    (fact) =>
      list === undefined || fact.createdMs > list.createdMs || findEffectiveDay(fact) >= list.day,
  );
  const sorted = listed.toSorted((a, b) => a.first - b.first);
  return start < 0 ? sorted : facts.slice(start).reduce(applyToPeriods, sorted);
}

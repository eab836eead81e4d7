// Lets a grid operator's answers change the holds of a point. The order of their arrival must not
// matter, so the register keeps the holds as the operator last left them, and with each new answer
// all answers since then are applied to those again, in the grid operator's order.
import { isDeepStrictEqual } from 'node:util';
import { DAY_MS } from '../../../core/src/time.js';
import type { Register } from '../register/database.js';
import { computeTag, readLists } from '../register/edaTables.js';
import { createPeriods, type Fact, omitOtherConsents, type Period, sortFacts } from './facts.js';
import {
  type HasValues,
  type Hold,
  listTenures,
  omitTenure,
  openValues,
  readHolds,
  setAside,
  writeHolds,
} from './holds.js';
import { HISTORY_DAYS } from './limits.js';
import { isAlreadyRegistered, isFalseConsent } from './refusals.js';
import { BEGINNING, changeFactor, clip, covers, END } from './spans.js';

/** A request has done this already, unless a restore has lost it. */
function awaitRegistration(holds: readonly Hold[], day: number, hasValues: HasValues): Hold[] {
  const tenure = listTenures(holds).at(-1);
  const isUnused = tenure !== undefined && tenure.last >= day && !hasValues(tenure);
  return isUnused && !holds.some((one) => one.isPending) ? setAside(holds, tenure) : [...holds];
}

/** The member's days begin with the period, unless they have values from before it. */
function beginPeriod(holds: readonly Hold[], period: Period, hasValues: HasValues): Hold[] {
  const tenures = listTenures(holds).filter(({ last }) => last >= period.first);
  const current = tenures.find((one) => !one.isPending && covers(one, period.first));
  const goesOn = current !== undefined && current.last > period.first;
  const own = goesOn ? current : (tenures.find((one) => one.isPending) ?? tenures[0]);
  if (own === undefined) return [...holds];
  const others = omitTenure(holds, own);
  const isUsed = !own.isPending && hasValues({ first: own.first, last: period.first - 1 });
  const first = current && current !== own ? current.last + 1 : period.first;
  const next = others.filter((one) => !one.isPending && one.first > first).map((one) => one.first);
  const [head, ...rest] = clip(own.holds, first, END);
  const begun = isUsed || head === undefined ? own.holds : [{ ...head, first }, ...rest];
  const spans = clip(begun, BEGINNING, Math.min(period.last, ...next.map((day) => day - 1)));
  const active = changeFactor(spans, first, period.factorPpm);
  return [...others, ...active.map((hold) => ({ ...hold, isPending: false }))];
}

/**
 * A successor needs a consent of their own, so their days after the end wait for a registration.
 * They may have moved in before it, because a grid operator ends nothing for the past.
 */
function endPeriod(
  holds: readonly Hold[],
  { lastDay, joinedDay }: Readonly<Record<'lastDay' | 'joinedDay', number>>,
  hasValues: HasValues,
): Hold[] {
  return listTenures(holds).flatMap((tenure) => {
    const { first, member, isPending } = tenure;
    if (isPending || (first > lastDay && hasValues(tenure))) return tenure.holds;
    const follows = holds.some((one) => one.member !== member && one.last + 1 === first);
    const isSuccessor = follows && first > Math.max(joinedDay, lastDay - HISTORY_DAYS);
    const later = first > lastDay || isSuccessor ? clip(tenure.holds, lastDay + 1, END) : [];
    const pending = later.map((hold) => ({ ...hold, isPending: true }));
    return [...clip(tenure.holds, BEGINNING, lastDay), ...pending];
  });
}

/** Applies the sorted `facts` from the index `start` on. */
function replayFacts(
  base: readonly Hold[],
  { facts, start }: { readonly facts: readonly Fact[]; readonly start: number },
  hasValues: HasValues,
): readonly Hold[] {
  const applyFact = (holds: readonly Hold[], fact: Fact, index: number): readonly Hold[] => {
    if (index < start) return holds;
    if (fact.type === 'registered') return beginPeriod(holds, fact.period, hasValues);
    const last = facts.slice(0, index).findLast(({ type }) => /^(registered|ended)$/.test(type));
    const joinedDay = last?.type === 'registered' ? last.period.first : BEGINNING;
    if (fact.type === 'ended') return endPeriod(holds, { lastDay: fact.day, joinedDay }, hasValues);
    if (fact.type === 'factor') {
      const active = holds.filter((hold) => !hold.isPending);
      const pending = holds.filter((hold) => hold.isPending);
      return [...changeFactor(active, fact.day, fact.factorPpm), ...pending];
    }
    if (last?.type === 'registered' || isAlreadyRegistered(fact.codes)) return holds;
    return awaitRegistration(holds, Math.floor(fact.createdMs / DAY_MS), hasValues);
  };
  return facts.reduce(applyFact, base);
}

/** Sorted. `listed` are the point's periods in the grid operator's list. */
export function listFacts(
  register: Register,
  tag: string,
  listed: readonly Period[],
): (Fact & { readonly id: number })[] {
  const sql = 'SELECT id, fact FROM eda_answers WHERE tag = ?';
  const rows = register.all<{ id: number; fact: string }>(sql, tag);
  const facts = rows.map(({ id, fact: json }) => {
    // An answer is stored under the name of its message.
    const fact = JSON.parse(json);
    return { ...fact, id, type: isFalseConsent(fact.type, fact.codes) ? 'refused' : fact.type };
  });
  return sortFacts(omitOtherConsents(facts, listed));
}

function findHeldPoint(register: Register, tag: string): string | undefined {
  const sql = 'SELECT point FROM points UNION SELECT point FROM eda_pending';
  return register.all<{ point: string }>(sql).find(({ point }) => computeTag(point) === tag)?.point;
}

/** Inside a transaction. Returns the point if the answer is new and somebody holds it. */
export function recordFact(register: Register, tag: string, fact: Fact): string | undefined {
  const { changes, id } = register.run(
    'INSERT OR IGNORE INTO eda_answers VALUES (NULL, ?, ?, ?, ?)',
    ...[tag, fact.message, fact.createdMs, JSON.stringify(fact)],
  );
  const point = changes === 0 ? undefined : findHeldPoint(register, tag);
  if (point === undefined) return undefined;
  const current = readHolds(register, point);
  const sql = 'SELECT * FROM eda_replays WHERE tag = ?';
  const stored = register.get<{ base: string; result: string; firstAnswer: number }>(sql, tag);
  const isUnedited = stored !== undefined && isDeepStrictEqual(JSON.parse(stored.result), current);
  const [base, firstAnswer] = isUnedited
    ? [JSON.parse(stored.base) as Hold[], stored.firstAnswer]
    : [current, id];
  const entries = Object.values(readLists(register)).flatMap(({ points }) => points);
  const facts = listFacts(
    register,
    tag,
    createPeriods(entries.filter((one) => one.point === point)),
  );
  const found = facts.findIndex((one) => one.id >= firstAnswer);
  const start = found < 0 ? facts.length : found;
  writeHolds(register, point, replayFacts(base, { facts, start }, openValues(register, point)));
  register.run(
    'INSERT OR REPLACE INTO eda_replays VALUES (?, ?, ?, ?)',
    ...[tag, JSON.stringify(base), JSON.stringify(readHolds(register, point)), firstAnswer],
  );
  return point;
}

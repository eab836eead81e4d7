// The holds of one metering point as the conversation sees them: those in the register, and the
// pending ones, which wait outside it for their registration so that nobody expects their values.
import type { Register } from '../register/database.js';
import { findLastClosedDay } from '../register/memberFacts.js';
import { listHolders, markDated, type Point, savePoint } from '../register/points.js';
import { BEGINNING, END, mergeSpans, type Span } from './spans.js';

export interface Hold extends Span, Pick<Point, 'member' | 'id' | 'rank'> {
  readonly fractionPpm: number;
  readonly isPending: boolean;
}

/** One member's consecutive holds. */
export interface Tenure
  extends Pick<Hold, 'first' | 'last' | 'member' | 'direction' | 'isPending'> {
  readonly holds: readonly Hold[];
}

/** Whether the register has values of the point on any of these days. */
export type HasValues = (days: Pick<Span, 'first' | 'last'>) => boolean;

const createHold = (point: Point): Hold => ({
  first: point.firstDay ?? BEGINNING,
  last: point.lastDay ?? END,
  direction: point.direction,
  factorPpm: Number(point.factorPpm),
  member: point.member,
  id: point.id,
  rank: point.rank,
  fractionPpm: Number(point.fractionPpm),
  isPending: false,
});

export function listTenures(holds: readonly Hold[]): Tenure[] {
  const spans = holds.map(({ first, last, member, direction, isPending }) => {
    return { first, last, member, direction, isPending, factorPpm: 0 };
  });
  return mergeSpans(spans).map((tenure) => ({
    ...tenure,
    holds: holds.filter(
      (hold) =>
        hold.member === tenure.member &&
        hold.direction === tenure.direction &&
        hold.isPending === tenure.isPending &&
        tenure.first <= hold.first &&
        hold.last <= tenure.last,
    ),
  }));
}

/** The `id` of the member who waits for the point, or else holds it last. */
export const findHolder = (holds: readonly Hold[]): number | undefined =>
  (holds.find((hold) => hold.isPending) ?? holds.at(-1))?.member;

export const omitTenure = (holds: readonly Hold[], tenure: Tenure): Hold[] =>
  holds.filter((hold) => !tenure.holds.includes(hold));

/** Makes the tenure pending, in place of an earlier pending one of that member. */
export const setAside = (holds: readonly Hold[], tenure: Tenure): Hold[] => [
  ...omitTenure(holds, tenure).filter((one) => !one.isPending || one.member !== tenure.member),
  ...tenure.holds.map((hold) => ({ ...hold, isPending: true })),
];

/** `point` is in normal form. */
export function readHolds(register: Register, point: string): Hold[] {
  const sql = 'SELECT hold FROM eda_pending WHERE point = ? ORDER BY rowid';
  const pending = register.all<{ hold: string }>(sql, point).map(({ hold }) => JSON.parse(hold));
  return mergeSpans([...listHolders(register, point).map(createHold), ...pending]);
}

export const openValues =
  (register: Register, point: string): HasValues =>
  ({ first, last }) =>
    register.get(
      `SELECT 1 FROM deliveries WHERE point = ? AND direction IN ('consumption', 'generation')
       AND day BETWEEN ? AND ? LIMIT 1`,
      ...[point, first, last],
    ) !== undefined;

/** Inside a transaction. Holds that do not change keep their rows. Throws CONFLICT. */
export function writeHolds(register: Register, point: string, holds: readonly Hold[]): void {
  const describe = (hold: Hold): string => JSON.stringify(hold, Object.keys(hold).sort());
  const wanted = new Map(mergeSpans(holds).map((hold) => [describe(hold), hold]));
  for (const stored of listHolders(register, point))
    if (!wanted.delete(describe(createHold(stored))))
      register.run('DELETE FROM points WHERE row = ?', stored.row);
  register.run('DELETE FROM eda_pending WHERE point = ?', point);
  const closedDay = findLastClosedDay(register) ?? BEGINNING;
  for (const hold of wanted.values().filter((one) => !one.isPending)) {
    const { first, last, member } = hold;
    const isContinued = holds.some((one) => one.member === member && one.last + 1 === first);
    if (isContinued && first > closedDay) markDated(register, first);
    savePoint(register, {
      ...hold,
      firstDay: first === BEGINNING ? undefined : first,
      lastDay: last === END ? undefined : last,
      factorPpm: BigInt(hold.factorPpm),
      fractionPpm: BigInt(hold.fractionPpm),
    });
  }
  for (const [json, { member, isPending }] of wanted)
    if (isPending) register.run('INSERT INTO eda_pending VALUES (?, ?, ?)', member, point, json);
}

// Metering points, and who holds them on which days. Each direction is a point of its own.
import { z } from 'zod';
import type { Direction, PointSettings } from '../../../market/src/sharing/model.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { defineMeta, type Register, type SqlValue } from './database.js';

export interface PointName {
  /** As printed. */
  readonly id: string;
  readonly direction: Direction;
}

/** One member's hold on a point. A point has at most one on each day. */
export interface Point extends PointName, PointSettings {
  readonly row: number;
  /** The member's `id`. */
  readonly member: number;
  /** Both are inclusive; undefined is open. */
  readonly firstDay: number | undefined;
  readonly lastDay: number | undefined;
}

export type NewPoint = PointName & Pick<Point, 'member'> & Partial<Point>;

export const WHOLE_PPM = 1_000_000n;
export const SETTING_NAMES = ['factorPpm', 'fractionPpm', 'rank'] as const;

/** Files and people write one number with different spaces, case and leading zeros. */
export const normalisePoint = (id: string): string =>
  id
    .normalize('NFKC')
    .replace(/\s/g, '')
    .toUpperCase()
    .replace(/^0+(?=\d+$)/, '');

export const coversDay = (point: Point, day: number): boolean =>
  (point.firstDay ?? day) <= day && day <= (point.lastDay ?? day);

function selectPoints(register: Register, where: string, ...values: SqlValue[]): Point[] {
  const rows = register.all<Point>(
    `SELECT row, member, id, direction, firstDay, lastDay, factorPpm, fractionPpm, rank
     FROM points WHERE ${where} ORDER BY point, direction, firstDay`,
    ...values,
  );
  return rows.map((row) => ({
    ...row,
    factorPpm: BigInt(row.factorPpm),
    fractionPpm: BigInt(row.fractionPpm),
  }));
}

/** All points, or those that take part on `day`; sorted by number, direction and first day. */
export const listPoints = (register: Register, day?: number): Point[] =>
  selectPoints(register, '1').filter((point) => day === undefined || coversDay(point, day));

export const listMemberPoints = (register: Register, member: number): Point[] =>
  selectPoints(register, 'member = ?', member);

/** Everybody who holds or held the point, in both directions. */
export const listHolders = (register: Register, id: string): Point[] =>
  selectPoints(register, 'point = ?', normalisePoint(id));

/**
 * In normal form, the points that wait outside this table for their registration at the grid
 * operator (docs/operators/eda.md).
 */
export const listPendingPoints = (register: Register, member: number): string[] =>
  register
    .all<{ point: string }>('SELECT DISTINCT point FROM eda_pending WHERE member = ?', member)
    .map(({ point }) => point);

/** Held or pending. */
export const listPointIds = (register: Register, member: number): string[] => [
  ...listMemberPoints(register, member).map(({ id }) => id),
  ...listPendingPoints(register, member),
];

function overlapsPending(register: Register, { id, firstDay, lastDay }: NewPoint): boolean {
  const sql = `SELECT 1 FROM eda_pending WHERE point = ?1
    AND hold ->> 'last' >= coalesce(?2, hold ->> 'last')
    AND hold ->> 'first' <= coalesce(?3, hold ->> 'first')`;
  return register.get(sql, normalisePoint(id), firstDay, lastDay) !== undefined;
}

const overlaps = (a: NewPoint, b: Point): boolean =>
  (a.firstDay ?? -Infinity) <= (b.lastDay ?? Infinity) &&
  (b.firstDay ?? -Infinity) <= (a.lastDay ?? Infinity);

/** Adds a point, or replaces the one with the same `row`. Throws USAGE, CONFLICT. */
export function savePoint(register: Register, point: NewPoint): void {
  const { id, direction, firstDay, lastDay } = point;
  if ((firstDay ?? -Infinity) > (lastDay ?? Infinity))
    throw new ExplainedError('USAGE', explain('errors.register.endsBeforeStart', { id }));
  register.transact(() => {
    const others = listHolders(register, id).filter(({ row }) => row !== point.row);
    if (others.some((other) => other.direction === direction && overlaps(point, other)))
      throw new ExplainedError('CONFLICT', explain('errors.register.pointHeld', { id, direction }));
    if (overlapsPending(register, point))
      throw new ExplainedError('CONFLICT', explain('errors.eda.pending', { id }));
    register.run(
      // REPLACE would delete the row first, and so mark all its closed days as changed.
      `INSERT INTO points VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10) ON CONFLICT DO UPDATE
       SET (member, id, point, direction, firstDay, lastDay, factorPpm, fractionPpm, rank)
         = (?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10)`,
      ...[point.row, point.member, id, normalisePoint(id), direction, firstDay, lastDay],
      ...[point.factorPpm ?? WHOLE_PPM, point.fractionPpm ?? 0n, point.rank ?? 0],
    );
    register.run('UPDATE members SET changedMs = ? WHERE id = ?', register.now(), point.member);
  });
}

const DATED_META = defineMeta('pointsDatedFrom', z.number());

/** From this day on, closed days follow the factors, fractions and ranks in the register. */
export const findFirstDatedDay = (register: Register): number | undefined =>
  register.readMeta(DATED_META);

/** Inside a transaction. Call it when a hold is divided at `day` because its settings change. */
export function markDated(register: Register, day: number): void {
  register.writeMeta(DATED_META, Math.min(day, findFirstDatedDay(register) ?? day));
}

/**
 * Saves a changed hold. Its days before `since` keep their factor, fraction and rank
 * as a hold of their own. Inside a transaction. Throws as `savePoint`.
 */
export function changeHold(register: Register, old: Point, point: NewPoint, since: number): void {
  if (SETTING_NAMES.every((name) => point[name] === old[name])) {
    savePoint(register, point);
    return;
  }
  if (since > (point.lastDay ?? Infinity))
    throw new ExplainedError('USAGE', explain('errors.register.changeAfterEnd', { id: point.id }));
  markDated(register, since);
  const { row: _, ...later } = point;
  const hasEarlierDays = since > (point.firstDay ?? -Infinity);
  if (hasEarlierDays) savePoint(register, { ...old, firstDay: point.firstDay, lastDay: since - 1 });
  savePoint(register, hasEarlierDays ? { ...later, firstDay: since } : point);
}

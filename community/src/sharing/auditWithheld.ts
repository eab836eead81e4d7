// Audits what validators and members cannot check of withheld intervals: that only exposing sums
// were withheld, and that the references follow from the members' values.
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { hashWithheld } from '../../../bills/src/sharing/withheld.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { DIRECTIONS, type Direction } from '../../../core/src/sharing.js';
import { SHARING_WITHHELD } from '../../../state/src/markets/sharing/tables.js';
import { type Books, readLeaf } from './books.js';
import { sumPoints } from './corrections.js';
import {
  type DayVersion,
  type FrozenPoint,
  type FrozenSums,
  hasAllDays,
  type Run,
} from './frozen.js';
import { listDayExposures } from './resolution.js';
import {
  computeReferences,
  findWithheld,
  listWithheldIntervals,
  listWithheldSides,
} from './withheld.js';

interface FrozenDay extends DayVersion {
  readonly sums: FrozenSums;
  /** Without those of erased members. */
  readonly points: readonly FrozenPoint[];
}

export function findWithheldFaults({ register, settings }: Books, frozen: FrozenDay): string[] {
  const { day, sums, points } = frozen;
  const withheld = listWithheldIntervals(register, frozen);
  if (withheld.length === 0) return [];
  const isWhole = points.length === sums.consumption.count + sums.generation.count;
  const own = isWhole ? sumPoints(sums.key, sums.consumption.measured.length, points) : sums;
  const isOther = (direction: Direction): boolean =>
    findWithheld(register, frozen, direction) !== computeReferences(own, direction, withheld);
  if (DIRECTIONS.some(isOther))
    return [
      `${formatDay(day)}: the references of withheld intervals do not follow from the values`,
    ];
  if (!isWhole) return [];
  const exposures = listDayExposures(points, { ...settings, day, key: sums.key });
  const exposing = new Set(exposures.map(({ at }) => at));
  return withheld.every((at) => exposing.has(at))
    ? []
    : [`${formatDay(day)}: sums were withheld that show no member's values`];
}

export async function findReferenceFaults(books: Books, run: Run): Promise<string[]> {
  const { register, market } = books;
  const sides = hasAllDays(register, run) ? listWithheldSides(register, run.run) : [];
  if (sides.length === 0) return [];
  const leaf = await readLeaf(books, SHARING_WITHHELD, { market, run: run.run });
  const isSame = sides.every(
    (side) => leaf && equalBytes(leaf[side.direction as Direction], hashWithheld(side)),
  );
  return isSame ? [] : [`run ${run.run}: the references are not those whose hashes were published`];
}

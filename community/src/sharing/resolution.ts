// The resolution of a day's values (docs/operators/sharing.md). A participation factor, a `static`
// fraction or a finer meter adds digits that no other point has, and the public sums would show
// them. From the day of the setting, all points are therefore rounded to the DSO's resolution.
import { PPM } from '../../../core/src/amount.js';
import { DIRECTIONS } from '../../../core/src/sharing.js';
import { COARSEST_RESOLUTION } from '../../../market/src/sharing/allocate.js';
import type { SharingKey } from '../../../market/src/sharing/model.js';
import type { Settings } from '../register/settings.js';
import { type DaySource, type Exposure, listExposures, MIN_HIDING_MEMBERS } from './days.js';
import type { FrozenPoint, HeldPoint } from './frozen.js';

/** The divisors of the coarsest resolution, largest first. Power in W gives steps of 0.25 Wh. */
const STEPS = Array.from({ length: Number(COARSEST_RESOLUTION) }, (_, i) => BigInt(i + 1))
  .filter((step) => COARSEST_RESOLUTION % step === 0n)
  .reverse();

const computeGcd = (a: bigint, b: bigint): bigint => (b === 0n ? a : computeGcd(b, a % b));

const narrowStep = (step: bigint, value: bigint): bigint =>
  value % step === 0n ? step : computeGcd(step, value);

/** The coarsest step that leaves only so few members finer that they could not hide each other. */
function findResolution(side: readonly HeldPoint[]): bigint {
  const byMember = new Map<number, bigint>();
  for (const { member, metered } of side)
    if (metered.some((value) => value > 0n))
      byMember.set(member, metered.reduce(narrowStep, byMember.get(member) ?? COARSEST_RESOLUTION));
  const own = [...byMember.values()];
  const isCommon = (step: bigint): boolean => {
    const finer = own.filter((one) => one % step !== 0n).length;
    return finer < MIN_HIDING_MEMBERS && 2 * finer < own.length;
  };
  return STEPS.find(isCommon) ?? 1n;
}

export interface RoundedDay extends Pick<Settings, 'roundsFromDay'> {
  readonly day: number;
  readonly key: SharingKey;
}

function findResolutions(points: readonly HeldPoint[], { roundsFromDay, day }: RoundedDay) {
  if (roundsFromDay === undefined || day < roundsFromDay) return undefined;
  const [consumption = 1n, generation = 1n] = DIRECTIONS.map((side) =>
    findResolution(points.filter(({ direction }) => direction === side)),
  );
  return { consumption, generation };
}

/**
 * All points of one day, each with its direction's resolution. Where rounding would change nothing
 * they get none, so that their bills are those which earlier releases can verify too.
 */
export function addResolutions<Point extends HeldPoint>(
  points: readonly Point[],
  day: RoundedDay,
): Point[] {
  const steps = findResolutions(points, day);
  const isNeeded =
    steps !== undefined &&
    (day.key === 'static' ||
      points.some(
        ({ direction, factorPpm, metered }) =>
          factorPpm !== PPM || metered.some((value) => value % steps[direction] !== 0n),
      ));
  return points.map((point) => ({
    ...point,
    resolution: isNeeded ? steps[point.direction] : undefined,
  }));
}

/** The sums that would show members' values. The DSO's shares are not rounded, so they may too. */
export const listDayExposures = (points: readonly FrozenPoint[], day: RoundedDay): Exposure[] =>
  listExposures(points, day.key === 'as-delivered' ? findResolutions(points, day) : undefined);

/** Adds the intervals in which a metered value is finer than the others', and so is rounded. */
export function inspectFinerPoints(
  points: readonly HeldPoint[],
  day: RoundedDay,
  { calendar, findings }: DaySource,
): void {
  const steps = findResolutions(points, day);
  if (steps === undefined) return;
  for (const { id, direction, metered } of points)
    for (const [at, value] of metered.entries())
      if (value % steps[direction] !== 0n)
        findings?.add({ kind: 'finer', point: id, direction }, calendar, at);
}

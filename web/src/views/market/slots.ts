// Coming delivery periods that still take orders, with the time until when.
import type { MyPlan } from '../../../../client/src/my/my.js';
import { who } from '../../source/who.js';
import type { Period } from './props.js';

/** Phases in which a period takes new orders. */
const TAKES: ReadonlySet<string> = new Set(['declare', 'orders', 'flex', 'listing']);
/** Wall ms that somebody needs for the form. */
const HURRY_MS = 20_000;
const MOST = 48;

export interface Slot {
  readonly startMs: number;
  readonly untilMs: number;
}

/**
 * Coming periods that can still be traded, by the schedule of the one that is known. `plan`: any of
 * the home's, which knows until when the home itself can still change one.
 */
export function slotsOf(
  { period, phases, parameters }: Period,
  nowMs: number,
  plan?: Pick<MyPlan, 'start' | 'until'>,
): readonly Slot[] {
  const periodMs = Number(parameters.periodMs);
  const startMs = Number(period) * periodMs;
  const taken = phases.find(({ name }) => TAKES.has(name));
  const aheadMs = plan
    ? Number(plan.start) - Number(plan.until)
    : startMs - Number(taken?.end ?? startMs);
  const least = nowMs + HURRY_MS * (who.value?.home?.rate ?? 1) + aheadMs;
  const first = Math.ceil(least / periodMs) * periodMs;
  return Array.from({ length: MOST }, (_, i) => {
    const at = first + i * periodMs;
    return { startMs: at, untilMs: at - aheadMs };
  });
}

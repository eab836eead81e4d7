// Parks a period, and keeps its place while it catches up after a retry (consensus 5b.3, 5b.6). The
// PARKED leaf serves as the period's own cursor until none of its steps is overdue.
import { largest } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { takeAllBatches, unwindsUndivided } from '../boundary/batches.js';
import { findMissedStep } from '../boundary/cursor.js';
import {
  type Due,
  periodKey,
  type StepContext,
  type StepResult,
  stepNumber,
} from '../boundary/step.js';
import { READING_BATCHES } from '../boundary/tables.js';
import { marketOf } from '../chain.js';
import { heightIn } from '../changes/height.js';
import type { World } from '../world.js';
import { acceptsReveals } from './hold.js';
import { PARKED, type Parked } from './tables.js';

const locate = (due: Due): Pick<Parked, 'step' | 'part' | 'dueMs'> => ({
  step: stepNumber(due.step, due.biddingRound),
  part: due.part,
  dueMs: due.timeMs,
});

/** Records that a step failed. A failed unwind keeps the step that failed first: it reads it. */
export function parkPeriod(world: World, at: Pick<StepContext, 'chain' | 'due' | 'timeMs'>): void {
  const key = periodKey(at);
  const place = locate(at.due);
  const before = world.get(PARKED, key) ?? {
    ...place,
    firstStep: place.step,
    parkedMs: at.timeMs,
    unwinding: undefined,
  };
  world.set(PARKED, key, { ...before, status: 'parked', height: heightIn(world) });
  // Energy is fixed for all homes or for none (consensus 5a.7e).
  const market = marketOf(at.chain, key.market);
  if (market === undefined || !unwindsUndivided({ market, ...at })) return;
  takeAllBatches(world, READING_BATCHES, key);
}

/**
 * A retried step runs at the time at which it would have run, so that the delay voids nothing. The
 * steps after it blame nobody for a phase that the parked period kept closed.
 */
export function computeRetryTerms(
  parked: Parked,
  due: Due,
): Pick<StepContext, 'timeMs' | 'isExcused'> {
  const couldReveal = due.step === 'markReveal' && acceptsReveals(parked, due.biddingRound);
  return {
    timeMs: largest(parked.parkedMs, due.timeMs),
    isExcused: parked.step !== parked.firstStep && !couldReveal,
  };
}

/** Moves a retried period on to its next part or step, and releases it when none is overdue. */
export function advanceRetry(step: StepContext, { unfinished }: StepResult): void {
  const { world, due } = step;
  const key = periodKey(step);
  const parked = present(world.get(PARKED, key), 'a retried period is parked');
  const next = unfinished ? { ...due, part: due.part + 1 } : findMissedStep(step, due);
  if (next === undefined) world.delete(PARKED, key);
  else world.set(PARKED, key, { ...parked, ...locate(next) });
}

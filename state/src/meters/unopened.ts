// Under version 5 a late reading can leave a record for a period from before its market opened,
// because those rules take a meter to have been in its previous market for all of the past
// (settlement 1.5). Such a period has no terms, so no step can run for it.
import { periodKey, type StepContext } from '../boundary/step.js';
import { marketOf } from '../chain.js';
import { PERIODS } from '../schema.js';

/**
 * Deletes the record of such a period in place of its step, and returns whether it did. The step
 * threw in every release, so no chain holds a block that this would change.
 */
export function dropUnopenedPeriod(step: StepContext): boolean {
  const { world, chain, due } = step;
  if (marketOf(chain, due.market, due.period) !== undefined) return false;
  const record = world.get(PERIODS, periodKey(step));
  if (record === undefined || record.sealed + record.trades > 0) return false;
  world.delete(PERIODS, periodKey(step));
  return true;
}

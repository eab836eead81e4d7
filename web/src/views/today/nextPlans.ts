// Which of the coming periods Today lists.
import type { MyPlan } from '../../../../client/src/my/my.js';

const MAX_LINES = 3;

/** A home lacks a forecast for single periods even while it trades, which is no news. */
function dropUnknown(plans: readonly MyPlan[]): readonly MyPlan[] {
  const known = plans.filter(({ why }) => why !== 'unknown');
  return known.length > 0 ? known : plans;
}

/** A run of similar periods is one line, but each order of the member or a program has its own. */
export const selectNextPlans = (plans: readonly MyPlan[]): readonly MyPlan[] =>
  dropUnknown(plans)
    .filter(({ side, why, by }, i, all) => {
      const before = all[i - 1];
      if (by === 'owner' && side !== null) return true;
      // An order that traded nothing does not stand for the plans after it.
      if (before?.outcome !== undefined) return true;
      return side !== before?.side || why !== before.why || by !== before.by;
    })
    .slice(0, MAX_LINES);

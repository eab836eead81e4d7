// The advice that nodes of chains with older rules give in `why`, `doctor` and the log.
import { supports, type Version } from '../../../core/src/rules.js';

/** Returns undefined where the chain has the corrected rules, or has approved the upgrade. */
export function adviseUpgrade(version: Version, planned?: number): string | undefined {
  if (supports(Math.max(version, planned ?? 0), 'parksSteps')) return undefined;
  return (
    `this chain uses rules version ${version}; upgrade it to version 6. That version corrects ` +
    'bills after a move to another market, a meter exchange or a late reading, and a bug in a ' +
    'market then parks one period instead of stopping the chain. See docs/operators/upgrade.md'
  );
}

// The advice that nodes of chains with older rules give in `why`, `doctor` and the log.
import { type Feature, NEWEST_VERSION, supports, type Version } from '../../../core/src/rules.js';

/** The worst that a chain risks without each feature. */
const RISKS: readonly (readonly [Feature, string])[] = [
  ['parksSteps', 'a late reading or a meter exchange can leave a bill wrong'],
  ['parksSteps', 'a bug in a market stops the chain'],
  ['retention', 'readings never expire'],
  ['leastNotice', 'prices can rise without notice'],
];

/** Returns undefined if the chain has the newest rules, or has approved them. */
export function adviseUpgrade(version: Version, planned?: number): string | undefined {
  if (Math.max(version, planned ?? 0) >= NEWEST_VERSION) return undefined;
  const risks = RISKS.flatMap(([feature, risk]) => (supports(version, feature) ? [] : risk));
  const meanwhile = risks.length === 0 ? '' : ` Until then, ${risks.join('; ')}.`;
  return (
    `this chain uses rules version ${version}; upgrade it to version ${NEWEST_VERSION}.` +
    `${meanwhile} See docs/operators/upgrade.md`
  );
}

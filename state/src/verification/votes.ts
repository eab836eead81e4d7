// What the verifiers of a settled period said of each contract or pair (verification 7).
import type { Verdict } from '../../../core/src/verification.js';
import { SHARES } from '../markets/metered/tables.js';
import { DELIVERIES, type PeriodKey, periodGroup } from '../schema.js';
import type { World } from '../world.js';
import { VERIFIER_DUTIES } from './dutyTables.js';
import { isPartyTo } from './measure.js';

export type Votes = Readonly<Record<Verdict, number>>;

/**
 * The opened ballots by the index of their contract or pair; an unverified one is absent. Ballots
 * on a delivery that a late reading or a correction has changed since then do not count.
 */
export function countVotes(world: World, at: PeriodKey): ReadonlyMap<bigint, Votes> {
  const votes = new Map<bigint, Votes>();
  const { market, period } = at;
  for (const { key, value } of world.entries(VERIFIER_DUTIES, periodGroup(at)))
    for (const { index, deliveredWh, vote } of value.checks) {
      if (vote === undefined) continue;
      const pair = world.get(SHARES, { market, period, index });
      // A late reading can change who is paired with whom.
      if (pair !== undefined && isPartyTo(pair, key.account)) continue;
      const delivery = world.get(DELIVERIES, { market, period, index });
      if ((pair?.energyWh ?? delivery?.deliveredWh) !== deliveredWh) continue;
      const before = votes.get(index) ?? { fulfilled: 0, short: 0 };
      votes.set(index, { ...before, [vote]: before[vote] + 1 });
    }
  return votes;
}

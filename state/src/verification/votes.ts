// What the verifiers of a settled period said of each contract or pair (verification 7).
import type { Verdict } from '../../../core/src/verification.js';
import { allocateTrades } from '../markets/call/deliveries.js';
import { SHARES } from '../markets/metered/tables.js';
import { DELIVERIES, type PeriodKey, periodGroup, TRADES } from '../schema.js';
import type { World } from '../world.js';
import { VERIFIER_DUTIES } from './dutyTables.js';
import { isPartyTo } from './measure.js';

export type Votes = Readonly<Record<Verdict, number>>;

/** The delivered energy of each contract or pair by its index, as the period is settled now. */
function listSettled(world: World, at: PeriodKey): ReadonlyMap<bigint, bigint> {
  const group = periodGroup(at);
  const recorded = [
    ...world.entries(SHARES, group).map(({ key, value }) => [key.index, value.energyWh] as const),
    ...world
      .entries(DELIVERIES, group)
      .map(({ key, value }) => [key.index, value.deliveredWh] as const),
  ];
  const hasDeliveries = world.entries(DELIVERIES, group).length > 0;
  if (hasDeliveries || world.entries(TRADES, group).length === 0) return new Map(recorded);
  // A market that pays by contract records deliveries only for guarantees of origin and grants.
  return new Map(allocateTrades(world, at).map(({ key, deliveredWh }) => [key.index, deliveredWh]));
}

/**
 * The opened ballots by the index of their contract or pair; an unverified one is absent. Ballots
 * on a delivery that a late reading or a correction has changed since then do not count.
 */
export function countVerdicts(world: World, at: PeriodKey): ReadonlyMap<bigint, Votes> {
  const { market, period } = at;
  const ballots = world
    .entries(VERIFIER_DUTIES, periodGroup(at))
    .flatMap(({ key: { account }, value: { checks } }) =>
      checks.flatMap(({ index, deliveredWh, vote }) =>
        vote === undefined ? [] : [{ account, index, deliveredWh, vote }],
      ),
    );
  const votes = new Map<bigint, Votes>();
  // Ballots are opened only after the settlement.
  if (ballots.length === 0) return votes;
  const settled = listSettled(world, at);
  for (const { account, index, deliveredWh, vote } of ballots) {
    const pair = world.get(SHARES, { market, period, index });
    // A late reading can change who is paired with whom.
    if (settled.get(index) !== deliveredWh || (pair && isPartyTo(pair, account))) continue;
    const before = votes.get(index) ?? { fulfilled: 0, short: 0 };
    votes.set(index, { ...before, [vote]: before[vote] + 1 });
  }
  return votes;
}

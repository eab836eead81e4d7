// What many seeds together must have gone through: a simulator that breaks nothing finds nothing
// (reliability F13). A run by itself has floors of its own, in its profile.

/** Least count for 1,000 seeds of all profiles in turn. */
const FLOORS: Readonly<Record<string, number>> = {
  // Runs in which the committee is not everybody.
  gated: 500,
  // Of 1,000 runs, the median of 20 blocks at each of 4 nodes.
  decided: 80_000,
  decidedLater: 4_000,
  'act accuse': 30,
  'act member': 100,
  'act return': 30,
  approved: 100,
  badBlocks: 50,
  crash: 1_000,
  cut: 10_000,
  deathAtPoint: 1_000,
  duplicated: 10_000,
  equivocationSeen: 100,
  heraldHeard: 1_000,
  heraldSilent: 50,
  lies: 1_000,
  locks: 10_000,
  lost: 10_000,
  partition: 100,
  powerLoss: 500,
  'refused LEAVES_OUT': 1_000,
  'refused LOCKED': 10,
  reproposed: 20,
  silenced: 30,
  slowed: 100,
  synced: 1_000,
  twoProposals: 100,
  unsyncedLost: 50,
  wrongClock: 100,
};

/** A count below this comes out by chance, and says nothing. */
const TELLING = 20;

/** Counters that are too low after so many seeds. */
export function missedFloors(
  counters: ReadonlyMap<string, number>,
  seeds: number,
): readonly string[] {
  return Object.entries(FLOORS)
    .map(([name, floor]) => ({
      name,
      least: Math.floor((floor * seeds) / 1000),
      count: counters.get(name) ?? 0,
    }))
    .filter(({ least, count }) => least >= TELLING && count < least)
    .map(({ name, least, count }) => `${name} ${count}, at least ${least}`);
}

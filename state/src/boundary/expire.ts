// expire: forgets transaction ids whose window has ended, settled periods that corrections can no
// longer reach, and offers whose time is over (consensus 5a.5, settlement 3.5). A long step, in
// parts: what one part has removed the next does not find.
import { HASH_BYTES } from '../../../core/src/hash.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { supports } from '../../../core/src/rules.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import {
  ARRIVALS,
  COUNTERSIGNING,
  ROSTERS,
  TALLIES,
  TALLY_NUMBERS,
  TALLY_ROWS,
} from '../confirmation/tables.js';
import {
  CLOSED,
  DELIVERIES,
  OLD_SETTLEMENTS,
  EXPIRE_EVERY_MS,
  type PeriodKey,
  periodGroup,
  PERIODS,
  POSITIONS,
  REGISTERS,
  REPLAY,
  SETTLEMENTS,
  TRADES,
} from '../schema.js';
import { listExpiringEstimates, listLongSilent } from '../meters/estimates.js';
import type { MeterEntry } from '../meters/periods.js';
import { SHARES } from '../markets/metered/tables.js';
import { TERMS } from '../markets/neighbourhood/tables.js';
import {
  CONTRACTS,
  DELIVERY_PERIODS,
  LOSSES,
  PERIOD_ROUNDS,
} from '../markets/reputation/tables.js';
import { CONTRACTS as NEGOTIATED, REVIEWED_TERMS } from '../markets/bilateral/tables.js';
import { payArrears } from '../ledger/arrears.js';
import { endedChanges } from '../changes/change.js';
import { endedOffers } from '../points/offers.js';
import { DISPUTES } from '../verification/tables.js';
import { VERIFIER_DUTIES } from '../verification/dutyTables.js';
import { DEDUCTIONS, EQUILIBRIA, UPHELD } from '../oversight/tables.js';
import { VERIFIED } from '../points/tables.js';
import { lapsedOffers, oldListings, soldRights } from '../markets/bilateral/forget.js';
import { hasRights } from '../markets/bilateral/sellOn.js';
import type { Table } from '../table.js';
import type { World } from '../world.js';
import type { StepContext, StepResult } from './step.js';
import { keepMs, periodTimes } from './timing.js';
import { findRetention, isParked, type Retention } from '../parking/hold.js';
import { UNWOUND } from '../parking/tables.js';
import { listExpiredPositions, listExpiredTieLeaves, needsSettlement } from '../ties/retention.js';
import { listLapsedRatings } from '../markets/reputation/window.js';

/** Leaves that one part removes; each is far less work than an order. */
const PART_LEAVES = 4096;
const LEAVES_PER_WORK = 16;
/** Forgetting an id touches a set in memory alone. */
const IDS_PER_LEAF = 64;
/** A roster serves for a day, and for periods that are listed days ahead. */
const ROSTER_GRACE_MS = 7n * CHAIN_DAY_MS;

export function expire(step: StepContext): StepResult {
  let removed = 0;
  for (const remove of outdated(step)) {
    if (removed >= PART_LEAVES) {
      payArrears(step.ledger);
      return { work: PART_LEAVES / LEAVES_PER_WORK, unfinished: true };
    }
    removed += remove();
  }
  // Points that an offer had locked are free again, and pay arrears first (settlement 3.2).
  payArrears(step.ledger);
  return { work: 1 + Math.ceil(removed / LEAVES_PER_WORK), unfinished: false };
}

/** Takes away a leaf, and says how many leaves' work that was. */
type Removal = () => number;

/** Everything that goes, in a fixed order; the record of a period after what it stands for. */
function* outdated(step: StepContext): Iterable<Removal> {
  for (const group of step.world.oldGroups(REPLAY, step.due.period))
    yield* idRemovals(step.world, group);
  yield* ofOneLeaf(outdatedLeaves(step));
}

function* outdatedLeaves(step: StepContext): Iterable<() => void> {
  const { world, chain, due } = step;
  const now = due.period * EXPIRE_EVERY_MS;
  const retention = findRetention(world, chain);
  let silent: readonly MeterEntry[] | undefined;
  for (const market of chain.markets) {
    // First, so that no home checks a tally whose period has lost some of its records.
    yield* listExpiredTallies(world, market, { now, retention });
    for (const { key } of world.entries(CLOSED, market.id)) {
      if (periodTimes(market, key.period).deliveryEnd + keepMs(market) > now) break;
      if (!retention.keepsPeriod(key)) yield* listLapsedRatings(step, key);
      // A contract of it is still open, or its ratings do not count yet.
      if (world.get(DELIVERY_PERIODS, key) !== undefined || retention.keepsPeriod(key)) continue;
      // Before the record of the period: a part that ends here must find the rest again.
      if (supports(chain.version, 'forgetsTerms')) yield* removals(world, TERMS, periodGroup(key));
      silent ??= listLongSilent(step);
      const estimates = listExpiringEstimates(step, silent, { market, period: key.period });
      yield* periodRemovals(world, market, { key, estimates });
    }
    yield* emptyPeriods(world, market, now);
  }
  yield* endedOffers(step, { group: due.period, timeMs: now });
  yield* endedChanges(world, due.period);
  yield* oldListings(step, retention);
  yield* lapsedOffers(step);
  // The register at the start of a period is needed as long as the period.
  const keep = chain.markets.map((market) => keepMs(market) + market.periodMs);
  const longest = keep.reduce((most, ms) => (ms > most ? ms : most), 0n);
  for (const group of world.oldGroups(REGISTERS, now - longest + 1n))
    if (!retention.keepsTime(group)) yield* removals(world, REGISTERS, group.toString());
  yield* listExpiredTieLeaves(world, { nowMs: now, keepMs: longest });
  const { roster, minutes } = world.get(COUNTERSIGNING, '') ?? {};
  const serving = minutes === 0 ? undefined : roster?.number;
  for (const { key, value } of roster === undefined ? [] : world.entries(ROSTERS))
    if (key !== serving && value.timeMs + longest + ROSTER_GRACE_MS < now)
      yield () => world.delete(ROSTERS, key);
}

function* listExpiredTallies(
  world: World,
  market: MarketConfig,
  { now, retention }: { readonly now: bigint; readonly retention: Retention },
): Iterable<Action> {
  for (const { key, value } of world.entries(TALLIES, market.id)) {
    if (periodTimes(market, key.period).deliveryEnd + keepMs(market) > now) break;
    if (retention.keepsPeriod(key)) continue;
    const { number } = value;
    if (number !== undefined && world.get(TALLY_NUMBERS, number) !== undefined)
      yield () => world.delete(TALLY_NUMBERS, number);
    yield* removals(world, TALLY_ROWS, periodGroup(key));
    yield* removals(world, ARRIVALS, periodGroup(key));
    if (world.get(REVIEWED_TERMS, key) !== undefined) yield () => world.delete(REVIEWED_TERMS, key);
    yield () => world.delete(TALLIES, key);
  }
}

/** Removes one leaf, or as many rows as it says. */
type Action = (() => void) & { readonly rows?: number };

function* ofOneLeaf(actions: Iterable<Action>): Iterable<Removal> {
  for (const remove of actions)
    yield () => {
      remove();
      return Math.min(remove.rows ?? 1, PART_LEAVES);
    };
}

function* removals<K, V>(world: World, table: Table<K, V>, group: string): Iterable<Action> {
  const rows = world.countDroppable(table, group);
  if (rows > 0) yield Object.assign(() => world.dropSheet(table, group), { rows });
  for (const { key } of world.entries(table, group)) yield () => world.delete(table, key);
}

function* idRemovals(world: World, group: bigint): Iterable<Removal> {
  for (const { key, value } of world.entries(REPLAY, group.toString()))
    yield () => {
      world.delete(REPLAY, key);
      return 1 + Math.floor(value.ids.length / HASH_BYTES / IDS_PER_LEAF);
    };
}

function* periodRemovals(
  world: World,
  market: MarketConfig,
  { key, estimates }: { readonly key: PeriodKey; readonly estimates: Iterable<() => void> },
): Iterable<() => void> {
  const group = periodGroup(key);
  // Ballots go first: counting them reads the settlements and trades (verification 7).
  yield* removals(world, VERIFIER_DUTIES, group);
  yield* estimates;
  yield* removals(world, POSITIONS, group);
  yield* removals(world, SETTLEMENTS, group);
  yield* removals(world, OLD_SETTLEMENTS, group);
  // Finding rights reads every trade, which other markets are spared.
  if (hasRights(market)) yield* soldRights(world, key);
  yield* removals(world, NEGOTIATED, group);
  yield* removals(world, TRADES, group);
  yield* removals(world, DELIVERIES, group);
  yield* removals(world, DISPUTES, group);
  yield* removals(world, UPHELD, group);
  yield* removals(world, DEDUCTIONS, group);
  yield* removals(world, EQUILIBRIA, group);
  yield* removals(world, VERIFIED, group);
  yield* removals(world, CONTRACTS, group);
  yield* removals(world, LOSSES, group);
  yield* removals(world, SHARES, group);
  yield* listExpiredPositions(world, key);
  if (world.get(UNWOUND, key) !== undefined) yield () => world.delete(UNWOUND, key);
  if (world.get(PERIOD_ROUNDS, key) !== undefined) yield () => world.delete(PERIOD_ROUNDS, key);
  yield () => world.delete(CLOSED, key);
}

/** Periods that an outage gave a later deadline, and that no reading reached until then. */
function* emptyPeriods(world: World, market: MarketConfig, now: bigint): Iterable<() => void> {
  for (const { key, value } of world.entries(PERIODS, market.id)) {
    if (!needsSettlement(world, key, value) && value.settleAtMs < now && !isParked(world, key))
      yield () => world.delete(PERIODS, key);
  }
}

// How long the leaves of ties stay in the state (ties 8).
import { hasSubstance, periodGroup, type PeriodKey, type PeriodRecord } from '../schema.js';
import type { Table } from '../table.js';
import type { World } from '../world.js';
import { TIE_FLOWS, TIE_KEYS, TIE_OFFERS, TIE_POSITIONS } from './tables.js';

export const hasTiePositions = (world: World, key: PeriodKey): boolean =>
  world.entries(TIE_POSITIONS, periodGroup(key)).length > 0;

/** Whether a period has anything to settle, in its market or over a tie. */
export const needsSettlement = (world: World, key: PeriodKey, record: PeriodRecord): boolean =>
  hasSubstance(record) || hasTiePositions(world, key);

type Removal = () => void;

/** A position stays after its period for as long as it has an undecided lock. */
export function* listExpiredPositions(world: World, period: PeriodKey): Iterable<Removal> {
  for (const { key, value } of world.entries(TIE_POSITIONS, periodGroup(period)))
    if (value.pendingWh === 0n) yield () => world.delete(TIE_POSITIONS, key);
}

function* listOlder<K, V>(
  world: World,
  table: Table<K, V>,
  { beforeMs, stays }: { readonly beforeMs: bigint; readonly stays?: (value: V) => boolean },
): Iterable<Removal> {
  for (const group of world.oldGroups(table, beforeMs))
    for (const { key, value } of world.entries(table, group.toString()))
      if (stays?.(value) !== true) yield () => world.delete(table, key);
}

/** Offers end when delivery begins; flows stay as long as settled periods do. */
export function* listExpiredTieLeaves(
  world: World,
  { nowMs, keepMs }: { readonly nowMs: bigint; readonly keepMs: bigint },
): Iterable<Removal> {
  yield* listOlder(world, TIE_OFFERS, { beforeMs: nowMs + 1n });
  yield* listOlder(world, TIE_KEYS, { beforeMs: nowMs + 1n });
  const beforeMs = nowMs - keepMs;
  yield* listOlder(world, TIE_FLOWS, { beforeMs, stays: ({ pendingWh }) => pendingWh > 0n });
}

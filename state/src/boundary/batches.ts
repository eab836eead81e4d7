// Divides a step whose result depends on the whole market (consensus 5a.7). One part decides and
// leaves the result in the state as batches; each later part takes one batch and books it. Nothing
// is decided twice, so neither a restart nor a retry between two parts changes the result.
import { supports } from '../../../core/src/rules.js';
import type { Table } from '../table.js';
import { periodGroup, type PeriodKey } from '../tables/periods.js';
import { findPeriodVersion } from '../versions/versions.js';
import type { World } from '../world.js';
import type { MarketStep } from './step.js';
import { type BatchKey, READING_BATCHES, RESULT_BATCHES } from './tables.js';

/** Booking an item takes about half as long as the accounts that other parts count. */
const ITEMS_PER_WORK = 2;

export const computeBatchWork = (items: number): number => Math.ceil(items / ITEMS_PER_WORK);

/** Whether a step over so many accounts or trades is divided. */
export const isDivided = ({ chain }: MarketStep, items: number): boolean =>
  items > chain.batchSize && supports(chain.version, 'dividesSteps');

/** It goes by the period, so that an upgrade between two parts of a step changes nothing. */
export const unwindsUndivided = ({
  chain,
  market,
  due,
}: Pick<MarketStep, 'chain' | 'market' | 'due'>): boolean =>
  supports(findPeriodVersion(chain, market, due.period), 'unwindsUndivided');

export const splitItems = <T>({ chain }: MarketStep, items: readonly T[]): (readonly T[])[] =>
  Array.from({ length: Math.ceil(items.length / chain.batchSize) }, (_, i) =>
    items.slice(i * chain.batchSize, (i + 1) * chain.batchSize),
  );

/** Whether a settlement has fixed the energy of homes whose records may still be missing. */
export const isPartlyJudged = (world: World, key: PeriodKey): boolean =>
  world.entries(READING_BATCHES, periodGroup(key)).length > 0 ||
  world.entries(RESULT_BATCHES, periodGroup(key)).length > 0;

/** Stores batches behind those that the period has. */
export function addBatches<V>(
  { world, due }: MarketStep,
  table: Table<BatchKey, V>,
  batches: readonly NoInfer<V>[],
): void {
  let index = world.entries(table, periodGroup(due)).at(-1)?.key.index ?? -1n;
  for (const batch of batches)
    world.set(table, { market: due.market, period: due.period, index: ++index }, batch);
}

/** Removes all batches of a period and returns them. */
export function takeAllBatches<V>(world: World, table: Table<BatchKey, V>, key: PeriodKey): V[] {
  const batches = world.entries(table, periodGroup(key));
  for (const batch of batches) world.delete(table, batch.key);
  return batches.map(({ value }) => value);
}

/** Removes the period's first batch and returns it; undefined where none is left. */
export function takeBatch<V>(
  { world, due }: MarketStep,
  table: Table<BatchKey, V>,
): { readonly batch: V; readonly isLast: boolean } | undefined {
  const [first, second] = due.part === 0 ? [] : world.entries(table, periodGroup(due));
  if (first === undefined) return undefined;
  world.delete(table, first.key);
  return { batch: first.value, isLast: second === undefined };
}

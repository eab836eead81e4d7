// The first barrier of a large settlement in parts (consensus 5a.7): the homes' energy is fixed in
// batches, one part judges the whole period, and its records are stored in batches.
import type { ChainMs } from '../../../core/src/amount.js';
import { supports } from '../../../core/src/rules.js';
import {
  addBatches,
  computeBatchWork,
  isDivided,
  splitItems,
  takeBatch,
} from '../boundary/batches.js';
import type { MarketStep, StepResult } from '../boundary/step.js';
import {
  type MeteredAccount,
  READING_BATCHES,
  RESULT_BATCHES,
  type Results,
} from '../boundary/tables.js';
import { SHARES } from '../markets/metered/tables.js';
import { DELIVERIES, periodGroup, SETTLEMENTS } from '../schema.js';
import { note } from '../totals/totals.js';
import { energyOf, type Home, homesOf, nextHomes, orderKey } from './homes.js';

export const NO_RESULTS: Results = { deliveries: [], pairs: [], homes: [] };

export interface FixedReadings {
  /** Time of the block that fixed the first of them. */
  readonly timeMs: ChainMs;
  /** All homes of the period, in ascending id. */
  readonly homes: readonly MeteredAccount[];
}

/** Fixes the energy of the next homes. Returns undefined while more of them are left. */
export function fixReadings(step: MarketStep): FixedReadings | undefined {
  const { world, chain, due, timeMs } = step;
  const fix = (home: Home): MeteredAccount => ({
    account: home.account,
    energy: energyOf(step, home),
  });
  if (!supports(chain.version, 'dividesSteps')) return { timeMs, homes: homesOf(step).map(fix) };
  const batches = world.entries(READING_BATCHES, periodGroup(due));
  const rest = nextHomes(step, batches.at(-1)?.value.homes.at(-1)?.account, chain.batchSize);
  const last = { timeMs, homes: rest.slice(0, chain.batchSize).map(fix) };
  if (rest.length > last.homes.length) {
    addBatches(step, READING_BATCHES, [last]);
    return undefined;
  }
  for (const { key } of batches) world.delete(READING_BATCHES, key);
  const all = [...batches.map(({ value }) => value), last];
  return { timeMs: (all[0] ?? last).timeMs, homes: all.flatMap(({ homes }) => homes) };
}

function storeRecords(step: MarketStep, { deliveries, pairs, homes }: Results): void {
  const { world, ledger } = step;
  const { market, period } = step.due;
  for (const { index, delivery } of deliveries)
    world.set(DELIVERIES, { market, period, index }, delivery);
  for (const { index, pair } of pairs) world.set(SHARES, { market, period, index }, pair);
  for (const { account, line, soldWh, boughtWh } of homes) {
    const key = orderKey(step, account);
    world.set(SETTLEMENTS, key, line);
    note(ledger, key, { soldWh, boughtWh });
  }
}

/** Stores the records at once, or leaves them to the next parts. */
export function storeResults(step: MarketStep, results: Results): void {
  // Results without homes are the deliveries of a call.
  if (!isDivided(step, results.homes.length || results.deliveries.length)) {
    storeRecords(step, results);
    return;
  }
  // Homes come last: unwinding takes their energy out of the totals by deliveries and pairs.
  addBatches(step, RESULT_BATCHES, [
    ...splitItems(step, results.deliveries).map((deliveries) => ({ ...NO_RESULTS, deliveries })),
    ...splitItems(step, results.pairs).map((pairs) => ({ ...NO_RESULTS, pairs })),
    ...splitItems(step, results.homes).map((homes) => ({ ...NO_RESULTS, homes })),
  ]);
}

/** One part of a settlement that has results left to store; undefined where it has none. */
export function storeNextResults(step: MarketStep): StepResult | undefined {
  const batch = takeBatch(step, RESULT_BATCHES)?.batch;
  if (batch === undefined) return undefined;
  storeRecords(step, batch);
  const items = batch.deliveries.length + batch.pairs.length + batch.homes.length;
  return { work: computeBatchWork(items), unfinished: true };
}

// A period's tally from its first part to its expiry: its rows, its verifiers and its number
// (confirmation 3, 4).
import type { PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { encodeWire } from '../../../core/src/codec/codec.js';
import { drawPeriodVerifiers } from '../../../core/src/countersigning.js';
import { TALLY_ROW_ITEMS } from '../../../core/src/countersigningLimits.js';
import { type Hash, sha256 } from '../../../core/src/hash.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { listRoot } from '../../../core/src/merkle.js';
import type { TallyPart } from '../../../core/src/tally.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import { type MarketStep, periodKey } from '../boundary/step.js';
import { periodTimes } from '../boundary/timing.js';
import type { Chain } from '../chain.js';
import type { PeriodKey } from '../schema.js';
import { SHEET_SEED } from '../sheets/tables.js';
import type { World } from '../world.js';
import {
  CONFIRMED_DAYS,
  COUNTERSIGNING,
  ROSTERS,
  TALLIES,
  TALLY_NUMBERS,
  TALLY_ROWS,
  type Tally,
} from './tables.js';

type Reader = Pick<World, 'get'>;

export const isCountersigned = (world: Reader): boolean =>
  (world.get(COUNTERSIGNING, '')?.minutes ?? 0) > 0;

/** Whether the period's tally has items. If it has now, it has had since the period opened. */
export function isItemised(world: Reader, market: MarketConfig, period: PeriodIndex): boolean {
  const afterMs = world.get(COUNTERSIGNING, '')?.itemisedAfterMs;
  return afterMs !== undefined && (afterMs === 0n || periodTimes(market, period).opens > afterMs);
}

const EMPTY: Tally = {
  number: undefined,
  parts: [],
  pool: undefined,
  terms: [],
  roster: undefined,
  verifiers: [],
  reviewed: [],
  signed: [],
};

export const readTally = (world: Reader, key: PeriodKey): Tally => world.get(TALLIES, key) ?? EMPTY;

/** Each part has its own secret, so a household's bid cannot be linked to its pieces. */
export function derivePartSecret({ world, due }: MarketStep, part: TallyPart): Hash {
  const { secret } = present(world.get(SHEET_SEED, ''), 'an itemised tally needs sheets');
  return sha256(encodeWire(['tally', secret, due.market, due.period, part]));
}

export const countRows = (items: number): number => Math.ceil(items / TALLY_ROW_ITEMS);

/** The index of a part's first row; for a part that the tally lacks, of the next free one. */
export function findFirstRow({ parts }: Tally, part: TallyPart): bigint {
  const end = parts.findIndex((one) => one.part === part);
  const before = end < 0 ? parts : parts.slice(0, end);
  return BigInt(before.reduce((rows, { count }) => rows + countRows(count), 0));
}

export function storePart(step: MarketStep, part: TallyPart, items: readonly Uint8Array[]): void {
  if (items.length === 0) return;
  const { world } = step;
  const { market, period } = step.due;
  const tally = readTally(world, { market, period });
  const [first, secret] = [findFirstRow(tally, part), derivePartSecret(step, part)];
  for (let row = 0; row < countRows(items.length); row++)
    world.set(
      TALLY_ROWS,
      { market, period, index: first + BigInt(row) },
      { secret, items: items.slice(row * TALLY_ROW_ITEMS, (row + 1) * TALLY_ROW_ITEMS) },
    );
  const parts = [...tally.parts, { part, count: items.length, root: listRoot(items) }];
  world.set(TALLIES, { market, period }, { ...tally, parts });
}

/** Returns the period's tally with its verifiers, who are drawn when they are first needed. */
export function drawTally(world: World, chain: Chain, key: PeriodKey): Tally {
  const tally = readTally(world, key);
  const id = world.get(COUNTERSIGNING, '')?.roster;
  const isDrawn = tally.verifiers.length > 0 && world.get(ROSTERS, tally.roster?.number ?? 0n);
  // The newest roster expires only while households do not countersign.
  const roster = id && world.get(ROSTERS, id.number);
  if (isDrawn || roster === undefined) return tally;
  return { ...tally, roster: id, verifiers: drawPeriodVerifiers(chain, roster, key), reviewed: [] };
}

export function countPeriod(world: World, startMs: bigint, field: 'settled' | 'confirmed'): void {
  const day = startMs / CHAIN_DAY_MS;
  const counts = world.get(CONFIRMED_DAYS, day) ?? { settled: 0, confirmed: 0 };
  world.set(CONFIRMED_DAYS, day, { ...counts, [field]: counts[field] + 1 });
}

/** The last part of a settlement gives the tally its number, by which homes find it. */
export function numberTally(step: MarketStep): void {
  const { world, chain, market } = step;
  const key = periodKey(step);
  const state = world.get(COUNTERSIGNING, '');
  if (!state?.minutes || readTally(world, key).number !== undefined) return;
  world.set(TALLIES, key, { ...drawTally(world, chain, key), number: state.tallies });
  world.set(TALLY_NUMBERS, state.tallies, key);
  world.set(COUNTERSIGNING, '', { ...state, tallies: state.tallies + 1n });
  countPeriod(world, key.period * market.periodMs, 'settled');
}

// Tables 143 to 149 and 153 of the state: checkpoints, rosters, countersignatures and tallies
// (confirmation 1 to 5).
import {
  bin,
  bool,
  list,
  oneOf,
  optional,
  record,
  u32,
  u64,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import { rosterField } from '../../../core/src/countersigning.js';
import {
  MAX_REVIEWED_TERMS,
  MAX_TALLY_ITEM_BYTES,
  TALLY_ROW_ITEMS,
} from '../../../core/src/countersigningLimits.js';
import {
  account,
  chainMs,
  energyWh,
  hash,
  market,
  period,
  price,
  publicKey,
} from '../../../core/src/fields.js';
import { MAX_VERIFIERS_PER_PERIOD } from '../../../core/src/limits.js';
import { TALLY_PARTS } from '../../../core/src/tally.js';
import { tallyOrderField } from '../../../market/src/tally/items.js';
import { keyIs, keyOf, single, table } from '../table.js';

const checkpointField = record('checkpoint', {
  height: u64,
  hash,
  timeMs: chainMs,
  /** The number of tallies that were settled by then. */
  tallies: u64,
});
export type Checkpoint = ValueOf<typeof checkpointField>;

const rosterId = record('roster id', { number: u64, hash });
export type RosterId = ValueOf<typeof rosterId>;

export const COUNTERSIGNING = single(
  { kind: 143, broughtBy: 8, visibility: 'public' },
  'countersigning',
  record('countersigning', {
    /** Between two checkpoints; 0: households do not countersign any more. */
    minutes: u32,
    /** The number that the next settled period gets. */
    tallies: u64,
    /** Tallies of periods that open after this time have items; 0: all have. */
    itemisedAfterMs: optional(chainMs),
    checkpoint: optional(checkpointField),
    roster: optional(rosterId),
  }),
  'Whether households countersign, with the newest checkpoint and roster.',
);
export type Countersigning = ValueOf<typeof COUNTERSIGNING.value>;

export const ROSTERS = table({
  kind: 144,
  broughtBy: 8,
  visibility: 'public',
  key: keyIs(u64),
  value: rosterField,
  about: 'key: number. The households that can be drawn on one day, with their keys and weights.',
});

const MAX_SIGNED_BYTES = 256;

export const COUNTERSIGNATURES = table({
  kind: 145,
  broughtBy: 8,
  visibility: 'public',
  key: keyIs(account),
  value: record('countersignature', {
    checkpoint: checkpointField,
    publicKey,
    /** The signed transaction. */
    tx: bin({ maxLength: MAX_SIGNED_BYTES }),
  }),
  about: "key: account id. A household's newest countersignature.",
});

const rosterIndexes = list(u32, MAX_VERIFIERS_PER_PERIOD);

export const TALLIES = table({
  kind: 146,
  broughtBy: 8,
  visibility: 'public',
  key: keyOf({ market, period }),
  value: record('tally', {
    /** Absent until the period is settled. */
    number: optional(u64),
    /** Their rows follow each other in this order. */
    parts: list(
      record('part of a tally', { part: oneOf(...TALLY_PARTS), count: u32, root: hash }),
      TALLY_PARTS.length,
    ),
    pool: optional(
      record('sums of the pool', {
        sell: u64,
        buy: u64,
        /** Required green energy or the feeder may have changed the pro rata shares. */
        isAdjusted: bool,
      }),
    ),
    /** Of negotiated contracts that begin in the period. */
    terms: list(record('terms to review', { count: u32, energyWh, price }), MAX_REVIEWED_TERMS),
    roster: optional(rosterId),
    /** The drawn households, and those of them that have reviewed and countersigned. */
    verifiers: rosterIndexes,
    reviewed: rosterIndexes,
    signed: rosterIndexes,
  }),
  group: (k) => k.market,
  about: 'key: market, period. What all bills of a period share, and who has verified it.',
});
export type Tally = ValueOf<typeof TALLIES.value>;

export const TALLY_NUMBERS = table({
  kind: 147,
  broughtBy: 8,
  visibility: 'public',
  key: keyIs(u64),
  value: record('period of a tally', { market, period }),
  about: 'key: number. The periods in the order of their settlement, which homes follow.',
});

export const TALLY_ROWS = table({
  kind: 148,
  broughtBy: 8,
  visibility: 'operator',
  key: keyOf({ market, period, index: u64 }),
  value: record('row of a tally', {
    /** Of the part. It would reveal whose items these are. */
    secret: hash,
    items: list(bin({ maxLength: MAX_TALLY_ITEM_BYTES }), TALLY_ROW_ITEMS),
  }),
  group: (k) => `${k.market}/${k.period}`,
  about: "key: market, period, index. Items of a tally's part.",
});

export const ARRIVALS = table({
  kind: 149,
  broughtBy: 8,
  visibility: 'operator',
  key: keyOf({ market, period, place: u64 }),
  value: record('arrival', { account, order: tallyOrderField }),
  group: (k) => `${k.market}/${k.period}`,
  about:
    'key: market, period, place in the chain. An order of `continuous` and what became of it, ' +
    'until settlement. Its changes name places instead of indexes.',
});

export const CONFIRMED_DAYS = table({
  kind: 153,
  broughtBy: 8,
  visibility: 'public',
  key: keyIs(u64),
  value: record('confirmed periods', { settled: u32, confirmed: u32 }),
  about:
    'key: day since 1970, in UTC. How many of its periods are settled, and how many confirmed.',
});

export const CONFIRMATION_TABLES = [
  COUNTERSIGNING,
  ROSTERS,
  COUNTERSIGNATURES,
  TALLIES,
  TALLY_NUMBERS,
  TALLY_ROWS,
  ARRIVALS,
  CONFIRMED_DAYS,
] as const;

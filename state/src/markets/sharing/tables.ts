// Kinds 129 to 139 of the state: the books of a `sharing` market (market-sharing 3). All of them
// are public, and none names a member or a metering point.
import {
  list,
  optional,
  record,
  u32,
  u64,
  type ValueOf,
} from '../../../../core/src/codec/codec.js';
import { chainMs, hash, market } from '../../../../core/src/fields.js';
import { SHARING_PART_ITEMS } from '../../../../core/src/limits.js';
import {
  commitment,
  DAY_FIELDS,
  direction,
  INDEX_FIELDS,
  indexName,
  invoiceEntry,
  RUN_FIELDS,
  WITHHELD_FIELDS,
} from '../../../../core/src/sharing.js';
import { sharingTariff } from '../../../../core/src/sharingTariff.js';
import { keyIs, keyOf, single, table } from '../../table.js';

export const SHARING_BOOKS = table({
  kind: 130,
  broughtBy: 6,
  visibility: 'public',
  key: keyIs(market),
  value: record('sharing books', {
    /** How many runs are closed. The open run has the next number. */
    runs: u32,
    /** How many tariff versions are published. */
    tariffs: u32,
    /** The accepted days of the open run; nil: none yet. */
    open: optional(
      record('open run', { firstDay: u32, lastDay: u32, days: u32, sharedMicroKwh: u64 }),
    ),
  }),
  about: 'key: market. How far the books of a `sharing` market have come (market-sharing 3).',
});
export type SharingBooks = ValueOf<typeof SHARING_BOOKS.value>;
export const EMPTY_BOOKS: SharingBooks = { runs: 0, tariffs: 0, open: undefined };

export const SHARING_TARIFFS = table({
  kind: 131,
  broughtBy: 6,
  visibility: 'public',
  key: keyOf({ market, number: u32 }),
  value: record('sharing tariff', { tariff: sharingTariff, publishedMs: chainMs }),
  about: 'key: market, number. One version of the tariffs, and when it was published.',
});

export const formatIndexGroup = (key: { readonly market: string; readonly name: string }): string =>
  `${key.market}/${key.name}`;

export const SHARING_INDEXES = table({
  kind: 132,
  broughtBy: 6,
  visibility: 'public',
  key: keyOf({ market, name: indexName, startMs: u64 }),
  value: record('sharing index', { ...INDEX_FIELDS, publishedMs: chainMs }),
  group: formatIndexGroup,
  about: 'key: market, name, start. Consecutive prices of an index, and when they were published.',
});

export const CORRECTED_INDEXES = table({
  kind: 139,
  broughtBy: 7,
  visibility: 'public',
  key: keyOf({ market, name: indexName, startMs: u64 }),
  value: record('corrected index', { ...INDEX_FIELDS, publishedMs: chainMs }),
  group: formatIndexGroup,
  about: 'key: market, name, start. Prices of an index that replaced others, and when they did.',
});

/** No two leaves of these price the same moment, so the proof of one leaf proves the price. */
export const INDEX_TABLES = [SHARING_INDEXES, CORRECTED_INDEXES] as const;

export const formatPointGroup = (key: { readonly market: string; readonly day: number }): string =>
  `${key.market}/${key.day}`;

export const SHARING_POINTS = table({
  kind: 133,
  broughtBy: 6,
  visibility: 'public',
  key: keyOf({ market, day: u32, direction, part: u32 }),
  value: record('sharing points', {
    run: u32,
    commitments: list(commitment, SHARING_PART_ITEMS),
    sum: commitment,
  }),
  group: formatPointGroup,
  about:
    'key: market, day, direction, part. Commitments of metering points. They count only once ' +
    'their day is accepted.',
});

export const SHARING_DAYS = table({
  kind: 134,
  broughtBy: 6,
  visibility: 'public',
  key: keyOf({ market, day: u32 }),
  value: record('sharing day', { run: u32, ...DAY_FIELDS }),
  about: "key: market, day. An accepted day: its key and the community's sums for each interval.",
});
export type SharingDay = ValueOf<typeof SHARING_DAYS.value>;

export const formatRunGroup = (key: { readonly market: string; readonly run: number }): string =>
  `${key.market}/${key.run}`;

export const SHARING_INVOICES = table({
  kind: 135,
  broughtBy: 6,
  visibility: 'public',
  key: keyOf({ market, run: u32, part: u32 }),
  value: record('sharing invoices', {
    entries: list(invoiceEntry, SHARING_PART_ITEMS),
    invoiceSum: commitment,
    correctionSum: commitment,
  }),
  group: formatRunGroup,
  about:
    'key: market, run, part. Commitments and salted hashes of invoices and corrections. They ' +
    'count only once their run is closed.',
});

export const SHARING_SOURCES = table({
  kind: 136,
  broughtBy: 6,
  visibility: 'public',
  key: keyOf({ market, run: u32, part: u32 }),
  value: record('sharing sources', { hashes: list(hash, SHARING_PART_ITEMS) }),
  group: formatRunGroup,
  about: 'key: market, run, part. Salted hashes of the files that a run was computed from.',
});

export const SHARING_WITHHELD = table({
  kind: 129,
  broughtBy: 10,
  visibility: 'public',
  key: keyOf({ market, run: u32 }),
  value: record('sharing withheld', WITHHELD_FIELDS),
  about: 'key: market, run. What stands in for the sums of the intervals that a run withholds.',
});

export const SHARING_RUNS = table({
  kind: 137,
  broughtBy: 6,
  visibility: 'public',
  key: keyOf({ market, run: u32 }),
  value: record('sharing run', {
    ...RUN_FIELDS,
    /** How many tariff versions were published when the run closed. */
    publishedTariffs: u32,
    closedMs: chainMs,
  }),
  about: 'key: market, run. A closed billing run with its public totals.',
});
export type SharingRun = ValueOf<typeof SHARING_RUNS.value>;

export const SHARING_WORK = single(
  { kind: 138, broughtBy: 6, visibility: 'public' },
  'sharing work',
  record('sharing work', { timeMs: chainMs, work: u32 }),
  'The group operations of the last block that had any, by its time (market-sharing 5).',
);

export const SHARING_TABLES = [
  SHARING_BOOKS,
  SHARING_TARIFFS,
  SHARING_INDEXES,
  SHARING_POINTS,
  SHARING_DAYS,
  SHARING_INVOICES,
  SHARING_SOURCES,
  SHARING_RUNS,
  SHARING_WORK,
  CORRECTED_INDEXES,
  SHARING_WITHHELD,
] as const;

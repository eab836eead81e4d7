// The transactions of the mechanism `sharing` (market-sharing 3). They name no member and no
// metering point. Energy is in 10^-6 kWh, and a day counts from 1970-01-01 in the local calendar.
import { compareBytes } from './bytes.js';
import {
  bin,
  bool,
  i64,
  list,
  oneOf,
  record,
  records,
  str,
  u32,
  u64,
  type ValueOf,
} from './codec/codec.js';
import { hash, market } from './fields.js';
import { MAX_DAY_INTERVALS, MAX_INDEX_PRICES, MAX_RUN_DAYS, SHARING_PART_ITEMS } from './limits.js';
import { sharingTariff } from './sharingTariff.js';

export const DIRECTIONS = ['consumption', 'generation'] as const;
export type Direction = (typeof DIRECTIONS)[number];
export const direction = oneOf(...DIRECTIONS);

/** The order is that of the numbers in commitments. */
export const SHARING_KEYS = ['dynamic', 'static', 'priority', 'as-delivered'] as const;
export type SharingKey = (typeof SHARING_KEYS)[number];

/** An element of ristretto255. */
export const commitment = bin({ length: 32 });
/** A scalar of ristretto255, little-endian. */
const blinding = bin({ length: 32 });

/** The sums over all points of one direction. */
const daySums = record('sums of a day', {
  /** How many points, and so how many commitments. */
  count: u32,
  measured: list(u64, MAX_DAY_INTERVALS),
  shared: list(u64, MAX_DAY_INTERVALS),
  fractionPpm: u64,
  rank: u64,
  factorPpm: u64,
  group: u64,
  blinding,
});
export type DaySums = ValueOf<typeof daySums>;

export const DAY_FIELDS = {
  key: oneOf(...SHARING_KEYS),
  consumption: daySums,
  generation: daySums,
} as const;

export const invoiceEntry = record('invoice', {
  commitment,
  /** Salted hash of the invoice's canonical data. */
  hash,
  isCorrection: bool,
});
export type InvoiceEntry = ValueOf<typeof invoiceEntry>;

export const RUN_FIELDS = {
  firstDay: u32,
  lastDay: u32,
  /** IANA name of the time zone in which the days are counted. */
  zone: str(64),
  /** How many invoices, corrections apart. The next four fields are their sums. */
  invoices: u32,
  boughtMicroKwh: u64,
  soldMicroKwh: u64,
  /** Positive: the members pay. */
  totalCents: i64,
  blinding,
  /** How many corrections. The next two fields are their sums. */
  corrections: u32,
  correctionCents: i64,
  correctionBlinding: blinding,
  /** How many hashes of source files. */
  sources: u32,
  /** The numbers of the tariff versions used, ascending. */
  tariffs: list(u32, MAX_RUN_DAYS),
} as const;

/** Generation that equals consumption has a coverage of so many steps. */
export const COVERAGE_STEPS = 4;
export const MAX_COVERAGE = 2 * COVERAGE_STEPS;

export const WITHHELD_FIELDS = {
  /** The salted hashes of each direction's references. */
  consumption: hash,
  generation: hash,
  /** Of the withheld intervals, for each hour of the local clock; empty where it is not stated. */
  coverage: list(u32, 24),
} as const;

export const indexName = str(32);

export const INDEX_FIELDS = {
  /** How long each price holds. */
  stepMs: u32,
  /** In 10^-5 currency per kWh. */
  prices: list(i64, MAX_INDEX_PRICES),
} as const;

/** Runs and tariff versions are numbered from 1, parts from 0. */
export const SHARING_BODIES = records({
  sharingTariff: { market, number: u32, tariff: sharingTariff },
  sharingIndex: { market, name: indexName, startMs: u64, ...INDEX_FIELDS },
  correctIndex: { market, name: indexName, startMs: u64, ...INDEX_FIELDS },
  sharingPoints: {
    market,
    run: u32,
    day: u32,
    direction,
    part: u32,
    commitments: list(commitment, SHARING_PART_ITEMS),
  },
  sharingDay: { market, run: u32, day: u32, ...DAY_FIELDS },
  sharingInvoices: {
    market,
    run: u32,
    part: u32,
    entries: list(invoiceEntry, SHARING_PART_ITEMS),
  },
  sharingSources: { market, run: u32, part: u32, hashes: list(hash, SHARING_PART_ITEMS) },
  sharingWithheld: { market, run: u32, ...WITHHELD_FIELDS },
  sharingRun: { market, run: u32, ...RUN_FIELDS },
});

export const countParts = (items: number): number => Math.ceil(items / SHARING_PART_ITEMS);

/** The parts that the chain expects: sorted by `readBytes`, and all but the last one full. */
export function splitIntoParts<T>(items: readonly T[], readBytes: (item: T) => Uint8Array): T[][] {
  const sorted = [...items].sort((a, b) => compareBytes(readBytes(a), readBytes(b)));
  return Array.from({ length: countParts(sorted.length) }, (_, part) =>
    sorted.slice(part * SHARING_PART_ITEMS, (part + 1) * SHARING_PART_ITEMS),
  );
}

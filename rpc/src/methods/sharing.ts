// sharing_books, sharing_index, sharing_day and sharing_run: what a centre has published in a
// `sharing` market (market-sharing 6). All of it is public, and proof_get proves each leaf.
import { z } from 'zod';
import { encode } from '../../../core/src/codec/codec.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { DIRECTIONS, SHARING_KEYS } from '../../../core/src/sharing.js';
import { sharingTariff } from '../../../core/src/sharingTariff.js';
import {
  CORRECTED_INDEXES,
  EMPTY_BOOKS,
  formatIndexGroup,
  formatPointGroup,
  formatRunGroup,
  INDEX_TABLES,
  SHARING_BOOKS,
  SHARING_DAYS,
  SHARING_INVOICES,
  SHARING_POINTS,
  SHARING_RUNS,
  SHARING_SOURCES,
  SHARING_WITHHELD,
  SHARING_TARIFFS,
} from '../../../state/src/markets/sharing/tables.js';
import type { World } from '../../../state/src/world.js';
import {
  bytes,
  count,
  cursor,
  flag,
  hash,
  integer,
  list,
  marketId,
  paged,
  signed,
  stated,
  text,
} from './forms.js';
import { method } from './method.js';
import { pageFrom } from './page.js';
import { atTip, knownMarket } from './read.js';
import type { NodeView } from './view.js';

const run = count('number of the billing run, from 1');
const day = count('local day, in days since 1970-01-01');
const part = count('number of the part, from 0');
const publishedMs = integer('time of the block that published it, chain ms');
const sumsOnly = flag(
  "leave out the members' commitments, so that `parts` or `invoices` is empty",
).optional();
const commitment = bytes('an element of ristretto255', 32);
const blinding = bytes('sum of the blindings', 32);

const daySums = z.object({
  count: count('number of metering points'),
  measured: list(integer('sum of one interval, 10^-6 kWh')),
  shared: list(integer('sum of one interval, 10^-6 kWh')),
  fractionPpm: integer('sum of the static fractions'),
  rank: integer('sum of the ranks'),
  factorPpm: integer('sum of the participation factors'),
  group: integer('sum of the numbers of the tariff groups'),
  blinding,
});

const closedRun = z.object({
  firstDay: day,
  lastDay: day,
  zone: text('IANA time zone of the days'),
  invoices: count('number of invoices, corrections apart'),
  boughtMicroKwh: integer('shared energy that members bought, 10^-6 kWh'),
  soldMicroKwh: integer('shared energy that members sold, 10^-6 kWh'),
  totalCents: signed('sum of the invoices; positive: the members pay'),
  blinding,
  corrections: count('number of corrections'),
  correctionCents: signed('sum of the corrections'),
  correctionBlinding: blinding,
  sources: count('number of source files'),
  tariffs: list(count('number of a tariff version used')),
  publishedTariffs: count('tariff versions that were published when the run closed'),
  closedMs: integer('time of the block that closed the run, chain ms'),
});

/** Throws UNKNOWN_MARKET and WRONG_MECHANISM. */
function openBooks(view: NodeView, market: string): World {
  if (!hasTrait(knownMarket(view, market).mechanism, 'publishesBooks'))
    throw new ProtocolError('WRONG_MECHANISM', `${market} is not a sharing market`, { market });
  return view.world();
}

function listAcceptedDays(world: World, market: string, number: number): number[] {
  const books = world.get(SHARING_BOOKS, market) ?? EMPTY_BOOKS;
  const span =
    number === books.runs + 1 ? books.open : world.get(SHARING_RUNS, { market, run: number });
  if (span === undefined) return [];
  return Array.from(
    { length: span.lastDay - span.firstDay + 1 },
    (_, i) => span.firstDay + i,
  ).filter((one) => world.get(SHARING_DAYS, { market, day: one }) !== undefined);
}

const PUBLIC = { scope: 'read', household: true, forHomes: 'same' } as const;

export const sharingMethods = {
  sharing_books: method({
    ...PUBLIC,
    summary: 'Returns the number of closed runs and the tariff versions of a `sharing` market.',
    params: z.strictObject({ market: marketId, cursor: cursor.optional() }),
    result: paged({
      intervalMs: count('length of an interval'),
      runs: count('number of closed runs; the open run has the next number'),
      tariffs: list(
        z.object({
          number: count('number of the version, from 1'),
          fromDay: integer('first local day on which it holds, in days since 1970-01-01'),
          bytes: bytes('canonical bytes of the tariffs'),
          publishedMs,
        }),
      ),
    }),
    run(view, { market, cursor: from }) {
      const world = openBooks(view, market);
      const books = world.get(SHARING_BOOKS, market) ?? EMPTY_BOOKS;
      const numbers = Array.from({ length: books.tariffs }, (_, i) => i + 1);
      const { page, ...next } = pageFrom(numbers, from);
      const tariffs = page.flatMap((number) => {
        const leaf = world.get(SHARING_TARIFFS, { market, number });
        if (leaf === undefined) return [];
        const fromDay = BigInt(leaf.tariff.fromDay);
        const canonical = encode(sharingTariff, leaf.tariff);
        return [{ number, fromDay, bytes: canonical, publishedMs: leaf.publishedMs }];
      });
      const intervalMs = Number(knownMarket(view, market).periodMs);
      return { intervalMs, runs: books.runs, tariffs, ...next, at: atTip(view) };
    },
  }),
  sharing_index: method({
    ...PUBLIC,
    summary: 'Lists the published prices of an index series of a `sharing` market.',
    params: z.strictObject({
      market: marketId,
      name: z.string().max(64).describe('name of the series'),
      fromMs: integer('only parts that end after this time, ms since 1970').optional(),
      untilMs: integer('only parts that begin before this time, ms since 1970').optional(),
      cursor: cursor.optional(),
    }),
    result: paged({
      parts: list(
        z.object({
          startMs: integer('start of the first price, ms since 1970'),
          stepMs: integer('how long each price holds'),
          prices: list(signed('10^-5 currency per kWh')),
          publishedMs,
          isCorrection: flag('present if these prices replaced others at `publishedMs`').optional(),
        }),
      ),
    }),
    run(view, { market, name, fromMs = 0n, untilMs, cursor: from }) {
      const world = openBooks(view, market);
      const all = INDEX_TABLES.flatMap((table) =>
        world.entries(table, formatIndexGroup({ market, name })).map(({ key, value }) => ({
          startMs: key.startMs,
          ...value,
          stepMs: BigInt(value.stepMs),
          ...(table === CORRECTED_INDEXES && { isCorrection: true }),
        })),
      )
        .sort((a, b) => Number(a.startMs - b.startMs))
        .filter((one) => untilMs === undefined || one.startMs < untilMs)
        .filter((one) => one.startMs + one.stepMs * BigInt(one.prices.length) > fromMs);
      const { page: parts, ...next } = pageFrom(all, from);
      return { parts, ...next, at: atTip(view) };
    },
  }),
  sharing_day: method({
    ...PUBLIC,
    summary: "Returns a day's commitments and the community's sums in a `sharing` market.",
    params: z.strictObject({ market: marketId, day, sumsOnly }),
    result: stated({
      accepted: z
        .object({ run, key: z.enum(SHARING_KEYS), consumption: daySums, generation: daySums })
        .describe('null: not accepted yet, so its parts can still be replaced')
        .nullable(),
      parts: list(
        z.object({ run, direction: z.enum(DIRECTIONS), part, commitments: list(commitment) }),
      ),
    }),
    run(view, { sumsOnly: isShort, ...key }) {
      const world = openBooks(view, key.market);
      const leaves = isShort ? [] : world.entries(SHARING_POINTS, formatPointGroup(key));
      const parts = leaves.map((leaf) => ({
        run: leaf.value.run,
        direction: leaf.key.direction,
        part: leaf.key.part,
        commitments: leaf.value.commitments,
      }));
      return { accepted: world.get(SHARING_DAYS, key) ?? null, parts, at: atTip(view) };
    },
  }),
  sharing_run: method({
    ...PUBLIC,
    summary: 'Returns the days, invoices, sources and totals of a run of a `sharing` market.',
    params: z.strictObject({ market: marketId, run, sumsOnly }),
    result: stated({
      closed: closedRun.describe('null: not closed yet, so its parts can be replaced').nullable(),
      days: list(day).describe('the accepted days'),
      withheld: z
        .object({
          consumption: hash("salted hash of the consumers' references"),
          generation: hash("salted hash of the producers' references"),
          coverage: list(count('generation in quarters of consumption, at most 8')).describe(
            'over the withheld intervals of each hour of the local clock; may be empty',
          ),
        })
        .describe('present if the days have 0 in place of sums that would show a member')
        .optional(),
      invoices: list(
        z.object({
          part,
          entries: list(
            z.object({
              commitment,
              hash: hash("salted hash of the invoice's canonical data"),
              isCorrection: flag('whether it corrects an earlier run'),
            }),
          ),
        }),
      ),
      sources: list(z.object({ part, hashes: list(hash('salted hash of a source file')) })),
    }),
    run(view, { sumsOnly: isShort, ...key }) {
      const world = openBooks(view, key.market);
      const group = formatRunGroup(key);
      const invoices = isShort ? [] : world.entries(SHARING_INVOICES, group);
      const withheld = world.get(SHARING_WITHHELD, key);
      return {
        closed: world.get(SHARING_RUNS, key) ?? null,
        ...(withheld && { withheld }),
        days: listAcceptedDays(world, key.market, key.run),
        invoices: invoices.map((leaf) => ({ part: leaf.key.part, entries: leaf.value.entries })),
        sources: world
          .entries(SHARING_SOURCES, group)
          .map((leaf) => ({ part: leaf.key.part, hashes: leaf.value.hashes })),
        at: atTip(view),
      };
    },
  }),
};

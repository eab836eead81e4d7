// community_totals: what all homes together have used and shared up to some moments, from the
// running totals of each (settlement 9). A day or a year is the difference of two. Sums alone, and
// none of so few homes that a neighbour could work out what another one used (decision 0021).
import { z } from 'zod';
import { largest, least, type PeriodIndex } from '../../../core/src/amount.js';
import { keyText } from '../../../core/src/bytes.js';
import { EXCESS_FIELDS, mapExcessFields } from '../../../core/src/excess.js';
import { MAX_COMMUNITY_TOTALS } from '../../../core/src/limits.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import { PERIODS } from '../../../state/src/schema.js';
import { TOTALS } from '../../../state/src/totals/tables.js';
import { count, integer, list, signed, stated } from './forms.js';
import { type HomeTotals, readHomeTotals, type Newest, listForgotten } from './homeTotals.js';
import { method } from './method.js';
import { atTip, keptFor } from './read.js';
import { LEAST_HOMES, releaseSums, type Timeline } from './releasedTotals.js';
import { sinceOf } from './totals.js';
import type { NodeView } from './view.js';
import { FORGOTTEN_TOTALS } from '../../../state/src/forget/tables.js';
import { readFigures } from '../../../state/src/totals/figures.js';

const FEW = `null: fewer than ${LEAST_HOMES} homes contribute`;

const sums = z.object({
  importWh: integer('metered import'),
  exportWh: integer('metered export').nullable().describe(FEW),
  soldWh: integer('sold to neighbours and over ties'),
  boughtWh: integer('bought from neighbours and over ties'),
  saved: signed('total saving compared with using only the grid'),
  ...mapExcessFields((name) => signed(`${EXCESS_FIELDS[name]}; absent: 0`).optional()),
});
type Sums = z.output<typeof sums>;

export const communityMethods = {
  community_totals: method({
    scope: 'read',
    household: true,
    summary:
      "Returns the community's running totals at each given time, over all periods that began " +
      'before it. What fewer than three homes add to a sum in a period appears with the next ' +
      'period in which three add to it.',
    params: z.strictObject({
      at: z
        .array(integer('chain ms'))
        .min(1)
        .max(MAX_COMMUNITY_TOTALS)
        .describe('the times to query'),
    }),
    result: stated({
      homes: count('number of homes that have totals, including forgotten ones'),
      since: integer('chain ms; there are no sums for earlier times')
        .nullable()
        .describe(
          'set if running totals began with a rules upgrade; null: they exist since genesis',
        ),
      sums: list(sums.nullable()).describe(`one entry for each time; ${FEW}`),
    }),
    async run(view, { at: moments }) {
      const at = atTip(view);
      const since = sinceOf(view);
      const known = keptOf(view).surveys;
      const survey = await share({ known, limit: 1 }, view.tip().height, () => surveyHomes(view));
      const found: (Sums | null)[] = [];
      // What nobody counted is not 0.
      for (const ms of moments)
        found.push(since !== null && ms < since ? null : await findSums(view, survey, ms));
      return { homes: survey.homes, since, sums: found, at };
    },
    forHomes: 'same',
  }),
};

/** What the state says of all homes at one height. */
interface Survey extends Omit<Timeline, 'read'> {
  readonly homes: number;
  readonly keys: readonly Newest[];
  /** Every period that began before this time is settled for all its homes. */
  readonly settledMs: bigint;
}

/** Every home asks for the same hours, so the node adds them up once for all. */
interface Kept {
  /** By height. */
  readonly surveys: Map<bigint, Promise<Survey>>;
  /** By how many there are, and where the node's events begin. */
  readonly forgotten: Map<bigint, Promise<readonly Newest[]>>;
  /** By the time in ms. A settled moment never changes. */
  readonly sums: Map<bigint, Promise<Sums | null>>;
  readonly totals: Map<bigint, Promise<HomeTotals>>;
}

const MAX_KEPT_SUMS = 1000;
/** The figures of single homes that are kept, over all moments. */
const MAX_KEPT_FIGURES = 100_000;

const keptOf = keptFor(
  (): Kept => ({ surveys: new Map(), forgotten: new Map(), sums: new Map(), totals: new Map() }),
);

const computeGcd = (a: bigint, b: bigint): bigint => (b === 0n ? a : computeGcd(b, a % b));

async function surveyHomes(view: NodeView): Promise<Survey> {
  const kept = keptOf(view);
  const countForgotten = (): number => view.world().entries(FORGOTTEN_TOTALS).length;
  const stamp = ((view.findFirstEvents?.() ?? 1n) << 32n) + BigInt(countForgotten());
  const forgotten = await share({ known: kept.forgotten, limit: 1 }, stamp, () => {
    // They may list a forgotten home under another name.
    kept.totals.clear();
    return listForgotten(view);
  });
  if (forgotten.length !== countForgotten()) return surveyHomes(view);
  const world = view.world();
  const keys = [...forgotten];
  for (const { key, value } of world.entries(TOTALS))
    keys.push({ period: value.period, figures: readFigures(value), ...key });
  const [accounts, makers] = [new Set<string>(), new Set<string>()];
  const newest = new Map<string, PeriodIndex>();
  for (const { account, market, period, figures } of keys) {
    accounts.add(keyText(account));
    if (makers.size < LEAST_HOMES && figures.exportWh > 0n) makers.add(keyText(account));
    newest.set(market, largest(newest.get(market) ?? period, period));
  }
  const markets = view.chain.markets.filter(({ id }) => newest.has(id));
  const ends = markets.map(({ id: market, periodMs }) => {
    const period = newest.get(market) as PeriodIndex;
    // A period is settled in parts, and the last part can be a single home.
    return (world.get(PERIODS, { market, period }) ? period : period + 1n) * periodMs;
  });
  const lastMs = ends.reduce(largest, 0n);
  return {
    homes: accounts.size,
    keys,
    // A market that has settled nothing for a day has no homes left.
    settledMs: ends.filter((ms) => ms + CHAIN_DAY_MS >= lastMs).reduce(least, lastMs),
    tickMs: markets.map(({ periodMs }) => periodMs).reduce(computeGcd, 0n) || 1n,
    canHideTraders: makers.size === LEAST_HOMES && accounts.size >= 2 * LEAST_HOMES,
  };
}

/**
 * Requests for one key wait for each other, and the key that was unused longest makes room. The
 * work is charged to the first of them; if that client reaches its limit, the next takes it over.
 */
function share<Value>(
  cache: { readonly known: Map<bigint, Promise<Value>>; readonly limit: number },
  key: bigint,
  compute: () => Promise<Value>,
): Promise<Value> {
  const { known, limit } = cache;
  const begun = known.get(key);
  const value = begun ?? compute();
  known.delete(key);
  for (const oldest of known.keys()) {
    if (known.size < limit) break;
    known.delete(oldest);
  }
  known.set(key, value);
  value.catch(() => known.get(key) === value && known.delete(key));
  if (begun === undefined) return value;
  return begun.catch((error: { readonly code?: string }) =>
    error.code === 'RPC_LIMIT' ? share(cache, key, compute) : Promise.reject(error),
  );
}

function findSums(view: NodeView, survey: Survey, ms: bigint): Promise<Sums | null> {
  const { keys, settledMs, tickMs, canHideTraders } = survey;
  const kept = keptOf(view);
  const limit = Math.max(2, Math.floor(MAX_KEPT_FIGURES / Math.max(1, keys.length)));
  const tick = (least(ms, settledMs) + tickMs - 1n) / tickMs;
  const read: Timeline['read'] = (at, later) =>
    share({ known: kept.totals, limit }, at * tickMs, () => {
      const some = later ? keys.filter(({ account }) => later.has(keyText(account))) : keys;
      return readHomeTotals(view, at * tickMs, some);
    }).catch((error: unknown) => {
      // Sums that lack old blocks are not kept: the check of the history may bring them.
      kept.sums.delete(tick * tickMs);
      throw error;
    });
  return share({ known: kept.sums, limit: MAX_KEPT_SUMS }, tick * tickMs, () =>
    releaseSums({ tickMs, canHideTraders, read }, tick),
  );
}

// community_totals: what all homes together have used and shared up to some moments, from the
// running totals of each (settlement 9). A day or a year is the difference of two. Sums alone, and
// none of so few homes that a neighbour could work out what another one used (decision 0021).
import { z } from 'zod';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { keyText } from '../../../core/src/bytes.js';
import { readLine } from '../../../core/src/line.js';
import { MAX_COMMUNITY_TOTALS } from '../../../core/src/limits.js';
import { between, gridOnlyOf, netOf, type Totals } from '../../../core/src/totals.js';
import { firstPeriodFrom } from '../../../state/src/boundary/timing.js';
import { marketOf } from '../../../state/src/chain.js';
import { TOTALS } from '../../../state/src/totals/tables.js';
import { receiptsAt } from './eventProof.js';
import { count, integer, list, signed, stated } from './forms.js';
import { method } from './method.js';
import { sinceOf } from './totals.js';
import { atTip, keptFor, readArchived } from './read.js';
import type { NodeView, TotalLineAt } from './view.js';

/** Of fewer homes each could work out the other. */
const LEAST_HOMES = 3;
const FEW = `null: fewer than ${LEAST_HOMES} homes contribute`;

const sums = z.object({
  importWh: integer('metered import'),
  exportWh: integer('metered export').nullable().describe(FEW),
  soldWh: integer('sold to neighbours and over ties'),
  boughtWh: integer('bought from neighbours and over ties'),
  saved: signed('total saving compared with using only the grid'),
});
type Sums = z.output<typeof sums>;

export const communityMethods = {
  community_totals: method({
    scope: 'read',
    household: true,
    summary:
      "Returns the community's running totals at each given time, over all periods that began " +
      'before it.',
    params: z.strictObject({
      at: z
        .array(integer('chain ms'))
        .min(1)
        .max(MAX_COMMUNITY_TOTALS)
        .describe('the times to query'),
    }),
    result: stated({
      homes: count('number of homes that have totals'),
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
      const accounts = view.world().entries(TOTALS);
      const homes = new Set(accounts.map(({ key }) => keyText(key.account))).size;
      const found: (Sums | null)[] = [];
      // What nobody counted is not 0.
      for (const ms of moments)
        found.push(since !== null && ms < since ? null : await sumsAt(view, ms));
      return { homes, since, sums: found, at };
    },
    forHomes: 'same',
  }),
};

/** What is over does not change: sums of closed lines are kept. */
const keptSums = keptFor(() => new Map<bigint, Sums | null>());
const MAX_KEPT = 1000;

async function sumsAt(view: NodeView, ms: bigint): Promise<Sums | null> {
  const kept = keptSums(view);
  const known = kept.get(ms);
  if (known !== undefined) return known;
  const places = await placesAt(view, ms);
  const sum = sumOf(await readArchived(view, () => totalsAt(view, places)));
  if (places.length > 0 && places.every(({ isClosed }) => isClosed)) {
    if (kept.size >= MAX_KEPT) kept.clear();
    kept.set(ms, sum);
  }
  return sum;
}

interface OfHome {
  /** A home that moved has totals in two markets. */
  readonly account: string;
  readonly totals: Totals;
}

/** Homes are settled together: each block is read once. */
function totalsAt(view: NodeView, places: readonly TotalLineAt[]): readonly OfHome[] {
  const heights = new Map<bigint, TotalLineAt[]>();
  for (const place of places) {
    const ofBlock = heights.get(place.height) ?? [];
    ofBlock.push(place);
    heights.set(place.height, ofBlock);
  }
  return [...heights].flatMap(([height, ofBlock]) => {
    const receipts = receiptsAt(view, height);
    return ofBlock.map(({ receipt, line }) => {
      const bytes = present(receipts[receipt]?.lines[line], 'the index names a line');
      const { account, fields } = present(readLine(bytes), 'a stored line is known');
      return { account: keyText(account), totals: fields as unknown as Totals };
    });
  });
}

/** Where nobody had a part yet, there is nothing to hide: all of it is 0. */
function sumOf(all: readonly OfHome[]): Sums | null {
  const [homes, makers] = [new Set<string>(), new Set<string>()];
  const sum = { importWh: 0n, exportWh: 0n, soldWh: 0n, boughtWh: 0n, saved: 0n };
  for (const { account, totals } of all) {
    const own = between(totals);
    homes.add(account);
    if (own.exportWh > 0n) makers.add(account);
    for (const name of ['importWh', 'exportWh', 'soldWh', 'boughtWh'] as const)
      sum[name] += own[name];
    sum.saved += netOf(own) - gridOnlyOf(own);
  }
  const isFew = ({ size }: ReadonlySet<string>): boolean => size > 0 && size < LEAST_HOMES;
  if (isFew(homes)) return null;
  return { ...sum, exportWh: isFew(makers) ? null : sum.exportWh };
}

/** The newest line of each home up to a moment. */
async function placesAt(view: NodeView, ms: bigint): Promise<readonly TotalLineAt[]> {
  const found: TotalLineAt[] = [];
  for (const { key } of view.world().entries(TOTALS)) {
    const market = present(marketOf(view.chain, key.market), 'totals are of a market');
    const period = (firstPeriodFrom(market, ms) - 1n) as PeriodIndex;
    const place = period < 0n ? undefined : await view.totalLine({ ...key, period });
    if (place !== undefined) found.push(place);
  }
  return found;
}

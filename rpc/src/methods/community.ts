// community_totals: what all homes together have used and shared up to some moments, from the
// running totals of each (settlement 9). A day or a year is the difference of two. Sums alone, and
// none of so few homes that a neighbour could work out what another one used (decision 0021).
import { z } from 'zod';
import {
  addExcess,
  EXCESS_FIELDS,
  type Excess,
  type ExcessField,
  hasExcess,
  mapExcessFields,
  NO_EXCESS,
} from '../../../core/src/excess.js';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { keyText } from '../../../core/src/bytes.js';
import { type NamedLine, readLine } from '../../../core/src/line.js';
import { MAX_COMMUNITY_TOTALS } from '../../../core/src/limits.js';
import { isLineOf } from '../../../core/src/receipt.js';
import {
  type Amounts,
  amountsBy,
  between,
  gridOnlyOf,
  netOf,
  type Totals,
} from '../../../core/src/totals.js';
import { firstPeriodFrom } from '../../../state/src/boundary/timing.js';
import { marketOf } from '../../../state/src/chain.js';
import { TOTALS, type TotalsKey } from '../../../state/src/totals/tables.js';
import { receiptsAt } from './eventProof.js';
import { count, integer, list, signed, stated } from './forms.js';
import { method } from './method.js';
import { ANY_ACCOUNT, sinceOf } from './totals.js';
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
  ...mapExcessFields((name) => signed(`${EXCESS_FIELDS[name]}; absent: 0`).optional()),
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
      const { homes } = refreshKept(view);
      const found: (Sums | null)[] = [];
      // What nobody counted is not 0.
      for (const ms of moments)
        found.push(since !== null && ms < since ? null : await findSums(view, ms));
      return { homes, since, sums: found, at };
    },
    forHomes: 'same',
  }),
};

/** Every home asks for the same hours, so the node adds them up once for all. */
interface Kept {
  height: bigint | undefined;
  /** The number of all total lines. While it stays the same, so do all sums. */
  lines: bigint;
  homes: number;
  /** By their text, in the order in which they were first seen. */
  readonly keys: Map<string, TotalsKey>;
  /** Requests for one moment wait for each other. */
  readonly moments: Map<bigint, Promise<Moment | undefined>>;
}

interface Moment {
  readonly lines: bigint;
  readonly sums: Sums | null;
  /** Of the homes that have a line of a later period: their part never changes. */
  readonly closed: Part;
  /** The others among the first `seen` keys, such as homes that have left. */
  readonly open: readonly TotalsKey[];
  readonly seen: number;
}

interface Part {
  readonly sum: { readonly [F in Exclude<keyof Sums, ExcessField>]: bigint };
  readonly excess: Excess;
  /** At most LEAST_HOMES of the accounts, and of those that have fed in. */
  readonly homes: readonly string[];
  readonly makers: readonly string[];
}

interface OfHome {
  /** A home that moved has totals in two markets. */
  readonly account: string;
  readonly own: Amounts;
  readonly excess: Excess;
}

const NOBODY: Part = {
  sum: { importWh: 0n, exportWh: 0n, soldWh: 0n, boughtWh: 0n, saved: 0n },
  excess: NO_EXCESS,
  ...{ homes: [], makers: [] },
};
const MAX_KEPT = 1000;
/** So many homes are read from the state before other work gets its turn. */
const SLICE_HOMES = 1000;

const keptOf = keptFor((): Kept => {
  return { height: undefined, lines: 0n, homes: 0, keys: new Map(), moments: new Map() };
});

function refreshKept(view: NodeView): Kept {
  const [kept, { height }] = [keptOf(view), view.tip()];
  if (kept.height === height) return kept;
  const entries = view.world().entries(TOTALS);
  kept.height = height;
  kept.lines = entries.reduce((sum, { value }) => sum + value.number, 0n);
  if (entries.length === kept.keys.size) return kept;
  for (const { key } of entries) kept.keys.set(TOTALS.keyText(key), key);
  kept.homes = new Set(entries.map(({ key }) => keyText(key.account))).size;
  return kept;
}

async function findSums(view: NodeView, ms: bigint): Promise<Sums | null> {
  const { moments } = keptOf(view);
  const before = moments.get(ms) ?? Promise.resolve(undefined);
  const next = before.then((old) => updateMoment(view, ms, old));
  // The moment that nobody has asked for longest makes room.
  moments.delete(ms);
  const [oldest] = moments.keys();
  if (oldest !== undefined && moments.size >= MAX_KEPT) moments.delete(oldest);
  const settled = next.catch(() => before);
  moments.set(ms, settled);
  return (await next).sums;
}

/** A home's newest line is in the state; an older one is looked up, and only once. */
async function updateMoment(view: NodeView, ms: bigint, old: Moment | undefined): Promise<Moment> {
  const { lines, keys } = refreshKept(view);
  if (old?.lines === lines) return old;
  const all = [...keys.values()];
  const places: TotalLineAt[] = [];
  const [open, newest]: [TotalsKey[], OfHome[]] = [[], []];
  for (const [i, key] of [...(old?.open ?? []), ...all.slice(old?.seen)].entries()) {
    if ((i + 1) % SLICE_HOMES === 0) await new Promise((done) => setTimeout(done));
    const market = present(marketOf(view.chain, key.market), 'totals are of a market');
    const period = (firstPeriodFrom(market, ms) - 1n) as PeriodIndex;
    const record = present(view.world().get(TOTALS, key), 'totals are never deleted');
    if (record.period <= period) {
      const own = amountsBy((name) => record.added[name] - record.back[name]);
      open.push(key);
      newest.push({
        account: keyText(key.account),
        own,
        excess: record.shared?.excess ?? NO_EXCESS,
      });
    } else if (period >= 0n) {
      const place = await view.totalLine({ ...key, period });
      if (place !== undefined) places.push(place);
    }
  }
  const closed = addHomes(
    old?.closed ?? NOBODY,
    await readArchived(view, () => totalsAt(view, places)),
  );
  const sums = hideFew(addHomes(closed, newest));
  // A moment of the future needs no list of all homes.
  const rest = open.length === all.length ? { open: [], seen: 0 } : { open, seen: all.length };
  return { lines, sums, closed, ...rest };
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
    const excesses = new Map<number, ReadonlyMap<string, Excess>>();
    return ofBlock.map(({ receipt, line }) => {
      const lines = receipts[receipt]?.lines ?? [];
      const bytes = present(lines[line], 'the index names a line');
      const total = present(readLine(bytes), 'a stored line is known');
      const byTotal = excesses.get(receipt) ?? readExcesses(lines);
      excesses.set(receipt, byTotal);
      return {
        account: keyText(total.account),
        own: between(total.fields as unknown as Totals),
        excess: byTotal.get(printTotalKey(total)) ?? NO_EXCESS,
      };
    });
  });
}

const printTotalKey = ({ account, fields }: NamedLine): string =>
  `${fields.market}/${fields.number}/${keyText(account)}`;

/** From the `sharedTotal` events of a receipt, which sort after all its `total` events. */
function readExcesses(lines: readonly Uint8Array[]): ReadonlyMap<string, Excess> {
  const found = new Map<string, Excess>();
  for (let index = lines.length - 1; index >= 0; index--) {
    const bytes = lines[index] as Uint8Array;
    if (isLineOf(bytes, 'total', ANY_ACCOUNT)) break;
    if (!isLineOf(bytes, 'sharedTotal', ANY_ACCOUNT)) continue;
    const line = present(readLine(bytes), 'a stored line is known');
    found.set(
      printTotalKey(line),
      mapExcessFields((name) => line.fields[name] as bigint),
    );
  }
  return found;
}

function addHomes(part: Part, more: readonly OfHome[]): Part {
  const [sum, homes, makers] = [{ ...part.sum }, new Set(part.homes), new Set(part.makers)];
  for (const { account, own } of more) {
    if (homes.size < LEAST_HOMES) homes.add(account);
    if (makers.size < LEAST_HOMES && own.exportWh > 0n) makers.add(account);
    for (const name of ['importWh', 'exportWh', 'soldWh', 'boughtWh'] as const)
      sum[name] += own[name];
    sum.saved += netOf(own) - gridOnlyOf(own);
  }
  const excess = more.map((home) => home.excess).reduce(addExcess, part.excess);
  return { sum, excess, homes: [...homes], makers: [...makers] };
}

/** Where nobody had a part yet, there is nothing to hide: all of it is 0. */
function hideFew({ sum, excess, homes, makers }: Part): Sums | null {
  const isFew = ({ length }: readonly string[]): boolean => length > 0 && length < LEAST_HOMES;
  if (isFew(homes)) return null;
  return {
    ...sum,
    exportWh: isFew(makers) ? null : sum.exportWh,
    ...(hasExcess(excess) && excess),
  };
}

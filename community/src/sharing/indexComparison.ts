// Compares the prices of a file with the published ones, and says what publishing them would do
// (docs/operators/tariffs.md).
import { findDayStart, findLocalDay, readClock } from '../../../bills/src/calendar.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { divHalfAway, largest, least } from '../../../core/src/amount.js';
import { supports } from '../../../core/src/rules.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { PriceSeries } from '../../../formats/src/prices/priceSeries.js';
import type { Slot } from '../../../formats/src/prices/reading.js';
import type { IndexPart } from '../../../market/src/sharing/invoice.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { findCorrectableMs } from '../../../state/src/markets/sharing/prices.js';
import { SHARING_RUNS } from '../../../state/src/markets/sharing/tables.js';
import { type Books, fetchIndex, type PublishedPart, readLeaf } from './books.js';
import { readChainBooks } from './chainRuns.js';
import { listRuns } from './frozen.js';
import { formatPrice, questionIndexLevel } from './priceDoubts.js';

export const listSlots = (parts: readonly IndexPart[]): Slot[] =>
  parts.flatMap(({ startMs, intervalMs, prices }) =>
    prices.map((price, i) => ({
      startMs: startMs + i * intervalMs,
      endMs: startMs + (i + 1) * intervalMs,
      price,
    })),
  );

/** The file's prices by what the chain has for their time. Each list is sorted. */
export interface IndexComparison {
  readonly name: string;
  readonly given: readonly Slot[];
  readonly published: readonly Slot[];
  /** The chain has no price, or the same one for only a part of the time. */
  readonly fresh: readonly Slot[];
  /** The parts of those for which it has none. */
  readonly unpriced: readonly Slot[];
  /** The chain has another price. */
  readonly correctable: readonly Slot[];
  /** Likewise, but the price may have been billed, or the chain's rules allow no correction. */
  readonly final: readonly Slot[];
  /** Why those are final, and what to do instead. */
  readonly advice: Explanation | undefined;
}

const appendNote = (text: Explanation, note: Explanation): Explanation =>
  explain('errors.prices.withNote', { text, note });

/** The first `count` of the different prices are final (market-sharing 3.3a). */
async function countFinal(
  books: Books,
  published: readonly PublishedPart[],
  different: readonly Slot[],
): Promise<{ count: number; reasons: Explanation[] }> {
  const { version } = await books.client.call('chain_parameters', {});
  if (!supports(Number(version), 'correctIndex')) {
    const count = different.length;
    return { count, reasons: [explain('errors.prices.differsUnderOldRules', { count })] };
  }
  const { zone } = books.settings;
  const { runs, open } = await readChainBooks(books);
  const last = open ?? (await readLeaf(books, SHARING_RUNS, { market: books.market, run: runs }));
  // The register knows a run before the chain does, and lacks one after a restore.
  const lastDay = Math.max(last?.lastDay ?? -1, listRuns(books.register).at(-1)?.lastDay ?? -1);
  const openMs = findDayStart(zone, lastDay + 1);
  const firstMs = published.reduce((ms, { startMs, intervalMs, prices, publishedMs }) => {
    const boundMs = findCorrectableMs(last, publishedMs);
    const endMs = Math.min(boundMs, startMs + intervalMs * prices.length);
    return startMs < boundMs ? Math.max(ms, endMs) : ms;
  }, openMs);
  const countBefore = (ms: number): number => different.filter((one) => one.startMs < ms).length;
  const [closed, count] = [countBefore(openMs), countBefore(firstMs)];
  const reasons: Explanation[] = [];
  if (closed > 0)
    reasons.push(
      explain('errors.prices.differsOnClosedDays', { count: closed, day: formatDay(lastDay) }),
    );
  if (count > closed) {
    const time = new Date(readClock(zone, firstMs)).toISOString().slice(0, 16).replace('T', ' ');
    const day = formatDay(lastDay + 1);
    reasons.push(
      explain('errors.prices.differsInFirstHours', { count: count - closed, time, day }),
    );
  }
  return { count, reasons };
}

/** What the sorted `covering` slots leave of `slot`. */
const listGaps = ({ startMs, endMs, price }: Slot, covering: readonly Slot[]): Slot[] =>
  [startMs, ...covering.map((one) => one.endMs)]
    .map((fromMs, i) => ({ startMs: fromMs, endMs: covering[i]?.startMs ?? endMs, price }))
    .filter((gap) => gap.startMs < gap.endMs);

/** `parts` is one series, sorted by time. */
export async function compareIndex(
  books: Books,
  parts: readonly IndexPart[],
): Promise<IndexComparison> {
  const name = parts[0]?.name;
  if (name === undefined)
    throw new ExplainedError('FILE_FORMAT', explain('errors.prices.seriesEmpty'));
  if (!/^[\x21-\x7e]{1,32}$/.test(name))
    throw new ExplainedError('USAGE', explain('errors.prices.badIndexName'));
  const leaves = await fetchIndex(books, name);
  const [given, published] = [listSlots(parts), listSlots(leaves)];
  const [fresh, unpriced, different]: [Slot[], Slot[], Slot[]] = [[], [], []];
  let first = 0;
  for (const slot of given) {
    while ((published[first]?.endMs ?? Infinity) <= slot.startMs) first++;
    let last = first;
    while ((published[last]?.startMs ?? Infinity) < slot.endMs) last++;
    const overlapping = published.slice(first, last);
    if (overlapping.some(({ price }) => price !== slot.price)) different.push(slot);
    else {
      const gaps = listGaps(slot, overlapping);
      if (gaps.length > 0) fresh.push(slot);
      for (const gap of gaps) unpriced.push(gap);
    }
  }
  const { count, reasons } = await countFinal(books, leaves, different);
  const [final, correctable] = [different.slice(0, count), different.slice(count)];
  const advice = count > 0 ? reasons.reduce(appendNote) : undefined;
  return { name, given, published, fresh, unpriced, correctable, final, advice };
}

/** Throws CONFLICT where a published price differs, unless correcting changes something. */
export function checkConflicts(comparison: IndexComparison, correct: boolean): void {
  const { name, fresh, correctable, final, advice } = comparison;
  const first = final[0] ?? correctable[0];
  if (first === undefined || (correct && fresh.length + correctable.length > 0)) return;
  const remedies = [
    ...(advice === undefined ? [] : [advice]),
    ...(correctable.length > 0 ? [explain('errors.prices.canCorrect')] : []),
  ];
  const time = new Date(first.startMs).toISOString();
  const differs = explain('errors.prices.indexDiffers', { name, time });
  throw new ExplainedError('CONFLICT', remedies.reduce(appendNote, differs));
}

/** Prices are in 10^-5 currency per kWh. */
export interface PriceSummary {
  readonly count: number;
  readonly fromMs: number;
  readonly untilMs: number;
  readonly lowest: bigint;
  /** Over time, without the gaps. */
  readonly mean: bigint;
  readonly highest: bigint;
}

export function summarisePrices(slots: readonly Slot[]): PriceSummary | undefined {
  const [first, last] = [slots[0], slots.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  let [lowest, highest, weighted, totalMs] = [first.price, first.price, 0n, 0n];
  for (const { startMs, endMs, price } of slots) {
    [lowest, highest] = [least(lowest, price), largest(highest, price)];
    weighted += price * BigInt(endMs - startMs);
    totalMs += BigInt(endMs - startMs);
  }
  const mean = divHalfAway(weighted, totalMs);
  return { count: slots.length, fromMs: first.startMs, untilMs: last.endMs, lowest, mean, highest };
}

const MAX_CURVE_STEPS = 400;

/** Where there are too many prices to draw, each step is the mean of those that begin in it. */
function createCurve(slots: readonly Slot[], { fromMs, untilMs }: PriceSummary): readonly Slot[] {
  if (slots.length <= MAX_CURVE_STEPS) return slots;
  const stepMs = (untilMs - fromMs) / MAX_CURVE_STEPS;
  const groups: Slot[][] = [];
  for (const slot of slots) {
    const step = Math.max(0, Math.floor((slot.startMs - fromMs) / stepMs));
    groups[step] ??= [];
    groups[step].push(slot);
  }
  return groups
    .flatMap((group) => summarisePrices(group) ?? [])
    .map((one) => ({ startMs: one.fromMs, endMs: one.untilMs, price: one.mean }));
}

/** A file that overlaps no published price is compared with the last ones, of this long a time. */
const COMPARED_MS = 31 * DAY_MS;
/** Means that are this many times apart suggest another unit. */
const FAR_FACTOR = 30n;

function questionJump(now: PriceSummary, before: PriceSummary, currency: string): Explanation[] {
  const [low, high] = [least(now.mean, before.mean), largest(now.mean, before.mean)];
  if (low <= 0n || high < FAR_FACTOR * low) return [];
  const [price, previous] = [formatPrice(now.mean, currency), formatPrice(before.mean, currency)];
  const what = explain('errors.priceDoubts.indexMean');
  return [explain('errors.priceDoubts.far', { what, price, previous })];
}

export function previewIndex(books: Books, series: PriceSeries, comparison: IndexComparison) {
  const { currency, zone } = books.settings;
  const { given, published, fresh, correctable, final, advice } = comparison;
  const file = summarisePrices(given) as PriceSummary;
  const overlapping = published.filter(
    ({ startMs, endMs }) => startMs < file.untilMs && endMs > file.fromMs,
  );
  const recentMs = (published.at(-1)?.endMs ?? 0) - COMPARED_MS;
  const compared = summarisePrices(
    overlapping.length > 0 ? overlapping : published.filter(({ endMs }) => endMs > recentMs),
  );
  const implausible = questionIndexLevel(file, currency);
  const isComparable = implausible.length + correctable.length + final.length === 0;
  const jumps = compared && isComparable ? questionJump(file, compared, currency) : [];
  return {
    file,
    from: formatDay(findLocalDay(zone, file.fromMs)),
    to: formatDay(findLocalDay(zone, file.untilMs - 1)),
    /** The published prices of the same time, or else the last ones. */
    compared,
    fresh: fresh.length,
    known: given.length - fresh.length - correctable.length - final.length,
    correctable: correctable.length,
    final: final.length,
    notes: [...series.notes, ...(advice === undefined ? [] : [advice])],
    doubts: [...implausible, ...series.found.assumptions, ...jumps],
    curves: { file: createCurve(given, file), published: createCurve(overlapping, file) },
  };
}

export type IndexPreview = ReturnType<typeof previewIndex>;

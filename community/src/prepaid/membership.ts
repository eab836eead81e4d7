// The days on which each home of a prepaid market took part, with their energy and its meter's
// readings (docs/operators/invoices.md).
import {
  addExcess,
  type Excess,
  NO_EXCESS,
  subtractExcess,
  type TradedEnergy,
} from '../../../core/src/excess.js';
import { largest } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_TOTALS } from '../../../core/src/limits.js';
import { createLocalDay, formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import type { Caller } from '../../../bills/src/statement/build.js';
import { added } from '../../../bills/src/statement/compose.js';
import type { Sum } from '../../../bills/src/statement/figures.js';
import { createChartDay } from '../../../bills/src/document/chart.js';
import type { ChartDay } from '../../../bills/src/document/model.js';
import type { RegisterSpan } from '../invoices/words.js';
import { type Books, type Member as Home, sumBetween } from './collect.js';

export interface Membership {
  /** The first and last day with a settled period; the whole span if it has only corrections. */
  readonly from: string;
  readonly to: string;
  /** Since 1970-01-01. The day of a move belongs to the home that moves in. */
  readonly feeDays: readonly number[];
  readonly days: readonly ChartDay[];
  /** Empty once the chain has deleted the readings. */
  readonly registers: readonly RegisterSpan[];
}

const QUARTER_HOUR_MS = 900_000;

const listDays = (first: number, last: number): number[] =>
  Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i);

/** Chain ms. */
export function findDayStart({ community, span }: Pick<Books, 'community' | 'span'>, day: number) {
  const { startMs } = createLocalDay(span.zone, day, QUARTER_HOUR_MS);
  return largest(BigInt(startMs) - BigInt(community.aheadMs), 0n);
}

/** `edges` are the starts of the days, and the end of the last. */
async function readDaySums(node: Caller, home: Home, edges: readonly string[]) {
  const byMarket: { sum: Sum; excess: Excess }[][] = [];
  const lastPeriods = new Map<string, bigint>();
  for (const { market } of home.markets) {
    const lines: Parameters<typeof sumBetween>[0][] = [];
    for (let from = 0; from < edges.length; from += MAX_TOTALS) {
      const asked = { account: home.account, market, at: edges.slice(from, from + MAX_TOTALS) };
      lines.push(...(await node.call('account_totals', asked)).lines);
    }
    byMarket.push(
      lines.slice(1).map((line, i) => ({
        sum: sumBetween(lines[i], line),
        excess: subtractExcess(line?.shared, lines[i]?.shared),
      })),
    );
    lastPeriods.set(market, BigInt(lines.at(-1)?.period ?? 0));
  }
  const sums = edges.slice(1).map((_, i) => {
    const day = byMarket.flatMap((days) => days[i] ?? []);
    const excess = day.map((one) => one.excess).reduce(addExcess, NO_EXCESS);
    return { ...added(day.map(({ sum }) => sum)), ...excess };
  });
  return { sums, lastPeriods };
}

/** Undefined where the chain has no reading at that moment, or only an interpolated one. */
async function findReading(node: Caller, meter: string, ms: bigint) {
  const asked = { meter, from: String(ms), to: String(ms + 1n) };
  try {
    return (await node.call('meter_readings', asked)).readings.find(({ spread }) => !spread);
  } catch (error) {
    if (error instanceof ProtocolError && error.code === 'NOT_FOUND') return undefined;
    throw error;
  }
}

interface Settled {
  readonly startMs: bigint;
  readonly endMs: bigint;
}

/** As displayed, whereas the chain continues its registers across exchanges and rollovers. */
async function readRegisters(node: Caller, home: Home, settled: Settled): Promise<RegisterSpan[]> {
  const { meter } = await node.call('account_get', { account: home.account });
  const end = meter && (await findReading(node, meter.id, settled.endMs));
  if (!meter || !end || BigInt(meter.replacedMs ?? 0) > settled.startMs) return [];
  const start = await findReading(node, meter.id, settled.startMs);
  return (['import', 'export'] as const).flatMap((direction) => {
    const carried = meter[direction === 'import' ? 'carriedImportWh' : 'carriedExportWh'];
    const read = (reading: typeof end): bigint =>
      BigInt(reading[`${direction}Wh`]) - BigInt(carried ?? 0);
    const endWh = read(end);
    // The chain keeps readings for about 30 days, so that of a month's start is usually gone.
    const counted = home.quality.substituted === 0 ? endWh - home.sum[`${direction}Wh`] : undefined;
    const startWh = start === undefined ? counted : read(start);
    return endWh <= 0n || (startWh ?? 0n) < 0n ? [] : [{ direction, startWh, endWh }];
  });
}

export interface HomeMembership extends Membership {
  readonly home: Home;
  /** What was settled on each day of the span. */
  readonly daySums: readonly Pick<Sum, 'periods' | 'importWh' | 'exportWh'>[];
}

/** In the order of the books' members. */
export async function readMemberships(
  node: Caller,
  books: Books,
  onProgress?: (done: number, total: number) => void,
): Promise<HomeMembership[]> {
  const { span, members } = books;
  const [firstDay, lastDay] = [parseDay(span.from), parseDay(span.to)];
  const edges = listDays(firstDay, lastDay + 1).map((day) => String(findDayStart(books, day)));
  const { markets } = await node.call('chain_parameters', {});
  const all: HomeMembership[] = [];
  const starts: bigint[] = [];
  for (const home of members) {
    onProgress?.(all.length, members.length);
    const { sums, lastPeriods } = await readDaySums(node, home, edges);
    const settled = sums.flatMap(({ periods }, i) => (periods > 0n ? [firstDay + i] : []));
    const [first = firstDay, last = lastDay] = [settled[0], settled.at(-1)];
    const feeDays = settled.length > 0 ? listDays(first, last) : [];
    let [endMs, lengthMs] = [0n, 0n];
    for (const { market, sum } of home.markets) {
      const periodMs = BigInt(markets.find(({ id }) => id === market)?.periodMs ?? 0);
      endMs = largest(endMs, ((lastPeriods.get(market) ?? 0n) + 1n) * periodMs);
      lengthMs += sum.periods * periodMs;
    }
    const times = { startMs: largest(endMs - lengthMs, 0n), endMs };
    starts.push(times.startMs);
    all.push({
      home,
      daySums: sums.map(({ periods, importWh, exportWh }) => ({ periods, importWh, exportWh })),
      from: formatDay(first),
      to: formatDay(last),
      feeDays,
      days: feeDays.map((day) => createChartDay(day, sums[day - firstDay] as TradedEnergy)),
      registers: settled.length > 0 ? await readRegisters(node, home, times) : [],
    });
  }
  return all.map((one) => ({ ...one, feeDays: dropDayOfMove(one, all, starts) }));
}

/** `starts` has the start of each home's first settled period. */
function dropDayOfMove(
  own: HomeMembership,
  all: readonly HomeMembership[],
  starts: readonly bigint[],
): readonly number[] {
  const place = all.indexOf(own);
  const isLater = (i: number): boolean =>
    starts[i] === starts[place] ? i > place : (starts[i] ?? 0n) > (starts[place] ?? 0n);
  const hasSuccessor = all.some(
    (other, i) =>
      other.home.number !== '' &&
      other.home.number === own.home.number &&
      other.feeDays[0] === own.feeDays.at(-1) &&
      // Of two homes that both have this one day, the later one pays for it.
      (own.feeDays.length > 1 || other.feeDays.length > 1 ? i !== place : isLater(i)),
  );
  return hasSuccessor ? own.feeDays.slice(0, -1) : own.feeDays;
}

/** Corrections and contracts can put a day's figures outside what a chart can stack. */

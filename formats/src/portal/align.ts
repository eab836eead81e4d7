// Puts the blocks of one home on one sorted list of intervals, and adds their tariffs.
import { HOUR_MS, MINUTE_MS } from '../../../core/src/time.js';
import { explain } from '../../../messages/src/explanation.js';
import { AS_WRITTEN } from '../table/calendar.js';
import type { Block, Channel, ColumnQuantity, Home } from './blocks.js';
import type { Unit } from './names.js';
import type { DataOptions, Kind } from './options.js';
import { refuse } from './plan.js';
import type { Estimate } from './rowLabels.js';
import type { TableRows } from './rows.js';
import { dividesHour } from './stamps.js';
import { explainOddInterval, type Times } from './times.js';

export interface Context {
  readonly rows: TableRows;
  readonly times: Times;
  readonly options: DataOptions;
  readonly home: Home;
  /** Collects the lines that only repeat another. */
  readonly repeatedLines: Set<number>;
}

export interface Column {
  readonly name: string;
  readonly unit: Unit | undefined;
  readonly values: readonly (bigint | undefined)[];
  /** By index. */
  readonly estimates: ReadonlyMap<number, Estimate>;
}

/** All lists have the same order. */
export interface Aligned {
  readonly startsMs: readonly number[];
  readonly lengthsMs: readonly number[];
  readonly lines: readonly number[];
  readonly columns: { readonly [kind in Kind]?: Column };
}

/** A block's rows in the order of time. */
interface Sorted {
  readonly block: Block;
  readonly order: readonly number[];
  readonly moments: readonly (number | undefined)[];
}

/** So many equal distances in a row show that the interval has changed, and are no gaps. */
const RUN_OF_INTERVAL = 8;

function refuseRepeated(
  { rows, home }: Context,
  time: number,
  lines: readonly [number, number],
): never {
  const { text = '', period = '' } = rows.times[time] ?? {};
  const values = { home: home.name, text: `${text} ${period}`.trim(), first: lines[0] };
  return refuse(rows.plan, lines[1], explain('errors.portal.repeatedTime', values));
}

function sortBlock(context: Context, block: Block): Sorted {
  const moments = context.times.listMoments(block);
  const order: number[] = [];
  let isSorted = true;
  let lastMs = Number.NEGATIVE_INFINITY;
  for (let row = 0; row < moments.length; row++) {
    const ms = moments[row];
    if (ms === undefined) continue;
    order.push(row);
    isSorted &&= ms > lastMs;
    lastMs = ms;
  }
  if (isSorted) return { block, order, moments };
  order.sort((a, b) => (moments[a] as number) - (moments[b] as number) || a - b);
  const kept: number[] = [];
  for (const row of order) {
    const last = kept.at(-1);
    if (last === undefined || moments[last] !== moments[row]) kept.push(row);
    else kept[kept.length - 1] = chooseTwin(context, block, [last, row]);
  }
  return { block, order: kept, moments };
}

/** A table with 96 rows for every day names the end of the skipped hour twice: 02:00 and 03:00. */
function chooseTwin(
  context: Context,
  { times, lines, channels }: Block,
  [a, b]: readonly [number, number],
): number {
  const [first, second] = [a, b].map((row) => context.times.stamps[times[row] as number]);
  const isTwin =
    first?.offsetMs === undefined &&
    first?.elapsedMs === undefined &&
    first?.localMs !== second?.localMs;
  if (isTwin && channels.every(({ values }) => values[a] === undefined)) return b;
  if (isTwin && channels.every(({ values }) => !values[b] || values[b] === values[a])) return a;
  if (isTwin && channels.every(({ values }) => !values[a])) return b;
  // Without a zone, a repeated row may be the hour in which the clocks go back.
  const isCopy =
    (context.options.mapping !== undefined || context.options.guesses === true) &&
    context.times.calendar !== AS_WRITTEN &&
    times[a] === times[b] &&
    channels.every(
      ({ values, estimates }) => values[a] === values[b] && estimates.get(a) === estimates.get(b),
    );
  if (isCopy) {
    context.repeatedLines.add(lines[b] ?? 1);
    return a;
  }
  return refuseRepeated(context, times[b] as number, [lines[a] ?? 1, lines[b] ?? 1]);
}

/** Each moment's distance to its neighbour where a long run has it, else the run's before it. */
function inferLengths(
  momentsMs: readonly number[],
  { stepMs, isEnd }: Times,
): number[] | undefined {
  if (momentsMs.every((ms, i) => i === 0 || ms - (momentsMs[i - 1] as number) === stepMs))
    return undefined;
  const distances = momentsMs.slice(1).map((ms, i) => ms - (momentsMs[i] as number));
  const lengths: (number | undefined)[] = [];
  for (let from = 0, to = 0; from < distances.length; from = to) {
    const ms = distances[from] as number;
    while (distances[to] === ms) to++;
    const isRun = to - from >= RUN_OF_INTERVAL && dividesHour(ms);
    for (let i = from; i < to; i++) lengths.push(isRun || ms === stepMs ? ms : undefined);
  }
  let lastMs = lengths.find((ms) => ms !== undefined) ?? stepMs;
  return momentsMs.map((_, i) => {
    const own = isEnd ? i - 1 : i;
    lastMs = lengths[own] ?? lastMs;
    return (distances[own] ?? lastMs) < lastMs ? stepMs : lastMs;
  });
}

function listLengths(
  context: Context,
  { momentsMs, indexes, lines }: { momentsMs: number[]; indexes: number[]; lines: number[] },
): number[] {
  const { rows, times, options } = context;
  const { stamps, stepMs } = times;
  const isRegister = options.registers ?? rows.plan.mapping.registers;
  const isStated = stamps[0]?.lengthMs !== undefined;
  const isUniform = isRegister || isStated || options.asReleased;
  const inferred = isUniform ? undefined : inferLengths(momentsMs, times);
  return indexes.map((time, i) => {
    const { localMs = 0, lengthMs: statedMs = 0 } = stamps[time] ?? {};
    // The clocks may change between a start and its end.
    const isAcrossChange = statedMs === 0 || statedMs === stepMs + HOUR_MS;
    const lengthMs = inferred?.[i] ?? (isRegister || isAcrossChange ? stepMs : statedMs);
    if (lengthMs !== stepMs && !dividesHour(lengthMs))
      refuse(rows.plan, lines[i] ?? 1, explainOddInterval(lengthMs));
    if (localMs % lengthMs === 0) return lengthMs;
    const values = { text: rows.times[time]?.text ?? '', minutes: lengthMs / MINUTE_MS };
    return refuse(rows.plan, lines[i] ?? 1, explain('errors.portal.offInterval', values));
  });
}

interface Term {
  readonly sorted: Sorted;
  readonly channel: Channel;
}

function addTerms(
  context: Context,
  terms: readonly Term[],
  places: ReadonlyMap<number, number> | undefined,
): Column {
  const { plan } = context.rows;
  const [first] = terms as [Term];
  const { name, unit, kind } = first.channel;
  const values: (bigint | undefined)[] = new Array(places?.size ?? first.sorted.order.length).fill(
    undefined,
  );
  const estimates = new Map<number, Estimate>();
  const owners: Block[] = [];
  for (const { sorted, channel } of terms) {
    const { block, order, moments } = sorted;
    const [expected, found] = [first.sorted.block.unit, block.unit];
    if (
      channel.unit !== unit ||
      (found && expected && found.toLowerCase() !== expected.toLowerCase())
    ) {
      const units = { found: found || (channel.unit ?? ''), expected: unit ?? 'kWh' };
      refuse(plan, block.lines[0] ?? 1, explain('errors.portal.otherUnit', units));
    }
    for (let i = 0; i < order.length; i++) {
      const row = order[i] as number;
      const at = places === undefined ? i : (places.get(moments[row] as number) as number);
      const rival = owners[at];
      if (rival !== undefined && (rival.part === undefined || rival.part !== block.part)) {
        const labels = { first: rival.label, second: block.label, kind };
        refuse(plan, block.lines[row] ?? 1, explain('errors.portal.rivalRows', labels));
      }
      if (terms.length > 1) owners[at] = block;
      const sum = values[at];
      const value = channel.values[row];
      if (value === undefined) continue;
      values[at] = sum === undefined ? value : sum + value;
      const estimate = channel.estimates.size === 0 ? undefined : channel.estimates.get(row);
      if (estimate !== undefined) estimates.set(at, estimate);
    }
  }
  return { name, unit, values, estimates };
}

function listPlaces(all: readonly Sorted[]): ReadonlyMap<number, number> {
  const moments = new Set(
    all.flatMap(({ order, moments }) => order.map((row) => moments[row] as number)),
  );
  return new Map([...moments].sort((a, b) => a - b).map((ms, at) => [ms, at]));
}

function align(context: Context, all: readonly Sorted[], quantity: ColumnQuantity): Aligned {
  const { rows, times } = context;
  const places = all.length === 1 ? undefined : listPlaces(all);
  const count = places?.size ?? all[0]?.order.length ?? 0;
  const [momentsMs = [], indexes = [], lines = []] = [0, 0, 0].map((): number[] =>
    new Array(count).fill(0),
  );
  for (const { block, order, moments } of all.toReversed())
    for (let i = 0; i < order.length; i++) {
      const row = order[i] as number;
      const at = places === undefined ? i : (places.get(moments[row] as number) as number);
      const time = block.times[row] as number;
      const line = block.lines[row] as number;
      if (
        lines[at] &&
        times.stamps[time]?.lengthMs !== times.stamps[indexes[at] as number]?.lengthMs
      )
        refuseRepeated(context, time, [line, lines[at]]);
      momentsMs[at] = moments[row] as number;
      indexes[at] = time;
      lines[at] = line;
    }
  const lengthsMs = listLengths(context, { momentsMs, indexes, lines });
  const startsMs = times.isEnd
    ? momentsMs.map((ms, i) => ms - (lengthsMs[i] as number))
    : momentsMs;
  for (let i = 1; i < count; i++)
    if ((startsMs[i] as number) < (startsMs[i - 1] as number) + (lengthsMs[i - 1] as number))
      refuseRepeated(context, indexes[i] as number, [lines[i - 1] ?? 1, lines[i] ?? 1]);
  const columns: { [kind in Kind]?: Column } = {};
  for (const kind of ['load', 'pv', 'net'] as const) {
    const terms = all.flatMap((sorted) =>
      sorted.block.channels
        .filter((channel) => channel.kind === kind && channel.quantity === quantity)
        .map((channel) => ({ sorted, channel })),
    );
    if (terms.length === 0) continue;
    const column = addTerms(context, terms, places);
    const isLabelled = rows.plan.indexes('label').length > 0;
    if (!isLabelled || column.values.some((value) => value !== undefined)) columns[kind] = column;
  }
  return { startsMs, lengthsMs, lines, columns };
}

/** Throws FILE_FORMAT where a home has an interval twice, or one that is off its grid. */
export function alignHome(context: Context): ReadonlyMap<ColumnQuantity, Aligned> {
  const byQuantity = new Map<ColumnQuantity, Sorted[]>();
  for (const block of context.home.blocks.values()) {
    const sorted = sortBlock(context, block);
    for (const quantity of new Set(block.channels.map((channel) => channel.quantity)))
      byQuantity.set(quantity, [...(byQuantity.get(quantity) ?? []), sorted]);
  }
  return new Map(
    [...byQuantity].map(([quantity, all]) => [quantity, align(context, all, quantity)]),
  );
}

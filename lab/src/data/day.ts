// One local day of the data as profiles of homes, in periods that a market can take.
import { ProtocolError } from '../../../core/src/errors.js';
import { DAY_MS } from '../../../core/src/time.js';
import { PAST_DAYS } from '../../../client/src/agent/past.js';
import {
  type Flows,
  type HomeProfile,
  meterHome,
  PROFILE_MS,
  type Profiles,
  resample,
} from '../demo/profiles.js';
import { findDayStart, findLocalDay } from '../../../bills/src/calendar.js';
import type { Data } from '../../../formats/src/intervals/folder.js';
import { filled, gapsOf, type Span, spanOf } from '../../../formats/src/portal/gaps.js';
import type { Fill } from '../../../formats/src/portal/options.js';
import type { HomeSeries } from '../../../formats/src/portal/series.js';
import { localText } from '../../../formats/src/portal/understood.js';

export interface DayOptions {
  /** Counts from 1. */
  readonly day: number;
  /** The first so many homes; undefined: all. */
  readonly homes?: number | undefined;
  /** Length of the market's period. */
  readonly periodMs: number;
  readonly fill?: Fill | undefined;
}

/** Throws NOT_FOUND for a day or homes that there are not, FILE_FORMAT for a gap. */
export function profilesOfDay(data: Data, options: DayOptions): Profiles {
  const { calendar, stepMs, source } = data;
  const localDay = findLocalDay(calendar, spanOf(data).fromMs) + options.day - 1;
  const span = {
    fromMs: findDayStart(calendar, localDay),
    toMs: findDayStart(calendar, localDay + 1),
    stepMs,
  };
  const there = data.homes.filter(({ atMs }) =>
    atMs.some((ms) => ms >= span.fromMs && ms < span.toMs),
  );
  if (there.length === 0)
    throw new ProtocolError('NOT_FOUND', `${source}: there is no day ${options.day}`);
  const homes = there.slice(0, options.homes);
  if (homes.length < (options.homes ?? 0))
    throw new ProtocolError(
      'NOT_FOUND',
      `${source}: only ${homes.length} homes on that day: choose fewer homes or another day`,
    );
  // Finer rows keep their detail where the market can use it.
  const unitMs = stepMs < PROFILE_MS ? Math.min(options.periodMs, PROFILE_MS) : PROFILE_MS;
  const profiles = {
    source: `${source}, day ${options.day}`,
    startMs: localDay * DAY_MS,
    periods: (span.toMs - span.fromMs) / unitMs,
    homes: homes.map((home) => {
      const { load, pv } = wholeDay(home, { data, span, fill: options.fill });
      const fit = (values: readonly bigint[]) => rebinned(values, stepMs, unitMs);
      return meterHome({ name: home.name, load: fit(load), pv: fit(pv) });
    }),
  };
  return unitMs === options.periodMs ? profiles : resample(profiles, options.periodMs);
}

/**
 * The day, and in each home as many of the days before it as there are without a gap, at most
 * PAST_DAYS: what its meter would have counted. Throws as profilesOfDay.
 */
export function profilesSince(data: Data, options: DayOptions): Profiles {
  const profiles = profilesOfDay(data, options);
  const days: Map<string, HomeProfile>[] = [];
  for (let day = options.day - 1; day >= 1 && days.length < PAST_DAYS; day--) {
    const homes = homesOf(data, { ...options, day });
    if (homes === undefined) break;
    days.unshift(new Map(homes.map((home) => [home.name, home])));
  }
  return {
    ...profiles,
    homes: profiles.homes.map((home) => ({ ...home, before: joined(home.name, days) })),
  };
}

/** undefined: that day is not whole. */
function homesOf(data: Data, options: DayOptions): readonly HomeProfile[] | undefined {
  try {
    return profilesOfDay(data, { ...options, homes: undefined }).homes;
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}

function joined(home: string, days: readonly ReadonlyMap<string, HomeProfile>[]): Flows {
  const since = days.findLastIndex((day) => !day.has(home)) + 1;
  const own = days.slice(since).flatMap((day) => day.get(home) ?? []);
  return {
    importWh: own.flatMap(({ importWh }) => importWh),
    exportWh: own.flatMap(({ exportWh }) => exportWh),
  };
}

interface Wanted {
  readonly data: Data;
  readonly span: Span;
  readonly fill: Fill | undefined;
}

function wholeDay(home: HomeSeries, { data, span, fill }: Wanted) {
  const { atMs, load, pv } = fill === undefined ? home : filled(home, span, fill);
  const [gap] = gapsOf({ name: home.name, atMs, load, pv }, span);
  if (gap !== undefined) {
    const from = localText(data.calendar, gap.fromMs);
    const rows = (gap.toMs - gap.fromMs) / span.stepMs;
    const why = `${home.name} has no values for ${rows} rows from ${from}`;
    const hint = 'choose another --day, or fill the gaps with --fill zero or --fill last';
    throw new ProtocolError('FILE_FORMAT', `${data.source}: ${why}; ${hint}`);
  }
  const cut = (values: readonly (bigint | undefined)[]): bigint[] =>
    values.filter(
      (_, i) => (atMs[i] ?? 0) >= span.fromMs && (atMs[i] ?? 0) < span.toMs,
    ) as bigint[];
  return { load: cut(load), pv: cut(pv) };
}

/** The same energies in intervals of another length, each spread evenly over its time. */
export function rebinned(values: readonly bigint[], stepMs: number, unitMs: number): bigint[] {
  if (stepMs === unitMs) return [...values];
  const sums = [0n];
  for (const value of values) sums.push((sums.at(-1) ?? 0n) + value);
  const upTo = (ms: number): bigint => {
    const i = Math.floor(ms / stepMs);
    const part = ((values[i] ?? 0n) * BigInt(ms - i * stepMs)) / BigInt(stepMs);
    return (sums[i] ?? 0n) + part;
  };
  const count = Math.floor((values.length * stepMs) / unitMs);
  return Array.from({ length: count }, (_, i) => upTo((i + 1) * unitMs) - upTo(i * unitMs));
}

// Reads from a node what the price signal rests on: the community's sums and a `sharing` market's
// tariffs. Every household may call these methods, and none of them returns a member's values.
import { decode } from '../../../core/src/codec/codec.js';
import { ignorePruned } from '../../../core/src/errors.js';
import { computeNeighbourEnergy, subtractEnergy } from '../../../core/src/excess.js';
import { MAX_TX_BYTES } from '../../../core/src/limits.js';
import { COVERAGE_STEPS } from '../../../core/src/sharing.js';
import type { LocalDay } from '../../../market/src/sharing/model.js';
import { type SharingTariff, sharingTariff } from '../../../core/src/sharingTariff.js';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import type { IndexPart } from '../../../market/src/sharing/prices.js';
import { bytesOf } from '../../../client/src/sending/transactions.js';
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { createLocalDay } from '../../../bills/src/sharing/calendar.js';
import type { CommunityHour, CommunityPast } from './forecast.js';

export type Caller = Pick<RpcClient, 'call'>;

/** The forecast rests on so many of the newest published days. */
export const PAST_DAYS = 7;
const MICRO_KWH_PER_WH = 1000;

/** So many of the newest known hours are read again, in case they were settled late. */
const REREAD_HOURS = 3;
/** A node that lacks one of the hours of a request refuses all of them. */
const HOURS_PER_REQUEST = 24;

type Sums = ResultOf<'community_totals'>['sums'];

/** The sums of the newest moments, as far back as the node has them. */
async function fetchTotals(
  node: Caller,
  moments: readonly number[],
): Promise<{ readonly homes: number; readonly totals: Sums }> {
  let found = { homes: 0, totals: [] as Sums };
  for (let end = moments.length; end > 0; end -= HOURS_PER_REQUEST) {
    const at = moments.slice(Math.max(0, end - HOURS_PER_REQUEST), end).map(String);
    const answer = await node.call('community_totals', { at }).catch(ignorePruned);
    if (answer === undefined) break;
    found = { homes: Number(answer.homes), totals: [...answer.sums, ...found.totals] };
  }
  return found;
}

/**
 * Asks only for what `known` lacks, because the node adds up all homes for each hour. The last
 * whole hour is left out, as it may not be settled yet.
 */
export async function fetchPrepaidPast(
  node: Caller,
  nowMs: number,
  known?: CommunityPast,
): Promise<CommunityPast> {
  const lastMs = (Math.floor(nowMs / HOUR_MS) - 1) * HOUR_MS;
  const kept = (known?.hours ?? [])
    .slice(0, -REREAD_HOURS)
    .filter(({ startMs }) => startMs >= lastMs - PAST_DAYS * DAY_MS && startMs < lastMs);
  const fromMs = kept.at(-1)?.startMs ?? -1;
  const edges = Array.from({ length: 24 * PAST_DAYS + 1 }, (_, i) => lastMs - i * HOUR_MS)
    .filter((ms) => ms > fromMs)
    .reverse();
  const { homes, totals } = await fetchTotals(node, edges);
  const hours = edges.slice(edges.length - totals.length).flatMap((startMs, i): CommunityHour[] => {
    const [from, to] = [totals[i], totals[i + 1]];
    if (!from || !to) return [];
    const subtract = (name: keyof typeof to): number => Number(to[name]) - Number(from[name]);
    // The node withholds the export of fewer than three homes. What they sold is its lower bound.
    const isWithheld = from.exportWh === null || to.exportWh === null;
    const supplyWh = subtract(isWithheld ? 'soldWh' : 'exportWh');
    const demandWh = subtract('importWh');
    const sharedWh = Number(computeNeighbourEnergy(subtractEnergy(to, from)).importWh);
    const hour = { startMs, supplyWh, demandWh, sharedWh };
    // Nothing at all was counted before the community began.
    return supplyWh >= 0 && demandWh >= 0 && supplyWh + demandWh > 0 ? [hour] : [];
  });
  return { homes: homes || (known?.homes ?? 0), hours: [...kept, ...hours] };
}

export interface SharingBooks {
  /** That of the last closed run, or else the caller's. */
  readonly zone: string;
  readonly tariffs: readonly SharingTariff[];
  /** The number of closed runs. */
  readonly runs: number;
  readonly past: CommunityPast;
}

async function fetchPages<T extends { readonly cursor?: string | undefined }>(
  ask: (more: { cursor?: string }) => Promise<T>,
): Promise<T[]> {
  const pages = [await ask({})];
  for (let cursor = pages[0]?.cursor; cursor !== undefined; cursor = pages.at(-1)?.cursor)
    pages.push(await ask({ cursor }));
  return pages;
}

type AcceptedDay = NonNullable<ResultOf<'sharing_day'>['accepted']>;

/**
 * A withheld interval has 0 in all sums. It gets the mean consumption of the day's other intervals,
 * and the generation that the run's coverage gives for its hour.
 */
function estimateWithheld(
  sums: AcceptedDay,
  day: LocalDay,
  coverage: readonly string[],
): AcceptedDay {
  const shown = sums.consumption.measured.map(Number).filter((value) => value > 0);
  const usual = shown.reduce((sum, value) => sum + value, 0) / Math.max(1, shown.length);
  const fill = (values: readonly string[], estimate: (part: number) => number): string[] =>
    values.map((value, i) => {
      if (sums.consumption.measured[i] !== '0' || sums.generation.measured[i] !== '0') return value;
      const steps = Number(coverage[Math.floor((day.clockMinutes[i] ?? 0) / 60)] ?? 0);
      return String(usual * estimate(steps / COVERAGE_STEPS));
    });
  const { consumption, generation } = sums;
  return {
    ...sums,
    consumption: {
      ...consumption,
      measured: fill(consumption.measured, () => 1),
      shared: fill(consumption.shared, (part) => Math.min(1, part)),
    },
    generation: { ...generation, measured: fill(generation.measured, (part) => part) },
  };
}

/** An interval that is longer than an hour, or lies across two, is spread evenly. */
function listDayHours(sums: AcceptedDay, startMs: number, intervalMs: number): CommunityHour[] {
  const { consumption, generation } = sums;
  const endMs = startMs + consumption.measured.length * intervalMs;
  const hours: CommunityHour[] = [];
  for (let ms = Math.ceil(startMs / HOUR_MS) * HOUR_MS; ms + HOUR_MS <= endMs; ms += HOUR_MS) {
    const sumWh = (values: readonly string[]): number =>
      values.reduce((sum, value, i) => {
        const fromMs = startMs + i * intervalMs;
        const overlapMs = Math.min(ms + HOUR_MS, fromMs + intervalMs) - Math.max(ms, fromMs);
        return sum + (Number(value) * Math.max(0, overlapMs)) / intervalMs / MICRO_KWH_PER_WH;
      }, 0);
    const [supplyWh, demandWh] = [sumWh(generation.measured), sumWh(consumption.measured)];
    hours.push({ startMs: ms, supplyWh, demandWh, sharedWh: sumWh(consumption.shared) });
  }
  return hours;
}

/** The days of a closed run never change, so they are read only once. */
export async function fetchSharingBooks(
  node: Caller,
  of: { readonly market: string; readonly zone: string },
  known?: SharingBooks,
): Promise<SharingBooks> {
  const { market } = of;
  const pages = await fetchPages((more) => node.call('sharing_books', { market, ...more }));
  const tariffs = pages
    .flatMap((page) => page.tariffs)
    .map(({ bytes }) => decode(sharingTariff, bytesOf(bytes), { maxBytes: MAX_TX_BYTES }));
  const [runs, intervalMs] = [Number(pages[0]?.runs), Number(pages[0]?.intervalMs)];
  if (known?.runs === runs) return { ...known, tariffs };
  const days = new Map<number, readonly string[] | undefined>();
  let zone: string | undefined;
  for (let run = runs; run >= 1 && days.size < PAST_DAYS; run--) {
    const answer = await node.call('sharing_run', { market, run: String(run), sumsOnly: true });
    zone ??= answer.closed?.zone;
    for (const day of answer.days) days.set(Number(day), answer.withheld?.coverage);
  }
  zone ??= of.zone;
  const hours: CommunityHour[] = [];
  let homes = 0;
  for (const day of [...days.keys()].sort((a, b) => a - b).slice(-PAST_DAYS)) {
    const { accepted } = await node.call('sharing_day', {
      market,
      day: String(day),
      sumsOnly: true,
    });
    if (accepted === null) continue;
    const [calendar, coverage] = [createLocalDay(zone, day, intervalMs), days.get(day)];
    const sums = coverage ? estimateWithheld(accepted, calendar, coverage) : accepted;
    hours.push(...listDayHours(sums, calendar.startMs, intervalMs));
    homes = Number(accepted.consumption.count);
  }
  return { zone, tariffs, runs, past: { homes, hours } };
}

/** The parts of an index that end in the last `days` days or later. */
export async function fetchRecentIndex(
  node: Caller,
  of: { readonly market: string; readonly name: string; nowMs: number; days: number },
): Promise<IndexPart[]> {
  const { market, name } = of;
  const fromMs = String(Math.max(0, Math.floor(of.nowMs) - of.days * DAY_MS));
  const pages = await fetchPages((more) =>
    node.call('sharing_index', { market, name, fromMs, ...more }),
  );
  return pages
    .flatMap(({ parts }) => parts)
    .map(({ startMs, stepMs, prices }) => ({
      name,
      startMs: Number(startMs),
      intervalMs: Number(stepMs),
      prices: prices.map(BigInt),
    }));
}

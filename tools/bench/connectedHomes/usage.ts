// Reads the counters of the centre and its homes, and computes what a span of periods has used.
import { present } from '../../../core/src/assert.js';
import { cpuUsOf } from '../load/offer.js';
import { type Community, readMainThreadMs } from './community.js';
import type { HomesState } from './homesProcess.js';
import type { Row } from './report.js';

export interface Usage extends HomesState {
  readonly height: number;
  readonly mainThreadMs: number;
  readonly centreMs: number;
  readonly homesMs: number;
  /** Of the homes' process, since the last reading. */
  readonly longestStallMs: number;
  readonly metrics: ReadonlyMap<string, number>;
}

export interface Span {
  /** The index of its first period. */
  readonly first: number;
  readonly periods: number;
  readonly before: Usage;
  readonly after: Usage;
}

const REQUESTS = 'busbar_rpc_requests_total';

export const findGauge = (metrics: Usage['metrics'], name: string): number =>
  present(
    [...metrics].find(([series]) => series.split('{')[0] === name),
    name,
  )[1];

export async function readUsage({ centre, homes, homesPid }: Community): Promise<Usage> {
  const metrics = await centre.readMetrics();
  return {
    metrics,
    height: findGauge(metrics, 'busbar_height'),
    mainThreadMs: readMainThreadMs(centre.pid),
    centreMs: cpuUsOf(centre.pid) / 1000,
    homesMs: cpuUsOf(homesPid) / 1000,
    longestStallMs: await homes('takeLongestStallMs'),
    ...(await homes('readState')),
  };
}

/** Sums the growth of all series whose name and labels contain each of `parts`. */
function sumGrowth({ before, after }: Span, ...parts: readonly string[]): number {
  return [...after.metrics]
    .filter(([series]) => parts.every((part) => series.includes(part)))
    .reduce((sum, [series, value]) => sum + value - (before.metrics.get(series) ?? 0), 0);
}

function listMethods(span: Span): (readonly [string, number])[] {
  const series = [...span.after.metrics.keys()].filter((one) => one.startsWith(REQUESTS));
  return [...new Set(series.map((one) => `${/method="(.*?)"/.exec(one)?.[1]}`))]
    .map((method) => [method, sumGrowth(span, REQUESTS, `method="${method}"`)] as const)
    .filter(([, count]) => count > 0)
    .sort(([, a], [, b]) => b - a);
}

export function describeUsage(span: Span, homes: number, isByMethod: boolean): Row[] {
  const grown = (name: Exclude<keyof Usage, 'metrics'>): number =>
    span.after[name] - span.before[name];
  const totals: (readonly [string, number])[] = [
    ['requests', sumGrowth(span, REQUESTS)],
    ...(isByMethod ? listMethods(span) : []).map(([name, count]) => [`- ${name}`, count] as const),
    ['download, kB', grown('downBytes') / 1000],
    ['upload, kB', grown('upBytes') / 1000],
    ["centre's CPU, main thread, ms", grown('mainThreadMs')],
    ["centre's CPU, all threads, ms", grown('centreMs')],
    ["home's CPU, ms", grown('homesMs')],
  ];
  return [
    ['for a home and period:'],
    ...totals.map(([name, total]): Row => [`  ${name}`, total / homes / span.periods]),
    ['blocks', grown('height')],
    ['requests refused with RPC_LIMIT', sumGrowth(span, REQUESTS, '"RPC_LIMIT"')],
    ['connections refused', sumGrowth(span, 'busbar_homes_refused_total') + grown('unanswered')],
    ['connections dropped', grown('dropped')],
    ["longest stall of the homes' process, s", span.after.longestStallMs / 1000],
  ];
}

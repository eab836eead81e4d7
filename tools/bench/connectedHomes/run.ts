// One run of the benchmark: founds a community, starts its homes, warms up, and measures.
import { setTimeout as sleep } from 'node:timers/promises';
import { memoryMibOf } from '../load/offer.js';
import { Community, PERIOD_MS } from './community.js';
import { readOutcome } from './outcome.js';
import type { Row } from './report.js';
import { measureSmallBlock } from './smallBlock.js';
import { describeUsage, findGauge, readUsage, type Span } from './usage.js';

export interface RunOptions {
  readonly build: string;
  readonly homes: number;
  readonly periods: number;
  readonly market: 'call' | 'metered';
  readonly hasRestart: boolean;
  readonly hasCheckpoint: boolean;
  readonly isByMethod: boolean;
  readonly profile?: string | undefined;
}

const WARM_UP_PERIODS = 2;
/** No market has a step from here until 600 s into a period. */
const SMALL_BLOCKS_AT_MS = 420_000;
const PROGRESS_MS = 15_000;

async function measureSpan(community: Community, first: number, periods: number): Promise<Span> {
  const before = await readUsage(community);
  await community.runUntil((first + periods) * PERIOD_MS);
  return { first, periods, before, after: await readUsage(community) };
}

/** Returns the period, and how long the homes took to return after the centre was up again. */
async function measureRestart(community: Community, period: number, homes: number) {
  const { centre } = community;
  const last = await readUsage(community);
  await centre.restart();
  const [upMs, endMs] = [community.nowMs, (period + 1) * PERIOD_MS];
  const waitForHomes = async (): Promise<number> => {
    for (; community.nowMs < endMs - 5000; await sleep(1000))
      if (findGauge(await centre.readMetrics(), 'busbar_homes') >= homes)
        return community.nowMs - upMs;
    return Number.NaN;
  };
  const [{ after }, backMs] = await Promise.all([
    measureSpan(community, period, 1),
    waitForHomes(),
  ]);
  // The counters of the new process start at zero, and the restart itself ends all connections.
  const dropped = last.dropped + last.open;
  const before = { ...last, dropped, mainThreadMs: 0, centreMs: 0, metrics: new Map() };
  return { span: { first: period, periods: 1, before, after }, backMs };
}

async function measure(community: Community, options: RunOptions, enter: (stage: string) => void) {
  const { homes, market, hasRestart, isByMethod, profile } = options;
  const { centre } = community;
  const { plans, bystanders } = await centre.found(market, homes);
  await community.open();
  const emptyBytes = await community.homes('measureLiveBytes');
  await community.startHomes(plans, (count) => enter(`${count} have started`));
  const first = Math.ceil(community.nowMs / PERIOD_MS) + WARM_UP_PERIODS;
  enter('warming up');
  await community.runUntil((first - 1) * PERIOD_MS + SMALL_BLOCKS_AT_MS);
  const blockMs = await measureSmallBlock(centre, bystanders);
  await community.runUntil(first * PERIOD_MS);
  const periods = options.periods - (hasRestart ? 1 : 0);
  enter(`measuring until ${formatTime((first + options.periods) * PERIOD_MS)}`);
  if (profile) await centre.control('startProfile');
  const span = await measureSpan(community, first, periods);
  const centreMib = [memoryMibOf(centre.pid), memoryMibOf(centre.pid, 'VmHWM')] as const;
  if (profile) await centre.control('saveProfile', profile);
  const restart = hasRestart ? await measureRestart(community, first + periods, homes) : undefined;
  const liveBytes = (await community.homes('measureLiveBytes')) - emptyBytes;
  const warnings = await community.homes('listWarnings');
  for (const [text, count] of warnings) console.error(`Homes warned ${count} times: ${text}`);
  const blamed = warnings.filter(([text]) => text.includes('failed verification'));
  enter('reading the chain');
  await community.stopHomes();
  const describe = async (one: Span): Promise<Row[]> => [
    ...describeUsage(one, homes, isByMethod),
    ...(await readOutcome(centre.openClient(), one)),
  ];
  const rows: Row[] = [
    ...(await describe(span)),
    ['responses that failed verification', blamed.reduce((sum, [, count]) => sum + count, 0)],
    ["centre's CPU for a small block, ms", blockMs],
    ["centre's memory, MiB", centreMib[0]],
    ["centre's peak memory, MiB", centreMib[1]],
    ['live heap and buffers of a home, kB', liveBytes / homes / 1000],
  ];
  if (restart === undefined) return rows;
  const back: Row = ['all homes connected after, s', restart.backMs / 1000];
  for (const [name, figure] of [...(await describe(restart.span)), back])
    rows.push([`restart: ${name}`, figure]);
  return rows;
}

const formatTime = (ms: number): string => `${new Date(ms).toISOString().slice(11, 19)} UTC`;

export async function measureRun(options: RunOptions): Promise<readonly Row[]> {
  const community = new Community(options.build, options.hasCheckpoint);
  let stage = 'founding';
  const printProgress = (): void =>
    console.error(`${options.homes} homes at ${formatTime(community.nowMs)}: ${stage}`);
  console.error(`Running ${options.build}`);
  const timer = setInterval(printProgress, PROGRESS_MS);
  const rows = await measure(community, options, (next) => {
    stage = next;
  });
  clearInterval(timer);
  await community.close();
  return rows;
}

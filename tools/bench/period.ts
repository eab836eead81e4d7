// What one home costs a node in one period: CPU, disk and memory.
//   taskset -c 1 npm run bench -- period [--homes 200] [--market call] [--warmup 4] [--periods 4]
//       [--against DIR] [--rules 6] [--no-console] [--layout sheets|tree] [--gateways]
//       [--max-idle-ms 120000] [--counts] [--json]
// A build runs the chain that its own `busbar setup` creates, with its bill index and its node's
// heap settings. `--against` adds a built checkout of release 0.8.0 or later. Both processes begin
// each period together, so on one core they alternate every few milliseconds and meet the same
// changes of its speed. `cpuRange` is the lowest and highest ratio of a single period.
// With `--rules`, both run the default parameters of that version, and the chains must be equal.
//
// Some work is not due in every period. The bill index writes an excerpt each hour, so measure
// whole hours. Homes countersign every six hours; in a shorter run they do so once, and those
// blocks count pro rata. Settled periods expire after a day, so `--warmup 104` includes that.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { MAX_ACCOUNTS_AT_GENESIS } from '../../core/src/limits.js';
import { hasParam } from '../../core/src/markets.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import { LAYOUTS } from '../../core/src/sheets.js';
import { DAY_MS } from '../../core/src/time.js';
import { listNodeArguments } from './support/nodeHeap.js';
import { parseChoice, parseCount } from './support/options.js';
import type { PeriodCost, PeriodRequest, PeriodSetup } from './support/periodRun.js';
import { DRIVEN_MECHANISMS } from './support/traders.js';

const { values } = parseArgs({
  options: {
    homes: { type: 'string', default: '200' },
    market: { type: 'string', default: 'call' },
    warmup: { type: 'string', default: '4' },
    periods: { type: 'string', default: '4' },
    against: { type: 'string' },
    rules: { type: 'string' },
    'no-console': { type: 'boolean', default: false },
    layout: { type: 'string', default: 'sheets' },
    gateways: { type: 'boolean', default: false },
    'max-idle-ms': { type: 'string', default: '120000' },
    counts: { type: 'boolean', default: false },
    json: { type: 'boolean', default: false },
  },
});
const homes = parseCount('homes', values.homes, [2, MAX_ACCOUNTS_AT_GENESIS]);
const mechanism = parseChoice('market', values.market, DRIVEN_MECHANISMS);
const warmup = parseCount('warmup', values.warmup, [2, 100_000]);
const periods = parseCount('periods', values.periods, [1, 100_000]);
const community: PeriodSetup['community'] = {
  homes,
  mechanism,
  ...(values.rules && { format: parseCount('rules', values.rules, [6, NEWEST_VERSION]) }),
  layout: parseChoice('layout', values.layout, LAYOUTS),
  consensus: { maxIdleMs: parseCount('max-idle-ms', values['max-idle-ms'], [1000, 3_600_000]) },
  // The time for disputes must fit into `correctionDays`.
  params: { correctionDays: 1, ...(hasParam(mechanism, 'disputeMs') && { disputeMs: DAY_MS / 2 }) },
  gateways: values.gateways,
  idle: true,
};

const PROGRESS_EVERY_MS = 5000;

const locate = (path: string): string => resolve(fileURLToPath(new URL(path, import.meta.url)));
const round = (value: number, digits = 2): number => Number(value.toFixed(digits));
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

async function startBuild(checkout: string) {
  const setup: PeriodSetup = { checkout, community, periods, hasConsole: !values['no-console'] };
  const execArgv = await listNodeArguments({ ...setup, homes });
  const child = fork(locate('support/periodRun.js'), [JSON.stringify(setup)], { execArgv });
  child.once('exit', (status) => {
    if (status === 0) return;
    console.error(`The run in ${checkout} failed. Check that \`npm run build\` has run there.`);
    process.exit(1);
  });
  await once(child, 'message');
  const costs: PeriodCost[] = [];
  const runPeriod = async (request: PeriodRequest): Promise<void> => {
    child.send(request);
    costs.push((await once(child, 'message'))[0]);
  };
  return { checkout, child, costs, runPeriod };
}

const sumCpuMs = (blocks: PeriodCost['blocks']): number =>
  sum(blocks.map(({ cpuMs, share }) => cpuMs * share));

function summariseBlocks(blocks: PeriodCost['blocks']) {
  const timesMs = blocks.map(({ cpuMs }) => cpuMs);
  return {
    cpuUs: round((1000 * sumCpuMs(blocks)) / (homes * periods), 1),
    longestBlockMs: Math.round(timesMs.reduce((a, b) => Math.max(a, b), 0)),
  };
}

function summarise(checkout: string, costs: readonly PeriodCost[]) {
  const measured = costs.slice(warmup, warmup + periods);
  const [before, last] = [costs[warmup - 1], measured.at(-1)] as [PeriodCost, PeriodCost];
  const blocks = measured.flatMap((cost) => cost.blocks);
  const all = [...blocks, ...measured.flatMap((cost) => cost.otherWork)];
  const steps = [...new Set(all.map(({ step }) => step))].map(
    (name) => [name, summariseBlocks(all.filter(({ step }) => step === name))] as const,
  );
  const counts = Object.entries(costs[warmup + periods]?.counts ?? {});
  return {
    checkout,
    cpuUs: summariseBlocks(all).cpuUs,
    longestBlockMs: summariseBlocks(blocks).longestBlockMs,
    peakMiB: last.peakMiB,
    storeBytes: Math.round((last.storeBytes - before.storeBytes) / (homes * periods)),
    signatureUs: Math.round(sum(measured.map((cost) => cost.signatureUs)) / periods),
    ...Object.fromEntries(counts.map(([name, count]) => [name, round(count / homes)])),
    tip: last.tip,
    steps: Object.fromEntries(steps),
  };
}

const { against } = values;
if (against !== undefined && availableParallelism() > 1)
  console.error('The builds may run on different cores. For a steady ratio, use `taskset -c 1`.');
const checkouts = [locate('../../..'), ...(against ? [resolve(against)] : [])];
const builds = await Promise.all(checkouts.map(startBuild));
let reportedAt = performance.now();
for (let done = 1; done <= warmup + periods; done++) {
  // LevelDB drops overwritten values only when it merges tables, so it needs a first one.
  const weighsStore = [1, warmup, warmup + periods].includes(done);
  await Promise.all(builds.map((build) => build.runPeriod({ weighsStore })));
  if (performance.now() - reportedAt < PROGRESS_EVERY_MS) continue;
  reportedAt = performance.now();
  console.error(`period ${done} of ${warmup + periods}`);
}
if (values.counts) await Promise.all(builds.map((one) => one.runPeriod({ countsHashes: true })));
for (const { child } of builds) child.disconnect();

const results = builds.map(({ checkout, costs }) => summarise(checkout, costs));
const [own, other] = results;
const [ownMs = [], otherMs = []] = builds.map(({ costs }) =>
  costs.slice(warmup, warmup + periods).map((one) => sumCpuMs([...one.blocks, ...one.otherWork])),
);
const periodRatios = otherMs.map((ms, i) => round((ownMs[i] ?? 0) / ms));
const ratios = own &&
  other && {
    cpu: round(own.cpuUs / other.cpuUs),
    cpuRange: [Math.min(...periodRatios), Math.max(...periodRatios)],
    longestBlock: round(own.longestBlockMs / other.longestBlockMs),
    peakMemory: round(own.peakMiB / other.peakMiB),
    areChainsEqual: own.tip === other.tip,
  };
const report = { market: mechanism, homes, ...own, ...(other && { against: other, ratios }) };
if (values.json) console.log(JSON.stringify(report));
else console.dir(report, { depth: null });
if (values.rules !== undefined && ratios?.areChainsEqual === false) process.exitCode = 1;

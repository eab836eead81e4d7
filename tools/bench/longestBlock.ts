// The longest block of each market, against that of `call`.
//   taskset -c 1 npm run bench -- longestBlock [--homes 20000] [--markets call,uniform]
//       [--warmup 2] [--periods 2] [--steps]
// Each market is that of `busbar setup`, with as many of the homes as its `maxOrders` admits. Each
// has its own process, and all begin a period together, so on one core they meet the same changes
// of its speed. Times are CPU time. `--steps` adds the longest block of each step.
// The homes make deep books and many penalties (`isDemanding` in support/traders.ts).
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { MAX_ACCOUNTS_AT_GENESIS } from '../../core/src/limits.js';
import { defaultOf, type Mechanism } from '../../core/src/markets.js';
import { hasTrait } from '../../core/src/mechanismTraits.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import { listNodeArguments } from './support/nodeHeap.js';
import { parseChoice, parseCount } from './support/options.js';
import type { PeriodCost, PeriodSetup } from './support/periodRun.js';
import { DRIVEN_MECHANISMS } from './support/traders.js';

const { values } = parseArgs({
  options: {
    homes: { type: 'string', default: '20000' },
    markets: {
      type: 'string',
      default: 'call,uniform,two-round,continuous,neighbourhood,reputation',
    },
    warmup: { type: 'string', default: '2' },
    periods: { type: 'string', default: '2' },
    steps: { type: 'boolean', default: false },
  },
});
const wantedHomes = parseCount('homes', values.homes, [2, MAX_ACCOUNTS_AT_GENESIS]);
const warmup = parseCount('warmup', values.warmup, [2, 100_000]);
const periods = parseCount('periods', values.periods, [1, 100_000]);
const mechanisms = values.markets
  .split(',')
  .map((name) => parseChoice('markets', name, DRIVEN_MECHANISMS));

type Block = PeriodCost['blocks'][number];

const locate = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

const countHomes = (mechanism: Mechanism): number =>
  hasTrait(mechanism, 'checksBranches')
    ? Math.min(wantedHomes, Number(defaultOf(mechanism, 'maxOrders', NEWEST_VERSION)))
    : wantedHomes;

async function startMarket(mechanism: Mechanism) {
  const homes = countHomes(mechanism);
  const setup: PeriodSetup = {
    checkout: locate('../../..'),
    community: { mechanism, homes, idle: true, isDemanding: true },
    hasConsole: true,
    periods,
  };
  const execArgv = await listNodeArguments({ ...setup, homes });
  const child = fork(locate('support/periodRun.js'), [JSON.stringify(setup)], { execArgv });
  child.once('exit', (status) => {
    if (status === 0) return;
    console.error(`The run of ${mechanism} failed.`);
    process.exit(1);
  });
  await once(child, 'message');
  const runPeriod = async (): Promise<PeriodCost> => {
    child.send({});
    return (await once(child, 'message'))[0];
  };
  // Ratings are first counted in the fifth period. Their window is full with `--warmup 14`.
  if (hasTrait(mechanism, 'hasBiddingRounds')) await runPeriod();
  return { mechanism, homes, child, runPeriod, blocks: [] as Block[] };
}

const markets = await Promise.all(mechanisms.map(startMarket));
for (let done = 1; done <= warmup + periods; done++) {
  const runs = markets.map(async ({ runPeriod, blocks }) => {
    const cost = await runPeriod();
    if (done > warmup) blocks.push(...cost.blocks);
  });
  await Promise.all(runs);
  console.error(`period ${done} of ${warmup + periods}`);
}
for (const { child, blocks } of markets) {
  child.disconnect();
  blocks.sort((a, b) => b.cpuMs - a.cpuMs);
}

const baseMs = markets[0]?.blocks[0]?.cpuMs ?? Number.NaN;
console.log(`| market | homes | step | longest block, ms | ratio to ${mechanisms[0]} |`);
console.log('| --- | --- | --- | --- | --- |');
for (const { mechanism, homes, blocks } of markets) {
  const longest = blocks.filter((one) => one === blocks.find(({ step }) => step === one.step));
  for (const { step, cpuMs } of values.steps ? longest : longest.slice(0, 1)) {
    const cells = [mechanism, homes, step, Math.round(cpuMs), (cpuMs / baseMs).toFixed(2)];
    console.log(`| ${cells.join(' | ')} |`);
  }
}

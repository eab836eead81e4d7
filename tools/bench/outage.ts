// A `metered` community catches up after a long outage: each meter sends one reading, and every
// period in between is settled. Blocks are timed in CPU time, from decoding until they are stored.
// `--against` runs another built checkout too, and compares the longest block and the bills.
//   npm run bench -- outage [--homes 500] [--days 21] [--against DIR] [--until readings]
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { listNodeArguments } from './support/nodeHeap.js';
import { parseChoice, parseCount } from './support/options.js';
import type { OutageResult } from './support/outageRun.js';

const { values } = parseArgs({
  options: {
    homes: { type: 'string', default: '500' },
    days: { type: 'string', default: '21' },
    against: { type: 'string' },
    until: { type: 'string', default: 'settled' },
  },
});
const homes = parseCount('homes', values.homes, [2, 100_000]);
const days = parseCount('days', values.days, [1, 4000]);
const until = parseChoice('until', values.until, ['readings', 'settled']);

const locate = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

async function measure(checkout: string, chainId?: string): Promise<OutageResult> {
  const flags = await listNodeArguments({ checkout, hasConsole: true, homes });
  const args = [locate('support/outageRun.js'), checkout, `${homes}`, `${days}`, until];
  if (chainId !== undefined) args.push(chainId);
  const run = spawnSync(process.execPath, [...flags, ...args], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  if (run.status !== 0) {
    console.error(`The run in ${checkout} failed. Check that \`npm run build\` has run there.`);
    process.exit(1);
  }
  const result = JSON.parse(run.stdout.toString()) as OutageResult;
  console.log(
    `${checkout}: longest block ${Math.round(result.longestBlockMs)} ms, ` +
      `peak memory ${result.peakMiB} MiB, ${(result.cpuMs / 1000).toFixed(1)} s in all; ` +
      `${result.blocksWithReadings} blocks with readings, ${result.blocksWithoutTxs} without; ` +
      `${result.periods} periods settled, bills ${result.bills}`,
  );
  return result;
}

console.log(`${homes} homes after ${days} days off`);
const other = values.against === undefined ? undefined : await measure(resolve(values.against));
const own = await measure(resolve(locate('../../..')), other?.chainId);
if (other !== undefined) {
  const ratio = (own.longestBlockMs / other.longestBlockMs).toFixed(3);
  console.log(`the longest block takes ${ratio} of the other checkout's`);
  if (until === 'settled') {
    console.log(own.bills === other.bills ? 'the bills are equal' : 'the bills differ');
    if (own.bills !== other.bills) process.exitCode = 1;
  }
}

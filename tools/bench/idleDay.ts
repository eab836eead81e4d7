// The CPU time of an idle day with two homes in busbar/testing.
//   npm run bench -- idleDay [--runs 3] [--against DIR]
// `--against` repeats each run with the bundle of that built checkout, and prints the ratio of the
// medians. Each run has its own process, and fails unless the day has settled its periods.
import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { assert } from '../../core/src/assert.js';
import { DAY_MS } from '../../core/src/time.js';
import type * as Testing from '../../lab/src/testing/testing.js';

const { values } = parseArgs({
  options: {
    runs: { type: 'string', default: '3' },
    against: { type: 'string' },
    measure: { type: 'string' },
  },
});

/** A day has 96 periods, and the last ones wait for their reading deadline. */
const MIN_SETTLED = 90;

async function measureDay(checkout: string): Promise<number> {
  const bundle = pathToFileURL(resolve(checkout, 'dist/bundle/cli/testing.js'));
  const { startChain }: typeof Testing = await import(bundle.href);
  const chain = await startChain({ homes: ['ann', 'bob'] });
  try {
    const from = String(chain.now.getTime());
    const before = process.cpuUsage();
    await chain.advanceBy(DAY_MS);
    const { user, system } = process.cpuUsage(before);
    const to = String(chain.now.getTime());
    for (const { call, account } of Object.values(chain.homes)) {
      const { periods } = await call('account_bill', { account, from, to });
      assert(Number(periods) >= MIN_SETTLED, `the day has settled only ${periods} periods`);
    }
    return (user + system) / 1e6;
  } finally {
    await chain.close();
  }
}

function measureInProcess(checkout: string): number {
  const args = [fileURLToPath(import.meta.url), '--measure', checkout];
  return Number(execFileSync(process.execPath, args, { encoding: 'utf8' }));
}

/** Returns the median. */
function printSamples(checkout: string, samples: readonly number[]): number {
  const median = samples.toSorted((a, b) => a - b)[samples.length >> 1] ?? Number.NaN;
  const all = samples.map((seconds) => seconds.toFixed(2)).join(', ');
  console.log(`${median.toFixed(2).padStart(6)} s of CPU (${all})  ${checkout}`);
  return median;
}

function compareCheckouts(checkouts: readonly string[]): void {
  const lines = checkouts.map((checkout) => ({ checkout, samples: [] as number[] }));
  for (let run = 0; run < Number(values.runs); run++)
    for (const { checkout, samples } of lines) samples.push(measureInProcess(checkout));
  const [own = 0, other] = lines.map(({ checkout, samples }) => printSamples(checkout, samples));
  if (other !== undefined) console.log(`${(own / other).toFixed(2).padStart(6)} ratio`);
}

const OWN_CHECKOUT = fileURLToPath(new URL('../../..', import.meta.url));

if (values.measure !== undefined) console.log(await measureDay(values.measure));
else compareCheckouts([OWN_CHECKOUT, ...(values.against === undefined ? [] : [values.against])]);

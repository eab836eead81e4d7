// npm run sim -- drill [--seeds 4] [--from 0] [--months 3] [--only KINDS] [--fault NAME]
//   [--hourly] [--keep]
// Real communities go through random accidents (docs/developers/testing.md). Each seed runs in
// namespaces of its own, which only root on Linux can make.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { describeSeed, runDrill } from './drill.js';
import { plantFault } from './faults.js';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '4' },
    from: { type: 'string', default: '0' },
    jumps: { type: 'boolean', default: false },
    months: { type: 'string', default: '3' },
    only: { type: 'string' },
    fault: { type: 'string' },
    hourly: { type: 'boolean', default: false },
    keep: { type: 'boolean', default: false },
    /** Set by this program itself, once it is in its namespaces. */
    seed: { type: 'string' },
  },
});

async function runSeed(seed: number): Promise<boolean> {
  const { market, machines } = describeSeed(seed);
  const root = mkdtempSync(join(tmpdir(), 'busbar-drill-'));
  const readSeconds = (): string => (performance.now() / 1000).toFixed(0).padStart(4);
  const report = (line: string): void => console.log(`${readSeconds()} s  ${line}`);
  console.log(`seed ${seed}: ${market} on ${machines === 1 ? 'one machine' : 'four machines'}`);
  execFileSync('ip', ['link', 'set', 'lo', 'up']);
  if (values.fault !== undefined) plantFault(values.fault, root);
  try {
    await runDrill({
      seed,
      root,
      report,
      expires: !values.jumps && values.fault === undefined,
      months: Number(values.months),
      isHourly: values.hourly,
      only: values.only?.split(','),
    });
  } catch (error) {
    console.log(`FAILED seed ${seed}: ${(error as Error).stack}\nThe logs are in ${root}`);
    return false;
  }
  report(`passed${values.keep ? `; the logs are in ${root}` : ''}`);
  if (!values.keep) rmSync(root, { recursive: true });
  return true;
}

/** When a seed's process ends, its namespaces take all its processes and disks with them. */
function runSeeds(from: number, count: number): boolean {
  const isolation = ['--mount', '--net', '--pid', '--kill-child', '--mount-proc'];
  const failed = Array.from({ length: count }, (_, i) => from + i).filter((seed) => {
    const args = [...isolation, ...process.argv, '--seed', String(seed)];
    return spawnSync('unshare', args, { stdio: 'inherit' }).status !== 0;
  });
  console.log(`${count - failed.length} of ${count} seeds passed`);
  if (failed.length > 0) console.log(`Repeat one with --from SEED --seeds 1: ${failed.join(', ')}`);
  return failed.length === 0;
}

const hasPassed =
  values.seed === undefined
    ? runSeeds(Number(values.from), Number(values.seeds))
    : await runSeed(Number(values.seed));
// After a failure, the operator may still be repeating some work.
process.exit(hasPassed ? 0 : 1);

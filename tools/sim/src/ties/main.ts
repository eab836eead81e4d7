// npm run sim -- ties [--seeds 1000] [--from 1] [--first] [--trace]: two and three chains that
// trade over ties under faults. --first stops at the first failure; --trace prints every block.
import { parseArgs } from 'node:util';
import { installSha256 } from '../../../../core/src/hash.js';
import { nativeSha256 } from '../../../../platform/src/crypto/sha256.js';
import { createCoverage } from '../coverage.js';
import { listUnexercised, SEEDS_FOR_COVERAGE } from './required.js';
import { runTieSeed } from './run.js';
import { Violation } from './scene.js';

const PROGRESS_SEEDS = 500;

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: `${SEEDS_FOR_COVERAGE}` },
    from: { type: 'string', default: '1' },
    first: { type: 'boolean', default: false },
    trace: { type: 'boolean', default: false },
  },
});

function parseCount(option: 'seeds' | 'from'): number {
  if (/^[1-9]\d{0,8}$/.test(values[option])) return Number(values[option]);
  console.error(
    `--${option}: expected a whole number from 1 to 999999999, not "${values[option]}"`,
  );
  process.exit(2);
}

const [seeds, from] = [parseCount('seeds'), parseCount('from')];
installSha256(nativeSha256());
const coverage = createCoverage();
let [done, failed] = [0, 0];
while (done < seeds && !(values.first && failed > 0)) {
  const seed = from + done++;
  try {
    runTieSeed(seed, coverage, values.trace ? console.log : undefined);
  } catch (error) {
    failed += 1;
    console.log(`FAILED seed ${seed}: ${error instanceof Violation ? error.message : error}`);
    console.log(`  repeat: npm run sim -- ties --from ${seed} --seeds 1 --trace`);
    if (values.trace) console.log(error);
  }
  if (done % PROGRESS_SEEDS === 0 && done < seeds) console.log(`${done} seeds, ${failed} failed`);
}
for (const [name, count] of [...coverage.all()].sort()) console.log(`  ${name} ${count}`);
const missing = done >= SEEDS_FOR_COVERAGE ? listUnexercised(coverage) : [];
for (const name of missing) console.log(`NEVER EXERCISED: ${name}`);
const { user, system } = process.cpuUsage();
const cpuMs = Math.round((user + system) / 1000 / done);
console.log(`${done} seeds from ${from}, ${failed} failed, ${cpuMs} ms of CPU a seed`);
process.exitCode = failed + missing.length === 0 ? 0 : 1;

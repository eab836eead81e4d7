// Random feeders and books through both markets that check lines, each accepted trade counted
// anew: the full count. One in fifty as many go through blocks, too. Prints the first fault.
// Run: npm run bench -- lines [--cases 100000] [--seed N]
import { parseArgs } from 'node:util';
import { caseFault, nothingSeen } from '../../state/test/lineCases.js';

const { values } = parseArgs({
  options: { cases: { type: 'string', default: '100000' }, seed: { type: 'string', default: '1' } },
});
const [cases, seed] = [Number(values.cases), Number(values.seed)];
if (![cases, seed].every(Number.isSafeInteger) || cases < 1) {
  console.error('--cases and --seed are whole numbers, and there is at least one case');
  process.exit(2);
}

const COUNTS = { reputation: cases, neighbourhood: cases, chain: Math.ceil(cases / 50) } as const;

for (const through of ['reputation', 'neighbourhood', 'chain'] as const) {
  const [start, seen] = [performance.now(), nothingSeen()];
  for (let number = 0; number < COUNTS[through]; number++) {
    const fault = caseFault(through, { seed, number }, seen);
    if (fault === undefined) continue;
    console.log(fault);
    process.exit(1);
  }
  const seconds = ((performance.now() - start) / 1000).toFixed(1);
  console.log(
    `${through}, seed ${seed}: ${COUNTS[through]} cases, no line exceeded, ${seconds} s; ` +
      `${seen.trades} trades accepted (${seen.later} in later rounds), ${seen.refused} refused; ` +
      `lines left just full ${seen.justFull} times, eased above their capacity ${seen.eased} times`,
  );
}

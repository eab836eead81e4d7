// npm run sim -- light --forged 100000 --honest 10000 [--seed 1]: what a light
// client is told by liars and by honest nodes. Ends with 1 where it believes one lie, or doubts one
// truth.
import { parseArgs } from 'node:util';
import { openCrypto } from '../../../../platform/src/crypto/backend.js';
import { type Tried, tryForgeries } from './run.js';

const { values } = parseArgs({
  options: {
    forged: { type: 'string', default: '100000' },
    honest: { type: 'string', default: '10000' },
    seed: { type: 'string', default: '1' },
  },
});

const crypto = openCrypto((notice) => console.error(notice));
const [seed, forged, honest] = [values.seed, values.forged, values.honest].map(Number) as [
  number,
  number,
  number,
];
const started = performance.now();
const verdicts = tryForgeries({ seed, forged, honest, crypto });

function show(title: string, tried: readonly Tried[]): number {
  const sum = (key: 'tries' | 'believed'): number => tried.reduce((all, one) => all + one[key], 0);
  for (const { name, tries, believed } of tried)
    console.log(
      `  ${String(tries).padStart(6)} tried ${String(believed).padStart(6)} believed  ${name}`,
    );
  console.log(`${title}: ${sum('tries')} tried, ${sum('believed')} believed`);
  return sum('believed');
}

const lies = show('forged', verdicts.forged);
const truths = show('honest', verdicts.honest);
console.log(`seed ${seed}, ${((performance.now() - started) / 1000).toFixed(1)} s`);
process.exitCode = lies === 0 && truths === honest ? 0 : 1;

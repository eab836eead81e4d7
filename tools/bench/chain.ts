// Makes a signed chain for the benchmarks that run real nodes: they take its folder as `--dir`.
// `--earlier N` also keeps the chain as it was after N days, in DIR-N.
//   npm run bench -- chain --dir DIR [--homes 100] [--days 31] [--earlier N]
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { parseCount } from './support/options.js';
import { openSignedChain } from './support/signedChain.js';

const { values } = parseArgs({
  options: {
    dir: { type: 'string' },
    homes: { type: 'string', default: '100' },
    days: { type: 'string', default: '31' },
    earlier: { type: 'string' },
  },
});
if (values.dir === undefined) {
  console.error('--dir: name the folder for the chain');
  process.exit(2);
}
const dir = resolve(values.dir);
const homes = parseCount('homes', values.homes, [2, 20_000]);
const days = parseCount('days', values.days, [1, 4000]);
const earlierDays = values.earlier && parseCount('earlier', values.earlier, [1, days - 1]);
const earlier = earlierDays ? { dir: `${dir}-${earlierDays}`, days: earlierDays } : undefined;
const chain = await openSignedChain(dir, { homes, days }, earlier);
console.log(`${dir}: ${chain.homes} homes, ${chain.days} days, ${chain.height} blocks`);

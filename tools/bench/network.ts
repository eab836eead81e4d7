// Final transactions per second and time to finality of a network of `busbar dev` on this machine:
// its processes over libp2p, and this client, all on the same cores.
//   npm run bench -- network [--rates 500,1500,3000] [--seconds 20] [--accounts 200] [--dir
// DIR]
//     [--warmup 120] [--centres-validate] [--program FILE]
// Before the first rate the network runs warm for `--warmup` seconds: nodes run for years.
// `--program`: bin/busbar.js of another build, to compare two.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { startDevNetwork } from './load/devNetwork.js';
import { figuresText, offerFor } from './load/offer.js';

const { values } = parseArgs({
  options: {
    rates: { type: 'string', default: '500,1500,3000' },
    seconds: { type: 'string', default: '20' },
    warmup: { type: 'string', default: '120' },
    accounts: { type: 'string', default: '200' },
    'centres-validate': { type: 'boolean', default: false },
    program: { type: 'string' },
    dir: { type: 'string' },
  },
});
/** Transactions a second while the network runs warm. */
const WARM_RATE = 1000;

const dir = values.dir ?? mkdtempSync(join(tmpdir(), 'busbar-bench-'));
const network = await startDevNetwork({
  dir,
  accounts: Number(values.accounts),
  processes: values['centres-validate'] ? 4 : 6,
  program: values.program,
});
try {
  console.error(`Warming up for ${values.warmup} s`);
  await offerFor(network, WARM_RATE, Number(values.warmup));
  for (const rate of values.rates.split(',').map(Number))
    console.log(figuresText(await offerFor(network, rate, Number(values.seconds))));
} finally {
  await network.stop();
  if (values.dir === undefined) rmSync(dir, { recursive: true, force: true });
}

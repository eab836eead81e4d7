// The time from sending one transfer until a subscriber hears that it is final, on chains from
// `busbar setup` with one validator and with four. Needs Linux.
//   npm run bench -- finality
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assert } from '../../core/src/assert.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { offerFor } from './load/offer.js';
import { startSetupNetwork } from './load/setupNetwork.js';

const ACCOUNTS = 20;
/** The busy load comes first, and so warms the nodes up for the idle one. */
const LOADS = [
  { name: '20 transfers a second', rate: 20, seconds: 20 },
  { name: 'an idle chain', rate: 0.5, seconds: 30 },
];

const parent = mkdtempSync(join(tmpdir(), 'busbar-finality-'));
process.once('exit', () => rmSync(parent, { recursive: true, force: true }));

for (const validators of [1, 4]) {
  console.error(`Starting a chain; validators: ${validators}`);
  const dir = mkdtempSync(join(parent, 'network-'));
  const network = await startSetupNetwork(dir, ACCOUNTS, PROGRAM, validators);
  for (const { name, rate, seconds } of LOADS) {
    const { lost, p50Ms } = await offerFor(network, rate, seconds);
    assert(lost === 0, `${lost} transfers did not become final`);
    console.log(`validators: ${validators}, ${name}: final after ${p50Ms.toFixed(0)} ms (median)`);
  }
  await network.stop();
}

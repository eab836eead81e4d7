// Kills one node of four with -9 wherever it writes, one moment after the other, while homes pay
// and trade: before each call, while it is under way, after it. Each time: is every final block in
// the folder, does the next process vote, was anything signed twice?
//   npm run bench -- writePoints [--situation WORDS] [--only WORDS] [--keep]
//     [--layout tree|sheets]
// `--situation`, `--only`: the situations, and the moments, with these words in their names. Ends
// with 1 where a check failed, or where nobody came to a place.
import { rmSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { publicKeyIn } from '../../lab/src/network/files.js';
import { compareBytes } from '../../core/src/bytes.js';
import { ProtocolError } from '../../core/src/errors.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { type Course, goThrough, told } from '../../test/crash/goThrough.js';
import { Orders } from '../../test/crash/orders.js';
import { nodeSituations } from '../../test/crash/situations.js';
import { makeStrangers } from '../../test/crash/strangers.js';
import { checkSigned, Victim } from '../../test/crash/victim.js';
import { Chronicle } from '../../test/e2e/chronicle.js';
import { chainIdOf } from '../../test/e2e/desk.js';
import { DevNetwork } from '../../test/e2e/devNetwork.js';
import { Traffic } from '../../test/e2e/traffic.js';
import { firstBlock } from '../../test/released/pay.js';
import { Processes } from '../../test/released/processes.js';
import { LAYOUTS } from '../../core/src/sheets.js';
import { parseChoice } from './support/options.js';

const { values } = parseArgs({
  options: {
    layout: { type: 'string', default: 'sheets' },
    situation: { type: 'string', default: '' },
    only: { type: 'string', default: '' },
    keep: { type: 'boolean', default: false },
  },
});
const layout = parseChoice('layout', values.layout, LAYOUTS);
const STRANGERS = ['validator-1', 'validator-2'] as const;

async function network(): Promise<Processes> {
  // Makes the files; its processes are replaced by some that can be stopped one by one.
  const made = new DevNetwork({
    rate: 60,
    homes: 8,
    layout,
    more: ['--centres-validate'],
  });
  await made.up();
  await made.down();
  const net = await Processes.begin(made.dir);
  makeStrangers(net.dir, STRANGERS);
  return net;
}

const net = await network();
// The lower key dials first, and only who dials notes where the other one listens.
const [one, other] = STRANGERS;
const VICTIM =
  compareBytes(publicKeyIn(net.dir, one), publicKeyIn(net.dir, other)) < 0 ? one : other;
try {
  const others = net.names.filter((name) => name !== VICTIM);
  const victim = new Victim(net, VICTIM);
  await Promise.all([victim.live(), ...others.map((name) => net.start(name, PROGRAM))]);
  await firstBlock(net, VICTIM);
  const traffic = new Traffic(net, await chainIdOf(net.client('centre')));
  const chronicle = new Chronicle(net);
  chronicle.begin();
  traffic.begin();
  const say = (line: string): void => console.log(line);
  const course: Course = {
    ...{ orders: new Orders(net.dir), only: values.only, tried: new Set(), owed: new Set(), say },
    counts: { killed: 0, failed: 0, missed: 0 },
  };
  const chosen = nodeSituations(victim).filter(({ name }) => name.includes(values.situation));
  for (const situation of chosen) await goThrough(situation, course);
  await victim.forget();
  await traffic.end();
  await chronicle.end();
  await chronicle.compare();
  console.log(`\n${chronicle.size} heights: one hash each, on every node`);
  console.log(`${checkSigned(net.dir)} places signed, each for one value`);
  console.log(`transactions: ${JSON.stringify(await traffic.audit('centre'))}`);
  process.exitCode = told(course.counts, say) ? 0 : 1;
} catch (error) {
  if (!(error instanceof ProtocolError)) throw error;
  console.log(`${net.logOf(VICTIM).slice(-2000)}\nfailed: ${error.code}: ${error.message}`);
  process.exitCode = 1;
} finally {
  await net.close();
  if (values.keep) console.log(net.dir);
  else rmSync(net.dir, { recursive: true, force: true });
}
// After a failure there are still some who ask the processes.
process.exit();

// Bad days of a community, each once on real processes: what the specification promises, and what
// happened.
//   npm run bench -- badDays [NAME ...] [--keep]
// Without a name all of them, one after the other. Ends with 1 where something else happened.
import { parseArgs } from 'node:util';
import { ProtocolError } from '../../core/src/errors.js';
import { OwnNodes } from '../../test/e2e/ownNodes.js';
import { allKilled } from './badDays/allKilled.js';
import { clocks } from './badDays/clocks.js';
import { comeAndGo } from './badDays/comeAndGo.js';
import type { BadDay } from './badDays/day.js';
import { expired } from './badDays/expired.js';
import { idle } from './badDays/idle.js';
import { lostSignState } from './badDays/lostSignState.js';
import { sevenOfItsOwn } from './badDays/sevenOfItsOwn.js';
import { suspended } from './badDays/suspended.js';
import { twoProposals } from './badDays/twoProposals.js';

const DAYS: Readonly<Record<string, BadDay>> = {
  'come-and-go': comeAndGo,
  'lost-sign-state': lostSignState,
  'all-killed': allKilled,
  idle,
  suspended,
  expired,
  clocks,
  'two-proposals': twoProposals,
  'seven-of-its-own': sevenOfItsOwn,
};

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { keep: { type: 'boolean', default: false } },
});
const unknown = positionals.filter((name) => !Object.hasOwn(DAYS, name));
if (unknown.length > 0) {
  console.error(`${unknown.join(', ')}: expected names out of ${Object.keys(DAYS).join(', ')}`);
  process.exit(2);
}

/** Whether it ended as promised. */
async function play(name: string, { rule, promises, run }: BadDay): Promise<boolean> {
  const nodes = new OwnNodes();
  const started = performance.now();
  const say = (what: string): void => {
    const seconds = ((performance.now() - started) / 1000).toFixed(0);
    console.log(`${name} (${rule}): ${promises}. ${what} (${seconds} s)`);
  };
  try {
    say(`So it was: ${await run(nodes)}`);
    return true;
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    console.error(nodes.tails());
    say(`NOT SO: ${error.message}`);
    return false;
  } finally {
    if (values.keep) console.error(nodes.dir);
    await nodes.close(values.keep);
  }
}

for (const [name, day] of Object.entries(DAYS))
  if ((positionals.length === 0 || positionals.includes(name)) && !(await play(name, day)))
    process.exitCode = 1;

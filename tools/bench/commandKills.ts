// Kills the commands that keep and bring back what a node has (backup, restore, snapshot)
// with -9 wherever they write, one moment after the other. Given again, each must come to its end.
//   npm run bench -- commandKills [--command WORDS]
// Ends with 1 where a check failed, or where a command never came to a moment again.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { present } from '../../core/src/assert.js';
import { commandSituations } from '../../test/crash/commands.js';
import { type Course, goThrough, told } from '../../test/crash/goThrough.js';
import { Orders } from '../../test/crash/orders.js';
import { releases, unpackNetwork } from '../../test/released/stored.js';

const { values } = parseArgs({ options: { command: { type: 'string', default: '' } } });
const parent = mkdtempSync(join(tmpdir(), 'busbar-commands-'));
const say = (line: string): void => console.log(line);
try {
  // The folders of nodes that have run.
  const dir = unpackNetwork(present(releases().at(-1), 'a release'), 'call', parent);
  const course: Course = {
    ...{ orders: new Orders(dir), only: '', tried: new Set(), say },
    counts: { killed: 0, failed: 0, missed: 0 },
  };
  for (const situation of await commandSituations(course.orders))
    if (situation.name.includes(values.command)) await goThrough(situation, course);
  process.exitCode = told(course.counts, say) ? 0 : 1;
} finally {
  rmSync(parent, { recursive: true });
}

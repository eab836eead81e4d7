// A command that was killed where it writes can be given again: `restore`, while its node gets a
// state. All commands, at all moments: tools/bench/commandKills.ts.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { present } from '../../core/src/assert.js';
import { commandSituations } from '../crash/commands.js';
import { goThrough } from '../crash/goThrough.js';
import { Orders } from '../crash/orders.js';
import { releases, unpackNetwork } from '../released/stored.js';

test('a restore that was killed is given again', async (t) => {
  const parent = mkdtempSync(join(tmpdir(), 'busbar-killed-'));
  t.after(() => rmSync(parent, { recursive: true }));
  const dir = unpackNetwork(present(releases().at(-1), 'a release'), 'call', parent);
  const orders = new Orders(dir);
  const counts = { killed: 0, failed: 0, missed: 0 };
  const restore = (await commandSituations(orders)).find(({ name }) => name === 'restore');
  const say = (line: string): void => t.diagnostic(line);
  const only = 'during store a state';
  await goThrough(present(restore, 'restore'), { orders, only, tried: new Set(), counts, say });
  assert.deepEqual(counts, { killed: 1, failed: 0, missed: 0 });
});

// What a demo cannot be is refused before anything is measured, started, written or removed.
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import * as demo from '../src/commands/demo.js';
import { writeJson } from '../../lab/src/network/files.js';
import { runCommand } from './run.js';
import { networkPaths } from '../../operator/src/connection/networkPaths.js';

test('a wrong price or market leaves the last demo where it is', async () => {
  const cwd = process.cwd();
  const dir = mkdtempSync(join(tmpdir(), 'busbar-demo-'));
  const last = join(dir, 'demo-data');
  const refused = async (...args: string[]) => (await runCommand([demo], ['demo', ...args])).code;
  try {
    process.chdir(dir);
    assert.equal(await refused('--retail', '0.05', '--dir', 'new'), 'PARAM_RANGE');
    assert.ok(!existsSync('new'));
    mkdirSync(last);
    writeJson(networkPaths(last).plan, { format: 1, kind: 'demo' });
    assert.equal(await refused('--retail', '0.05'), 'PARAM_RANGE');
    assert.equal(await refused('--market', 'bazaar'), 'USAGE');
    const idle = await runCommand([demo], ['demo', '--season', 'summer']);
    assert.match(idle.message, /^--season can only be used with --data/);
    assert.ok(existsSync(networkPaths(last).plan));
  } finally {
    process.chdir(cwd);
    rmSync(dir, { recursive: true });
  }
});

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
  const refused = async (...args: string[]) =>
    (await runCommand([demo], ['demo', '--homes', '2', ...args])).code;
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
    for (const [setting, message] of [
      ['wearPerKwh=abc', /^devices\.battery\.wearPerKwh/],
      ['wearPerKwh=0.0400001', /^devices\.battery\.wearPerKwh/],
      ['capacityKwh=-1', /capacityKwh.*0\.1/],
    ] as const) {
      const args = ['demo', '--homes', '2', '--batteries', '1', '--device', `battery.${setting}`];
      assert.match((await runCommand([demo], args)).message, message);
    }
    for (const [args, code, words] of [
      ['3', 'USAGE', /--regions: expected a whole number from 1 to 2/],
      ['2 --market metered', 'WRONG_MECHANISM', /^--market metered cannot be used with --regions/],
      ['2 --market sharing', 'WRONG_MECHANISM', /^--market sharing cannot be used with --regions/],
      ['2 --batteries 1', 'USAGE', /^--batteries does not apply to --regions 2/],
      ['2 --from 97', 'USAGE', /the day has only 96 periods/],
      ['2 --dir demo-data', 'CONFIG', /--regions 2 cannot continue one/],
    ] as const) {
      const result = await runCommand([demo], ['demo', '--regions', ...args.split(' ')]);
      assert.equal(result.code, code, args);
      assert.match(result.message, words);
    }
    for (const [args, words] of [
      ['005', /^--paper: expected one of 000, 001, 002, 003, 004/],
      ['000 --homes 4', /^--homes does not apply to --paper/],
      ['000 --dir demo-data', /already holds a network, and --paper needs a new one/],
    ] as const)
      assert.match(
        (await runCommand([demo], ['demo', '--paper', ...args.split(' ')])).message,
        words,
      );
    assert.ok(existsSync(networkPaths(last).plan));
  } finally {
    process.chdir(cwd);
    rmSync(dir, { recursive: true });
  }
});

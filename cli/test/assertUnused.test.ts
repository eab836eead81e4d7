// `busbar keys assert-unused`: nothing is written unless an operator says so.
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import * as init from '../src/commands/init.js';
import * as keys from '../src/commands/keys.js';
import { runCommand } from './run.js';

test('consensus 8.4: the command wants a yes, a height, and a node in doubt', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-keys-'));
  const run = (...args: string[]) => runCommand([init, keys], args);
  const config = join(dir, 'v1', 'node.toml');
  const vouch = (height: string, ...more: string[]) =>
    run('keys', 'assert-unused', '--config', config, '--height', height, ...more);
  try {
    await run('init', join(dir, 'v1'), '--name', 'v1', '--plain');
    assert.equal((await vouch('7')).code, 'USAGE');
    assert.equal((await vouch('-7', '--yes')).code, 'USAGE');
    assert.ok(!existsSync(join(dir, 'v1', 'data', 'sign-state')));
    assert.match((await vouch('7', '--yes')).out, /v1 will vote again from height 8/);
    assert.ok(existsSync(join(dir, 'v1', 'data', 'sign-state')));
  } finally {
    rmSync(dir, { recursive: true });
  }
});

// The short form of the drill: one community of each kind. The first has a second accident, which
// comes after blocks have expired.
// The gate runs: /^each fault/
// The gate runs: /seed 0$/
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { applyFault, FAULTS } from '../drill/faults.js';
import { noNamespaces } from './namespaces.js';

const MAIN = fileURLToPath(new URL('../drill/main.js', import.meta.url));

test('each fault that the drill can put back has its place in the bundle', () => {
  for (const name of Object.keys(FAULTS)) assert.ok(applyFault(name).text.length > 0);
});

for (const [seed, months] of ['2', '1'].entries())
  test(`the drill passes seed ${seed}`, { skip: noNamespaces }, () => {
    const args = [MAIN, '--from', String(seed), '--seeds', '1', '--months', months, '--hourly'];
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    assert.equal(status, 0, stdout + stderr);
  });

// What can stand for a public key: key files, and what is handed to others.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { publicKeyIn } from '../../operator/src/keys/keyInfo.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-'));
after(() => rmSync(dir, { recursive: true }));

const key = join(dir, 'oak.json');
const shown = join(dir, 'shown.json');

function busbar(...args: readonly string[]): string {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['bin/busbar.js', ...args], {
    encoding: 'utf8',
  });
  assert.equal(status, 0, stderr);
  return stdout;
}

test('what keys show prints stands for the key, and has no secret', () => {
  busbar('keys', 'new', key, '--plain');
  writeFileSync(shown, busbar('keys', 'show', key, '--json'));
  assert.deepEqual(publicKeyIn(shown), publicKeyIn(key));
  const { secret } = JSON.parse(readFileSync(key, 'utf8')) as { secret: string };
  assert.ok(!readFileSync(shown, 'utf8').includes(secret));
});

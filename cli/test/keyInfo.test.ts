// What can stand for a public key and for an account: key files, and what is handed to others.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { sha256 } from '../../core/src/hash.js';
import { accountIdOf, printAccount } from '../../core/src/ids.js';
import { accountNamed, publicKeyIn } from '../../operator/src/keys/keyInfo.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-'));
after(() => rmSync(dir, { recursive: true }));

const chainId = sha256(new Uint8Array(1));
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

test('an account is named by its id or by its key', () => {
  const id = accountIdOf(chainId, publicKeyIn(key));
  for (const text of [key, shown, printAccount(id)])
    assert.equal(toHex(accountNamed(text, chainId)), toHex(id));
  assert.throws(() => accountNamed(join(dir, 'nobody.json'), chainId), { code: 'NOT_FOUND' });
});

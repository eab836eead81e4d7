// Operators work as root in the folder of a service that runs as another user: what they leave
// there has to be writable for it.
import assert from 'node:assert/strict';
import { chownSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { giveTo, ownerOf } from '../src/process/owner.js';
import { assertKeyUnused } from '../src/signer/assertUnused.js';
import { exportFrom } from '../src/snapshot/folder.js';
import { openStore } from '../src/store/open.js';

const SERVICE = 12_345;
const skip = process.getuid?.() === 0 ? false : 'only root can give files away';

test('what root makes in the folder of a service belongs to the service', { skip }, async () => {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-owner-'));
  try {
    chownSync(dir, SERVICE, SERVICE);
    const data = join(dir, 'data');
    assert.equal(ownerOf(join(data, 'store')).uid, SERVICE);
    await assertKeyUnused(data, 5n);
    const names = readdirSync(dir, { recursive: true, encoding: 'utf8' });
    assert.ok(names.includes(join('data', 'sign-state')));
    for (const name of names) assert.equal(statSync(join(dir, name)).uid, SERVICE, name);
    const running = await openStore(data, assert.fail);
    giveTo({ uid: SERVICE, gid: SERVICE }, data);
    await assert.rejects(exportFrom(data, join(dir, 'file')), { code: 'STORE_LOCKED' });
    await running.close();
    for (const name of readdirSync(data, { recursive: true, encoding: 'utf8' }))
      assert.equal(statSync(join(data, name)).uid, SERVICE, `${name}, of a node that runs`);
    const own = join(dir, 'own');
    mkdirSync(own);
    giveTo({ uid: 0, gid: 0 }, dir);
    assert.equal(statSync(own).uid, 0);
    assert.equal(statSync(data).uid, SERVICE, 'the folder of root itself is left as it is');
  } finally {
    rmSync(dir, { recursive: true });
  }
});

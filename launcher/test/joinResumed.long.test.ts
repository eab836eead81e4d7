// A home comes back while the operator's admission has created its account, but not its meter.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { toHex } from '../../core/src/bytes.js';
import { publicKeyOf } from '../../core/src/ed25519.js';
import { makeKeys } from '../../home/src/folder/keys.js';
import { readHomeInvitation } from '../../home/src/join/invitation.js';
import { joinChain } from '../../home/src/join/join.js';
import { startTestConsole } from '../../community/test/console.js';

test('a join that resumes between the account and the meter goes on waiting', async (t) => {
  const site = await startTestConsole({ market: 'metered' });
  const dir = mkdtempSync(join(tmpdir(), 'busbar-join-'));
  t.after(() => site.stop().finally(() => rmSync(dir, { recursive: true })));
  const { file } = await site.call('members_invite', { name: 'Member 1', maxImport: '17' });
  const keys = makeKeys();
  const key = toHex(publicKeyOf(keys.owner));
  const admit = ['admit', '--public-key', key, '--max-import', '17', '--dir', site.dir, '--wait'];
  await promisify(execFile)(process.execPath, ['bin/busbar.js', ...admit]);
  let admission: Promise<unknown> | undefined;
  const account = await joinChain({
    dir,
    keys,
    name: 'home',
    invitation: readHomeInvitation(file, false).invitation,
    house: { number: '000000000001', maxImportW: 0n, maxExportW: 0n, green: false },
    meter: { kind: 'post' },
    read: async () => ({ importWh: 0n, exportWh: 0n, readMs: Date.now() }),
    onTrouble: () => undefined,
    onWaiting({ number, digits }) {
      admission = site.call('members_admit', { number: Number(number), digits });
    },
  });
  await (admission ?? assert.fail('it did not wait'));
  assert.match(account, /^bb1/);
});

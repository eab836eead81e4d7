// What saves a node destroys no other file.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { writePack } from '../../node/src/backup/pack.js';
import { encodePart } from '../../node/src/snapshot/form.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { checkReplaceable } from '../../formats/src/files/overwrite.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-overwrite-'));
const file = join(dir, 'grid.json');
after(() => rmSync(dir, { recursive: true }));

for (const command of [['backup'], ['snapshot', 'export']])
  test(`${command.join(' ')} leaves a key file alone`, () => {
    writeFileSync(file, '{"key":1}');
    const args = [PROGRAM, ...command, file, '--dir', dir];
    assert.match(String(spawnSync(process.execPath, args).stderr), /USAGE: .*would be overwritten/);
    assert.equal(readFileSync(file, 'utf8'), '{"key":1}');
  });

test('each takes the place of its own kind alone', async () => {
  await writePack(file, []);
  checkReplaceable(file, 'backup');
  assert.throws(() => checkReplaceable(file, 'snapshot'), { code: 'USAGE' });
  const leaf = { kind: 1, key: new Uint8Array(0), value: new Uint8Array(0) };
  for (const leaves of [0, 15, 16, 70_000]) {
    writeFileSync(file, encodePart(new Array(leaves).fill(leaf)));
    checkReplaceable(file, 'snapshot');
    assert.throws(() => checkReplaceable(file, 'backup'), { code: 'USAGE' });
  }
});

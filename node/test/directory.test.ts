// Creating directories: in a deleted working directory it fails, and does not try for ever.
import assert from 'node:assert/strict';
import { mkdtempSync, rmdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { createDirectories } from '../../platform/src/directory.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-directory-'));
after(() => rmSync(dir, { recursive: true }));

test('missing directories are created for their owner alone, and a file is refused', () => {
  const path = join(dir, 'a', 'b');
  assert.equal(createDirectories(path), join(dir, 'a'));
  assert.equal(statSync(path).mode & 0o777, 0o700);
  assert.equal(createDirectories(path), undefined);
  writeFileSync(join(dir, 'file'), '');
  assert.throws(() => createDirectories(join(dir, 'file')), { code: 'EEXIST' });
  assert.throws(() => createDirectories(join(dir, 'file', 'a')), { code: 'ENOTDIR' });
});

test('a deleted working directory is an error', (t) => {
  const [here, gone] = [process.cwd(), mkdtempSync(join(dir, 'gone-'))];
  t.after(() => process.chdir(here));
  process.chdir(gone);
  rmdirSync(gone);
  assert.throws(() => createDirectories('./history/trades'), { code: 'ENOENT' });
});

// Pipes and devices report no size, and must meet the same limits as regular files.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { readIfThere } from '../../home/src/folder/durable.js';
import { readCycle } from '../../home/src/meters/simulated.js';
import { loadOptions } from '../../node/src/config.js';
import { readKeyFile } from '../../platform/src/keyfile.js';
import { readBytes } from '../src/files/read.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-bounded-'));
after(() => rmSync(dir, { recursive: true }));

function createFile(bytes: Uint8Array): string {
  const file = join(mkdtempSync(join(dir, 'file-')), 'content');
  writeFileSync(file, bytes);
  return file;
}

function createPipe(bytes: Uint8Array): string {
  const file = createFile(bytes);
  const pipe = `${file}.pipe`;
  execFileSync('mkfifo', ['-m', '600', pipe]);
  spawn('sh', ['-c', 'cat "$0" > "$1"', file, pipe], { stdio: 'ignore' });
  return pipe;
}

test('files and pipes are read up to the limit, and refused one byte above it', () => {
  for (const create of [createFile, createPipe])
    for (const size of [0, 1, 65_537, 200_000]) {
      const bytes = Buffer.alloc(size, 'seven b');
      assert.deepEqual(readBytes(create(bytes), size), bytes);
      if (size === 0) continue;
      const file = create(bytes);
      const message = `${file}: file is larger than ${size - 1} bytes`;
      assert.throws(() => readBytes(file, size - 1), { code: 'TOO_LARGE', message });
    }
});

test('an endless device is refused with the code of its reader', () => {
  const message = /\/dev\/zero: file is (larger than \d+ bytes|too large)/;
  assert.throws(() => readBytes('/dev/zero', 4096), { code: 'TOO_LARGE', message });
  assert.throws(() => loadOptions('/dev/zero'), { code: 'CONFIG', message });
  assert.throws(() => readIfThere('/dev/zero'), { code: 'FILE_FORMAT', message });
  assert.throws(() => readCycle('/dev/zero'), { code: 'FILE_FORMAT', message });
});

test('a private pipe meets the limit of a key file', () => {
  const pipe = createPipe(Buffer.alloc(100_000, ' '));
  assert.throws(() => readKeyFile(pipe, {}), { code: 'KEY_FILE', message: /too large/ });
});

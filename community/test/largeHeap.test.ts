// The commands that start a large community replace their process by one with a larger heap limit.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { loadOptions } from '../../node/src/config.js';
import { nativeModule } from '../../node/src/crypto/native.js';
import { listHeapArguments } from '../../node/src/process/heap.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { until } from '../../test/support/until.js';
import { startTestConsole } from './console.js';

const [FLAG = ''] = listHeapArguments();
const canReplace = 'execve' in process || nativeModule()?.replaceProcess !== undefined;
const skip = process.platform !== 'linux' || FLAG === '' || !canReplace;

const hasFlag = (pid?: number): boolean =>
  readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes(FLAG);

test('start and run give only a large community the larger heap', { skip }, async (t) => {
  const site = await startTestConsole();
  t.after(() => site.stop());
  assert.equal(hasFlag(site.pid), false);
  await site.halt();
  writeFileSync(join(loadOptions(site.dir).dataDir, 'large-community'), '');
  for (const words of [['start'], ['run', '--port', '0', '--host', '127.0.0.1']]) {
    const node = spawn(process.execPath, [PROGRAM, ...words, '--dir', site.dir]);
    t.after(() => node.kill('SIGKILL'));
    let log = '';
    node.stdout.on('data', (text) => {
      log += text;
    });
    await until('the console in the log', () => log.includes(site.url), 120_000);
    assert.ok(hasFlag(node.pid), words[0]);
    node.kill();
    assert.deepEqual(await once(node, 'exit'), [0, null]);
  }
});

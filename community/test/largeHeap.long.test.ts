// The heap limits of a community's process, with the real commands.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { loadOptions } from '../../node/src/config.js';
import { listHeapArguments } from '../../node/src/process/heap.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { until } from '../../test/support/until.js';
import { startTestConsole } from './console.js';

const [FLAG = ''] = listHeapArguments();
const skip = process.platform !== 'linux' || FLAG === '';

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

const EXHAUST_JOB_THREAD = `setImmediate(() => {
  if (process.argv[1]?.endsWith('jobWorker.js'))
    for (const kept = []; ; ) kept.push(new Array(100_000).fill(0));
});`;

test('a job that runs out of memory fails, and the node continues', async (t) => {
  const hook = join(mkdtempSync(join(tmpdir(), 'busbar-heap-')), 'hook.cjs');
  t.after(() => rmSync(dirname(hook), { recursive: true }));
  writeFileSync(hook, EXHAUST_JOB_THREAD);
  process.env.NODE_OPTIONS = `--max-old-space-size=200 --require ${hook}`;
  const site = await startTestConsole().finally(() => delete process.env.NODE_OPTIONS);
  t.after(() => site.stop());
  await assert.rejects(site.call('backups_create', {}), { code: 'OWN_FAULT' });
  await until('the cause in the log', () => site.log.includes('ERR_WORKER_OUT_OF_MEMORY'));
  await site.call('session', {});
});

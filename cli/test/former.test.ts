// A directory whose network still runs is left as it is; what a killed run left behind is ended.
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type TestContext, test } from 'node:test';
import { nodePaths, writeJson } from '../../lab/src/network/files.js';
import { endFormerRun, removeFormer } from '../../lab/src/network/former.js';
import { addressOf } from '../../operator/src/connection/client.js';
import { networkPaths } from '../../operator/src/connection/networkPaths.js';

const silent = (text: string): void => assert.fail(text);

/** A process with these words in its command line, until the test ends. */
async function running(t: TestContext, ...words: string[]): Promise<ChildProcess> {
  const script = 'console.log(); setInterval(() => {}, 1000)';
  const child = spawn(process.execPath, ['-e', script, ...words]);
  t.after(() => child.kill('SIGKILL'));
  // At the event `spawn`, the kernel may not have set the command line yet.
  await once(child.stdout, 'data');
  return child;
}

function directory(t: TestContext, run?: { supervisor: number; isStopping: boolean }): string {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-former-'));
  t.after(() => rmSync(dir, { recursive: true, force: true }));
  const nodes = [{ name: 'centre' }, { name: 'standby' }];
  writeJson(networkPaths(dir).plan, { format: 1, kind: 'demo', nodes });
  writeJson(networkPaths(dir).endpoints, []);
  if (run !== undefined) writeJson(join(dir, 'run.json'), run);
  return dir;
}

test('a network that runs keeps its endpoints and its directory', async (t) => {
  const { pid = 0 } = await running(t, 'busbar');
  const dir = directory(t, { supervisor: pid, isStopping: false });
  await assert.rejects(endFormerRun(dir, silent), { code: 'STORE_LOCKED' });
  await assert.rejects(removeFormer(dir, 'demo', silent), { code: 'STORE_LOCKED' });
  assert.ok(existsSync(networkPaths(dir).endpoints));
  assert.ok(existsSync(join(dir, 'run.json')));
});

test('a command that needs the nodes of an ended demo says how to keep them', (t) => {
  const dir = directory(t);
  rmSync(networkPaths(dir).endpoints);
  assert.throws(() => addressOf({ dir }), /no node to ask; run the demo on a terminal/);
});

test('a run that is stopping is waited for, and that is said at once', async (t) => {
  const child = await running(t, 'busbar');
  const { pid = 0 } = child;
  const dir = directory(t, { supervisor: pid, isStopping: true });
  const said: string[] = [];
  const over = endFormerRun(dir, (text) => said.push(text));
  assert.deepEqual(said, [`${dir}: process ${pid} is still stopping its network; waiting for it`]);
  // Longer than a run is given that does not say so.
  await sleep(1500);
  child.kill();
  assert.deepEqual(await over, []);
  assert.equal(said.length, 1);
});

test('nodes that share a process are told once to end', async (t) => {
  const dir = directory(t);
  const names = ['centre', 'standby'];
  const configs = names.flatMap((name) => ['--config', nodePaths(dir, name).config]);
  const left = await running(t, 'start', ...configs);
  const ended = once(left, 'exit');
  writeJson(networkPaths(dir).control, {});
  assert.deepEqual(await endFormerRun(dir, silent), names);
  assert.ok(!existsSync(networkPaths(dir).control));
  assert.deepEqual(await ended, [null, 'SIGTERM']);
});

test('nodes that a killed run left behind end before their directory goes', async (t) => {
  // Killed while it started them, it had no time to note who they are.
  const dir = directory(t);
  const { config } = nodePaths(dir, 'centre');
  const left = await running(t, 'start', '--config', config);
  const reader = await running(t, config);
  await assert.rejects(removeFormer(dir, 'dev', silent), { code: 'CONFIG' });
  assert.equal(left.exitCode ?? left.signalCode, null);
  const ended = once(left, 'exit');
  await removeFormer(dir, 'demo', silent);
  assert.deepEqual(await ended, [null, 'SIGTERM']);
  assert.equal(reader.exitCode ?? reader.signalCode, null);
  assert.ok(!existsSync(dir));
});

test('a demo of two regions is removed, unless the directory holds anything else', async (t) => {
  const dir = join(directory(t), 'both');
  mkdirSync(dir);
  for (const name of ['village', 'town']) renameSync(directory(t), join(dir, name));
  writeJson(join(dir, 'mine.json'), {});
  await assert.rejects(removeFormer(dir, 'demo', silent), { code: 'CONFIG' });
  renameSync(join(dir, 'mine.json'), join(dir, 'report.html'));
  await removeFormer(dir, 'demo', silent);
  assert.ok(!existsSync(dir));
});

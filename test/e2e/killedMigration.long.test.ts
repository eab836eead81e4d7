// The first start after an update, killed wherever it writes: the next start finishes the
// migration, and a restore point has the register as the earlier release left it.
// The gate runs: /between the options and the mark/
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import { editNodeFile } from '../../community/src/office/nodeFile.js';
import { isRegisterCurrent } from '../../community/src/office/openRegister.js';
import { restoreBackup } from '../../node/src/backup/restore.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { ORDER, REACHED, watchedBy } from '../crash/hook.js';
import { Community, createClockEnv, moveToFreePorts } from '../released/community.js';
import { missing } from '../released/questions.js';
import { unpackArchive } from '../released/stored.js';
import { createTempFolder } from '../support/tempFolder.js';
import { until } from '../support/until.js';

/** This release wrote daily files. The option is one that a later release has retired. */
async function unpackCommunity() {
  const parent = createTempFolder('migration');
  unpackArchive('a219cf1', 'communities/sharing', parent);
  const { stoppedMs, answers } = JSON.parse(readFileSync(join(parent, 'recorded.json'), 'utf8'));
  const community = new Community(parent, PROGRAM, stoppedMs);
  await moveToFreePorts(community);
  editNodeFile(join(community.dir, 'node.toml'), (file) => {
    Object.assign(file.console ?? assert.fail(), { continuousBackups: false });
  });
  return { community, answers };
}

function startWatched({ dir, parent }: Community) {
  const [watch, clock] = [watchedBy(parent), createClockEnv(join(parent, 'clock'))];
  const env = { ...watch, ...clock, NODE_OPTIONS: `${clock.NODE_OPTIONS} ${watch.NODE_OPTIONS}` };
  const args = [PROGRAM, 'setup', '--dir', dir, '--no-service', '--json'];
  return spawn(process.execPath, args, { cwd: parent, env: { ...env, HOME: parent } });
}

async function assertUnmigratedPoint({ dir, parent }: Community) {
  const folder = join(dir, 'backups');
  const [first] = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.point'))
    .sort();
  const restored = join(parent, 'restored');
  await restoreBackup(join(folder, first ?? assert.fail('no point')), restored, async () => {});
  assert.equal(readdirSync(join(restored, 'register')).includes('register.db'), true);
  assert.equal(isRegisterCurrent(restored), false);
}

/** `kill` gets the process, unless `order` names the write at which it dies. */
async function killAndOpen(t: TestContext, order: string | number) {
  const { community, answers } = await unpackCommunity();
  t.after(() => community.stop());
  if (typeof order === 'string') writeFileSync(join(community.parent, ORDER), order);
  const node = startWatched(community);
  const exit = once(node, 'exit');
  if (typeof order === 'number') await pause(order).then(() => node.kill('SIGKILL'));
  const timer = setTimeout(() => node.kill('SIGTERM'), 60_000);
  assert.equal((await exit)[1], 'SIGKILL', `${order} was not reached`);
  clearTimeout(timer);
  await community.start();
  assert.deepEqual(missing(answers, await community.describe(), false), []);
  await community.stop();
  assert.doesNotMatch(readFileSync(join(community.dir, 'node.toml'), 'utf8'), /continuousBackups/);
  await assertUnmigratedPoint(community);
  rmSync(community.parent, { recursive: true });
}

const MARK = 'rename to community/data/release';

test('killed between the options and the mark of the release', (t) =>
  killAndOpen(t, `before ${MARK}`));

test('killed at each write of the migration, and at times between', async (t) => {
  const { community } = await unpackCommunity();
  const [node, startMs] = [startWatched(community), performance.now()];
  await once(node.stdout, 'data');
  await until('the migrated register', () => isRegisterCurrent(community.dir));
  const tookMs = performance.now() - startMs;
  node.kill('SIGKILL');
  const reached = readFileSync(join(community.parent, REACHED), 'utf8').split('\n');
  const points = new Set(reached.slice(0, reached.indexOf(`after ${MARK}`) + 1));
  const writes = [...points].filter((point) => point.startsWith('after'));
  assert.ok(writes.includes('after rename to community/node.toml'), writes.join('\n'));
  // Other threads write the restore point and migrate the register.
  const times = Array.from({ length: 8 }, (_, i) => Math.round((tookMs * (i + 3)) / 10));
  for (const order of [...writes, ...times])
    await t.test(`${order}`, (one) => killAndOpen(one, order));
});

// Opens a community that a release stored, and does its tasks as its operator would.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { needsEncryption } from '../../community/src/recovery/encryption.js';
import { findSettings } from '../../community/src/register/settings.js';
import { SETUP_RETENTION } from '../../core/src/retention.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import { DAY_MS, HOUR_MS } from '../../core/src/time.js';
import { openClient } from '../../operator/src/connection/client.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { Community, moveToFreePorts } from '../released/community.js';
import { unpackArchive } from '../released/stored.js';
import { createTempFolder } from '../support/tempFolder.js';
import { until } from '../support/until.js';

/** A little more than the longest idle time of a stored chain. */
const IDLE_MS = 121_000;

export async function openStored(t: TestContext, release: string, archive: string) {
  const parent = createTempFolder('older');
  unpackArchive(release, archive, parent);
  const { stoppedMs, answers } = JSON.parse(readFileSync(join(parent, 'recorded.json'), 'utf8'));
  const community = new Community(parent, PROGRAM, stoppedMs);
  t.after(() => community.stop());
  await moveToFreePorts(community);
  // The height of an upgrade follows from the pace of blocks, which was high in the recording.
  await community.advanceTo(stoppedMs + DAY_MS);
  return { community, answers };
}

/** Returns its output, whatever it finds. */
export async function runDoctor(community: Community, dir = community.dir): Promise<string> {
  const args = ['doctor', '--dir', dir];
  return community.run(...args).catch((error) => error.stdout || assert.fail(error));
}

export async function listTaskNames({ site }: Community): Promise<string[]> {
  return (await site.call('settings_missing', {})).tasks.map(({ name }) => name);
}

/** An upgrade begins at a height, so the clock moves from one idle block to the next. */
async function reachNewestRules(community: Community): Promise<void> {
  const client = openClient({ dir: community.dir });
  const readHeight = async () => (await client.call('node_status', {})).height.final;
  while (Number((await client.call('chain_parameters', {})).version) < NEWEST_VERSION) {
    assert.ok((await client.call('node_status', {})).rules.next, 'the upgrade is approved');
    const height = await readHeight();
    community.setClock(community.nowMs + IDLE_MS);
    await until('an idle block', async () => (await readHeight()) !== height);
  }
}

/** After the one confirmation: waits for the background job, and does the tasks that remain. */
export async function finishTasks(community: Community): Promise<void> {
  await reachNewestRules(community);
  await community.advanceTo(community.nowMs + HOUR_MS);
  const { site } = community;
  const byHand = ['recoveryCode', 'encryption', 'retention'];
  let left: string[] = [];
  await until(
    () => `the confirmed proposals, of which ${left.join()} are left`,
    async () => {
      left = await listTaskNames(community);
      return left.every((name) => byHand.includes(name));
    },
  );
  if (left.includes('recoveryCode') || left.includes('encryption')) {
    const { code } = await site.call('recovery_newCode', {});
    if (left.includes('encryption')) await site.call('backups_setEncryption', { code });
  }
  if (left.includes('retention')) await site.call('retention_propose', SETUP_RETENTION);
  await until('the last task', async () => (await listTaskNames(community)).length === 0);
}

/** Those of the register and of the backups, which no chain holds. */
export async function readFolderSettings({ site }: Community): Promise<object> {
  const settings = await site.useOffice(({ register }) => findSettings(register));
  const { continuous } = await site.call('backups_list', {});
  return {
    correctsClosedDays: settings?.closedDays !== 'keep',
    roundsValues: settings === undefined || settings.roundsFromDay !== undefined,
    needsEncryption: await site.useOffice(needsEncryption),
    backupProblem: continuous.problem,
  };
}

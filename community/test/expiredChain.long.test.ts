// Nodes of a community whose first blocks have expired, as real processes (consensus 5.4b, 8.2m).
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { listJumpCopies } from '../../node/src/repair/jumpCopies.js';
import { openClient } from '../../operator/src/connection/client.js';
import { until } from '../../test/support/until.js';
import { startTestConsole, type TestConsole } from './console.js';
import {
  FAST_BLOCKS,
  formatToday,
  Machine,
  readStatus,
  runBusbar,
  setClock,
  waitForBlock,
} from './wrongClock.js';

const neighbour = new Machine('neighbour');
let site: TestConsole;
let days = 0;

const readFirst = async (dir: string): Promise<number> =>
  Number((await openClient({ dir }).call('chain_retention', {})).firstHeight);
const listLeftovers = (dir: string): string[] =>
  readdirSync(join(dir, 'data')).filter((name) => /repair|snapshot|import/.test(name));

async function passDays(steps: number): Promise<void> {
  for (let step = 0; step < steps; step++) {
    days += 1.9;
    setClock(days);
    await waitForBlock(site.dir);
  }
}

async function expireAll(): Promise<void> {
  await waitForBlock(site.dir);
  const { height } = await readStatus(site.dir);
  await passDays(3);
  await until('expiry', async () => (await readFirst(site.dir)) > Number(height.final));
}

/** It has all headers, and no alarm. */
async function waitUntilWell(dir: string, readLog: () => string): Promise<void> {
  await until(readLog, () => /the history is checked/.test(readLog()));
  await waitForBlock(dir);
  const client = openClient({ dir });
  const { chainId, snapshotSync } = await readStatus(dir);
  const { ancestor } = await client.call('light_path', {
    fromHeight: '0',
    fromHash: chainId,
    ancestorHeight: '1',
  });
  assert.ok(ancestor && !snapshotSync);
  assert.doesNotMatch(
    JSON.stringify(await client.call('node_why', {})) + readLog(),
    /HISTORY_|old blocks/,
  );
  assert.deepEqual(listLeftovers(dir), []);
}

before(async () => {
  const consensus = { centreRetentionDays: 4, nodeRetentionDays: 1, ...FAST_BLOCKS };
  site = await startTestConsole({ zone: 'UTC', consensus });
  await runBusbar(site.dir, 'retention', 'invoiced', '2999-01-01', '--wait');
  await expireAll();
});
after(() => site.stop());

test('a wrong date is repaired without the first blocks', async () => {
  setClock(days + 40);
  await waitForBlock(site.dir);
  assert.ok(listJumpCopies(join(site.dir, 'data')).length <= 3);
  await site.halt();
  setClock(days);
  assert.match(await runBusbar(site.dir, 'clock', 'repair', '--today', formatToday()), /Annulled/);
  await site.start();
  await waitForBlock(site.dir);
  await openClient({ dir: site.dir }).call('node_snapshot', {});
  assert.equal(listLeftovers(site.dir).length, 2);
  await passDays(2);
  assert.deepEqual(listLeftovers(site.dir), []);
});

test('a neighbour joins, and copies only what it may keep', async () => {
  const { height } = await readStatus(site.dir);
  await passDays(2);
  await site.signUp();
  const { address } = await site.call('neighbours_list', {});
  const { text } = await site.call('neighbours_invite', { name: 'Oak', ...address });
  void neighbour.startBesideNode('setup', '--join', text, '--port', '0', '--no-service');
  const readHeader = async () =>
    openClient({ dir: neighbour.dir }).call('chain_header', { height: '1' });
  await until(
    () => neighbour.log,
    () => readHeader().catch(() => undefined),
  );
  assert.ok((await readFirst(site.dir)) <= Number(height.final));
  assert.ok((await readFirst(neighbour.dir)) > Number(height.final));
  assert.deepEqual(listLeftovers(site.dir), []);
});

test('a neighbour that was off for longer than all retention comes back', async () => {
  await neighbour.stop();
  await expireAll();
  void neighbour.startBesideNode('start');
  await waitUntilWell(neighbour.dir, () => neighbour.log);
});

// The folders that a release's `busbar run` made for a community and a home start with today's
// build, and every token that the release gave out still does what it did.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { editNodeFile } from '../../community/src/office/nodeFile.js';
import { TestConsole } from '../../community/test/console.js';
import { reservePort } from '../../operator/src/connection/tcpPorts.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { connectConsole, connectHome } from '../../sdk/src/sdk.js';
import {
  formatUrl,
  LOCAL,
  type RecordedRun,
  RUN_ARCHIVE,
  RunFolders,
} from '../released/runFolders.js';
import { listArchives, releases, unpackArchive } from '../released/stored.js';
import { createTempFolder } from '../support/tempFolder.js';
import { until } from '../support/until.js';
import type { TestLauncher } from './launcher.js';

const ANY_ADDRESS = '/ip4/127.0.0.1/tcp/0';

/** The browser is still signed in, and the certificate that it trusts is still served. */
async function assertStarts(
  folders: RunFolders,
  launcher: TestLauncher,
  role: string,
): Promise<void> {
  const certificate = readFileSync(join(launcher.dir, 'access', 'certificate.pem'), 'utf8');
  await folders.start(launcher);
  const state = await until(
    () => `the ${role}:\n${launcher.log}`,
    async () => {
      const state = await launcher.call('state', {}, LOCAL);
      return state.isRunning || state.needsCode || state.problem ? state : undefined;
    },
  );
  assert.deepEqual([state.needsCode, state.role, state.problem], [false, role, undefined]);
  assert.equal((await launcher.request('certificate.pem', LOCAL)).text, certificate);
  assert.equal((await launcher.call('state', {}, { ...LOCAL, token: 'wrong' })).needsCode, true);
}

async function checkCentre(folders: RunFolders, { scripts, member }: RecordedRun): Promise<void> {
  const { centre } = folders;
  const dir = join(centre.dir, 'community');
  // The console finds its node by `rpc.port`, so that port alone cannot be left to the system.
  const rpc = await reservePort('127.0.0.1');
  editNodeFile(join(dir, 'node.toml'), (file) => {
    file.listen = ANY_ADDRESS;
    file.rpc = { ...file.rpc, port: rpc };
    file.console = { ...file.console, port: 0 };
    file.homes = { listen: ANY_ADDRESS };
  });
  await assertStarts(folders, centre, 'community');
  const url = formatUrl(centre);
  const { call } = await connectConsole({ url, token: scripts.reader });
  assert.deepEqual(
    (await call('members_list')).map(({ name }) => name),
    ['Member 1'],
  );
  await assert.rejects(call('members_save', { details: { name: 'New' } }), { code: 'RPC_TOKEN' });
  await assert.rejects(connectConsole({ url, token: scripts.revoked }), { code: 'RPC_TOKEN' });
  const site = new TestConsole(dir, url);
  assert.match(await (await site.request('member_home', {}, member)).text(), /Member 1/);
  await site.signIn();
  assert.equal((await site.call('members_list', {})).length, 1);
}

async function checkHome(folders: RunFolders, recorded: RecordedRun): Promise<void> {
  const { centre, home } = folders;
  const [, address] = await centre.waitForLog(/homes\W+?(\/ip4\/[\d.]+\/tcp\/\d+)/);
  const file = join(home.dir, 'home', 'home.json');
  const settings = JSON.parse(readFileSync(file, 'utf8'));
  const nodes = [{ ...settings.nodes[0], address }];
  writeFileSync(file, JSON.stringify({ ...settings, nodes, port: 0 }));
  await assertStarts(folders, home, 'home');
  const client = await connectHome({ url: formatUrl(home), token: recorded.program });
  assert.deepEqual(await client.getBalance(), recorded.balance);
  assert.ok((await folders.askHome('my_meter', home.token)).result);
  for (const token of [recorded.program, recorded.phone])
    assert.equal((await folders.askHome('my_meter', token)).error.data.code, 'RPC_TOKEN');
  assert.ok((await folders.askHome('session_get', recorded.phone)).result);
}

for (const release of releases().filter((one) => listArchives(one, 'run').length > 0))
  test(`the folders of busbar run of ${release} start, and their tokens work`, async (t) => {
    const parent = createTempFolder('released-run');
    unpackArchive(release, RUN_ARCHIVE, parent);
    const recorded: RecordedRun = JSON.parse(readFileSync(join(parent, 'recorded.json'), 'utf8'));
    const folders = new RunFolders(parent, PROGRAM, recorded.stoppedMs);
    t.after(() => folders.stop());
    folders.centre.token = recorded.browsers.centre;
    folders.home.token = recorded.browsers.home;
    await checkCentre(folders, recorded);
    await checkHome(folders, recorded);
  });

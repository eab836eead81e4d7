// node dist/test/released/keepRunFolders.js COMMIT CHECKOUT
// Lets `busbar run` of a release found a community and join it as a home, through the steps of the
// first-start page, and give out every kind of token. Keeps both folders with those tokens.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { OPERATOR, TestConsole } from '../../community/test/console.js';
import { present } from '../../core/src/assert.js';
import { connectHome } from '../../sdk/src/sdk.js';
import type { TestLauncher } from '../e2e/launcher.js';
import { until } from '../support/until.js';
import { formatUrl, LOCAL, type RecordedRun, RUN_ARCHIVE, RunFolders } from './runFolders.js';
import { fileOf, keepArchive } from './stored.js';

const ANSWERS = {
  name: 'Test Community',
  country: 'AT',
  zone: 'Europe/Vienna',
  market: 'metered',
  retail: '0.30',
  feedIn: '0.08',
  homesHost: '127.0.0.1',
};

async function finish(launcher: TestLauncher): Promise<void> {
  const isDone = async () => (await launcher.call('progress', {}, LOCAL)).status?.isDone;
  await until(() => `the first start:\n${launcher.log}`, isDone);
  await launcher.call('finish', {}, LOCAL);
}

async function signIn(folders: RunFolders, launcher: TestLauncher): Promise<void> {
  await folders.start(launcher);
  await launcher.signIn();
}

async function found(folders: RunFolders): Promise<TestConsole> {
  const { centre } = folders;
  await signIn(folders, centre);
  await centre.call('found', ANSWERS, LOCAL);
  await centre.call('confirmFounding', {}, LOCAL);
  await finish(centre);
  const code = /signUp=(.+)/.exec((await centre.call('enter', {}, LOCAL)).url)?.[1];
  const site = new TestConsole(join(centre.dir, 'community'), formatUrl(centre));
  const signUp = await site.request('signUp', { ...OPERATOR, code });
  site.token = ((await signUp.json()) as { token: string }).token;
  return site;
}

async function admitHome(folders: RunFolders, site: TestConsole): Promise<void> {
  const { home } = folders;
  const invited = { name: 'Member 1', maxImport: '17', money: '20' };
  const { file: invitation } = await site.call('members_invite', invited);
  await signIn(folders, home);
  await home.call('join', { invitation, number: '4711', import: '1234.5', export: '0' }, LOCAL);
  const findRequest = async () => (await site.call('members_invitations', {})).requests[0];
  const { number, digits } = await until('a request to join', findRequest);
  await site.call('members_admit', { number, digits });
  await finish(home);
}

async function record(folders: RunFolders): Promise<RecordedRun> {
  const { centre, home } = folders;
  const site = await found(folders);
  await admitHome(folders, site);
  const createToken = async (name: string) =>
    (await site.call('tokens_create', { name, scopes: ['read'] })).token;
  const scripts = { reader: await createToken('reader'), revoked: await createToken('revoked') };
  await site.call('tokens_revoke', { name: 'revoked' });
  const { url } = await site.call('members_issueLink', { id: 1 });
  const asked = { name: 'Panel', dailyLimit: null };
  const program = (await folders.askHome('my_program_add', home.token, asked)).result.token;
  // The home learns its address for phones when a browser on another machine enters.
  await home.call('enter');
  const added = await folders.askHome('my_phone_add', home.token);
  const { code } = present(added.result, `a pairing code, not ${JSON.stringify(added)}`);
  const paired = await home.request('pair', { body: { code, name: 'Phone' } });
  const client = await connectHome({ url: formatUrl(home), token: program });
  const balance = await client.getBalance();
  await folders.stop();
  return {
    stoppedMs: folders.nowMs,
    browsers: { centre: centre.token, home: home.token },
    scripts,
    member: present(/#link=([^&]+)/.exec(url)?.[1], 'a token in the link'),
    program,
    phone: paired.json.result.token,
    balance,
  };
}

const [release = '', checkout = ''] = process.argv.slice(2);
const parent = mkdtempSync(join(tmpdir(), 'busbar-keep-'));
const folders = new RunFolders(parent, resolve(checkout, 'bin/busbar.js'), Date.now());
try {
  writeFileSync(join(parent, 'recorded.json'), JSON.stringify(await record(folders)));
  mkdirSync(fileOf(release, 'run'), { recursive: true });
  keepArchive(release, RUN_ARCHIVE, { dir: parent, names: ['centre', 'home', 'recorded.json'] });
  console.log('kept the folders of busbar run');
} finally {
  await folders.stop();
  rmSync(parent, { recursive: true, force: true });
}

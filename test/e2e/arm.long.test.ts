// The installed package on ARM, with real builds of Node.js under qemu: a community on arm64, and a
// household on 32 bits. Emulation takes about twenty times as long, so each starts only once.
import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { startTestConsole } from '../../community/test/console.js';
import { noBrowser, openBrowser } from '../browser.js';
import { findCached } from '../release/roots.js';
import { waitFor } from '../release/waiting.js';
import { Installed } from './installed.js';
import { TestLauncher } from './launcher.js';

const skip = !existsSync(findCached('armhf')) && 'qemu is not prepared: npm run test:prepare';
const installed = new Installed();
const NEEDS_64_BITS = /community needs a 64-bit system/;

/** The processors are those of a Raspberry Pi 4 and 2. */
const MACHINES = {
  arm64: { qemu: 'qemu-aarch64-static', cpu: 'cortex-a72' },
  armhf: { qemu: 'qemu-arm-static', cpu: 'cortex-a7' },
};

/** Returns a program that replaces itself with Busbar under qemu. */
function emulate(kind: keyof typeof MACHINES): string {
  const { qemu, cpu } = MACHINES[kind];
  const [root, file] = [findCached(kind), join(installed.dir, `${kind}.mjs`)];
  const node = join(root, 'usr/bin/node');
  const line = [qemu, '-cpu', cpu, '-L', root, node, installed.program];
  const args = `[...${JSON.stringify(line)}, ...process.argv.slice(2)]`;
  writeFileSync(file, `process.execve('/usr/bin/${qemu}', ${args}, process.env);`);
  return file;
}

const home = new TestLauncher(join(installed.dir, 'home'), join(installed.dir, 'armhf.mjs'));

async function openHome(): Promise<void> {
  if (home.token !== '') return;
  emulate('armhf');
  await home.start();
  await home.signIn();
}

before(() => (skip ? undefined : installed.install()));
after(async () => {
  await Promise.all([home.stop('SIGKILL'), installed.stopAll()]);
  installed.remove();
});

test('on arm64, a community is founded and finalises a block', { skip }, async () => {
  const answers = ['--name', 'Oak', '--country', 'AT', '--market', 'sharing', '--price', '0.12'];
  const place = ['--dir', 'centre', '--host', '127.0.0.1', '--port', '0', '--no-service'];
  const setup = installed.start([emulate('arm64'), 'setup', ...answers, ...place, '--json']);
  await waitFor('the report', () => setup.waitFor(/"recoveryCode": ?"/));
  await waitFor('a final block', async () =>
    assert.match(await installed.busbar('status', '--dir', 'centre'), /^final +[1-9]/m),
  );
  await installed.stopAll();
});

test('npm installs the package for 32-bit ARM, without SQLite', { skip }, async () => {
  const preload = "Object.defineProperty(process,'arch',{value:'arm'})";
  await installed.reinstall({ NODE_OPTIONS: `--import=data:text/javascript,${preload}` });
  assert.ok(!existsSync(join(installed.dir, 'node_modules/@photostructure/sqlite')));
});

test('on armhf, setup refuses before its first question', { skip }, async () => {
  const setup = installed.run(process.execPath, emulate('armhf'), 'setup', '--dir', 'refused');
  await assert.rejects(setup, NEEDS_64_BITS);
  assert.ok(!existsSync(join(installed.dir, 'refused')));
});

test('so does the first-start page', { skip: skip || noBrowser }, async (t) => {
  await openHome();
  const browser = await openBrowser();
  t.after(() => browser.close());
  const page = await browser.newPage({ locale: 'en', ignoreHTTPSErrors: true });
  await page.addInitScript(`localStorage.setItem('busbar.start /start/', '${home.token}')`);
  for (const form of ['found', 'restoreCommunity']) {
    await page.goto(`${home.url}start/#${form}`);
    await page.getByRole('alert').getByText(NEEDS_64_BITS).waitFor();
    assert.equal(await page.locator('form').count(), 0);
    await page.getByRole('link', { name: 'Back' }).click();
    await page.getByRole('alert').waitFor({ state: 'detached' });
  }
  const refusal = await home.call('restoreCommunity', { isOldMachineOff: true });
  assert.match(refusal.message, NEEDS_64_BITS);
});

test('on armhf, a household joins and verifies its balance', { skip }, async (t) => {
  const site = await startTestConsole({ market: 'metered' });
  t.after(() => site.stop());
  await openHome();
  const plan = { name: 'Member 1', maxImport: '17', money: '20' };
  const { text: invitation } = await site.call('members_invite', plan);
  await home.call('join', { invitation, number: '4711', import: '1234.5', export: '0' });
  const { number, digits } = await waitFor('a request', async () => {
    const [request] = (await site.call('members_invitations', {})).requests;
    return request ?? assert.fail(JSON.stringify(await home.call('progress')));
  });
  await site.call('members_admit', { number, digits });
  await waitFor('the home runs', async () =>
    assert.equal((await home.call('finish')).task, null, home.log),
  );
  await waitFor('a proved balance', async () => {
    const status = await installed.busbar('home', 'status', '--json', '--dir', 'home/home');
    assert.equal(JSON.parse(status).provedBalance?.available, '20.00');
  });
});

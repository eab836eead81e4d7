// `busbar run` as its users meet it: an empty folder, then a community, a home and a neighbour's
// node behind it. Each test builds on the last.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { after, test } from 'node:test';
import type { Browser } from 'playwright-core';
import { HANDLERS } from '../../launcher/src/server/requests.js';
import { createCommunity } from '../../launcher/src/setup/create.js';
import { ANY_PORTS, findFreePorts } from '../../launcher/src/setup/ports.js';
import { OPERATOR, TestConsole } from '../../community/test/console.js';
import { SIGN_IN_TRIES_PER_MINUTE } from '../../launcher/src/server/limits.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { noBrowser, openBrowser } from '../browser.js';
import { createTempFolder } from '../support/tempFolder.js';
import { until } from '../support/until.js';
import { noOtherMachine, OTHER_MACHINE, type Request, TestLauncher } from './launcher.js';

const root = createTempFolder('launcher');
const centre = new TestLauncher(join(root, 'centre'));
const home = new TestLauncher(join(root, 'home'));
const communityDir = join(centre.dir, 'community');
const LOCAL = { from: '127.0.0.1', isPlain: true } as const;
const STRANGER = { from: '127.0.0.3', token: '' } as const;
let site: TestConsole;
let browser: Browser | undefined;

after(() => Promise.all([centre.stop('SIGKILL'), home.stop('SIGKILL'), browser?.close()]));

const step = (name: string, work: () => Promise<void>, skip: string | false = false): void =>
  void test(name, { skip: noOtherMachine || skip }, work);

async function openPage() {
  browser ??= await openBrowser();
  const page = await browser.newPage({ locale: 'en', ignoreHTTPSErrors: true });
  return page;
}

const askHome = async (method: string, given: Request, params: object = {}) =>
  (await home.request('', { body: { jsonrpc: '2.0', id: 1, method, params }, ...given })).json;

step('an empty folder waits, and the log names its certificate', async () => {
  await centre.start(['--allow-host', 'busbar.example.org']);
  assert.deepEqual((await centre.request('health', { isPlain: true })).json, { status: 'waiting' });
  const certificate = new X509Certificate((await centre.request('certificate.pem')).text);
  await centre.waitForLog(new RegExp(certificate.fingerprint256.slice(0, 23).replace(/:/g, ' ')));
  assert.ok(certificate.checkHost('busbar.example.org'));
  assert.equal((await centre.request('')).headers.location, 'start/');
});

step('plain HTTP is only for this machine, and other sites and names are refused', async () => {
  const { headers } = await centre.request('start/', { isPlain: true });
  assert.equal(headers.location, `${centre.url}start/`);
  const code = await centre.readCode();
  const refused: readonly Request[] = [
    { isPlain: true },
    { isPlain: true, headers: { 'x-forwarded-proto': 'https' } },
    { headers: { origin: 'https://other.example' } },
    { headers: { origin: 'null' } },
    { headers: { host: 'other.example' } },
    { ...LOCAL, headers: { host: 'other.example', origin: 'http://other.example' } },
  ];
  for (const given of refused)
    assert.equal((await centre.call('claim', { code }, given)).code, 'NOT_ALLOWED');
  const form = { headers: { 'content-type': 'text/plain' } };
  assert.equal((await centre.call('claim', { code }, form)).code, 'USAGE');
  for (const host of ['busbar.example.org', 'pi.local:9500', 'pi', '[fd00::1]:9500'])
    assert.equal((await centre.call('state', {}, { ...LOCAL, headers: { host } })).needsCode, true);
});

step("a stranger's guesses do not keep the owner out, and the code works once", async () => {
  const code = await centre.readCode();
  for (let i = 0; i < SIGN_IN_TRIES_PER_MINUTE; i++) {
    const given = { ...STRANGER, headers: { 'x-forwarded-for': `10.0.0.${i}` } };
    assert.equal((await centre.call('claim', { code: `${i}` }, given)).code, 'NOT_ALLOWED');
  }
  assert.equal((await centre.call('claim', { code }, STRANGER)).code, 'RPC_LIMIT');
  await centre.signIn();
  assert.equal((await centre.call('state')).needsCode, false);
  assert.equal((await centre.call('claim', { code })).code, 'NOT_ALLOWED');
});

step('every request refuses a stranger and a browser that was signed out', async () => {
  const { token } = await centre.call('claim', { code: (await centre.call('newCode')).code });
  const { browsers } = await centre.call('browsers', {}, { token });
  assert.deepEqual([browsers[0].isThis, browsers[1].isThis], [false, true]);
  const { code } = await centre.call('newCode', {}, { token });
  await centre.call('signOut', { id: browsers[1].id });
  assert.equal((await centre.call('claim', { code })).code, 'NOT_ALLOWED');
  const names = Object.keys(HANDLERS).filter((name) => name !== 'state' && name !== 'claim');
  for (const given of [STRANGER, { token }, { ...LOCAL, token: '' }]) {
    assert.equal((await centre.call('state', {}, given)).needsCode, true);
    for (const name of [...names, 'anyStep'])
      assert.equal((await centre.call(name, {}, given)).code, 'RPC_TOKEN', name);
  }
  const stored = readFileSync(join(centre.dir, 'access', 'browsers.json'), 'utf8');
  assert.ok(!(centre.log + stored).includes(centre.token));
});

step('a second launcher on the folder is refused', async () => {
  await assert.rejects(new TestLauncher(centre.dir).start(), /STORE_LOCKED: Busbar is already/);
  assert.equal(await centre.stop(), 0);
});

step('a community that cannot start says why to its owner alone, and starts later', async () => {
  const ports = await findFreePorts(ANY_PORTS);
  await createCommunity({
    dir: communityDir,
    name: 'Test Community',
    country: 'AT',
    zone: 'Europe/Vienna',
    market: 'metered',
    feedIn: '0.08',
    retail: '0.30',
    ports,
    host: '127.0.0.1',
  });
  const taken = createServer().listen(ports.rpc, '127.0.0.1').unref();
  renameSync(join(communityDir, 'password'), join(root, 'password'));
  await centre.start(['--ingress', '0'], {
    BUSBAR_PASSWORD_FILE: join(root, 'password'),
    BUSBAR_INGRESS_GATEWAY: OTHER_MACHINE,
  });
  await centre.waitForStatus('failed');
  assert.equal((await centre.request('health')).status, 503);
  assert.match((await centre.call('state')).problem.message, new RegExp(`${ports.rpc}`));
  assert.equal((await centre.call('state', {}, STRANGER)).problem, undefined);
  assert.equal((await centre.request('console/')).headers.location, '../start/');
  await once(taken.close(), 'close');
  assert.equal((await centre.call('setAside', { isSure: false })).code, 'USAGE');
  // An attempt of its own may be under way, which began while the port was taken.
  await until('the start', async () => (await centre.call('retry')).isRunning);
  assert.equal((await centre.call('setAside', { isSure: true })).code, 'CONFLICT');
  const { role, isRunning, problem } = await centre.call('state');
  assert.deepEqual([role, isRunning, problem], ['community', true, undefined]);
  renameSync(join(root, 'password'), join(communityDir, 'password'));
});

step("the console gets its first operator, large files and each caller's address", async () => {
  const code = /^\.\.\/console\/#signUp=(.+)/.exec((await centre.call('enter')).url)?.[1];
  site = new TestConsole(communityDir, `http://127.0.0.1:${centre.port}/`);
  site.token = (await centre.request('api/signUp', { body: { ...OPERATOR, code } })).json.token;
  assert.deepEqual(await centre.call('enter'), { url: '../console/' });
  const upload = (token: string) =>
    centre.request('api/upload?name=a.csv', { body: Buffer.alloc(32 << 20), token });
  assert.equal((await upload(site.token)).status, 200);
  assert.equal((await upload(centre.token)).json.code, 'RPC_TOKEN');
  const signIn = (password: string, given: Request) =>
    centre.request('api/signIn', { body: { ...OPERATOR, password }, ...given });
  const guesses = [1, 2, 3, 4, 5].map((i) => ({ 'x-forwarded-for': `10.0.0.${i}` }));
  await Promise.all(guesses.map((headers) => signIn('wrong', { ...STRANGER, headers })));
  assert.equal((await signIn(OPERATOR.password, STRANGER)).status, 429);
  assert.equal((await signIn(OPERATOR.password, {})).status, 200);
});

step('a script calls the console, uploads and downloads from another machine', async () => {
  const { token } = await site.call('tokens_create', { name: 'script', scopes: ['members'] });
  const call = async (method: string, params: object) =>
    (await centre.request('rpc', { body: { jsonrpc: '2.0', id: 1, method, params }, token })).json;
  const body = Buffer.from('name,address\nMember 2,Road 2\n');
  const { id } = (await centre.request('api/upload?name=list.csv', { body, token })).json;
  assert.equal((await call('members_importList', { upload: id })).error, undefined);
  const { url } = (await call('members_exportList', { language: 'en' })).result;
  assert.match((await centre.request(url, { token })).text, /Member 2/);
  assert.equal((await centre.request(url, { token: centre.token })).status, 401);
});

step('through Home Assistant without TLS, the console takes no password', async () => {
  const ingress = (protocol: string): Request => ({
    isPlain: true,
    port: centre.ingressPort,
    headers: { 'x-forwarded-host': 'homeassistant.local:8123', 'x-forwarded-proto': protocol },
  });
  const { message } = await centre.call('enter', {}, ingress('http'));
  assert.ok(message.includes(`https://homeassistant.local:${centre.port}/start/`), message);
  const signIn = await centre.request('api/signIn', { body: OPERATOR, ...ingress('http') });
  assert.equal(signIn.json.code, 'NOT_ALLOWED');
  assert.deepEqual(await centre.call('enter', {}, ingress('https')), { url: '../console/' });
  const headers = { 'x-forwarded-host': 'oak.duckdns.example', 'x-forwarded-proto': 'http' };
  const fromAfar = await centre.call('passwordLink', {}, { ...ingress('http'), headers });
  assert.equal(fromAfar.message, message, 'a public name is not adopted');
});

step(
  'a treasurer replaces a forgotten password, and the audit log shows it',
  async () => {
    const page = await openPage();
    await page.goto(`${centre.url}console/`);
    await page.getByRole('link', { name: 'Forgot your password?' }).click();
    await page.getByLabel('One-time code').fill((await centre.call('newCode')).code);
    const goOn = () => page.getByRole('button', { name: 'Continue' }).click();
    await goOn();
    await page.getByRole('heading', { name: 'Choose a new password' }).waitFor();
    await goOn();
    const body = { ...OPERATOR, password: 'another long password' };
    await page.getByLabel('Your name').fill(body.name);
    await page.getByLabel('Password').fill(body.password);
    await goOn();
    await page.getByRole('link', { name: 'Members' }).first().waitFor();
    await page.close();
    assert.equal((await centre.request('api/signIn', { body })).status, 200);
    const code = /signUp=(.+)/.exec((await centre.call('passwordLink')).url)?.[1];
    site.token = (await centre.request('api/signUp', { body: { ...OPERATOR, code } })).json.token;
    assert.match(JSON.stringify(await site.call('audit_list', {})), /passwordLink/);
  },
  noBrowser,
);

/** Signs in a further browser, which gets a one-time link with `request`, and signs it out. */
async function abandonLink(request: 'enter' | 'passwordLink'): Promise<string | undefined> {
  const { token } = await centre.call('claim', { code: (await centre.call('newCode')).code });
  const { url } = await centre.call(request, {}, { token });
  const { browsers } = await centre.call('browsers', {}, { token });
  await centre.call('signOut', { id: browsers.find((one: { isThis: boolean }) => one.isThis).id });
  return /signUp=(.+)/.exec(url)?.[1];
}

step("signing a browser out ends the console's sessions, and its link", async () => {
  const signIn = async () => (await centre.request('api/signIn', { body: OPERATOR })).json.token;
  const token = await signIn();
  assert.equal((await centre.request('api/session', { body: {}, token })).status, 200);
  const body = { ...OPERATOR, code: await abandonLink('passwordLink') };
  assert.equal((await centre.request('api/session', { body: {}, token })).status, 401);
  assert.equal((await centre.request('api/signUp', { body })).json.code, 'NOT_FOUND');
  site.token = await signIn();
  await site.call('audit_list', {});
});

step('a home in the folder itself runs, with the signed-in browser as its owner', async () => {
  const { file } = await site.call('members_invite', { name: 'Member 1', maxImport: '17' });
  writeFileSync(join(root, 'invitation'), file);
  const meter = ['--number', '1ABC0012345678', '--import', '234.5', '--export', '0'];
  const line = ['home', 'join', join(root, 'invitation'), '--dir', home.dir, ...meter];
  const joining = spawn(process.execPath, [PROGRAM, ...line], { stdio: 'ignore' });
  after(() => joining.kill('SIGKILL'));
  const joined = once(joining, 'close');
  const findRequest = async () => (await site.call('members_invitations', {})).requests[0];
  const { number, digits } = await until('a request', findRequest);
  await site.call('members_admit', { number, digits });
  assert.equal((await joined)[0], 0);
  const settings = join(home.dir, 'home.json');
  writeFileSync(
    settings,
    JSON.stringify({ ...JSON.parse(readFileSync(settings, 'utf8')), port: 0 }),
  );
  await home.start();
  await home.signIn();
  await home.waitForStatus('running');
  const { token } = home;
  assert.match((await home.call('enter')).url, new RegExp(`^\\.\\./#token=${token}&chain=`));
  assert.deepEqual((await askHome('my_phones', { token })).result.phones, []);
  for (const given of [STRANGER, { token: centre.token }])
    assert.equal((await askHome('my_home', given)).error.code, 'RPC_TOKEN');
  const foreign = { token, headers: { origin: 'https://other.example' } };
  assert.equal((await askHome('my_home', foreign)).result, undefined);
  const headers = { ...foreign.headers, 'sec-fetch-site': 'same-origin' };
  assert.equal((await askHome('my_home', { token, headers })).error.data.needsSignIn, true);
  assert.equal((await home.request('trust', { body: {}, token })).status, 401);
});

step("from the network, the home's own token only posts values", async () => {
  const token = readFileSync(join(home.dir, 'state', 'token'), 'utf8').trim();
  for (const path of ['', 'trust', 'status', 'signal?network=true'])
    assert.equal((await home.request(path, { body: {}, token })).json.code, 'NOT_ALLOWED');
  assert.equal((await home.request('status', { body: {}, token, ...LOCAL })).status, 200);
  const body = { importKwh: '234.6', exportKwh: '0' };
  assert.equal((await home.request('meter', { body, ...STRANGER })).status, 401);
  const post = async () => (await home.request('meter', { body, token })).json.importWh;
  assert.equal(await until('the meter', post), '234600');
  assert.ok(!home.log.includes(token));
  const ofMeter = { body, token: readFileSync(join(home.dir, 'state/meter-token'), 'utf8').trim() };
  assert.equal((await home.request('meter', ofMeter)).status, 200);
  assert.equal((await home.request('', ofMeter)).status, 403);
});

step("a program's token and origin reach the home unchanged", async () => {
  const origin = 'https://panel.example';
  const params = { name: 'Panel', dailyLimit: null, origins: [origin] };
  const { token } = (await askHome('my_program_add', { token: home.token }, params)).result;
  const preflight = await home.request('', { method: 'OPTIONS', headers: { origin } });
  assert.equal(preflight.headers['access-control-allow-origin'], origin);
  const { result } = await askHome('my_program', { token, headers: { origin } });
  assert.equal(result.program.name, 'Panel');
  const foreign = { token, headers: { origin: 'https://other.example' } };
  assert.equal((await askHome('my_program', foreign)).result, undefined);
  assert.equal((await askHome('my_meter', { token })).error.data.code, 'RPC_TOKEN');
});

step("a phone pairs at the launcher's address, and cannot set the home up", async () => {
  const owner = { token: home.token };
  const { code, link, fingerprint } = (await askHome('my_phone_add', owner)).result;
  assert.equal(link, `${home.url}#code=${code}`);
  assert.ok(home.log.includes(fingerprint));
  const { token, phone } = (await home.request('pair', { body: { code, name: 'P' } })).json.result;
  assert.ok((await askHome('session_get', { token })).result);
  assert.deepEqual((await askHome('my_meter', { token })).error.data.code, 'RPC_TOKEN');
  assert.equal((await home.call('enter', {}, { token })).code, 'RPC_TOKEN');
  await askHome('my_phone_remove', owner, { id: phone });
  assert.equal((await askHome('my_home', { token })).error.code, 'RPC_TOKEN');
});

step(
  "a member's link and a token's address from the console work on another device",
  async () => {
    const page = await openPage();
    await page.addInitScript(site.signInScript);
    await page.goto(`${centre.url}console/#/experts`);
    await page.getByRole('button', { name: 'New token' }).click();
    await page.getByRole('dialog').getByRole('textbox').fill('reader');
    await page.locator('input[name=read]').check();
    await page.keyboard.press('Enter');
    assert.equal(await page.locator('.token-address code').textContent(), `${centre.url}rpc`);
    await page.goto(`${centre.url}console/#/members`);
    await page.locator('.roster').getByRole('link', { name: 'Member 1' }).click();
    await page.getByRole('button', { name: /^Create .*link/ }).click();
    const link = await page.locator('.handover input').inputValue();
    assert.ok(link.startsWith(`${centre.url}#link=`), link);
    await page.goto(link);
    await page.getByText('Member 1').first().waitFor();
    await page.close();
  },
  noBrowser,
);

step(
  "an invitation from http://localhost has the launcher's encrypted address",
  async () => {
    // The launcher learns its address from a browser that is signed in on another device.
    const host = `192.0.2.7:${centre.port}`;
    await centre.call('state', {}, { headers: { host, origin: `https://${host}` } });
    const page = await openPage();
    await page.addInitScript(site.signInScript);
    await page.goto(`http://localhost:${centre.port}/console/#/access`);
    await page.getByRole('button', { name: 'Invite an auditor' }).click();
    const link = new URL(await page.getByRole('dialog').locator('code').innerText());
    assert.equal(link.origin, `https://${host}`);
    await page.getByText('This link opens only in your own network').waitFor();
    await page.close();
  },
  noBrowser,
);

step('after three sudden ends the page says so, and a clean stop forgets them', async () => {
  // The present run does not count if it has lasted five minutes.
  for (let i = 0; i < 4 && (await home.call('state')).problem === undefined; i++) {
    await home.waitForStatus('running');
    await home.stop('SIGKILL');
    await home.start();
  }
  assert.match((await home.call('state')).problem.message, /stopped 3 times/);
  assert.equal((await home.call('retry')).isRunning, true);
  assert.equal(await home.stop(), 0);
  assert.match(home.log, /stopped\n$/);
});

step("a neighbour's node leads to its votes and its explorer", async () => {
  assert.equal(await centre.stop(), 0);
  const config = join(communityDir, 'node.toml');
  const section = /\[console\]\n(port = \d+\n)[^[]*/;
  writeFileSync(config, readFileSync(config, 'utf8').replace(section, '[votes]\n$1'));
  await centre.start();
  await centre.waitForStatus('running');
  assert.equal((await centre.call('state')).role, 'neighbour');
  const code = /^\.\.\/votes\/#signUp=(.+)/.exec((await centre.call('enter')).url)?.[1];
  const signUp = (origin: string) =>
    centre.request('api/signUp', { body: { code }, headers: { origin } });
  assert.equal((await signUp('https://other.example')).status, 403);
  const { token } = (await signUp(centre.url.slice(0, -1))).json;
  assert.equal((await signUp(centre.url.slice(0, -1))).json.code, 'NOT_FOUND');
  for (const name of ['session', 'votes_list', 'votes_cast', 'explorer_blocks', 'explorer_trail'])
    for (const given of [STRANGER, { ...LOCAL, token: '' }, { token: home.token }])
      assert.equal((await centre.request(`api/${name}`, { body: {}, ...given })).status, 401);
  assert.equal((await centre.call('passwordLink')).code, 'NOT_READY');
  assert.deepEqual((await centre.request('api/votes_list', { body: {}, token })).json, []);
  const search = (text: string) => centre.request('api/explorer_search', { body: { text }, token });
  assert.deepEqual((await search('1')).json[0], { kind: 'block', id: '1', name: '' });
  assert.equal((await search('')).json.code, 'USAGE');
  const body = { code: await abandonLink('enter') };
  assert.equal((await search('1')).status, 401);
  assert.equal((await centre.request('api/signUp', { body })).json.code, 'NOT_FOUND');
  assert.equal(await centre.stop('SIGINT'), 0);
});

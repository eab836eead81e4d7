// `busbar run` under other names, behind real proxies, and published from the console
// (docs/operators/web-access.md). Every name leads to loopback. Each test builds on the last.
import assert from 'node:assert/strict';
import type { ChildProcess } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { mkdirSync, readFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import type { Browser, Page } from 'playwright-core';
import { createCommunity } from '../../launcher/src/setup/create.js';
import { ANY_PORTS, findFreePorts } from '../../launcher/src/setup/ports.js';
import { OPERATOR, TestConsole } from '../../community/test/console.js';
import { DAY_MS } from '../../core/src/time.js';
import { identityFor } from '../../home/src/phones/certificate.js';
import { formatProxyConfigs } from '../../web/src/console/views/settings/proxyConfig.js';
import { noBrowser, openBrowser } from '../browser.js';
import { reservePort } from '../../operator/src/connection/tcpPorts.js';
import { createTempFolder } from '../support/tempFolder.js';
import { noOtherMachine, OTHER_MACHINE, TestLauncher } from './launcher.js';
import { hasCaddy, hasNginx, startCaddy, startNginx } from './tlsProxy.js';

const centre = new TestLauncher(createTempFolder('web-access'));
const pem = join(centre.dir, 'access', 'tls.pem');
const proxyPem = join(centre.dir, 'proxy.pem');
const noNginx = !hasNginx && 'nginx is not installed';
const hasIpv6 = networkInterfaces().lo?.some(({ address }) => address === '::1') === true;
const proxies: ChildProcess[] = [];
let site: TestConsole;
let browser: Browser | undefined;

after(async () => {
  for (const proxy of proxies) proxy.kill('SIGKILL');
  await Promise.all([centre.stop('SIGKILL'), browser?.close()]);
});

const step = (name: string, work: () => Promise<void>, skip: string | false = false): void =>
  void test(name, { skip: noOtherMachine || skip }, work);

async function openPage(): Promise<Page> {
  browser ??= await openBrowser();
  return browser.newPage({ locale: 'en', ignoreHTTPSErrors: true });
}

async function runNginx(port: number, directives: string, identity = proxyPem): Promise<void> {
  proxies.push(await startNginx(createTempFolder('nginx'), { port, pem: identity, directives }));
}

step('a certificate from the future is replaced, and both IP versions are served', async () => {
  const dir = join(centre.dir, 'community');
  const ports = await findFreePorts(ANY_PORTS);
  await createCommunity({
    dir,
    name: 'Test Community',
    country: 'AT',
    zone: 'Europe/Vienna',
    market: 'sharing',
    price: '0.12',
    ports,
    host: '127.0.0.1',
  });
  mkdirSync(join(centre.dir, 'access'));
  await identityFor(pem, { names: ['localhost'], nowMs: Date.now() + 400 * DAY_MS });
  await identityFor(proxyPem, { names: ['localhost'], nowMs: Date.now() });
  await centre.start(['--allow-host', 'fd00::20', ...(hasIpv6 ? ['--host', '::'] : [])], {
    NODE_EXTRA_CA_CERTS: proxyPem,
  });
  assert.match(centre.log, /The certificate was replaced: the old one was valid from/);
  assert.ok(centre.log.includes(`Open https://[fd00::20]:${centre.port}/start/`));
  assert.ok(new X509Certificate(readFileSync(pem)).checkIP('fd00::20'));
  for (const host of ['127.0.0.1', ...(hasIpv6 ? ['[::1]'] : [])])
    assert.equal((await fetch(`http://${host}:${centre.port}/start/`)).status, 200);
  await centre.signIn();
  await centre.waitForStatus('running');
  const code = /signUp=(.+)/.exec((await centre.call('enter')).url)?.[1];
  site = new TestConsole(dir, `http://127.0.0.1:${centre.port}/`);
  site.token = (await centre.request('api/signUp', { body: { ...OPERATOR, code } })).json.token;
});

step('an unknown name gets a page in a browser, JSON elsewhere, and one log line', async () => {
  const host = 'pi.example:9500';
  const headers = { host, accept: 'text/html', 'accept-language': 'xx, de-AT;q=0.9, en;q=0.8' };
  const { status, text } = await centre.request('start/', { headers });
  assert.equal(status, 403);
  assert.match(text, /lang="de".*Namen pi\.example.*\/etc\/default\/busbar.*Home Assistant/s);
  assert.equal((await centre.request('start/', { headers: { host } })).json.code, 'NOT_ALLOWED');
  const marked = await centre.request('', { headers: { ...headers, host: '<b>.example' } });
  assert.doesNotMatch(marked.text, /<b>/);
  await centre.call('state', {}, { headers: { origin: 'https://other.example' } });
  await centre.waitForLog(/refused: another site/);
  assert.equal(centre.log.match(/refused: .*--allow-host/g)?.length, 1);
});

step(
  'each setting of nginx works or names its cure',
  async () => {
    const plain = `proxy_pass http://127.0.0.1:${centre.port};`;
    const forwarding = `${plain} proxy_set_header X-Forwarded-For $remote_addr;
    proxy_set_header X-Forwarded-Proto $scheme;`;
    const whole = `${forwarding} proxy_set_header Host $http_host;`;
    const elsewhere = `proxy_bind ${OTHER_MACHINE};`;
    const manual = /location \/ \{(.*?)\}/s.exec(
      readFileSync('docs/operators/web-access.md', 'utf8'),
    );
    const settings = [
      [plain, 'Host $http_host'],
      [`${forwarding} proxy_set_header Host $host;`, 'Host $http_host'],
      [whole, 'One-time code'],
      [whole + elsewhere, 'from http:// to https://'],
      [manual?.[1]?.replace(':9500', `:${centre.port}`) + elsewhere, 'One-time code'],
    ] as const;
    const page = await openPage();
    for (const [setting, expected] of settings) {
      const port = await reservePort();
      await runNginx(port, `location / { ${setting} }`);
      await page.goto(`https://localhost:${port}/start/`);
      await page.getByText(expected).first().waitFor();
    }
    await centre.waitForLog(/refused: a proxy .*proxy_pass/);
    await page.close();
  },
  noBrowser || noNginx,
);

step(
  'the console publishes the pages, tests the address, and takes it back',
  async () => {
    const [page, port] = [await openPage(), await reservePort()];
    const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
    const save = async (address: string): Promise<void> => {
      await page.getByLabel('Public address').fill(address);
      await press('Save address');
    };
    await page.addInitScript(site.signInScript);
    await page.goto(`${centre.url}console/#/access`);
    await press('Publish');
    await save(`http://localhost:${port}`);
    await page.getByText('an address such as https://').waitFor();
    await save(`localhost:${port}/busbar`);
    await page.getByText('Nothing answers.').waitFor();
    await page.getByLabel('Where the proxy reaches Busbar').fill(centre.url);
    await page.getByText('Another proxy').click();
    await runNginx(port, await page.getByText(`proxy_pass ${centre.url}`).innerText());
    await press('Test the address');
    await page.getByText(`reach their pages at: https://localhost:${port}/busbar/`).waitFor();
    await press('Change address');
    await save('');
    await page.getByText('The pages are not on the internet').waitFor();
    await page.getByText('Remove the public address').waitFor();
    await page.close();
  },
  noBrowser || noNginx,
);

step(
  'a public name opens the pages but not the launcher, until it is removed',
  async () => {
    const [url, port] = ['https://energy.example/', await reservePort()];
    const directives = `proxy_bind ${OTHER_MACHINE}; ${formatProxyConfigs(url, centre.url)?.nginx}`;
    await runNginx(port, directives, pem);
    await site.call('settings_setPublicUrl', { url });
    assert.ok((await site.call('settings_invite', { role: 'auditor' })).link.startsWith(url));
    assert.equal((await centre.request('', { port })).status, 200);
    assert.equal((await centre.request('api/signIn', { port, body: OPERATOR })).status, 200);
    assert.equal((await centre.request('api/ping', { port })).headers['busbar-launcher'], 'none');
    assert.equal((await centre.call('state', {}, { port })).code, 'NOT_ALLOWED');
    await site.call('settings_setPublicUrl', {});
    assert.equal((await centre.request('', { port })).status, 403);
  },
  noNginx,
);

step(
  "the console's Caddyfile leads to the launcher's port",
  async () => {
    const url = `https://localhost:${await reservePort()}/`;
    proxies.push(await startCaddy(createTempFolder('caddy'), url, centre.url));
    const page = await openPage();
    await page.goto(`${url}console/`);
    await page.getByRole('link', { name: 'Forgot your password?' }).waitFor();
  },
  noBrowser || (!hasCaddy && 'caddy is not installed'),
);

step("no address can add anything to a proxy's configuration", async () => {
  await assert.rejects(
    site.call('settings_setPublicUrl', { url: 'a.example:9500' }),
    /own network/,
  );
  for (const rest of ['', 'a;b/', '{$a}/', 'a/$b/', 'a/?b', 'a/#b', 'a:b@c/', 'a:99999/', 'a b/']) {
    const url = `https://${rest}`;
    await assert.rejects(site.call('settings_setPublicUrl', { url }), { code: 'USAGE' }, url);
    assert.equal(formatProxyConfigs(url, centre.url), undefined);
    assert.equal(formatProxyConfigs(centre.url, url), undefined);
  }
});

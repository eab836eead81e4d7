// The page of a real home program in a metered market, below a path of a reverse proxy: a new
// household sets up its meter and alerts, tops up, pays out, saves its recovery file and moves out.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { appendFileSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import type { Page } from 'playwright-core';
import { DAY_MS } from '../../core/src/time.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { changeSettings, readSettings } from '../../home/src/folder/settings.js';
import { recoverHome } from '../../home/src/recovery/recover.js';
import type { Program } from '../../home/src/run/program.js';
import { webServer } from '../../home/test/alertServers.js';
import { Community } from '../../home/test/community.js';
import { linkTo } from '../../operator/src/connection/showPage.js';
import { person } from '../../state/test/harness.js';
import { noBrowser, openBrowser } from '../../test/browser.js';
import { findBarriers } from '../../test/e2e/everyView.js';
import { reservePort } from '../../operator/src/connection/tcpPorts.js';
import { openProxy, type PathProxy } from './proxy.js';

const SECRET = 'token of the meter';
const TRADING = /\b(trad(e|es|ed|ing)|bids?|orders?|sells?|sold|buys?|bought|market)\b/i;

const ends: (() => unknown)[] = [];
let [dir, token, meterUrl] = ['', '', ''];
let community: Community;
let program: Program;
let proxy: PathProxy;
let tab: Page;

before(async () => {
  if (noBrowser) return;
  const params = { feedIn: '0.08', retail: '0.30', readingDeadlineMs: 300_000 };
  const money = { currency: 'EUR', priceDecimals: 3 };
  const change = { money, markets: [{ id: 'spot', mechanism: 'metered', params }] };
  community = await Community.open({
    homes: ['ann'],
    rate: 1,
    nodes: { v1: undefined },
    change,
  });
  ends.push(() => community.close());
  community.view.homes = community.homePort;
  dir = community.folder('ann', { uses: 0, makes: 0 });
  const genesis = readFileSync(homePaths(dir).genesis, 'utf8');
  Object.assign(community.view, { genesisText: () => genesis });
  changeSettings(dir, { meter: { kind: 'post' } });
  program = await community.start(dir);
  proxy = await openProxy(program.url ?? '');
  token = readFileSync(homePaths(dir).token, 'utf8').trim();
  const meter = createServer(({ headers }, response) =>
    response
      .writeHead(headers.authorization === `Bearer ${SECRET}` ? 200 : 401)
      .end('{"in":0.125}'),
  );
  await once(meter.listen(0, '127.0.0.1'), 'listening');
  meterUrl = `http://127.0.0.1:${(meter.address() as AddressInfo).port}/`;
  const browser = await openBrowser();
  ends.push(
    proxy.close,
    () => meter.close(),
    () => browser.close(),
  );
  tab = await browser.newPage({ locale: 'en' });
  await tab.goto(linkTo({ url: proxy.url, token }));
});
after(async () => {
  for (const end of ends.reverse()) await end();
});

const press = (name: string) => tab.getByRole('button', { name, exact: true }).click();
const follow = (name: string) => tab.getByRole('link', { name, exact: true }).first().click();

test('a meter that never reported is tested and set up', { skip: noBrowser }, async () => {
  await tab.getByRole('heading', { name: 'Your meter has never reported' }).waitFor();
  const reading = tab.getByRole('listitem').filter({ hasText: 'First reading' });
  await reading.getByText(/about \d\d:(00|15|30|45)|Any moment/).waitFor();
  await findBarriers(tab, 'first day');
  await follow('Set up the meter');
  await tab.getByLabel('How is your meter read?').selectOption('poll');
  await tab.getByLabel('Web address', { exact: true }).fill(meterUrl);
  await tab.getByLabel('drawn from the grid').fill('in');
  await press('Test');
  await tab.getByText('responded with HTTP status 401').waitFor();
  await tab.getByLabel('Access token').fill(SECRET);
  await press('Test');
  await tab.getByText('0.125 kWh').waitFor();
  assert.equal(readSettings(dir).meter.kind, 'post', 'a test changes nothing');
  await findBarriers(tab, 'meter');
  await press('Use these settings');
  await tab.getByText('Newest value:').waitFor();
  const { meter } = readSettings(dir);
  assert.ok(meter.kind === 'poll' && meter.tokenFile);
  assert.ok(!readFileSync(homePaths(dir).settings, 'utf8').includes(SECRET));
  assert.equal(statSync(join(dir, meter.tokenFile)).mode & 0o077, 0);
});

test('an unreachable meter and a wrong setting are explained in German', {
  skip: noBrowser,
}, async (t) => {
  const port = `tcp://127.0.0.1:${await reservePort()}`;
  const page = await tab.context().browser()?.newPage({ locale: 'de' });
  assert.ok(page);
  t.after(() => page.close());
  await page.goto(linkTo({ url: proxy.url, token }));
  await page.getByRole('navigation').first().waitFor();
  await page.goto(tab.url());
  const field = page.getByLabel('Serielles Gerät');
  await field.fill('ttyUSB0');
  await field.press('Enter');
  await page.getByText('Geben Sie ein serielles Gerät wie /dev/ttyUSB0').waitFor();
  await field.fill(port);
  await field.press('Enter');
  await page.getByText(`${port} hat die Verbindung abgelehnt.`).waitFor();
  const response = await fetch(`${proxy.url}/`, {
    method: 'POST',
    headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
    body: JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'my_meter', params: {} }),
  });
  assert.match(
    await response.text(),
    /"problem":"tcp:[^"]* refused the connection: check the port/,
  );
});

test('the settings of a meter cannot name a file', { skip: noBrowser }, async () => {
  const file = join(dir, 'day.csv');
  for (const meter of [
    { kind: 'poll', import: { url: meterUrl }, tokenFile: file },
    { kind: 'modbus', port: 'tcp://127.0.0.1:0', map: file },
    { kind: 'p1', port: file },
    { kind: 'p1', port: `/dev/..${file}` },
  ]) {
    const response = await fetch(`${proxy.url}/`, {
      method: 'POST',
      headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
      body: JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'my_meter_try', params: { meter } }),
    });
    assert.match(await response.text(), /"code":"USAGE"/, JSON.stringify(meter));
  }
});

test('a top-up has a reference, and a code once the IBAN is known', {
  skip: noBrowser,
}, async () => {
  const holder = '<b>&"=1+1';
  await follow('Today');
  await follow('Top up');
  await tab.getByText(/^RF\d\d( \w{4}){4}$/).waitFor();
  await tab.getByLabel('Account holder').fill(holder);
  await tab.getByLabel('IBAN').fill('DE89 3704 0044 0532 0130 01');
  await press('Save');
  await tab.getByText('This is not a valid IBAN').waitFor();
  await tab.getByLabel('IBAN').fill('DE89 3704 0044 0532 0130 00');
  await press('Save');
  await tab.getByRole('img', { name: 'Scan with your banking app' }).waitFor();
  await tab.getByText(holder).waitFor();
  await findBarriers(tab, 'topup');
});

test('where nobody trades, no view speaks of trading', { skip: noBrowser }, async () => {
  await follow('Today');
  await tab.getByRole('heading', { name: 'Your first day' }).waitFor();
  assert.doesNotMatch(await tab.locator('body').innerText(), TRADING);
  // A reading of two days ago ends the first day.
  appendFileSync(homePaths(dir).kept, `["meter/${Number(community.nowMs) - 2 * DAY_MS}","0 0"]\n`);
  await program.applySettings({});
  for (const name of ['Week', 'Month', 'Year', 'Earlier', 'Day']) await press(name);
  await tab.getByRole('button', { name: 'Proved', exact: true }).waitFor();
  await findBarriers(tab, 'today');
  for (const name of ['My energy', 'Prices', 'Bill', 'Community', 'Today']) {
    assert.doesNotMatch(await tab.locator('body').innerText(), TRADING);
    await follow(name);
    await tab.locator('main h1, main h2').first().waitFor();
  }
  assert.deepEqual(proxy.strays, []);
});

async function openSubject(name: string): Promise<void> {
  await follow('Settings');
  await tab.locator('.subjects').getByRole('link', { name }).click();
}

test("a roof's meter is set up, with help for a wrong field", { skip: noBrowser }, async () => {
  await openSubject('Meters');
  await follow('Roof');
  await tab.getByText('No meter is set up.').waitFor();
  await tab.getByLabel('How is your meter read?').selectOption('poll');
  await tab.getByLabel('Web address', { exact: true }).fill(meterUrl);
  await tab.getByLabel('Access token').fill(SECRET);
  await tab.getByLabel('energy given out').fill('total');
  await press('Test');
  await tab.getByText('These fields have numbers: in').waitFor();
  await tab.getByLabel('energy given out').fill('in');
  await press('Test');
  await press('Use these settings');
  await tab.getByText('Newest value:').waitFor();
  assert.equal(readSettings(dir).roof?.kind, 'poll');
});

test('a new alert is tested, and outdates the recovery file', { skip: noBrowser }, async (t) => {
  const web = await webServer();
  t.after(web.stop);
  const download = async () => {
    const [file] = await Promise.all([
      tab.waitForEvent('download'),
      press('Download the recovery file'),
    ]);
    await tab.getByText('is up to date').waitFor();
    const passphrase = await tab.locator('.command code').innerText();
    return { text: readFileSync(await file.path(), 'utf8'), passphrase };
  };
  await follow('Settings');
  await tab.getByText('no recovery file with your settings').waitFor();
  await findBarriers(tab, 'settings');
  await follow('Get a new one');
  await download();
  await findBarriers(tab, 'recovery');
  await openSubject('Alerts');
  await tab.locator('section', { hasText: 'Webhook' }).getByRole('button').click();
  await tab.getByLabel('Web address').fill('ntfy');
  await press('Save and send a test');
  await tab.getByText('Enter a web address that begins').waitFor();
  await findBarriers(tab, 'webhook');
  await tab.getByLabel('Web address').fill(`http://${web.address}/`);
  await press('Save and send a test');
  await tab.getByText('The test message was sent').waitFor();
  assert.match(web.got[0]?.body ?? '', /This is a test/);
  await tab.getByText('Your recovery file is out of date').waitFor();
  await follow('Get a new one');
  const restored = join(community.dir, 'restored');
  await recoverHome({ dir: restored, ...(await download()) });
  assert.deepEqual(
    [readSettings(restored).meter.kind, readSettings(restored).alerts?.webhook?.as],
    ['poll', 'json'],
  );
});

const readBalance = (): bigint => community.view.test.balance(person('ann')).available;

test('a payout is confirmed, and repeated after a lost response', { skip: noBrowser }, async () => {
  const before = readBalance();
  await openSubject('Payout');
  await tab.getByLabel('Amount, EUR').fill('1000');
  await press('Continue');
  await tab.getByText(/At most €\d+\.\d\d can be paid out/).waitFor();
  await tab.getByLabel('Amount, EUR').fill('12.50');
  await press('Continue');
  await tab.route('**/*', async (route) => {
    if (route.request().postData()?.includes('"my_payout"') !== true) return route.continue();
    await route.fetch();
    await route.abort();
  });
  await press('Pay out €12.50');
  await tab.getByText('it never pays twice').waitFor();
  await findBarriers(tab, 'payout');
  await tab.unrouteAll({ behavior: 'wait' });
  await press('Try again');
  await tab.getByRole('dialog').waitFor({ state: 'hidden' });
  await tab.getByText('Booked; your operator').waitFor();
  assert.equal(await tab.getByText('Waiting for confirmation').count(), 0);
  // A period that is settled meanwhile costs less than a euro.
  assert.equal((before - readBalance()) / 1_000_000n, 12n);
});

test('a household moves out, after calling it off once', { skip: noBrowser }, async () => {
  await openSubject('Moving out');
  await press('Stop trading and begin');
  await press('Call it off');
  await press('Stop trading and begin');
  await tab.getByText('0.125 kWh').waitFor();
  await press('Last step …');
  await tab.getByText('Your meter is billed until').waitFor();
  await findBarriers(tab, 'last step');
  await tab.getByRole('button', { name: /^Pay out €87\.\d\d and finish/ }).click();
  await tab.getByRole('heading', { name: 'You have moved out' }).waitFor();
  await tab.getByText('€0.00 is left on your account').waitFor();
  await findBarriers(tab, 'moved out');
  assert.ok(readBalance() < 10_000n);
  await follow('Today');
  await tab.getByText('your meter is no longer read').waitFor();
  assert.deepEqual(proxy.strays, []);
});

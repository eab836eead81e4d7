// `busbar run --ingress` behind a mock of Home Assistant: a household joins in the sidebar's frame,
// over plain HTTP and below a path. Each test builds on the last.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Browser, FrameLocator } from 'playwright-core';
import { startTestConsole, type TestConsole } from '../../community/test/console.js';
import { changeSettings, readSettings } from '../../home/src/folder/settings.js';
import { mqttServer } from '../../home/test/alertServers.js';
import { noBrowser, openBrowser } from '../browser.js';
import { createTempFolder } from '../support/tempFolder.js';
import { until } from '../support/until.js';
import { noOtherMachine, TestLauncher } from './launcher.js';
import { HOME_ASSISTANT_HOST, MockHomeAssistant } from './mockHomeAssistant.js';

const skip = noOtherMachine || noBrowser;
const addOn = new TestLauncher(createTempFolder('add-on'));
const assistant = new MockHomeAssistant();
const faults: string[] = [];
let broker: Awaited<ReturnType<typeof mqttServer>>;
let site: TestConsole;
let browser: Browser;
let owner: FrameLocator;

async function startAddOn(): Promise<void> {
  await addOn.start(['--ingress', '0'], assistant.env);
  assistant.addOnPort = addOn.ingressPort;
}

async function openPanel(user: string): Promise<FrameLocator> {
  const page = await browser.newPage({ locale: 'en' });
  page.on('pageerror', (error) => faults.push(String(error)));
  await page.goto(assistant.formatPanelUrl(user));
  return page.frameLocator('iframe');
}

const press = (frame: FrameLocator, name: string): Promise<void> =>
  frame.getByRole('button', { name, exact: true }).click();

const seeHome = (frame: FrameLocator): Promise<void> =>
  frame.getByRole('link', { name: 'Set up the meter' }).first().waitFor();

before(async () => {
  if (skip) return;
  broker = await mqttServer('addons', 'the password of the broker');
  const port = Number(broker.address.split(':')[1]);
  const password = 'the password of the broker';
  assistant.broker = { host: '127.0.0.1', port, username: 'addons', password };
  await assistant.start();
  const mapping = `--host-resolver-rules=MAP ${HOME_ASSISTANT_HOST} 127.0.0.1`;
  browser = await openBrowser([mapping, '--no-proxy-server']);
  [site] = await Promise.all([startTestConsole({ market: 'metered' }), startAddOn()]);
});

after(async () => {
  await Promise.all([addOn.stop('SIGKILL'), site?.stop(), browser?.close()]);
  assistant.stop();
  await broker?.stop();
});

test("only the Supervisor's word names a user", { skip }, async () => {
  const headers = { 'x-remote-user-id': 'ab'.repeat(16) };
  const direct = { headers, isPlain: true, port: addOn.ingressPort };
  await assert.rejects(addOn.call('state', {}, direct), /ECONNRESET|socket hang up|EPIPE/);
  assert.equal((await addOn.call('state', {}, { headers })).needsCode, true);
});

test('the first user joins without a code, across a power cut', { skip }, async () => {
  const { file } = await site.call('members_invite', { name: 'Member 1', maxImport: '17' });
  owner = await openPanel('owner');
  await owner.getByRole('link', { name: /^Join as a household/ }).click();
  assert.equal(await owner.locator('body').evaluate('isSecureContext'), false);
  await owner.getByLabel('Or paste its text').fill(file);
  await press(owner, 'Continue');
  await owner.getByLabel('Meter number').fill('1ABC0012345678');
  await owner.getByLabel('Drawn from the grid').fill('234.5');
  await press(owner, 'Ask to join');
  const findRequest = async () => (await site.call('members_invitations', {})).requests[0];
  const { number, digits } = await until('a request', findRequest);
  await addOn.stop('SIGKILL');
  await startAddOn();
  await site.call('members_admit', { number, digits });
  await press(owner, 'Later');
  await seeHome(owner);
});

test('the home appears at the broker that the Supervisor offers', { skip }, async () => {
  await until('discovery', () => broker.got.some(({ topic }) => /^homeassistant\//.test(topic)));
  assert.ok(!addOn.log.includes('the password of the broker'));
});

test('programs get an address in the home network, whatever name the browser uses', {
  skip,
}, async () => {
  await owner.getByRole('link', { name: 'Settings' }).click();
  await owner.getByRole('link', { name: /^Programs/ }).click();
  await owner.getByRole('button', { name: 'New token' }).click();
  await owner.getByRole('dialog').getByRole('textbox').first().fill('Panel');
  await press(owner, 'Create token');
  await owner.getByText(`url: 'https://homeassistant.local:${addOn.port}/'`).waitFor();
  await press(owner, 'Close');
});

test('another user needs a code, and can be signed out', { skip }, async () => {
  const guest = await openPanel('guest');
  await guest.getByLabel('One-time code').waitFor();
  await owner.getByRole('link', { name: 'Settings' }).first().click();
  await owner.getByRole('link', { name: /^Signed-in browsers/ }).click();
  await press(owner, 'Sign in another browser');
  await guest.getByLabel('One-time code').fill(await owner.locator('.secret').innerText());
  await press(guest, 'Continue');
  await seeHome(guest);
  await owner.getByRole('listitem').filter({ hasText: 'guest' }).getByRole('button').click();
  await guest.getByLabel('One-time code').waitFor();
  assert.deepEqual([faults, assistant.strays], [[], []]);
});

test("the meter is chosen from Home Assistant's sensors, without a token", { skip }, async () => {
  assistant.states.set('sensor.day', '200 kWh', { friendly_name: 'Day tariff' });
  assistant.states.set('sensor.night', '34501 Wh');
  owner = await openPanel('owner');
  await owner.getByRole('link', { name: 'Set up the meter' }).first().click();
  await owner.getByLabel('energy drawn').selectOption({ label: 'Day tariff (200.0\u00A0kWh)' });
  await owner.getByLabel('another tariff').selectOption('sensor.day');
  await press(owner, 'Test');
  await owner.getByText('Name each sensor only once').waitFor();
  await owner.getByLabel('another tariff').first().selectOption('sensor.night');
  await press(owner, 'Test');
  await owner.getByText('234.501 kWh').waitFor();
  await press(owner, 'Use these settings');
  await owner.getByText('Saved.').waitFor();
});

test('a household that has turned MQTT off keeps it off', { skip }, async () => {
  assert.equal(await addOn.stop(), 0);
  changeSettings(`${addOn.dir}/home`, { alerts: undefined });
  assistant.states.token = 'second-token';
  assistant.states.set('sensor.night', '34502 Wh');
  await startAddOn();
  await addOn.waitForStatus('running');
  assert.equal(readSettings(`${addOn.dir}/home`).alerts, undefined);
});

test("the sensors are read with the Supervisor's new token after that restart", { skip }, () =>
  owner.getByText('234.502 kWh').waitFor(),
);

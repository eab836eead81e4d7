// Alerts against servers that run here: what arrives, and that a broken one harms nobody.
import assert from 'node:assert/strict';
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { Alerts, standingIn, startAlerts } from '../src/alerts/alerts.js';
import { CALM_MS } from '../../client/src/conditions.js';
import type { Sources } from '../src/alerts/homeAssistant/figures.js';
import { send } from '../src/alerts/send.js';
import { alertsForm, secretFile, type WayName, writeSecret } from '../src/alerts/settings.js';
import { setUpAlerts } from '../src/alerts/setUp.js';
import { HomeEvents } from '../../client/src/events.js';
import { homePaths } from '../src/folder/paths.js';
import { readSettings, writeSettings } from '../src/folder/settings.js';
import { identityFor } from '../src/phones/certificate.js';
import { mailServer, mqttServer, webServer } from './alertServers.js';

const NASTY = 'Müllers "home"\r\nBcc: all@example.org\n\u202e';
const SECRET = 'a-word-that-nobody-guesses';

/** A home with alerts whose clock the test moves. */
function homeOf(t: TestContext, settings: object, timeZone?: string) {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-alerts-'));
  const { keys, state } = homePaths(dir);
  for (const folder of [keys, state]) mkdirSync(folder);
  const clock = { nowMs: 0 };
  const log: string[] = [];
  const alerts = new Alerts({
    dir,
    home: NASTY,
    account: 'bb1test',
    timeZone,
    settings: () => alertsForm.parse(settings),
    say: (text) => log.push(text),
    now: () => clock.nowMs,
  });
  t.after(async () => {
    await alerts.close();
    rmSync(dir, { recursive: true });
  });
  return { dir, clock, log, alerts };
}

test('mail: one when a bond is at risk, one when it is over; names stay text', async (t) => {
  const server = await mailServer({ authOptional: true, disabledCommands: ['STARTTLS', 'AUTH'] });
  t.after(() => server.stop());
  const mail = { server: `smtp://${server.address}`, from: 'home@a.example', to: 'me@a.example' };
  const { alerts, clock } = homeOf(t, { mail });
  alerts.note('bondAtRisk', true, 'Start the home before 12:45,\r\n.\r\nor 1.20 EUR are lost');
  await alerts.look();
  alerts.note('bondAtRisk', false, 'The bid is open');
  clock.nowMs += CALM_MS;
  await alerts.look();
  assert.equal(server.got.length, 2);
  const [first = '', second = ''] = server.got.map((text) => text.replace(/=\r\n/g, ''));
  const head = first.slice(0, first.indexOf('\r\n\r\n'));
  assert.match(head, /^To: me@a\.example\r$/m);
  assert.doesNotMatch(head, /^Bcc/im);
  assert.match(first, /Start the home before 12:45/);
  assert.match(second, /resolved:/);
});

test('MQTT: a message, what stands, and a device for Home Assistant', async (t) => {
  const server = await mqttServer('home', SECRET);
  t.after(() => server.stop());
  const settings = { mqtt: { server: `mqtt://${server.address}`, user: 'home' } };
  const { alerts, clock, dir, log } = homeOf(t, settings);
  writeSecret(dir, 'mqtt', 'wrong');
  alerts.note('suspended', true, 'Ask your operator');
  await alerts.look();
  assert.match(log.join(), /Not authorized/);
  writeSecret(dir, 'mqtt', SECRET);
  clock.nowMs += 60_000;
  await alerts.look();
  const [device, state, message] = server.got;
  assert.equal(device?.topic, 'homeassistant/device/busbar_bb1test/config');
  assert.equal(device.retain, true);
  assert.equal((state?.payload as Record<string, string>).suspended, 'ON');
  assert.equal((state?.payload as Record<string, string>).noNode, 'OFF');
  assert.match(
    (message?.payload as { text: string }).text,
    /Account suspended. Ask your operator$/,
  );
  assert.doesNotMatch(log.join() + readFileSync(homePaths(dir).alerts, 'utf8'), /nobody-guesses/);
});

test('webhook: JSON or text; the address stays secret and its file private', async (t) => {
  const status = { code: 500 };
  const server = await webServer(status);
  t.after(() => server.stop());
  const webhook: Record<string, string> = {};
  const { alerts, clock, dir, log } = homeOf(t, { webhook });
  writeSecret(dir, 'webhook', `http://${server.address}/${SECRET}`);
  chmodSync(secretFile(dir, 'webhook'), 0o644);
  alerts.note('twoHeaders', true, 'Ask your operator');
  await alerts.look();
  assert.match(log[0] ?? '', /chmod 600/);
  chmodSync(secretFile(dir, 'webhook'), 0o600);
  clock.nowMs += 60_000;
  await alerts.look();
  assert.match(log[1] ?? '', /responded with HTTP status 500/);
  status.code = 200;
  clock.nowMs += 120_000;
  await alerts.look();
  const { text, about } = JSON.parse(server.got[1]?.body ?? '') as Record<string, string>;
  assert.equal(about, 'twoHeaders');
  assert.match(text ?? '', /^Busbar Müllers "home" Bcc: all＠example\.org: Two versions/);
  webhook.as = 'text';
  alerts.note('suspended', true, '');
  await alerts.look();
  assert.match(server.got[2]?.body ?? '', /Account suspended$/);
  assert.doesNotMatch(log.join(), /nobody-guesses/);
});

test('the program tells by events; what is told outlives it', async (t) => {
  const server = await webServer();
  t.after(() => server.stop());
  const { dir } = homeOf(t, {});
  const node = { name: 'v1', publicKey: 'ab'.repeat(32), address: '/ip4/127.0.0.1/tcp/9200' };
  const chain = { chainId: 'cd'.repeat(32), nodes: [node] };
  writeSettings(dir, { format: 1, name: 'Oak', ...chain, alerts: { webhook: {} } });
  writeSecret(dir, 'webhook', `http://${server.address}/`);
  const run = async (): Promise<void> => {
    const events = new HomeEvents();
    const account = { available: 0n, locked: 0n, arrears: 0n, currency: 'EUR', moneyDecimals: 8 };
    const balance = () => ({ ...account, settled: () => 0n, nowMs: 0 });
    const alerts = startAlerts({ dir, account: 'bb1test', events, balance });
    await alerts.look();
    await alerts.close();
  };
  await run();
  await run();
  assert.equal(server.got.length, 1);
  assert.match(standingIn(dir).balanceLow ?? '', /^the account is empty/);
});

test('an empty account is no problem in a sharing community', async (t) => {
  const isLow = async (mechanism: string): Promise<boolean> => {
    const [dir, events] = [createHome(t), new HomeEvents()];
    const money = { available: 0n, locked: 0n, arrears: 0n, currency: 'EUR', moneyDecimals: 6 };
    await startAlerts({
      ...{ dir, events, account: 'bb1test' },
      balance: () => ({ ...money, nowMs: 0, settled: () => 0n }),
      sources: { market: () => ({ mechanism }) } as Sources,
    }).close();
    return events.standing.has('balanceLow');
  };
  assert.deepEqual([await isLow('call'), await isLow('sharing')], [true, false]);
});

test('settings with a secret in them are refused', () => {
  const server = 'mqtt://me:secret@a.example';
  assert.equal(alertsForm.safeParse({ mqtt: { server } }).success, false);
  assert.equal(alertsForm.safeParse({ mqtt: { server: 'mqtt://a.example/x' } }).success, false);
  assert.equal(alertsForm.safeParse({ mqtt: { server: 'mqtt://[::1]:1883' } }).success, true);
});

test("a message gives a deadline in the household's time zone, and names the zone", async (t) => {
  const server = await webServer();
  t.after(() => server.stop());
  const { alerts, dir } = homeOf(t, { webhook: { as: 'text' } }, 'Europe/Vienna');
  writeSecret(dir, 'webhook', `http://${server.address}/`);
  alerts.note('bondAtRisk', true, 'reveal before 2026-07-01T12:03:20Z');
  await alerts.look();
  assert.match(
    server.got[0]?.body ?? '',
    /before 2026-07-01 14:03:20 \(time zone Europe\/Vienna\)/,
  );
});

function createHome(t: TestContext): string {
  const { dir } = homeOf(t, {});
  const node = { name: 'v1', publicKey: 'ab'.repeat(32), address: '/ip4/127.0.0.1/tcp/9200' };
  writeSettings(dir, { format: 1, name: 'Oak', chainId: 'cd'.repeat(32), nodes: [node] });
  return dir;
}

const sendTest = (dir: string, way: WayName, home = 'Oak'): Promise<void> =>
  send({ home, account: 'bb1test', about: 'test', isOn: true, text: '', standing: [] }, way, {
    dir,
    settings: readSettings(dir).alerts ?? {},
  });

test('mail to a self-signed server names the option, and works with it', async (t) => {
  const dir = createHome(t);
  const certificateFile = join(dir, 'server.pem');
  const identity = await identityFor(certificateFile, { names: ['mail.lan'], nowMs: Date.now() });
  const server = await mailServer({ ...identity, authOptional: true });
  t.after(() => server.stop());
  const mail = { server: `smtp://${server.address}`, from: 'home@a.example', to: 'me@a.example' };
  setUpAlerts(dir, { mail }, undefined);
  await assert.rejects(sendTest(dir, 'mail'), { message: /self-signed.*--certificate-file/ });
  setUpAlerts(dir, { mail: { ...mail, certificateFile } }, undefined);
  rmSync(certificateFile);
  await sendTest(dir, 'mail');
  assert.equal(server.got.length, 1);
  assert.doesNotMatch(readFileSync(join(dir, 'alerts-mail.pem'), 'utf8'), /PRIVATE/);
});

test("a home's name is no mention, link or formatting in a chat", async (t) => {
  const dir = createHome(t);
  const server = await webServer();
  t.after(() => server.stop());
  const post = async (as: 'json' | 'text', home: string): Promise<string> => {
    setUpAlerts(dir, { webhook: { as } }, `http://${server.address}/`);
    await sendTest(dir, 'webhook', home);
    return server.got.at(-1)?.body ?? '';
  };
  const name = '<!channel> @everyone [a](b) *c* _d_ ~e~ `f` ||g|| &lt;';
  const { text, home } = JSON.parse(await post('json', name));
  assert.doesNotMatch(text, /[<>@[\]*_~`|&]/);
  assert.equal(text.normalize('NFKC'), `Busbar ${name}: Test alert`);
  assert.equal(home, name);
  assert.match(await post('json', 'Berg & Söhne_2'), /"Busbar Berg & Söhne_2: Test alert"/);
  assert.equal(await post('text', name), `Busbar ${name}: Test alert`);
});

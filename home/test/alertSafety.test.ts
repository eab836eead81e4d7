// Alerts to servers with self-signed certificates, and to chat programs that read markup.
import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { send } from '../src/alerts/send.js';
import type { WayName } from '../src/alerts/settings.js';
import { setUpAlerts } from '../src/alerts/setUp.js';
import { makeFolder } from '../src/folder/durable.js';
import { readSettings, writeSettings } from '../src/folder/settings.js';
import { identityFor } from '../src/phones/certificate.js';
import { mailServer, webServer } from './alertServers.js';
import { createFolder } from './mosquitto.js';

function createHome(t: TestContext): string {
  const dir = createFolder(t);
  const node = { name: 'v1', publicKey: 'ab'.repeat(32), address: '/ip4/127.0.0.1/tcp/9200' };
  makeFolder(join(dir, 'keys'));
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

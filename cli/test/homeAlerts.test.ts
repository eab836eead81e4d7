// `busbar home alerts`: a way is set up, tried and forgotten by commands alone.
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { homePaths } from '../../home/src/folder/paths.js';
import { writeSettings } from '../../home/src/folder/settings.js';
import { webServer } from '../../home/test/alertServers.js';
import * as home from '../src/commands/home.js';
import * as keys from '../src/commands/keys.js';
import { runCommand } from './run.js';

const SECRET = 'a-word-that-nobody-guesses';

async function homeOf(t: TestContext) {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-home-alerts-'));
  t.after(() => rmSync(dir, { recursive: true }));
  const paths = homePaths(dir);
  for (const folder of [paths.keys, paths.state]) mkdirSync(folder);
  const node = { name: 'v1', publicKey: 'ab'.repeat(32), address: '/ip4/127.0.0.1/tcp/9200' };
  writeSettings(dir, { format: 1, name: 'Oak', chainId: 'cd'.repeat(32), nodes: [node] });
  await runCommand([keys], ['keys', 'new', paths.ownerKey, '--plain']);
  const run = (...args: string[]) => runCommand([home], ['home', 'alerts', ...args, '--dir', dir]);
  return { dir, run, settings: () => readFileSync(paths.settings, 'utf8') };
}

test('a webhook is set up, tried, found broken and forgotten', async (t) => {
  const status = { code: 204 };
  const server = await webServer(status);
  t.after(() => server.stop());
  const { dir, run, settings } = await homeOf(t);
  assert.equal((await run('test')).code, 'CONFIG');

  const file = join(dir, 'address.txt');
  writeFileSync(file, `http://${server.address}/${SECRET}\n`);
  assert.equal((await run('webhook', '--address-file', file)).code, undefined);
  assert.match((await run('test')).out, /^webhook {2}sent$/m);
  const { home, account, about } = JSON.parse(server.got[0]?.body ?? '') as Record<string, string>;
  assert.deepEqual([home, about], ['Oak', 'test']);
  assert.match(account ?? '', /^bb1/);

  status.code = 500;
  const failed = await run('test', '--json');
  assert.equal(failed.code, 'ALERT_FAILED');
  assert.match(failed.out, /responded with HTTP status 500/);
  assert.doesNotMatch(settings() + failed.out, /nobody-guesses/);

  const secret = join(homePaths(dir).keys, 'alerts-webhook');
  assert.equal(existsSync(secret), true);
  await run('off', 'webhook');
  assert.equal(existsSync(secret), false);
  assert.equal((await run('test')).code, 'CONFIG');
});

test('settings that cannot be are refused before anything is written', async (t) => {
  const { run, settings } = await homeOf(t);
  const before = settings();
  const mail = ['mail', '--server', 'smtp://me:secret@a.example', '--from', 'a@a.example'];
  const refused = await run(...mail, '--to', 'b@a.example');
  assert.equal(refused.code, 'USAGE');
  assert.match(refused.message, /^server: expected smtp:\/\/HOST:PORT/);
  assert.equal(settings(), before);
});

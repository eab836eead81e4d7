// The page as browsers get it from a node and from a home: what may be kept, what it may do there,
// and who is sent away.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { homePaths } from '../../../home/src/folder/paths.js';
import { openDoor } from '../../../home/src/serve/door.js';
import { Page } from '../../src/server/page.js';
import { fixture } from './fixture.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-page-'));
const closing: (() => Promise<void>)[] = [() => Promise.resolve(rmSync(dir, { recursive: true }))];
const urls: Record<string, string> = {};

before(async () => {
  const { server } = await fixture();
  urls.node = await server.listen();
  const paths = homePaths(dir);
  mkdirSync(paths.state, { recursive: true });
  const answer = async () => ({ status: 200, text: '{}' });
  const door = await openDoor({ dir, paths, port: 0, answer });
  urls.home = door.url as string;
  closing.unshift(server.close, door.close);
});
after(async () => {
  for (const close of closing) await close();
});

/** fetch sets some headers by itself. */
const statusOf = (url: string, headers: Record<string, string>): Promise<number | undefined> =>
  new Promise((resolve, reject) => {
    const sent = request(url, { headers, agent: false }, (response) => {
      response.resume();
      resolve(response.statusCode);
    });
    sent.once('error', reject).end();
  });

for (const who of ['node', 'home'])
  test(`a browser gets the page from a ${who}, and may keep what never changes`, async () => {
    const url = urls[who] as string;
    const front = await fetch(url);
    const names = [...(await front.text()).matchAll(/(?:src|href)="([^"]+)"/g)].map(([, at]) => at);
    assert.ok(names.includes('icon.svg') && names.length >= 3, names.join());
    assert.match(front.headers.get('content-type') ?? '', /^text\/html/);
    assert.equal(front.headers.get('cache-control'), 'no-cache');
    const policy = front.headers.get('content-security-policy') ?? '';
    assert.match(policy, /^default-src 'none'; script-src 'self'; style-src 'self';/);
    for (const part of ["connect-src 'self';", "frame-ancestors 'none'", "base-uri 'none'"])
      assert.ok(policy.includes(part), part);
    assert.doesNotMatch(policy, /unsafe|\*/);
    assert.equal(front.headers.get('referrer-policy'), 'no-referrer');
    for (const name of names) {
      const file = await fetch(`${url}/${name}`);
      assert.equal(file.status, 200, name);
      assert.equal(file.headers.get('content-encoding'), 'gzip');
      assert.equal(file.headers.get('x-content-type-options'), 'nosniff');
      assert.equal(file.headers.get('set-cookie'), null);
      const kept = /immutable/.test(file.headers.get('cache-control') ?? '');
      assert.equal(kept, name !== 'icon.svg', name);
      await file.text();
    }
    for (const path of ['/other', '/..%2fcli%2fmain.js', '/index.html/', '/desk'])
      assert.equal((await fetch(url + path)).status, 404, path);
  });

test('other sites get nothing, not even by a name of their own for this machine', async () => {
  for (const url of Object.values(urls)) {
    const host = new URL(url).host;
    assert.equal(await statusOf(url, { host }), 200);
    assert.equal(await statusOf(url, { host: 'evil.example' }), 403);
    assert.equal(await statusOf(url, { host, origin: 'http://evil.example' }), 403);
  }
});

test('files are compressed once, and whole for who wants them so', async () => {
  const page = new Page(['http://127.0.0.1:9100']);
  const [first, again] = [await page.at('/', 'gzip, br'), await page.at('/?x=1', 'gzip')];
  assert.equal(first?.body, again?.body);
  assert.match(first?.headers['content-security-policy'] ?? '', /'self' http:\/\/127.0.0.1:9100;/);
  assert.equal(String((await page.at('/others.json', ''))?.body), '["http://127.0.0.1:9100"]');
  assert.match(String((await page.at('/index.html', undefined))?.body), /^<!doctype html>/);
  const missing = await new Page([], `${dir}/`).at('/', 'gzip');
  assert.match(String(missing?.body), /npm run build/);
});

// Phones of a household: who gets in, who does not, and what a phone can know of the home.
import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { MAX_PHONES, PHONE_CODE_MS, PHONE_CODE_TRIES } from '../../core/src/limits.js';
import { until } from '../../test/support/until.js';
import { addressesIn, isInOwnNetwork, isNear } from '../src/phones/address.js';
import { PhoneBook } from '../src/phones/book.js';
import { identityFor } from '../src/phones/certificate.js';
import { Phones, type PhonesOptions } from '../src/phones/phones.js';
import { Reception, type RunningHome } from '../src/run/reception.js';
import { household, type HouseholdOptions } from '../src/serve/household.js';
import { noBrowser, openBrowser } from '../../test/browser.js';

const LOCAL = '127.0.0.1';
const DAY_MS = 86_400_000;
const SECRET = 'bb1account';

interface Sent {
  readonly token?: string;
  readonly path?: string;
  readonly headers?: Record<string, string>;
  readonly body?: object;
}

type Options = Partial<Pick<PhonesOptions, 'now' | 'answer'>> & {
  readonly addresses?: () => readonly string[];
};

function homeWithPhones(t: TestContext, { addresses, ...options }: Options = {}) {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-phones-'));
  const paths = { phones: join(dir, 'phones.json'), phonesKey: join(dir, 'phones.pem') };
  const told: string[] = [];
  const start = () => {
    const phones = new Phones({
      answer: async ({ text }) => ({ status: 200, text: JSON.stringify({ SECRET, text }) }),
      ...{ paths, chainId: 'ab'.repeat(32), ...options },
      events: { tell: (_, about, text) => void told.push(`${about}: ${text}`) },
      network: { host: LOCAL, addresses: addresses ?? (() => [LOCAL]), name: () => 'garden.local' },
    });
    t.after(() => phones.close());
    return phones;
  };
  /** As a phone that has accepted the certificate, and checks that it is that one. */
  const post = (url: string, { token, path = '/', headers, body = {} }: Sent = {}) =>
    new Promise<{ readonly status: number; readonly text: string }>((done, fail) => {
      const sent = request(
        new URL(path, url),
        {
          ...{ method: 'POST', ca: readFileSync(paths.phonesKey), agent: false },
          // A forged Host is no name of the certificate.
          ...(headers?.host && { checkServerIdentity: () => undefined }),
          headers: { ...(token && { authorization: `Bearer ${token}` }), ...headers },
        },
        async (response) => {
          let text = '';
          for await (const part of response) text += part;
          done({ status: response.statusCode ?? 0, text });
        },
      );
      sent.once('error', fail);
      sent.end(JSON.stringify(body));
    });
  const pair = async (url: string, code: string, name = 'Phone') => {
    const { status, text } = await post(url, { path: '/pair', body: { code, name } });
    return { status, ...(JSON.parse(text) as { result?: { token: string; phone: string } }) };
  };
  return { start, post, pair, told, paths };
}

test('a paired phone may read, but may not set the home up', async (t) => {
  const setup = { my_payee: () => ({ payee: null }), my_meter: () => ({ kind: 'post' }) };
  const unused = { evcc: {}, keeper: {}, phones: {}, programs: {} };
  const options = { account: new Uint8Array(20), ...unused, setup };
  const rpc = household(options as unknown as HouseholdOptions, assert.ifError);
  const reception = new Reception();
  reception.open({ rpc } as unknown as RunningHome);
  const { start, post, pair } = homeWithPhones(t, { answer: reception.answer });
  const { code, address } = await start().keeper.my_phone_add({});
  const { token = '' } = (await pair(address, code)).result ?? {};
  const create = (method: string) => ({ jsonrpc: '2.0', id: 1, method, params: {} });
  assert.match((await post(address, { token, body: create('my_payee') })).text, /"payee":null/);
  for (const method of ['my_meter', 'my_meter_try', 'my_meter_save', 'my_payee_set'])
    assert.match((await post(address, { token, body: create(method) })).text, /RPC_TOKEN/, method);
  const asked = { path: '/', text: JSON.stringify(create('my_meter')), signature: undefined };
  assert.match(String((await reception.answer(asked)).text), /"kind":"post"/);
});

test('a phone with the code gets in until it is removed; nobody else learns a thing', async (t) => {
  const { start, post, pair, told, paths } = homeWithPhones(t);
  const first = start();
  const { my_phones: list, my_phone_add: add } = first.keeper;
  assert.equal((await list({})).address, null, 'nobody asked for it: it does not listen');
  const { code, address, link, fingerprint } = await add({});
  assert.equal(link, `${address.replace(LOCAL, 'garden.local')}/#code=${code}`);
  const certificate = new X509Certificate(readFileSync(paths.phonesKey));
  assert.ok(certificate.fingerprint256.replaceAll(':', ' ').startsWith(fingerprint));
  assert.doesNotMatch((await post(address)).text, new RegExp(SECRET));
  assert.equal((await post(address)).status, 401);

  const name = `A\u202E'nna <b>${'x'.repeat(500)}`;
  const { result } = await pair(address, `${code.slice(0, 3)} ${code.slice(3)}`, name);
  assert.ok(result);
  const { token, phone } = result;
  assert.match((await post(address, { token })).text, new RegExp(SECRET));
  assert.equal((await pair(address, code)).status, 403, 'a code is for one phone');
  assert.ok(!readFileSync(paths.phones, 'utf8').includes(token), 'tokens are not kept');

  const refused: readonly Sent[] = [
    { token: `${token.slice(1)}0` },
    { token, headers: { host: 'evil.example' } },
    { token, headers: { origin: 'https://evil.example' } },
    { token, path: '/trust' },
    { token, path: '/meter' },
  ];
  for (const sent of refused) {
    const { status, text } = await post(address, sent);
    assert.ok(status >= 400 && !text.includes(SECRET), JSON.stringify(sent));
  }
  assert.equal((await post(address, { token, headers: { host: 'garden.local:1' } })).status, 200);

  await first.close();
  const again = start();
  const { address: at, fingerprint: as } = await again.keeper.my_phones({});
  assert.deepEqual([at, as], [link.split('/#')[0], fingerprint], 'as before');
  assert.match((await post(address, { token })).text, new RegExp(SECRET));
  assert.match((await again.keeper.my_phones({})).phones[0]?.name ?? '', /^A 'nna <b>x{1,40}$/);
  await again.keeper.my_phone_remove({ id: phone });
  // The port closes on a timer. A request that arrives before then must be refused.
  await until('the port closes after the last phone is removed', async () => {
    const answer = await post(address, { token }).catch(() => undefined);
    assert.ok(answer === undefined || (answer.status >= 400 && !answer.text.includes(SECRET)));
    return answer === undefined;
  });
  await assert.rejects(async () => again.keeper.my_phone_remove({ id: phone }), {
    code: 'NOT_FOUND',
  });
  assert.equal(told.length, 2, told.join('\n'));
});

test('a browser asks for the code, then for the home, and for a new code once it is put out', {
  skip: noBrowser,
}, async (t) => {
  const asked: string[] = [];
  const { start } = homeWithPhones(t, {
    async answer({ text }) {
      asked.push((JSON.parse(text) as { method: string }).method);
      return { status: 200, text: '{"error":{"code":-32601,"message":"unknown"}}' };
    },
  });
  const { my_phones: list, my_phone_add: add, my_phone_remove: remove } = start().keeper;
  const { address, code } = await add({});
  const browser = await openBrowser();
  t.after(() => browser.close());
  const page = await browser.newPage({ ignoreHTTPSErrors: true, locale: 'en' });
  await page.goto(`${address}/#code=12`);
  const [typed, connect] = [page.getByLabel('Code'), page.getByRole('button')];
  await connect.click();
  await page.getByText('This code is wrong').waitFor();
  assert.deepEqual([page.url(), asked], [`${address}/`, []]);
  await typed.fill(code);
  await page.getByLabel(/Name for this phone/).fill('Anna');
  await connect.click();
  await typed.waitFor({ state: 'hidden' });
  await until('the page asks for the home', () => asked.includes('my_home') || undefined);
  const [phone] = (await list({})).phones;
  assert.equal(phone?.name, 'Anna');
  // A home that waits for the next phone still answers.
  await add({});
  await remove({ id: phone.id });
  await page.reload();
  await typed.waitFor();
});

test('a code is good for a few tries, a few minutes and the newest one alone', async (t) => {
  let nowMs = 0;
  const { start, pair } = homeWithPhones(t, { now: () => Date.now() + nowMs });
  const phones = start();
  const next = () => phones.keeper.my_phone_add({});
  const { address, code: old } = await next();
  const wrong = (code: string) => code.replace(/^./, (digit) => String((Number(digit) + 1) % 10));
  let { code } = await next();
  if (code !== old) assert.equal((await pair(address, old)).status, 403);
  ({ code } = await next());
  for (let i = 0; i < PHONE_CODE_TRIES; i++)
    assert.equal((await pair(address, wrong(code))).status, 403);
  assert.equal((await pair(address, code)).status, 403, 'after so many tries it is void');
  ({ code } = await next());
  nowMs = PHONE_CODE_MS;
  assert.equal((await pair(address, code)).status, 403, 'it is too old');
  ({ code } = await next());
  assert.equal((await pair(address, code)).status, 200);
});

test('a home that phones cannot reach says what it misses', async (t) => {
  const { keeper } = homeWithPhones(t, { addresses: () => [] }).start();
  const refusal = { code: 'NOT_READY', data: { missing: 'network' } };
  await assert.rejects(async () => keeper.my_phone_add({}), refusal);
});

test('phones see a new certificate after a new code, or where the old one is lost', async (t) => {
  let address = LOCAL;
  const { start, pair, paths } = homeWithPhones(t, { addresses: () => [address] });
  const first = start();
  const { address: url, code, fingerprint } = await first.keeper.my_phone_add({});
  await pair(url, code);
  await first.close();
  address = '192.168.1.21';
  const again = start();
  assert.equal((await again.keeper.my_phones({})).fingerprint, fingerprint);
  const { fingerprint: next } = await again.keeper.my_phone_add({});
  assert.notEqual(next, fingerprint);
  await again.close();
  writeFileSync(paths.phonesKey, readFileSync(paths.phonesKey, 'utf8').slice(0, -300));
  const { fingerprint: last } = await start().keeper.my_phones({});
  assert.ok(last !== null && last !== next);
});

test('a wrong date replaces the certificate, and the right one brings it back', async (t) => {
  let offsetMs = 0;
  const { start, pair, post, told } = homeWithPhones(t, { now: () => Date.now() + offsetMs });
  const first = start();
  const { address, code, fingerprint } = await first.keeper.my_phone_add({});
  const { token = '' } = (await pair(address, code)).result ?? {};
  await first.close();
  offsetMs = -4000 * DAY_MS;
  const { keeper } = start();
  const early = await keeper.my_phones({});
  assert.notEqual(early.fingerprint, fingerprint);
  offsetMs = 0;
  await until('the renewal', async () => (await keeper.my_phones({})).fingerprint === fingerprint);
  const url = early.address?.replace('garden.local', LOCAL) ?? '';
  assert.equal((await post(url, { token })).status, 200);
  assert.match(told.at(-1) ?? '', new RegExp(`was replaced: .* valid from .*${fingerprint}`));
});

test("a public IPv6 address is at home only in this computer's subnet", () => {
  const create = (address: string) => [{ address, internal: false, family: 'IPv6' }] as never;
  const interfaces = { eth0: create('2001:db8:0:1::20'), tun0: create('2001:db8:0:9::1') };
  const own = ['2001:db8:0:1:a:b:c:d', 'fd00::1', '192.168.1.9'];
  const others = ['2001:db8:0:2::20', '2001:db8:0:9::2', '::ffff:192.0.2.1', '192.0.2.1', ''];
  assert.deepEqual(
    [...own, ...others].filter((one) => isInOwnNetwork(one, interfaces)),
    own,
  );
});

test('a home knows so many phones and no more; a damaged list of them stops nothing', () => {
  const path = join(mkdtempSync(join(tmpdir(), 'busbar-phones-')), 'phones.json');
  const book = new PhoneBook(path, assert.fail);
  for (let i = 0; i < MAX_PHONES; i++) book.add(`phone ${i}`, 0);
  assert.throws(() => book.add('one more', 0), { code: 'RPC_LIMIT' });
  writeFileSync(path, '{');
  let damages = 0;
  assert.deepEqual(new PhoneBook(path, () => damages++).phones, []);
  assert.equal(damages, 1);
});

test('the certificate is one that phones take, and is renewed before it ends', async () => {
  const path = join(mkdtempSync(join(tmpdir(), 'busbar-phones-')), 'phones.pem');
  const names = ['garden.local', '192.168.1.20'];
  const nowMs = Date.now();
  const made = await identityFor(path, { names, nowMs });
  const certificate = new X509Certificate(made.cert);
  const days = (Date.parse(certificate.validTo) - Date.parse(certificate.validFrom)) / DAY_MS;
  assert.ok(days <= 825, `${days} days`);
  assert.match(certificate.subjectAltName ?? '', /DNS:garden\.local, IP Address:192\.168\.1\.20/);
  assert.deepEqual(certificate.keyUsage, ['1.3.6.1.5.5.7.3.1'], 'for servers');
  const later = (afterDays: number, of = names) =>
    identityFor(path, { names: of, nowMs: nowMs + afterDays * DAY_MS });
  assert.deepEqual(await later(780), made);
  assert.notDeepEqual(await later(0, ['192.168.1.21']), made, 'it has to hold the new address');
  const next = await later(0, ['192.168.1.21']);
  assert.notDeepEqual(await later(800, ['192.168.1.21']), next);
});

test('phones come from the network at home, and look for the computer there', () => {
  const near = ['127.0.0.1', '10.1.2.3', '172.31.0.1', '192.168.1.9', 'fe80::1', 'fd00::1'];
  const far = ['8.8.8.8', '172.32.0.1', '192.169.0.1', '2001:db8::1', ''];
  assert.deepEqual([...near, ...far].filter(isNear), near);
  const at = (address: string, internal = false) =>
    [{ address, internal, family: 'IPv4' }] as never;
  const found = addressesIn({
    lo: at('127.0.0.1', true),
    docker0: at('172.17.0.1'),
    wan: at('8.8.8.8'),
    eth0: at('10.0.0.5'),
    wlan0: at('192.168.1.20'),
  });
  assert.deepEqual(found, ['192.168.1.20', '10.0.0.5']);
});

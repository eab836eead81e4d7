// `busbar setup` as a user runs it: answers, the running community, and a second run.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { test } from 'node:test';
import { loadOptions } from '../../node/src/config.js';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { openOffice } from '../../community/src/office/open.js';
import { readCommunity } from '../../community/src/register/community.js';
import { createCommunity, type NewCommunity } from '../src/setup/create.js';
import { formatSetUp } from '../src/setup/defaultDir.js';
import { ANY_PORTS, findFreePorts } from '../src/setup/ports.js';
import { askAnswers } from '../../cli/src/setup/questions.js';
import { checkReach } from '../../community/src/office/reach.js';
import { readOwnGenesis } from '../../node/src/process/genesisFile.js';
import { fetchTariffs, openBooks } from '../../community/src/sharing/books.js';
import { root, startBusbar, startSetUp } from '../../community/test/setupRun.js';

const NAME = '<b>&"=1+1 Sonne';
const SOUND: NewCommunity = {
  dir: join(root, 'unused'),
  name: NAME,
  country: 'ch',
  zone: 'europe/zurich',
  market: 'sharing',
  price: '0,12',
  ports: { peers: 1, rpc: 2, homes: 3, console: 4 },
};
const PREPAID = { market: 'metered', feedIn: '0.08', retail: '0.3' };

test('an unsound answer is refused by its flag, and nothing is written', async () => {
  const cases: readonly (readonly [Partial<NewCommunity>, RegExp])[] = [
    [{ name: ' ' }, /--name/],
    [{ name: '电'.repeat(22) }, /--name/],
    [{ country: 'Austria' }, /--country/],
    [{ zone: '+01:00' }, /--zone/],
    [{ zone: 'Europe/Graz' }, /--zone/],
    [{ market: 'bilateral' }, /--market/],
    [{ price: '12' }, /--price: .* not cents/],
    [{ price: '-0.1' }, /--price/],
    [{ price: '1.000,5' }, /--price/],
    [{ price: undefined }, /--price/],
    [{ retail: '0.3' }, /--retail do not apply/],
    [{ ...PREPAID, price: '0.4' }, /--price must lie between/],
    [{ ...PREPAID, feedIn: '0.31' }, /--feed-in must be below/],
    [{ ...PREPAID, market: 'uniform', price: '0.4' }, /--price must lie between/],
    [{ currency: 'euro' }, /--currency/],
    [{ url: 'energy.example' }, /--url/],
    [{ host: 'everywhere' }, /--host/],
    [{ from: '2026-02-30' }, /not a date/],
  ];
  for (const [change, message] of cases) {
    await assert.rejects(createCommunity({ ...SOUND, ...change }), { code: 'USAGE', message });
    assert.ok(!existsSync(SOUND.dir));
  }
});

test('a market with orders is anonymous', async () => {
  for (const market of ['uniform', 'reputation', 'metered']) {
    const dir = join(root, `anonymous-${market}`);
    const feeder = market === 'reputation' ? 'examples/feeder/hill.json' : undefined;
    await createCommunity({ ...SOUND, ...PREPAID, price: undefined, market, dir, feeder });
    const isOn = /"anonymous": true/.test(readFileSync(join(dir, 'genesis.json'), 'utf8'));
    assert.equal(isOn, market !== 'metered', market);
  }
});

test('an auction takes --price as the price of its residual sharing', async () => {
  const dir = join(root, 'auction-price');
  const { config } = await createCommunity({ ...SOUND, ...PREPAID, market: 'call', dir });
  const { params } = readOwnGenesis(loadOptions(config)).markets[0] ?? assert.fail();
  assert.deepEqual([params.residualSharing, params.price], [true, 1200n]);
});

test('without a terminal a missing answer is named by its flag', async () => {
  const given = { name: NAME, country: 'US', zone: 'America/Denver', ...PREPAID, price: '0.2' };
  for (const name of Object.keys(given)) {
    const message = new RegExp(`^--${name.replace('feedIn', 'feed-in')} is missing`);
    await assert.rejects(askAnswers({ ...given, [name]: undefined }), { code: 'USAGE', message });
  }
  const { zone } = await askAnswers({ ...given, country: 'de', zone: undefined });
  assert.equal(zone, 'Europe/Berlin');
});

test("an interrupted setup is repeated, but nobody else's files are touched", async () => {
  const dir = join(root, 'interrupted');
  mkdirSync(dir);
  writeFileSync(join(dir, 'password'), 'mine');
  await assert.rejects(createCommunity({ ...SOUND, dir }), { code: 'CONFLICT' });
  assert.deepEqual(readdirSync(dir), ['password']);
  writeFileSync(join(dir, 'setup.part'), '');
  const { config } = await createCommunity({ ...SOUND, ...PREPAID, dir });
  const { demo, currency, markets, centres, validators } = readOwnGenesis(loadOptions(config));
  assert.deepEqual([demo, currency, markets[0]?.params.price], [false, 'CHF', 1200n]);
  assert.deepEqual(
    validators.map(({ publicKey }) => publicKey),
    centres.map(({ publicKey }) => publicKey),
  );
  for (const name of ['password', 'keys/node.json', 'tokens.json'])
    assert.equal(statSync(join(dir, name)).mode & 0o077, 0, name);
  await assert.rejects(createCommunity({ ...SOUND, dir }), { code: 'CONFLICT' });
});

async function startSite(answer: () => readonly [status: number, body: string]) {
  const server = createServer(({ url }, response) => {
    const [status, body] = url === '/energy/api/ping' ? answer() : [404, ''];
    response.writeHead(status).end(body);
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return { server, port: (server.address() as AddressInfo).port };
}

test('a port that is taken is not chosen, and none twice', async () => {
  const { server, port } = await startSite(() => [200, '']);
  const ports = Object.values(await findFreePorts({ ...ANY_PORTS, console: port, rpc: port }));
  server.close();
  assert.equal(new Set([port, ...ports]).size, 5);
});

test('setup starts a community in the default folder, and a second run keeps it', async () => {
  const dir = join(root, 'busbar-community');
  const first = await startSetUp([
    ...['--name', NAME, '--country', 'at', '--market', 'sharing', '--price', '0,12'],
    ...['--from', '2024-01-01', '--port', '0', '--host', '127.0.0.1'],
  ]);
  const { report } = first;
  assert.deepEqual([report.dir, report.origin, report.reach.kind], [dir, 'created', 'local']);
  const { origin, hash } = new URL(report.console);
  const signUp = { code: hash.split('=')[1], name: 'operator 1', password: 'a long test password' };
  const request = { method: 'POST', headers: { 'content-type': 'application/json' } };
  assert.ok((await fetch(`${origin}/api/signUp`, { ...request, body: JSON.stringify(signUp) })).ok);

  const again = await startBusbar(['setup', '--name', 'Other', '--no-service']).ended;
  assert.equal(again.status, 0, again.err);
  assert.match(again.err, /Ignored, because only a new community takes them: --name/);
  assert.match(again.out, /What one machine does not give/);
  assert.match(again.out, /Only this computer can open members' pages/);
  assert.ok(again.out.includes(`${NAME} is running`) && !again.out.includes('signUp'));
  assert.equal(await first.stop('SIGINT'), 0);

  let answer: readonly [number, string] = [200, JSON.stringify({ chainId: report.chainId })];
  const { server, port } = await startSite(() => answer);
  const url = `http://127.0.0.1:${port}/energy`;
  const genesis = readFileSync(join(dir, 'genesis.json'), 'utf8');
  const second = await startSetUp(['--url', url]);
  assert.equal(readFileSync(join(dir, 'genesis.json'), 'utf8'), genesis);
  assert.deepEqual(second.report.reach, { kind: 'unencrypted', url: `${url}/`, reason: '' });
  await openOffice({ dir }, async (office) => {
    const { zone, language, country } = readCommunity(office.register);
    assert.deepEqual([zone, language, country], ['Europe/Vienna', 'de', 'AT']);
    const tariffs = await fetchTariffs(await openBooks(office.register, office.client));
    assert.deepEqual(
      tariffs.map(({ fromDay, groups: [one] }) => [fromDay, one?.buy[0]?.base, one?.sell[0]?.base]),
      [[parseDay('2024-01-01'), 12_000n, 12_000n]],
    );
    answer = [200, '<h1>Another site</h1>'];
    assert.equal((await checkReach(office)).kind, 'other');
    answer = [502, ''];
    assert.equal((await checkReach(office)).reason, 'HTTP 502');
    server.close().closeAllConnections();
    assert.equal((await checkReach(office)).kind, 'unreachable');
  });
  await second.stop('SIGKILL');
});

test('a printed command can be pasted, whatever the folder is called', () => {
  const dir = "/srv/member's $HOME 100%";
  const words = execFileSync('sh', ['-c', `printf '%s\\n' ${formatSetUp(dir)}`]);
  assert.equal(String(words), `busbar\nsetup\n--dir\n${dir}\n`);
});

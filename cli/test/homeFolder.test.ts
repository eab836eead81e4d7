// What the commands of a home make of its folder: terms that its program can read, and keys that
// come back although no node answers at first.
import assert from 'node:assert/strict';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { after, test } from 'node:test';
import { invitationFile } from '../../rpc/src/client/inviting.js';
import { toHex } from '../../core/src/bytes.js';
import { INVITATION, RECOVERY } from '../../core/src/joining.js';
import { makeKeys, readKeys, writeKeys } from '../../home/src/folder/keys.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { readSettings, writeSettings } from '../../home/src/folder/settings.js';
import { derivePassphrase } from '../../home/src/recovery/file.js';
import { openDoor } from '../../home/src/serve/door.js';
import { FakeView } from '../../node/test/fakeView.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { reservePort } from '../../operator/src/connection/tcpPorts.js';
import { Community } from '../../home/test/community.js';
import { printAccount } from '../../core/src/ids.js';
import * as home from '../src/commands/home.js';
import { runCommand } from './run.js';

const root = mkdtempSync(join(tmpdir(), 'busbar-home-folder-'));
after(() => rmSync(root, { recursive: true }));
const run = (...args: string[]) => runCommand([home], ['home', ...args]);

test('terms with more decimals than prices of the chain are refused at once', async () => {
  const node = { name: 'v1', publicKey: 'ab'.repeat(32), address: '/ip4/127.0.0.1/tcp/9200' };
  writeSettings(root, { format: 1, name: 'Oak', chainId: 'cd'.repeat(32), nodes: [node] });
  writeFileSync(homePaths(root).genesis, JSON.stringify(testGenesis(['ann'])));
  const refused = await run('terms', '--sell-from', '0.12345', '--dir', root);
  assert.deepEqual([refused.code, /sellFrom/.test(refused.message)], ['AMOUNT_GRAMMAR', true]);
  const changed = await run('terms', '--sell-from', '0,12', '--reserve', '5', '--dir', root);
  assert.match(changed.out, /from 0\.12\n[^]*reserve +5 stays in the account/);
  assert.equal(changed.said, '');
});

test('terms that limit nothing, or leave nothing to trade, are taken with a remark', async () => {
  const given = (...terms: string[]) => run('terms', ...terms, '--dir', root);
  const cents = await given('--buy-up-to', '25', '--sell-from', 'any');
  assert.match(
    cents.said,
    /^A maximum buying price of 25 has no effect, because the grid charges 0\.\d+\.\n$/,
  );
  const none = await given('--sell-from', '0.50', '--buy-up-to', '0.01');
  assert.match(
    none.said,
    /^Nobody will buy at 0\.5 or more, .*\nNobody will sell at 0\.01 or less, .*\n$/,
  );
  assert.match(none.out, /from 0\.50\n/);
});

test('without a node the status and a payout say so in one line', async (t) => {
  const dir = join(root, 'alone');
  const paths = homePaths(dir);
  mkdirSync(paths.state, { recursive: true });
  const address = `/ip4/127.0.0.1/tcp/${await reservePort()}`;
  const nodes = ['v1', 'v2'].map((name) => ({ name, publicKey: toHex(person(name).key), address }));
  writeSettings(dir, { format: 1, name: 'Oak', chainId: 'cd'.repeat(32), nodes });
  writeFileSync(paths.genesis, JSON.stringify(testGenesis(['ann'])));
  writeKeys(dir, { owner: person('ann').seed, meter: person('ann meter').seed }, undefined);
  const paid = await run('payout', '5', '--dir', dir);
  assert.deepEqual([paid.code, paid.said], ['RPC_UNREACHABLE', '']);
  assert.match(paid.message, /^none of the nodes in home\.json responds/);

  const status = {
    ...{ name: 'Oak', attention: [], isPaused: false, market: null, money: null },
    today: { earned: '0.00', sold: '0', bought: '0' },
    meter: { about: 'posted', postTo: 'http://127.0.0.1:9111/meter' },
    proved: { height: '570', time: new Date().toISOString() },
    nodes: [{ name: 'v1', state: 'v1 does not answer' }],
  };
  const answer = () => Promise.resolve({ status: 200, text: JSON.stringify(status) });
  const door = await openDoor({ dir, paths, port: 0, answer });
  t.after(() => door.close());
  const { out } = await run('status', '--dir', dir);
  assert.match(out, /up to block 570, made \d+ s ago; no node is responding\n/);
  assert.match(out, /post to +http:\/\/127\.0\.0\.1:9111\/meter, with .* state\/meter-token\n/);
  assert.match(out, /today +no trade is settled yet\n/);
  const todayAt = async (earned: string): Promise<string> => {
    status.today = { earned, sold: '1.5', bought: '0' };
    return /today +(.*)\n/.exec((await run('status', '--dir', dir)).out)?.[1] ?? '';
  };
  assert.equal(await todayAt('0.04'), '0.04 better off than with the grid alone');
  assert.equal(await todayAt('-0.04'), '0.04 worse off than with the grid alone');
  assert.equal(await todayAt('0.00'), 'the same as with the grid alone');
  Object.assign(status.today, {
    earned: '-0.22',
    losses: [{ cause: 'forfeited', amount: '0.31' }],
  });
  assert.match((await run('status', '--dir', dir)).out, /grid alone; 0\.31 forfeited by bids/);
});

test('BUSBAR_PASSWORD_FILE opens the keys of a home, unless it keeps its own', async (t) => {
  const file = join(root, 'password.txt');
  process.env.BUSBAR_PASSWORD_FILE = file;
  t.after(() => delete process.env.BUSBAR_PASSWORD_FILE);
  const address = `/ip4/127.0.0.1/tcp/${await reservePort()}`;
  const nodes = [{ name: 'v1', publicKey: toHex(person('v1').key), address }];
  const dir = join(root, 'locked');
  const keys = { owner: person('ann').seed, meter: person('ann meter').seed };
  for (const [folder, password] of [
    [`${dir}-not`, undefined],
    [dir, 'a long password'],
  ] as const) {
    writeKeys(folder, keys, password);
    writeSettings(folder, { format: 1, name: 'Oak', chainId: 'cd'.repeat(32), nodes });
    writeFileSync(homePaths(folder).genesis, JSON.stringify(testGenesis(['ann'])));
    if (password !== undefined) writeFileSync(file, password);
    assert.equal((await run('payout', '5', '--dir', folder)).code, 'RPC_UNREACHABLE');
  }
});

test('a home that was not brought back for want of a node is brought back later', async () => {
  const port = await reservePort();
  const { chainId } = new FakeView(testGenesis(['ann'])).chain;
  const recover = (name: string) => {
    const file = join(root, `${name}.txt`);
    const text = RECOVERY.print({
      chainId,
      checkpoint: { height: 0n, hash: chainId },
      nodes: [{ publicKey: person('v1').key, address: `/ip4/127.0.0.1/tcp/${port}` }],
      owner: person(name).seed,
      meter: person(`${name} meter`).seed,
    });
    writeFileSync(file, text);
    return run('recover', file, '--dir', join(root, 'again'));
  };
  assert.equal((await recover('ann')).code, 'RPC_UNREACHABLE');
  assert.equal((await recover('ann')).code, 'RPC_UNREACHABLE');
  assert.equal((await recover('bob')).code, 'CONFIG');
});

test('recover --json names the account, the folder and what became of the settings', async (t) => {
  const community = await Community.open({ homes: ['ann'], rate: 1, nodes: { v1: undefined } });
  t.after(() => community.close());
  const { view, homePort } = community;
  view.homes = homePort;
  const [{ address } = assert.fail()] = readSettings(
    community.folder('ann', { uses: 0, makes: 0 }),
  ).nodes;
  const [file, dir] = [join(root, 'recovery.txt'), join(root, 'recovered')];
  const text = RECOVERY.print({
    chainId: view.chain.chainId,
    checkpoint: { height: 0n, hash: view.tip().hash },
    nodes: [{ publicKey: person('v1').key, address }],
    owner: person('ann').seed,
    meter: person('ann meter').seed,
  });
  writeFileSync(file, text);
  const { out, message } = await run('recover', file, '--dir', dir, '--json');
  assert.equal(message, '');
  const account = printAccount(view.test.id(person('ann')));
  assert.deepEqual(JSON.parse(out), { account, dir, settings: 'absent' });
});

test('the number of a meter gets its zeros, and the household sees them', async () => {
  const { chainId } = new FakeView(testGenesis(['ann'])).chain;
  const text = INVITATION.print({
    ...{ chainId, checkpoint: { height: 0n, hash: chainId }, nodes: [] },
    ...{ secret: person('one time').seed, expiresMs: BigInt(Date.now() + 60_000) },
  });
  const house = ['--number', '12345', '--import', '1,5', '--export', '0', '--max-import', '17,5'];
  const { code, said } = await run('join', text, ...house, '--dir', join(root, 'new'));
  assert.equal(code, 'FILE_FORMAT', 'this invitation names no node');
  assert.match(said, /000000012345/);
  assert.match(said, /^Before you join: .* depends on .*\n- In a sharing .*\n.*\n- In any other /);
});

test('who mistypes is asked again, and a home is called as it was invited', async (t) => {
  const { chainId } = new FakeView(testGenesis(['ann'])).chain;
  const text = INVITATION.print({
    ...{ chainId, checkpoint: { height: 0n, hash: chainId }, nodes: [] },
    ...{ secret: person('one time').seed, expiresMs: BigInt(Date.now() + 60_000) },
  });
  const file = join(root, 'invitation.txt');
  writeFileSync(file, invitationFile({ number: '1', name: 'Bea', text, expiresMs: Date.now() }));
  const keyboard = Object.assign(new PassThrough(), { isTTY: true });
  const stdin = Object.getOwnPropertyDescriptor(process, 'stdin') as PropertyDescriptor;
  t.after(() => Object.defineProperty(process, 'stdin', stdin));
  Object.defineProperty(process, 'stdin', { value: keyboard, configurable: true });
  const typed = ['abc', '000000000007', 'much', '10,5', ''];
  const timer = setInterval(() => keyboard.write(`${typed.shift() ?? ''}\n`), 50);
  t.after(() => clearInterval(timer));
  const { said, message } = await run('join', file, '--dir', join(root, 'typed'));
  assert.match(message, /names no node/, 'everything was answered');
  assert.equal(said.match(/Number on your meter: /g)?.length, 2);
  assert.equal(said.match(/drawn from the grid, as your meter shows it, in kWh: /g)?.length, 2);
  const recovery = readdirSync(root).find((name) => name.startsWith('typed-recovery')) ?? '';
  assert.match(readFileSync(join(root, recovery), 'utf8'), /^Recovery file of Bea, the home in /);
});

test('the recovery file of a join gives the keys only for its passphrase', async () => {
  const { chainId } = new FakeView(testGenesis(['ann'])).chain;
  const chain = { chainId, checkpoint: { height: 0n, hash: chainId }, nodes: [] };
  const expiresMs = BigInt(Date.now() + 60_000);
  const invitation = INVITATION.print({ ...chain, secret: person('one time').seed, expiresMs });
  const dir = join(root, 'lost');
  await run('join', invitation, '--simulated', '--dir', dir);
  const file = join(root, readdirSync(root).find((name) => name.startsWith('lost-recovery')) ?? '');
  assert.equal(RECOVERY.read(readFileSync(file, 'utf8')), undefined);
  const [target, passphraseFile] = [join(root, 'found'), join(root, 'passphrase.txt')];
  const recover = (passphrase: string) => {
    writeFileSync(passphraseFile, `${passphrase}\n`);
    return run('recover', file, '--passphrase-file', passphraseFile, '--dir', target);
  };
  const passphrase = derivePassphrase(readKeys(dir));
  for (const [typed, why] of [
    ['', /needs its passphrase/],
    [passphrase.slice(1), /typing error/],
    [derivePassphrase(makeKeys()), /another home/],
  ] as const) {
    const { code, message } = await recover(typed);
    assert.deepEqual([code, why.test(message), existsSync(target)], ['KEY_FILE', true, false]);
  }
  assert.match((await recover(passphrase.toLowerCase())).message, /names no node/);
  assert.deepEqual(readKeys(target), readKeys(dir));
});

test('an owner turns trade with other regions off, and on again', async () => {
  const off = await run('terms', '--only-local', '--dir', root);
  assert.match(off.out, /trades +not with other regions/);
  const on = await run('terms', '--no-only-local', '--dir', root);
  assert.doesNotMatch(on.out, /other regions/);
});

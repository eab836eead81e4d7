// The commands against a node: a key on disk, a signed transaction, what the node says of it. The
// node is a test chain behind a real server; every accepted transaction gets a block at once.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { PROGRAM } from '../../operator/src/installation.js';
import { toHex } from '../../core/src/bytes.js';
import { ZERO_HASH } from '../../core/src/hash.js';
import { SCRYPT_N_DEMO, writeKeyFile } from '../../platform/src/keyfile.js';
import { PERIOD, person, testGenesis } from '../../state/test/harness.js';
import * as account from '../src/commands/account.js';
import * as admit from '../src/commands/admit.js';
import * as genesis from '../src/commands/genesis.js';
import * as init from '../src/commands/init.js';
import * as keys from '../src/commands/keys.js';
import * as meter from '../src/commands/meter.js';
import * as order from '../src/commands/order.js';
import * as points from '../src/commands/points.js';
import * as rpc from '../src/commands/rpc.js';
import * as status from '../src/commands/status.js';
import * as verify from '../src/commands/verify.js';
import { TestNode } from './testNode.js';

const MODULES = [account, admit, genesis, init, keys, meter, order, points, rpc, status, verify];

let node: TestNode;
let view: TestNode['view'];
let dir: string;
let file: TestNode['file'];
let run: TestNode['run'];
let json: TestNode['json'];
let refused: TestNode['refused'];
let idOf: TestNode['idOf'];

before(async () => {
  const names = ['ann', 'bob', 'centre', 'ann meter'];
  node = await TestNode.start({
    genesis: testGenesis(['ann', 'bob']),
    modules: MODULES,
    keys: names,
  });
  ({ view, dir, file, run, json, refused, idOf } = node);
  view.block(1000n);
});
after(() => node.stop());

/** The program itself: its exit status and what it prints. */
const program = (...args: readonly string[]): Promise<{ status: number; out: string }> =>
  new Promise((resolve) => {
    execFile(process.execPath, [PROGRAM, ...args], (error, out) => {
      resolve({ status: error ? Number(error.code) : 0, out });
    });
  });

test('exit status and error document of the program', async () => {
  const fine = await program('status', '--dir', dir);
  assert.equal(fine.status, 0);
  const dead = await program('status', '--rpc', 'http://127.0.0.1:9', '--json');
  assert.equal(dead.status, 1);
  assert.equal(JSON.parse(dead.out).error.code, 'RPC_UNREACHABLE');
  assert.equal((await program('rpc')).status, 2);
});

test('a directory that is typed goes before the address of the environment', async () => {
  Object.assign(process.env, { BUSBAR_RPC: 'http://127.0.0.1:9', BUSBAR_TOKEN: 'other' });
  try {
    assert.equal((await run(['status', '--dir', dir])).code, undefined);
    assert.equal((await run(['status'])).code, 'RPC_UNREACHABLE');
  } finally {
    delete process.env.BUSBAR_RPC;
    delete process.env.BUSBAR_TOKEN;
  }
});

test('rpc calls any method, with JSON or name=value', async () => {
  const status = await json('rpc', 'node_status');
  assert.equal((status.height as { final: string }).final, '1');
  assert.equal((await json('rpc', 'chain_header', '{"height":"1"}')).height, '1');
  assert.equal((await json('rpc', 'chain_header', 'height=1', 'raw=true')).height, '1');
  assert.equal(await refused('rpc', 'chain_header', 'height=99'), 'NOT_FOUND');
  assert.equal(await refused('rpc', 'nothing'), 'RPC_FAULT');
  const misfit = await run(['rpc', 'chain_header', 'height=-1', '--dir', dir]);
  assert.match(misfit.message, /^height: /);
  assert.equal(await refused('rpc'), 'USAGE');
  const { out } = await run(['rpc', '--list', '--json']);
  assert.ok((JSON.parse(out) as { name: string }[]).some((m) => m.name === 'tx_submit'));
});

test('status, account show and journal', async () => {
  const plain = await run(['status', '--dir', dir, '--node', 'v1']);
  assert.match(plain.out, /final +1/);
  const ann = await run(['account', 'show', '--key', file('ann.json'), '--dir', dir]);
  assert.match(ann.out, /available +100 CNY/);
  assert.equal((await json('account', 'show', idOf('ann'))).available, '100000000');
  const proven = await json('account', 'show', idOf('ann'), '--proof');
  assert.ok(proven.proof);
});

test('account show --proof ends in proved or in a code; verify needs no node', async () => {
  const [own, other, out] = ['genesis.json', 'other.json', 'proof.json'].map(file) as [
    string,
    string,
    string,
  ];
  const show = (...more: string[]) =>
    run(['account', 'show', idOf('ann'), '--proof', '--dir', dir, ...more]);
  assert.match(
    (await show()).out,
    /available +100 CNY[^]*not verified: give the chain's genesis file/,
  );
  assert.equal((await show('--out', out)).code, 'NOT_FOUND');
  writeFileSync(own, JSON.stringify(testGenesis(['ann', 'bob'])));
  const proved = /proved +block 1 of 1970-01-01T00:00:01.000Z, signed by 1 of 1 validator /;
  const shown = await show('--out', out);
  assert.match(shown.out, /available +100 CNY/);
  assert.match(shown.out, proved);
  const checked = await run(['verify', out, '--dir', dir]);
  assert.match(checked.out, /available 100000000\n/);
  assert.match(checked.out, proved);
  assert.equal((await json('account', 'show', idOf('ann'), '--proof')).proved !== undefined, true);
  writeFileSync(other, JSON.stringify(testGenesis(['ann'])));
  assert.equal((await show('--genesis', other)).code, 'CONFLICT');
  assert.equal((await run(['verify', out, '--genesis', other])).code, 'WRONG_CHAIN');
  // One digit of the balance.
  const text = readFileSync(out, 'utf8');
  writeFileSync(out, text.replace('05f5e100', '05f5e101'));
  assert.equal((await run(['verify', out, '--dir', dir])).code, 'BAD_PROOF');
  rmSync(own);
});

test('points: issue, transfer, refusals with codes', async () => {
  const centre = ['--key', file('centre.json'), '--wait'];
  const issued = await json('points', 'issue', idOf('ann'), '2.5', ...centre);
  assert.equal(issued.status, 'final');
  assert.equal((await json('account', 'show', idOf('ann'))).available, '102500000');
  const ann = ['--key', file('ann.json')];
  await json('points', 'transfer', idOf('bob'), '2.5', ...ann, '--memo', 'thanks');
  assert.equal((await json('account', 'show', idOf('bob'))).available, '102500000');
  const journal = await json('account', 'journal', idOf('bob'));
  assert.equal((journal.entries as { type: string }[])[0]?.type, 'transfer');
  view.block(view.tip().timeMs + 10n);
  writeFileSync(file('genesis.json'), JSON.stringify(testGenesis(['ann', 'bob'])));
  await json('account', 'journal', idOf('bob'), '--out', file('entries.json'));
  const proven = await run(['verify', file('entries.json'), '--dir', dir]);
  assert.match(proven.out, /entry of bb1.* type transfer, .*available 2500000/);
  rmSync(file('genesis.json'));
  const far = await refused('points', 'transfer', idOf('bob'), '1000', ...ann);
  assert.equal(far, 'INSUFFICIENT_FUNDS');
  const fine = await refused('points', 'transfer', idOf('bob'), '0.0000001', ...ann);
  assert.equal(fine, 'AMOUNT_GRAMMAR');
  assert.equal(await refused('points', 'issue', idOf('bob'), '1', ...ann), 'NOT_ALLOWED');
  // Nobody could move them again.
  for (const [word, key] of [
    ['transfer', ann],
    ['issue', centre],
  ] as const)
    assert.equal(
      await refused('points', word, idOf('ann meter'), '1', ...key),
      'METER_ACCOUNT',
      word,
    );
});

test('an order: sealed, opened when the chain has closed the declaration', async () => {
  const ann = ['--key', file('ann.json'), '--market', 'spot'];
  const terms = ['--side', 'sell', '--energy', '1.5', '--price', '0.15'];
  assert.equal((await run(['order', 'list', idOf('ann'), '--dir', dir])).out, 'Orders: none\n');
  const { said } = await run(['order', 'submit', ...terms, ...ann, '--dir', dir]);
  assert.match(
    said,
    /^reveal .* 00:05 and 00:.. UTC.* \(busbar order reveal --market spot\); otherwise its bond/,
  );
  const kept = readFileSync(file('ann.json.bids.json'), 'utf8');
  assert.match(kept, /"price": "150"/);
  assert.equal(await refused('order', 'reveal', ...ann), 'WRONG_PHASE');
  await json('order', 'cancel', ...ann);
  assert.equal(await refused('order', 'cancel', ...ann), 'NO_ORDER');
  await json('order', 'submit', ...terms, ...ann);
  const waiting = json('order', 'reveal', ...ann, '--wait');
  setTimeout(() => view.block(300_000n), 300);
  assert.equal((await waiting).status, 'final');
  assert.equal(await refused('order', 'reveal', ...ann), 'ALREADY_REVEALED');
  const { orders } = await json('order', 'list', '--key', file('ann.json'));
  const [first] = orders as { state: string; price: string }[];
  assert.deepEqual([first?.state, first?.price], ['revealed', '150']);
  const table = await run(['order', 'list', idOf('ann'), '--dir', dir]);
  assert.match(table.out, /revealed +sell +1\.5 +0\.15/);
});

test('meter read and show', async () => {
  view.block(PERIOD);
  const meter = ['--key', file('ann meter.json')];
  const read = await json('meter', 'read', '--import', '0.5', '--export', '1', ...meter);
  assert.deepEqual(
    [read.market, read.period, read.to],
    ['spot', '0', new Date(Number(PERIOD)).toISOString()],
  );
  const shown = await json('meter', 'show', '000000000000');
  const readings = shown.readings as { importWh: string; sequence: string }[];
  assert.deepEqual(readings.at(-1)?.importWh, '500');
  assert.equal(readings.at(-1)?.sequence, '1');
  const again = await refused('meter', 'read', '--import', '0.5', '--export', '1', ...meter);
  assert.equal(again, 'READING_REPLAYED');
  const table = await run(['meter', 'show', '000000000000', '--dir', dir]);
  assert.match(table.out, /0\.5/);
});

test('admit a home and its meter, suspend and readmit', async () => {
  const centre = ['--key', file('centre.json'), '--wait'];
  for (const name of ['new', 'newmeter'])
    await run(['keys', 'new', file(`${name}.json`), '--plain']);
  const home = ['--key-of', file('new.json'), '--max-import', '17', '--max-export', '5'];
  await json('admit', ...home, ...centre);
  const chain = String((await json('rpc', 'node_status')).chainId);
  const key = await run(['keys', 'show', file('new.json'), '--chain', chain, '--json']);
  const { account } = JSON.parse(key.out) as { account: string };
  const bound = ['--participant', account, '--number', '123456789012', '--market', 'spot'];
  const newMeter = ['admit', '--role', 'meter', '--key-of', file('newmeter.json')];
  const tooLong = ['--number', '1'.repeat(200)];
  assert.equal(await refused(...newMeter, ...bound, ...tooLong, ...centre), 'USAGE');
  await json(...newMeter, ...bound, ...centre);
  const shown = await json('account', 'show', account);
  assert.equal((shown.meter as { number: string }).number, '123456789012');
  await json('suspend', account, '--reason', 'test', ...centre);
  assert.equal((await json('account', 'show', account)).status, 'suspended');
  await json('readmit', account, ...centre);
  assert.equal((await json('account', 'show', account)).status, 'active');
  assert.equal(await refused('readmit', account, ...centre), 'ALREADY_ADMITTED');
  const node = ['admit', '--public-key', toHex(person('node').key), ...centre];
  assert.equal(await refused(...node, '--role', 'validator'), 'VALIDATORS_FIXED');
  await json(...node, '--role', 'full');
});

test('keys: under a password, never shown', async () => {
  const made = file('made.json');
  const password = 'correct horse';
  const { code, out } = await run(['keys', 'new', made, '--json'], password);
  assert.equal(code, undefined);
  assert.equal(JSON.parse(out).encrypted, true);
  assert.equal((await run(['keys', 'new', made, '--plain'])).code, 'KEY_FILE');
  const shown = await run(['keys', 'show', made, '--json']);
  assert.deepEqual(JSON.parse(shown.out), JSON.parse(out));
  process.env.BUSBAR_PASSWORD_FILE = file('password');
  writeFileSync(file('password'), `${password}\n`);
  const opened = await run(['keys', 'show', made, '--json']);
  const other = await run(['keys', 'show', made, '--json'], 'of another key');
  delete process.env.BUSBAR_PASSWORD_FILE;
  assert.match(String(JSON.parse(opened.out).beaconKey), /^[0-9a-f]+$/);
  assert.equal(other.out, shown.out);
  const stranger = person('stranger');
  const key = { kind: 'ed25519', secret: stranger.seed, publicKey: stranger.key } as const;
  writeKeyFile(file('locked.json'), key, { password, n: SCRYPT_N_DEMO });
  const send = ['points', 'transfer', idOf('bob'), '1', '--key', file('locked.json'), '--dir', dir];
  assert.equal((await run(send, 'wrong')).code, 'KEY_FILE');
  assert.equal((await run(send, password)).code, 'UNKNOWN_SENDER');
});

test('a key file that names no key of an account is refused by every command', async () => {
  const path = file('short.json');
  writeFileSync(path, JSON.stringify({ version: 'plain', kind: 'ed25519', pubkey: 'ab' }));
  assert.equal(await refused('account', 'show', '--key', path), 'KEY_FILE');
  const centre = ['--key', file('centre.json')];
  assert.equal(await refused('admit', '--key-of', path, ...centre), 'KEY_FILE');
});

test('genesis: new, add, check, hash', async () => {
  const hexOf = (name: string): string => Buffer.from(person(name).key).toString('hex');
  const g = file('genesis.json');
  const prices = ['--feed-in', '0.08', '--retail', '0.30'];
  const people = ['--centre', hexOf('c'), '--grid', hexOf('g')];
  assert.equal(
    (await run(['genesis', 'new', g, '--name', 'x', '--currency', 'EUR', ...people, ...prices]))
      .code,
    undefined,
  );
  assert.equal((await run(['genesis', 'check', g])).code, 'GENESIS');
  const validator = ['--name', 'v', '--organisation', 'o', '--public-key', hexOf('v')];
  assert.equal((await run(['genesis', 'add-validator', g, ...validator])).code, undefined);
  const twice = await run(['genesis', 'add-validator', g, ...validator, '--json']);
  assert.equal(twice.code, 'GENESIS');
  const meter = ['--meter-key', hexOf('m'), '--meter-number', '000000000001'];
  const home = ['--public-key', hexOf('h'), '--max-import', '17', '--max-export', '5', ...meter];
  assert.equal((await run(['genesis', 'add-account', g, ...home])).code, undefined);
  const { out } = await run(['genesis', 'check', g, '--json']);
  const report = JSON.parse(out) as { chainId: string; accounts: number };
  assert.equal(report.accounts, 1);
  assert.equal((await run(['genesis', 'hash', g])).out.trim(), report.chainId);
});

test('init makes a whole folder or none', async () => {
  const path = file('chain.json');
  writeFileSync(path, JSON.stringify(testGenesis([])));
  const made = ['init', file('n1'), '--name', 'n1', '--plain', '--genesis', path];
  mkdirSync(file('n1'));
  writeFileSync(file('n1/genesis.json'), '{}');
  assert.equal((await run(made)).code, 'CONFIG');
  assert.deepEqual(readdirSync(file('n1')), ['genesis.json']);
  rmSync(file('n1/genesis.json'));
  assert.equal((await run(made)).code, undefined);
  assert.equal((await run(made)).code, 'CONFIG');
});

test('what came too late for a block is to be sent again', async () => {
  const submit = view.submitTx;
  view.submitTx = () => Promise.resolve({ id: ZERO_HASH, status: 'rejected', code: 'EXPIRED' });
  const words = ['points', 'transfer', idOf('bob'), '1', '--key', file('ann.json'), '--dir', dir];
  const { code, message } = await run(words);
  view.submitTx = submit;
  assert.deepEqual([code, /send it again$/.test(message)], ['EXPIRED', true]);
});

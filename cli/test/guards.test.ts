// What commands refuse, or ask first, on a chain with real money, and when they fail.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { after, type TestContext, test } from 'node:test';
import { openRegister } from '../../community/src/office/openRegister.js';
import { writeCommunity } from '../../community/src/register/community.js';
import { openClient } from '../../operator/src/connection/client.js';
import { SCRYPT_N_DEMO, writeKeyFile } from '../../platform/src/keyfile.js';
import { PERIOD, person, testGenesis } from '../../state/test/harness.js';
import * as admit from '../src/commands/admit.js';
import * as approve from '../src/commands/approve.js';
import * as books from '../src/commands/books.js';
import * as meter from '../src/commands/meter.js';
import * as parked from '../src/commands/parked.js';
import * as points from '../src/commands/points.js';
import * as rpc from '../src/commands/rpc.js';
import * as tie from '../src/commands/tie.js';
import * as validator from '../src/commands/validator.js';
import { community, trade } from './community.js';
import { Desk } from './desk.js';

const KEYS = ['centre', 'v1', 'ann', 'new', 'new meter'];
const modules = [admit, approve, books, meter, parked, points, rpc, tie, validator];
const PASSWORD = 'a password for tests';

after(() => delete process.env.BUSBAR_PASSWORD_FILE);

async function open(t: TestContext, name = 'village'): Promise<Desk> {
  const genesis = testGenesis(['ann'], { name, demo: false });
  const desk = await Desk.open(t, { genesis, modules, keys: [] });
  process.env.BUSBAR_PASSWORD_FILE = desk.node.file('secret');
  writeFileSync(desk.node.file('secret'), PASSWORD, { mode: 0o600 });
  const protection = { password: PASSWORD, n: SCRYPT_N_DEMO };
  for (const who of KEYS) {
    const { seed: secret, key: publicKey } = person(who);
    const file = desk.node.file(`${who}.json`);
    writeKeyFile(file, { kind: 'ed25519', secret, publicKey }, protection);
  }
  return desk;
}

/** Serves these results itself, and other methods from the node. Returns the option `--rpc`. */
async function answerWith(t: TestContext, { node }: Desk, results: Record<string, unknown>) {
  const client = openClient({ dir: node.dir });
  const server = createServer(async (request, response) => {
    const { id, method, params } = (await json(request)) as Record<string, never>;
    const result = results[String(method)] ?? (await client.callAny(String(method), params ?? {}));
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify({ jsonrpc: '2.0', id, result }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close());
  return ['--rpc', `http://127.0.0.1:${(server.address() as AddressInfo).port}`];
}

test('a meter is bound only with both registers', async (t) => {
  const desk = await open(t);
  const { file, idOf } = desk.node;
  await desk.does('centre', 'admit', '--key-of', file('new.json'), '--max-import', '11');
  const named = ['--number', '42', '--key-of', file('new meter.json'), '--market', 'spot'];
  const bind = ['meter', 'bind', idOf('new'), ...named];
  const admitMeter = ['admit', '--role', 'meter', '--participant', idOf('new'), ...named];
  for (const line of [bind, admitMeter])
    for (const given of [[], ['--import', '7'], ['--export', '0']])
      assert.equal(await desk.refused('centre', ...line, ...given), 'USAGE');
  await desk.does('centre', ...bind, '--import', '7', '--export', '0');
  // A meter that has missed no deadline ends with its newest reading.
  await desk.does('centre', 'meter', 'end', idOf('ann'));
});

test('a silent meter is ended only with both registers', async (t) => {
  const desk = await open(t);
  desk.node.view.block(8n * PERIOD);
  const end = ['meter', 'end', desk.node.idOf('ann')];
  for (const given of [[], ['--import', '7']])
    assert.equal(await desk.refused('centre', ...end, ...given), 'USAGE');
  await desk.does('centre', ...end, '--import', '7', '--export', '0');
});

test('an unconfirmed transaction fails, and its repeat books it once', async (t) => {
  const desk = await open(t);
  const { view, idOf } = desk.node;
  const submit = view.submitTx;
  const lose = t.mock.method(view, 'submitTx', async (bytes: Uint8Array) => ({
    id: (await submit(bytes)).id,
    status: 'unknown',
  }));
  const issue = ['points', 'issue', idOf('ann'), '5'];
  assert.equal(await desk.refused('centre', ...issue), 'OUTCOME_UNKNOWN');
  lose.mock.restore();
  assert.equal((await desk.does('centre', ...issue)).repeated, true);
  const { available } = await desk.node.json('rpc', 'account_get', `account=${idOf('ann')}`);
  assert.equal(available, '105000000');
});

test('busbar rpc prints the result, and fails if it says that the work was not done', async (t) => {
  const stored = { isRefused: false, questions: [] };
  const counts = { otherAccount: 0, otherCurrency: 0, unclear: 0 };
  const mails = { mailed: 1, failed: 0, uncertain: 0, left: 0 };
  const cases = [
    ['data_import', [stored], undefined],
    ['data_import', [stored, { ...stored, isRefused: true }], 'CHECK_FAILED'],
    ['data_import', [{ ...stored, questions: [{}] }], 'CHECK_FAILED'],
    ['bank_import', { counts }, undefined],
    ['bank_import', { counts: { ...counts, otherAccount: 1 } }, 'CHECK_FAILED'],
    ['mail_send', mails, undefined],
    ['mail_send', { ...mails, failed: 1 }, 'CHECK_FAILED'],
    ['tx_submit', { status: 'accepted' }, undefined],
    ['tx_submit', { status: 'rejected' }, 'CHECK_FAILED'],
  ] as const;
  const desk = await open(t);
  const results: Record<string, unknown> = { session: {} };
  const at = [...(await answerWith(t, desk, results)), '--token', 'bbc_test'];
  for (const [method, result, expected] of cases) {
    results[method] = result;
    const { code, out } = await desk.node.run(['rpc', method, ...at]);
    assert.deepEqual([code, JSON.parse(out)], [expected, result]);
  }
});

test('a tie, its write-off and an unwinding are proposed only after a question', async (t) => {
  const [desk, town] = [await open(t), await open(t, 'town')];
  const terms = ['--export', '20', '--import', '20', '--fee', '0.01', '--limit', '50'];
  const propose = ['tie', 'propose', 'valley', ...terms, '--peer-dir', town.node.dir];
  const key = ['--key', desk.node.file('v1.json')];
  const { checkpointHash } = await desk.does('v1', ...propose, '--dry-run');
  const { code, said } = await desk.node.run([...propose, ...key, '--dir', desk.node.dir]);
  assert.equal(code, 'USAGE');
  assert.ok(said.includes(String(checkpointHash)), said);
  assert.deepEqual((await desk.node.json('tie', 'list')).ties, []);
  await desk.does('v1', ...propose, '--yes');

  const { ties } = (await desk.node.json('rpc', 'tie_list')) as { ties: object[] };
  const periods = [{ market: 'spot', period: '1' }];
  const proxy = await answerWith(t, desk, {
    tx_submit: { status: 'accepted' },
    tie_list: { ties: ties.map((one) => ({ ...one, openLocks: '1' })) },
    market_parked: { periods, markets: [{ market: 'spot' }], next: null },
  });
  const at = [...proxy, '--token', 'T', ...key];
  for (const line of [
    ['tie', 'close', 'valley', '--write-off'],
    ['parked', 'unwind'],
  ]) {
    assert.match((await desk.node.run([...line, ...at])).message, /nothing was proposed/);
    assert.match((await desk.node.run([...line, ...at, '--yes'])).out, /^accepted/);
  }
});

test('an applicant that the quorum would need is approved only while it runs', async (t) => {
  const desk = await open(t);
  await desk.does('centre', 'admit', '--key-of', desk.node.file('new.json'), '--role', 'full');
  const { id } = await desk.does('new', 'validator', 'apply', '--name', 'oak');
  const vote = ['approve', String(id), '--yes'];
  assert.equal(await desk.refused('v1', ...vote), 'NOT_READY');
  await desk.does('v1', ...vote, '--unchecked');
});

test("the days of the books are the community's", async (t) => {
  const { node, run } = await community(t, modules);
  trade(run);
  const register = openRegister(node.dir, { create: true });
  writeCommunity(register, { zone: 'Asia/Tokyo' });
  register.close();
  const day = ['books', 'export', '--day', '1970-01-01'];
  assert.match(JSON.stringify(await node.json(...day)), /Asia\/Tokyo/);
  assert.doesNotMatch(JSON.stringify(await node.json(...day, '--zone', 'UTC')), /Tokyo/);
});

// Signing in to the console: one-time links, sessions, attempts, uploads and what it may sign.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { promisify } from 'node:util';
import { BODIES } from '../../core/src/tx.js';
import { keyFileOf, loadOptions } from '../../node/src/config.js';
import { readKeyFile } from '../../platform/src/keyfile.js';
import { listAuditEntries } from '../src/access/auditLog.js';
import {
  findPasswordVersion,
  createSignUpLink,
  SIGN_UP_LIFE_MS,
  signUp,
} from '../src/access/operators.js';
import { Jobs } from '../src/console/server/jobs.js';
import * as limits from '../src/console/server/limits.js';
import { openConsoleOffice, perform } from '../src/console/server/perform.js';
import { Counter, Sessions } from '../src/console/server/sessions.js';
import { checkConsoleTx } from '../src/console/signingPolicy.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { useRegister } from '../src/office/openRegister.js';
import { firstLineOf } from '../../operator/src/keys/keystore.js';
import { submitTx } from '../../operator/src/signing/submit.js';
import { OPERATOR, startTestConsole, type TestConsole } from './console.js';

let site: TestConsole;
before(async () => {
  site = await startTestConsole();
});
after(() => site.stop());

const createCode = async () =>
  (await site.useOffice(({ register }) => createSignUpLink(register, site.url))).split('=')[1];

/** As it arrives through a proxy on the same machine. */
function postFrom(address: string, name: string, params: object, protocol = 'https') {
  const headers = {
    'content-type': 'application/json',
    authorization: `Bearer ${site.token}`,
    'x-forwarded-for': address,
    'x-forwarded-proto': protocol,
  };
  const body = JSON.stringify(params);
  return fetch(`${site.url}api/${name}`, { method: 'POST', headers, body });
}

const signInFrom = (address: string, credentials: object, protocol?: string) =>
  postFrom(address, 'signIn', credentials, protocol);

async function signIn(credentials: object): Promise<string> {
  return ((await (await site.post('signIn', credentials)).json()) as { token: string }).token;
}

test('a one-time link works once, and a new password ends the old sessions', async () => {
  const who = { name: 'Operator 2', password: 'the first long password' };
  const code = await createCode();
  assert.equal((await site.post('signUp', { ...who, password: 'short', code })).status, 400);
  const twice = await Promise.all([1, 2].map(() => site.post('signUp', { ...who, code })));
  assert.deepEqual(twice.map(({ status }) => status).sort(), [200, 404]);
  const token = await signIn({ ...who, name: ' OPERATOR 2' });
  assert.equal((await site.call('session', {}, token)).operator, 'operator 2');

  const renewed = { ...who, password: 'the second long password' };
  await site.request('signUp', { ...renewed, code: await createCode() });
  assert.equal((await site.post('session', {}, token)).status, 401);
  const second = await signIn(renewed);
  await site.request('signOut', {}, second);
  assert.equal((await site.post('session', {}, second)).status, 401);
});

test('busbar console prints a link with which another operator signs up', async () => {
  const run = async (...flags: string[]) =>
    (await promisify(execFile)(process.execPath, [PROGRAM, 'console', '--dir', site.dir, ...flags]))
      .stdout;
  const first = /#signUp=(\S+)/.exec(await run())?.[1];
  const { url } = JSON.parse(await run('--json')) as { url: string };
  assert.ok(first && url.startsWith(`${site.url}console/#signUp=`));
  const who = { ...OPERATOR, name: 'operator 3' };
  await assert.rejects(site.request('signUp', { ...who, code: first }), { code: 'NOT_FOUND' });
  await site.request('signUp', { ...who, code: url.split('=')[1] });
});

test('simultaneous guesses are limited by address, and are logged without their text', async () => {
  const { count } = limits.ATTEMPTS_PER_ADDRESS;
  const guess = (i: number) =>
    signInFrom(`10.0.0.${i}, 192.0.2.1`, { name: 'my secret', password: `guess ${i}` });
  const answers = await Promise.all(Array.from({ length: count + 3 }, (_, i) => guess(i)));
  assert.equal(answers.filter(({ status }) => status === 403).length, count);
  assert.equal((await signInFrom('192.0.2.1', OPERATOR)).status, 429);
  assert.equal((await signInFrom('192.0.2.2', OPERATOR)).status, 200);
  const confirmed = await postFrom('192.0.2.1', 'confirm', { password: OPERATOR.password });
  assert.equal(confirmed.status, 200, 'failed sign-ins do not stop an operator who is at work');
  const entries = await site.useOffice(({ register }) => listAuditEntries(register));
  assert.equal(entries.filter(({ details }) => details === '192.0.2.1').length, count);
  assert.doesNotMatch(JSON.stringify(entries), /secret|guess/);
});

test('nobody signs in through a proxy without TLS', async () => {
  const response = await signInFrom('192.0.2.3', OPERATOR, 'http');
  assert.equal(response.status, 403);
  assert.match(await response.text(), /not encrypted/);
});

test('sessions, confirmations, one-time links and counts of attempts expire', async () => {
  let nowMs = Date.now();
  const check = async (register: Parameters<typeof signUp>[0]) => {
    const sessions = new Sessions(register.now, (name) => findPasswordVersion(register, name));
    const [idle, busy] = [sessions.open(OPERATOR.name), sessions.open(OPERATOR.name)];
    const session = sessions.find(busy);
    assert.ok(session && sessions.isConfirmed(session));
    const endMs = nowMs + limits.SESSION_LIFE_MS;
    const stepMs = limits.SESSION_IDLE_MS / 2;
    for (nowMs += stepMs; nowMs < endMs - stepMs; nowMs += stepMs) assert.ok(sessions.find(busy));
    assert.equal(sessions.find(idle), undefined);
    assert.ok(sessions.find(busy) && !sessions.isConfirmed(session));
    nowMs = endMs;
    assert.equal(sessions.find(busy), undefined);

    const code = createSignUpLink(register, site.url).split('=')[1] ?? '';
    nowMs += SIGN_UP_LIFE_MS;
    await assert.rejects(signUp(register, code, OPERATOR), { code: 'NOT_FOUND' });
  };
  await useRegister(site.dir, check, { now: () => nowMs });

  const counter = new Counter({ count: 1, windowMs: 1000 }, () => nowMs);
  counter.use('a');
  assert.throws(() => counter.use('a'), { code: 'RPC_LIMIT' });
  nowMs += 1000;
  counter.use('a');
});

test("an upload stays in the register's folder, whatever its name", async () => {
  for (const name of ['../../node.toml', '..', 'C:\\a\\b.csv', `${'长'.repeat(300)}.csv`, 'a\0b']) {
    const id = await site.upload(name, 'text');
    const [stored = '', ...others] = readdirSync(join(site.dir, 'register', 'uploads', id));
    assert.deepEqual(others, []);
    assert.equal(stored.endsWith('.csv'), name.endsWith('.csv'), stored);
  }
});

test('while the register is locked, a change waits and everything else is answered', async () => {
  await site.useOffice(async ({ register }) => {
    register.exec('BEGIN IMMEDIATE');
    const change = site.post('members_revokeLink', { id: 1 });
    for (let i = 0; i < 5; i++) await site.call('session', {});
    register.exec('ROLLBACK');
    assert.equal((await change).status, 200);
  });
});

test('neither a full disk nor a job that cannot start is reported as a bug', async () => {
  const full = await perform(() => {
    throw Object.assign(new Error('write failed'), { code: 'ENOSPC' });
  });
  const jobs = new Jobs({ config: join(site.dir, 'gone', 'node.toml'), seed: new Uint8Array(32) });
  const job = await jobs.start({ name: 'backups_create', params: {}, operator: '' }).outcome;
  await jobs.close();
  assert.equal(full.kind === 'failure' && full.code, 'STORE_WRITE');
  assert.ok(job.kind === 'failure' && job.code !== 'OWN_FAULT', JSON.stringify(job));
});

test('the console signs nothing that changes validators, keys or rules', async () => {
  const config = join(site.dir, 'node.toml');
  const password = firstLineOf(join(site.dir, 'password'));
  const { secret } = readKeyFile(keyFileOf(loadOptions(config)), { password, allowPlain: false });
  const office = openConsoleOffice({ config, seed: secret });
  try {
    const actor = await office.openCentre();
    const leave = { market: '', validator: actor.account, reason: '', allowSmall: true };
    const refusal = { code: 'NOT_ALLOWED', message: /the console cannot/ };
    await assert.rejects(submitTx(actor, { kind: 'leave', body: leave }, {}), refusal);
    const check = (kind: string, body: object) =>
      checkConsoleTx(office.client, { kind, body } as never);
    for (const kind of ['join', 'newKey', 'beaconKey', 'reinstate', 'upgrade', 'replaceKey']) {
      assert.ok(kind in BODIES);
      await assert.rejects(check(kind, {}), refusal);
    }
    await assert.rejects(check('admit', { role: 'validator' }), refusal);
    await assert.rejects(check('suspend', { account: actor.account }), refusal);
    await check('admit', { role: 'full' });
  } finally {
    office.register.close();
  }
});

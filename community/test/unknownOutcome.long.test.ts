// Commands of a community from `busbar setup`, given without options. One whose outcome is unknown
// says so and can be repeated. A proxy on the way to the node loses requests or their answers.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { after, before, test } from 'node:test';
import type { Money } from '../../core/src/amount.js';
import { systemAccountId } from '../../core/src/ids.js';
import { addressOf, openClient } from '../../operator/src/connection/client.js';
import { openCentre, submitTx } from '../../operator/src/signing/submit.js';
import { SharedClock } from '../../test/support/sharedClock.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { until } from '../../test/support/until.js';
import { startBusbar, startSetUp } from './setupRun.js';

const clock = new SharedClock();
const home = createTempFolder('outcome');
const dir = join(home, 'busbar-community');
const keys = join(dir, 'keys');
const UNITS_PER_EURO = 10_000_000n;
const HOUR_MS = 3_600_000;

mkdirSync(dir);
const isMounted = spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=24m', 'tmpfs', dir]).status === 0;
let node: ReturnType<typeof startBusbar>;

/** What the proxy does to `tx_submit`. */
let fault: 'losesRequest' | 'losesAnswer' | 'holdsAnswer' | undefined;
const proxy = createServer(async (request, response) => {
  // Like the port for homes, it does not know the method `chain_block`.
  const body = (await text(request)).replace('"chain_block"', '"chain_none"');
  const now = body.includes('"tx_submit"') ? fault : undefined;
  if (now === 'losesRequest') return void response.destroy();
  const { url, token } = addressOf({ dir });
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  const answer = await (await fetch(url, { method: 'POST', headers, body })).text();
  if (now === 'losesAnswer') response.destroy();
  else if (now === undefined) response.end(answer);
});
const throughProxy = () => ({
  rpc: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
  key: join(keys, 'node.json'),
});

before(async () => {
  const place = ['--name', 'Test', '--country', 'AT', '--port', '0', '--host', '127.0.0.1'];
  const market = ['--market', 'reputation', '--feed-in', '0.08', '--retail', '0.30'];
  const feeder = ['--feeder', resolve('examples/feeder/hill.json')];
  const first = await startSetUp([...place, ...market, ...feeder], home);
  await first.stop('SIGTERM');
  const code = `${first.report.recoveryCode}`;
  node = await startSetUp(['--backups', join(home, 'backups'), '--recovery-code', code], home);
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
});
after(async () => {
  proxy.close().closeAllConnections();
  await node?.stop('SIGKILL');
  if (isMounted) spawnSync('umount', ['--lazy', dir]);
});

const readIssued = async (): Promise<bigint> =>
  BigInt((await openClient({ dir }).call('chain_supply', {})).issued) / UNITS_PER_EURO;
const awaitIssued = (euros: bigint) =>
  until(`${euros} EUR are issued`, async () => (await readIssued()) === euros);
const listRecords = (): string[] => readdirSync(keys).filter((name) => name.startsWith('.pending'));

const startIssue = (...options: string[]) =>
  startBusbar(['points', 'issue', 'pool:grants', '10', '--wait', '--json', ...options], home);

/** The same payment as `startIssue`, in this process. */
async function issue(options: object = { dir }) {
  const actor = await openCentre(options);
  const account = systemAccountId(actor.chainId, 'pool:grants');
  const amount = (10n * UNITS_PER_EURO) as Money;
  const body = { market: '', account, amount, reference: new Uint8Array(0) };
  return submitTx(actor, { kind: 'issue', body }, { wait: true });
}

async function failToIssue(how: typeof fault): Promise<string> {
  fault = how;
  const error = await issue(throughProxy()).then(
    () => assert.fail('the fault had no effect'),
    (cause) => cause,
  );
  assert.equal(error.code, 'OUTCOME_UNKNOWN');
  return error.data.id;
}

test('commands find the community and its keys', async () => {
  const run = async (...args: string[]): Promise<string> => {
    const { status, out, err } = await startBusbar(args, home).ended;
    assert.equal(status, 0, `${args.join(' ')}: ${err}`);
    return out;
  };
  await run('status');
  await run('members', 'list');
  await run('grid', 'data', '--market', 'spot', '--c1', '0.01', '--wait');
});

test('doctor does not warn of the sole validator that setup creates', async (t) => {
  // A fault spares the measurement of speed.
  chmodSync(join(keys, 'node.json'), 0o644);
  t.after(() => chmodSync(join(keys, 'node.json'), 0o600));
  const { findings } = JSON.parse((await startBusbar(['doctor', '--json'], home).ended).out);
  const subjects = findings.map(({ about }: { readonly about: string }) => about);
  assert.ok(subjects.includes('key') && !subjects.includes('validators'), subjects.join());
});

test('equal payments after a success, or at the same time, are all booked', async () => {
  const first = await readIssued();
  await issue();
  await Promise.all([issue(), issue()]);
  assert.equal(await readIssued(), first + 30n);
  assert.deepEqual(listRecords(), []);
});

test('a lost request or answer is booked once by the repeat', async () => {
  for (const how of ['losesRequest', 'losesAnswer'] as const) {
    const first = await readIssued();
    const id = await failToIssue(how);
    const { id: repeatedId, repeated } = await issue();
    assert.deepEqual([repeatedId, repeated, await readIssued()], [id, true, first + 10n]);
    assert.deepEqual(listRecords(), []);
  }
});

test('Ctrl-C gives the id, and a command that is still running is not resumed', async () => {
  const { rpc, key } = throughProxy();
  for (const signal of ['SIGINT', 'SIGKILL'] as const) {
    const first = await readIssued();
    fault = 'holdsAnswer';
    const command = startIssue('--rpc', rpc, '--key', key);
    await awaitIssued(first + 10n);
    assert.equal((await issue()).repeated, undefined);
    await command.stop(signal);
    const { out } = await command.ended;
    const { id, repeated } = await issue();
    assert.deepEqual([repeated, await readIssued()], [true, first + 20n]);
    assert.equal(command.child.signalCode, signal);
    if (signal === 'SIGKILL') continue;
    const { code, data } = JSON.parse(out).error;
    assert.deepEqual([code, data.id], ['OUTCOME_UNKNOWN', id]);
  }
});

test('after its window, a transaction is replaced only if it was not booked', async () => {
  for (const how of ['losesRequest', 'losesAnswer'] as const) {
    const first = await readIssued();
    const id = await failToIssue(how);
    if (how === 'losesAnswer') await awaitIssued(first + 10n);
    clock.jumpTo(Date.now() + 2 * HOUR_MS);
    await until('a block after the jump', async () => {
      const { time } = await openClient({ dir }).call('node_status', {});
      return Number(time) > Date.now() - HOUR_MS / 2;
    });
    fault = undefined;
    assert.equal((await issue(throughProxy())).id === id, how === 'losesAnswer');
    assert.equal(await readIssued(), first + 10n);
    assert.deepEqual(listRecords(), []);
  }
});

test('a payment that was booked over a day ago is neither repeated nor swallowed', async () => {
  const first = await readIssued();
  const id = await failToIssue('losesAnswer');
  await awaitIssued(first + 10n);
  clock.jumpTo(Date.now() + 25 * HOUR_MS);
  await until('a block after the jump', async () => {
    const { time } = await openClient({ dir }).call('node_status', {});
    return Number(time) > Date.now() - HOUR_MS / 2;
  });
  fault = undefined;
  let message = '';
  for (let i = 0; i < 2; i++)
    await assert.rejects(issue(throughProxy()), (error: Error & { code?: string }) => {
      message = error.message;
      return error.code === 'CONFLICT' && message.includes(id);
    });
  assert.equal(await readIssued(), first + 10n);
  rmSync(/delete (\S+)/.exec(message)?.[1] ?? '');
  await issue(throughProxy());
  assert.equal(await readIssued(), first + 20n);
});

/** Gives the command until it fails, and counts its successes. */
async function issueOnFullDisk() {
  assert.throws(() => writeFileSync(join(dir, 'fill'), Buffer.alloc(30 << 20)), { code: 'ENOSPC' });
  for (let successes = 0n; successes < 50n; successes++) {
    const { status, out } = await startIssue().ended;
    if (status !== 0) return { successes, status, out };
  }
  return assert.fail('the disk has room');
}

async function issueBeforeKill() {
  const { rpc, key } = throughProxy();
  fault = 'losesAnswer';
  const { status, out } = await startIssue('--rpc', rpc, '--key', key).ended;
  return { successes: 0n, status, out };
}

test(`a command that failed at a ${isMounted ? 'full disk' : 'kill'} is booked once`, async (t) => {
  const first = await readIssued();
  const { successes, status, out } = await (isMounted ? issueOnFullDisk() : issueBeforeKill());
  await node.stop('SIGKILL');
  const { code, data } = JSON.parse(out).error;
  t.diagnostic(`${code} after ${successes} successes`);
  assert.equal(status, 1);
  // The node may also have stopped between two commands, and then nothing was sent.
  assert.equal(code, listRecords().length === 0 ? 'RPC_UNREACHABLE' : 'OUTCOME_UNKNOWN');
  // A service starts it again, first in vain.
  if (isMounted) assert.notEqual((await startBusbar(['start'], home).ended).status, 0);
  rmSync(join(dir, 'fill'), { force: true });
  node = startBusbar(['start'], home);
  await until('the node answers', () => readIssued().then(() => true));
  const repeat = JSON.parse((await startIssue().ended).out);
  assert.equal(repeat.status, 'final');
  if (code === 'OUTCOME_UNKNOWN') assert.deepEqual([repeat.id, repeat.repeated], [data.id, true]);
  assert.equal(await readIssued(), first + 10n * (successes + 1n));
});

test("the node of a reputation market runs the DSO's program", async () => {
  await until(
    () => `the DSO's program:\n${node.output.out}`,
    () => /acting for the DSO in spot/.test(node.output.out),
  );
});

// The last release and this build work together while a network is updated: validators are replaced
// one at a time, and homes may follow later. Networks of older releases go through the last one.
import assert from 'node:assert/strict';
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { HomeStatus } from '../../home/src/run/status.js';
import { readJson } from '../../operator/src/connection/networkPaths.js';
import { PROGRAM } from '../../operator/src/installation.js';
import type { RpcClient } from '../../rpc/src/client/typedClient.js';
import { Community } from '../released/community.js';
import { MACHINES, moveMachines, Nodes, Payer, type RecordedChain } from '../released/handBuilt.js';
import { firstBlock } from '../released/pay.js';
import { Processes } from '../released/processes.js';
import {
  findLastRelease,
  unpackArchive,
  unpackNetwork,
  unpackProgram,
} from '../released/stored.js';
import { createTempFolder } from '../support/tempFolder.js';
import { GENEROUS_MS, until } from '../support/until.js';

const RELEASE = findLastRelease();
const RELEASED_PROGRAM = unpackProgram(RELEASE);
/** The solar power of each simulated home, in kW. The stored network begins at noon. */
const ROOFS = { seller: '9', buyer: '0' };
const CENTRE = '--config centre/node.toml';
const ASK_HOMES_EVERY_MS = 2000;

const readVersion = (program: string): string =>
  (readJson(join(program, '../../package.json')) as { readonly version: string }).version;

test('four validators of the last release are updated one at a time', async (t) => {
  const parent = createTempFolder('wire');
  unpackArchive(RELEASE, 'handBuilt/consortium', parent);
  const { stoppedMs } = readJson(join(parent, 'recorded.json')) as RecordedChain;
  const released = new Community(parent, RELEASED_PROGRAM, stoppedMs);
  const today = new Community(parent, PROGRAM, stoppedMs);
  const nodes = new Nodes(parent);
  t.after(() => nodes.stop());
  await moveMachines(parent);
  await Promise.all(MACHINES.map((name) => nodes.start(released, name)));
  const payer = await Payer.open(today, nodes.openClient('centre'));
  const askVersion = async (name: string): Promise<string> =>
    (await nodes.openClient(name).call('node_status', {})).version;
  /** A header contains the hash of its parent, so one hash stands for all earlier blocks too. */
  async function payAt(at: string, running: readonly string[]): Promise<void> {
    const height = await payer.pay(nodes.openClient(at));
    const hashes = await Promise.all(running.map((name) => nodes.readHash(name, height)));
    assert.equal(new Set(hashes).size, 1, `height ${height}`);
  }

  assert.notEqual(readVersion(RELEASED_PROGRAM), readVersion(PROGRAM));
  // The centre is second, so each program proposes blocks to validators of the other.
  for (const name of ['v1', 'centre', 'v2', 'standby']) {
    assert.equal(await askVersion(name), readVersion(RELEASED_PROGRAM));
    await nodes.stop([name]);
    // A block now needs the votes of all three.
    const others = MACHINES.filter((one) => one !== name);
    for (const at of others) await payAt(at, others);
    await nodes.start(today, name);
    assert.equal(await askVersion(name), readVersion(PROGRAM));
    await payAt(name, MACHINES);
  }
});

/** Runs a command of the release in `dir`, and returns its output. */
async function runReleased(dir: string, line: string): Promise<string> {
  const args = [RELEASED_PROGRAM, ...line.split(' ')];
  return (await promisify(execFile)(process.execPath, args, { cwd: dir })).stdout;
}

async function admitHome(dir: string, name: string, roof: string): Promise<void> {
  const run = (line: string): Promise<string> => runReleased(dir, line);
  await run(`invite ${name} --max-import 17 --max-export 17 --money 100 ${CENTRE}`);
  const file = readdirSync(dir).find((one) => one.endsWith(`-${name}.txt`)) ?? assert.fail();
  const joined = run(`home join ${file} --dir ${name} --simulated --roof ${roof}`);
  await until(`the request of ${name}`, async () =>
    (await run(`admit --requests ${CENTRE}`)).includes(name),
  );
  await run(`admit --request ${/\d+/.exec(file)?.[0]} ${CENTRE}`);
  await joined;
}

/** Whether one of the account's bids has led to a contract, and that has been settled. */
async function hasSettledTrade(client: RpcClient, account: string): Promise<boolean> {
  const { contracts } = await client.call('account_contracts', { account });
  return contracts.some(({ kind, state }) => kind === 'trade' && state === 'settled');
}

/** Waits until the home has audited a settled trade, and returns its status. */
async function waitForAudit(dir: string, name: string, client: RpcClient): Promise<HomeStatus> {
  let printed = '';
  const waitFor = (what: string, isDone: (status: HomeStatus) => boolean | Promise<boolean>) =>
    until(
      () => `${what} of ${name}: ${printed}`,
      async () => {
        await sleep(ASK_HOMES_EVERY_MS);
        const asked = runReleased(dir, `home status --json --dir ${name}`);
        printed = await asked.catch(({ stdout }) => stdout);
        const status: HomeStatus = JSON.parse(printed);
        return status.audit !== undefined && (await isDone(status)) && status;
      },
    );
  const { account } = await waitFor('the start', () => true);
  await until(`a trade of ${name}`, () => hasSettledTrade(client, account), 2 * GENEROUS_MS);
  const settledMs = Date.now();
  return waitFor('the audit', ({ audit }) => Date.parse(audit?.balanceAt ?? '') >= settledMs);
}

test("homes of the last release trade with today's nodes, and raise no alarm", async (t) => {
  const dir = unpackNetwork(RELEASE, 'call', createTempFolder('wire'));
  const net = await Processes.begin(dir);
  const homes: ChildProcess[] = [];
  t.after(async () => {
    await Promise.all(homes.map((home) => home.kill() && once(home, 'exit')));
    await net.close();
  });
  // The homes join before their centre is updated.
  await Promise.all(
    net.names.map((name) => net.start(name, name === 'centre' ? RELEASED_PROGRAM : PROGRAM)),
  );
  await firstBlock(net, 'centre');
  for (const [name, roof] of Object.entries(ROOFS)) await admitHome(dir, name, roof);
  await net.stop('centre');
  await net.start('centre', PROGRAM);

  const names = Object.keys(ROOFS);
  for (const name of names) {
    const args = [RELEASED_PROGRAM, 'home', 'start', '--dir', name];
    homes.push(spawn(process.execPath, args, { cwd: dir, stdio: 'ignore' }));
  }
  const client = net.client('centre');
  const statuses = await Promise.all(names.map((name) => waitForAudit(dir, name, client)));
  for (const { name, attention, audit } of statuses) {
    // No home has signed both readings of the period in which it starts.
    const notChecked = audit?.notChecked.filter((text) => !text.includes('as after a start'));
    assert.deepEqual([attention, notChecked], [[], []], name);
  }
  const { format } = readJson(join(dir, 'genesis.json')) as { readonly format: number };
  assert.equal(Number((await client.call('node_status', {})).rules.version), format);
});

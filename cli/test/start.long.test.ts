// `busbar start` that cannot come up: the option at fault is named, and the process ends, whatever
// threads and sockets it had opened, so that whoever supervises it sees that it failed.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { stringify } from 'smol-toml';
import { PROGRAM } from '../../operator/src/installation.js';
import { loadOptions } from '../../node/src/config.js';
import { addressOf } from '../../operator/src/connection/client.js';
import { clientOf, type RpcClient } from '../../lab/src/network/client.js';
import { nodePaths, writeNodeFiles } from '../../lab/src/network/files.js';
import { makeNetwork } from '../../lab/src/network/local.js';
import { type NetworkPlan, rpcUrl } from '../../lab/src/network/plan.js';
import { GENEROUS_MS } from '../../test/support/until.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-start-'));
const taken = createServer();
let port = 0;
let plan: NetworkPlan;

before(async () => {
  const wanted = { kind: 'dev', market: undefined, rate: 60, homes: 1 } as const;
  ({ plan } = await makeNetwork(
    dir,
    { ...wanted, validators: 2 },
    {
      ...{ names: ['ann'], green: () => true, retail: '0.30', feedIn: '0.08', currency: 'EUR' },
      ...{ rate: 60, wallStartMs: Date.now(), chainStartMs: 900_000 },
    },
  ));
  writeNodeFiles(dir, plan, 'silent');
  taken.listen(0, '127.0.0.1');
  await once(taken, 'listening');
  port = (taken.address() as { port: number }).port;
});
after(() => {
  taken.close();
  rmSync(dir, { recursive: true });
});

/** Nodes of the network in one process; `ended` gives its status. */
function startTogether(...names: readonly string[]) {
  const configs = names.flatMap((name) => ['--config', nodePaths(dir, name).config]);
  const child = spawn(process.execPath, [PROGRAM, 'start', ...configs], {
    ...{ stdio: 'ignore', timeout: 4 * GENEROUS_MS },
  });
  return { child, ended: once(child, 'exit') };
}

/** Status and words of a node with these options in place of its own. */
function start(change: object): Promise<{ status: unknown; said: string }> {
  const options = loadOptions(nodePaths(dir, 'centre').config);
  const config = join(dir, 'changed.toml');
  writeFileSync(config, stringify({ ...options, verifyWorkers: 1, ...change }));
  return new Promise((resolve) => {
    execFile(
      process.execPath,
      [PROGRAM, 'start', '--config', config],
      { timeout: GENEROUS_MS },
      (error, _out, said) => resolve({ status: error?.code ?? error?.signal, said }),
    );
  });
}

test('a network that is not running is named, with the command that starts it', () => {
  assert.throws(() => addressOf({ dir }), /is not running; start it with: busbar dev --dir /);
});

test('a start that the machine refuses names the option and ends the process', async () => {
  const { rpc } = loadOptions(nodePaths(dir, 'centre').config);
  const cases: readonly [object, RegExp][] = [
    [{ listen: `/ip4/127.0.0.1/tcp/${port}` }, /CONFIG: listen: .*EADDRINUSE/],
    [{ rpc: { ...rpc, port } }, /CONFIG: rpc\.port: .*EADDRINUSE/],
    [{ rpc: { ...rpc, host: '0.0.0.0' } }, /CONFIG: rpc\.host: .*rpc\.exposed/],
    [{ dataDir: nodePaths(dir, 'centre').config }, /CONFIG: dataDir: /],
  ];
  for (const [change, words] of cases) {
    const { status, said } = await start(change);
    assert.match(said, words);
    assert.equal(status, 1, said);
  }
});

test('nodes that share a process make blocks with those of another, and end together', async () => {
  const processes = [['centre', 'validator-1'] as const, ['standby', 'validator-2'] as const];
  const running = processes.map((names) => startTogether(...names));
  const clients = plan.nodes.map((node) =>
    clientOf({ name: node.name, url: rpcUrl(node), token: node.token }, GENEROUS_MS),
  );
  const heightOf = async (client: RpcClient): Promise<number> => {
    const status = await client.call('node_status', {}).catch(() => undefined);
    return Number(status?.height.final ?? 0);
  };
  // Either process has half of the votes.
  while ((await Promise.all(clients.map(heightOf))).some((height) => height < 2)) {
    assert.ok(running.every(({ child }) => child.exitCode === null && child.signalCode === null));
    await sleep(100);
  }
  for (const { child } of running) child.kill('SIGTERM');
  for (const { ended } of running) assert.deepEqual(await ended, [0, null]);
});

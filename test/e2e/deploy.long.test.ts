// The scripts of deploy/, which containers and services run: a community of six nodes on addresses
// of their own, with keys under a password.
import assert from 'node:assert/strict';
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { clientOf } from '../../lab/src/network/client.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { until } from '../support/until.js';
import { CALL_MS } from './devNetwork.js';

const NAMES = ['centre', 'standby', 'validator-1', 'validator-2', 'validator-3', 'validator-4'];
const dir = mkdtempSync(join(tmpdir(), 'busbar-deploy-'));
const running: ChildProcess[] = [];

after(async () => {
  for (const child of running) child.kill();
  await Promise.all(running.map((child) => child.exitCode ?? once(child, 'exit')));
  rmSync(dir, { recursive: true });
});

const password = join(dir, 'password');
writeFileSync(password, 'a long password\n');
symlinkSync(PROGRAM, join(dir, 'busbar'));
// A node's start would derive the same hash as its creation did, which takes seconds.
const hashes = import.meta.resolve('../support/passwordHashes.js');
const preload = `(await import("${hashes}")).rememberPasswordHashes(${JSON.stringify(dir)})`;
const env = {
  ...process.env,
  PATH: `${dir}${delimiter}${process.env.PATH}`,
  NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(preload)}`,
  BUSBAR_PASSWORD_FILE: password,
  BUSBAR_RPC_PORT: '9200',
  BUSBAR_CURRENCY: 'CHF',
};

/** Starts a node; gives its client once it says where it answers. */
async function start(name: string) {
  const child = spawn('deploy/start.sh', [join(dir, name)], {
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  running.push(child);
  for await (const line of createInterface(child.stdout)) {
    const { rpc } = JSON.parse(line) as { rpc?: string };
    if (rpc === undefined) continue;
    const tokens = readFileSync(join(dir, name, 'tokens.json'), 'utf8');
    const [{ token }] = JSON.parse(tokens) as [{ token: string }];
    return clientOf({ name, url: rpc, token }, CALL_MS);
  }
  return assert.fail(`${name} ended`);
}

/** What the script says where it refuses. */
async function refusedBy(more: Readonly<Record<string, string>>): Promise<string> {
  const run = promisify(execFile)('deploy/community.sh', [dir, '127.84.0'], {
    env: { ...env, ...more },
  });
  return run.then(
    () => assert.fail('it went on'),
    ({ stderr }: { readonly stderr: string }) => stderr,
  );
}

test('a community on loopback has a port for each node, and its currency', async () => {
  assert.match(await refusedBy({ PATH: '/usr/bin:/bin' }), /^community.sh: .* install it first/);
  await promisify(execFile)('deploy/community.sh', [dir, '127.84.0'], { env });
  assert.match(await refusedBy({}), /already has nodes: start them with start.sh/);
  const ports = NAMES.map((name) =>
    /^port = ([0-9]+)$/m.exec(readFileSync(join(dir, name, 'node.toml'), 'utf8'))?.at(1),
  );
  assert.deepEqual(ports, ['9200', '9201', '9202', '9203', '9204', '9205']);
  assert.match(readFileSync(join(dir, 'genesis.json'), 'utf8'), /"currency": *"CHF"/);
});

test('a community made by the script is run by the script', {
  skip: process.platform === 'linux' ? false : 'only Linux has addresses 127.84.0.11 to 16',
}, async () => {
  // Creating a second community would cost seven keys. Other programs may be using these ports.
  for (const file of NAMES.map((name) => join(dir, name, 'node.toml')))
    writeFileSync(file, readFileSync(file, 'utf8').replace(/^port = 920\d$/m, 'port = 0'));
  const clients = await Promise.all(NAMES.map(start));
  for (const client of clients)
    await until('a final block', async () => {
      const { height } = await client.call('node_status', {});
      return height.final === '0' ? undefined : true;
    });
});

// A validator that has lost its disk, as processes: another node writes a snapshot while it runs,
// the lost one begins with it, follows and votes, and comes back out of its own backup. Commands
// and codes are those that docs/operators/backup.md names.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { present } from '../../core/src/assert.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { nodePaths } from '../../lab/src/network/files.js';
import { firstBlock, heightOf, pay } from '../released/pay.js';
import { Processes } from '../released/processes.js';
import { releases, unpackNetwork } from '../released/stored.js';
import { until } from '../support/until.js';

const LOST = 'validator-2';

interface Ran {
  readonly status: number;
  readonly told: Readonly<Record<string, unknown>>;
}

const busbar = (...args: readonly string[]): Promise<Ran> =>
  new Promise((resolve) => {
    execFile(process.execPath, [PROGRAM, ...args, '--json'], (error, stdout) =>
      resolve({ status: Number(error?.code ?? 0), told: JSON.parse(stdout) as Ran['told'] }),
    );
  });

const codeOf = ({ told }: Ran): unknown => (told.error as { readonly code?: string })?.code;

async function begins(net: Processes, file: string): Promise<string> {
  const { dir, data } = nodePaths(net.dir, LOST);
  const exported = await busbar(
    'snapshot',
    'export',
    file,
    '--dir',
    nodePaths(net.dir, 'centre').dir,
  );
  assert.equal(exported.status, 0);
  const { height, hash } = exported.told;
  await net.stop(LOST);
  rmSync(data, { recursive: true });
  const bytes = readFileSync(file);
  // A changed public key leaves the file's format intact, so only the state root can show it.
  const { accounts } = JSON.parse(readFileSync(join(net.dir, 'genesis.json'), 'utf8'));
  const at = bytes.lastIndexOf(Buffer.from(accounts[0].publicKey, 'hex'));
  assert.ok(at > 0, 'the snapshot holds the key');
  bytes[at] = (bytes[at] as number) ^ 1;
  writeFileSync(`${file}.bad`, bytes);
  assert.equal(
    codeOf(await busbar('snapshot', 'import', `${file}.bad`, '--dir', dir)),
    'BAD_PROOF',
  );
  const other = `${height}:${'0'.repeat(64)}`;
  const distrusted = await busbar('snapshot', 'import', file, '--dir', dir, '--trust', other);
  assert.equal(codeOf(distrusted), 'CONFLICT');
  const trust = ['--trust', `${height}:${hash}`];
  const imported = await busbar('snapshot', 'import', file, '--dir', dir, ...trust);
  assert.equal(imported.told.hash, hash);
  assert.equal(codeOf(await busbar('snapshot', 'import', file, '--dir', dir)), 'USAGE');
  return String(height);
}

async function sameState(net: Processes, one: string, other: string): Promise<void> {
  const height = String(await heightOf(net, one));
  const [a, b] = await Promise.all(
    [one, other].map((name) =>
      until(`${name} has block ${height}`, async () =>
        (await heightOf(net, name)) >= BigInt(height)
          ? net.client(name).call('chain_header', { height })
          : undefined,
      ),
    ),
  );
  assert.equal(a?.stateRoot, b?.stateRoot);
}

const votesAgain = (net: Processes): Promise<true> =>
  until('it votes again', async () => {
    await pay(net, 'centre', [LOST]);
    const { degraded } = await net.client(LOST).call('node_status', {});
    return degraded.length === 0 ? true : undefined;
  });

/** Its whole folder is lost, and made again out of a backup from while it ran. */
async function comesBack(net: Processes, file: string): Promise<void> {
  const { dir } = nodePaths(net.dir, LOST);
  const saved = await busbar('backup', file, '--dir', dir, '--state');
  const { height } = saved.told.state as { readonly height: string };
  await pay(net, LOST, ['centre']);
  await net.stop(LOST);
  rmSync(dir, { recursive: true });
  const restored = await busbar('restore', file, '--dir', dir);
  assert.deepEqual(restored.told, { config: join(dir, 'node.toml'), password: null, height });
  // Or it asks the others, and needs no file.
  rmSync(join(dir, 'data', 'store'), { recursive: true });
  const fetched = await busbar('snapshot', 'fetch', '--dir', dir);
  assert.ok(BigInt(String(fetched.told.height)) > BigInt(height), JSON.stringify(fetched.told));
  await net.start(LOST, PROGRAM);
  // Nobody knows what it has signed since. It says so once it has listened to the others.
  await until('it is in doubt', async () =>
    /sign-state may be incomplete: not voting/.test(net.logOf(LOST)) ? true : undefined,
  );
}

test('a lost validator begins with a snapshot of a running node', async () => {
  const parent = mkdtempSync(join(tmpdir(), 'busbar-snapshot-'));
  const net = await Processes.begin(
    unpackNetwork(present(releases().at(-1), 'a release'), 'call', parent),
  );
  try {
    await Promise.all(net.names.map((name) => net.start(name, PROGRAM)));
    await firstBlock(net, LOST);
    for (let i = 0; i < 3; i++) await pay(net, 'centre');
    const height = await begins(net, join(parent, 'a.snapshot'));
    await net.start(LOST, PROGRAM);
    await votesAgain(net);
    await sameState(net, 'centre', LOST);
    const first = net.client(LOST).call('chain_block', { height: '1' });
    await assert.rejects(first, { code: 'HISTORY_PRUNED' });
    await net.client(LOST).call('chain_block', { height });
    await comesBack(net, join(parent, 'a.backup'));
    await votesAgain(net);
    await pay(net, LOST, ['centre']);
    await sameState(net, LOST, 'centre');
  } finally {
    await net.close();
    rmSync(parent, { recursive: true, force: true });
  }
});

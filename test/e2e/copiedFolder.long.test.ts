// A node is moved the way people do it: its folder is copied and the copy is started, while the
// first still runs. The copy finds the first where peers look for it, or sees signatures of its key
// that it did not make in what other nodes tell it, and stops; the first goes on. Both say why.
import assert from 'node:assert/strict';
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { present } from '../../core/src/assert.js';
import { toHex } from '../../core/src/bytes.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { nodePaths } from '../../lab/src/network/files.js';
import { reservePort, reservePorts } from '../../operator/src/connection/tcpPorts.js';
import { readKeyFile } from '../../platform/src/keyfile.js';
import { SETTLED_HEIGHTS } from '../../node/src/signer/keyWatch.js';
import { firstBlock, pay } from '../released/pay.js';
import { Processes } from '../released/processes.js';
import { releases, unpackNetwork } from '../released/stored.js';
import { until } from '../support/until.js';

const FIRST = 'validator-1';

/** Two nodes of one machine need ports of their own; nothing else is changed. */
async function copyFolder(dir: string, name: string): Promise<void> {
  const [from, to] = [nodePaths(dir, FIRST), nodePaths(dir, name)];
  cpSync(from.dir, to.dir, { recursive: true });
  const [listen, rpc] = await reservePorts(2);
  const text = readFileSync(to.config, 'utf8')
    .replaceAll(from.dir, to.dir)
    .replace(/^(listen = .*\/)\d+"$/m, `$1${listen}"`)
    .replace(/^port = \d+$/m, `port = ${rpc}`);
  writeFileSync(to.config, text);
}

/** Its options say that the key listens where nobody does: as after a change of address. */
async function moveAddress(dir: string, name: string): Promise<void> {
  const nobody = await reservePort();
  const { config, key } = nodePaths(dir, name);
  const { publicKey } = readKeyFile(key, { allowPlain: true });
  const address = `/ip4/127.0.0.1/tcp/${nobody}`;
  appendFileSync(
    config,
    `\n[[peers]]\npublicKey = "${toHex(publicKey)}"\naddress = "${address}"\n`,
  );
}

const statusOf = (net: Processes, name: string) => net.client(name).call('node_status', {});

/**
 * How often this process has signed or locked. The file of the sign-state does not tell: it also
 * changes when the node finds its key's signatures in blocks and rules out those heights.
 */
async function countSignings(net: Processes, name: string): Promise<number> {
  const metrics = await net.readMetrics(name);
  const [, count] = /^busbar_sign_state_seconds_count\S* (\d+)$/m.exec(metrics) ?? assert.fail();
  return Number(count);
}

/** Makes blocks while it waits. A slow payment must not delay a look: the node soon exits. */
async function payUntil<T>(
  net: Processes,
  what: string | (() => string),
  look: () => Promise<T | undefined>,
): Promise<T> {
  let isWaiting = true;
  const keepPaying = async (): Promise<void> => {
    while (isWaiting) await pay(net, 'standby');
  };
  const waiting = until(what, look).finally(() => {
    isWaiting = false;
  });
  return (await Promise.all([waiting, keepPaying()]))[0];
}

/** Returns how often the node has signed before it stopped. */
async function stopsAndTells(net: Processes, name: string): Promise<number> {
  await net.start(name, PROGRAM);
  const what = (): string => `${name} says why it stops\n${net.logOf(name).slice(-4000)}`;
  return payUntil(net, what, async () => {
    if (!(await statusOf(net, name)).degraded.includes('KEY_IN_USE')) return undefined;
    const { causes } = await net.client(name).call('node_why', {});
    assert.match(causes.find(({ code }) => code === 'KEY_IN_USE')?.detail ?? '', /stops/);
    return countSignings(net, name);
  });
}

async function runBoth(net: Processes): Promise<void> {
  for (const name of ['copy', 'moved']) await copyFolder(net.dir, name);
  await moveAddress(net.dir, 'moved');
  // Only a process that has signed for a while is sure to count as the older one (consensus 8.3).
  for (let i = 0; i < SETTLED_HEIGHTS; i++) await pay(net, FIRST);
  assert.equal(await stopsAndTells(net, 'copy'), 0, 'it has signed nothing');
  await until('the first tells of the copy, and of nothing else', async () =>
    (await statusOf(net, FIRST)).degraded.join() === 'KEY_IN_USE' ? true : undefined,
  );
  await stopsAndTells(net, 'moved');
  assert.ok(!net.logOf(FIRST).includes('the node is stopping'));
}

/** Copied while it ran, and only then stopped: what it signed in between is no other process. */
async function takesOver(net: Processes): Promise<void> {
  await copyFolder(net.dir, 'heir');
  for (let i = 0; i < 3; i++) await pay(net, FIRST);
  await net.stop(FIRST);
  await net.start('heir', PROGRAM);
  await payUntil(net, 'the heir votes', async () => {
    const { degraded } = await statusOf(net, 'heir');
    return degraded.length === 0 && (await countSignings(net, 'heir')) > 0 ? true : undefined;
  });
  assert.ok(!net.logOf('heir').includes('KEY_IN_USE'));
}

test('a copied folder stops beside the first, and takes over where that one ended', async () => {
  const parent = mkdtempSync(join(tmpdir(), 'busbar-copied-'));
  // Of two links with one key the peers keep one, by the order of the keys: in this network the
  // copy keeps some. One that keeps none takes no part in the chain, and does not learn why.
  const release = present(releases().at(0), 'a release');
  const net = await Processes.begin(unpackNetwork(release, 'call', parent));
  try {
    await Promise.all(net.names.map((name) => net.start(name, PROGRAM)));
    await firstBlock(net, FIRST);
    await pay(net, FIRST);
    await runBoth(net);
    await takesOver(net);
    assert.deepEqual(await Promise.all([net.ended('copy'), net.ended('moved')]), [1, 1]);
  } finally {
    await net.close();
    rmSync(parent, { recursive: true, force: true });
  }
});

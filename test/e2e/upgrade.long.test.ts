// A network that the first release stored goes to the newest rules (consensus 8.6), by the
// commands that its operators type: every balance stays, and what the new rules brought is there.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import * as status from '../../cli/src/commands/status.js';
import * as upgrade from '../../cli/src/commands/upgrade.js';
import { nodePaths } from '../../lab/src/network/files.js';
import { loadHomes } from '../../lab/src/network/keys.js';
import { runCommand } from '../../cli/test/run.js';
import { BALANCES } from '../../state/src/schema.js';
import { type Opened, StoredNetwork } from '../released/opened.js';
import { releases, unpackNetwork } from '../released/stored.js';
import { until } from '../support/until.js';
import { chainIdOf, finalTime, settle } from './desk.js';
import { Signer, windowFrom } from './hand.js';
import { readJson } from '../../operator/src/connection/networkPaths.js';

async function run(...args: readonly string[]): Promise<Record<string, unknown>> {
  const { code, out, message } = await runCommand([status, upgrade], [...args, '--json']);
  assert.equal(code, undefined, message);
  return JSON.parse(out) as Record<string, unknown>;
}

const at = ({ client }: Opened): string[] => {
  const { url, token } = client.endpoint;
  return ['--rpc', url, '--token', token];
};

const reaches = ({ client, name }: Opened, height: bigint): Promise<true> =>
  until(`height ${height} at ${name}`, async () => {
    const { height: now } = await client.call('node_status', {});
    return BigInt(now.final) >= height ? true : undefined;
  });

const balancesOf = ({ service }: Opened): readonly unknown[] =>
  service.parts.executor
    .world()
    .entries(BALANCES)
    .map(({ value }) => [value.available, value.locked, value.arrears]);

test('consensus 8.6: a network of the first release goes to the newest rules', async () => {
  const [release = ''] = releases();
  const parent = mkdtempSync(join(tmpdir(), 'busbar-upgrade-'));
  const net = new StoredNetwork(unpackNetwork(release, 'call', parent));
  try {
    const nodes = await Promise.all(net.names.map((name) => net.open(name)));
    const [first] = nodes as [Opened, ...Opened[]];
    const secret = loadHomes(readJson(join(net.dir, 'homes.json')))[0]?.owner;
    assert.ok(secret);
    const home = new Signer(secret, await chainIdOf(first.client));
    const named = async (name: string) =>
      home.tx('nickname', { market: '', name }, windowFrom(await finalTime(first.client)));
    assert.equal(await settle(first.client, await named('Ann')), 'NOT_SUPPORTED');

    const file = join(parent, 'upgrade.json');
    const { height: wanted } = await run(
      'upgrade',
      'prepare',
      '--out',
      file,
      ...at(first),
      '--height',
      `${net.tip + 12n}`,
    );
    const height = BigInt(wanted as string);
    const keys = net.names.filter((name) => name.startsWith('validator')).slice(0, 3);
    const refused = await runCommand([upgrade], ['upgrade', 'install', file, '--dir', net.dir]);
    assert.equal(refused.code, 'NO_QUORUM');
    for (const name of keys)
      await run('upgrade', 'sign', file, '--key', nodePaths(net.dir, name).key);
    const { nodes: installed } = await run('upgrade', 'install', file, '--dir', net.dir);
    assert.deepEqual([...(installed as string[])].sort(), [...net.names].sort());

    await reaches(first, height - 2n);
    const before = balancesOf(first);
    await reaches(first, height + 1n);
    assert.deepEqual(balancesOf(first), before);
    const versions = await Promise.all(
      [height - 1n, height].map((of) => first.client.call('chain_header', { height: `${of}` })),
    );
    assert.deepEqual(
      versions.map(({ version }) => Number(version)),
      [1, NEWEST_VERSION],
    );
    assert.equal(await settle(first.client, await named('Ann')), 'final');
  } finally {
    await net.close();
    rmSync(parent, { recursive: true, force: true });
  }
});

// Nodes of the releases with a packed program and of this build form one network, and nodes of the
// last release are updated one by one while it runs. Blocks continue, no height has two hashes,
// and a transaction submitted to an old node becomes final on the new ones.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { PROGRAM } from '../../operator/src/installation.js';
import { present } from '../../core/src/assert.js';
import { firstBlock, heightOf, pay } from '../released/pay.js';
import { Processes } from '../released/processes.js';
import { networkPaths, readJson } from '../../operator/src/connection/networkPaths.js';
import { listPackedReleases, releases, unpackNetwork, unpackProgram } from '../released/stored.js';

const OLD = ['centre', 'validator-1', 'validator-2'] as const;
const NEW = ['standby', 'validator-3', 'validator-4'] as const;

const readVersion = (program: string): string =>
  (readJson(join(program, '../../package.json')) as { readonly version: string }).version;

const askVersion = async (net: Processes, name: string): Promise<string> =>
  (await net.client(name).call('node_status', {})).version;

/** Every height has one hash, and the rules version of the release's genesis file. */
async function agrees(net: Processes): Promise<void> {
  const { format } = readJson(networkPaths(net.dir).genesis) as { readonly format: number };
  const tips = await Promise.all(net.names.map((name) => heightOf(net, name)));
  const last = tips.reduce((a, b) => (a < b ? a : b));
  for (let height = 1n; height <= last; height++) {
    const hashes = await Promise.all(
      net.names.map(async (name) => {
        const header = await net.client(name).call('chain_header', { height: `${height}` });
        assert.equal(Number(header.version), format, `${name} at height ${height}`);
        return header.hash;
      }),
    );
    assert.equal(new Set(hashes).size, 1, `height ${height}`);
  }
}

/** A network from the files of a release, begun anew. Its first nodes run `programs`. */
async function together(
  release: string,
  programs: readonly string[],
  body: (net: Processes) => Promise<void>,
): Promise<void> {
  const parent = mkdtempSync(join(tmpdir(), 'busbar-wire-'));
  const net = await Processes.begin(unpackNetwork(release, 'call', parent));
  try {
    await Promise.all([...OLD, ...NEW].map((name, i) => net.start(name, programs[i] ?? PROGRAM)));
    await firstBlock(net, 'validator-1');
    await body(net);
    await agrees(net);
  } finally {
    await net.close();
    rmSync(parent, { recursive: true, force: true });
  }
}

/** A network that all of them can run: its rules are those of the first release. */
test('nodes of three releases form one network with this build', async () => {
  const [first = '', between = '', last = ''] = listPackedReleases();
  assert.deepEqual([first, last], [releases().at(0), releases().at(-1)]);
  const [oldest, newest] = [unpackProgram(first), unpackProgram(last)];
  await together(first, [oldest, unpackProgram(between), oldest, newest, newest], async (net) => {
    for (const name of [...OLD, 'validator-3']) await pay(net, name, net.names);
  });
});

test('a network of the last release is updated node by node while it runs', async () => {
  const last = present(releases().at(-1), 'a release');
  const program = unpackProgram(last);
  await together(
    last,
    OLD.map(() => program),
    async (net) => {
      assert.equal(await askVersion(net, 'centre'), readVersion(program));
      await pay(net, 'validator-1', NEW);
      for (const name of ['validator-1', 'validator-2', 'centre']) {
        await net.stop(name);
        // Whoever is left makes blocks; of the old ones as long as there are some.
        await pay(net, name === 'validator-1' ? 'validator-2' : 'validator-3', NEW);
        await net.start(name, PROGRAM);
        assert.equal(await askVersion(net, name), readVersion(PROGRAM));
        await pay(net, name, net.names);
      }
    },
  );
});

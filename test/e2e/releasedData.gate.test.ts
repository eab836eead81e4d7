// What a released version stored is opened by today's build: the same tip, the same answers about
// it, and one chain of each release goes on, and all of the last. A node that begins anew executes
// every old block from the first on: opening alone would not tell that a rule has changed.
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import type { ChainMs } from '../../core/src/amount.js';
import type { BodyOf } from '../../core/src/tx.js';
import { nodePaths, removeTree } from '../../lab/src/network/files.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { byCommands, lacking } from '../released/commands.js';
import { auditHouseholds } from '../released/audit.js';
import { homeGoesOn } from '../released/home.js';
import { NEWCOMER, type Opened, StoredNetwork } from '../released/opened.js';
import { type Asked, ask, missing, OF_THE_MOMENT } from '../released/questions.js';
import {
  answersOf,
  ASKED,
  commandsOf,
  HOME,
  networksOf,
  releases,
  unpackNetwork,
} from '../released/stored.js';
import { until } from '../support/until.js';
import { chainIdOf, finalTime, settle } from './desk.js';
import { Signer, windowFrom } from './hand.js';
import { readJson } from '../../operator/src/connection/networkPaths.js';

async function reaches({ name, client }: Opened, height: bigint): Promise<void> {
  await until(`height ${height} at ${name}`, async () => {
    const status = await client.call('node_status', {});
    return BigInt(status.height.final) >= height ? true : undefined;
  });
}

const headerAt = async ({ client }: Opened, height: bigint | string) => {
  const { hash, stateRoot } = await client.call('chain_header', { height: `${height}` });
  return { hash, stateRoot };
};

/** The centre lets the newcomer in. */
async function admit(net: StoredNetwork, { client }: Opened): Promise<void> {
  const centre = new Signer(net.key('centre'), await chainIdOf(client));
  const body: BodyOf<'admit'> = {
    market: '',
    publicKey: net.newcomer.publicKey,
    role: 'full',
    organisation: NEWCOMER,
    pMaxImportW: 0n,
    pMaxExportW: 0n,
    green: false,
    node: '',
    expiresMs: 0n as ChainMs,
    commitment: undefined,
  };
  const tx = centre.tx('admit', body, windowFrom(await finalTime(client)));
  assert.equal(await settle(client, tx), 'final');
}

/** Alone a node makes no block: it answers at the stored tip, as the release did. */
async function answersAsBefore({ client, home }: Opened, before: readonly Asked[]): Promise<void> {
  const lacking: string[] = [];
  for (const old of before) {
    const now = await ask(client, old);
    // Whoever asks, the answer is of the form that rpc.discover tells (questions.ts).
    await ask(home, old);
    const gone = missing(old.answer, now.answer, OF_THE_MOMENT.has(old.method));
    lacking.push(...gone.map((what) => `${old.method} ${JSON.stringify(old.params)} ${what}`));
  }
  assert.deepEqual(lacking, []);
}

/** A node that lost its store has it again from one other: no block needs to be made for that. */
async function executesAll(net: StoredNetwork, from: Opened): Promise<void> {
  const { data } = nodePaths(net.dir, LOST);
  removeTree(data);
  mkdirSync(data);
  const again = await net.open(LOST);
  await reaches(again, net.tip);
  assert.deepEqual(await headerAt(again, net.tip), await headerAt(from, net.tip));
}
const LOST = 'standby';

async function goesOn(net: StoredNetwork): Promise<void> {
  const others = net.names.filter((name) => !net.nodes.has(name));
  await Promise.all(others.map((name) => net.open(name)));
  const nodes = [...net.nodes.values()];
  for (const node of nodes) {
    const { height, hash, stateRoot } = net.summary.stateRoots.find((r) => r.name === node.name)!;
    assert.deepEqual(await headerAt(node, height), { hash, stateRoot }, node.name);
  }
  const stored = BigInt(net.summary.stateRoots[0]!.height);
  // One more here, and another with the admission.
  await Promise.all(nodes.map((node) => reaches(node, stored + 1n)));
  const [first] = nodes;
  assert.ok(first);
  await admit(net, first);
  const newcomer = await net.open(NEWCOMER);
  const { height } = await first.client.call('node_status', {});
  const to = BigInt(height.final);
  await reaches(newcomer, to);
  for (const height of [stored, to])
    assert.deepEqual(await headerAt(newcomer, height), await headerAt(first, height));
}

test('rules stay those of the genesis file; with format 3 it begins a metered market', () => {
  for (const release of releases()) {
    const parent = mkdtempSync(join(tmpdir(), 'busbar-released-'));
    const path = join(unpackNetwork(release, 'call', parent), 'genesis.json');
    const file = readJson(path) as { readonly format: number };
    rmSync(parent, { recursive: true });
    const params = { feedIn: '0.08', retail: '0.30' };
    const metered = { ...file, markets: [{ id: 'spot', mechanism: 'metered', params }] };
    if (file.format < 3)
      assert.throws(() => readGenesis(metered), { code: 'GENESIS', message: /metered/ });
    const { accounts } = readGenesis({ ...metered, format: Math.max(3, file.format) });
    assert.equal(accounts.length, readGenesis(file).accounts.length);
  }
});

/** Six nodes take time: of older releases one network shows that blocks go on. */
const isLived = (release: string, name: string): boolean =>
  name === 'call' || release === releases().at(-1);

for (const release of releases())
  for (const name of networksOf(release))
    test(`${name} of ${release}: the same tip, and a new node from block 1`, async (t) => {
      const parent = mkdtempSync(join(tmpdir(), 'busbar-released-'));
      const net = new StoredNetwork(unpackNetwork(release, name, parent));
      try {
        const node = await net.open(ASKED);
        await answersAsBefore(node, answersOf(release)[name] ?? []);
        const printed = commandsOf(release).online[name] ?? [];
        assert.deepEqual(await lacking(byCommands(net.dir, node), printed), []);
        await auditHouseholds(net, node);
        // A home needs blocks.
        const hasHome = existsSync(join(net.dir, HOME));
        await (hasHome || isLived(release, name) ? goesOn(net) : executesAll(net, node));
        if (hasHome) await homeGoesOn(t, net);
      } finally {
        await net.close();
        rmSync(parent, { recursive: true, force: true });
      }
    });

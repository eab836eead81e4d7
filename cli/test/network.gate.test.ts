// Files of a local network: what is written is what the node reads, and a directory stays the same.
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { CHAIN_MECHANISMS } from '../../core/src/markets.js';
import { baseCommittee } from '../../core/src/select.js';
import { loadOptions } from '../../node/src/config.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { genesisState } from '../../state/src/genesis/start.js';
import { nodePaths, publicKeyIn, writeNodeFiles } from '../../lab/src/network/files.js';
import { removeFormer } from '../../lab/src/network/former.js';
import { periodMsOf } from '../../lab/src/network/genesis.js';
import { findNetwork, type LocalOptions, makeNetwork } from '../../lab/src/network/local.js';
import { type Network, openNetwork, removeNetwork } from '../../lab/src/network/network.js';
import { defaultRateOf, processesOf, withFreePorts } from '../../lab/src/network/plan.js';
import { reservePorts } from '../../operator/src/connection/tcpPorts.js';
import { networkPaths } from '../../operator/src/connection/networkPaths.js';

const directory = (t: TestContext): string => {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-network-'));
  t.after(() => rmSync(dir, { recursive: true, force: true }));
  return dir;
};

const wanted: LocalOptions = {
  kind: 'dev',
  market: undefined,
  rate: undefined,
  validators: undefined,
  homes: undefined,
};
const fresh = {
  names: ['ann', 'bob', 'eve'],
  green: (i: number) => i === 0,
  retail: '0.30',
  feedIn: '0.08',
  currency: 'EUR',
  rate: 360,
  wallStartMs: 1_000,
  chainStartMs: 900_000 * 7,
};

test('the genesis of a local network is accepted and has what is promised', async (t) => {
  const dir = directory(t);
  const { genesis, plan, homes } = await makeNetwork(dir, wanted, fresh);
  const again = readGenesis(JSON.parse(readFileSync(networkPaths(dir).genesis, 'utf8')));
  assert.deepEqual(again.chainId, genesis.chainId);
  genesisState(genesis);
  assert.equal(genesis.demo, true);
  const { minBlockMs, maxIdleMs, proposeTimeoutMs, voteTimeoutMs, driftMs } = genesis.consensus;
  assert.deepEqual([minBlockMs, maxIdleMs, proposeTimeoutMs], [50, 2000, 400]);
  assert.deepEqual([voteTimeoutMs, driftMs, genesis.consensus.inclusionMs], [200, 300, 3000]);
  const [market] = genesis.markets;
  assert.deepEqual(market?.offsets, [300_000n, 600_000n, 780_000n]);
  assert.equal(market?.params.minOrderWh, 10n);
  assert.equal(genesis.time, genesis.chainStartMs);
  assert.equal(genesis.poolReward, 0n);
  assert.equal(genesis.centres.length, 2);
  assert.equal(genesis.validators.length, 4);
  for (const account of genesis.accounts) {
    assert.equal(account.balance, 1_000_000_000n);
    assert.deepEqual([account.pMaxImportW, account.pMaxExportW], [17_000n, 17_000n]);
    assert.deepEqual([account.meter?.importWh, account.meter?.exportWh], [0n, 0n]);
  }
  assert.deepEqual(
    plan.nodes.map(({ role }) => role),
    ['centre', 'standby', 'validator', 'validator', 'validator', 'validator'],
  );
  assert.equal(homes.length, 3);
});

test('where centres validate, four machines do; a demo of six goes on with them', async (t) => {
  const together = { ...wanted, kind: 'demo' as const, centresValidate: true };
  const { plan, genesis } = await makeNetwork(directory(t), together, fresh);
  assert.deepEqual(
    plan.nodes.map(({ name }) => name),
    ['centre', 'standby', 'validator-1', 'validator-2'],
  );
  assert.equal(genesis.validators.length, 4);
  // Three homes lend their credit, and the fourth validator has its own.
  const homes = genesis.accounts.map(({ publicKey }) => publicKey);
  const credits = genesis.validators.map(({ creditOf }) => creditOf);
  assert.deepEqual(credits, [...homes, undefined]);
  const old = directory(t);
  await makeNetwork(old, { ...wanted, kind: 'demo' }, fresh);
  assert.equal(findNetwork(old, together)?.plan.nodes.length, 6);
  const dev = { ...wanted, centresValidate: true };
  const other = directory(t);
  await makeNetwork(other, wanted, fresh);
  assert.throws(() => findNetwork(other, dev), { code: 'CONFIG' });
});

test('the nodes of many validators share a process, and their rounds have time', async (t) => {
  const crowd = await makeNetwork(directory(t), { ...wanted, validators: 25 }, fresh);
  const { plan, genesis } = crowd;
  assert.deepEqual(processesOf(plan), [plan.nodes]);
  assert.equal(baseCommittee(25, genesis.consensus.committeeRatioPpm), 5);
  assert.ok(genesis.consensus.voteTimeoutMs > 200);
  // Seven still run as ever, and so does a directory of an earlier release with more.
  const few = await makeNetwork(directory(t), { ...wanted, validators: 7 }, fresh);
  assert.equal(few.genesis.consensus.voteTimeoutMs, 200);
  const { isCrowd: _, ...earlier } = plan;
  for (const { nodes } of [few.plan, earlier])
    assert.equal(processesOf({ nodes }).length, nodes.length);
});

test('a local network of any market is accepted by its genesis', async (t) => {
  const hour = { ...fresh, chainStartMs: 3_600_000 * 7 };
  for (const market of CHAIN_MECHANISMS) {
    const { genesis } = await makeNetwork(directory(t), { ...wanted, market }, hour);
    assert.equal(genesis.markets[0]?.mechanism, market);
  }
});

test('options of every node are read by the node; keys and tokens are private', async (t) => {
  const dir = directory(t);
  const { plan } = await makeNetwork(dir, wanted, fresh);
  writeNodeFiles(dir, plan, 'info');
  for (const node of plan.nodes) {
    const paths = nodePaths(dir, node.name);
    const options = loadOptions(paths.config);
    assert.equal(options.role, node.role);
    assert.equal(options.rpc.port, node.rpcPort);
    assert.equal(options.peers?.length, 5);
    assert.ok(options.peers?.every(({ address }) => !address.endsWith(`/${node.p2pPort}`)));
    for (const file of [paths.key, paths.tokens, paths.config])
      assert.equal(statSync(file).mode & 0o077, 0);
  }
  assert.equal(statSync(networkPaths(dir).homes).mode & 0o077, 0);
});

test('opened again it is the same network; what contradicts it is refused', async (t) => {
  const dir = directory(t);
  assert.equal(openNetwork(dir), undefined);
  const made = await makeNetwork(dir, wanted, fresh);
  assert.deepEqual(findNetwork(dir, wanted), made);
  assert.deepEqual(findNetwork(dir, { ...wanted, homes: 3, rate: 360, market: 'call' }), made);
  for (const change of [{ homes: 4 }, { rate: 60 }, { validators: 5 }, { kind: 'demo' as const }])
    assert.throws(() => findNetwork(dir, { ...wanted, ...change }), { code: 'CONFIG' });
  removeNetwork(made);
  assert.equal(openNetwork(dir), undefined);
});

test('a network whose making was cut short is made anew, one that ran is not', async (t) => {
  const dir = directory(t);
  /** The data of nodes come after the plan. */
  const cutShort = ({ plan }: Network): void => {
    rmSync(networkPaths(dir).plan);
    for (const { name } of plan.nodes) rmSync(nodePaths(dir, name).data, { recursive: true });
  };
  const first = await makeNetwork(dir, wanted, fresh);
  cutShort(first);
  const second = await makeNetwork(dir, wanted, fresh);
  const { genesis } = second;
  assert.notDeepEqual(genesis.chainId, first.genesis.chainId);
  for (const { name, publicKey } of genesis.validators)
    assert.deepEqual(publicKeyIn(dir, name), publicKey);
  cutShort(second);
  mkdirSync(nodePaths(dir, 'validator-1').data);
  await assert.rejects(makeNetwork(dir, wanted, fresh), { code: 'KEY_FILE' });
  await assert.rejects(removeFormer(dir, 'dev', assert.fail), { code: 'CONFIG' });
  rmSync(nodePaths(dir, 'validator-1').data, { recursive: true });
  await removeFormer(dir, 'demo', assert.fail);
  assert.ok(!existsSync(dir));
});

test('ports: different ones, kept while they are free, replaced when they are not', async (t) => {
  const ports = await reservePorts(20);
  assert.equal(new Set(ports).size, 20);
  const { plan } = await makeNetwork(directory(t), wanted, fresh);
  assert.deepEqual(await withFreePorts(plan), plan);
  const { createServer } = await import('node:net');
  const server = createServer();
  const held = plan.nodes[2]?.rpcPort ?? 0;
  await new Promise<void>((resolve) => server.listen(held, '127.0.0.1', resolve));
  const moved = await withFreePorts(plan);
  server.close();
  assert.notEqual(moved.nodes[2]?.rpcPort, held);
  assert.deepEqual(moved.nodes[2]?.p2pPort, plan.nodes[2]?.p2pPort);
  assert.deepEqual({ ...moved.nodes[0] }, { ...plan.nodes[0] });
});

test('rates by market; a market that is none is refused by name', () => {
  assert.deepEqual(['call', 'two-round', 'neighbourhood'].map(defaultRateOf), [360, 120, 30]);
  for (const use of [defaultRateOf, periodMsOf])
    assert.throws(() => use('bazaar'), {
      code: 'USAGE',
      message: /^--market: expected one of call, /,
    });
});

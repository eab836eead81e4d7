// consensus 8.1, 8.2j on a signed chain of one day: catching up in batches, the peers from which no
// snapshot can be had, and a new node that is killed at random moments.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { present } from '../../core/src/assert.js';
import { decodeBlock } from '../../core/src/block.js';
import { toHex } from '../../core/src/bytes.js';
import { encode } from '../../core/src/codec/codec.js';
import { createPrng } from '../../lab/src/discreteEvents/prng.js';
import { locateSegment, readLog } from '../../node/src/backup/logFile.js';
import { locateChain } from '../../node/src/backup/repository.js';
import { restoreBackup } from '../../node/src/backup/restore.js';
import { saveBackup } from '../../node/src/backup/save.js';
import { writeState } from '../../node/src/backup/state.js';
import { loadOptions } from '../../node/src/config.js';
import { repairChain } from '../../node/src/repair/repair.js';
import { importSnapshot } from '../../cli/src/snapshot/snapshotFile.js';
import { fastestBackend } from '../../platform/src/crypto/backend.js';
import { createVerifier } from '../../node/src/crypto/verifier.js';
import { explainSnapshotSync } from '../../node/src/health/snapshotSync.js';
import {
  FRAMES,
  pulseMessage,
  readMessage,
  snapshotAnswer,
  snapshotRequest,
  syncAnswer,
  syncRequest,
} from '../../node/src/net/wire.js';
import { startNode } from '../../node/src/node.js';
import type { NodeParts, PeerEvents, StartOptions } from '../../node/src/parts.js';
import { readGenesisFile } from '../../node/src/process/genesisFile.js';
import { openSigner } from '../../node/src/signer/signer.js';
import { exportFrom } from '../../node/src/snapshot/folder.js';
import { MIN_SNAPSHOT_HEIGHT } from '../../node/src/snapshot/snapshotStart.js';
import { withStore } from '../../node/src/store/stopped.js';
import { quietLog, timers, uncounted } from '../../node/test/cluster.js';
import { person } from '../../state/test/harness.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { createClient } from '../../rpc/src/client/typedClient.js';
import { SECOND_SEED } from '../seed.js';
import { until } from '../support/until.js';

const root = mkdtempSync(join(tmpdir(), 'busbar-snapshot-sync-'));
after(() => rmSync(root, { recursive: true }));
const generator = join(import.meta.dirname, '../../tools/bench/chain.js');
execFileSync(process.execPath, [generator, '--dir', root, '--homes', '2', '--days', '1']);
const readJson = (...path: string[]) => JSON.parse(readFileSync(join(root, ...path), 'utf8'));
const chain: { height: number; endMs: number; centre: string } = readJson('chain.json');
const genesis = readGenesisFile(join(root, 'genesis.json'));
const centreData = join(root, 'centre', 'data');
const { height: tip } = await exportFrom(centreData, join(root, 'snapshot'));
const snapshot = readFileSync(join(root, 'snapshot'));
const blocks = await withStore(centreData, async (store) =>
  Array.from({ length: chain.height }, (_, i) => ({
    block: present(store.block(BigInt(i + 1)), 'a block'),
    certificate: present(store.certificate(BigInt(i + 1)), 'a certificate'),
  })),
);
const CENTRE = present(genesis.centres[0], 'a centre').publicKey;

const offer = (file: Uint8Array): Uint8Array =>
  encode(snapshotAnswer, { height: tip, size: BigInt(file.length), piece: file });

interface Peer {
  /** It serves so many blocks, whatever height it reports. */
  readonly serves: number;
  readonly reports?: bigint;
  readonly answerSnapshot?: () => Uint8Array;
  readonly onFrame?: () => void;
  readonly onOpen?: (events: PeerEvents) => void;
}

/** Starts a node in this process, whose only peer reports its height at once. */
async function startBeside(peer: Peer, options: Partial<StartOptions>): Promise<NodeParts> {
  const backend = fastestBackend();
  const request = async (_: unknown, bytes: Uint8Array): Promise<Uint8Array> => {
    if (readMessage(snapshotRequest, bytes) && peer.answerSnapshot) return peer.answerSnapshot();
    const { from = 1n, count = 0 } = readMessage(syncRequest, bytes) ?? {};
    const end = Math.min(Number(from) - 1 + count, peer.serves);
    return encode(syncAnswer, { blocks: blocks.slice(Number(from) - 1, end) });
  };
  const node = await startNode({
    genesis,
    dataDir: mkdtempSync(join(root, 'node-')),
    keyPair: backend.keyPair(person('neighbour').seed),
    backend,
    verifier: createVerifier({ backend, workers: 0 }),
    clock: { monotonicMs: () => performance.now(), chainNowMs: () => BigInt(chain.endMs) },
    timers,
    log: quietLog,
    counters: uncounted,
    stop: assert.fail,
    openLinks: async (_, events) => {
      peer.onOpen?.(events);
      return {
        request,
        connected: () => [CENTRE],
        send: () => (peer.onFrame?.() ?? 1) > 0,
        broadcast: () => peer.onFrame?.() ?? 1,
        publish: async () => 1,
        isArriving: () => false,
        findPeersOf: () => undefined,
        close: async () => undefined,
      };
    },
    ...options,
  });
  const { reports = tip } = peer;
  node.pulse.heard(CENTRE, { tipHeight: reports, clockMs: BigInt(chain.endMs) });
  node.sync.request(reports, undefined);
  return node;
}

const reach = ({ executor }: NodeParts, height: number) =>
  until(`block ${height}`, () => executor.at.parent.height === BigInt(height));

test('far behind, blocks are written together; frames and the backup wait for them', async (t) => {
  const dataDir = mkdtempSync(join(root, 'node-'));
  const claim = { repository: join(root, 'usb'), generation: 'ab'.repeat(8), isInside: false };
  mkdirSync(locateChain(claim), { recursive: true });
  // Without a segment, the log begins after whichever block is durable when it is opened.
  writeFileSync(locateSegment(locateChain(claim), 1n), '');
  writeState(dataDir, 'claim', { ...claim, isTaken: false });
  const shown: bigint[] = [];
  let onFrame = (): void => undefined;
  const node = await startBeside(
    { serves: 200, reports: 200n, onFrame: () => onFrame() },
    { dataDir },
  );
  t.after(() => node.close());
  const deferred: bigint[] = [];
  node.committer.onFinal(({ block: { head } }) => {
    if (node.store.hasDeferred()) deferred.push(head.height);
    if (head.height !== 50n) return;
    onFrame = () => void shown.push(node.store.findDurableHeight());
    node.links.broadcast(FRAMES.pulse, new Uint8Array(0));
    assert.deepEqual(shown, []);
  });
  await reach(node, 200);
  assert.ok((shown[0] ?? 0n) >= 50n);
  assert.ok(deferred.length > 150 && deferred.every((height) => height < 192n), deferred.join());
  const logged = await until('a complete backup', async () => {
    const found: Uint8Array[] = [];
    for await (const { block } of readLog(locateChain(claim), 0n)) found.push(block);
    return found.length === 200 && found;
  });
  assert.ok(logged.every((block, i) => Buffer.compare(block, blocks[i]?.block ?? snapshot) === 0));
});

test('a node that has missed the status of an idle peer catches up by its pulses', async (t) => {
  const opened: PeerEvents[] = [];
  const peer = { serves: 2, reports: 0n, onOpen: (events: PeerEvents) => void opened.push(events) };
  const node = await startBeside(peer, {});
  t.after(() => node.close());
  await until('the first height', () => node.machine.snapshot().height === 1n);
  const pulse = encode(pulseMessage, { tipHeight: 2n, clockMs: BigInt(chain.endMs) });
  for (let i = 0; i < 2; i++) opened[0]?.onFrame(CENTRE, FRAMES.pulse, pulse);
  await reach(node, 2);
});

test('a node that has lost its store, but not its sign-state, takes no snapshot', async (t) => {
  const dataDir = mkdtempSync(join(root, 'node-'));
  const keyPair = fastestBackend().keyPair(person('neighbour').seed);
  const signer = openSigner(dataDir, keyPair, genesis.chainId);
  signer.found(0n);
  const nil = new Uint8Array(0);
  signer.signVote({ height: 9n, round: 0, step: 'prevote', blockHash: nil }, nil);
  signer.close();
  const peer = { serves: 3, answerSnapshot: () => offer(snapshot) };
  const node = await startBeside(peer, { snapshotSync: true, dataDir });
  t.after(() => node.close());
  assert.equal(node.snapshotStart?.progress, undefined);
  await reach(node, 3);
});

const altered = snapshot.map((byte, i) => (i === 40 ? byte ^ 1 : byte));
const stranger = { ...present(genesis.validators[0], 'one'), publicKey: person('other').key };
for (const [what, answerSnapshot, expected] of [
  ['offers no snapshot', undefined, /no snapshot to offer/],
  ['cannot make a snapshot', () => new Uint8Array(0), /no snapshot to offer/],
  ['offers an altered snapshot', () => offer(altered), /damaged or was altered/],
  ['always loses the link', () => assert.fail('the link broke'), /the link broke/],
] as const)
  test(`a node syncs from the first block if its peer ${what}`, async (t) => {
    const warnings: string[] = [];
    const log = { ...quietLog, warn: (_: object, text: string) => void warnings.push(text) };
    const peer = { serves: 3, ...(answerSnapshot && { answerSnapshot }) };
    const node = await startBeside(peer, { snapshotSync: true, log });
    t.after(() => node.close());
    await reach(node, 3);
    assert.match(explainSnapshotSync(node)[0]?.detail ?? '', expected);
    assert.equal(warnings[0], 'no snapshot could be used: syncing from the first block');
    assert.deepEqual(
      readdirSync(node.options.dataDir).filter((n) => /import|snap/.test(n)),
      [],
    );
  });

test('no snapshot is believed from other validators, or of an annulled block', async () => {
  const annulled = [{ firstHeight: tip, lastHeight: tip, timeMs: BigInt(chain.endMs) }];
  for (const [changed, expected] of [
    [{ validators: [stranger] }, /validators have changed/],
    [{ annulled }, /annulled/],
  ] as const) {
    const peer = { serves: 0, answerSnapshot: () => offer(snapshot) };
    const node = await startBeside(peer, {
      snapshotSync: true,
      genesis: { ...genesis, ...changed },
    });
    const failure = await until('a refusal', () => node.snapshotStart?.failure);
    await node.close();
    assert.match(failure, expected);
  }
});

test('a short chain needs no snapshot, and a broken download is tried again', async () => {
  let requests = 0;
  const answerSnapshot = () => (++requests === 1 ? assert.fail('broken') : offer(snapshot));
  const short = { serves: 3, reports: MIN_SNAPSHOT_HEIGHT - 1n, answerSnapshot };
  const first = await startBeside(short, { snapshotSync: true });
  await reach(first, 3);
  await first.close();
  assert.deepEqual([requests, first.snapshotStart?.failure], [0, undefined]);
  const second = await startBeside({ serves: 3, answerSnapshot }, { snapshotSync: true });
  assert.match(explainSnapshotSync(second)[0]?.detail ?? '', /waiting for a peer to prepare/);
  const staged = await present(second.snapshotStart, 'it is on').staged;
  await second.close();
  assert.deepEqual([staged.height, second.executor.at.parent.height], [tip, 0n]);
});

/** Resolves once the node of a folder is up. */
async function startProcess(t: TestContext, name: string) {
  const child = spawn(process.execPath, [PROGRAM, 'start', '--dir', join(root, name)]);
  const kill = async (): Promise<void> => {
    if (child.kill('SIGKILL')) await once(child, 'exit');
  };
  t.after(kill);
  const output = { log: '' };
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (text) => {
      output.log += text;
    });
  const findUp = () => /^.*"node is up".*\n/m.exec(output.log)?.[0];
  const { rpc: url, p2p } = JSON.parse(await until(() => output.log, findUp));
  const client = createClient({ url, token: readJson(name, 'tokens.json')[0].token });
  const findStatus = () => client.call('node_status', {}).catch(() => undefined);
  return { output, kill, client, findStatus, p2p };
}

test('a new node that is killed again and again ends with every block', async (t) => {
  t.diagnostic(`seed ${SECOND_SEED}`);
  const random = createPrng(SECOND_SEED);
  const centre = await startProcess(t, 'centre');
  const config = join(root, 'neighbour', 'node.toml');
  const peers = `[[peers]]\npublicKey = "${chain.centre}"\naddress = "${centre.p2p}"\n`;
  writeFileSync(config, `snapshotSync = true\n${readFileSync(config, 'utf8')}${peers}`);
  let log = '';
  for (const moment of [/asking a peer for a snapshot/, /starting from a ver|checking the hist/]) {
    const { output, kill, findStatus } = await startProcess(t, 'neighbour');
    const isThere = async () =>
      moment.test(output.log) || Number((await findStatus())?.height.final) > 0;
    await until(() => output.log, isThere);
    await sleep(random.below(300));
    await kill();
    log += output.log;
  }
  const { output, client, findStatus } = await startProcess(t, 'neighbour');
  const { degraded } = await until(
    () => log + output.log,
    async () => {
      const status = await findStatus();
      return Number(status?.height.final) >= chain.height && !status?.snapshotSync && status;
    },
  );
  assert.deepEqual(degraded, []);
  assert.doesNotMatch(log + output.log, /syncing from the first block|"level":"error"/);
  const [own, expected] = await Promise.all(
    [client, centre.client].map((one) => one.call('chain_block', { height: '9' })),
  );
  assert.deepEqual([own?.header, own?.receipts], [expected?.header, expected?.receipts]);
});

test('a node from a snapshot is restored during its check, and repaired after it', async (t) => {
  const restoreInto = async (from: string, name: string) => {
    const [file, dir] = [join(root, `${name}.backup`), join(root, name)];
    const password = readFileSync(join(root, from, 'password'), 'utf8').trim();
    await saveBackup(file, { config: join(root, from, 'node.toml'), password, hasBlocks: true });
    await restoreBackup(file, dir, async () => undefined);
    return loadOptions(dir);
  };
  const first = await restoreInto('neighbour', 'begun');
  rmSync(join(first.dataDir, 'store'), { recursive: true, force: true });
  await importSnapshot(join(root, 'snapshot'), first, undefined);
  const begun = await startBeside({ serves: 50 }, { dataDir: first.dataDir, snapshotSync: true });
  await until('a part of the history', () => (begun.historyCheck?.progress()?.height ?? 0n) >= 50n);
  const second = await restoreInto('begun', 'resumed').finally(() => begun.close());
  const timeMs = present(decodeBlock(blocks.at(-2)?.block ?? assert.fail()), 'a block').head.time;
  const wish = { annulment: { firstHeight: tip, lastHeight: tip, timeMs } };
  await assert.rejects(repairChain(second, wish), { code: 'HISTORY_PRUNED' });
  const resumed = await startBeside(
    { serves: chain.height },
    { dataDir: second.dataDir, snapshotSync: true },
  );
  await until('the whole history', () => resumed.historyCheck?.progress()?.state === 'done');
  const third = await restoreInto('resumed', 'repaired').finally(() => resumed.close());
  assert.ok((await repairChain(third, wish))?.oldFolder);
  const { client } = await startProcess(t, 'repaired');
  const { hash } = await client.call('chain_header', { height: '9' });
  assert.equal(hash, toHex(decodeBlock(blocks[8]?.block ?? assert.fail())?.hash ?? assert.fail()));
});

// consensus 8.2i: a store that began with a snapshot checks its history while blocks arrive, is
// killed at random writes, and is then equal to one that synced from block 1. BUSBAR_SEED repeats
// the chains, and BUSBAR_HISTORIES=N draws N new ones.
// The gate runs: /^seed \d+: a chain/
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import type { PeriodIndex } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { installBls } from '../../core/src/beaconKey.js';
import { blockField, encodeReceipts } from '../../core/src/block.js';
import { fromHex, readU64be } from '../../core/src/bytes.js';
import { encode } from '../../core/src/codec/codec.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import { decodeTx } from '../../core/src/tx.js';
import { nodePaths } from '../../lab/src/network/files.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { PARKED } from '../../state/src/parking/tables.js';
import { findLayout } from '../../state/src/sheets/layout.js';
import { TOTALS } from '../../state/src/totals/tables.js';
import { createRandom, type Random } from '../../state/test/whole/random.js';
import { drawHistory } from '../../state/test/whole/scenario.js';
import { type StoredHistory, unpackHistories } from '../../test/released/histories.js';
import { ASKED, fileOf, releases, unpackNetwork } from '../../test/released/stored.js';
import { SECOND_SEED as SEED } from '../../test/seed.js';
import { BillIndex } from '../src/billIndex/billIndex.js';
import { BillIndexer } from '../src/billIndex/indexer.js';
import { openCrypto } from '../../platform/src/crypto/backend.js';
import { nativeBls } from '../src/crypto/bls.js';
import { PastSets, encodeSet } from '../src/engine/pastSets.js';
import type { HistoryCheck } from '../src/history/historyCheck.js';
import { describeHistory } from '../src/history/progress.js';
import { readGenesisFile } from '../src/process/process.js';
import { TotalLines } from '../src/query/totalLines.js';
import { loadSnapshot } from '../src/snapshot/load.js';
import { saveSnapshot } from '../src/snapshot/save.js';
import { archiveSome } from '../src/store/archiving.js';
import { SPACE } from '../src/store/keys.js';
import { pruneBelow } from '../src/store/prune.js';
import { dropBills } from './pruned.js';
import type { BlockStore } from '../src/store/store.js';
import {
  type CertifiedChain,
  certify,
  Follower,
  type Input,
  type Peer,
  readBlock,
  serve,
} from './certifiedChain.js';
import {
  type HistoryRecord,
  fetchRecords,
  historyAnswer,
  serveRecords,
} from '../src/history/records.js';
import type { PublicKey } from '../../core/src/ids.js';
import type { SentBlock, SourceNeeds } from '../src/history/sources.js';
import { expireBundle } from '../src/store/expiry.js';
import { readMessage, syncAnswer } from '../src/net/wire.js';
import { serveTotals } from '../src/history/earlierTotals.js';
import {
  assertHidden,
  assertNoPrunedTxs,
  assertSameBlocks,
  assertSameIndexes,
} from './compareStores.js';

openCrypto(() => undefined);
installBls(nativeBls());
const root = mkdtempSync(join(tmpdir(), 'busbar-history-'));
after(() => rmSync(root, { recursive: true }));

const DRAWN = Number(process.env.BUSBAR_HISTORIES ?? 0);
const RELEASED = ['fbb737e', 'a219cf1'].flatMap((release) =>
  unpackHistories(readFileSync(fileOf(release, 'histories.json.br'))),
);

function readReleased(history: StoredHistory) {
  const genesis = readGenesis(history.genesis);
  const inputs = history.blocks.map(
    (block): Input => ({
      ...block,
      timeMs: BigInt(block.timeMs),
      candidates: block.candidates.flatMap(
        (hex) => decodeTx(genesis.chainId, fromHex(hex) as Uint8Array) ?? [],
      ),
    }),
  );
  return { genesis, inputs };
}

async function joinFrom(whole: Follower, chain: CertifiedChain): Promise<Follower> {
  const dir = mkdtempSync(join(root, 'late-'));
  const late = await new Follower(dir, chain).open();
  await saveSnapshot(whole.store, join(dir, 'snapshot'));
  const believe = (): void => undefined;
  await loadSnapshot(join(dir, 'snapshot'), late.store, { believe, genesis: chain.genesis });
  await late.close();
  return late.open();
}

/** One store that has synced up to `base`, and one that begins with its snapshot. */
async function joinAt(chain: CertifiedChain, base: number) {
  const whole = await new Follower(mkdtempSync(join(root, 'whole-')), chain).open();
  await whole.follow(base);
  return { whole, late: await joinFrom(whole, chain) };
}

async function waitFor(check: HistoryCheck, state: string): Promise<void> {
  while (check.progress()?.state !== state) {
    const progress = present(check.progress(), 'there is a history to check');
    assert.ok(['checking', 'waiting'].includes(progress.state), describeHistory(progress));
    await pause(1);
  }
}

/** 1: it archives. 2: it drops transactions too. 3: it drops receipts too. */
async function age(store: BlockStore, chain: CertifiedChain, level: number): Promise<void> {
  await store.maintain(async () => {
    if (level > 0) while ((await archiveSome(store, { keepMs: 0n, least: 3n, most: 7 })) > 0);
    if (level > 1) await pruneBelow(store, chain.genesis.chainId, (store.tip()?.height ?? 0n) - 2n);
    if (level > 2) await dropBills(store);
  });
}

async function checkWithKills(chain: CertifiedChain, random: Random, from = 2): Promise<void> {
  const last = chain.blocks.length;
  const base = random.between(from, last - 20);
  const { whole, late } = await joinAt(chain, base);
  const level = random.pick([0, 0, 1, 1, 2, 3, 3]);
  const historyLimits = {
    bundleBlocks: random.between(5, 40),
    checkpointBytes: random.pick([1, 100_000]),
    txRuns: { txs: 2 ** 20, blocks: random.pick([base - 1, 25, 40]) },
  };
  for (let kills = random.between(2, 6); late.store.tip()?.base !== 1n; kills--) {
    const check = await late.startCheck([serve(chain)], { historyLimits });
    if (kills > 0) late.killAt = { writes: random.between(1, 14), isWritten: random.chance(0.5) };
    while (!late.isKilled && check.progress()?.state === 'checking') {
      if (late.store.tip()?.base !== 1n) assertHidden(late, chain, random.between(1, base - 1));
      try {
        if (random.chance(0.1)) await late.follow(Math.min(late.height + 2, last - 5));
        if (random.chance(0.05)) await age(late.store, chain, level);
      } catch (error) {
        if (!late.isKilled) throw error;
      }
      await pause(1);
    }
    // The last write may still be under way.
    await late.store.maintain(async () => undefined);
    if (!late.isKilled) assert.equal(check.progress()?.state, 'done', late.logged.join('\n'));
    // The process that has finished the check goes on.
    late.killAt = undefined;
    if (!late.isKilled) await late.follow(late.height + 2);
    else await late.close().then(() => late.open());
  }
  await whole.follow(late.height);
  await assertSameBlocks(late.store, whole.store, chain);
  await late.close().then(() => late.open());
  for (const one of [late, whole]) await one.follow(last);
  await assertSameIndexes(late, whole, random);
  await age(late.store, chain, Math.max(level, 2));
  await assertSameBlocks(late.store, whole.store, chain);
  await assertNoPrunedTxs(late);
  await Promise.all([late.close(), whole.close()]);
}

const hasLayout = (history: StoredHistory): boolean => 'layout' in history.genesis;

/** Drawing a new history is slow, so by default the transactions are stored ones. */
function chooseHistory(seed: number, random: Random) {
  if (DRAWN === 0) return readReleased(random.pick(RELEASED.filter(hasLayout)));
  const history = drawHistory(seed, { version: NEWEST_VERSION, hasTwin: false });
  return { genesis: readGenesis(history.genesis), inputs: history.blocks };
}

for (let seed = SEED; seed < SEED + Math.max(1, DRAWN); seed++) {
  test(`seed ${seed}: a chain under the newest rules, in both layouts`, async () => {
    const random = createRandom(seed);
    const { genesis, inputs } = chooseHistory(seed, random);
    for (const layout of ['tree', 'sheets'] as const) {
      const chain = certify(
        { ...genesis, layout, format: NEWEST_VERSION },
        inputs.slice(0, DRAWN ? 200 : 55),
      );
      await checkWithKills(chain, random);
    }
  });

  test(`seed ${seed}: the transactions of a released history`, async () => {
    const { genesis, inputs } = readReleased(RELEASED[seed % RELEASED.length] as StoredHistory);
    await checkWithKills(certify(genesis, inputs.slice(0, DRAWN ? 400 : 80)), createRandom(seed));
  });
}

test('a history with an upgrade by file, new validators and the switch to sheets', async () => {
  const history = RELEASED.find(({ blocks }) => blocks.some(({ upgradeTo }) => upgradeTo === 6));
  const { genesis, inputs } = readReleased(present(history, 'one moves to version 6'));
  const chain = certify(genesis, inputs);
  const sets = new Set(chain.blocks.map((one) => `${readBlock(one).head.setRoot}`));
  assert.deepEqual([genesis.format, sets.size, findLayout(chain.world)], [3, 2, 'sheets']);
  await checkWithKills(chain, createRandom(SEED), inputs.length - 25);
});

for (const release of releases())
  test(`the signed chain of ${release} leads to its snapshot`, async () => {
    const dir = unpackNetwork(release, 'call', mkdtempSync(join(root, 'released-')));
    const genesis = readGenesisFile(join(dir, 'genesis.json'));
    const chain = { genesis, blocks: [], upgrades: [] };
    const whole = await new Follower(nodePaths(dir, ASKED).data, chain).open();
    const late = await joinFrom(whole, chain);
    const read = ({ store }: Follower, height: bigint) =>
      [store.block(height), store.certificate(height), store.receipts(height)].map((bytes) =>
        Buffer.from(present(bytes, 'a part of a stored block')),
      ) as [Buffer, Buffer, Buffer];
    const peer: Peer = (height) => {
      const [block, certificate] = read(whole, BigInt(height));
      return { block, certificate };
    };
    await waitFor(await late.startCheck([peer], { backend: openCrypto(() => undefined) }), 'done');
    for (let height = 1n; height <= whole.height; height++)
      assert.deepEqual(read(late, height), read(whole, height));
    await Promise.all([late.close(), whole.close()]);
  });

const SHORT = readReleased(present(RELEASED.find(hasLayout), 'one begins with sheets'));
SHORT.inputs.length = 70;
const CHAIN = certify(SHORT.genesis, SHORT.inputs);
const SMALL = { historyLimits: { bundleBlocks: 8, checkpointBytes: 1 } };

test('annulled blocks are executed as a repaired node executes them', async () => {
  const { timeMs } = SHORT.inputs[12] as Input;
  const genesis = { ...SHORT.genesis, annulled: [{ firstHeight: 5n, lastHeight: 12n, timeMs }] };
  const chain = certify(genesis, SHORT.inputs, CHAIN.blocks.slice(0, 12));
  await checkWithKills(chain, createRandom(SEED), 14);
});

test('parked steps stay parked, although they succeed on this node', async () => {
  const bug = { names: ['settle', 'clear'], part: 0, write: 0 };
  const chain = certify(
    SHORT.genesis,
    SHORT.inputs.map((input) => ({ ...input, bug })),
  );
  assert.notDeepEqual(chain.world.entries(PARKED), []);
  await checkWithKills(chain, createRandom(SEED), 50);
});

test('earlier blocks lose what the node has pruned and dropped of its own meanwhile', async () => {
  const chain = certify({ ...SHORT.genesis, format: 5, layout: 'tree' }, SHORT.inputs);
  for (const [one, level] of [
    [CHAIN, 3],
    [chain, 3],
  ] as const) {
    const { whole, late } = await joinAt(one, 40);
    let has = 30;
    const peer: Peer = (height) => (height <= has ? serve(one)(height) : undefined);
    const historyLimits = { bundleBlocks: 8, txRuns: { txs: 2 ** 20, blocks: 12 } };
    const check = await late.startCheck([peer], { historyLimits });
    await waitFor(check, 'waiting');
    for (const node of [late, whole]) await node.follow(70);
    await age(late.store, one, level);
    has = 40;
    await waitFor(check, 'done');
    await late.close().then(() => late.open());
    assert.ok((late.store.firstBlock() ?? 0n) > 40n);
    assert.ok(late.store.retention.mayLack(40n));
    await assertSameBlocks(late.store, whole.store, one);
    await assertNoPrunedTxs(late);
    await Promise.all([late.close(), whole.close()]);
  }
});

test('the bill index gains the earlier blocks, and equals that of a node with all', async () => {
  const { whole, late } = await joinAt(CHAIN, 40);
  for (const node of [late, whole]) await node.follow(70);
  const { chain } = (await whole.openEngine()).executor.at;
  const openIndex = ({ store, dataDir }: Follower) => {
    const indexer = new BillIndexer({
      store,
      dataDir,
      bills: new BillIndex(store),
      genesis: CHAIN.genesis,
      findChain: () => chain,
      timers: { after: () => assert.fail('the test takes each step') },
      log: { info: () => undefined, warn: (_, message) => assert.fail(message) },
      maxSegmentBlocks: 9,
    });
    return async (): Promise<Buffer[]> => {
      while (await indexer.indexSome());
      const records = [];
      for (const [name, space] of Object.entries(SPACE))
        if (name.startsWith('bill'))
          for await (const { key, payload } of store.bills.list(space))
            records.push(Buffer.concat([key, payload]));
      return records;
    };
  };
  const indexLate = openIndex(late);
  assert.equal(readU64be(present((await indexLate())[0], 'a segment'), 1), 40n);
  await waitFor(await late.startCheck([serve(CHAIN)], SMALL), 'done');
  assert.deepEqual(await indexLate(), await openIndex(whole)());
  await Promise.all([late.close(), whole.close()]);
});

test('a peer that alters a block or its certificate is skipped', async () => {
  const { whole, late } = await joinAt(CHAIN, 40);
  const alter =
    (at: number, change: Peer): Peer =>
    (height) =>
      height < at ? serve(CHAIN)(height) : change(height);
  const cutBody: Peer = (height) => {
    const sent = present(serve(CHAIN)(height), 'a block');
    return { ...sent, block: encode(blockField, { ...readBlock(sent), txs: [] }) };
  };
  const forge: Peer = (height) => {
    const sent = present(serve(CHAIN)(height), 'a block');
    return { ...sent, certificate: Uint8Array.of(...sent.certificate.subarray(0, -1), 1) };
  };
  const skip: Peer = (height) => serve(CHAIN)(height + 1);
  const peers = [alter(5, cutBody), alter(25, forge), alter(30, skip), serve(CHAIN)];
  await waitFor(await late.startCheck(peers, SMALL), 'done');
  const refusals = late.logged.flatMap((line) => /invalid block.*"(\w+)"/.exec(line)?.[1] ?? []);
  assert.deepEqual(refusals, ['BAD_BLOCK', 'BAD_CERTIFICATE', 'BAD_BLOCK']);
  await assertSameBlocks(late.store, whole.store, CHAIN);
  await Promise.all([late.close(), whole.close()]);
  assert.equal(existsSync(join(late.dataDir, 'store', 'history')), false);
});

test('a signed history that misses the snapshot is reported, and not served', async () => {
  const { whole, late } = await joinAt(CHAIN, 40);
  const others = SHORT.inputs.map((input, i) => (i < 10 ? input : { ...input, candidates: [] }));
  const branch = certify(SHORT.genesis, others);
  const failed = { state: 'failed', height: 39n, target: 40n, code: 'HISTORY_MISMATCH' };
  const check = await late.startCheck([serve(branch)], SMALL);
  await waitFor(check, 'failed');
  assert.deepEqual(check.progress(), failed);
  assertHidden(late, branch, 20);
  await late.follow(45);
  await late.close().then(() => late.open());
  assert.match(late.logged.join(), /history failed.*Do not rely on this node/);

  // The finding outlasts a restart, until the right blocks come. Nothing of the others stays.
  const again = await late.startCheck([serve(CHAIN)], { historyLimits: { bundleBlocks: 11 } });
  assert.deepEqual(again.progress(), failed);
  while (again.progress()?.state !== 'done') await pause(1);
  await whole.follow(45);
  await assertSameBlocks(late.store, whole.store, CHAIN);
  assert.equal(late.store.heightOf(readBlock(branch.blocks[19] as never).hash), undefined);
  await Promise.all([late.close(), whole.close()]);
});

test('where no peer has old blocks the node says so once, and asks again rarely', async () => {
  const { whole, late } = await joinAt(CHAIN, 40);
  let has = 12;
  const peer: Peer = (height) => (height <= has ? serve(CHAIN)(height) : undefined);
  const check = await late.startCheck([peer]);
  while (late.nowMs < 7 * 3_600_000) await pause(1);
  const progress = { state: 'waiting', height: 12n, target: 40n, code: 'HISTORY_PRUNED' };
  assert.deepEqual(check.progress(), progress);
  assert.equal(late.requests, 3);
  assert.equal(late.logged.filter((line) => line.includes('no peer has')).length, 1);
  has = 40;
  await waitFor(check, 'done');
  assert.equal(late.requests, 4, 'it resumes from its checkpoint');
  await assertSameBlocks(late.store, whole.store, CHAIN);
  await Promise.all([late.close(), whole.close()]);
});

type Alter = (record: HistoryRecord) => HistoryRecord;

/** Peers that serve a store which lacks block 1, each with its own alterations. */
const linkTo = (store: BlockStore, peers: readonly Alter[]): SourceNeeds['links'] => ({
  connected: () => peers.map((_, index) => new Uint8Array(32).fill(index) as PublicKey),
  async request([index = 0], bytes) {
    const answer = await serveRecords(store, bytes);
    if (answer === undefined)
      return serveTotals(store, bytes) ?? encode(syncAnswer, { blocks: [] });
    const { records } = present(readMessage(historyAnswer, answer), 'an answer');
    return encode(historyAnswer, { records: records.map(peers[index] as Alter) });
  },
});

test('consensus 8.2l: expired history is copied despite kills and altered records', async () => {
  const history = RELEASED.find(({ blocks }) => blocks.some(({ upgradeTo }) => upgradeTo === 6));
  const { genesis, inputs } = readReleased(present(history, 'one changes its validators'));
  const consensus = { ...genesis.consensus, nodeRetentionDays: 45 };
  const chain = certify({ ...genesis, consensus }, inputs);
  const { whole, late } = await joinAt(chain, inputs.length);
  const end = BigInt(inputs.length - 12);
  while (await expireBundle(whole.store, genesis, end));
  const [block, receipts] = [whole.store.block(end + 3n), encodeReceipts([])] as [
    Uint8Array,
    Uint8Array,
  ];
  const newest = encodeSet(await new PastSets(whole.store).of(end));
  const links = linkTo(whole.store, [
    (one) => ({ ...one, certificate: Uint8Array.of(...one.certificate.subarray(0, -1), 1) }),
    (one) => ({ ...one, validators: newest }),
    (one) => ({ ...one, content: one.content && { ...one.content, block } }),
    (one) => ({ ...one, content: one.content && { ...one.content, receipts } }),
    (one) => one,
  ]);
  // Peers that lie are not known to lack anything, so they leave once they are found out.
  const connected = () =>
    links.connected().filter(([i]) => !late.logged.join().includes(`"peer ${i}"`));
  for (let writes = 3; late.store.tip()?.base !== 1n; writes *= 2) {
    const check = await late.startCheck([], { links: { ...links, connected }, ...SMALL });
    late.killAt = { writes, isWritten: true };
    while (!late.isKilled && check.progress()?.state !== 'done') {
      assert.notEqual(check.progress()?.state, 'failed', late.logged.join('\n'));
      await pause(1);
    }
    await late.close().then(() => late.open());
  }
  assert.deepEqual([connected().length, late.store.firstBlock()], [1, end]);
  await assertSameBlocks(late.store, whole.store, chain);
  let paused = 0;
  for (const { key, value } of chain.world.entries(TOTALS)) {
    const find = ({ store }: Follower, period = value.period) =>
      new TotalLines(store).newest({ period, ...key }, value.number);
    const { height, receipt, line } = present(await find(whole), 'it has totals');
    assert.deepEqual(await find(late), await find(whole));
    if (height >= end) continue;
    const [own, wanted] = [late, whole].map(({ store }) =>
      store.lastTotals.readProof(height, receipt, line),
    );
    assert.deepEqual(own, wanted ?? assert.fail());
    if (value.number > 1n)
      await assert.rejects(find(late, (value.period - 1n) as PeriodIndex), {
        code: 'HISTORY_PRUNED',
      });
    paused++;
  }
  assert.ok(paused > 0);
  await Promise.all([late.close(), whole.close()]);
});

test('consensus 8.2l: receipts that are larger than a message arrive in pieces', async () => {
  const { store } = await new Follower(mkdtempSync(join(root, 'large-')), CHAIN).open();
  const sent = CHAIN.blocks[0] as SentBlock;
  const { hash, head } = readBlock(sent);
  const receiptsBytes = Buffer.alloc(6_000_000, 'seven b');
  const nothing = { stateWrites: [], txIds: [], indexWrites: [] };
  await store.commitBlock({
    hash,
    receiptsBytes,
    blockBytes: sent.block,
    certificateBytes: sent.certificate,
    ...head,
    ...nothing,
  });
  const links = linkTo(store, [(one) => one]);
  const records = await fetchRecords(links, links.connected()[0] as PublicKey, {
    from: 1n,
    count: 2,
    sinceMs: 0n,
  });
  await store.close();
  assert.ok(receiptsBytes.equals(records?.[0]?.content?.receipts ?? assert.fail()));
});

// A node without blocks asks for the newest state before its start (consensus 8.2f): also of a peer
// that only its operator names, since the validators of genesis may all have left.
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { toHex, utf8ToBytes } from '../../core/src/bytes.js';
import { encode } from '../../core/src/codec/codec.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { optionsSchema } from '../src/config.js';
import { openLinks } from '../src/net/links.js';
import { createLibp2pTransport } from '../src/net/libp2p/adapter.js';
import type { PeerEvents } from '../src/parts.js';
import { writeKeyFile } from '../../platform/src/keyfile.js';
import { fetchFromPeers } from '../src/snapshot/fetch.js';
import { SharedSnapshot } from '../src/snapshot/share.js';
import { BlockStore } from '../src/store/store.js';
import { until } from '../../test/support/until.js';
import { Both } from './kept.js';
import { MemoryKv } from './memoryStore.js';
import { readMessage, snapshotAnswer, snapshotRequest } from '../src/net/wire.js';
import { quietLog } from './cluster.js';

const listen = '/ip4/127.0.0.1/tcp/0';
const noOther: PeerEvents['onRequest'] = () => assert.fail();

test('the state comes from a peer that genesis does not name', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-fetch-'));
  const [own, other] = [person('v1'), person('newcomer')];
  const piece = utf8ToBytes('state');
  const answer = encode(snapshotAnswer, { height: 7n, size: BigInt(piece.length), piece });
  const links = await openLinks(
    {
      ...{ admitted: [own.key], peers: [] },
      create: (handlers) => createLibp2pTransport({ seed: other.seed, listen, handlers }),
    },
    {
      ...{ onFrame: () => true, onTxs: () => 'ignore', onConnected: () => undefined },
      onRequest: () => answer,
    },
  );
  try {
    const file = join(dir, 'key.json');
    writeKeyFile(file, { kind: 'ed25519', secret: own.seed, publicKey: own.key }, 'plain');
    const options = optionsSchema.parse({
      ...{ name: 'v1', dataDir: join(dir, 'data'), listen, rpc: { port: 0 } },
      keys: { file, allowPlain: true },
      peers: [{ publicKey: toHex(other.key), address: links.transport.address() }],
    });
    const refused: string[] = [];
    const taken = await fetchFromPeers({
      ...{ options, genesis: readGenesis(testGenesis([])), password: undefined },
      take: async (path) => readFileSync(path, 'utf8'),
      onRefused: (_peer, why) => refused.push(why),
      onPiece: () => undefined,
    });
    assert.deepEqual([taken, refused], ['state', []]);
  } finally {
    await links.close();
    rmSync(dir, { recursive: true });
  }
});

test('a node that cannot make its state says so, and does not try again at once', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-share-'));
  const left = join(dir, 'shared-snapshot.part');
  writeFileSync(left, 'of a process that was killed');
  let tries = 0;
  const stateNow = async () => {
    tries += 1;
    throw new Error('the disk is full');
  };
  const shared = new SharedSnapshot(dir, quietLog);
  shared.store = Object.assign(new BlockStore(new MemoryKv(), assert.fail), { stateNow });
  try {
    assert.equal(existsSync(left), false);
    const { onRequest } = shared.beside({ onRequest: noOther });
    const question = encode(snapshotRequest, { what: 'snapshot', from: 0n });
    const ask = async () =>
      readMessage(snapshotAnswer, await onRequest(person('v1').key, question))?.height;
    assert.equal(await ask(), 0n, 'it is being made');
    while ((await ask()) === 0n) await new Promise((resolve) => setTimeout(resolve, 10));
    assert.deepEqual([await ask(), tries], [undefined, 1]);
  } finally {
    await shared.close();
    rmSync(dir, { recursive: true });
  }
});

test('a snapshot that has become old is made anew', async (t) => {
  const [dir, both] = [mkdtempSync(join(tmpdir(), 'busbar-share-')), new Both()];
  const shared = new SharedSnapshot(dir, quietLog);
  t.after(() => shared.close().then(() => rmSync(dir, { recursive: true })));
  shared.store = both.whole.store;
  const [now, skipped] = [performance.now.bind(performance), { ms: 0 }];
  t.mock.method(performance, 'now', () => now() + skipped.ms);
  const { onRequest } = shared.beside({ onRequest: noOther });
  const question = encode(snapshotRequest, { what: 'snapshot', from: 0n });
  const ask = async () =>
    readMessage(snapshotAnswer, await onRequest(person('v1').key, question))?.height;
  await both.block(1000n);
  await until('the first snapshot', async () => (await ask()) === 1n);
  await both.block(2000n);
  assert.equal(await ask(), 1n);
  skipped.ms += 601_000;
  await until('a newer snapshot', async () => (await ask()) === 2n);
  skipped.ms += 601_000;
  assert.equal(await ask(), 2n, 'no block has come since');
});

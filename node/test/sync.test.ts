// A node that lacks blocks which nobody has any more says so: all others began with snapshots. What
// it is given has to be final.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { present } from '../../core/src/assert.js';
import { decodeBlock } from '../../core/src/block.js';
import { fromHex, toHex } from '../../core/src/bytes.js';
import { encode } from '../../core/src/codec/codec.js';
import type { ErrorCode } from '../../core/src/errors.js';
import type { PublicKey } from '../../core/src/ids.js';
import {
  type Certificate,
  decodeCertificate,
  encodeCertificate,
  packCertificate,
  PRECOMMIT,
  signersOf,
} from '../../core/src/vote.js';
import { person, TestChain, testGenesis } from '../../state/test/harness.js';
import { Sync, type SyncNeeds } from '../src/sync/sync.js';
import { syncAnswer } from '../src/net/wire.js';
import { Cluster, quietLog } from './cluster.js';

const BLOCK = { block: new Uint8Array(1), certificate: new Uint8Array(1) };

for (const [blocks, told] of [
  [[], ['sync: no peer has the next block']],
  [[BLOCK], ['sync: a peer sent an invalid block']],
] as const)
  test(`peers answer with ${blocks.length} blocks`, async () => {
    const said: string[] = [];
    const sync = new Sync({
      executor: { at: { parent: { height: 4n } } },
      links: {
        connected: () => [person('v1').key],
        request: async () => encode(syncAnswer, { blocks }),
      },
      // A shunned peer is not asked again here.
      timers: {
        after: (ms: number, action: () => void) => void (ms < 1000 && setImmediate(action)),
      },
      log: { ...quietLog, warn: (_: object, message: string) => void said.push(message) },
      otherChains: { chainOf: () => undefined },
      nameOf: () => 'v1',
    } as unknown as SyncNeeds);
    sync.request(9n, undefined);
    while (sync.running) await new Promise((resolve) => setImmediate(resolve));
    assert.deepEqual(said, told);
  });

/** A node at height 4 with three peers; `answer` of each, by its name. */
function syncWith(answer: (peer: string) => readonly (typeof BLOCK)[]) {
  const names = new Map(['v1', 'v2', 'v3'].map((name) => [toHex(person(name).key), name]));
  const asked: string[] = [];
  const sync = new Sync({
    executor: { at: { parent: { height: 4n } } },
    links: {
      connected: () => [...names.keys()].map((key) => fromHex(key, 32)),
      request: async (peer: PublicKey) => {
        const name = names.get(toHex(peer)) ?? '';
        asked.push(name);
        return encode(syncAnswer, { blocks: [...answer(name)] });
      },
    },
    timers: { after: (ms: number, action: () => void) => void (ms < 1000 && setImmediate(action)) },
    log: quietLog,
    push: ({ done }: { done: (code: ErrorCode) => void }) => done('FROM_FUTURE'),
    otherChains: { chainOf: () => undefined },
    nameOf: () => 'v1',
  } as unknown as SyncNeeds);
  const isOver = async () => {
    while (sync.running) await new Promise((resolve) => setImmediate(resolve));
  };
  const told = (name: string) => sync.request(1n << 40n, toHex(person(name).key));
  return { sync, asked, isOver, told };
}

test('a peer that has no block of the height it tells of is asked once', async () => {
  const { sync, asked, isOver, told } = syncWith(() => []);
  told('v1');
  await isOver();
  assert.deepEqual([asked, sync.lacking], [['v1'], undefined]);
  // Most tell of blocks that they do not have, one now and one then: they have pruned them.
  told('v2');
  await isOver();
  assert.equal(sync.lacking, 5n);
});

test('consensus 8.2m: a block is not lost while one slow peer has it', async () => {
  const { block } = new TestChain(testGenesis([])).block(1n);
  const head = { height: 1n, round: 0, step: PRECOMMIT, blockHash: block.hash } as const;
  const sent = { block: block.bytes, certificate: encodeCertificate(packCertificate(head, 1, [])) };
  for (const [item, lacking] of [
    [sent, undefined],
    [BLOCK, 5n],
  ] as const) {
    let silences = 2;
    const { sync, isOver, told } = syncWith((name) =>
      name !== 'v3' ? [] : silences-- > 0 ? assert.fail('no answer') : [item as typeof BLOCK],
    );
    for (const name of ['v1', 'v2']) {
      told(name);
      await isOver();
    }
    assert.equal(sync.lacking, lacking);
  }
});

for (const [what, answer] of [
  ['no answer', () => assert.fail('no answer')],
  ['a block that is none', () => [BLOCK]],
] as const)
  test(`a peer that boasts and has ${what} is soon believed no more`, async () => {
    const { sync, asked, isOver, told } = syncWith((name) => (name === 'v1' ? answer() : []));
    told('v1');
    await isOver();
    assert.ok(asked.length < 10, asked.join());
    assert.equal(sync.lacking, undefined);
  });

test('consensus 8.1: no block under a certificate of too few, or of another block', async () => {
  const cluster = new Cluster({ validators: 4 });
  try {
    for (const name of cluster.names.filter((n) => n !== 'v4')) await cluster.start(name);
    assert.ok(await cluster.reach(2n));
    const { store } = present(cluster.nodes.get('v1'), 'it runs');
    const block = present(decodeBlock(present(store.block(1n), 'stored')), 'a block');
    const [first, second] = [1n, 2n].map((height) =>
      present(decodeCertificate(present(store.certificate(height), 'stored')), 'a certificate'),
    ) as [Certificate, Certificate];
    cluster.isolate('v4');
    const { loop, executor } = await cluster.start('v4');
    const take = (certificate: Certificate): Promise<ErrorCode | undefined> =>
      new Promise((done) => loop.push({ kind: 'synced', blocks: [{ block, certificate }], done }));
    const two = (signersOf(first, 4) ?? []).slice(0, 2);
    const votes = two.map((index, i) => ({ index, signature: present(first.signatures[i], 'it') }));
    const ofTwo = packCertificate({ ...first, step: PRECOMMIT }, 4, votes);
    assert.deepEqual([await take(ofTwo), await take(second)], ['NO_QUORUM', 'BAD_CERTIFICATE']);
    assert.equal(executor.at.parent.height, 0n);
    assert.equal(await take(first), undefined);
    assert.equal(executor.at.parent.height, 1n);
  } finally {
    await cluster.close();
  }
});

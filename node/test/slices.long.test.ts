// Decision 0018: whatever a client or a peer asks of a node with an archive, the node works on it
// in slices. Work is counted in blocks, and the clock advances by one millisecond for each.
import assert from 'node:assert/strict';
import { AsyncLocalStorage } from 'node:async_hooks';
import { after, before, mock, test } from 'node:test';
import { setImmediate as pause } from 'node:timers/promises';
import { present } from '../../core/src/assert.js';
import { toHex } from '../../core/src/bytes.js';
import { encode } from '../../core/src/codec/codec.js';
import { served } from '../../rpc/src/methods/serve.js';
import { METHODS } from '../../rpc/src/methods/table.js';
import type { NodeView } from '../../rpc/src/methods/view.js';
import type { Session } from '../../rpc/src/server/access.js';
import { Budget, Share } from '../../rpc/src/server/budget.js';
import { createDispatch } from '../../rpc/src/server/dispatch.js';
import { callsOf } from '../../rpc/test/methods/calls.js';
import { readMessage, syncAnswer, syncRequest } from '../src/net/wire.js';
import type { NodeParts } from '../src/parts.js';
import { viewOf } from '../src/query/nodeView.js';
import { archiveSome } from '../src/store/archiving.js';
import { ColumnBundle } from '../src/store/columns/bundle.js';
import { RowReader } from '../src/store/columns/rows.js';
import { OpenBundles } from '../src/store/openBundles.js';
import { listTxIds } from '../src/store/parts.js';
import { SLICE_MS } from '../src/store/reading.js';
import { Cluster, keepBusy } from './cluster.js';

const BUNDLE_BLOCKS = 8;
/** More than stay open. Half as many blocks stay outside them. */
const BUNDLES = 5;
const MAX_BLOCKS_AT_ONCE = 2 * SLICE_MS;
const cluster = new Cluster({ validators: 1 });
const work = { blocks: 0, steps: 0, rowsOutsideSteps: 0, isInStep: false };
const opened = new Set<OpenBundles>();
/** Tells the work for a request from what the node does by itself. */
const inRequest = new AsyncLocalStorage<true>();
let node: NodeParts;
let calls: Readonly<Record<string, readonly object[]>>;

const createView = (): NodeView =>
  viewOf(node, { name: 'centre', roles: [], version: '0', addressOf: () => '' });

function countWork(): void {
  const startMs = Math.ceil(performance.now());
  mock.method(performance, 'now', () => startMs + work.blocks);
  mock.method(process, 'cpuUsage', () => ({ user: work.blocks * 1000, system: 0 }));
  const [{ findStep }, { unpack }] = [ColumnBundle.prototype, RowReader.prototype];
  ColumnBundle.prototype.findStep = function (...asked) {
    const step = findStep.apply(this, asked);
    if (step === undefined || !inRequest.getStore()) return step;
    return () => {
      Object.assign(work, { blocks: work.blocks + 1, steps: work.steps + 1, isInStep: true });
      step();
      work.isInStep = false;
    };
  };
  RowReader.prototype.unpack = function (holes) {
    if (inRequest.getStore() && !work.isInStep) work.rowsOutsideSteps += 1;
    return unpack.call(this, holes);
  };
  const { find } = OpenBundles.prototype;
  OpenBundles.prototype.find = function (height) {
    opened.add(this);
    return find.call(this, height);
  };
  for (const name of ['block', 'receipts'] as const) {
    const read = node.store[name].bind(node.store);
    node.store[name] = (height) => {
      const bytes = read(height);
      if (inRequest.getStore()) work.blocks += 1;
      return bytes;
    };
  }
}

function closeBundles(): void {
  for (const bundles of opened)
    for (let i = 0; i < BUNDLES; i++) bundles.forget(BigInt(1 + i * BUNDLE_BLOCKS));
}

before(async () => {
  await cluster.startAll();
  const reach = async (height: number): Promise<void> =>
    assert.ok(await cluster.reach(BigInt(height)));
  const stop = keepBusy(cluster);
  for (let bundle = 0; bundle < BUNDLES; bundle++) {
    await reach(1 + bundle * BUNDLE_BLOCKS);
    // Periods pass, and are settled.
    cluster.skip(8000n);
  }
  await reach(1.5 * BUNDLES * BUNDLE_BLOCKS);
  stop();
  for (const name of cluster.names) await cluster.stop(name);
  node = await cluster.start('centre');
  calls = callsOf(createView(), '1');
  for (let bundle = 0; bundle < BUNDLES; bundle++)
    await archiveSome(node.store, { keepMs: 0n, least: 1n, most: BUNDLE_BLOCKS });
  assert.equal(node.store.archive.end, BigInt(1 + BUNDLES * BUNDLE_BLOCKS));
  countWork();
});

after(async () => {
  mock.restoreAll();
  await cluster.close();
});

/** Fails if much is done in one turn of the event loop, or a bundle is unpacked outside a slice. */
async function checkSlices<T>(what: string, start: () => T | Promise<T>): Promise<T> {
  let [seen, most, isDone] = [work.blocks, 0, false];
  work.rowsOutsideSteps = 0;
  const done = Promise.resolve(inRequest.run(true, start)).finally(() => {
    isDone = true;
  });
  do {
    [most, seen] = [Math.max(most, work.blocks - seen), work.blocks];
    await pause();
  } while (!isDone || work.blocks > seen);
  assert.equal(work.rowsOutsideSteps, 0, `${what} unpacked a bundle at once`);
  assert.ok(most <= MAX_BLOCKS_AT_ONCE, `${what} read ${most} blocks at once`);
  return done;
}

/** Counts what it is charged, and never waits. */
class CountedBudget extends Budget {
  chargedMs = 0;

  override spend(ms: number): void {
    this.chargedMs += ms;
  }
}

function connect(view: NodeView) {
  const reads = new CountedBudget(new Share());
  const session: Session = {
    scopes: new Set(['read', 'trade', 'operate']),
    accounts: new Set(),
    reads,
    vital: new CountedBudget(new Share()),
  };
  const dispatch = createDispatch({ methods: served(view).methods });
  const call = (method: string, params: object): Promise<string | undefined> =>
    dispatch(JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }), {
      session,
      subscriber: undefined,
    }).then(String);
  return { reads, call };
}

/** The view of a node that reads everything at once. */
const createPlainView = (): NodeView =>
  Object.assign(createView(), { runCall: undefined, readArchived: undefined });

const pickSome = <T>(all: readonly T[]): readonly T[] =>
  all.filter((_, i) => i % Math.ceil(all.length / 6) === 0);

test('every method works in slices, is charged for them, and gives the same answer', async () => {
  const { height, hash } = createView().tip();
  const ids = Array.from({ length: BUNDLES * BUNDLE_BLOCKS }, (_, i) => BigInt(i + 1)).flatMap(
    (one) => listTxIds(node.store.block(one)),
  );
  const more: typeof calls = {
    tx_get: pickSome(ids).map((id) => ({ id: toHex(id) })),
    light_path: [{ fromHeight: `${height}`, fromHash: toHex(hash), ancestorHeight: '8' }],
    event_proof: (calls.event_proof ?? []).slice(0, 1).map((one) => ({ under: '37', ...one })),
    account_journal: pickSome(calls.account_journal ?? []).map((one) => ({ to: '9000', ...one })),
  };
  const unpacking = new Set<string>();
  for (const [name, { isVital }] of Object.entries(METHODS))
    for (const params of [...pickSome(present(calls[name], name)), ...(more[name] ?? [])]) {
      closeBundles();
      const [{ reads, call }, { blocks, steps }] = [connect(createView()), work];
      const what = `${name} ${JSON.stringify(params)}`;
      const answer = await checkSlices(what, () => call(name, params));
      if (work.blocks === blocks) continue;
      assert.ok(!isVital, `${what} reads blocks, but has a fixed cost`);
      if (work.steps > steps) {
        unpacking.add(name);
        assert.ok(reads.chargedMs >= work.blocks - blocks, `${what} was charged too little`);
      }
      assert.equal(answer, await connect(createPlainView()).call(name, params), what);
    }
  const expected = ['account_journal', 'chain_block', 'chain_events', 'light_path', 'tx_get'];
  assert.deepEqual(
    expected.filter((name) => !unpacking.has(name)),
    [],
  );
});

test('a peer gets its blocks, and a subscription its events, in slices', async () => {
  closeBundles();
  const request = encode(syncRequest, { from: 1n, count: 60 });
  const answer = await checkSlices('sync', () => node.sync.serve(request));
  assert.equal(readMessage(syncAnswer, answer)?.blocks.length, 60);
  closeBundles();
  const [{ port }, budget] = [served(createView()), new CountedBudget(new Share())];
  await checkSlices('events', () => port.unpackEvents?.(8n, 'account', budget));
  assert.ok(budget.chargedMs >= BUNDLE_BLOCKS);
});

test('scans that run side by side unpack no bundle again and again', async () => {
  const scan = async (clients: number): Promise<number> => {
    closeBundles();
    const { steps } = work;
    const ask = () => connect(createView()).call('chain_events', { kinds: ['entry'] });
    await inRequest.run(true, () => Promise.all(Array.from({ length: clients }, ask)));
    return work.steps - steps;
  };
  const alone = await scan(1);
  assert.ok(
    alone > 0 && alone <= 3 * BUNDLES * BUNDLE_BLOCKS,
    'one pass over each of the three tables',
  );
  assert.equal(await scan(6), alone);
});

test('one block is unpacked without those after it, and searches leave it open', async () => {
  closeBundles();
  const { store } = node;
  const { steps } = work;
  await checkSlices('receipts', () => store.archive.read(() => store.receipts(2n)));
  assert.ok(work.steps > steps && work.steps - steps <= 3 * 2);
  for (let i = 1; i < BUNDLES; i++)
    await store.archive.read(() => store.header(BigInt(1 + i * BUNDLE_BLOCKS)));
  assert.ok(store.archive.read(() => store.receipts(2n)) instanceof Uint8Array);
});

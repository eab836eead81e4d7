// What nodes do instead of an answer, and what a home does then: it asks the next one.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ErrorCode, ProtocolError } from '../../core/src/errors.js';
import type { Parcel } from '../../client/src/agent/outbox.js';
import { errorOf } from '../../rpc/src/client/http.js';
import { beginAt } from '../src/belief/checkpoint.js';
import { type Link, Nodes } from '../../client/src/nodes.js';
import { Outbound } from '../../client/src/trading/outbound.js';

type Answer = (method: string) => unknown;

function nodesOf(answers: Readonly<Record<string, Answer>>, told: string[] = []): Nodes {
  const links = Object.entries(answers).map(([name, answer]) => {
    const callAny = async (method: string): Promise<unknown> => answer(method);
    return { name, callAny, call: callAny } as unknown as Link;
  });
  return new Nodes({ links, now: () => 0, events: { tell: (...line) => void told.push(line[2]) } });
}

const refusing = (code: ErrorCode) => (): never => {
  throw new ProtocolError(code, 'no');
};

test('nonsense, refusals and lists without an end lead to the next node', async () => {
  const nodes = nodesOf({
    silent: () => null,
    odd: () => ({ heights: 'x' }),
    lost: refusing('NOT_FOUND'),
    modern: refusing('UNKNOWN_VERSION'),
    early: refusing('FROM_FUTURE'),
    quarrelsome: refusing('CONFLICT'),
    full: refusing('STORE_WRITE'),
    endless: () => ({ heights: ['1'], cursor: 'more' }),
    honest: () => ({ heights: ['7'] }),
  });
  const found = await nodes.ask(async (link) => {
    const all: bigint[] = [];
    for (;;) {
      const page = (await link.callAny('list', {})) as { heights: string[]; cursor?: string };
      all.push(...page.heights.map(BigInt));
      if (page.cursor === undefined) return all;
    }
  });
  assert.deepEqual(found, [7n]);
});

test('where the owner asks, a refusal by a rule is the answer', async () => {
  const nodes = nodesOf({ v1: refusing('NOT_FOUND'), v2: () => 'told' });
  const asked = nodes.ask((link) => link.callAny('order_get', {}), { mayRefuse: true });
  await assert.rejects(asked, { code: 'NOT_FOUND' });
});

test('light-clients 3.1: a node with another checkpoint is left, a person told', async () => {
  const other = (): never => {
    throw new ProtocolError('CONFLICT', 'another header');
  };
  const asked = beginAt(nodesOf({ v1: other }), new Uint8Array(32) as never, {
    ...{ height: '7', hash: 'ab'.repeat(32) },
  });
  await assert.rejects(asked, { code: 'NOT_READY', message: /block 7 of v1 differs .*home trust/ });
});

test('settlement 2.2: an opening that one node refuses goes to the others', async () => {
  const refused: string[] = [];
  const taken: string[] = [];
  const nodes = nodesOf({
    liar: (method) => (method === 'tx_get' ? null : { status: 'rejected', code: 'BAD_SIGNATURE' }),
    honest(method) {
      taken.push(method);
      if (method === 'tx_get') return { status: 'final', height: '12' };
      return { status: 'accepted' };
    },
  });
  const onRefused = (_: Parcel, code: string): void => void refused.push(code);
  const outbound = new Outbound({ nodes, now: () => 0, patienceMs: 1000, onRefused });
  outbound.add({ kind: 'reveal', id: 'aa', bytes: '00', fromMs: 0, untilMs: 1000 });
  await outbound.flush(1);
  assert.deepEqual([refused, taken], [[], ['tx_submit']]);
  assert.deepEqual(
    (await outbound.listAwaited()).map(({ id }) => id),
    ['aa'],
  );
});

test('a transaction that the state does not show in time is looked up by its id', async () => {
  const asked: string[] = [];
  const nodes = nodesOf({
    only(method) {
      asked.push(method);
      return method === 'tx_get' ? { status: 'final', height: '12' } : { status: 'accepted' };
    },
  });
  let nowMs = 0;
  const overwritten = (): boolean => false;
  const outbound = new Outbound({
    ...{ nodes, now: () => nowMs, patienceMs: 1000, onRefused: () => assert.fail() },
    findInclusionCheck: () => overwritten,
  });
  const id = 'aa'.repeat(32);
  outbound.add({ kind: 'reveal', id, bytes: '00', fromMs: 0, untilMs: 9000 });
  await outbound.flush(1);
  assert.deepEqual(await outbound.listAwaited(), [{ id, check: overwritten }]);
  assert.deepEqual(asked, ['tx_submit']);
  nowMs = 5000;
  await outbound.flush(2);
  const [byId] = await outbound.listAwaited();
  assert.deepEqual(asked, ['tx_submit', 'tx_submit', 'tx_get']);
  const isShownBy = (byte: number) =>
    byId?.check((() => ({ ids: new Uint8Array(32).fill(byte) })) as never);
  assert.deepEqual([isShownBy(0xaa), isShownBy(0xbb)], [true, false]);
});

test('an older node is left for the next, and named once until it is updated', async () => {
  let old: Answer = () => {
    throw errorOf({ code: -32601, message: 'unknown method' });
  };
  const told: string[] = [];
  const nodes = nodesOf({ old: (method) => old(method) }, told);
  const ask = (method: string) =>
    nodes.ask((link) => link.callAny(method, {}), { mayRefuse: true });
  const isOutdated = () => nodes.standing[0]?.isOutdated;
  await assert.rejects(ask('account_changes'), { code: 'NODE_OUTDATED' });
  old = () => ({ changes: [] });
  await assert.rejects(ask('account_changes'), { code: 'NODE_OUTDATED' });
  await ask('node_status');
  assert.deepEqual([isOutdated(), told.length], [true, 1]);
  old = () => ({ changes: [], locks: [], signed: [] });
  await ask('account_changes');
  assert.equal(isOutdated(), false);
});

test('a home waits for a busy node when its other node has just failed', async () => {
  let refusals = 0;
  const nodes = nodesOf({
    dead: refusing('RPC_UNREACHABLE'),
    busy: () => {
      if (refusals-- > 0) throw new ProtocolError('RPC_LIMIT', 'busy', { retryAfterMs: 1 });
      return 'answer';
    },
  });
  const ask = () => nodes.ask((link) => link.callAny('chain_supply', {}));
  assert.equal(await ask(), 'answer');
  refusals = 2;
  assert.equal(await ask(), 'answer');
});

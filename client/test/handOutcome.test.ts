// What the owner signs by hand is booked once, also when a node's answer is lost.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ErrorCode, ProtocolError } from '../../core/src/errors.js';
import { MemoryKeep } from '../src/agent/keep.js';
import { Hand, type HandOptions, submitToNodes } from '../src/my/hand.js';

const UNKNOWN = { code: 'OUTCOME_UNKNOWN' };
const body = { market: '', to: '00'.repeat(20), amount: '5', memo: '' };

/** A chain, and what its node does with the next transactions. */
function openChain() {
  const chain = {
    booked: new Set<string>(),
    /** It is booked, and this failure is all that the home hears. */
    failure: undefined as ErrorCode | undefined,
    /** The answer to a transaction that was sent before. */
    repeatCode: 'DUPLICATE_TX',
    isDropping: false,
    isPruned: false,
  };
  const [keep, seen] = [new MemoryKeep(), new Set<string>()];
  const node = {
    async call(method: string, { id }: { readonly id: string }) {
      if (method === 'tx_get') return { status: chain.booked.has(id) ? 'final' : 'unknown' };
      if (method === 'chain_block') throw new ProtocolError('HISTORY_PRUNED', 'pruned');
      return { time: '9000', height: { final: chain.isPruned ? '2' : '0' } };
    },
  };
  let nowMs = 1000;
  const options = {
    keep,
    wallet: { sign: ({ name }: { readonly name: string }) => ({ id: name, bytes: name }) },
    clock: { now: () => nowMs++ },
    maxTxWindowMs: 1000,
    agent: () => undefined,
    tellAll: (ask: (to: typeof node) => Promise<void>) => ask(node),
    async handIn({ id }: { readonly id: string }) {
      if (seen.has(id)) return { status: 'rejected', code: chain.repeatCode };
      seen.add(id);
      if (!chain.isDropping) chain.booked.add(id);
      if (chain.failure !== undefined) throw new ProtocolError(chain.failure, 'no answer');
      return { status: 'accepted' };
    },
  } as unknown as HandOptions;
  return { chain, options };
}

test('a request with an unknown outcome is resumed after a restart; the next is new', async () => {
  const { chain, options } = openChain();
  const send = () => new Hand(options).send({ kind: 'transfer', body });
  const failures = ['RPC_UNREACHABLE', 'RPC_FAULT', 'RPC_TOKEN', 'NOT_READY'] as const;
  for (const [index, failure] of failures.entries()) {
    chain.failure = failure;
    await assert.rejects(send(), UNKNOWN);
    chain.failure = undefined;
    for (chain.repeatCode of ['QUOTA', 'MEMPOOL_FULL']) await assert.rejects(send(), UNKNOWN);
    chain.repeatCode = index === 0 ? 'EXPIRED' : 'DUPLICATE_TX';
    assert.equal((await send()).id, [...chain.booked].at(-1));
    assert.equal(chain.booked.size, index + 1);
  }
  const hand = new Hand(options);
  await Promise.all([1, 2].map(() => hand.send({ kind: 'transfer', body })));
  assert.equal(chain.booked.size, failures.length + 2);
  assert.deepEqual([...(options.keep?.entries() ?? [])], []);
});

test('a busy node refuses a transaction only if no other node may have it', async () => {
  const busy = { call: async () => ({ status: 'rejected', code: 'QUOTA' }) } as never;
  const send = (nodes: Parameters<typeof submitToNodes>[0]) =>
    new Hand({ ...openChain().options, handIn: (parcel) => submitToNodes(nodes, parcel) }).send({
      kind: 'transfer',
      body,
    });
  await assert.rejects(send({ ask: (question) => question(busy) }), { code: 'QUOTA' });
  const silent = { call: () => Promise.reject(new ProtocolError('TIMEOUT', 'lost')) } as never;
  const ask = <T>(question: (node: never) => Promise<T>) =>
    question(silent).catch(() => question(busy));
  await assert.rejects(send({ ask }), UNKNOWN);
});

test('a key is signed anew once, and only if it is certainly not booked', async () => {
  const { chain, options } = openChain();
  const hand = new Hand(options);
  const send = () => hand.send({ kind: 'transfer', body, key: 'rent' });
  chain.isDropping = true;
  await send();
  Object.assign(chain, { isDropping: false, isPruned: true, repeatCode: 'EXPIRED' });
  await assert.rejects(send(), UNKNOWN);
  chain.isPruned = false;
  const [first, twin] = await Promise.all([send(), send()]);
  assert.deepEqual([twin, [...chain.booked]], [first, [first.id]]);
});

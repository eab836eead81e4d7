// What the page believes of blocks, over a chain without sockets: one hop on a second visit, and
// when nobody can know what is true now (light-clients 3.5, 3.6).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ProtocolError } from '../../core/src/errors.js';
import { homeChainOf } from '../../client/src/agent/homeChain.js';
import { homeChainFrom } from '../src/belief/genesis.js';
import { Headers, keptOf, trustedIn } from '../src/belief/headers.js';
import { blameFor } from '../src/belief/node.js';
import { chainSince } from './chain.js';

test('a second visit takes one hop, from what the browser has kept', async () => {
  const { view, asked, node } = chainSince(60_000);
  for (let at = 1n; at <= 5n; at++) view.block(at * 1000n);
  const home = homeChainOf(view.genesis);
  const first = new Headers(home, undefined);
  await first.look(node);
  const kept = JSON.parse(JSON.stringify(keptOf(first.newest)));
  view.block(59_000n);
  const again = new Headers(home, trustedIn(kept));
  assert.equal(again.newest.height, 5n);
  asked.length = 0;
  await again.look(node);
  // The third call fetches the proof that the history has only grown.
  assert.deepEqual([again.newest.height, asked.length], [6n, 3]);
  assert.equal(trustedIn({ ...kept, hash: 'ab' }), undefined);
});

test('without new blocks for three times maxIdleMs the page says so', async (t) => {
  t.mock.timers.enable({ apis: ['Date'], now: Date.now() });
  const { view, node } = chainSince(60_000);
  view.block(1000n);
  const headers = new Headers(homeChainOf(view.genesis), undefined);
  await headers.look(node);
  assert.ok(headers.isStale);
  assert.equal(Date.now() - headers.newestMs, 59_000);
  view.block(59_900n);
  await headers.look(node);
  assert.ok(!headers.isStale);
});

test('a clock some seconds behind hinders nothing, however fast the chain runs', async () => {
  for (const [rate, aheadMs, isFine] of [
    [360, 5000, true],
    [1, 5000, true],
    [1, 15_000, false],
  ] as const) {
    const { view, node } = chainSince(0, rate);
    view.block(BigInt(aheadMs * rate));
    const look = new Headers(homeChainOf(view.genesis), undefined).look(node);
    if (isFine) await look;
    else await assert.rejects(look, { code: 'FROM_FUTURE' });
  }
});

test('the genesis file is that of the link, or of whatever chain is there', async () => {
  const { view, node } = chainSince(0);
  const found = await homeChainFrom(node, '');
  assert.deepEqual(found.chain.chainId, view.chain.chainId);
  await assert.rejects(homeChainFrom(node, 'ab'.repeat(32)), { code: 'WRONG_CHAIN' });
});

test('who is to blame where nothing can be proved', () => {
  const codes = ['RPC_UNREACHABLE', 'BAD_CERTIFICATE', 'CONFLICT', 'NOT_FOUND'] as const;
  const blamed = codes.map((code) => blameFor(new ProtocolError(code, '')));
  assert.deepEqual(blamed, [undefined, 'BAD_CERTIFICATE', 'CONFLICT', 'BAD_PROOF']);
});

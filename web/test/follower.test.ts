// The header follower that the home program, the web UI and a member's page share
// (light-clients 3.5), against a node that sends one block at a time.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { ProtocolError } from '../../core/src/errors.js';
import { homeChainOf } from '../../client/src/agent/homeChain.js';
import {
  createProvider,
  type Follower,
  followHeaders,
  HeaderStore,
  type TrustPolicy,
} from '../../client/src/verify/follower.js';
import { type Asked, askWay } from '../../rpc/src/client/given.js';
import { Headers } from '../src/belief/headers.js';
import { chainSince } from './chain.js';

const { view, node } = chainSince(60_000);
for (let height = 1n; height <= 5n; height++) view.block(height * 1000n);
const homeChain = homeChainOf(view.genesis);

const createFollower = (policy: Partial<TrustPolicy> = {}): Follower => ({
  provider: { ...createProvider(node), fetchHops: (from) => askWay(node, from, from.height + 1n) },
  store: new HeaderStore(homeChain.first),
  policy: {
    chainId: homeChain.chain.chainId,
    trustingPeriodMs: 60_000n,
    now: () => 6000n,
    createError: ({ code, hop }) => new ProtocolError(code, `hop ${hop}`),
    ...policy,
  },
});

test('the follower requests until it has the height, or else the newest header', async () => {
  const follower = createFollower();
  assert.equal((await followHeaders(follower, 2n))?.header.height, 2n);
  assert.equal((await followHeaders(follower))?.header.height, 5n);
  assert.equal((await followHeaders(follower, 3n))?.header.height, 3n);
  assert.equal(follower.store.newest.height, 5n);
});

test('the policy limits the requests, gives the time and verifies signatures', async () => {
  assert.equal((await followHeaders(createFollower({ maxRequests: 2 })))?.header.height, 2n);
  await assert.rejects(followHeaders(createFollower({ now: () => -60_000n })), {
    code: 'FROM_FUTURE',
  });
  await assert.rejects(followHeaders(createFollower({ verify: () => false })), {
    code: 'BAD_CERTIFICATE',
  });
});

test('nothing of a response with a bad hop is stored', async () => {
  const { hops, tip } = await askWay(node, homeChain.first);
  const follower = {
    ...createFollower(),
    provider: {
      ...createProvider(node),
      fetchHops: async () => ({ hops: [...hops, ...hops], tip }),
    },
  };
  await assert.rejects(followHeaders(follower), { code: 'NOT_NEWER', message: /hop 1/ });
  assert.equal(follower.store.newest.height, 0n);
});

test('the web UI accepts no header of another height than it requested', async () => {
  const newest = await node.call('light_path', {
    fromHeight: '0',
    fromHash: toHex(homeChain.first.hash),
  });
  for (const response of [newest, { ...newest, hops: [] }]) {
    const other = { ...node, call: async () => response } as Asked;
    await assert.rejects(new Headers(homeChain, undefined).at(other, 3n), { code: 'BAD_HEADER' });
  }
});

test('a full store drops its lowest header, but never its root', () => {
  const store = new HeaderStore(homeChain.first);
  for (let height = 100n; height > 0n; height--) store.add({ ...homeChain.first, height });
  const below = [101n, 39n, 38n].map((height) => store.findBelow(height).height);
  assert.deepEqual(below, [100n, 38n, 0n]);
});

// light-clients 3.7: the household's page reports a chain that is shorter than it remembers.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ProtocolError } from '../../core/src/errors.js';
import { homeChainOf } from '../../client/src/agent/homeChain.js';
import { FakeView } from '../../node/test/fakeView.js';
import type { Asked } from '../../rpc/src/client/given.js';
import { testGenesis } from '../../state/test/harness.js';
import { Headers } from '../src/belief/headers.js';
import { isChainShorter } from '../src/belief/shorter.js';
import { nodeOf } from './chain.js';

const GENESIS = testGenesis(['ann'], { clock: { wallStartMs: 0, chainStartMs: 0, rate: 1 } });
const AWAY: Asked = {
  name: 'away',
  call: () => Promise.reject(new ProtocolError('RPC_UNREACHABLE', 'no response')),
};

/** A node with blocks at these times. */
function createNode(...seconds: readonly number[]): Asked {
  const view = new FakeView(GENESIS);
  for (const second of seconds) view.block(BigInt(second * 1000));
  return nodeOf(view, GENESIS).node;
}

test('a shorter chain is reported, but not a node that is catching up with another', async () => {
  const [whole, behind, restored] = [createNode(1, 2, 3, 4), createNode(1, 2), createNode(1, 9)];
  const headers = new Headers(homeChainOf(new FakeView(GENESIS).genesis), undefined);
  await headers.look(whole);
  await assert.rejects(headers.look(behind), { code: 'NOT_FOUND' });
  const { newest } = headers;
  assert.equal(newest.height, 4n);
  assert.equal(await isChainShorter(newest, behind, []), true);
  assert.equal(await isChainShorter(newest, behind, [restored]), true);
  assert.equal(await isChainShorter(newest, behind, [AWAY, whole]), false);
  assert.equal(await isChainShorter(newest, behind, [AWAY]), false);
  assert.equal(await isChainShorter(newest, restored, [AWAY]), true);
  assert.equal(await isChainShorter(newest, behind, undefined), false);
});

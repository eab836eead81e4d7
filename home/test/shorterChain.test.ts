// light-clients 3.7: the home reports a chain that is shorter than it remembers, but not a node
// that is catching up while another one is, or may be, ahead.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { verifyStrict } from '../../core/src/ed25519.js';
import { ProtocolError } from '../../core/src/errors.js';
import { FakeView } from '../../node/test/fakeView.js';
import { testGenesis } from '../../state/test/harness.js';
import { nodeOf } from '../../web/test/chain.js';
import { homeChainOf } from '../../client/src/agent/homeChain.js';
import { openBelief } from '../src/belief/open.js';
import { HomeEvents } from '../../client/src/events.js';
import { homePaths } from '../src/folder/paths.js';
import { type Link, Nodes } from '../../client/src/nodes.js';

const GENESIS = testGenesis(['ann'], { consensus: { maxIdleMs: 120_000 } });
const WHOLE = [1, 2, 3, 4, 5];
const NOW_MS = 10_000;

/** The times of each node's blocks, in seconds; undefined: it does not respond. */
type Chains = readonly (readonly number[] | undefined)[];

function createLink(name: string, seconds: Chains[number]): Link {
  const view = new FakeView(GENESIS);
  for (const second of seconds ?? []) view.block(BigInt(second * 1000));
  const refuse = () => Promise.reject(new ProtocolError('RPC_UNREACHABLE', `${name} is away`));
  const call = seconds === undefined ? refuse : nodeOf(view, GENESIS).node.call;
  return { name, call, callAny: call } as unknown as Link;
}

/** A home that has verified the whole chain. */
async function createHome(t: TestContext) {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-shorter-'));
  t.after(() => rmSync(dir, { recursive: true }));
  mkdirSync(join(dir, 'state'));
  let nowMs = NOW_MS;
  const clock = { rate: 1, now: () => nowMs, wallAt: (ms: number) => ms };
  const home = { ...homeChainOf(new FakeView(GENESIS).genesis), clock };
  const events = new HomeEvents();
  const links: Link[] = [];
  const forward = (i: number): Link => {
    const call = (method: string, params: unknown) => links[i]?.callAny(method, params);
    return { name: `v${i}`, call, callAny: call } as unknown as Link;
  };
  const now = (): number => performance.now();
  const nodes = new Nodes({ links: [forward(0), forward(1)], now, events });
  const parts = { home, nodes, events, now, paths: homePaths(dir), verify: verifyStrict };
  const belief = openBelief({ ...parts, checkpoint: () => undefined });
  const look = async (...chains: Chains): Promise<string[]> => {
    links.splice(0, 2, ...chains.map((seconds, i) => createLink(`v${i}`, seconds)));
    await belief.newest(-1).catch((error) => assert.ok(error instanceof ProtocolError));
    return [...events.standing.keys()];
  };
  assert.deepEqual(await look(WHOLE, WHOLE), []);
  const readAt = (ms: number) => {
    nowMs = ms;
    return belief.newest(-1);
  };
  return { look, events, readAt };
}

test('a chain that is shorter on every node is reported until a node has the block', async (t) => {
  const { look, events } = await createHome(t);
  assert.deepEqual(await look([1, 2], [1, 2, 3]), ['shorterChain']);
  assert.match(events.standing.get('shorterChain') ?? '', /no node has block 5/);
  assert.deepEqual(await look(undefined, undefined), ['shorterChain']);
  assert.deepEqual(await look([1, 2], [...WHOLE, 6]), []);
});

test('a node that is catching up is not reported while another is, or may be, ahead', async (t) => {
  const { look } = await createHome(t);
  assert.deepEqual(await look([1, 2], WHOLE), []);
  assert.deepEqual(await look([1, 2], undefined), []);
});

test('a shorter chain with a later block is reported, then its conflict', async (t) => {
  const { look } = await createHome(t);
  assert.deepEqual(await look([1, 2, 6], undefined), ['shorterChain']);
  assert.deepEqual(await look([1, 2, 6, 7, 8, 9], undefined), ['twoHeaders']);
});

test('light-clients 3.6: a chain has stalled after three times its own maxIdleMs', async (t) => {
  const { readAt } = await createHome(t);
  await readAt(5000 + 360_000);
  await assert.rejects(readAt(5001 + 360_000), /no block newer than/);
});

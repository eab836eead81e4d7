// How the demo hears of blocks: of every final one, and from another node when the one that told
// ends.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { present } from '../../core/src/assert.js';
import { served } from '../../rpc/src/methods/serve.js';
import { FakeView } from '../../node/test/fakeView.js';
import { createRpcServer } from '../../rpc/src/server/server.js';
import { testGenesis } from '../../state/test/harness.js';
import { until } from '../../test/support/until.js';
import { NewBlocks } from '../src/demo/newBlocks.js';

async function serverOf(view: FakeView) {
  const tokens = [{ token: 'T', scopes: ['read'] as const }];
  const server = await createRpcServer({ ...served(view), tokens });
  return { server, endpoint: { name: 'v1', url: await server.listen(), token: 'T' } };
}

/** Makes blocks until one is told of: following begins some time after the call. */
async function untilOneCame(newBlocks: NewBlocks, view: FakeView): Promise<void> {
  await until('a notification of a block', async () => {
    if (newBlocks.hasCome()) return true;
    view.block(view.tip().timeMs + 10n);
    await newBlocks.wait(20);
    return false;
  });
}

test('a block is told of when there is one, and by the next node when one ends', async (t) => {
  const view = new FakeView(testGenesis(['ann']));
  view.block(1000n);
  const nodes = [await serverOf(view), await serverOf(view)];
  const newBlocks = new NewBlocks(nodes.map(({ endpoint }) => endpoint));
  t.after(async () => {
    newBlocks.stop();
    await present(nodes[1], 'the other node').server.close();
  });
  assert.equal(newBlocks.hasCome(), false);
  await untilOneCame(newBlocks, view);
  // What was made meanwhile is told too; then it is quiet.
  for (let quiet = 0; quiet < 3; quiet++) {
    await newBlocks.wait(100);
    if (newBlocks.hasCome()) quiet = -1;
  }
  const waits = newBlocks.wait(60_000);
  view.block(view.tip().timeMs + 10n);
  await waits;
  assert.equal(newBlocks.hasCome(), true);
  assert.equal(newBlocks.hasCome(), false);
  await present(nodes[0], 'the first node').server.close();
  await untilOneCame(newBlocks, view);
});

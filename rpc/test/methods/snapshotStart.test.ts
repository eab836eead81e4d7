// A node that started from a snapshot must not pass off the events that it has as all events.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FakeView } from '../../../node/test/fakeView.js';
import { testGenesis } from '../../../state/test/harness.js';
import { scanLines } from '../../src/methods/lines.js';

test('a scan that reaches below the first block is refused on its next page', async () => {
  const view = new FakeView(testGenesis(['ann']));
  for (const timeMs of [1000n, 2000n, 3000n, 4000n, 5000n]) view.block(timeMs);
  const base = view.tip().height - 2n;
  const [headerBytes, receiptsOf] = [view.headerBytes.bind(view), view.receiptsOf.bind(view)];
  view.headerBytes = (height) => (height < base ? undefined : headerBytes(height));
  view.receiptsOf = (height) => (height < base ? undefined : receiptsOf(height));
  const scan = async (query: object) => scanLines(view, query, (_, at) => at);

  assert.equal((await scan({ from: 3500n })).cursor, undefined);
  for (const query of [{}, { from: 1500n }]) {
    const { cursor } = await scan(query);
    assert.equal(cursor, `${base - 1n}`);
    await assert.rejects(scan({ ...query, cursor }), { code: 'HISTORY_PRUNED' });
  }
  await assert.rejects(scan({ from: 500n, to: 2500n }), { code: 'HISTORY_PRUNED' });
});

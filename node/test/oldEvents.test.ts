// Queries about old blocks: they stop at a retention period.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ZERO_HASH } from '../../core/src/hash.js';
import { scanLines } from '../../rpc/src/methods/lines.js';
import type { NodeView } from '../../rpc/src/methods/view.js';
import { createDroppedError } from '../src/store/retention.js';
import { Both } from './kept.js';

test('consensus 8.2e: the newest page of events ends where the retention period does', async () => {
  const both = new Both();
  for (const timeMs of [1000n, 2000n, 3000n]) await both.block(timeMs);
  const { store } = both.whole;
  const view = {
    chain: {},
    tip: () => ({ ...store.tip(), timeMs: 3000n }),
    stateOf: () => undefined,
    headerBytes: (height: bigint) => store.header(height),
    receiptsOf(height: bigint) {
      if (height < 2n) throw createDroppedError(height, 2n);
      return [{ id: ZERO_HASH, code: 'OK', lines: [ZERO_HASH] }];
    },
  } as unknown as NodeView;
  const { entries, cursor } = await scanLines(view, {}, (_, at) => at);
  assert.deepEqual([entries.map(({ height }) => height), cursor], [[3n, 2n], '1']);
  assert.throws(() => scanLines(view, { cursor }, (_, at) => at), { code: 'HISTORY_PRUNED' });
});

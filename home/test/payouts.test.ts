// A payout counts as not booked only on the word of a node that has all blocks of its window.
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { test } from 'node:test';
import { ProtocolError } from '../../core/src/errors.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { writeJsonDurably } from '../src/folder/durable.js';
import { homePaths } from '../src/folder/paths.js';
import { type PayoutOptions, Payouts } from '../src/money/payouts.js';

test('a node without the old blocks cannot say that a payout was not booked', async () => {
  const dir = createTempFolder('payouts');
  mkdirSync(homePaths(dir).state, { recursive: true });
  const payout = { key: 'rent', id: 'ab', amount: '5', at: '1500', bytes: 'cd', untilMs: 2000 };
  writeJsonDurably(homePaths(dir).payouts, [{ ...payout, state: 'pending' }]);
  let [firstKept, firstHeight] = [8, 1];
  const node = {
    async call(method: string, { height }: { height?: string }) {
      if (method === 'tx_get') return { status: 'unknown' };
      if (method === 'node_status') return { time: '9000', height: { final: '9' } };
      if (method === 'chain_retention') return { firstHeight, firstTime: `${firstHeight}000` };
      if (Number(height) < firstKept) throw new ProtocolError('HISTORY_PRUNED', 'not kept');
      return { header: { time: `${height}000` } };
    },
  };
  const payouts = new Payouts({
    dir,
    home: { chain: { consensus: { maxTxWindowMs: 1000 } } },
    nodes: { tellAll: (ask: (one: typeof node) => Promise<void>) => ask(node) },
    trading: { send() {}, hurry() {} },
  } as unknown as PayoutOptions);
  assert.equal((await payouts.list())[0]?.state, 'pending');
  // After an expiry, the headers are still there.
  [firstKept, firstHeight] = [1, 8];
  assert.equal((await payouts.list())[0]?.state, 'pending');
  firstHeight = 1;
  assert.equal((await payouts.list())[0]?.state, 'failed');
});

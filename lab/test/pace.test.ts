// A machine that does not bear its validators is told so, and one that does hears nothing.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { RpcClient } from '../src/network/client.js';
import { slownessOf } from '../src/network/pace.js';

/** A chain that has a new block at each look, up to `most`; every `slow`th takes three rounds. */
function chainOf({ most, slow }: { most: number; slow: number }): RpcClient {
  let height = 0;
  const call = async (method: string, params: { height?: string }): Promise<unknown> => {
    if (method === 'chain_header') return { round: Number(params.height) % slow === 0 ? '2' : '0' };
    height = Math.min(most, height + 1);
    return { height: { final: `${height}` } };
  };
  return { call } as unknown as RpcClient;
}

test('a machine is too slow where blocks are late, or few', async (t) => {
  // Each reading of the clock takes a millisecond, however busy the machine is.
  let nowMs = 0;
  t.mock.method(performance, 'now', () => nowMs++);
  const tell = (chain: { most: number; slow: number }) =>
    slownessOf({
      ...{ validators: 25, client: chainOf(chain), stop: new AbortController().signal },
      ...{ limitMs: 200, pollMs: 1 },
    });
  assert.equal(await tell({ most: 100, slow: 3 }), undefined);
  assert.match((await tell({ most: 100, slow: 1 })) ?? '', /10 blocks .* 10 of them after more/);
  assert.match((await tell({ most: 9, slow: 3 })) ?? '', /25 validators: 5 .* --validators 13/);
});

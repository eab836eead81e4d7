// A centre that quietly leaves out the bids of a competitor (consensus 6.3): the validators do not
// vote for its blocks, and the next proposer takes them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PeriodIndex, WattHour } from '../../core/src/amount.js';
import { decodeBlock } from '../../core/src/block.js';
import { equalBytes } from '../../core/src/bytes.js';
import { sha256 } from '../../core/src/hash.js';
import type { Tx } from '../../core/src/tx.js';
import { PERIOD, person } from '../../state/test/harness.js';
import type { NodeParts } from '../src/parts.js';
import { Cluster, keepBusy, PATIENT_TIMEOUTS } from './cluster.js';

/** Makes its blocks without anything of one sender. */
function silence({ executor }: NodeParts, sender: Uint8Array): void {
  const build = executor.build.bind(executor);
  executor.build = (wish) => {
    const candidates = [...wish.candidates].filter((tx) => !equalBytes(tx.sender, sender));
    return build({ ...wish, candidates });
  };
}

/** A sealed bid of bob for the first period that takes one. */
async function bid(cluster: Cluster): Promise<Tx> {
  const now = cluster.clock().chainNowMs() / PERIOD;
  for (let period = now + 1n; period < now + 4n; period++) {
    const tx = cluster.tx(person('bob'), 'sealBid', {
      ...{ market: 'spot', period: period as PeriodIndex, biddingRound: 1, side: 'buy' },
      ...{ energyWh: 1000n as WattHour, hash: sha256(Uint8Array.of(1)) },
    });
    const answer = await cluster.nodes.get('v1')?.intake.submit(tx.bytes);
    if (answer?.status === 'accepted') return tx;
  }
  assert.fail('no period takes bids');
}

test('a centre cannot keep the bid of a competitor out of the market', async () => {
  // Time goes at its own pace: the bids of a period close after minutes.
  const consensus = { ...PATIENT_TIMEOUTS, inclusionMs: 1000 };
  const cluster = new Cluster({ validators: 4, rate: 1, consensus });
  const rest = keepBusy(cluster);
  try {
    await cluster.startAll();
    assert.ok(await cluster.reach(2n));
    silence(cluster.nodes.get('centre') as NodeParts, cluster.idOf(person('bob')));
    const { id } = await bid(cluster);
    const store = (cluster.nodes.get('v1') as NodeParts).store;
    assert.ok(await cluster.until(() => store.locationOf(id) !== undefined));
    const { height } = store.locationOf(id) as { height: bigint };
    const head = decodeBlock(store.block(height) as Uint8Array)?.head;
    assert.deepEqual([head?.round, head?.proposer], [1, person('standby').key]);
    assert.ok(await cluster.reach(height + 3n));
    const next = decodeBlock(store.block(height + 2n) as Uint8Array)?.head;
    assert.equal(next?.round, 0, 'without anything to object to it proposes as before');
  } finally {
    rest();
    await cluster.close();
  }
});

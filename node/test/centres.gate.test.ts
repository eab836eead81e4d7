// A centre that stops (consensus 3.8): the chain goes on in round 0 after a few heights, and the
// centre takes its turn back by itself once it runs again.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeBlock } from '../../core/src/block.js';
import { MISSED_TURNS } from '../../core/src/limits.js';
import { centresOf } from '../../state/src/centres/turns.js';
import { Cluster, keepBusy, PATIENT_TIMEOUTS } from './cluster.js';

test('others stand in for a centre that stopped, and it comes back by itself', async () => {
  const cluster = new Cluster({ validators: 4, consensus: PATIENT_TIMEOUTS });
  const rest = keepBusy(cluster);
  try {
    await cluster.startAll();
    assert.ok(await cluster.reach(2n));
    const { executor } = cluster.nodes.get('centre') ?? assert.fail();
    await cluster.stop('centre');
    // It may have proposed the block after its own tip, whatever the others' tips are.
    const stopped = executor.at.parent.height;
    const awayAt = stopped + BigInt(MISSED_TURNS) + 1n;
    assert.ok(await cluster.reach(awayAt + 4n));
    const roundOf = (height: bigint): number | undefined => {
      const bytes = cluster.nodes.get('v1')?.store.block(height);
      return bytes && decodeBlock(bytes)?.head.round;
    };
    const rounds = [1n, 2n, 3n, 4n].map((after) => roundOf(awayAt + after));
    assert.deepEqual(rounds, [0, 0, 0, 0]);

    const away = (): number => centresOf(cluster.world('v1')).away.length;
    assert.equal(away(), 1);
    await cluster.start('centre');
    assert.ok(await cluster.until(() => away() === 0));
    assert.ok(await cluster.reach(cluster.height('v1') + 3n));
    assert.equal(roundOf(cluster.height('v1')), 0);
  } finally {
    rest();
    await cluster.close();
  }
});

// A full node has links with a few of the others, and none with those who propose.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Cluster, PATIENT_TIMEOUTS } from './cluster.js';

test('a full node hears of each block from those it is linked with', async () => {
  const cluster = new Cluster({
    validators: 4,
    followers: ['reader'],
    consensus: PATIENT_TIMEOUTS,
  });
  try {
    await cluster.startAll();
    cluster.isolate('reader', ['centre', 'standby', 'v1', 'v2']);
    const { links, executor, sync } = await cluster.start('reader');
    assert.ok(await cluster.reach(3n), 'it catches up');
    assert.ok(await cluster.until(() => !sync.running));
    let asked = 0;
    const { request } = links;
    links.request = (peer, bytes) => {
      asked++;
      return request(peer, bytes);
    };
    // A node that the machine holds up for a block rightly syncs. One that is not told of blocks
    // has to ask in every stretch.
    for (let stretch = 0; stretch === 0 || (asked > 0 && stretch < 8); stretch++) {
      asked = 0;
      assert.ok(await cluster.reach(executor.at.parent.height + 5n), 'it follows');
    }
    assert.equal(asked, 0, 'blocks by sync');
  } finally {
    await cluster.close();
  }
});

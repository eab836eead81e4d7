// consensus 8.4: whoever has lost its data directory may have signed the heights under way. Without
// a word of the others it takes no chain for a new one.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { LISTEN_MS } from '../src/engine/listen.js';
import { LAST_ROUND } from '../src/signer/signState.js';
import { Cluster } from './cluster.js';

for (const name of ['v1', 'centre'])
  test(`${name}, its directory lost, signs no height that it may have signed`, async () => {
    const cluster = new Cluster({ validators: 4 });
    try {
      await cluster.startAll();
      assert.ok(await cluster.reach(3n));
      await cluster.stop(name);
      rmSync(join(cluster.dir, name), { recursive: true });
      cluster.isolate(name);
      const { signer } = await cluster.start(name);
      await new Promise((resolve) => setTimeout(resolve, LISTEN_MS + 1500));
      assert.equal(signer.last, undefined);
      const tip = cluster.height('v2');
      cluster.heal();
      const signed = () => signer.recent.filter(({ round }) => round !== LAST_ROUND);
      assert.ok(await cluster.until(() => signed().length > 0));
      assert.ok(signed().every(({ height }) => height >= tip + 3n));
    } finally {
      await cluster.close();
    }
  });

test('blocks of another chain say nothing about what was signed on this one', async () => {
  const strays: string[] = [];
  const cluster = new Cluster({ validators: 4, strays });
  try {
    await cluster.startAll();
    assert.ok(await cluster.reach(3n));
    // The first node that begins anew with another genesis file, while the others run the old one.
    await cluster.stop('v1');
    rmSync(join(cluster.dir, 'v1'), { recursive: true });
    strays.push('v1');
    const { signer } = await cluster.start('v1');
    await new Promise((resolve) => setTimeout(resolve, LISTEN_MS + 1500));
    assert.equal(signer.last, undefined, 'it waits for nodes of its own chain');
  } finally {
    await cluster.close();
  }
});

// A validator whose disk is lost begins anew with a snapshot, while the chain goes on: it has the
// state of the others, and signs no height that its key may have signed (consensus 8.2, 8.4), also
// where an old copy of its sign-state was put back.
import assert from 'node:assert/strict';
import { copyFileSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { present } from '../../core/src/assert.js';
import { toHex } from '../../core/src/bytes.js';
import { rootOf } from '../../state/src/tree/tree.js';
import { LAST_ROUND } from '../src/signer/signState.js';
import { SIGN_STATE_FILE } from '../src/signer/signer.js';
import { importInto } from '../src/snapshot/folder.js';
import { viewOf } from '../src/query/nodeView.js';
import { Cluster } from './cluster.js';

const OPTIONS = { name: 'v2', roles: [], version: '0', addressOf: () => '' };

for (const copied of [false, true])
  test(`a lost validator, ${copied ? 'an old sign-state' : 'nothing'} put back`, async () => {
    const cluster = new Cluster({ validators: 4 });
    const [own, kept] = [join(cluster.dir, 'v1'), join(cluster.dir, 'copy')];
    try {
      await cluster.startAll();
      assert.ok(await cluster.reach(2n));
      copyFileSync(join(own, SIGN_STATE_FILE), kept);
      assert.ok(await cluster.reach(cluster.height('v1') + 4n));
      await cluster.stop('v1');
      rmSync(own, { recursive: true });
      mkdirSync(own);
      if (copied) copyFileSync(kept, join(own, SIGN_STATE_FILE));
      const running = viewOf(present(cluster.nodes.get('v2'), 'a node'), OPTIONS);
      const [saved, same] = await Promise.all([running.snapshot(), running.snapshot()]);
      assert.deepEqual(same, saved, 'one at a time');
      const believed: string[] = [];
      const { height, doubtful } = await importInto(own, saved.file, {
        genesis: cluster.genesis,
        believe: ({ block }) => void believed.push(toHex(block.hash)),
      });
      assert.deepEqual([height, believed], [saved.height, [toHex(saved.hash)]]);
      assert.equal(doubtful, copied);
      const tip = cluster.height('v2');
      const { signer, executor, store } = await cluster.start('v1');
      const signed = () => signer.recent.filter(({ round }) => round !== LAST_ROUND);
      assert.ok(await cluster.until(() => signed().length > 0));
      assert.ok(signed().every(({ height: at }) => at >= tip + 3n));
      const at = cluster.height('v1');
      assert.ok(await cluster.reach(at));
      const state = present(cluster.nodes.get('v2')?.executor.stateOf(at), 'a recent state');
      assert.deepEqual(rootOf(present(executor.stateOf(at), 'here, too').tree), rootOf(state.tree));
      assert.equal(store.block(height - 1n), undefined);
    } finally {
      await cluster.close();
    }
  });

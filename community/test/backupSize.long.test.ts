// Half a year of restore points of a store that grows and is compacted, with the real rotation.
// `npm run bench -- backups` measures the same with real blocks.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { test } from 'node:test';
import { DAY_MS } from '../../core/src/time.js';
import { Chunks } from '../../node/src/backup/chunks.js';
import { measureFolder } from '../../node/src/backup/saving.js';
import { useStoreFiles } from '../../node/src/backup/store.js';
import { heightKey, SPACE } from '../../node/src/store/keys.js';
import { openLevel } from '../../node/src/store/level.js';
import { backUpIfDue, listBackups } from '../src/backups/backUp.js';
import { updateClaim } from '../src/backups/claim.js';
import { useRegister } from '../src/office/openRegister.js';
import { createCommunity } from '../../launcher/src/setup/create.js';
import { ANY_PORTS } from '../../launcher/src/setup/ports.js';
import { root } from './setupRun.js';

const BUNDLE_BYTES = 500_000;
const ALL = { from: Uint8Array.of(0), to: Uint8Array.of(0xff) };

test('all backups stay under twice the store, and share its old bundles', async () => {
  const [dir, dataDir] = [join(root, 'growing'), join(root, 'growing', 'data')];
  const place = { dir, name: 'Growing', country: 'AT', zone: 'UTC', ports: ANY_PORTS };
  const { config } = await createCommunity({ ...place, market: 'sharing', price: '0.1' });
  const { repository } = updateClaim(config);
  const kv = await openLevel(join(dataDir, 'store'));
  const grow = async (step: number): Promise<void> => {
    const bundle = { key: heightKey(SPACE.bundle, BigInt(step)), value: randomBytes(BUNDLE_BYTES) };
    // Keys on both sides of the bundles make a compaction rewrite all of them.
    const others = [SPACE.block, SPACE.sheetPage].map((space) => ({
      key: heightKey(space, 0n),
      value: randomBytes(20_000 + 999 * step),
    }));
    await kv.write([bundle, ...others], true);
    await kv.compact(ALL);
  };
  let nowMs = Date.now();
  await useRegister(
    dir,
    async (register) => {
      for (let step = 0; step < 16; step++, nowMs += 12 * DAY_MS) {
        await grow(step);
        assert.ok(await backUpIfDue({ config, register }));
        assert.ok(measureFolder(repository) < 2 * kv.size(), `step ${step}`);
      }
      const { backups } = listBackups({ config, register });
      assert.ok(backups.length >= 7 && backups.length <= 11, `${backups.length} points`);
      assert.ok(nowMs - (backups.at(-1)?.madeMs ?? nowMs) > 120 * DAY_MS);
    },
    { now: () => nowMs },
  );
  await grow(16);
  const store = (chunks: Chunks) => useStoreFiles(dataDir, async (all) => chunks.store(all, []));
  await assert.rejects(store(new Chunks(repository, { spareBytes: 1000 })), /no space left/);
  const chunks = new Chunks(repository, { spareBytes: Number.POSITIVE_INFINITY });
  await store(chunks);
  assert.ok(chunks.writtenBytes < kv.size() / 5, `${chunks.writtenBytes} of ${kv.size()} bytes`);
  await kv.close();
});

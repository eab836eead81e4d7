// retention 4: expired records leave LevelDB's files, whenever a reader was open.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { heightKey, rangeOf, SPACE } from '../src/store/keys.js';
import { openLevel } from '../src/store/level.js';
import { Scrubber } from '../src/store/scrubber.js';

async function createStore(t: TestContext) {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-scrubber-'));
  const kv = await openLevel(dir);
  t.after(() => kv.close().then(() => rmSync(dir, { recursive: true })));
  const bundles = [1n, 2n, 3n, 4n].map((height) => ({
    key: heightKey(SPACE.bundle, height),
    value: randomBytes(1000),
  }));
  await kv.write(bundles, false);
  await kv.compact(rangeOf(SPACE.bundle));
  const expired = bundles.slice(0, 2).map(({ key }) => ({ key }));
  return {
    scrubber: new Scrubber(kv, (writes, { sync }) =>
      kv.write(typeof writes === 'function' ? writes() : writes, sync),
    ),
    expire: () => kv.write(expired, false),
    async openReader() {
      const reader = kv.pages(rangeOf(SPACE.bundle))[Symbol.asyncIterator]();
      await reader.next();
      return () => reader.return?.();
    },
    countInFiles() {
      const files = readdirSync(dir).map((name) => readFileSync(join(dir, name)));
      return bundles.filter(({ value }) =>
        files.some((file) => file.includes(value.subarray(500, 532))),
      ).length;
    },
  };
}

for (const when of ['before the deletion', 'during the rewrite'])
  test(`the rewrite waits for a reader that began ${when}`, async (t) => {
    const store = await createStore(t);
    const early = when === 'before the deletion' ? await store.openReader() : undefined;
    await store.expire();
    const rewriting = store.scrubber.rewriteFiles(3n, 7n);
    const close = early ?? (await store.openReader());
    await Promise.race([rewriting, setTimeout(500)]);
    await close();
    await rewriting;
    assert.equal(store.countInFiles(), 2);
    assert.equal(store.scrubber.readRewrittenMs(), 7n);
  });

test('a reader that stays open leaves the rewrite due', async (t) => {
  const store = await createStore(t);
  const close = await store.openReader();
  await store.expire();
  assert.equal(await store.scrubber.rewriteFiles(3n, 7n), false);
  assert.equal(store.scrubber.readRewrittenMs(), 0n);
  await close();
  await store.scrubber.rewriteFiles(3n, 8n);
  assert.equal(store.countInFiles(), 2);
});

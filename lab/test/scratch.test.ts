// Only a scratch folder skips disk syncs, also while a test chain runs in the same process.
import assert from 'node:assert/strict';
import fs, { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { appendDurably, writeDurably } from '../../home/src/folder/durable.js';
import { openFileDevice } from '../../node/src/signer/device.js';
import { createScratchFolder, needsSync } from '../../platform/src/scratch.js';
import { startChain } from '../src/testing/testing.js';

function countSyncs(t: TestContext): () => number {
  const mocks = [t.mock.method(fs, 'fsyncSync'), t.mock.method(fs, 'fdatasyncSync')];
  syncBuiltinESMExports();
  t.after(() => {
    t.mock.restoreAll();
    syncBuiltinESMExports();
  });
  return () => mocks.reduce((sum, { mock }) => sum + mock.callCount(), 0);
}

function writeFiles(dir: string): void {
  const path = join(dir, 'text');
  writeDurably(path, 'old');
  writeDurably(path, 'new');
  appendDurably(path, 'er');
  assert.equal(readFileSync(path, 'utf8'), 'newer');
  const device = openFileDevice(join(dir, 'device'));
  device.sync();
  device.close();
}

test('a folder beside a scratch folder is synced, even if its name begins alike', (t) => {
  const { path, remove } = createScratchFolder('busbar-scratch-');
  const beside = `${path}-real`;
  mkdirSync(beside);
  t.after(() => rmSync(beside, { recursive: true }));
  const readCount = countSyncs(t);
  writeFiles(path);
  assert.equal(readCount(), 0);
  writeFiles(beside);
  assert.equal(readCount(), 7);
  assert.ok(needsSync(`${path}/../other`));
  remove();
  assert.deepEqual([existsSync(path), needsSync(path)], [false, true]);
});

test('a test chain passes a period without a sync', async (t) => {
  const chain = await startChain({ homes: ['ann'] });
  t.after(() => chain.close());
  const readCount = countSyncs(t);
  await chain.advanceBy(900_000);
  assert.equal(readCount(), 0);
});

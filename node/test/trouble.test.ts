// What an operator is told when the disk is full or the store damaged, and that doing so helps.
// /dev/full refuses what LevelDB writes there as a full disk does.
import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { ProtocolError } from '../../core/src/errors.js';
import { toyBatch } from '../../test/compliance/store.js';
import { heightKey, SPACE } from '../src/store/keys.js';
import { openLevel } from '../src/store/level.js';
import { openStore } from '../src/store/open.js';
import { Cluster } from './cluster.js';

const told = (code: string, says: RegExp) => (error: unknown) =>
  error instanceof ProtocolError && error.code === code && says.test(error.message);
const isFull = told('STORE_WRITE', /the disk is full: free some space, then start the node again/);

test('a full disk is no damage: told as it is, and nothing is lost', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-full-'));
  const inner = join(dir, 'store');
  const fatal = (error: Error): void => assert.fail(error.message);
  const store = await openStore(dir, fatal);
  await store.commitBlock(toyBatch(0n));
  await store.close();
  // Opening makes a table out of the log, under one of the next names.
  const newest = Math.max(...readdirSync(inner).map((name) => Number(/\d+/.exec(name)?.[0] ?? 0)));
  const tables = [1, 2, 3, 4].map((n) => `${String(newest + n).padStart(6, '0')}.ldb`);
  for (const name of tables) symlinkSync('/dev/full', join(inner, name));
  await assert.rejects(openStore(dir, fatal), isFull);
  for (const name of tables) rmSync(join(inner, name), { force: true });
  const again = await openStore(dir, fatal);
  assert.equal(again.tip()?.height, 0n);
  await again.close();
  rmSync(dir, { recursive: true });
});

/** As damage to a log does: a block in the middle is gone. */
async function damage(folder: string): Promise<void> {
  const kv = await openLevel(folder);
  await kv.write([{ key: heightKey(SPACE.block, 3n) }], true);
  await kv.close();
}

test('a damaged store at a start: each role gets advice, and renaming mends it', async () => {
  const cluster = new Cluster({ validators: 4 });
  try {
    await cluster.startAll();
    assert.ok(await cluster.reach(6n));
    await cluster.stop('v1');
    const folder = join(cluster.dir, 'v1', 'store');
    await damage(folder);
    const refusal = await cluster.start('v1').then(
      () => assert.fail('it starts'),
      (error: unknown) => error,
    );
    const roles = /Delete nothing.*only validator, or a centre.*restore.*other node.*rename/;
    assert.ok(told('STORE_DAMAGED', roles)(refusal), String(refusal));
    const [, from = '', to = ''] =
      /rename the folder (\S+) to ([\w.-]+\w)/.exec(`${refusal}`) ?? [];
    assert.equal(from, folder);
    const setAside = join(cluster.dir, 'v1', to);
    renameSync(from, setAside);
    const files = readdirSync(setAside);
    const { signer } = await cluster.start('v1');
    const before = signer.last?.height ?? 0n;
    assert.ok(await cluster.until(() => (signer.last?.height ?? 0n) > before + 1n));
    assert.deepEqual(readdirSync(setAside), files);
  } finally {
    await cluster.close();
  }
});

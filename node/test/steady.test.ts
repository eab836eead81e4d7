// The state of one block, read in short pieces while later blocks change, add and delete leaves.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { toHex, u32be } from '../../core/src/bytes.js';
import { ZERO_HASH } from '../../core/src/hash.js';
import { readSteadily } from '../src/snapshot/steady.js';
import type { KvWrite } from '../src/store/kv.js';
import { openLevel } from '../src/store/level.js';
import { BlockStore } from '../src/store/store.js';

test('each leaf comes once, as it was when the reading began', async (t) => {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-steady-'));
  const store = new BlockStore(await openLevel(dir), assert.fail);
  t.after(() => store.close().then(() => rmSync(dir, { recursive: true })));
  const none = new Uint8Array(0);
  let height = 0n;
  const commit = (stateWrites: readonly KvWrite[]) =>
    store.commitBlock({
      ...{ height: ++height, hash: ZERO_HASH, stateRoot: ZERO_HASH, stateWrites },
      ...{ blockBytes: none, certificateBytes: none, receiptsBytes: none },
      ...{ txIds: [], indexWrites: [] },
    });
  const textOf = ({ key, value = none }: KvWrite): string => `${toHex(key)} ${toHex(value)}`;
  const leaves = Array.from({ length: 3000 }, (_, i) => ({ key: u32be(2 * i), value: u32be(i) }));
  // Still on its way to the disk as the reading begins; so is each of the later ones.
  let writing = commit(leaves);
  const read: string[] = [];
  const tip = await readSteadily(store, async (page) => {
    read.push(...page.map(textOf));
    await writing;
    const turn = Number(height);
    writing = commit(
      Array.from({ length: 1300 }, (_, i) => ({
        key: u32be(5 * i + (turn % 3)),
        value: (i + turn) % 3 === 0 ? undefined : u32be(9999 + turn),
      })),
    );
  });
  await writing;
  assert.ok(height > 5n);
  assert.deepEqual([tip.height, store.beforeLeafWrite.size], [1n, 0]);
  assert.deepEqual(read.sort(), leaves.map(textOf));
});

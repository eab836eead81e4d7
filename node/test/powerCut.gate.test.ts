// A power cut takes what was not synced, where kill -9 takes nothing (reliability F3). A
// node writes blocks, votes and locks to real files; many cuts later each copy must start as a node
// starts: with every block that was final, and with a key that signs nothing twice.
// Planted and found: `sync: false` in `commitBlock`; no sync in `TwoSlots`; no sync of directories:
// of one that was made, of the store at its opening and when a log begins, around the sign-state.
// More cuts, and a disk that never syncs: tools/bench/powerCuts.ts.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { linksOf, toyBatch } from '../../test/compliance/store.js';
import type { ProtocolError } from '../../core/src/errors.js';
import { checkStore } from '../src/store/check.js';
import { openStore } from '../src/store/open.js';
import { type Cut, cutAt, cutOften, DATA, type Known } from './cutNode.js';
import { DiskWatch } from './diskWatch.js';
import { listRuns } from '../../test/seed.js';

const CUTS = 60;

const fatal = (error: ProtocolError): void => assert.fail(error.message);

function freshRoot(t: TestContext): string {
  const root = mkdtempSync(join(tmpdir(), 'busbar-power-'));
  t.after(() => rmSync(root, { recursive: true }));
  return root;
}

const assertKept = ({ height, facts, lost }: Cut): void =>
  assert.equal(lost, undefined, `cut after height ${height} (${facts}): ${lost}`);

for (const { seed, count, isFixed } of listRuns(CUTS))
  test(`a power cut loses no final block and no signature, seed ${seed}`, async (t) => {
    const facts: string[] = [];
    for await (const cut of cutOften(freshRoot(t), {
      seed: String(seed),
      cuts: count,
      isSynced: true,
      // It has leaves as well as rows.
      layout: 'sheets',
    })) {
      assertKept(cut);
      facts.push(cut.facts);
    }
    if (!isFixed) return;
    // A run in which nothing was lost would prove nothing.
    for (const loss of [/names of store/, /\d\.log \d/, /sign-state/])
      assert.ok(
        facts.some((fact) => loss.test(fact)),
        `no cut with ${loss}`,
      );
  });

test('a new store opens after a power cut at any moment of its first blocks', async (t) => {
  const root = freshRoot(t);
  let height = -1n;
  const watch = new DiskWatch<Known>(root, () => ({ height, votes: 0 }));
  t.after(() => watch.forget());
  const store = await openStore(join(root, DATA), fatal);
  for (let next = 0n; next < 3n; next++) {
    await store.commitBlock(toyBatch(next));
    height = next;
    watch.moment();
  }
  await store.close();
  watch.stop();
  const check = async (left: string, known: Known): Promise<void> => {
    const again = await openStore(join(left, DATA), fatal);
    await checkStore(again, { linksOf }).finally(() => again.close());
    assert.ok((again.tip()?.height ?? -1n) >= known.height, `the tip is ${again.tip()?.height}`);
  };
  for (const [i, moment] of watch.moments.entries())
    for (const { seed, count } of listRuns(4))
      for (let j = 0; j < count; j++)
        assertKept(await cutAt({ root, watch, check }, moment, `${seed}/${i}-${j}`));
});

// Validators and committees of past heights are those of then: a validator is suspended and let
// back in, the node starts again, and every height is asked for once more.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { present } from '../../core/src/assert.js';
import { ProtocolError } from '../../core/src/errors.js';
import { person } from '../../state/test/harness.js';
import { viewOf } from '../src/query/nodeView.js';
import type { NodeParts } from '../src/parts.js';
import { INDEX, rangeOf, SPACE } from '../src/store/keys.js';
import { openLevel } from '../src/store/level.js';
import { Cluster } from './cluster.js';
import { asksOf } from '../../rpc/test/methods/asks.js';

const options = { name: 'v2', roles: [], version: '0', addressOf: () => '' };

/** What is said of the validators of a height, without the height that the answer speaks of. */
async function told(parts: NodeParts, height: bigint) {
  const asks = asksOf(viewOf(parts, options));
  const { at: _, ...set } = await asks.chain_validators({ height });
  const { at: __, ...committee } = await asks.chain_committee({ height: height, round: 1 });
  return { set, committee };
}

/** Asks for each height before its block is made. */
function watch(parts: NodeParts) {
  const before = new Map<bigint, ReturnType<typeof told>>();
  const ask = (): void => {
    const next = parts.executor.at.parent.height + 1n;
    before.set(next, told(parts, next));
  };
  ask();
  parts.committer.onFinal(ask);
  return before;
}

/** What an older version did not write: the first of the records, or all. */
async function forget(dir: string, howMany: number): Promise<void> {
  const kv = await openLevel(join(dir, 'store'));
  const range = rangeOf(SPACE.index, Uint8Array.of(INDEX.validators));
  for await (const page of kv.pages({ ...range, limit: howMany }))
    await kv.write(
      page.map(([key]) => ({ key })),
      true,
    );
  await kv.close();
}

test('validators and committees of a past height are those of then, or refused', async () => {
  const cluster = new Cluster({ validators: 4 });
  try {
    await cluster.startAll();
    const parts = present(cluster.nodes.get('v2'), 'a node');
    const before = watch(parts);
    assert.ok(await cluster.reach(2n));
    const [centre, v1] = [person('centre'), cluster.idOf(person('v1'))];
    const inOut = { market: '', account: v1, reason: 'test' };
    for (const kind of ['suspend', 'readmit'] as const) {
      const { bytes } = cluster.tx(centre, kind, inOut as never);
      assert.equal((await parts.intake.submit(bytes)).status, 'accepted');
      assert.ok(await cluster.reach(cluster.height('v2') + 3n));
    }
    await cluster.stop('v2');
    const again = await cluster.start('v2');
    const tip = cluster.height('v2');
    const answers = new Set<string>();
    for (let height = 1n; height <= tip; height++) {
      const then = await present(before.get(height), 'asked before');
      assert.deepEqual(await told(again, height), then);
      answers.add(then.set.validators.map(({ status }) => status).join());
    }
    assert.equal(answers.size, 2);
    await cluster.stop('v2');
    await forget(join(cluster.dir, 'v2'), 1);
    const older = await cluster.start('v2');
    const refusal = await told(older, 1n).catch((error: unknown) => error);
    assert.ok(refusal instanceof ProtocolError && refusal.code === 'HISTORY_PRUNED');
    const from = BigInt(String(refusal.data?.from));
    assert.ok(from > 1n && from <= tip);
    await told(older, from);
    await assert.rejects(told(older, from - 1n));
  } finally {
    await cluster.close();
  }
});

// Those who sign twice are caught by the others, and the chain draws the consequences by itself
// (consensus 6.2): a centre that shows each half another block, a validator that votes twice.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { centresOf } from '../../state/src/centres/turns.js';
import { ACCOUNTS } from '../../state/src/schema.js';
import { person } from '../../state/test/harness.js';
import type { OpenLinks } from '../src/parts.js';
import { Cluster, keepBusy } from './cluster.js';
import { type Liar, twoBlocks, twoVotes } from './liars.js';

/** The chain is there once the cluster is. */
const lying =
  (how: (liar: Liar) => (links: OpenLinks) => OpenLinks, name: string) =>
  (links: OpenLinks): OpenLinks =>
    how({ chainId: cluster.genesis.chainId, seed: person(name).seed })(links);

const cluster = new Cluster({
  validators: 4,
  liars: { centre: lying(twoBlocks, 'centre'), v4: lying(twoVotes, 'v4') },
});

test('a centre with two blocks loses its office, a validator with two votes its duty', async () => {
  const rest = keepBusy(cluster);
  try {
    await cluster.startAll();
    const isOut = (): boolean => {
      const world = cluster.world('v1');
      const validator = world.get(ACCOUNTS, cluster.idOf(person('v4')));
      const [first] = centresOf(world).away;
      return first?.name === 'centre' && validator?.status === 'suspended';
    };
    assert.ok(await cluster.until(isOut));
    const world = cluster.world('v1');
    for (const name of ['standby', 'v1', 'v2', 'v3'])
      assert.equal(world.get(ACCOUNTS, cluster.idOf(person(name)))?.wrong, 0, name);
    assert.ok(await cluster.reach(cluster.height('v1') + 3n));
  } finally {
    rest();
    await cluster.close();
  }
});

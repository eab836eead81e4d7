// The journal holds what may still come into a block: not what was given up, nor what ran out while
// the node was away.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Money } from '../../core/src/amount.js';
import { person } from '../../state/test/harness.js';
import { until } from '../../test/support/until.js';
import type { NodeParts } from '../src/parts.js';
import { viewOf } from '../src/query/nodeView.js';
import type { KvWrite, WriteInTurn } from '../src/store/kv.js';
import { Refusals } from '../src/store/refusals.js';
import { Cluster } from './cluster.js';
import { MemoryKv } from './memoryStore.js';

const transfer = (cluster: Cluster, amount: bigint) =>
  cluster.tx(person('ann'), 'transfer', {
    market: '',
    to: cluster.idOf(person('bob')),
    amount: amount as Money,
    memo: new Uint8Array(0),
  });

const empties = ({ store }: NodeParts): Promise<true> =>
  until('an empty journal', async () => (await store.readJournal()).length === 0);

test('what is given up leaves the journal and keeps its code, also across a restart', async () => {
  const cluster = new Cluster({ validators: 1 });
  try {
    await cluster.startAll();
    assert.ok(await cluster.reach(1n));
    const centre = cluster.nodes.get('centre');
    assert.ok(centre);
    // Each is covered by the balance, and both are not.
    const both = [60_000_000n, 60_000_001n].map((amount) => transfer(cluster, amount));
    const answers = await Promise.all(both.map(({ bytes }) => centre.intake.submit(bytes)));
    assert.deepEqual(
      answers.map(({ status }) => status),
      ['accepted', 'accepted'],
    );
    assert.ok(await empties(centre));
    const late = transfer(cluster, 1n);
    await centre.store.journalTxs([late]);
    await cluster.stop('centre');
    cluster.skip(3_600_000n);
    const restarted = await cluster.start('centre');
    assert.ok(await empties(restarted));
    const view = viewOf(restarted, { name: 'centre', roles: [], version: '', addressOf: () => '' });
    const fates = [...both, late].map(({ id }) => {
      const found = view.txStatus(id);
      return found.status === 'rejected' ? found.code : found.status;
    });
    assert.deepEqual(fates.sort(), ['EXPIRED', 'INSUFFICIENT_FUNDS', 'final']);
    const unread = transfer(cluster, 2n);
    await restarted.store.journalTxs([unread]);
    assert.equal(view.txStatus(unread.id).status, 'pending');
  } finally {
    await cluster.close();
  }
});

test('only the newest codes are kept', async () => {
  const kv = new MemoryKv();
  const write: WriteInTurn = (writes) => kv.write(writes as KvWrite[]);
  const refusals = new Refusals(kv, write, 2);
  const ids = [9, 3, 7, 1].map((byte) => Uint8Array.of(byte));
  for (const [height, id] of ids.entries())
    await refusals.add([{ id, code: 'EXPIRED' }], BigInt(height));
  assert.deepEqual(
    ids.map((id) => refusals.find(id)),
    [undefined, undefined, 'EXPIRED', 'EXPIRED'],
  );
});

// The audit and the countersigner share one list of a period's contracts.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FakeView } from '../../../node/test/fakeView.js';
import { person, testGenesis } from '../../../state/test/harness.js';
import { MemoryKeep } from '../../src/agent/keep.js';
import { Auditor } from '../../src/audit/auditor.js';
import { OWN_KEY } from './household.js';

test('the contracts of a period are fetched once for each node and block', async () => {
  const view = new FakeView(testGenesis(['ann']));
  const own = { ...OWN_KEY, account: view.test.id(person('ann')), home: view };
  const auditor = new Auditor({ ...own, nodes: {} as never, keep: new MemoryKeep() });
  let calls = 0;
  const call = async () => ({ contracts: [{ market: 'spot', index: `${++calls}` }], signed: [] });
  const list = (name: string, height: bigint, period: bigint) =>
    auditor.listContracts(
      { name, call } as never,
      { height } as never,
      { market: 'spot', period } as never,
    );
  assert.deepEqual([await list('v1', 5n, 9n), await list('v1', 5n, 9n)], [[1n], [1n]]);
  assert.deepEqual(await list('v2', 5n, 9n), [2n]);
  assert.deepEqual(await list('v2', 6n, 9n), [3n]);
  assert.deepEqual(await list('v2', 6n, 10n), [4n]);
  auditor.reset();
  assert.deepEqual(await list('v2', 6n, 10n), [5n]);
});

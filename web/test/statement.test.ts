// A bill that the page asks for: a home of which nothing is settled accuses nobody, and a node of
// another chain proves nothing to it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Asked } from '../../rpc/src/client/given.js';
import type { Statement } from '../../bills/src/statement/form.js';
import { printAccount } from '../../core/src/ids.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import { homeChainOf } from '../../client/src/agent/homeChain.js';
import { FakeView } from '../../node/test/fakeView.js';
import { CleanRun, cleanGenesis } from '../../state/test/clean.js';
import { chooseFormat, person } from '../../state/test/harness.js';
import { statementTask } from '../src/belief/statement.js';
import { chainSince, nodeOf } from './chain.js';

test('a home of which nothing is settled has no bill, and no liar', async () => {
  const { view, node } = chainSince(60_000);
  view.block(1000n);
  const home = homeChainOf(view.genesis);
  const account = printAccount(view.test.id(person('ann')));
  const span = { from: '1970-01-01', to: '1970-01-01', zone: 'UTC' };
  const task = { is: 'statement', account, span, withNeighbours: false } as const;
  assert.deepEqual(await statementTask(task, { home, node }), { is: 'told', code: 'NOT_FOUND' });

  const other = chainSince(30_000);
  const foreign = { ...other.node, name: 'v2' } as Asked;
  await assert.rejects(statementTask(task, { home, node: foreign }), { code: 'WRONG_CHAIN' });
});

test('older rules have a bill that nothing proves; under newer ones it is a lie', async () => {
  for (const format of [3, NEWEST_VERSION]) {
    const genesis = { ...cleanGenesis(), ...chooseFormat(format) };
    const view = new FakeView(genesis);
    const run = new CleanRun({}, view);
    run.trade(1n, [{ seller: 'sun', buyer: 'shade', wh: 1000n }]);
    run.deliver(1n, { sun: [0n, 1000n], shade: [1000n, 0n] });
    run.now();
    const { node } = nodeOf(view, genesis);
    const call = async (name: string, params: never) => {
      const answer = await (node.call as (name: string, params: never) => Promise<object>)(
        name,
        params,
      );
      return name === 'chain_parameters' ? { ...answer, version: '3' } : answer;
    };
    const account = printAccount(run.id('shade'));
    const span = { from: '1970-01-01', to: '1970-01-01', zone: 'UTC' };
    const task = { is: 'statement', account, span, withNeighbours: false } as const;
    const asked = {
      home: homeChainOf(view.genesis),
      node: { name: 'v1', call } as unknown as Asked,
    };
    if (format === NEWEST_VERSION) {
      await assert.rejects(statementTask(task, asked), { code: 'BAD_PROOF' });
      continue;
    }
    const verdict = await statementTask(task, asked);
    assert.ok(verdict.is === 'told');
    const { statement } = verdict.value as unknown as { statement: Statement };
    assert.equal(statement.sum.boughtKwh, '1.000');
  }
});

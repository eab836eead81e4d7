// `busbar limits`: what no option names stays as it is; a pause lasts until there is a price again.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { testGenesis } from '../../state/test/harness.js';
import * as limits from '../src/commands/limits.js';
import { TestNode } from './testNode.js';

const PRICES = { feedIn: '0.08', retail: '0.30' };

async function checkLimits(t: TestContext, market: object): Promise<void> {
  const markets = [
    { id: 'spot', ...market },
    { id: 'plain', mechanism: 'uniform', params: PRICES },
  ];
  const genesis = testGenesis(['ann'], { markets });
  const node = await TestNode.start({ genesis, modules: [limits], keys: ['ann'] });
  t.after(() => node.stop());
  node.view.block(1000n);
  const key = ['--key', node.file('ann.json')];
  const now = async (): Promise<readonly unknown[]> => {
    const { sellFrom, buyUpTo, preferGreen } = await node.json('limits', ...key);
    return [sellFrom, buyUpTo, preferGreen];
  };
  assert.deepEqual(await now(), ['0.080', '0.300', 'no']);
  await node.json('limits', '--sell-from', '0.14', '--prefer-green', ...key);
  assert.deepEqual(await now(), ['0.140', '0.300', 'yes']);
  await node.json('limits', '--pause-buying', ...key);
  assert.deepEqual(await now(), ['0.140', 'paused', 'yes']);
  await node.json('limits', '--buy-up-to', '0,2', '--no-prefer-green', ...key);
  assert.deepEqual(await now(), ['0.140', '0.200', 'no']);
  const both = ['--sell-from', '0.1', '--pause-selling'];
  assert.equal(await node.refused('limits', ...both, ...key), 'USAGE');
  assert.equal(await node.refused('limits', '--market', 'plain', ...key), 'WRONG_MECHANISM');
}

test('limits are shown, changed one by one, paused and resumed', (t) =>
  checkLimits(t, { mechanism: 'metered', params: PRICES }));

test('settlement 12: limits work in the same way for residual sharing', (t) =>
  checkLimits(t, { mechanism: 'call', params: { ...PRICES, residualSharing: true } }));

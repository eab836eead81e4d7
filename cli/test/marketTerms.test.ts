// `busbar market propose`: what an operator names changes, and nothing else does.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { idOf } from '../../operator/src/arguments.js';
import { person, testGenesis } from '../../state/test/harness.js';
import * as market from '../src/commands/market.js';
import { TestNode } from './testNode.js';

test('a later change leaves what was approved before it and does not hold yet', async (t) => {
  const validators = [{ name: 'v1', organisation: 'v1', publicKey: toHex(person('v1').key) }];
  const genesis = testGenesis(['ann'], { validators });
  const node = await TestNode.start({ genesis, modules: [market], keys: ['v1'] });
  t.after(() => node.stop());
  node.view.block(1000n);
  const propose = (...more: string[]) =>
    node.json('market', 'propose', 'spot', ...more, '--key', node.file('v1.json'));
  const first = await propose('--param', 'retail=0.32');
  const second = await propose('--param', 'feedIn=0.09');
  assert.equal(second.changes, 'feedIn 0.08 -> 0.09');
  assert.equal(BigInt(String(second.period)), BigInt(String(first.period)) + 1n);
  const [, , newest] = node.view.chain.terms;
  assert.equal(newest?.market.params.retail, 320n);

  const same = ['market', 'propose', 'spot', '--param', 'feedIn=0.09'];
  assert.equal(await node.refused(...same, '--key', node.file('v1.json')), 'USAGE');
  const early = ['market', 'propose', 'spot', '--param', 'retail=0.4', '--from', '1970-01-02'];
  const { message } = await node.run([...early, '--key', node.file('v1.json'), '--dir', node.dir]);
  assert.match(message, /other parameters are already approved/);
  for (const from of ['03.04.2027', '2027-02-30', '2027-04', '1.5', '2027-04-03T25:00']) {
    const wrong = ['market', 'propose', 'spot', '--param', 'retail=0.4', '--from', from];
    const told = await node.run([...wrong, '--key', node.file('v1.json'), '--dir', node.dir]);
    assert.match(told.message, /expected a date or time, such as 2027-01-31/, from);
  }
  const dated = await propose('--param', 'retail=0.4', '--from', '1970-01-12T06:00+02:00');
  assert.equal(dated.from, '1970-01-12 04:00 UTC');
});

test('a higher order limit needs a new market', async (t) => {
  const validators = [{ name: 'v1', organisation: 'v1', publicKey: toHex(person('v1').key) }];
  const genesis = testGenesis(['ann'], { validators });
  const node = await TestNode.start({ genesis, modules: [market], keys: ['v1'] });
  t.after(() => node.stop());
  node.view.block(1000n);
  const higher = ['--param', 'maxOrders=100000', '--key', node.file('v1.json')];
  assert.notEqual(await node.refused('market', 'propose', 'spot', ...higher), undefined);
  const prices = ['--feed-in', '0.08', '--retail', '0.30'];
  await node.json('market', 'propose', 'large', '--mechanism', 'call', ...prices, ...higher);
  assert.equal(node.view.chain.terms.at(-1)?.market.params.maxOrders, 100_000);
});

test('under a least notice, the default date leaves time for the votes', async (t) => {
  const validators = ['v1', 'v2'].map((name) => ({ name, publicKey: toHex(person(name).key) }));
  const genesis = testGenesis(['ann'], { validators, consensus: { noticeDays: 10 } });
  const node = await TestNode.start({ genesis, modules: [market], keys: ['v1'] });
  t.after(() => node.stop());
  node.view.block(1000n);
  const key = ['--key', node.file('v1.json')];
  const approve = ({ id }: Readonly<Record<string, unknown>>): void => {
    const body = { market: '', change: idOf(String(id)), yes: true };
    node.view.block(node.view.tip().timeMs + 1n, [
      node.view.test.tx(person('v2'), 'approve', body),
    ]);
  };
  const dearer = ['market', 'propose', 'spot', '--param', 'retail=0.4', ...key];
  const { message } = await node.run([...dearer, '--from', '1970-01-08', '--dir', node.dir]);
  assert.match(message, /10 days of notice.* Give 1970-01-11 00:15 UTC or later/);
  assert.equal(await node.refused('market', 'withdraw', 'spot', ...key), 'USAGE');

  const proposed = await node.json(...dearer);
  assert.equal(proposed.from, '1970-01-14 00:15 UTC');
  approve(proposed);
  const withdrawn = await node.json('market', 'withdraw', 'spot', ...key);
  assert.deepEqual([withdrawn.from, withdrawn.changes], [proposed.from, 'retail 0.4 -> 0.3']);
  approve(withdrawn);
  assert.equal(node.view.chain.markets[0]?.params.retail, 300n);

  assert.equal(await node.refused('market', 'notice', '93', ...key), 'USAGE');
  approve(await node.json('market', 'notice', '1', ...key));
  const from = String(node.view.tip().timeMs + 10n * 86_400_000n);
  assert.deepEqual(await node.json('market', 'notice'), { days: '10', next: { days: '1', from } });
});

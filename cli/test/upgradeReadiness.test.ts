// `busbar upgrade propose` while some machines or homes do not know the new rules.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import type { RulesView } from '../../rpc/src/methods/rulesForm.js';
import { person, testGenesis } from '../../state/test/harness.js';
import * as changes from '../src/commands/changes.js';
import * as upgrade from '../src/commands/upgrade.js';
import { TestNode } from './testNode.js';

test('consensus 8.6d: an upgrade is proposed once all know it, or with --yes', async (t) => {
  const genesis = testGenesis(['ann', 'bob'], { format: 8 });
  const node = await TestNode.start({ genesis, modules: [upgrade, changes], keys: ['centre'] });
  t.after(() => node.stop());
  for (let timeMs = 100n; timeMs <= 2000n; timeMs += 100n) node.view.block(timeMs);
  const rules: RulesView = {
    machines: [{ publicKey: person('v1').key, name: 'v1', version: 9, seenAt: 1000n }],
    homes: [{ account: node.idOf('ann'), version: NEWEST_VERSION, seenAt: 1000n }],
  };
  Object.assign(node.view, { listRules: async () => rules });
  const place = ['--dir', node.dir, '--key', node.file('centre.json'), '--height', '100000'];
  const propose = (...more: string[]) => node.run(['upgrade', 'propose', ...place, ...more]);
  const readOpen = async () => JSON.stringify(await node.json('changes'));

  assert.equal((await propose('--to', '9')).code, undefined, 'all know version 9');
  const before = await readOpen();
  rules.homes = [...rules.homes, { account: node.idOf('bob'), version: null, seenAt: null }];
  const { code, message, said } = await propose();
  assert.equal(code, 'USAGE');
  assert.match(message, /--yes/);
  assert.match(said, /machine v1: knows version 9, last seen \d{4}-/);
  assert.ok(said.includes(`home ${node.idOf('bob')}: no version reported, never seen`));
  assert.ok(!said.includes(node.idOf('ann')));
  assert.equal(await readOpen(), before);

  assert.equal((await propose('--yes')).code, undefined);
  assert.notEqual(await readOpen(), before);
});

test('upgrade settings asks with one line for each setting, and proposes', async (t) => {
  const validators = [{ name: 'v1', organisation: 'v1', publicKey: toHex(person('v1').key) }];
  const genesis = testGenesis(['ann'], { format: 9, validators });
  const node = await TestNode.start({ genesis, modules: [upgrade], keys: ['v1'] });
  t.after(() => node.stop());
  for (let timeMs = 100n; timeMs <= 2000n; timeMs += 100n) node.view.block(timeMs);
  Object.assign(node.view, { listRules: async () => ({ machines: [], homes: [] }) });
  const run = (...args: string[]) =>
    node.run(['upgrade', ...args, '--dir', node.dir, '--key', node.file('v1.json')]);
  assert.match((await run('settings')).said, /^Proposing:\n {2}The newest rules\./m);
  const { proposed, left } = JSON.parse((await run('settings', '--yes', '--json')).out);
  assert.deepEqual(proposed[0].settings, ['rules']);
  // Retention deletes data, so it has a confirmation of its own.
  assert.deepEqual(left[0], { name: 'retention', market: '', state: 'ready' });
});

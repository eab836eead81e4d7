// `busbar changes`, `busbar approve`: what a validator reads before it votes, and what a vote does.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { allNamesIn } from '../../rpc/src/methods/changeWords.js';
import * as approve from '../src/commands/approve.js';
import * as changes from '../src/commands/changes.js';
import * as market from '../src/commands/market.js';
import * as withdraw from '../src/commands/withdraw.js';
import { TestNode } from './testNode.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';

const NEXT = NEWEST_VERSION + 1;
const VALIDATORS = ['v1', 'v2', 'v3', 'v4'].map((name) => ({
  ...{ name, organisation: name },
  publicKey: toHex(person(name).key),
}));

test('validators see what is proposed, and their votes decide it', async (t) => {
  const genesis = testGenesis(['ann'], { validators: VALIDATORS });
  const keys = ['ann', 'v2', 'v3', 'v4'];
  const node = await TestNode.start({ genesis, modules: [changes, approve], keys });
  t.after(() => node.stop());
  node.view.block(1000n);
  const { test: chain } = node.view;
  const proposal = chain.tx(person('v1'), 'upgrade', { market: '', version: NEXT, height: 100n });
  node.view.block(2000n, [proposal]);
  const id = toHex(proposal.id);
  const ask = async (...args: string[]) => {
    const { out, code } = await node.run([...args, '--dir', node.dir]);
    assert.equal(code, undefined);
    return out;
  };
  const list = await ask('changes');
  assert.match(list, new RegExp(`rules version ${NEXT} from height 100\\b`));
  assert.match(list, /for: v1\n/);
  assert.match(list, /needs 2 more approvals before .*; not voted yet: v\d, v\d, v\d/);

  const vote = (name: string, ...more: string[]) =>
    ['approve', id.slice(0, 8), '--key', node.file(`${name}.json`), ...more] as const;
  assert.equal(await node.refused(...vote('ann', '--yes')), 'NOT_ALLOWED');
  // Nobody is there to answer.
  assert.equal(await node.refused(...vote('v2')), 'USAGE');
  assert.equal(
    await node.refused('approve', 'ffff', '--yes', ...vote('v2').slice(2)),
    'UNKNOWN_CHANGE',
  );
  await node.json(...vote('v2', '--yes', '--against'));
  assert.match(await ask('changes'), /against: v2\n {2}needs 2 more/);
  await node.json(...vote('v3', '--yes'));
  await node.json(...vote('v4', '--yes'));
  assert.equal(await ask('changes'), 'proposals: none\n');
  assert.match(await ask('changes', '--all'), /accepted in block \d+/);
});

test('a centre that validates has the name of the validator; rules know both', async (t) => {
  const publicKey = toHex(person('centre').key);
  const validators = [{ name: 'oak', organisation: 'oak', publicKey }];
  const genesis = testGenesis(['ann'], { validators });
  const node = await TestNode.start({ genesis, modules: [changes], keys: [] });
  t.after(() => node.stop());
  const { view } = node;
  view.block(1000n);
  const body = { market: '', version: NEXT, height: 100n };
  view.block(2000n, [view.test.tx(person('centre'), 'upgrade', body)]);
  const { out } = await node.run(['changes', '--all', '--dir', node.dir]);
  assert.match(out, /proposed by oak, .*\n {2}for: oak\n/);
  const namesOf = allNamesIn(view.world(), view.chain.chainId);
  assert.deepEqual(namesOf(view.test.id(person('centre'))), ['oak', 'centre']);
});

test('a proposer withdraws a proposal by command, and the list says so', async (t) => {
  const genesis = testGenesis(['ann'], { validators: VALIDATORS });
  const modules = [changes, approve, withdraw];
  const node = await TestNode.start({ genesis, modules, keys: ['v1', 'v2'] });
  t.after(() => node.stop());
  node.view.block(1000n);
  const body = { market: '', version: NEXT, height: 100n };
  const proposal = node.view.test.tx(person('v1'), 'upgrade', body);
  node.view.block(2000n, [proposal]);
  const signed = (name: string) => [
    toHex(proposal.id).slice(0, 8),
    '--key',
    node.file(`${name}.json`),
  ];
  const other = await node.run(['withdraw', ...signed('v2'), '--dir', node.dir]);
  assert.equal(other.code, 'NOT_ALLOWED');
  assert.match(other.message, /only its proposer, v1, can withdraw/);
  assert.equal((await node.json('withdraw', ...signed('v1'))).change, toHex(proposal.id));
  const { out } = await node.run(['changes', '--all', '--dir', node.dir]);
  assert.match(out, /withdrawn in block \d+/);
  assert.equal(await node.refused('approve', ...signed('v2'), '--yes'), 'UNKNOWN_CHANGE');
});

test('a withdrawn proposal is shown against the terms of its own time', async (t) => {
  const genesis = testGenesis(['ann'], { validators: VALIDATORS });
  const modules = [changes, approve, withdraw, market];
  const node = await TestNode.start({ genesis, modules, keys: ['v1', 'v2', 'v3'] });
  t.after(() => node.stop());
  node.view.block(1000n);
  const key = (name: string) => ['--key', node.file(`${name}.json`)];
  const propose = async (...more: string[]) =>
    String((await node.json('market', 'propose', 'spot', ...more, ...key('v1'))).id);
  await node.json('withdraw', await propose('--retail', '4'), ...key('v1'));
  const id = await propose('--retail', '0.4', '--from', '1970-01-03');
  for (const name of ['v2', 'v3']) await node.json('approve', id, '--yes', ...key(name));
  const { out } = await node.run(['changes', '--all', '--dir', node.dir]);
  assert.match(out, /retail 0.3 -> 0.4\n.*accepted.*retail 0.3 -> 4\n.*withdrawn/s);
});

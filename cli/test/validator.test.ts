// `busbar validator`: from the consent of a household to a place among the validators, and back.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { person, testGenesis } from '../../state/test/harness.js';
import * as admit from '../src/commands/admit.js';
import * as approve from '../src/commands/approve.js';
import * as validator from '../src/commands/validator.js';
import { TestNode } from './testNode.js';

const OWN = ['v1', 'v2', 'v3', 'v4'];
const VALIDATORS = OWN.map((name) => ({
  ...{ name, organisation: name },
  publicKey: toHex(person(name).key),
}));

test('a household gives its credit to its node, which joins and leaves by votes', async (t) => {
  const genesis = testGenesis(['ann', 'bob'], { validators: VALIDATORS });
  const modules = [admit, approve, validator];
  const node = await TestNode.start({
    genesis,
    modules,
    keys: [...OWN, 'centre', 'ann', 'oak', 'elm'],
  });
  t.after(() => node.stop());
  node.view.block(1000n);
  const key = (name: string) => ['--key', node.file(`${name}.json`)];
  const names = async (): Promise<unknown> => {
    node.view.block(node.view.tip().timeMs + 10n);
    node.view.block(node.view.tip().timeMs + 10n);
    const { validators } = await node.json('validator', 'list');
    return (validators as { name: string }[]).map(({ name }) => name).sort();
  };
  const decide = async ({ id }: Record<string, unknown>): Promise<void> => {
    for (const name of ['v2', 'v3', 'v4'])
      await node.json('approve', String(id), '--yes', ...key(name));
  };

  const apply = ['validator', 'apply', '--name', 'oak', ...key('oak')];
  assert.equal(await node.refused(...apply), 'UNKNOWN_ACCOUNT');
  await node.json('admit', '--key-of', node.file('oak.json'), '--role', 'full', ...key('centre'));
  const oak = node.idOf('oak');
  const { credit } = await node.json('validator', 'consent', oak, ...key('ann'));
  // The consent names one node: it is of no use to another.
  const other = ['validator', 'consent', node.idOf('v1'), ...key('ann')];
  const stolen = String((await node.json(...other)).credit);
  assert.equal(await node.refused(...apply, '--credit', stolen), 'BAD_SIGNATURE');
  assert.equal(await node.refused(...apply, '--credit', oak), 'USAGE');

  await decide(await node.json(...apply, '--credit', String(credit)));
  assert.deepEqual(await names(), ['oak', ...OWN]);
  // A household has one validator, and who asks for another one learns which it is.
  await node.json('admit', '--key-of', node.file('elm.json'), '--role', 'full', ...key('centre'));
  const again = await node.json('validator', 'consent', node.idOf('elm'), ...key('ann'));
  const second = ['validator', 'apply', '--name', 'elm', ...key('elm')];
  const { message } = await node.run([
    ...second,
    '--credit',
    String(again.credit),
    '--dir',
    node.dir,
  ]);
  assert.match(
    message,
    /validator oak, which must leave first: busbar validator leave bb1\w+ --reason/,
  );
  const leave = ['validator', 'leave', '--reason', 'moved away'];
  assert.equal(await node.refused(...leave, 'nobody', ...key('v1')), 'NO_VALIDATOR');
  await decide(await node.json(...leave, 'oak', ...key('v1')));
  assert.deepEqual(await names(), OWN);
});

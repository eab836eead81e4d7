// The election of the first proposer, as an operator and a household see it (consensus 3.9).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CleanRun } from '../../state/test/clean.js';
import {
  createElectionGenesis,
  ELECTION_OPTIONS,
  runFirstTerm,
} from '../../state/test/elections.js';
import { nextHeight } from '../../node/src/engine/height.js';
import { person } from '../../state/test/harness.js';
import * as approve from '../src/commands/approve.js';
import * as validator from '../src/commands/validator.js';
import { HOME_TOKEN, TestNode } from './testNode.js';

test('consensus 3.9: after a vote, the winner proposes and earns the grant', async (t) => {
  const keys = ['v1', 'v2', 'v3'];
  const genesis = createElectionGenesis({});
  const node = await TestNode.start({ genesis, modules: [validator, approve], keys });
  t.after(() => node.stop());
  const show = async (...more: readonly string[]): Promise<string> =>
    (await node.run(['validator', 'election', '--dir', node.dir, ...more])).out;
  const signedBy = (name: string): readonly string[] => ['--key', node.file(`${name}.json`)];
  assert.match(await show(), /There is no election/);
  for (const bad of [['month'], ['9000'], ['1', '--min-kwh', '0']])
    assert.equal(await node.refused('validator', 'elect', ...bad, ...signedBy('v1')), 'USAGE');
  const { id } = await node.json('validator', 'elect', '1', '--min-kwh', '1', ...signedBy('v1'));
  for (const name of ['v2', 'v3'])
    await node.json('approve', String(id), '--yes', ...signedBy(name));

  const run = new CleanRun(ELECTION_OPTIONS, node.view);
  runFirstTerm(run);
  assert.match(await show(), /v2 +proposes first[\s\S]*v3 +out: too little metered energy/);
  const [first = assert.fail()] = nextHeight(run.chain.at).proposers;
  assert.deepEqual(first, person('v2').key);
  run.chain.proposer = first;
  run.deliver(5n, { shade: [1500n, 0n] });
  assert.ok(run.available('v2') > 0n, 'block grants');
  assert.match(await show('--json'), /"uncoveredWh": ?"\d+"/);
  assert.doesNotMatch(await show('--json', '--token', HOME_TOKEN), /uncoveredWh/);
});

// A home program beside nodes that answer as release 0.9.0 did.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as homeRun from '../../cli/src/commands/home.js';
import { runCommand } from '../../cli/test/run.js';
import type { Methods } from '../../rpc/src/server/method.js';
import { Community } from './community.js';

const PROFILE = { uses: 0.1, makes: 0.6 };
const OUTDATED = /old runs an older release of Busbar/;
const old = ({ light_update: _update, light_witness: _witness, ...methods }: Methods) => methods;

test('a home names an older node, and verifies through another', async (t) => {
  const nodes = { old, current: undefined };
  const community = await Community.open({ homes: ['ann'], rate: 'step', nodes });
  t.after(() => community.close());
  const [dir, log] = [community.folder('ann', PROFILE), [] as string[]];
  const ann = await community.start(dir, log);
  await community.advanceUntil('a proved state', () => ann.status.proved ?? undefined);
  assert.deepEqual([ann.status.outdatedNodes, ann.status.attention], [['old'], []]);
  assert.equal(log.filter((line) => OUTDATED.test(line)).length, 1);
  const { out } = await runCommand([homeRun], ['home', 'status', '--dir', dir]);
  assert.match(out, OUTDATED);
  assert.match(out, /from node current/);
});

test('with only an older node, a home verifies nothing, and blames nobody', async (t) => {
  const community = await Community.open({ homes: ['ann'], rate: 'step', nodes: { old } });
  t.after(() => community.close());
  const ann = await community.start(community.folder('ann', PROFILE));
  const warning = await community.advanceUntil('a warning', () => ann.status.attention[0]);
  assert.match(warning, OUTDATED);
  const { attention, proved, money, audit, nodes } = ann.status;
  assert.deepEqual([attention.length, proved, money, audit?.balanceAt], [1, null, null, null]);
  assert.match(nodes[0]?.state ?? '', OUTDATED);
});

// `why` and `/ready` count the validators that can vote, long before a block is overdue.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { served } from '../../rpc/src/methods/serve.js';
import { until } from '../../test/support/until.js';
import { viewOf } from '../src/query/nodeView.js';
import { Cluster } from './cluster.js';

function readHealth(cluster: Cluster, name: string) {
  const parts = cluster.nodes.get(name) ?? assert.fail(name);
  const view = viewOf(parts, { name, roles: [], version: '0', addressOf: () => '' });
  const { blocked, causes } = view.why();
  const text = causes.map(({ code, detail }) => `${code}: ${detail}`).join('\n');
  return { blocked, text, unready: served(view).port.unready() };
}

test('consensus 3a.6: a connected validator without its sign-state is not counted', async (t) => {
  const cluster = new Cluster({ validators: 4, followers: ['full'], rate: 1, maxIdleMs: 600_000 });
  t.after(() => cluster.close());
  await cluster.startAll();
  await cluster.start('full');
  assert.ok(await cluster.reach(2n));
  assert.ok(await cluster.until(({ mempool }) => mempool.size === 0));
  const names = ['v1', 'v2', 'full'];
  const waitFor = (name: string, holds: (health: ReturnType<typeof readHealth>) => boolean) =>
    until(
      () => `${name}: ${JSON.stringify(readHealth(cluster, name))}`,
      () => holds(readHealth(cluster, name)),
    );
  await cluster.stop('v4');
  for (const name of names)
    await waitFor(name, ({ text, unready }) => !unready && /v4.*: not connected/.test(text));

  await cluster.stop('v1');
  rmSync(join(cluster.dir, 'v1', 'sign-state'));
  await cluster.start('v1');
  for (const name of names)
    await waitFor(
      name,
      ({ blocked, text, unready }) =>
        blocked && unready === 'halted' && /missing: v[14], v[14]$/m.test(text),
    );
  await waitFor('v1', ({ text }) => /^SIGN_STATE: .*assert-unused --height \d+/.test(text));
  for (const name of ['v2', 'full'])
    await waitFor(name, ({ text }) => /v1.*: not voting .* assert-unused/.test(text));

  await cluster.start('v4');
  for (const name of names) await waitFor(name, ({ blocked, unready }) => !blocked && !unready);
});

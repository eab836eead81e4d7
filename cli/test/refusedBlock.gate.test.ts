// A neighbour's machine beside a sole validator that signs a block with a false balance.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { buildLying, type Lie } from '../../client/test/audit/lies.js';
import { equalBytes } from '../../core/src/bytes.js';
import { printAccount } from '../../core/src/ids.js';
import { requestCentreRole } from '../../launcher/src/setup/takeOver.js';
import type { NodeParts } from '../../node/src/parts.js';
import { viewOf } from '../../node/src/query/nodeView.js';
import { Cluster, quietLog } from '../../node/test/cluster.js';
import { connectTo } from '../../operator/src/connection/client.js';
import { createActor } from '../../operator/src/signing/submit.js';
import { served } from '../../rpc/src/methods/serve.js';
import { createRpcServer } from '../../rpc/src/server/server.js';
import { BALANCES } from '../../state/src/schema.js';
import { person } from '../../state/test/harness.js';
import * as account from '../src/commands/account.js';
import * as verify from '../src/commands/verify.js';
import { runCommand } from './run.js';

const OPTIONS = { name: '', roles: ['full'], version: '0', addressOf: () => '' };
const EURO = 1_000_000n;

/** These nodes take a euro from Ann whenever they write her balance. */
function corrupt(cluster: Cluster): void {
  const ann = cluster.idOf(person('ann'));
  const lie: Lie = ({ table, key, value }) =>
    table === BALANCES && equalBytes(key, ann)
      ? { ...value, available: value.available - EURO }
      : table === BALANCES
        ? { ...value, available: value.available + EURO }
        : undefined;
  for (const name of cluster.names) {
    const { executor } = cluster.nodes.get(name) ?? assert.fail();
    const [build, execute] = [executor.build.bind(executor), executor.execute.bind(executor)];
    executor.build = (wish) => buildLying(lie, undefined as never, () => build(wish)).built;
    executor.execute = (...given) =>
      buildLying(lie, undefined as never, () => execute(...given)).built;
  }
}

async function serve(t: TestContext, node: NodeParts): Promise<string> {
  const tokens = [{ token: 'own', scopes: ['read', 'trade', 'operate'] as const }];
  const server = await createRpcServer({ ...served(viewOf(node, OPTIONS)), tokens });
  t.after(() => server.close());
  return server.listen();
}

function assertRefusal(node: NodeParts, height: bigint): void {
  const view = viewOf(node, OPTIONS);
  const { blocked, causes } = view.why();
  const text = causes.map(({ detail }) => detail).join('\n');
  assert.ok(blocked && view.degraded().includes('SAFETY_ALARM'), text);
  assert.match(text, new RegExp(`signed block ${height}, .* wrong books.* Keep the folder`));
  assert.doesNotMatch(text, /delete|snapshot/i);
}

test('consensus 3.4c: a machine keeps and exports the last honest balances', async (t) => {
  const errors: string[] = [];
  const cluster = new Cluster({
    validators: 1,
    followers: ['live', 'late'],
    log: (name) => ({ ...quietLog, error: (_, text) => void errors.push(`${name}: ${text}`) }),
  });
  t.after(() => cluster.close());
  await cluster.startAll();
  const live = await cluster.start('live');
  const [ann, bob] = [cluster.idOf(person('ann')), cluster.idOf(person('bob'))];
  const pay = (amount: bigint) => {
    const body = { market: '', to: bob, amount, memo: new Uint8Array(0) };
    const { bytes } = cluster.tx(person('ann'), 'transfer', body as never);
    return cluster.nodes.get('centre')?.intake.submit(bytes);
  };
  await pay(5n * EURO);
  const readAnn = ({ executor }: NodeParts) => executor.world().get(BALANCES, ann)?.available;
  assert.ok(await cluster.until((node) => readAnn(node) === 95n * EURO));
  assert.equal(live.refused.height, undefined);

  corrupt(cluster);
  await pay(EURO);
  assert.ok(await cluster.until(() => live.refused.height !== undefined));
  const height = live.refused.height ?? assert.fail();
  assertRefusal(live, height);
  // A machine that was off gets the block by sync.
  const late = await cluster.start('late');
  assert.ok(await cluster.until(() => late.refused.height === height));
  assertRefusal(late, height);
  assert.equal(late.standing.trouble(), 'halted');
  const logged = errors.filter((line) => /only validator .* keep this folder/.test(line));
  assert.deepEqual(
    logged.map((line) => line.split(':')[0]),
    ['live', 'late'],
  );

  for (const name of [...cluster.nodes.keys()]) await cluster.stop(name);
  const alone = await cluster.start('live');
  assertRefusal(alone, height);

  const url = await serve(t, alone);
  const client = connectTo({ url, token: 'own' });
  const signer = { publicKey: person('live').key, sign: () => assert.fail('nothing is proposed') };
  const actor = await createActor(client, await client.call('chain_parameters', {}), signer);
  await assert.rejects(requestCentreRole(actor, join(cluster.dir, 'node.toml')), {
    code: 'SAFETY_ALARM',
    message: new RegExp(`cannot take over: it has refused block ${height} `),
  });

  const [genesis, file] = [join(cluster.dir, 'genesis.json'), join(cluster.dir, 'balances.json')];
  writeFileSync(genesis, JSON.stringify(cluster.genesisJson));
  const place = ['--rpc', url, '--token', 'own', '--genesis', genesis];
  const exported = await runCommand([account], ['account', 'balances', '--out', file, ...place]);
  assert.equal(exported.code, undefined, exported.message);
  const listed = await runCommand([account], ['account', 'balances', '--json', ...place]);
  const own = { account: printAccount(ann), available: `${95n * EURO}`, locked: '0', arrears: '0' };
  assert.ok(listed.out.includes(JSON.stringify(own)), listed.out);
  const { out } = await runCommand([verify], ['verify', file, '--genesis', genesis]);
  assert.match(out, new RegExp(`${printAccount(ann)} +available 95 CNY`));
  assert.match(out, new RegExp(`${printAccount(bob)} +available 105 CNY`));
  assert.match(out, /sum of \d+ accounts: available 300 CNY/);
  assert.match(out, new RegExp(`proved +block ${height - 1n} `));
});

// A real home reports its alarm to a lying node, and the console's routes repeat the finding.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import * as home from '../../cli/src/commands/home.js';
import { runCommand } from '../../cli/test/run.js';
import { printAccount } from '../../core/src/ids.js';
import { HOME_MAX_FINDING_BYTES } from '../../core/src/alarmLimits.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { readAlarm } from '../../home/src/run/auditing.js';
import { openScene, type Scene } from '../../home/test/lyingScene.js';
import { connectTo } from '../../operator/src/connection/client.js';
import { clientOfHome } from '../../operator/src/connection/ownHome.js';
import { served } from '../../rpc/src/methods/serve.js';
import { createRpcServer } from '../../rpc/src/server/server.js';
import { person } from '../../state/test/harness.js';
import { until } from '../../test/support/until.js';
import { checkAlarms } from '../src/members/alarms.js';
import { alarmRoutes } from '../src/console/routes/alarms.js';
import { openRegister } from '../src/office/openRegister.js';
import { addMember } from '../src/register/members.js';

/** The operator's side of the scene's node, and a token of Bob's. */
async function openOffice(t: TestContext, { community, view, ann, bob, dir }: Scene) {
  const meter = printAccount(view.test.id(person('ann meter')));
  const server = await createRpcServer({
    ...served(view),
    tokens: [
      { token: 'operator', scopes: ['read', 'trade', 'operate'] },
      { token: 'bob', scopes: ['read', 'trade'], accounts: [bob.account, meter] },
    ],
  });
  t.after(() => server.close());
  const url = await server.listen();
  const [client, asBob] = [connectTo({ url, token: 'operator' }), connectTo({ url, token: 'bob' })];
  const config = join(community.dir, 'node.toml');
  writeFileSync(
    config,
    `name = "node"\ndataDir = "data"\ngenesis = ${JSON.stringify(homePaths(dir).genesis)}\n`,
  );
  const register = openRegister(community.dir, { create: true });
  t.after(() => register.close());
  const member = addMember(register, { name: 'Member 1', account: ann.account });
  const list = () => checkAlarms({ register, client, config });
  return { client, asBob, meter, member, list };
}

test('joining 1.7: the console shows an alarm until its owner dismisses it', async (t) => {
  const scene = await openScene(t, 'metered', 'sheets');
  const { community, chain, ann, bob, dir, periodMs } = scene;
  const { client, asBob, meter, member, list } = await openOffice(t, scene);
  assert.deepEqual(await list(), []);

  chain.lie = 'fee';
  const [shown] = await community.advanceUntil(
    'the report',
    async () => ((await list()).length > 0 ? list() : undefined),
    periodMs / 3,
  );
  const { differences, file = '' } = readAlarm(homePaths(dir).alarm) ?? assert.fail();
  assert.deepEqual([shown?.name, shown?.member], ['Member 1', member.id]);
  assert.ok(shown?.verdict?.status === 'bill');
  const { subject, found, expected, startMs } = shown.verdict.differences[0] ?? assert.fail();
  assert.deepEqual(
    [subject, BigInt(found) - BigInt(expected), startMs],
    ['fees', 7n, Number(differences[0]?.startMs)],
  );
  const finding = readFileSync(file, 'utf8');
  const save = async (account: string) =>
    alarmRoutes.alarms_finding.run({ client } as never, { account });
  assert.equal(new TextDecoder().decode((await save(ann.account)).bytes), finding);
  await assert.rejects(save(bob.account), { code: 'NOT_FOUND' });

  // Nobody else reports, withdraws or reads it, also not through the home's own port.
  const withdraw = { account: ann.account, alarm: null };
  for (const caller of [client, asBob])
    await assert.rejects(caller.call('home_reportAlarm', withdraw), { code: 'NOT_ALLOWED' });
  await assert.rejects(
    clientOfHome(dir, {}).call('home_reportAlarm', withdraw),
    /a home program cannot answer/,
  );
  await assert.rejects(asBob.call('home_alarms', {}), { code: 'RPC_TOKEN' });
  const claim = { subject: 'fees', expected: '1', found: '2', isLimit: false };
  const report = (text: string | undefined, account = bob.account) =>
    asBob.call('home_reportAlarm', {
      account,
      alarm: { differences: [claim, { ...claim, subject: 'constructor' }], finding: text },
    });
  await assert.rejects(report(undefined, meter), { code: 'NOT_ALLOWED' });
  await assert.rejects(report(' '.repeat(HOME_MAX_FINDING_BYTES + 1)), /Too big/);

  // A claim that its file does not bear out is never shown as proved.
  const json = JSON.parse(finding);
  const change = (fields: object): string => JSON.stringify({ ...json, ...fields });
  for (const [text, status] of [
    [undefined, undefined],
    [finding, 'notRepeated'],
    [finding.slice(0, 500), 'damaged'],
    [change({ input: '{}' }), 'damaged'],
    [change({ leaves: [] }), 'unsigned'],
    [change({ chainId: '00'.repeat(32) }), 'otherChain'],
  ] as const) {
    await report(text);
    const { verdict, claimed, name } = (await list())[1] ?? assert.fail();
    assert.deepEqual([verdict?.status, claimed.differences.length, name], [status, 1, bob.account]);
  }
  // A home that starts without an alarm withdraws whatever stands in its name.
  await bob.close();
  await community.start(join(community.dir, 'bob'));
  await community.advanceUntil('the withdrawal', async () => (await list()).length === 1);

  await runCommand([home], ['home', 'dismiss', '--dir', dir]);
  await community.advanceBy(60_000);
  await until('no report', async () => (await list()).length === 0);
});

// What a reconciliation finds on a chain with bids, grants and money in its genesis file.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import * as points from '../../cli/src/commands/points.js';
import { community, moveIn, trade } from '../../cli/test/community.js';
import { openClient } from '../../operator/src/connection/client.js';
import { openCentre } from '../../operator/src/signing/submit.js';
import { listPointsDue } from '../src/bank/pointsDue.js';
import { reconcilePoints } from '../src/bank/reconcilePoints.js';
import { closeBilling } from '../src/billing/runs.js';
import { readBalance } from '../src/ledger/balances.js';
import { topUpInCash } from '../src/members/accounts.js';
import { openRegister } from '../src/office/openRegister.js';
import { comparePoints } from '../src/prepaid/agreement.js';
import type { Register } from '../src/register/database.js';
import { addMember } from '../src/register/members.js';
import type { Office } from '../src/register/office.js';

async function start(t: TestContext, given?: Register) {
  const registers: Register[] = [];
  t.after(() => registers[0]?.close());
  const { node, run } = await community(t, [points], {
    grants: '500',
    params: { grants: { cleanKwh: '0.013' } },
    modules: { points: true },
  });
  if (given === undefined) registers.push(openRegister(node.dir, { create: true }));
  const options = { dir: node.dir, key: node.file('centre.json') };
  const office: Office = {
    register: given ?? registers[0] ?? assert.fail(),
    client: openClient(options),
    config: node.file('node.toml'),
    openCentre: () => openCentre(options),
    publicUrl: '',
  };
  return { node, run, office };
}

test('a close posts the balances of the genesis file and the grants', async (t) => {
  const { run, office } = await start(t);
  trade(run);
  moveIn(run);
  const before = await comparePoints(office);
  const grants = before.differences.find(({ kind }) => kind === 'grants')?.cents ?? 0n;
  assert.ok(!before.isAgreed && grants < 0n);
  await closeBilling(office, { to: '1970-01-01', allowNoAddress: true });
  assert.equal(readBalance(office.register, 'writeOffs'), -grants);
  const after = await comparePoints(office);
  assert.ok(
    after.isAgreed,
    JSON.stringify(after.differences.map(({ kind, cents }) => `${kind} ${cents}`)),
  );
  await reconcilePoints(office);
  assert.deepEqual(await comparePoints(office), after);
});

test('a top-up that a restored chain has lost is owed to the member again', async (t) => {
  const { node, office } = await start(t);
  const { register } = office;
  const { id } = addMember(register, { name: 'Member 1', account: node.idOf('sun') });
  await topUpInCash(office, { id, amount: '20', reference: 'ab'.repeat(16) });
  await reconcilePoints(office);
  const restored = (await start(t, register)).office;
  assert.ok(!(await comparePoints(restored)).isAgreed);
  assert.equal(await reconcilePoints(restored), 1);
  assert.ok((await comparePoints(restored)).isAgreed);
  assert.equal(readBalance(register, 'cash'), 2000n);
  assert.deepEqual(listPointsDue(register), [{ member: id, name: 'Member 1', cents: -2000n }]);
});

// Safeguards that hold without any setting, also in a register that `setup` has not made.
import assert from 'node:assert/strict';
import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { isFollowed } from '../../community/src/backups/claim.js';
import { createRecoveryCode } from '../../community/src/recovery/code.js';
import { ROUTES } from '../../community/src/console/routeTable.js';
import { writeCommunity } from '../../community/src/register/community.js';
import { addMember, listMembers } from '../../community/src/register/members.js';
import { savePoint } from '../../community/src/register/points.js';
import { createDay, startCommunity } from '../../community/test/billedCommunity.js';
import { DAY_MS } from '../../core/src/time.js';
import { loadOptions } from '../../node/src/config.js';
import { writeKeyFile } from '../../platform/src/keyfile.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { listTaskFindings } from '../src/register/tasks.js';
import { createRegisterFolder, searchFiles } from './registerFolder.js';

test('a wrong date deletes no former member, although no option limits the clock', (t) => {
  let nowMs = Date.parse('2026-05-01');
  const { register } = createRegisterFolder(t, () => nowMs);
  register.transact(() => {
    const member = addMember(register, { name: 'Member 1' }).id;
    const lastDay = parseDay('2026-04-30');
    savePoint(register, { id: 'P1', direction: 'consumption', member, lastDay });
  });
  const countAfter = (days: number): number => {
    nowMs += days * DAY_MS;
    register.transact(() => undefined);
    return listMembers(register).length;
  };
  assert.deepEqual([countAfter(7300), countAfter(-7300)], [1, 1]);
  // The same date, reached in steps that are believed.
  for (let step = 0; step < 182; step++) countAfter(40);
  assert.equal(countAfter(20), 0);
});

test('an erasure names the folders that were set aside, and deletes them on request', async (t) => {
  const { dir, root, register, run, json } = createRegisterFolder(t);
  const [first, second] = ['Zora Quenzel', 'Yann Pirol'].map(
    (name) => register.transact(() => addMember(register, { name })).number,
  );
  const aside = `${dir}.set-aside-1`;
  cpSync(dir, aside, { recursive: true });
  assert.ok((await run('members', 'erase', `${first}`, '--yes')).out.includes(aside));
  assert.notDeepEqual(searchFiles(root, 'Quenzel'), []);
  await json('members', 'erase', `${second}`, '--yes', '--delete-set-aside');
  assert.deepEqual([existsSync(aside), searchFiles(root, 'Pirol')], [false, []]);
});

test("an erasure leaves another community's folder that was set aside", async (t) => {
  const { dir, register, write, json } = createRegisterFolder(t);
  const { number } = register.transact(() => addMember(register, { name: 'Zora Quenzel' }));
  const aside = `${dir}.set-aside-1`;
  cpSync(dir, aside, { recursive: true });
  write('node.set-aside-1/genesis.json', JSON.stringify(testGenesis([], { name: 'other' })));
  const { remains } = await json('members', 'erase', `${number}`, '--yes', '--delete-set-aside');
  assert.deepEqual([existsSync(aside), remains.join().includes(aside)], [true, false]);
});

/** A folder with a register and a node that may use an unencrypted key. */
function createNodeFolder(t: TestContext, demo: boolean) {
  const folder = createRegisterFolder(t);
  const { seed: secret, key: publicKey } = person('v1');
  writeKeyFile(join(folder.dir, 'key.json'), { kind: 'ed25519', secret, publicKey }, 'plain');
  folder.write('node/genesis.json', JSON.stringify(testGenesis([], { demo })));
  const options = 'name = "v1"\ndataDir = "data"\ngenesis = "genesis.json"\n';
  const keys = '[keys]\nfile = "key.json"\nallowPlain = true\n';
  return { ...folder, config: folder.write('node/node.toml', options + keys) };
}

test("an erasure deletes a set-aside folder only if it has the node's genesis file", async (t) => {
  const { dir, register, json } = createNodeFolder(t, true);
  const aside = `${dir}.set-aside-1`;
  const erase = (name: string) => {
    const { number } = register.transact(() => addMember(register, { name }));
    return json('members', 'erase', `${number}`, '--yes', '--delete-set-aside');
  };
  cpSync(dir, aside, { recursive: true, filter: (path) => !path.endsWith('genesis.json') });
  await erase('Zora Quenzel');
  assert.ok(existsSync(aside));
  cpSync(join(dir, 'genesis.json'), join(aside, 'genesis.json'));
  await erase('Yann Pirol');
  assert.ok(!existsSync(aside));
});

test('keys.allowPlain waives the backups and their encryption only on a demo chain', async (t) => {
  for (const demo of [true, false]) {
    const { root, config, run } = createNodeFolder(t, demo);
    assert.equal(isFollowed(config, loadOptions(config)), !demo);
    const { code } = await run('backup', join(root, 'node.backup'));
    assert.equal(code, demo ? undefined : 'NOT_READY');
  }
});

test("doctor names a script's unencrypted backups until it has given the code", async (t) => {
  const { root, dir, config, register, json } = createNodeFolder(t, false);
  const listRemedies = async () => (await listTaskFindings(config)).map(({ next }) => next).join();
  register.run('INSERT INTO backups VALUES (?, 0)', join(dir, 'backups', 'daily.backup'));
  assert.doesNotMatch(await listRemedies(), /--recovery-code/);
  await json('backup', join(root, 'plain.backup'));
  assert.match(await listRemedies(), /busbar backup FILE --recovery-code/);
  await json('backup', join(root, 'new.backup'), '--recovery-code', createRecoveryCode(register));
  assert.doesNotMatch(await listRemedies(), /--recovery-code/);
});

test("a script's debit file leaves out an invoice that was never sent", async (t) => {
  const { community, register, office, edit } = await startCommunity(t, { currency: 'EUR' });
  writeCommunity(register, { creditorId: 'AT61ZZZ01234567890' });
  edit(2, { iban: 'AT483200000012345864', mandate: 'M-2', mandateDate: '2025-01-01' });
  community.import(...createDay('2025-04-01'));
  await community.close('2025-04-01');
  const { params, run } = ROUTES.bank_plan;
  const plan = await run({ ...office, isScript: true } as never, params.parse({ kind: 'debit' }));
  assert.equal(plan.count, 0);
  assert.match(JSON.stringify(plan.leftOut.map(({ hindrance }) => hindrance)), /unsent/);
});

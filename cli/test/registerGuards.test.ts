// The register asks before it deletes data, brings a member back, or counts a meter twice.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addMember } from '../../community/src/register/members.js';
import { savePoint } from '../../community/src/register/points.js';
import { createCommunity, formatCurve } from './importCommunity.js';

test('a shorter retention names what it would delete, and needs --yes', async (t) => {
  const { run, json, importText } = createCommunity(t);
  importText(formatCurve({ day: '2025-05-01', days: 2, kwh: () => 1 }));
  await json('members', 'retention', '--value-months', '600');
  const { code, message } = await run('members', 'retention', '--value-months', '3');
  assert.equal(code, 'CHECK_FAILED');
  assert.match(message, /values before \d{4}-\d\d-01 \(2 days\).*--yes/);
  assert.equal((await run('members', 'retention', '--invoice-years', '7')).code, 'CHECK_FAILED');
  assert.deepEqual(await json('members', 'retention'), { valueMonths: 600, invoiceYears: 10 });
  await json('members', 'retention', '--value-months', '3', '--yes');
  assert.equal((await json('members', 'retention')).valueMonths, 3);
});

test('the first list after an erasure warns of each new member', async (t) => {
  const { run, json, write } = createCommunity(t, { points: [] });
  const old = write('old.csv', 'name\nAnn Quenzel\nBen Brook\n');
  await json('members', 'import', old);
  await json('members', 'erase', 'Ann Quenzel', '--yes');
  for (const attempt of [1, 2]) {
    const { code, out } = await run('members', 'import', old);
    assert.deepEqual(
      [code, out.match(/^warning: .*erased/gm)?.length],
      ['CHECK_FAILED', 1],
      `${attempt}`,
    );
  }
  await json('members', 'import', write('new.csv', 'name\nBen Brook\n'));
  await json('members', 'import', write('new.csv', 'name\nBen Brook\nCleo Dale\n'));
});

test('a member with an account is not erased while the node cannot say its balance', async (t) => {
  const { register, run, json } = createCommunity(t, { points: [] });
  register.run("DELETE FROM meta WHERE name = 'settings'");
  addMember(register, { name: 'Ann', account: 'bb1ann' });
  assert.match((await run('members', 'erase', 'Ann', '--yes')).message, /balance is unknown/);
  await json('members', 'erase', 'Ann', '--yes', '--force');
});

test("a member's new point with the values of their old one is a question", (t) => {
  const { register, ask } = createCommunity(t);
  const curve = { day: '2026-05-01', kwh: (quarter: number) => quarter / 100 };
  const idle = { day: '2026-05-02', kwh: () => 0 };
  for (const id of ['P3', 'P4']) savePoint(register, { id, direction: 'consumption', member: 1 });
  assert.deepEqual([ask(curve), ask(idle), ask({ ...curve, point: 'P2' })], [[], [], []]);
  assert.deepEqual(ask({ ...idle, point: 'P4' }), []);
  assert.deepEqual(ask({ ...curve, point: 'P3' }), ['pointNumber']);
  assert.deepEqual(ask({ ...curve, point: 'P3' }, { accept: ['pointNumber'] }), []);
});

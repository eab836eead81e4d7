// Erasure, export, retention and backups of the register. Every file is searched for marked data.
import assert from 'node:assert/strict';
import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { DAY_MS } from '../../core/src/time.js';
import { writeKeyFile } from '../../platform/src/keyfile.js';
import { prepareViews } from '../../community/src/console/prepareViews.js';
import { locateRegister } from '../../community/src/register/database.js';
import { addErasures, computeErasureMark } from '../../community/src/register/erasureList.js';
import { importData } from '../../community/src/importing/importData.js';
import { addMember, listMembers, type Member } from '../../community/src/register/members.js';
import { savePoint } from '../../community/src/register/points.js';
import { person } from '../../state/test/harness.js';
import {
  createRegisterFolder,
  formatValues,
  readMetered,
  searchFiles,
  trustDate,
} from './registerFolder.js';
import { createRecoveryCode } from '../../community/src/recovery/code.js';

const LIST = `name,address,mail,iban,point,direction,from,to
Marked Member,Marked Road 1,marked@example.org,AT611904300234573201,ATMARKED01,consumption,,
Marked Member,,,,ATMOVED002,consumption,,2026-04-01
Member 2,Road 2,,,ATMOVED002,consumption,2026-04-02,
Member 2,,,,ATSTAYS003,consumption,,
`;
const FIRST = { from: '2026-03-31T22:00Z', count: 96, kwh: '7.654321' };
const SECOND = { from: '2026-04-01T22:00Z', count: 96, kwh: '0.25' };
const MARKED_VALUE = Buffer.from((7_654_321).toString(16).padStart(16, '0'), 'hex');

async function createCommunity(t: TestContext) {
  const folder = createRegisterFolder(t);
  const { root, dir, register, write, json } = folder;
  await json('members', 'import', write('list.csv', LIST));
  await json('members', 'edit', 'M1', 'address=Marked Lane 2');
  write('in/all.csv', formatValues({ ATMARKED01: FIRST, ATMOVED002: FIRST, ATSTAYS003: SECOND }));
  write('in/ATMARKED01.csv', formatValues({ ATMARKED01: { ...SECOND, kwh: FIRST.kwh } }));
  write('in/other.csv', formatValues({ ATMOVED002: SECOND }));
  await json('import', join(root, 'in'));
  const [member] = listMembers(register) as [Member];
  const marks = [
    'Marked',
    'marked@',
    'AT611904',
    'ATMARKED',
    FIRST.kwh,
    MARKED_VALUE,
    member.secret,
  ];
  const countMarks = (below = dir) => marks.filter((m) => searchFiles(below, m).length > 0).length;
  assert.equal(countMarks(), marks.length);
  return { ...folder, member, countMarks };
}

test('erasure leaves no trace in any file, and spares everybody else', async (t) => {
  const { root, dir, register, run, json, countMarks } = await createCommunity(t);
  assert.equal((await run('members', 'erase', 'M1')).code, 'CHECK_FAILED');
  assert.equal(listMembers(register).length, 2);
  const unbilled = await run('members', 'erase', 'M1', '--yes');
  assert.match(unbilled.message, /2026-04-01 on are not billed.*--force/);
  const erasure = await json('members', 'erase', 'M1', '--yes', '--force');
  assert.deepEqual([erasure.points, erasure.days, erasure.sourceFiles], [2, 2, 2]);
  assert.match(erasure.remains.join(), /imported file .*all\.csv.*can be recomputed/);
  assert.equal(countMarks(), 0);
  for (const id of ['ATMOVED002', 'ATSTAYS003'])
    assert.equal(readMetered(register, id, '2026-04-02')?.microKwh[0], 250_000n);
  assert.equal(searchFiles(locateRegister(dir).sources, 'ATMOVED002').length, 1);
  await json('import', join(root, 'in'));
  assert.equal(countMarks(), 0, 'importing the files again brings nothing back');
});

test("an erasure prepares the console's views again, without the member", async (t) => {
  const { register, json, member, countMarks } = await createCommunity(t);
  register.run("INSERT INTO operators VALUES ('operator 1', x'', x'', 'treasurer')");
  const listDays = (text: string): unknown[] =>
    register.all('SELECT subject, day FROM day_results WHERE instr(value, ?) ORDER BY 1, 2', text);
  prepareViews(register);
  const [own, others] = [`"member":${member.id}}`, listDays('ATSTAYS003')];
  assert.ok(listDays(own).length > 0 && others.length > 1);
  await json('members', 'erase', 'M1', '--yes', '--force');
  // The first day had only the erased member's values, so billing now begins on the second.
  assert.deepEqual(listDays('ATSTAYS003'), others.slice(1));
  assert.deepEqual([listDays(own), countMarks()], [[], 0]);
});

test('an erasure that was interrupted is finished when the register is opened', async (t) => {
  const { dir, member, json, countMarks } = await createCommunity(t);
  addErasures(locateRegister(dir).erasures, [computeErasureMark(member)]);
  assert.equal((await json('members', 'list')).members.length, 1);
  assert.equal(countMarks(), 0);
});

test("an export has all of a member's values and none of the next holder's", async (t) => {
  const { json } = await createCommunity(t);
  const { member, values } = await json('members', 'export', 'M1');
  assert.equal(member.secret.length, 64);
  assert.deepEqual(
    values.map(
      (day: { point: string; day: string; kwh: string[] }) =>
        `${day.point} ${day.day} ${day.kwh[95]}`,
    ),
    ['ATMARKED01 2026-04-01', 'ATMARKED01 2026-04-02', 'ATMOVED002 2026-04-01'].map(
      (day) => `${day} 7.654321`,
    ),
  );
});

test('a backup restores the register, and later erasures are applied again', async (t) => {
  const { root, dir, register, write, run, json, countMarks } = await createCommunity(t);
  write('node/node.toml', 'dataDir = "data"\nname = "v1"\n[keys]\nfile = "key.json"\n');
  const { seed, key } = person('v1');
  writeKeyFile(join(dir, 'key.json'), { kind: 'ed25519', secret: seed, publicKey: key }, 'plain');
  const backup = join(root, 'node.backup');
  assert.equal((await run('backup', backup)).code, 'NOT_READY');
  const withCode = ['--recovery-code', createRecoveryCode(register)];
  await json('backup', backup, ...withCode);
  const restore = async (name: string, ...args: string[]) => {
    const to = join(root, name);
    const { code, message, said } = await run('restore', ...args, ...withCode, '--dir', to);
    assert.equal(code, undefined, message);
    const { members } = await json('members', 'list', '--dir', to);
    return { said, counts: [members.length, countMarks(to)] };
  };
  assert.deepEqual((await restore('whole', backup)).counts, [2, 7]);
  write('node/data/invitations.json', '{"invitations":[{"number":4,"name":"MARKED member"}]}');
  const { remains } = await json('members', 'erase', 'M1', '--yes', '--force');
  assert.match(remains.join(), /the backup .*node\.backup .*node\.backup\.erasures.*--withdraw 4/);
  assert.equal(countMarks(), 0);
  assert.deepEqual((await restore('beside', backup)).counts, [1, 0]);
  const moved = join(root, 'moved.backup');
  renameSync(backup, moved);
  rmSync(`${backup}.erasures`);
  assert.match((await restore('alone', moved)).said, /erase them again/);
  const given = await restore('given', moved, '--erasures', locateRegister(dir).erasures);
  assert.deepEqual(given.counts, [1, 0]);
});

test('retention deletes old values and former members with the next write', (t) => {
  let nowMs = Date.UTC(2030, 0, 10);
  const { dir, register, write } = createRegisterFolder(t, () => nowMs);
  const point = { direction: 'consumption', lastDay: Date.UTC(2026, 3, 30) / DAY_MS } as const;
  savePoint(register, {
    ...point,
    id: 'ATMARKED01',
    member: addMember(register, { name: 'Marked' }).id,
  });
  const member = addMember(register, { name: 'Member 2' }).id;
  savePoint(register, { id: 'ATSTAYS003', direction: 'consumption', member });
  const old = write('old.csv', formatValues({ ATMARKED01: FIRST, ATSTAYS003: FIRST }));
  const recent = write(
    'new.csv',
    formatValues({ ATSTAYS003: { ...SECOND, from: '2029-04-01T22:00Z' } }),
  );
  importData(register, [old, recent]);
  const pass = (days: number): void => {
    nowMs += days * DAY_MS;
    trustDate(register);
    addMember(register, { name: 'Member 3' });
  };
  pass(89);
  assert.ok(readMetered(register, 'ATSTAYS003', '2026-04-01'), 'it is recent');
  pass(2);
  assert.ok(readMetered(register, 'ATSTAYS003', '2026-04-01'), 'it is not billed');
  const april = Date.UTC(2026, 3) / DAY_MS;
  register.run(
    `INSERT INTO runs (run, firstDay, lastDay, key, tariffs, lastSource, firstCorrectedDay,
     isClosed) VALUES (1, ?, ?, 'dynamic', '[]', 0, 0, 1)`,
    ...[april, april + 29],
  );
  pass(1);
  for (const mark of ['Marked', 'ATMARKED', FIRST.kwh, MARKED_VALUE])
    assert.deepEqual(searchFiles(dir, mark), []);
  assert.ok(readMetered(register, 'ATSTAYS003', '2029-04-02'));
  assert.equal(importData(register, [old]).values.new, 0);
});

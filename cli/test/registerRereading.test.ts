// Files that are imported more than once, and the register on unusual machines.
import assert from 'node:assert/strict';
import { chownSync, readdirSync, renameSync, statSync } from 'node:fs';
import Module from 'node:module';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { zipSync } from 'fflate';
import { readMeterBook, recordMeter } from '../../community/src/members/meterBook.js';
import { locateRegister } from '../../community/src/register/database.js';
import { addMember } from '../../community/src/register/members.js';
import { normalisePoint, savePoint } from '../../community/src/register/points.js';
import { hasRegister } from '../../community/src/office/openRegister.js';
import { listSources } from '../../community/src/register/sources.js';
import { FolderWatcher } from '../../community/src/inbox/watchFolder.js';
import { findSourceFault } from '../../community/src/sharing/auditSources.js';
import { createRegisterFolder, formatValues, readMetered, searchFiles } from './registerFolder.js';

const POINT = 'AT0099990000000000000000000000001';
const DAY = { from: '2026-03-31T22:00Z', count: 96, kwh: '0.25' };
const formatTable = (names: string): string =>
  `${names}\n2026-04-01 12:00;200\n2026-04-01 12:15;200\n`;

function createCommunity(t: TestContext) {
  const folder = createRegisterFolder(t);
  const { register } = folder;
  const member = addMember(register, { name: 'Member 1' }).id;
  for (const direction of ['consumption', 'generation'] as const)
    savePoint(register, { id: POINT, direction, member });
  const listDirections = (): string[] =>
    register.all<{ direction: string }>('SELECT * FROM deliveries').map((row) => row.direction);
  const listFaults = (): string[] =>
    listSources(register).flatMap((source) => findSourceFault(register, source) ?? []);
  const readNoon = () => readMetered(register, POINT, '2026-04-01')?.microKwh[48];
  return { ...folder, listDirections, listFaults, readNoon };
}

test('other --columns replace a reading, and the audit reads the file with them', async (t) => {
  const { write, json, listDirections, listFaults } = createCommunity(t);
  const file = write(`${POINT}.csv`, formatTable('time;Lieferung (Wh)'));
  await json('import', file, '--columns', 'load=Lieferung (Wh)');
  await json('import', file, '--columns', 'pv=Lieferung (Wh)');
  assert.deepEqual([listDirections(), listFaults()], [['generation'], []]);
});

test('a file that is renamed to state its direction replaces its first reading', async (t) => {
  const { root, register, write, json, listDirections, listFaults } = createCommunity(t);
  const file = write(`${POINT}.csv`, formatTable('time;Wh'));
  await json('import', file, '--yes');
  // An earlier release guessed without a question, and so recorded no answer.
  register.run('UPDATE sources SET options = ?', '{}');
  const renamed = join(root, `${POINT} production.csv`);
  renameSync(file, renamed);
  await json('import', renamed);
  assert.deepEqual([listDirections(), listFaults()], [['generation'], []]);
});

test('a folder does not undo the options with which one of its files was read', async (t) => {
  const { root, register, write, json, readNoon } = createCommunity(t);
  const file = write(`in/${POINT}.csv`, formatTable('time;load'));
  await json('import', file, '--unit', 'Wh');
  await json('import', join(root, 'in'));
  const watcher = new FolderWatcher(join(root, 'in'));
  assert.equal(
    (await watcher.poll(register, {})) ?? (await watcher.poll(register, {}))?.files.length,
    1,
  );
  assert.equal(readNoon(), 200_000n);
  await json('import', file, '--yes');
  assert.equal(readNoon(), 200_000_000n);
});

test("a column of UTC times is not read in the community's zone", async (t) => {
  const { register, write, json } = createCommunity(t);
  await json('import', write(`${POINT}.csv`, formatTable('Timestamp (UTC);load (Wh)')));
  assert.equal(readMetered(register, POINT, '2026-04-01')?.microKwh.indexOf(200_000n), 56);
});

test('--keep-unknown does not bring an erased member back from a known file', async (t) => {
  const { dir, write, json } = createCommunity(t);
  const file = write('a.csv', formatValues({ [POINT]: DAY }));
  await json('import', file, '--keep-unknown');
  await json('members', 'erase', 'M1', '--yes', '--force');
  await json('import', file, '--keep-unknown');
  assert.deepEqual(searchFiles(dir, POINT), []);
});

test('erasure finds a name inside a workbook', async (t) => {
  const { dir, register, write, json } = createCommunity(t);
  addMember(register, { name: 'Marked Member' });
  const formatRow = (line: string): string =>
    `<row>${line.replace(/([^,]+),?/g, '<c t="str"><v>$1</v></c>')}</row>`;
  const lines = ['Marked Member', ...formatValues({ [POINT]: DAY }).split('\n')];
  const workbook = zipSync({
    'xl/workbook.xml': Buffer.from('<w><sheets><sheet name="a" r:id="1"/></sheets></w>'),
    'xl/_rels/workbook.xml.rels': Buffer.from('<r><Relationship Id="1" Target="a.xml"/></r>'),
    'xl/a.xml': Buffer.from(`<s>${lines.map(formatRow).join('')}</s>`),
  });
  assert.ok((await json('import', write('a.xlsx', workbook))).files[0].isStored);
  await json('members', 'erase', 'M2', '--yes');
  const { sources } = locateRegister(dir);
  const extracts = listSources(register).map(({ extract = [] }) => Buffer.from(extract));
  assert.deepEqual(readdirSync(sources), [extracts[0]?.toString('hex')]);
  assert.deepEqual(searchFiles(sources, 'Marked'), []);
});

test('a point that is held again keeps the settings that are not given', async (t) => {
  const { json } = createCommunity(t);
  const edit = ['members', 'edit', 'M1', `point=${POINT}`, 'direction=consumption'];
  await json(...edit, 'fraction=40%', 'rank=2', 'to=2026-04-30');
  const { points } = await json(...edit, 'from=2026-05-01', 'factor=50%');
  const { to, factor, fraction, rank } = points[1];
  assert.deepEqual([to, factor, fraction, rank], [null, '50%', '40%', 2]);
});

test('what root writes belongs to the node', {
  skip: process.getuid?.() !== 0 && 'only root can give files away',
}, async (t) => {
  const { dir, write, json } = createCommunity(t);
  chownSync(dir, 1234, 1234);
  await json('import', write('a.csv', formatValues({ [POINT]: DAY })));
  const names = readdirSync(dir, { recursive: true, encoding: 'utf8' });
  assert.deepEqual(new Set(names.map((name) => statSync(join(dir, name)).uid)), new Set([1234]));
});

test('without SQLite, a plain meter leaves no register that later commands fail on', (t) => {
  const { root: dir } = createRegisterFolder(t);
  t.mock.method(Module.prototype, 'require', () => assert.fail('no binary'));
  const meter = { number: '000000000001', stored: '000000000001', salt: undefined };
  recordMeter({ dir }, { account: 'bb1', name: 'Member 1', ...meter });
  assert.deepEqual([hasRegister(dir), readMeterBook({ dir }).findName('bb1')], [false, '']);
});

test('a hold that was shortened cannot be removed and leave its values behind', async (t) => {
  const { write, run, json } = createCommunity(t);
  await json('import', write('a.csv', formatValues({ [POINT]: DAY })));
  const edit = ['members', 'edit', 'M1', `point=${POINT}`];
  await json(...edit, 'to=2026-03-01');
  assert.equal((await run(...edit, '--remove-point')).code, 'CONFLICT');
});

test('a lone row in the hour that the clocks repeat is named', async (t) => {
  const { write, json } = createCommunity(t);
  const file = write('a.csv', `ts,point,direction,kwh\n2026-10-25 02:15,${POINT},consumption,1\n`);
  assert.match((await json('import', file)).files[0].notes.join(), /occurs twice.*offset/);
});

test('a source whose point name release 0.7.0 garbled still passes the audit', async (t) => {
  const { register, write, json, listFaults } = createCommunity(t);
  const member = addMember(register, { name: 'Member 2' }).id;
  savePoint(register, { id: 'Größe', direction: 'consumption', member });
  await json('import', write('a.csv', Buffer.from(formatValues({ Größe: DAY }), 'latin1')));
  assert.deepEqual(listFaults(), []);
  register.run('UPDATE deliveries SET point = ?', normalisePoint('Gr鲞e'));
  assert.equal(listFaults().length, 1);
  register.run('UPDATE sources SET reading = NULL');
  assert.deepEqual(listFaults(), []);
});

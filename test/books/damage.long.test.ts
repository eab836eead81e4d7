// Reliability D31: each kind of damage to a sole validator, with what finds and repairs it.
// The gate runs: /^a damaged record of the state/
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { after, beforeEach, test } from 'node:test';
import { backUpCommunity, listBackups } from '../../community/src/backups/backUp.js';
import { saveContinuous } from '../../community/src/backups/continuous.js';
import { useRegister } from '../../community/src/office/openRegister.js';
import { updateCopy } from '../../community/src/recovery/update.js';
import { listMembers } from '../../community/src/register/members.js';
import { storeSourceFile } from '../../community/src/register/sources.js';
import { formatEnglish } from '../../messages/src/explainedError.js';
import { inspectStore, inspectStoreFiles } from '../../node/src/backup/checkStore.js';
import { listSegments } from '../../node/src/backup/logFile.js';
import { type PackedFile, writePack } from '../../node/src/backup/pack.js';
import { listChains, listStoreCopies } from '../../node/src/backup/repository.js';
import { restoreBackup } from '../../node/src/backup/restore.js';
import { gatherNodeFiles, saveBackup } from '../../node/src/backup/save.js';
import { findState } from '../../node/src/backup/state.js';
import { useStoreFiles } from '../../node/src/backup/store.js';
import { loadOptions } from '../../node/src/config.js';
import { readOwnGenesis } from '../../node/src/process/genesisFile.js';
import { openCopyFiles } from '../../node/src/registerCopy/files.js';
import { unseal } from '../../node/src/store/envelope.js';
import { heightKey, rangeOf, SPACE } from '../../node/src/store/keys.js';
import { openLevel } from '../../node/src/store/level.js';
import { withStore } from '../../node/src/store/stopped.js';
import { listBackupFindings } from '../../operator/src/doctor/backups.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { hashContent } from '../../platform/src/fileGroup.js';
import { formatLocalUrl } from '../../community/src/office/open.js';
import { TestConsole } from '../../community/test/console.js';
import { examine } from '../../operator/src/doctor/examine.js';
import { readRealMs } from '../support/followClock.js';
import { setClock } from './site.js';
import { until } from '../support/until.js';
import { APRIL, DamagedSite } from './damagedSite.js';
import { flipBit } from './flipBit.js';

const community = await DamagedSite.create();
after(() => community.stop().then(community.remove));
beforeEach(() => community.rewind());
const { config, dataDir, dir, root } = community;
const genesis = readOwnGenesis(loadOptions(config));
const store = join(dataDir, 'store');
const database = join(dir, 'register', 'register.db');
const april = join(dir, 'register', 'sources', hashContent(Buffer.from(APRIL)));

const backUpNow = () => community.site.call('backups_create', {});
const readHeight = async () => BigInt((await community.readStatus()).height.final);
const readStoredHeight = (at = dataDir) => withStore(at, async (opened) => opened.tip()?.height);
const listInStore = (form: RegExp): string[] =>
  readdirSync(store)
    .filter((name) => form.test(name))
    .map((name) => join(store, name));
const readReport = (): string =>
  community
    .listFindings()
    .flatMap(({ why }) => why.map(formatEnglish))
    .join(' ');
const askDoctor = (): string =>
  listBackupFindings(loadOptions(config), false)
    .map(({ what }) => what)
    .join(' ');
const listAttention = async (): Promise<string[]> =>
  (await community.site.call('attention', {})).map(({ kind }) => kind);

/** Starts the node, and damages a record of the state in the table that this start writes. */
async function startWithDamagedLeaf(): Promise<void> {
  const kv = await openLevel(store);
  await kv.compact({ from: Uint8Array.of(0), to: Uint8Array.of(0xff) });
  const records = (await Array.fromAsync(kv.pages(rangeOf(SPACE.state)))).flat();
  // No block has changed it since genesis. Written again, it lies in the next table.
  const [key, value] = records.find((one) => unseal(...one).height === 1n) ?? assert.fail();
  await kv.write([{ key, value }], true);
  await kv.close();
  const old = listInStore(/\.ldb$/);
  await community.start();
  const [table = assert.fail()] = listInStore(/\.ldb$/).filter((one) => !old.includes(one));
  await until('the first check', () => !existsSync(join(dataDir, 'tables-unchecked')));
  // A record's checksum does not compress.
  flipBit(table, readFileSync(table).indexOf(value.subarray(-8)));
}

const spoilState = () => community.spoilRecord(rangeOf(SPACE.state).from);

test('a damaged record of the state is kept out of the backup, and written again', async () => {
  await startWithDamagedLeaf();
  await backUpNow();
  assert.match(readReport(), /state (are|were) damaged/);
  await until('the repair', () => /have been repaired/.test(readReport()));
  await backUpNow();
  assert.ok((await listAttention()).includes('repaired'));
  const height = await readHeight();
  await community.stop();
  assert.match(askDoctor(), /have been repaired/);
  assert.equal(await inspectStore(dataDir, { genesis }), undefined);
  await community.restore();
  assert.ok((await readHeight()) >= height);
});

test('the daily watch repairs the state without a backup to alert it', async () => {
  await startWithDamagedLeaf();
  await community.skipDay();
  await until('the repair', () => /have been repaired/.test(readReport()));
});

test('a table that is damaged after its backup is written again from it', async () => {
  await community.start();
  await backUpNow();
  const [table = assert.fail()] = listInStore(/\.ldb$/);
  const sound = readFileSync(table);
  flipBit(table, 100);
  await community.passDay();
  assert.deepEqual(readFileSync(table), sound);
  assert.match(readReport(), /have been repaired/);
});

for (const name of [/^MANIFEST/, /^CURRENT$/])
  test(`a damaged ${name.source} leaves the sound copy, and a start rebuilds`, async () => {
    await community.start();
    flipBit(listInStore(name)[0] ?? '', 12);
    for (let day = 0; day < 2; day++) await community.passDay();
    await backUpCommunity(community.site.office);
    await until('the report', async () => (await listAttention()).includes('degraded'));
    assert.ok((await listAttention()).includes('damage'));
    await assert.rejects(community.site.call('backups_download', {}), { code: 'STORE_DAMAGED' });
    const height = await readHeight();
    await community.stop();
    assert.match(askDoctor(), /are damaged .* restart Busbar/);
    await community.start();
    assert.ok((await readHeight()) >= height);
    assert.deepEqual((await community.readStatus()).degraded, []);
    assert.match(readReport(), /^[^(]*have been repaired[^(]*$/);
    for (let day = 0; day < 8; day++) await community.passDay();
    assert.ok(!existsSync(join(dataDir, 'before-rebuild')));
  });

test('points that verify nothing do not replace the last sound copy', async () => {
  const height = await readStoredHeight();
  await community.spoilRecord(heightKey(SPACE.block, 2n));
  for (let i = 0; i < 3; i++)
    await useRegister(dir, (register) => backUpCommunity({ config, register }));
  await community.restore();
  await community.stop();
  assert.equal(await inspectStore(dataDir, { genesis, height: height ?? 0n }), undefined);
});

test("a start gets back the blocks that the end of LevelDB's log has lost", async () => {
  await community.start();
  await community.skipDay();
  const height = await readHeight();
  await community.stop();
  flipBit(listInStore(/\.log$/)[0] ?? '', 20);
  await community.start();
  assert.ok((await readHeight()) >= height);
  assert.match(readReport(), /have been repaired/);
});

test('without a backup, a start rebuilds the state from the blocks, and loses none', async () => {
  rmSync(community.usb, { recursive: true });
  await spoilState();
  await community.start();
  assert.match(readReport(), /have been repaired/);
  await community.stop();
  await community.spoilRecord(heightKey(SPACE.block, 2n));
  const height = await readStoredHeight();
  await assert.rejects(community.start(), { code: 'STORE_DAMAGED', message: /Delete nothing/ });
  assert.equal(await readStoredHeight(), height);
});

test('a restore rebuilds the state where every copy of an older backup is damaged', async () => {
  const height = (await readStoredHeight()) ?? 0n;
  await spoilState();
  await useRegister(dir, (register) => backUpCommunity({ config, register }));
  const [chain = ''] = await listChains(community.repository);
  const [, ...older] = await listStoreCopies(chain);
  for (const { path } of [...older, ...(await listSegments(chain))]) rmSync(path);
  const file = join(root, 'old.backup');
  await useStoreFiles(dataDir, (blocks) =>
    writePack(file, [...gatherNodeFiles(config, undefined), ...blocks]),
  );
  await community.restore();
  await community.stop();
  assert.equal(await inspectStore(dataDir, { genesis, height }), undefined);
  rmSync(community.usb, { recursive: true });
  await restoreBackup(file, join(root, 'from-file'), async () => undefined);
  assert.equal(await inspectStore(join(root, 'from-file', 'data'), { genesis, height }), undefined);
});

test('a damaged imported file is repaired before its group is stored, and daily', async () => {
  const { register } = await community.start();
  flipBit(april, 5000);
  register.transact(() => {
    for (let i = 0; i < 512; i++) {
      const bytes = Buffer.from(`file ${i}`);
      const hash = Buffer.from(hashContent(bytes), 'hex');
      const sql = `INSERT INTO sources (hash, salt, name, format, options, importedMs, isStored)
        VALUES (?, x'', 'a.csv', 'csv', '{}', 1, 1)`;
      register.run(sql, hash);
      storeSourceFile(register, hash, bytes);
    }
  });
  await saveContinuous(community.site.office, { what: 'changes' });
  assert.equal(readFileSync(april, 'utf8'), APRIL);
  for (const spoil of [() => flipBit(april, 6000), () => rmSync(april)]) {
    spoil();
    await community.passDay();
    assert.equal(readFileSync(april, 'utf8'), APRIL);
  }
  assert.match(readReport(), /copy of 3 imported files was damaged, and has been repaired/);
});

test('one that no backup has is reported, also after a restore, until it is imported', async () => {
  await community.start();
  const text = APRIL.replace('0,110', '0,111');
  await community.importFile('corrected.csv', text);
  const copy = join(dir, 'register', 'sources', hashContent(Buffer.from(text)));
  flipBit(copy, 5000);
  await backUpNow();
  assert.match(readReport(), /no backup has a sound one: \S*corrected\.csv\./);
  assert.ok((await listAttention()).includes('damage'));
  await community.restore();
  assert.ok(!existsSync(copy));
  assert.match(readReport(), /no backup has a sound one/);
  const imports = await community.importFile('corrected.csv', text);
  assert.ok(imports[0]?.notes.some(({ reason }) => reason === 'errors.damage.copyRepaired'));
  assert.equal(readFileSync(copy, 'utf8'), text);
  assert.match(readReport(), /^The stored copy of 1 imported file was damaged[^:]*$/);
});

/** Another process reads the file, because closing it would drop this one's locks. */
function findInFile(path: string, text: string): number[] {
  const found = execFileSync('grep', ['-aboF', text, path], {
    env: { ...process.env, LC_ALL: 'C' },
  });
  return String(found)
    .trim()
    .split('\n')
    .map((line) => Number.parseInt(line, 10));
}

test('a damaged row reaches neither the backup nor the neighbours', async () => {
  await community.start();
  await backUpNow();
  for (const at of findInFile(database, 'Side Road 7a')) flipBit(database, at + 10);
  await assert.rejects(backUpNow(), { code: 'BACKUP_FAILING', message: /register is damaged/ });
  const copy = useRegister(dir, (register) => updateCopy(register, openCopyFiles(dataDir), {}));
  await assert.rejects(copy, { message: /checksum of members/ });
  const change = community.site.call('members_save', { details: { name: 'Later' } });
  await assert.rejects(change, { code: 'BACKUP_FAILING', message: /would be lost/ });
  await community.restore();
  assert.equal(listMembers(community.site.register)[6]?.address, 'Side Road 7a');
});

for (const at of [18, 47])
  test(`damage to byte ${at} of the register's header does not reach the backup`, async () => {
    const { register, office } = await community.start();
    await backUpNow();
    register.emptyLog();
    flipBit(database, at);
    await assert.rejects(saveContinuous(office, { what: 'changes' }), /register is damaged/);
    await community.restore();
    community.addMember('Later');
  });

test('a restore passes over a register that a damaged page has reached', async () => {
  const { register, office } = await community.start();
  await backUpNow();
  community.addMember('First');
  await saveContinuous(office, { what: 'changes' });
  // As if a page with a flipped bit had been read, changed and written to the log.
  register.exec("UPDATE checksums SET sum = sum + 1 WHERE name = 'members'");
  await saveContinuous(office, { what: 'changes' });
  await community.restore();
  await backUpNow();
});

test("a damaged frame of the register's log costs the backup no later change", async () => {
  const { office } = await community.start();
  await backUpNow();
  community.addMember('First');
  await saveContinuous(office, { what: 'changes' });
  // The salt in the header of the first frame, which only a recovery reads.
  flipBit(`${database}-wal`, 32 + 8);
  community.addMember('Second');
  await saveContinuous(office, { what: 'changes' });
  await community.restore();
  assert.equal(listMembers(community.site.register).at(-1)?.name, 'Second');
});

test('a damaged index of the register is built again', async () => {
  const { register } = await community.start();
  await backUpNow();
  const sql = "SELECT rootpage FROM sqlite_schema WHERE name = 'points_by_point'";
  const page = register.get<{ rootpage: number }>(sql)?.rootpage ?? 0;
  const at = findInFile(database, 'consumption').find((one) => Math.ceil(one / 4096) === page);
  flipBit(database, at ?? assert.fail());
  await backUpNow();
  assert.match(readReport(), /index of the member register/);
});

test("the node's own files are repaired from the backup, or from memory", async () => {
  await community.start();
  await backUpNow();
  const names = ['node.toml', 'genesis.json', 'keys/node.json', 'password', 'tokens.json'];
  for (const name of [...names, 'register/erasures.txt']) {
    const sound = readFileSync(join(dir, name));
    flipBit(join(dir, name), sound.length >> 1);
    await saveContinuous(community.site.office, { what: 'due' });
    assert.deepEqual(readFileSync(join(dir, name)), sound, name);
    await saveContinuous(community.site.office, { what: 'due' });
  }
  for (const name of ['key', 'claim'] as const) {
    const [path, sound] = [join(dataDir, `backup-${name}.json`), findState(dataDir, name)];
    // A digit of the key, or of the generation, becomes another digit.
    flipBit(path, readFileSync(path, 'utf8').search(/(?<="(key|generation)":"[a-f]*)\d/));
    await until(name, () => findState(dataDir, name) !== undefined);
    assert.deepEqual(findState(dataDir, name), sound);
  }
  flipBit(join(dataDir, 'backup-saved.json'), 0);
  await backUpNow();
  assert.match(readReport(), /^9 files with settings or keys/);
  // An edit is no damage, even if it keeps the size.
  const edited = readFileSync(config, 'utf8').replace(/name = "./, 'name = "X');
  writeFileSync(config, edited);
  await backUpNow();
  assert.equal(readFileSync(config, 'utf8'), edited);
});

test("the backup's lock and owner are repaired, and another owner is respected", async () => {
  await community.start();
  const lock = join(community.repository, 'lock');
  const sound = readFileSync(lock);
  flipBit(lock, 200);
  await until('the lock', () => readFileSync(lock).equals(sound) && readReport() !== '');
  const owner = join(community.repository, 'owner');
  flipBit(owner, 20);
  await backUpNow();
  assert.deepEqual(listBackups(community.site.office).continuous.damage, {
    files: 2,
    lostPoints: 0,
  });
  mkdirSync(join(community.repository, 'chain', '0'.repeat(16)));
  writeFileSync(owner, `busbar backups 1 ${'0'.repeat(16)}\n`);
  await assert.rejects(backUpNow(), { message: /another machine/ });
});

test('after damage has made LevelDB abort a start, the next start rebuilds the store', async () => {
  const kv = await openLevel(store);
  await kv.compact({ from: Uint8Array.of(0), to: Uint8Array.of(0xff) });
  await kv.close();
  const [table = assert.fail()] = listInStore(/\.ldb$/);
  // The first key of a table is the tip's, of 9 bytes. A length of 1 fails an assertion.
  flipBit(table, readFileSync(table).indexOf(Uint8Array.of(0, 9)) + 1, 3);
  const args = [PROGRAM, 'start', '--dir', dir];
  assert.equal(spawnSync(process.execPath, args, { timeout: 60_000 }).signal, 'SIGABRT');
  await community.start();
  assert.match(readReport(), /have been repaired/);
});

test('a check writes to no table that a compaction has just made', async () => {
  const numbers = readdirSync(store).map((name) => Number(/\d+/.exec(name)?.[0] ?? 0));
  const sound = readFileSync(listInStore(/\.ldb$/)[0] ?? '');
  // The manifest does not name them yet, so the check's own LevelDB will take their numbers.
  const outputs = [1, 2, 3, 4].map((i) =>
    join(store, `${`${Math.max(...numbers) + i}`.padStart(6, '0')}.ldb`),
  );
  for (const path of outputs) writeFileSync(path, sound);
  const check = (files: readonly PackedFile[]) => inspectStoreFiles(dataDir, files, { genesis });
  assert.equal(await useStoreFiles(dataDir, check), undefined);
  for (const path of outputs) assert.ok(readFileSync(path).equals(sound), path);
});

test('with a damaged old record, a whole backup is written, but replaces no file', async () => {
  await community.spoilRecord(rangeOf(SPACE.index).from);
  const save = () => saveBackup(join(root, 'whole.backup'), { config, hasBlocks: true });
  await save();
  assert.match(askDoctor(), /are damaged/);
  await assert.rejects(save(), { code: 'STORE_DAMAGED' });
});

test('doctor names a file that is damaged during a stop, and a start repairs it', async (t) => {
  const path = join(dir, 'genesis.json');
  const sound = readFileSync(path);
  flipBit(path, sound.indexOf('"Test"') + 2);
  const { findings } = await examine({ config, tell() {} });
  assert.match(findings[0]?.what ?? '', /genesis\.json was damaged/);
  const site = new TestConsole(dir, formatLocalUrl(loadOptions(config)));
  t.after(() => site.halt());
  // That process has the real date.
  setClock(readRealMs());
  await site.start();
  assert.deepEqual(readFileSync(path), sound);
  await until('the log', () => site.log.includes('stored data were damaged'));
});

test('a start finishes a rebuild that was cut off between its two renames', async () => {
  const height = (await readStoredHeight()) ?? 0n;
  renameSync(store, `${store}.rebuilt`);
  await community.start();
  assert.ok((await readHeight()) >= height);
});

// Reliability D31: the checks that a flipped bit seldom reaches, and what goes on after damage.
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { after, beforeEach, test } from 'node:test';
import crc32c from 'crc-32/crc32c.js';
import { backUpCommunity } from '../../community/src/backups/backUp.js';
import { backUpRegister } from '../../community/src/backups/register.js';
import { runNamedJob } from '../../community/src/console/background/schedule.js';
import { useRegister } from '../../community/src/office/openRegister.js';
import { findRecoveryKey, readRecoveryCode } from '../../community/src/recovery/code.js';
import { updateCopy } from '../../community/src/recovery/update.js';
import { findLastSource } from '../../community/src/register/sources.js';
import { formatReport, YEAR } from '../../community/test/monthFiles.js';
import { startProvider } from '../../community/test/provider.js';
import { MINUTE_MS } from '../../core/src/time.js';
import { restoreCommunity } from '../../launcher/src/setup/restore.js';
import { inspectStore } from '../../node/src/backup/checkStore.js';
import { Chunks } from '../../node/src/backup/chunks.js';
import { copyAndVerify } from '../../node/src/backup/copyStore.js';
import { listSegments } from '../../node/src/backup/logFile.js';
import { listChains, listStoreCopies } from '../../node/src/backup/repository.js';
import { loadOptions } from '../../node/src/config.js';
import { readOwnGenesis } from '../../node/src/process/genesisFile.js';
import { openCopyFiles } from '../../node/src/registerCopy/files.js';
import { openRepairedStore } from '../../node/src/repair/damagedStore.js';
import { heightKey, rangeOf, SPACE } from '../../node/src/store/keys.js';
import { openLevel } from '../../node/src/store/level.js';
import { withStore } from '../../node/src/store/stopped.js';
import { maskDamagedBlocks } from '../../node/src/store/tables.js';
import { quietLog } from '../../node/test/cluster.js';
import {
  hashContent,
  inspectGroup,
  joinGroup,
  separateGroup,
} from '../../platform/src/fileGroup.js';
import { until } from '../support/until.js';
import { APRIL, DamagedSite } from './damagedSite.js';
import { flipBit } from './flipBit.js';
import { setClock } from './site.js';

const community = await DamagedSite.create();
after(() => community.stop().then(community.remove));
beforeEach(() => community.rewind());
const { config, dataDir, dir, root } = community;
const genesis = readOwnGenesis(loadOptions(config));
const store = join(dataDir, 'store');
const EVERYTHING = { from: Uint8Array.of(0), to: Uint8Array.of(0xff) };

/** Returns the path of the one table that then holds the whole store. */
async function compactStore(): Promise<string> {
  const kv = await openLevel(store);
  await kv.compact(EVERYTHING);
  await kv.close();
  const tables = readdirSync(store).filter((name) => name.endsWith('.ldb'));
  assert.equal(tables.length, 1);
  return join(store, `${tables}`);
}

test('a store is damaged if a look-up misses a record that a scan finds', async () => {
  const path = await compactStore();
  const table = readFileSync(path);
  const name = 'filter.leveldb.BuiltinBloomFilter2';
  let at = table.lastIndexOf(name) + name.length;
  const readVarint = (): number => {
    const byte = table[at++] ?? 0;
    return byte < 128 ? byte : byte - 128 + 128 * readVarint();
  };
  const [start, size] = [readVarint(), readVarint()];
  // As if the filter had been damaged in memory, before it got its checksum.
  table.fill(0, start, start + 4);
  const crc = crc32c.buf(table.subarray(start, start + size + 1));
  table.writeUInt32LE((((crc >>> 15) | (crc << 17)) + 0xa282_ead8) >>> 0, start + size + 1);
  writeFileSync(path, table);
  assert.match((await inspectStore(dataDir, { genesis })) ?? '', /cannot be found by its key/);
});

test('a copy that was read wrongly from a sound store is not verified', async () => {
  const table = await compactStore();
  const repository = join(root, 'other');
  mkdirSync(repository);
  const copy = (isMisread: boolean) =>
    copyAndVerify({
      dataDir,
      genesis,
      height: 0n,
      from: { repository },
      sound: undefined,
      onStep() {},
      store(files) {
        if (isMisread) flipBit(table, 100);
        const stored = new Chunks(repository, { spareBytes: 2 ** 30 }).store(files, []);
        if (isMisread) flipBit(table, 100);
        return { generation: '0'.repeat(16), sequence: 1, madeMs: 0, files: stored };
      },
    });
  assert.deepEqual([(await copy(true)).isVerified, (await copy(false)).isVerified], [false, true]);
});

test('a write that LevelDB refuses after a failed compaction is reported as damage', async (t) => {
  const table = await compactStore();
  flipBit(table, 100);
  writeFileSync(table, maskDamagedBlocks(readFileSync(table)));
  const kv = await openLevel(store);
  t.after(() => kv.close());
  const write = () => kv.write([{ key: heightKey(SPACE.block, 2n), value: Buffer.of(1) }], true);
  await write();
  await kv.compact(EVERYTHING);
  await assert.rejects(write(), { code: 'STORE_DAMAGED' });
});

test('a rebuilt store keeps the transactions that waited for a block', async () => {
  const waiting = [{ id: new Uint8Array(32).fill(7), bytes: Uint8Array.of(1, 2, 3) }];
  await withStore(dataDir, (opened) => opened.journalTxs(waiting, true));
  await community.spoilRecord(rangeOf(SPACE.state).from);
  const opened = await openRepairedStore({ genesis, dataDir, log: quietLog, stop: assert.fail });
  const kept = await opened.store.readJournal().finally(() => opened.store.close());
  assert.ok(readdirSync(dataDir).includes('before-rebuild'));
  assert.deepEqual(
    kept.map(({ id, bytes }) => [...id, ...bytes]),
    waiting.map(({ id, bytes }) => [...id, ...bytes]),
  );
});

test('a restore accepts a damaged old block where no copy of it is sound', async () => {
  await community.start();
  // A start reads the newest 1,000 blocks.
  const ticks = setInterval(() => setClock(Date.now() + 5 * MINUTE_MS), 5);
  const isLong = async () => BigInt((await community.readStatus()).height.final) > 1010n;
  await until('a long chain', isLong).finally(() => clearInterval(ticks));
  await community.stop();
  const height = await withStore(dataDir, async (opened) => opened.tip()?.height);
  await community.spoilRecord(heightKey(SPACE.block, 2n));
  await useRegister(dir, (register) => backUpCommunity({ config, register }));
  const [chain = ''] = await listChains(community.repository);
  const [, ...older] = await listStoreCopies(chain);
  for (const { path } of [...older, ...(await listSegments(chain))]) rmSync(path);
  await community.restore();
  assert.ok(BigInt((await community.readStatus()).height.final) >= (height ?? assert.fail()));
});

test('a restore reports the blocks that it executes', async () => {
  await community.start();
  await community.skipDay();
  await community.stop();
  const heights: bigint[] = [];
  const restored = join(root, 'restored');
  await restoreCommunity(community.usb, restored, {
    keys: readRecoveryCode(community.code),
    report: (event) => void (event.kind === 'executed' && heights.push(event.height)),
  });
  const tip = await withStore(join(restored, 'data'), async (opened) => opened.tip()?.height);
  assert.equal(heights.at(-1), tip ?? assert.fail());
});

test("damage to the backup's block log is reported, and the log is written again", async () => {
  // Each start begins a segment.
  for (let i = 0; i < 2; i++) {
    await community.start();
    await community.skipDay();
    await community.stop();
  }
  const [chain = ''] = await listChains(community.repository);
  flipBit((await listSegments(chain)).at(-2)?.path ?? assert.fail(), 40);
  await community.start();
  await community.skipDay();
  const { height } = await community.readStatus();
  assert.deepEqual(
    community.listFindings().map(({ subject }) => subject),
    ['backup'],
  );
  await community.restore();
  assert.ok(BigInt((await community.readStatus()).height.final) >= BigInt(height.final));
});

test("a start without the backup's disk says that the rebuild needs it", async () => {
  await community.start();
  await community.spoilManifest();
  await community.stop();
  renameSync(community.usb, `${community.usb}.away`);
  const warnings: string[] = [];
  const log = { ...quietLog, warn: (fields: object) => void warnings.push(JSON.stringify(fields)) };
  await assert.rejects(openRepairedStore({ genesis, dataDir, log, stop: assert.fail }), {
    code: 'STORE_DAMAGED',
  });
  assert.match(warnings.at(-1) ?? '', /the backup's disk is missing: connect it/);
  renameSync(`${community.usb}.away`, community.usb);
  await community.start();
});

test('the treasurer is told of repaired and of remaining damage', async (t) => {
  const site = await community.start();
  const provider = await startProvider(t, Date.now);
  await site.call('mail_setSettings', { ...provider.settings, treasurer: 'treasurer@example.org' });
  flipBit(join(dir, 'register', 'sources', hashContent(Buffer.from(APRIL))), 5000);
  await community.spoilManifest();
  await runNamedJob(site.office, 'treasurer');
  const mail = provider.got.join().replaceAll('=\r\n', '');
  assert.match(mail, /Stored data are damaged/);
  assert.match(mail, /Damaged data were repaired/);
});

test('no job imports into a damaged register, whose restore would lose the file', async () => {
  const site = await community.start();
  const folder = join(root, 'inbox');
  mkdirSync(folder);
  await site.call('inbox_saveSource', { settings: { kind: 'folder', path: folder } });
  await site.call('backups_create', {});
  site.register.exec("UPDATE checksums SET sum = sum + 1 WHERE name = 'members'");
  await assert.rejects(site.call('backups_create', {}), /register is damaged/);
  writeFileSync(join(folder, 'june.csv'), formatReport(`${YEAR}-06-01`, 30));
  await community.skipDay();
  const last = findLastSource(site.register);
  await assert.rejects(runNamedJob(site.office, 'source 1'), /would be lost/);
  assert.equal(findLastSource(site.register), last);
  await community.restore();
  await runNamedJob(community.site.office, 'source 1');
  assert.equal(findLastSource(community.site.register), last + 1);
});

test('a start does not replace the store by a sound one that lacks its newest blocks', async () => {
  await community.start();
  await community.skipDay();
  await community.spoilManifest();
  await community.stop();
  const [chain = ''] = await listChains(community.repository);
  for (const { path } of await listSegments(chain)) rmSync(path);
  const opening = openRepairedStore({ genesis, dataDir, log: quietLog, stop: assert.fail });
  await assert.rejects(opening, { code: 'STORE_DAMAGED' });
  assert.ok(!readdirSync(dataDir).includes('before-rebuild'));
});

test("a damaged imported file enters no whole backup, group or neighbour's copy", async () => {
  const { register } = await community.start();
  const text = APRIL.replace('0,110', '0,111');
  await community.importFile('corrected.csv', text);
  const hashes = [APRIL, text].map((one) => hashContent(Buffer.from(one)));
  const [sound, damaged = ''] = hashes;
  const folder = join(dir, 'register', 'sources');
  flipBit(join(folder, damaged), 5000);

  const grouped = separateGroup(joinGroup(inspectGroup(folder, hashes)));
  assert.deepEqual(
    Array.from(grouped, ({ hash }) => hash),
    [sound],
  );
  const packed = await backUpRegister({ config, file: join(root, 'whole') }, async (files) =>
    files.map(({ name }) => basename(name)),
  );
  assert.deepEqual(
    hashes.filter((hash) => packed.includes(hash)),
    [sound],
  );
  const files = openCopyFiles(dataDir);
  await useRegister(dir, (own) => updateCopy(own, files, {}));
  const key = Buffer.from(findRecoveryKey(register)?.publicKey ?? '', 'hex');
  const isSealed = (hash: string): boolean =>
    hashContent(Buffer.concat([key, Buffer.from(`source ${hash}`)])) in files.sealed.read();
  assert.deepEqual(hashes.filter(isSealed), [sound]);
});

test('neither a whole backup nor a migration takes over damaged rows', async () => {
  await useRegister(dir, (register) =>
    register.exec("UPDATE checksums SET sum = sum + 1 WHERE name = 'members'"),
  );
  const backUp = backUpRegister({ config, file: join(root, 'whole') }, async () => undefined);
  await assert.rejects(backUp, /checksum of members/);
  await useRegister(dir, (register) => register.exec('UPDATE migrations SET count = count - 1'));
  await assert.rejects(useRegister(dir, String), /checksum of members/);
});

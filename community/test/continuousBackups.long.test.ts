// Continuous backups of a prepaid community as `busbar setup` makes it: payouts, a lost backup
// disk, damage, erasure and restores.
import assert from 'node:assert/strict';
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { after, test } from 'node:test';
import { present } from '../../core/src/assert.js';
import { DAY_MS } from '../../core/src/time.js';
import { listPointPaths } from '../../node/src/backup/findSource.js';
import { listSegments } from '../../node/src/backup/logFile.js';
import { findManifest, locateChunk, writeManifest } from '../../node/src/backup/manifest.js';
import type { Recovered } from '../../node/src/backup/recover.js';
import { listChains } from '../../node/src/backup/repository.js';
import { restoreBackup } from '../../node/src/backup/restore.js';
import { findState } from '../../node/src/backup/state.js';
import { loadOptions } from '../../node/src/config.js';
import { computeBackupRatio, listBackupFindings } from '../../operator/src/doctor/backups.js';
import { until } from '../../test/support/until.js';
import { backUpCommunity, backUpIfDue, listBackups } from '../src/backups/backUp.js';
import { restoreRegister } from '../src/backups/register.js';
import { computeStamp } from '../src/backups/stamp.js';
import { eraseMember } from '../src/office/erase.js';
import { formatLocalUrl } from '../src/office/open.js';
import { useRegister } from '../src/office/openRegister.js';
import { readRecoveryCode } from '../src/recovery/code.js';
import { addMember, listMembers } from '../src/register/members.js';
import { finishRestore, restoreCommunity } from '../../launcher/src/setup/restore.js';
import { startTestConsole, TestConsole } from './console.js';
import { root, startBusbar } from './setupRun.js';
import { keepBackup, expireAfter } from './wholeBackup.js';
import { createPrefix } from '../src/backups/claim.js';
import { expireBackups } from '../src/backups/expiry.js';
import { formatStamp } from '../src/backups/rotation.js';

const usb = join(root, 'usb');
let site = await startTestConsole({ market: 'call', consensus: { minBlockMs: 50 } });
const keys = readRecoveryCode(await site.moveBackups(usb));
const original = site;
after(async () => {
  await site.halt('SIGKILL');
  await original.stop();
});
const findRepository = (): string =>
  present(findState(join(site.dir, 'data'), 'claim'), 'a claim').repository;
const password = ['--password-file', join(site.dir, 'password')];
const homeKey = join(root, 'home.json');

async function run(...args: readonly string[]) {
  const { status, out, err } = await startBusbar([...args, '--json']).ended;
  assert.equal(status, 0, err);
  return JSON.parse(out);
}

const addNamed = (name: string) =>
  site.useOffice(({ register }) => register.transact(() => addMember(register, { name })));

const waitUntilSaved = (): Promise<unknown> =>
  until('the saved register', () => {
    const config = join(site.dir, 'node.toml');
    const options = loadOptions(config);
    return findState(options.dataDir, 'saved')?.stamp === computeStamp(config, options, site.dir);
  });

const readHeight = (): Promise<bigint> =>
  site.useOffice(async ({ client }) => BigInt((await client.call('node_status', {})).height.final));

const listAttention = async (): Promise<string[]> =>
  (await site.call('attention', {})).map(({ kind }) => kind);

/** Unpacks a backup without starting it. */
async function inspect(source: string) {
  const dir = join(root, 'inspected');
  rmSync(dir, { recursive: true, force: true });
  let recovered: Recovered | undefined;
  await restoreBackup(
    { file: source, keys },
    dir,
    async () => undefined,
    async (folder, found) => {
      recovered = found;
      await restoreRegister(folder, { file: source });
    },
  );
  const names = await useRegister(dir, (register) => listMembers(register).map(({ name }) => name));
  return { ...present(recovered, 'the restore has finished'), names };
}

test('a payout list waits for the backup, and a restore does not give the money back', async () => {
  await run('keys', 'new', homeKey, ...password);
  const node = ['--dir', site.dir, '--key', join(site.dir, 'keys', 'node.json')];
  const { account } = await run('admit', '--key-of', homeKey, '--wait', ...node);
  await run('points', 'issue', account, '50', '--wait', ...node);
  const { accounts } = await site.useOffice(({ client }) => client.call('account_list', {}));
  const centre = accounts.find(({ role }) => role === 'centre')?.account ?? '';
  const older = await keepBackup(site.dir, join(root, 'older.backup'));

  await waitUntilSaved();
  renameSync(usb, `${usb}.away`);
  mkdirSync(usb);
  const request = ['points', 'transfer', centre, '20', '--memo', 'payout', '--wait'];
  await run(...request, '--key', homeKey, ...password, '--dir', site.dir);
  await until('the report', async () => (await listAttention()).includes('backupFailing'));
  const out = join(root, 'payouts.csv');
  const refused = await startBusbar(['points', 'payouts', '--out', out, ...node]).ended;
  assert.match(refused.err, /BACKUP_FAILING: no payout list leaves .* is missing/);
  assert.deepEqual([existsSync(out), readdirSync(usb)], [false, []]);
  assert.match(listBackupFindings(loadOptions(site.dir), false)[0]?.what ?? '', /is missing/);
  renameSync(`${usb}.away`, usb);
  await until('the recovery', async () => !(await listAttention()).includes('backupFailing'));
  await run('points', 'payouts', '--out', out, ...node);
  assert.match(readFileSync(out, 'utf8'), /,20,PAYOUT /);

  const stale = join(root, 'stale', 'usb');
  await waitUntilSaved();
  cpSync(usb, stale, { recursive: true });
  // Only the log has this block.
  await run('points', 'issue', account, '1', '--wait', ...node);
  const height = await readHeight();
  await site.halt('SIGKILL');
  assert.ok((await inspect(older)).height >= height, 'an older file takes the newest blocks');
  assert.ok((await inspect(stale)).height >= height, 'so does an old copy of the folder');
  const copy = join(root, 'copy');
  cpSync(usb, copy, { recursive: true });
  const [chain = ''] = await listChains(join(copy, basename(findRepository())));
  appendFileSync((await listSegments(chain)).at(-1)?.path ?? '', Buffer.from([0, 0, 1, 0, 7, 7]));
  const dir = join(root, 'restored');
  renameSync(usb, `${usb}.away`);
  await restoreCommunity(copy, dir, { keys });
  renameSync(`${usb}.away`, usb);
  await finishRestore(dir, true, { homesMs: 0 });
  site = new TestConsole(dir, formatLocalUrl(loadOptions(dir)));
  await site.start();
  assert.ok((await readHeight()) >= height);
  const { available } = await run('account', 'show', account, '--dir', dir);
  assert.equal(available, '310000000');
  assert.deepEqual((await run('points', 'payouts', ...node, '--dir', dir)).payouts, []);
  await assert.rejects(original.useOffice(backUpCommunity), { message: /another machine/ });
});

test('old files, folders and generations follow the blocks that the node has dropped', async () => {
  await site.useOffice(async (office) => {
    const [repository, nowMs] = [findRepository(), office.register.now()];
    const prefix = createPrefix(loadOptions(office.config));
    const nameFile = (days: number): string =>
      join(usb, `${prefix}${formatStamp(nowMs - days * DAY_MS)}.backup`);
    const files = [nameFile(5), join(usb, 'own.backup'), nameFile(10)];
    for (const file of files) writeFileSync(file, '');
    // Encrypting the backups deletes no daily file of an earlier release.
    office.register.run(
      'INSERT INTO backups (path, madeMs) VALUES (?, ?)',
      nameFile(5),
      nowMs - 5 * DAY_MS,
    );
    const former = join(site.dir, 'backups', basename(repository));
    const generation = join(repository, 'chain', '0'.repeat(16));
    const manifest = { generation: '', sequence: 1, madeMs: nowMs - 100 * DAY_MS, files: [] };
    for (const path of [join(former, 'latest'), join(generation, '1-999999.copy')]) {
      mkdirSync(join(path, '..'), { recursive: true });
      writeManifest(path, manifest);
    }
    const expire = async (days?: number): Promise<boolean[]> => {
      await (days ? expireAfter(office, days) : expireBackups(office));
      return [...files, former, generation].map((path) => existsSync(path));
    };
    assert.deepEqual(await expire(), [true, true, true, true, true]);
    assert.deepEqual(await expire(420), [true, true, true, false, true]);
    assert.deepEqual(await expire(400), [true, true, false, false, false]);
  });
  assert.deepEqual((await inspect(usb)).damaged, []);
});

test('the register follows by itself; an older point keeps new blocks and erasures', async () => {
  await addNamed('Member 1');
  const second = await addNamed('Member 2');
  const { name } = await site.call('backups_create', {});
  await addNamed('Member 3');
  await waitUntilSaved();
  const newest = await inspect(usb);
  assert.deepEqual(newest.names, ['Member 1', 'Member 2', 'Member 3']);
  assert.ok(newest.isRegisterNewest);
  const oldCopy = join(root, 'before-erasure', 'usb');
  cpSync(usb, oldCopy, { recursive: true });

  await site.useOffice(({ register }) => eraseMember(register, second));
  await addNamed('Member 4');
  await site.halt();
  await run('members', 'edit', 'new', 'name=Member 5', '--dir', site.dir);
  assert.deepEqual((await inspect(usb)).names, ['Member 1', 'Member 3', 'Member 4', 'Member 5']);
  rmSync(join(usb, `${name}.erasures`));
  const older = await inspect(join(usb, name));
  assert.deepEqual([older.names, older.isRegisterNewest], [['Member 1'], false]);
  assert.ok(older.height >= newest.height);

  // An old copy learns of the erasure from the folder in use, even if its loose lists are damaged.
  const lists = listPointPaths(findRepository()).map((point) => `${point}.erasures`);
  for (const list of lists) writeFileSync(list, 'rotten');
  assert.deepEqual((await inspect(oldCopy)).names, ['Member 1', 'Member 3']);
  for (const list of lists) rmSync(list);
});

test('a check finds damage, reports it and writes the backup again', async () => {
  const repository = findRepository();
  const files = findManifest(join(repository, 'latest'))?.files ?? [];
  const [hash = ''] = files.find(({ name }) => name === 'genesis.json')?.chunks ?? [];
  writeFileSync(locateChunk(repository, hash), 'rotten');
  // macOS leaves such files on exFAT, and they are no damage.
  for (const name of [...readdirSync(repository), `chunks/${hash.charAt(0)}/${hash}`])
    writeFileSync(join(repository, name.replace(/[^/]+$/, '._$&')), 'attributes');
  await assert.rejects(inspect(usb), { code: 'FILE_FORMAT', message: /damaged/ });
  const options = loadOptions(site.dir);
  const config = join(site.dir, 'node.toml');
  const now = (): number => Date.now() + 8 * DAY_MS;
  await useRegister(site.dir, (register) => backUpIfDue({ config, register }), { now });
  assert.match(listBackupFindings(options, false)[0]?.what ?? '', /1 damaged file,.* lost: 0\./);
  assert.equal((await inspect(usb)).names.length, 4);
  assert.equal(computeBackupRatio(options), 2);
});

test('a wrong clock removes no restore point, and one from the future is overdue', async () => {
  const config = join(site.dir, 'node.toml');
  const backUpAt = (days: number, backUp: typeof backUpIfDue) =>
    useRegister(
      site.dir,
      async (register) => {
        const made = await backUp({ config, register });
        return { made, names: listBackups({ config, register }).backups.map(({ name }) => name) };
      },
      { now: () => Date.now() + days * DAY_MS },
    );
  const { names: before } = await backUpAt(0, backUpIfDue);
  for (let i = 0; i < 4; i++) await backUpAt(4000 + 40 * i, backUpCommunity);
  const { made, names } = await backUpAt(1.5, backUpIfDue);
  assert.equal(names[0], made?.name);
  assert.ok(before.slice(0, 2).every((name) => names.includes(name)));
});

test('an empty disk is used only when the operator says so', async () => {
  await site.start();
  renameSync(usb, `${usb}.old`);
  mkdirSync(usb);
  await assert.rejects(site.call('backups_create', {}), { code: 'BACKUP_FAILING' });
  await site.call('backups_create', { isNewDisk: true });
  await until('a working backup', async () => !(await listAttention()).includes('backupFailing'));
  const height = await readHeight();
  await site.halt();
  assert.ok((await inspect(usb)).height >= height);
});

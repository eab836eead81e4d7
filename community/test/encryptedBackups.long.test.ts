// Backups under the recovery code, from the console of a running community to a new machine.
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { after, test } from 'node:test';
import { isEncrypted } from '../../node/src/backup/encryption.js';
import { findClosedLock } from '../../node/src/backup/lock.js';
import { findNewestHeight, readLog } from '../../node/src/backup/logFile.js';
import { locateChain, prepareWriting } from '../../node/src/backup/repository.js';
import { restoreBackup } from '../../node/src/backup/restore.js';
import { saveBackup } from '../../node/src/backup/save.js';
import { restartBackups } from '../../node/src/backup/state.js';
import { updateClaim } from '../src/backups/claim.js';
import { parseMounts } from '../src/backups/folder.js';
import { useRegister } from '../src/office/openRegister.js';
import { readOptionalCode } from '../src/recovery/code.js';
import { readMailSettings } from '../src/register/mailSettings.js';
import { listMembers } from '../src/register/members.js';
import { startTestConsole } from './console.js';
import { mountStick, noStick, readManualOptions } from './exfatStick.js';
import { openFile, openFolder } from './openBackup.js';
import { root, startBusbar, startSetUp } from './setupRun.js';

const [usb, file, fresh] = [join(root, 'usb'), join(root, 'download.backup'), join(root, 'new')];
const site = await startTestConsole({ price: '0.12' });
after(() => site.stop());
const findClaim = (dir = site.dir) => updateClaim(join(dir, 'node.toml'));
const addMember = (name: string) => site.call('members_save', { details: { name } });
const REFUSED = { code: 'NOT_ALLOWED' };
let code = '';

async function readNames(source: string, given?: string) {
  const dir = join(root, 'unpacked');
  rmSync(dir, { recursive: true, force: true });
  await restoreBackup({ file: source, keys: readOptionalCode(given) }, dir, async () => undefined);
  return useRegister(dir, (register) => listMembers(register).map(({ name }) => name));
}

const MAIL = { host: '127.0.0.1', port: 587, security: 'starttls', user: 'office' } as const;
const readRestoredPassword = () =>
  useRegister(join(root, 'unpacked'), (register) => readMailSettings(register).password);

test('disks are the mounts of storage outside the system', () => {
  const table = `/dev/mmcblk0p2 / ext4 rw 0 0
/dev/mmcblk0p1 /boot/firmware vfat rw 0 0
tmpfs /run tmpfs rw 0 0
/dev/sda1 /media/pi/My\\040Disk exfat rw 0 0
//nas/share /media/nas cifs rw 0 0`;
  assert.deepEqual(parseMounts(table), ['/media/pi/My Disk', '/media/nas']);
});

test('encryption begins once the code is typed back, and covers earlier points', async () => {
  await addMember('Member 1');
  await site.call('mail_setSettings', { ...MAIL, password: 'secret', from: 'office@example.org' });
  await assert.rejects(site.call('backups_setFolder', { folder: usb }), { code: 'USAGE' });
  mkdirSync(usb);
  await assert.rejects(site.call('backups_setFolder', { folder: usb }), { code: 'NOT_READY' });
  const { name } = await site.call('backups_create', {});
  const own = join(site.dir, 'backups');
  const replaced = await site.call('recovery_newCode', {});
  ({ code } = await site.call('recovery_newCode', {}));
  await assert.rejects(site.call('backups_setEncryption', replaced), REFUSED);
  await assert.rejects(site.call('backups_download', {}), { code: 'NOT_READY' });
  assert.deepEqual([readdirSync(usb), await readNames(own)], [[], ['Member 1']]);
  assert.equal(await readRestoredPassword(), '', 'an unencrypted backup has no password');
  await site.call('backups_setEncryption', { code });
  await assert.rejects(readNames(join(own, name)), REFUSED);
  assert.deepEqual(await readNames(join(own, name), code), ['Member 1']);
  await site.call('backups_setFolder', { folder: usb });
  const chunks = join(findClaim().repository, 'chunks');
  const names = readdirSync(chunks, { recursive: true, encoding: 'utf8' });
  const stored = names.filter((name) => basename(name).length === 64);
  assert.ok(stored.length > 10);
  for (const name of stored) assert.ok(isEncrypted(readFileSync(join(chunks, name))), name);
  await assert.rejects(readNames(usb), REFUSED);
  await assert.rejects(readNames(usb, replaced.code), REFUSED);
  await readNames(usb, code);
  assert.equal(await readRestoredPassword(), 'secret');
  await assert.rejects(site.call('recovery_turnOff', {}), { code: 'CONFLICT' });
});

test('a download needs the code, and any damage to it is noticed', async () => {
  const bytes = Buffer.from(await site.download('backups_download', {}));
  const changed = bytes.map((byte, at) => (at === 5000 ? byte ^ 1 : byte));
  for (const damaged of [changed, ...[-1, 5000, 6].map((end) => bytes.subarray(0, end))]) {
    writeFileSync(file, damaged);
    await assert.rejects(readNames(file, code), { code: 'FILE_FORMAT' });
  }
  writeFileSync(file, bytes);
  await assert.rejects(readNames(file), REFUSED);
  assert.deepEqual(await readNames(file, code), ['Member 1']);
});

test('a program that follows the specification opens a download and a folder', () => {
  openFile(file, code, join(root, 'ofFile'));
  openFolder(findClaim().repository, code, join(root, 'ofFolder'));
  for (const dir of [join(root, 'ofFile'), join(root, 'ofFolder')]) {
    using register = new DatabaseSync(join(dir, 'register', 'register.db'));
    assert.equal(register.prepare('SELECT name FROM members').get()?.name, 'Member 1');
    assert.match(readFileSync(join(dir, 'register', 'passwords.json'), 'utf8'), /secret/);
    for (const name of ['genesis.json', 'password', 'tokens.json'])
      assert.deepEqual(readFileSync(join(dir, name)), readFileSync(join(site.dir, name)));
  }
});

test('a stick with exFAT takes a backup, and gives it back', { skip: noStick }, async () => {
  const stick = join(root, 'stick');
  using _stick = mountStick(stick, readManualOptions());
  await site.call('backups_setFolder', { folder: stick });
  assert.deepEqual(await readNames(stick, code), ['Member 1']);
  await site.call('backups_setFolder', { folder: usb });
});

test('a new code opens older points, as does the old until the new is typed back', async () => {
  const old = code;
  ({ code } = await site.call('recovery_newCode', {}));
  assert.equal((await site.call('backups_list', {})).encryption, 'newCode');
  const point = join(usb, (await site.call('backups_create', {})).name);
  assert.deepEqual(await readNames(point, old), ['Member 1']);
  await addMember('Member 2');
  await site.call('backups_setEncryption', { code });
  await assert.rejects(readNames(usb, old), REFUSED);
  assert.deepEqual(await readNames(usb, code), ['Member 1', 'Member 2']);
  assert.deepEqual(await readNames(file, old), ['Member 1']);
  // The machine of that older download meets the folder, and must not bring the old code back.
  const data = join(root, 'unpacked', 'data');
  await prepareWriting(data, findClaim());
  assert.deepEqual(findClosedLock(data), findClosedLock(join(site.dir, 'data')));
  writeFileSync(join(data, 'backup-key.json'), 'damaged');
  await assert.rejects(saveBackup(file, { config: join(data, '..', 'node.toml') }), /is damaged/);
});

test('a restore stops while its code finds no copy, and leaves a mount point empty', async () => {
  const form = {
    from: '2030-01-01',
    buy: '0.2',
    sell: '0.2',
    monthlyFee: '0',
    vat: '0',
    creditVat: '0',
  };
  await site.call('tariffs_publish', { form });
  await site.halt('SIGKILL');
  const [chain, copy] = [locateChain(findClaim()), join(root, 'elsewhere')];
  const height = await findNewestHeight(chain);
  assert.ok((await readLog(chain, height - 1n).next()).done, 'the logged block is encrypted');
  await assert.rejects(prepareWriting(root, findClaim()), /a key that this machine lacks/);
  rmSync(join(findClaim().repository, 'lock'));
  cpSync(usb, copy, { recursive: true });
  rmSync(usb, { recursive: true });
  mkdirSync(usb);
  const restore = ['--restore', copy, '--old-machine-off', '--recovery-code', code];
  for (const flags of [restore, []]) {
    const { err } = await startBusbar(['setup', '--no-service', '--dir', fresh, ...flags]).ended;
    assert.match(err, /NOT_READY: no neighbour has handed over a copy.*--without-neighbours/);
  }
  const { report } = await startSetUp(['--dir', fresh, '--without-neighbours']);
  assert.match(report.restore?.notes.join() ?? '', new RegExp(`up to block ${height} `));
  assert.ok(findClosedLock(join(fresh, 'data')), 'backups stay encrypted');
  // A repair of the clock does this.
  restartBackups(join(site.dir, 'data'));
  await assert.rejects(prepareWriting(join(site.dir, 'data'), findClaim()), /is missing/);
  assert.deepEqual(readdirSync(usb), []);
});

// A folder that cannot take backups is refused with its real cause, as Busbar's user meets it.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { chmodSync, chownSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { checkBackupFolder } from '../src/backups/folderAccess.js';
import { mountStick, NOBODY, noStick, readManualOptions } from './exfatStick.js';

const root = mkdtempSync(join(tmpdir(), 'busbar-backup-folder-'));
chmodSync(root, 0o755);
after(() => rmSync(root, { recursive: true }));

/** Returns each folder's refusal, or an empty text. */
function checkAsNobody(...folders: string[]): string[] {
  const script = `
    import { checkBackupFolder } from '${import.meta.resolve('../src/backups/folderAccess.js')}';
    process.setgroups([]);
    process.setgid(${NOBODY});
    process.setuid(${NOBODY});
    for (const folder of process.argv.slice(1))
      try { checkBackupFolder(folder); console.log(); } catch (e) { console.log(e.message); }`;
  const args = ['--input-type=module', '--eval', script, ...folders];
  return execFileSync(process.execPath, args, { encoding: 'utf8' }).split('\n');
}

test('a missing folder, a file and a relative path are no folder', () => {
  writeFileSync(join(root, 'file'), '');
  for (const folder of [join(root, 'absent'), join(root, 'file'), join(root, 'file', 'in'), '.'])
    assert.throws(() => checkBackupFolder(folder), { code: 'USAGE', message: /finds no folder/ });
  checkBackupFolder(root);
});

test('each refusal names the cure for its file system', { skip: noStick }, () => {
  const [foreign, own, closed] = [join(root, 'foreign'), join(root, 'own'), join(root, 'closed')];
  for (const folder of [foreign, own, join(closed, 'disk')]) mkdirSync(folder, { recursive: true });
  chmodSync(closed, 0o700);
  for (const folder of [own, join(closed, 'disk')]) chownSync(folder, NOBODY, NOBODY);
  const [plain, locked, manual] = [join(root, 'plain'), join(root, 'locked'), join(root, 'manual')];
  using _plain = mountStick(plain, 'umask=022');
  using _locked = mountStick(locked, `ro,${readManualOptions()}`);
  using _manual = mountStick(manual, readManualOptions());
  for (const stick of [plain, manual]) mkdirSync(join(stick, 'busbar'));
  const cases = [
    [foreign, /chown 65534:65534/],
    [own, /^$/],
    [join(closed, 'disk'), /may not open \S+closed, /],
    [join(plain, 'busbar'), /has no owners.*uid=65534,gid=65534/],
    [locked, /is read-only/],
    [join(manual, 'busbar'), /^$/],
  ] as const;
  const refusals = checkAsNobody(...cases.map(([folder]) => folder));
  for (const [i, [folder, expected]] of cases.entries())
    assert.match(refusals[i] ?? 'none', expected, folder);
});

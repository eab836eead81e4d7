// A USB stick with exFAT, as an image that the line of the manual mounts.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';

const NEEDED = ['/sbin/mount.exfat-fuse', '/sbin/mkfs.exfat', '/dev/fuse'];
const canMount = () => NEEDED.every(existsSync) && spawnSync('losetup', ['--find']).status === 0;
export const noStick =
  (process.getuid?.() !== 0 && 'only root can mount a stick') ||
  (!canMount() && 'exFAT cannot be mounted: it needs exfat-fuse, exfatprogs and a loop device');

/** Stands for Busbar's user. */
export const NOBODY = 65534;

export function readManualOptions() {
  const manual = readFileSync('docs/operators/backup.md', 'utf8');
  const options = /^UUID=\S+ \S+ exfat (\S+) 0 0$/m.exec(manual)?.[1];
  assert.ok(options, 'the manual has a line for exFAT');
  return options.replaceAll('busbar', `${NOBODY}`);
}

/** The driver runs under FUSE, so that the kernel needs none. */
export function mountStick(folder: string, options: string) {
  const [image, fstab] = [`${folder}.img`, `${folder}.fstab`];
  writeFileSync(image, '');
  truncateSync(image, 64 << 20);
  execFileSync('/sbin/mkfs.exfat', [image], { stdio: 'ignore' });
  mkdirSync(folder);
  writeFileSync(fstab, `${image} ${folder} exfat-fuse loop,${options} 0 0\n`);
  execFileSync('mount', ['--fstab', fstab, folder], { stdio: 'ignore' });
  return { [Symbol.dispose]: () => void execFileSync('umount', ['--lazy', folder]) };
}

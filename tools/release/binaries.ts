// Keeps the native binaries of a Debian package to those of its architecture, and checks that
// Debian 12 can load them.
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ProtocolError } from '../../core/src/errors.js';
import { listFiles } from './files.js';
import type { Target } from './targets.js';

/** Debian 12 has glibc 2.36, and so has the Raspberry Pi OS that is made from it. */
const NEWEST_GLIBC_MINOR = 36;

function isForeign(path: string, { node }: Target): boolean {
  const platform = /(?:\/prebuilds|^dist\/native)\/(\w+-[^/.]+)/.exec(path)?.[1];
  if (platform !== undefined && platform !== `linux-${node}`) return true;
  return /\.bare$|musl\.node$|-musl$/.test(path);
}

/** Libraries ship a binary for every system that they support. */
export function removeForeignBinaries(folder: string, target: Target): void {
  for (const path of readdirSync(folder, { recursive: true, encoding: 'utf8' }))
    if (isForeign(path, target)) rmSync(join(folder, path), { recursive: true, force: true });
}

/** Returns the minor version of the glibc that the file needs. */
function checkBinary(file: string, target: Target): number {
  const bytes = readFileSync(file);
  const isElf = bytes.length > 20 && bytes.toString('latin1', 0, 4) === '\x7fELF';
  if (!isElf || bytes.readUInt16LE(18) !== target.elfMachine)
    throw new ProtocolError('CONFIG', `${file} is not a binary for Linux on ${target.debian}`);
  const versions = bytes.toString('latin1').matchAll(/\0GLIBC_2\.(\d+)/g);
  const minor = Math.max(0, ...[...versions].map(([, digits]) => Number(digits)));
  if (minor <= NEWEST_GLIBC_MINOR) return minor;
  throw new ProtocolError(
    'CONFIG',
    `${file} needs glibc 2.${minor}, which Debian 12 lacks: build the release on Debian 12`,
  );
}

/**
 * Returns the oldest glibc that loads every binary in the folder. Throws CONFIG if one is missing,
 * is for another machine, or needs a newer glibc than Debian 12 has.
 */
export function checkBinaries(folder: string, target: Target): string {
  const binaries = listFiles(folder).filter((path) => path.endsWith('.node'));
  const minors = binaries.map((path) => checkBinary(join(folder, path), target));
  const libraries = [
    '@chainsafe',
    '@photostructure',
    '@serialport',
    'classic-level',
    'sodium-native',
  ];
  const places = ['dist/native', ...libraries.map((name) => `node_modules/${name}`)];
  const missing = places.filter((place) => !binaries.some((path) => path.startsWith(`${place}/`)));
  if (missing.length > 0)
    throw new ProtocolError('CONFIG', `no binary for ${target.debian} is in ${missing.join(', ')}`);
  return `2.${Math.max(...minors)}`;
}

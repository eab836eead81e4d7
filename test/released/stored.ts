// What released versions left behind (test/released/COMMIT, see README.md there): where it lies and
// how it is read. Archives of networks are packed with Brotli, which Node.js brings along and whose
// window spans the six nodes: their stores are nearly equal.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import { present } from '../../core/src/assert.js';
import type { Commands } from './commands.js';
import type { Asked } from './questions.js';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const HERE = join(ROOT, 'test', 'released');
const ARCHIVE = '.tar.br';
/** Folder of a home of that network, beside those of its nodes. */
export const HOME = 'ann';
/** The program of the release, small (keep.ts). */
export const PROGRAM = 'busbar';
/** Holds the package version of a release, by which releases are sorted. */
export const VERSION_FILE = 'version.txt';
/** Node whose answers are kept; the certificates in them are its own. */
export const ASKED = 'validator-1';

/** The released versions of which something is kept, by commit; the last release is the last. */
export const releases = (): readonly string[] =>
  readdirSync(HERE, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => ({ name, version: versionOf(name) }))
    .sort((a, b) => a.version.localeCompare(b.version, 'en', { numeric: true }))
    .map(({ name }) => name);

const versionOf = (release: string): string =>
  readFileSync(fileOf(release, VERSION_FILE), 'utf8').trim();

/** Only its program, reference pages and types are kept. */
export const findLastRelease = (): string => present(releases().at(-1), 'a release');

export const fileOf = (release: string, ...name: readonly string[]): string =>
  join(HERE, release, ...name);

/** Packs what `names` are in a folder. */
export function keepArchive(
  release: string,
  name: string,
  { dir, names }: { readonly dir: string; readonly names: readonly string[] },
): void {
  const tar = execFileSync('tar', ['-c', '-C', dir, ...names], { maxBuffer: 1 << 28 });
  const params = { [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS };
  writeFileSync(fileOf(release, `${name}${ARCHIVE}`), brotliCompressSync(tar, { params }));
}

/** The names of the archives in a folder of a release; none if the release lacks that folder. */
export function listArchives(release: string, folder: string): readonly string[] {
  const dir = fileOf(release, folder);
  return (existsSync(dir) ? readdirSync(dir) : [])
    .filter((name) => name.endsWith(ARCHIVE))
    .map((name) => name.slice(0, -ARCHIVE.length))
    .sort();
}

export function unpackArchive(release: string, name: string, dir: string): void {
  const input = brotliDecompressSync(readFileSync(fileOf(release, `${name}${ARCHIVE}`)));
  execFileSync('tar', ['-x', '-f', '-', '-C', dir], { input });
}

/** Networks that a release stored, by the market they trade on. */
export const networksOf = (release: string): readonly string[] =>
  listArchives(release, '.').filter((name) => name !== PROGRAM);

/** Unpacks a network below `parent`; gives its folder. */
export function unpackNetwork(release: string, name: string, parent: string): string {
  unpackArchive(release, name, parent);
  const dir = join(parent, name);
  for (const node of readdirSync(dir)) {
    const config = join(dir, node, 'node.toml');
    if (existsSync(config))
      writeFileSync(config, readFileSync(config, 'utf8').replaceAll('@DIR@', dir));
  }
  return dir;
}

/**
 * The program of a release, ready to start. Unpacked inside this repository, where it finds the
 * libraries with native code.
 */
export function unpackProgram(release: string): string {
  const dir = join(ROOT, '.cache', 'released', release);
  rmSync(dir, { recursive: true, force: true });
  mkdirSync(dir, { recursive: true });
  unpackArchive(release, PROGRAM, dir);
  return join(dir, 'bin', 'busbar.js');
}

const ANSWERS = 'answers.json.br';
const COMMANDS = 'commands.json.br';

function readPacked<T>(release: string, name: string): T {
  return JSON.parse(brotliDecompressSync(readFileSync(fileOf(release, name))).toString()) as T;
}

const writePacked = (release: string, name: string, value: unknown): void =>
  writeFileSync(fileOf(release, name), brotliCompressSync(JSON.stringify(value)));

/** What the release answered, by network. */
export type Answers = Readonly<Record<string, readonly Asked[]>>;

export const answersOf = (release: string): Answers => readPacked(release, ANSWERS);

export const keepAnswers = (release: string, answers: Answers): void =>
  writePacked(release, ANSWERS, answers);

/** What its commands printed. */
export const commandsOf = (release: string): Commands => readPacked(release, COMMANDS);

export const keepCommands = (release: string, commands: Commands): void =>
  writePacked(release, COMMANDS, commands);

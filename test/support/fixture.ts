// A folder that is costly to build, and that several test files need. The first test process to ask
// builds it, and each gets its own copy. A fixture lives for one test run, so it is never older
// than the build: the runner names the run's folder in TEST_FIXTURES, and a file that runs without
// the runner makes its own.
import { existsSync, mkdtempSync, readlinkSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { copyFolder } from './copyFolder.js';
import { createTempFolder } from './tempFolder.js';
import { GENEROUS_MS, until } from './until.js';

/** Fills an empty folder, which is moved afterwards. Nothing in it may be open at the end. */
export type BuildFixture = (dir: string) => Promise<void>;

let runFolder = process.env.TEST_FIXTURES;

const readCode = (error: unknown): string | undefined => (error as NodeJS.ErrnoException).code;

/** The lock is a symbolic link to the builder's process id, so it appears with its content. */
function tryLock(lock: string): boolean {
  try {
    symlinkSync(String(process.pid), lock);
    return true;
  } catch (error) {
    if (readCode(error) !== 'EEXIST') throw error;
  }
  try {
    process.kill(Number(readlinkSync(lock)), 0);
  } catch (error) {
    if (readCode(error) === 'ESRCH') rmSync(lock, { force: true });
  }
  return false;
}

async function buildAside(folder: string, build: BuildFixture): Promise<void> {
  const draft = mkdtempSync(`${folder}.draft-`);
  await build(draft);
  try {
    renameSync(draft, folder);
  } catch (error) {
    // Two processes can take over from a killed builder at once. The first result counts.
    if (!existsSync(folder)) throw error;
  }
}

/** Copies the fixture into the folder `to`. If its builder fails or dies, the next one builds. */
export async function copyFixture(name: string, to: string, build: BuildFixture): Promise<void> {
  runFolder ??= createTempFolder('fixtures');
  const folder = join(runFolder, name);
  const lock = `${folder}.lock`;
  await until(`another test has built ${name}`, () => tryLock(lock), 4 * GENEROUS_MS);
  try {
    if (!existsSync(folder)) await buildAside(folder, build);
  } finally {
    rmSync(lock, { force: true });
  }
  copyFolder(folder, to);
}

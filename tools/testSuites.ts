// Finds the test files and divides them between the short suite (`npm test`) and the long suite
// (`npm run test:long`). A file is in the short suite unless tools/slowTests.txt lists it as long.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ProtocolError } from '../core/src/errors.js';

export type Suite = 'short' | 'long';

export interface TestFile {
  /** The source file, relative to the root of the repository. */
  readonly path: string;
  readonly suite: Suite;
  /** Approximate duration, which only decides the order of starting; 0 if it is not listed. */
  readonly seconds: number;
}

export const SLOW_TESTS = 'tools/slowTests.txt';

const ENTRY = /^(short|long) +(\d+) +(\S+)$/;
const GENERATED = /^(\..*|node_modules|dist|target)$/;

const createListError = (text: string): ProtocolError =>
  new ProtocolError('FILE_FORMAT', `${SLOW_TESTS}: ${text}`);

/** Searches the sources, because `dist` keeps the output of files that were moved or deleted. */
export function findTestFiles(root: string, folder = ''): readonly string[] {
  return readdirSync(join(root, folder), { withFileTypes: true })
    .flatMap((entry) => {
      const path = `${folder}${entry.name}`;
      if (!entry.isDirectory()) return /\.test\.tsx?$/.test(path) ? [path] : [];
      return GENERATED.test(entry.name) ? [] : findTestFiles(root, `${path}/`);
    })
    .sort();
}

/** Returns every file once, slowest first. Throws if an entry of `list` is not usable. */
export function assignSuites(paths: readonly string[], list: string): readonly TestFile[] {
  const listed = new Map<string, TestFile>();
  for (const line of list.split('\n').map((text) => text.trim())) {
    if (line === '' || line.startsWith('#')) continue;
    const [, suite, seconds, path] = ENTRY.exec(line) ?? [];
    if (path === undefined)
      throw createListError(`write "short|long SECONDS PATH" instead of "${line}".`);
    if (!paths.includes(path))
      throw createListError(`${path} is not a test file. Correct or remove the entry.`);
    if (listed.has(path)) throw createListError(`${path} is listed twice. Keep one entry.`);
    listed.set(path, { path, suite: suite as Suite, seconds: Number(seconds) });
  }
  return paths
    .map((path): TestFile => listed.get(path) ?? { path, suite: 'short', seconds: 0 })
    .sort((a, b) => b.seconds - a.seconds);
}

export const readSuites = (root: string): readonly TestFile[] =>
  assignSuites(findTestFiles(root), readFileSync(join(root, SLOW_TESTS), 'utf8'));

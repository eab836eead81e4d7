// Finds the test files and divides them between the short suite (`npm test`) and the long suite
// (`npm run test:long`). A file is in the long suite if it was measured as slow, unless it is
// one of the main paths.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readTimes, SLOW_TESTS, type TimesByPath } from './testTimes.js';

export type Suite = 'short' | 'long';

export interface TestFile {
  /** The source file, relative to the root of the repository. */
  readonly path: string;
  readonly suite: Suite;
  /** The measured wall time, which decides the order of starting; 0 for a fast file. */
  readonly seconds: number;
}

/** These files are in the short suite however slow they are. */
export const MAIN_PATHS: readonly string[] = [
  // From an order to a bill.
  'test/e2e/orderToBill.test.ts',
  // From a file of meter data to an invoice.
  'community/test/invoices.test.ts',
];

/** The tests in `examples` are for users to copy, and run against the installed package. */
const SKIPPED_FOLDER = /^(\..*|node_modules|dist|target|examples)$/;

export const toCompiled = (path: string): string =>
  `dist/${path.replace(/^dist\//, '').replace(/\.tsx?$/, '.js')}`;

/** Searches the sources, because `tsc -b` keeps the output of files that were moved or deleted. */
export function findTestFiles(root: string, folder = ''): readonly string[] {
  return readdirSync(join(root, folder), { withFileTypes: true })
    .flatMap((entry) => {
      const path = `${folder}${entry.name}`;
      if (!entry.isDirectory()) return /\.test\.tsx?$/.test(path) ? [path] : [];
      return SKIPPED_FOLDER.test(entry.name) ? [] : findTestFiles(root, `${path}/`);
    })
    .sort();
}

/** Returns every file once, slowest first. */
export const assignSuites = (paths: readonly string[], slow: TimesByPath): readonly TestFile[] =>
  paths
    .map(
      (path): TestFile => ({
        path,
        suite: slow.has(path) && !MAIN_PATHS.includes(path) ? 'long' : 'short',
        seconds: slow.get(path)?.wallSeconds ?? 0,
      }),
    )
    .sort((a, b) => b.seconds - a.seconds);

export const readSuites = (root: string): readonly TestFile[] =>
  assignSuites(findTestFiles(root), readTimes(join(root, SLOW_TESTS)));

// Finds the test files.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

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

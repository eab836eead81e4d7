// The import graph of the compiled modules, in which imports of types no longer appear.
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Matches static and dynamic imports, and the modules that are started as workers or programs. */
const RELATIVE_MODULE = /(?<=['"`])\.\.?\/[\w./-]+\.m?js(?=['"`])/g;
const TEST_CODE = /(^|\/)test\//;

const texts = new Map<string, string>();
const imports = new Map<string, readonly string[]>();

/** Returns an empty text for a file that does not exist. */
export function readModule(file: string): string {
  const text = texts.get(file) ?? (existsSync(file) ? readFileSync(file, 'utf8') : '');
  texts.set(file, text);
  return text;
}

function listImports(file: string): readonly string[] {
  const paths =
    imports.get(file) ??
    (readModule(file).match(RELATIVE_MODULE) ?? []).map((path) => join(dirname(file), path));
  imports.set(file, paths);
  return paths;
}

/** Returns a file and those of its direct and indirect imports that pass the filter. */
export function collectImports(
  file: string,
  isFollowed: (path: string) => boolean = () => true,
): ReadonlySet<string> {
  const found = new Set([file]);
  for (const importer of found)
    for (const path of listImports(importer)) if (isFollowed(path)) found.add(path);
  return found;
}

/** Returns a test file, followed by the modules in test folders that it uses. */
export const listTestModules = (file: string): readonly string[] => [
  ...collectImports(file, (path) => TEST_CODE.test(path)),
];

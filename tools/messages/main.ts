// Compiles messages/catalogues into messages/generated, which `tsc` then reads.
//   npm run messages
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CatalogueError } from './catalogue.js';
import { compileCatalogues } from './compile.js';

const FOLDER = 'messages';
const OUT = join(FOLDER, 'generated');

/** Leaves unchanged files alone, so that the next build compiles only what has changed. */
function writeFiles(files: ReadonlyMap<string, string>): void {
  for (const [name, text] of files) {
    const path = join(OUT, name);
    mkdirSync(dirname(path), { recursive: true });
    if (!existsSync(path) || readFileSync(path, 'utf8') !== text) writeFileSync(path, text);
  }
  const current = new Set([...files.keys()].map((name) => join(name)));
  for (const name of readdirSync(OUT, { recursive: true, encoding: 'utf8' }))
    if (name.endsWith('.ts') && !current.has(name)) rmSync(join(OUT, name));
}

try {
  writeFiles(compileCatalogues(FOLDER));
} catch (error) {
  if (!(error instanceof CatalogueError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}

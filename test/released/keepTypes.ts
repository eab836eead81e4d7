// node dist/test/released/keepTypes.js COMMIT CHECKOUT
// Keeps the type declarations of a release's exports, with those that they import.
import { mkdirSync, realpathSync } from 'node:fs';
import { relative } from 'node:path';
import { createTempFolder } from '../support/tempFolder.js';
import { fileOf, keepArchive } from './stored.js';
import { listEntries, runCompiler, TYPES_ARCHIVE } from './types.js';

const [release = '', checkout = ''] = process.argv.slice(2);
const dir = realpathSync(checkout);
const entries = Object.values(listEntries(dir));
const declarations = runCompiler(createTempFolder('keep'), entries, '--listFilesOnly')
  .split('\n')
  .map((file) => relative(dir, file))
  .filter((file) => file.startsWith('dist/'));
mkdirSync(fileOf(release, 'types'), { recursive: true });
keepArchive(release, TYPES_ARCHIVE, { dir, names: ['package.json', ...declarations] });
console.log(`kept ${declarations.length} declaration files`);

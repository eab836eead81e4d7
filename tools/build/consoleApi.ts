// The step that derives the console's API from its routes: the schemas of results, which the
// program reads, and the SDK's types, which the compiler reads.
import { copyFileSync } from 'node:fs';
import { INSTALLED_PACKAGES, listSources, SDK_TYPES } from './compile.js';
import { hashFiles, listFiles } from './files.js';
import { runNode, type Step } from './step.js';

const SCHEMAS = 'dist/consoleApi/resultSchemas.json';
const TYPES = 'dist/consoleApi/sdkTypes.txt';

/** No route can import these. */
const UNRELATED = /^(cli|lab|launcher|sdk|web|test)\/|\/test\/|^tools\/(?!consoleApi\/)/;

export const CONSOLE_API: Step = {
  name: 'consoleApi',
  title: "Describing the console's API",
  listInputs: () => [
    ...listSources().filter((path) => !UNRELATED.test(path)),
    'tools/consoleApi/run.js',
    INSTALLED_PACKAGES,
  ],
  listOutputs: () => listFiles(SCHEMAS, TYPES),
  run: () => runNode('tools/consoleApi/run.js'),
};

/** Call it while no compiler runs: `tsc -b` overlooks a file that changes after it has read it. */
export function installSdkTypes(): void {
  const hashes = hashFiles([TYPES, SDK_TYPES]);
  if (hashes[TYPES] !== hashes[SDK_TYPES]) copyFileSync(TYPES, SDK_TYPES);
}

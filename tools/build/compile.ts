// The step that compiles TypeScript into dist. `tsc -b` is incremental, but it trusts its own
// records: it overlooks changed packages and damaged output, and keeps the output of deleted files.
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { hashFiles, listChanges, listFiles } from './files.js';
import { readStamp, runNode, type Step } from './step.js';

/** npm's record of what is in node_modules. */
export const INSTALLED_PACKAGES = 'node_modules/.package-lock.json';

/** The compiler writes an empty module here, which the next step replaces. */
export const GENERATED_CODECS = 'dist/state/src/codecs/generated.js';

/** It follows from the other sources, so it is not counted among them. */
export const SDK_TYPES = 'sdk/src/consoleMethods.generated.ts';

/** These projects and those that they refer to are all that the bundler needs. */
const PROGRAM_PROJECTS = ['cli', 'tools'];

const SOURCE = /\.tsx?$|(^|\/)tsconfig[\w.]*\.json$/;
const OUTPUT_ENDING = /\.(js|js\.map|d\.ts)$/;
const RECORDS = /\.tsbuildinfo$/;

export const runCompiler = (...args: readonly string[]): Promise<boolean> =>
  runNode('node_modules/typescript/bin/tsc', '-b', ...args);

/** Lists the top-level folders that hold TypeScript. */
function listPackages(): string[] {
  const { references } = JSON.parse(readFileSync('tsconfig.json', 'utf8')) as {
    readonly references: readonly { readonly path: string }[];
  };
  return [...new Set(references.map(({ path }) => path.replace(/\/.*/, '')))];
}

export const listSources = (): string[] =>
  listFiles(...listPackages(), 'tsconfig.json', 'tsconfig.base.json').filter(
    (path) => SOURCE.test(path) && path !== SDK_TYPES,
  );

export const listCompiled = (): string[] =>
  listFiles(...listPackages().map((name) => `dist/${name}`));

const listRecords = (): string[] =>
  readdirSync('dist')
    .filter((name) => RECORDS.test(name))
    .map((name) => `dist/${name}`);

const listOutputs = (): string[] => [
  ...listCompiled().filter((path) => path.endsWith('.js') && path !== GENERATED_CODECS),
  ...listRecords(),
];

/** Otherwise an import of a deleted file would still be bundled, and its types be packed. */
function removeOrphans(): void {
  for (const path of listCompiled()) {
    const source = path.slice('dist/'.length).replace(OUTPUT_ENDING, '.ts');
    if (!existsSync(source) && !existsSync(`${source}x`)) rmSync(path);
  }
}

/** Makes the compiler start from nothing if its records may not describe what is on disk. */
export function dropUnreliableRecords(): void {
  const stamp = readStamp('compile');
  if (stamp === undefined) return;
  const changed = listChanges(stamp.outputs, hashFiles(listOutputs()));
  // If the records have changed too, somebody has run the compiler by hand.
  const isDamaged = changed.length > 0 && !changed.some((path) => RECORDS.test(path));
  const hasOtherPackages =
    stamp.inputs[INSTALLED_PACKAGES] !== hashFiles([INSTALLED_PACKAGES])[INSTALLED_PACKAGES];
  if (stamp.state === 'running' || isDamaged || hasOtherPackages)
    for (const path of listRecords()) rmSync(path);
}

/** Without `checksTypes`, it compiles only the program. A later check adds to that work. */
export const createCompileStep = (checksTypes: boolean): Step => ({
  name: 'compile',
  title: checksTypes ? 'Checking types and compiling the tests' : 'Compiling the program',
  variant: checksTypes ? 'checked' : 'unchecked',
  betterVariant: 'checked',
  listInputs: () => [...listSources(), INSTALLED_PACKAGES],
  listOutputs,
  run() {
    removeOrphans();
    return checksTypes ? runCompiler() : runCompiler('--noCheck', ...PROGRAM_PROJECTS);
  },
});

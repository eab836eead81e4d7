// The build. It runs the steps that a goal needs and that are not fresh, and reports on stderr.
import { utimesSync } from 'node:fs';
import {
  createCompileStep,
  dropUnreliableRecords,
  GENERATED_CODECS,
  INSTALLED_PACKAGES,
  listCompiled,
  runCompiler,
} from './compile.js';
import { CONSOLE_API, installSdkTypes } from './consoleApi.js';
import { listFiles, saveKnownHashes } from './files.js';
import { createNativeStep, listBinaries, listMissingMachines, NATIVE_FOLDER } from './native.js';
import { runNode, runStep, type Step } from './step.js';

const USAGE = `Usage: npm run build -- [GOAL]
  program    the bundled program and its pages, without checking types
  tests      also checks types, and compiles the tests and tools
  package    also builds the native module, and writes the licences (the default)
  release    also fails unless the native module was built for x64 and arm64`;

const GOALS = ['program', 'tests', 'package', 'release'];

const NOTICES = /^dist\/(bundle|native)\/(LICENCES\.txt|sbom\.cdx\.json)$/;
const BUNDLE_INPUTS = 'dist/bundleInputs.json';
/** It holds no code, and the first build of the goal `program` lacks it. */
const SDK_TYPES_MODULE = 'dist/sdk/src/consoleMethods.generated.js';
const SHIPPED_MODULE = /^dist\/(?!tools\/)\w+\/(src|generated)\/.*\.js$/;

const listModules = (pattern: RegExp): string[] =>
  listCompiled().filter((path) => pattern.test(path));

const MESSAGES: Step = {
  name: 'messages',
  title: 'Compiling the message catalogues',
  listInputs: () =>
    listFiles(
      'messages/catalogues',
      'messages/languages.txt',
      'tools/messages',
      INSTALLED_PACKAGES,
    ),
  listOutputs: () => listFiles('messages/generated'),
  run: async () => (await runCompiler('tools/messages')) && runNode('dist/tools/messages/main.js'),
};

const CODECS: Step = {
  name: 'codecs',
  title: 'Generating the codecs',
  listInputs: () => [
    ...listModules(/^dist\/((core|market|light|state)\/src\/|tools\/codecs).*\.js$/).filter(
      (path) => path !== GENERATED_CODECS,
    ),
    INSTALLED_PACKAGES,
  ],
  listOutputs: () => [GENERATED_CODECS],
  run: () => runNode('dist/tools/codecs.js'),
};

const BUNDLE: Step = {
  name: 'bundle',
  title: 'Bundling the program and its pages',
  listInputs: () => [
    ...listModules(SHIPPED_MODULE).filter((path) => path !== SDK_TYPES_MODULE),
    ...listFiles('web/src').filter((path) => !/\.tsx?$/.test(path)),
    ...listModules(/^dist\/tools\/(bundle\w*|licences|release\/targets)\.js$/),
    'package.json',
    'LICENSE',
    INSTALLED_PACKAGES,
  ],
  listOutputs: () => listFiles('dist/bundle', BUNDLE_INPUTS).filter((path) => !NOTICES.test(path)),
  run: () => runNode('dist/tools/bundle.js'),
};

const LICENCES: Step = {
  name: 'notices',
  title: 'Writing the licences and the bill of materials',
  listInputs: () => [
    ...listModules(/^dist\/tools\/(notices|licences|sbom)\.js$/),
    ...listBinaries(),
    ...listFiles(BUNDLE_INPUTS, 'node/native/Cargo.lock', 'package.json', 'package-lock.json'),
    INSTALLED_PACKAGES,
  ],
  listOutputs: () => listFiles('dist/bundle', NATIVE_FOLDER).filter((path) => NOTICES.test(path)),
  run: () => runNode('dist/tools/notices.js'),
};

/** Only the check of types needs the SDK's, so without it both steps run side by side. */
async function compile(checksTypes: boolean): Promise<boolean> {
  const step = createCompileStep(checksTypes);
  const [isDescribed, isCompiled] = await Promise.all([
    runStep(CONSOLE_API),
    !checksTypes && runStep(step),
  ]);
  if (!isDescribed) return false;
  installSdkTypes();
  return checksTypes ? runStep(step) : isCompiled;
}

async function buildProgram(checksTypes: boolean): Promise<boolean> {
  dropUnreliableRecords();
  if (!(await runStep(MESSAGES)) || !(await compile(checksTypes))) return false;
  for (const step of [CODECS, BUNDLE]) if (!(await runStep(step))) return false;
  // bin/busbar.js runs the bundle only if it is newer than the compiler's records.
  const now = new Date();
  utimesSync('dist/bundle/cli/main.js', now, now);
  return true;
}

async function build(goal: string): Promise<boolean> {
  const isPackage = goal === 'package' || goal === 'release';
  // The module takes longer than all other steps. Once it exists, every goal keeps it up to date.
  const needsNative = isPackage || listBinaries().length > 0;
  const [isBuilt] = await Promise.all([
    buildProgram(goal !== 'program'),
    needsNative && runStep(createNativeStep()),
  ]);
  saveKnownHashes();
  if (!isBuilt || (isPackage && !(await runStep(LICENCES)))) return false;
  const missing = goal === 'release' ? listMissingMachines() : [];
  if (missing.length > 0)
    console.error(
      `Not built: ${missing.join(', ')}. docs/developers/releases.md says what that needs.`,
    );
  return missing.length === 0;
}

const [goal = 'package', ...others] = process.argv.slice(2);
if (GOALS.includes(goal) && others.length === 0) process.exitCode = (await build(goal)) ? 0 : 1;
else {
  console.error(USAGE);
  process.exitCode = goal === '--help' ? 0 : 2;
}

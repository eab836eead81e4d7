// What each stage of the test runner consists of.
import type { TestFiles, Tool } from './testFiles.js';
import { createSeedTool, type FoundSeed } from './testSeeds.js';
import { type Suite, type TestFile, toCompiled } from './testSuites.js';

export interface Stage extends Partial<TestFiles> {
  readonly name: string;
}

const CHECKS: readonly Stage[] = [
  { name: 'tidy', tools: [{ args: ['dist/tools/tidy.js'] }] },
  { name: 'lint', tools: [{ args: ['dist/tools/lint.js'] }] },
  { name: 'docs', tools: [{ args: ['dist/tools/docs.js', '--check'] }] },
];

const SIMULATIONS: readonly Tool[] = [
  { args: ['dist/tools/sim/src/main.js', '--from', '1', '--seeds', '50'] },
  { args: ['dist/tools/sim/src/main.js', '--from', '51', '--seeds', '50'] },
  { args: ['dist/tools/sim/src/main.js', '--seed', '101'] },
  { args: ['dist/tools/sim/src/search/main.js'] },
];

const END_TO_END = /^dist\/test\/e2e\//;

/** Many cases of pure rules: they are the same on every engine. */
const MANY_CASES = /naive|-properties|model\.test|settlements|conformance\.test|parking|whole/;

/** What runs in a browser, or is no part of the program. */
const NOT_ON_NODE = /^dist.(web|tools)./;

/** Where engines differ most: native modules, cryptography, encodings, and every command. */
const ALWAYS_ON_ENGINE = /^dist.(core|formats).|crypto|native|msgpackr|jsonSays/;

function isForEngine({ path, suite }: TestFile): boolean {
  const file = toCompiled(path);
  if ([END_TO_END, MANY_CASES, NOT_ON_NODE].some((pattern) => pattern.test(file))) return false;
  return suite === 'short' || ALWAYS_ON_ENGINE.test(file);
}

/** `files` are the chosen ones. The checks belong to the short suite, and seeds to the long one. */
export function listStages(
  suites: readonly Suite[],
  files: readonly TestFile[],
  foundSeeds: readonly FoundSeed[],
): readonly Stage[] {
  const compiled = files.map(({ path }) => toCompiled(path));
  const sim = { name: 'sim', tools: [...SIMULATIONS, ...foundSeeds.map(createSeedTool)] };
  return [
    ...(suites.includes('short') ? CHECKS : []),
    ...(suites.includes('long') ? [sim] : []),
    { name: 'unit', unit: compiled.filter((file) => !END_TO_END.test(file)) },
    { name: 'e2e', e2e: compiled.filter((file) => END_TO_END.test(file)) },
    { name: 'engine', unit: files.filter(isForEngine).map(({ path }) => toCompiled(path)) },
  ];
}

/** Joins the checks, and all other stages, so that a core is never idle between them. */
export function joinStages(stages: readonly Stage[]): readonly Stage[] {
  const isCheck = (stage: Stage): boolean => CHECKS.includes(stage);
  return [stages.filter(isCheck), stages.filter((stage) => !isCheck(stage))]
    .filter((some) => some.length > 0)
    .map((some) => ({
      name: some.map(({ name }) => name).join(', '),
      tools: some.flatMap(({ tools = [] }) => tools),
      unit: [...new Set(some.flatMap(({ unit = [] }) => unit))],
      e2e: some.flatMap(({ e2e = [] }) => e2e),
    }));
}

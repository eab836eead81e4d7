// Everything that the test runner can run, as jobs: checks, simulations and test files.
import { readFileSync } from 'node:fs';
import { formatCommand, type Task, type Tool } from './testFiles.js';
import { createSeedTool, readFoundSeeds } from './testSeeds.js';
import { findTestFiles, toCompiled } from './testSources.js';

/**
 * The first suite that runs a job. The gate includes `short`, and the full suite includes both. A
 * `sample` repeats a part of a `long` job, so only the gate runs it.
 */
const SUITES = ['sample', 'long', 'gate', 'short'] as const;
export type Suite = (typeof SUITES)[number];

export interface Job extends Task {
  readonly name: string;
  readonly suite: Suite;
}

const SIMULATIONS = [
  'main.js --from 1 --seeds 50',
  'main.js --from 51 --seeds 50',
  'main.js --seed 101',
  'search/main.js',
];

/** The gate runs one seed of these simulators, which none of its test files covers. */
const GATE_SIMULATORS = ['scenarios', 'light', 'ties'];

/** In a long file, such a line selects top-level tests by their names. */
const SAMPLE_LINE = /(?<=^\/\/ The gate runs: \/).+(?=\/$)/gm;

function defineTool(stage: string, suite: Suite, command: Tool | string): Job {
  const tool = typeof command === 'string' ? { args: command.split(' ') } : command;
  return { name: formatCommand(tool), stage, suite, tool };
}

function defineFile(path: string): Job[] {
  const whole: Job = {
    name: path,
    stage: path.startsWith('test/e2e/') ? 'e2e' : 'unit',
    suite: SUITES.find((suite) => path.includes(`.${suite}.test.`)) ?? 'short',
    file: toCompiled(path),
  };
  const patterns = readFileSync(path, 'utf8')
    .match(SAMPLE_LINE)
    ?.map((one) => new RegExp(one));
  if (patterns === undefined) return [whole];
  return [whole, { ...whole, name: `${path} ${patterns.join(' ')}`, patterns, suite: 'sample' }];
}

/** Returns the jobs of the checkout in the working directory, those of slower suites first. */
export function listJobs(): readonly Job[] {
  return [
    defineTool('tidy', 'short', 'dist/tools/tidy.js'),
    defineTool('lint', 'short', 'dist/tools/lint.js'),
    defineTool('docs', 'short', 'dist/tools/docs.js --check'),
    ...SIMULATIONS.map((command) => defineTool('sim', 'gate', `dist/tools/sim/src/${command}`)),
    ...GATE_SIMULATORS.map((target) =>
      defineTool('sim', 'sample', createSeedTool({ target, seed: 1 })),
    ),
    ...readFoundSeeds('.').map((found) => defineTool('sim', 'long', createSeedTool(found))),
    ...findTestFiles('.').flatMap(defineFile),
  ].sort((a, b) => SUITES.indexOf(a.suite) - SUITES.indexOf(b.suite));
}

/** Deals the jobs to the parts in turn. Parts count from 1. */
export const selectPart = (jobs: readonly Job[], part: number, parts: number): readonly Job[] =>
  jobs.filter((_, index) => index % parts === part - 1);

// The randomised tests, how one seed of each is run, and the seeds that once made one fail.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ProtocolError } from '../core/src/errors.js';
import type { Tool } from './testFiles.js';
import { listTestModules } from './testImports.js';
import { findTestFiles, toCompiled } from './testSources.js';

export interface FoundSeed {
  /** A simulator, or the source of a test file. */
  readonly target: string;
  readonly seed: number;
}

export const FOUND_SEEDS = 'test/foundSeeds.txt';

/** The command of each simulator, to which a seed is appended. `ties` tries 25 from there. */
export const SIMULATORS: ReadonlyMap<string, string> = new Map([
  ['network', 'dist/tools/sim/src/main.js --seed'],
  ['scenarios', 'dist/tools/sim/src/endings/main.js --seed'],
  ['light', 'dist/tools/sim/src/light/main.js --forged 2000 --honest 200 --seed'],
  ['ties', 'dist/tools/sim/src/ties/main.js --seeds 25 --first --from'],
  ['state', 'dist/state/test/whole/main.js --seed'],
  ['audit', 'dist/client/test/audit/main.js --seeds 1 --from'],
  ['restores', 'dist/test/books/main.js --restores --shrink 30 --seeds 1 --from'],
  ['books', 'dist/test/books/main.js --shrink 30 --seeds 1 --from'],
  ['drill', 'dist/test/drill/main.js --months 1 --hourly --seeds 1 --from'],
]);

/** These files run many fixed seeds of a simulator, and would add only one fresh seed of it. */
const COVERED_BY_SIMULATOR = [
  'client/test/audit/audit.long.test.ts',
  'state/test/whole/whole.long.test.ts',
  'test/books/books.long.test.ts',
];

/** Lists the test files that take their seeds from test/seed.ts. */
export const listRandomisedFiles = (): readonly string[] =>
  findTestFiles('.').filter(
    (path) =>
      !COVERED_BY_SIMULATOR.includes(path) &&
      listTestModules(toCompiled(path)).includes('dist/test/seed.js'),
  );

export function createSeedTool({ target, seed }: FoundSeed): Tool {
  const command = SIMULATORS.get(target);
  return command === undefined
    ? { args: ['--test-reporter=spec', toCompiled(target)], seed }
    : { args: [...command.split(' '), String(seed)] };
}

export function readFoundSeeds(root: string): readonly FoundSeed[] {
  const targets = [...SIMULATORS.keys(), ...findTestFiles(root)];
  const lines = readFileSync(join(root, FOUND_SEEDS), 'utf8').split('\n');
  return lines
    .map((line) => line.replace(/#.*/, '').trim())
    .filter((line) => line !== '')
    .map((line) => {
      const [, target = '', seed] = /^(\S+) +(\d{1,9})$/.exec(line) ?? [];
      if (targets.includes(target)) return { target, seed: Number(seed) };
      throw new ProtocolError(
        'FILE_FORMAT',
        `${FOUND_SEEDS}: write a simulator or test file and a seed instead of "${line}".`,
      );
    });
}

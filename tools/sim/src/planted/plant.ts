// Plants a bug in the program as it is loaded: the files stay as they are. A process that imports
// this module first, with the name of a bug in its environment, runs with it.
import { readFileSync } from 'node:fs';
import { type LoadHook, register } from 'node:module';
import { isMainThread } from 'node:worker_threads';
import { assert } from '../../../../core/src/assert.js';
import { CODE_BUGS, type CodeBug } from './code.js';
import { SHEET_BUGS } from './sheetBugs.js';
import { STATE_FAULTS } from './stateFaults.js';
import { TIE_BUGS } from './tieBugs.js';

const VARIABLE = 'BUSBAR_PLANTED_BUG';
const ROOT = new URL('../../../../', import.meta.url);

type Mutation = Pick<CodeBug, 'name' | 'file' | 'edits'>;

/** One entry for each file that a bug changes. */
export const MUTATIONS: readonly Mutation[] = [
  ...CODE_BUGS,
  ...SHEET_BUGS,
  ...[...STATE_FAULTS, ...TIE_BUGS].flatMap(({ name, files }) =>
    files.map((file) => ({ name, ...file })),
  ),
];
const fileOf = ({ file }: Mutation): URL => new URL(file, ROOT);
const chosen = MUTATIONS.filter(({ name }) => name === process.env[VARIABLE]);

/** The file with the bug. What is to be changed has to stand in it once. */
export function withBug(bug: Mutation): string {
  let text = readFileSync(fileOf(bug), 'utf8');
  for (const [sound, broken] of bug.edits) {
    assert(text.split(sound).length === 2, `${bug.name}: '${sound}' stands in ${bug.file} once`);
    text = text.replace(sound, () => broken);
  }
  return text;
}

export const load: LoadHook = async (url, context, next) => {
  const bug = chosen.find((one) => url === fileOf(one).href);
  return bug === undefined
    ? next(url, context)
    : { format: 'module', shortCircuit: true, source: withBug(bug) };
};

/** Environment of a process that has the bug, and its children. */
export const environmentOf = ({ name }: Pick<CodeBug, 'name'>): NodeJS.ProcessEnv => ({
  ...process.env,
  [VARIABLE]: name,
  NODE_OPTIONS: `--import=${import.meta.url}`,
});

// Hooks run on a thread of their own, which loads this module too.
if (chosen.length > 0 && isMainThread) register(import.meta.url);

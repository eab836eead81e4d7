// Selects the tests that depend on changed files, for `npm test -- --changed`.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { ProtocolError } from '../core/src/errors.js';
import { collectImports, listTestModules, readModule } from './testImports.js';
import { toCompiled } from './testSources.js';

export interface Selection {
  readonly changedCount: number;
  /** Why each test was added, by its path. */
  readonly added: ReadonlyMap<string, string>;
  /** The tests that run the changed program, but have no closer tie to the changes. */
  readonly leftOut: readonly string[];
}

/** The modules that stand for files which the build turns into code. */
const BUILT_INTO: readonly (readonly [RegExp, string])[] = [
  [/^messages\/(catalogues\/|languages\.txt)/, 'messages/generated/languages.ts'],
  [/^node\/native\//, 'platform/src/crypto/native.ts'],
  [/^web\/src\//, 'test/browser.ts'],
  [/^tools\/codecs/, 'state/src/codecs/generated.ts'],
  [/^tools\/consoleApi\//, 'community/src/console/discover.ts'],
  [/^formats\/profiles\//, 'formats/src/table/profiles.ts'],
];

const IN_PROGRAM = /^(bin\/|(?!tools\/)\w+\/src\/|tools\/bundle)/;
const COMMAND_LINE = /^(bin\/|cli\/src\/|tools\/bundle)/;
const STARTS_PROGRAM = /\bbusbar\.js\b|\bPROGRAM\b|\/lab\/src\/network\/network\.js/;

/** Lists what differs from the commit at which this branch left `ref`, and untracked files. */
export function listChangedFiles(root: string, ref: string): readonly string[] {
  const runGit = (...args: string[]): string[] => {
    const { status, stdout, stderr, error } = spawnSync('git', args, {
      cwd: root,
      encoding: 'utf8',
    });
    if (status === 0) return stdout.split('\0').filter((path) => path !== '');
    const why = error?.message ?? stderr.trim();
    throw new ProtocolError('CONFIG', `git cannot list the changes since ${ref}: ${why}`);
  };
  return [
    ...runGit('diff', '-z', '--name-only', '--no-renames', '--merge-base', ref, '--'),
    ...runGit('ls-files', '-z', '--others', '--exclude-standard'),
  ];
}

/** Matches a string that ends with the path of a file, or of one of its folders. */
function createPathPattern(path: string): RegExp {
  const parts = path.split('/').map((part) => part.replace(/[^\w-]/g, '\\$&'));
  // The names of other top-level folders, such as `node` and `state`, are also common words.
  const least = parts.length === 1 || /^(docs|examples|deploy)\//.test(path) ? 1 : 2;
  const starts = parts.map((_, index) => parts.slice(0, index + 1).join('/')).slice(least - 1);
  return new RegExp(`['"\`/](${starts.join('|')})/?(['"\`]|\\$\\{)`);
}

const findPackage = (path: string): string => path.replace(/\/.*/, '');

/**
 * Every end-to-end test runs the whole program, so that alone selects a test only if the command
 * line or the test's own package has changed.
 */
export function selectAffected(
  root: string,
  tests: readonly string[],
  changed: readonly string[],
): Selection {
  const locate = (path: string): string => join(root, toCompiled(path));
  const changes = changed.map((path) => ({
    path,
    modules: [path, ...BUILT_INTO.flatMap(([from, into]) => (from.test(path) ? [into] : []))].map(
      locate,
    ),
    mention:
      /\.tsx?$/.test(path) && !path.startsWith('examples/') ? undefined : createPathPattern(path),
  }));
  const inProgram = changed.filter((path) => IN_PROGRAM.test(path));
  const added = new Map<string, string>();
  const leftOut: string[] = [];
  for (const test of tests) {
    const imported = collectImports(locate(test));
    const texts = listTestModules(locate(test)).map(readModule);
    const used = changes.find(({ modules }) => modules.some((path) => imported.has(path)));
    const named = changes.find(({ mention }) => texts.some((text) => mention?.test(text)));
    const run = texts.some((text) => STARTS_PROGRAM.test(text)) ? inProgram : [];
    const close = run.find(
      (path) => COMMAND_LINE.test(path) || findPackage(path) === findPackage(test),
    );
    if (changed.includes(test)) added.set(test, 'has changed');
    else if (used !== undefined) added.set(test, `uses ${used.path}`);
    else if (named !== undefined) added.set(test, `reads ${named.path}`);
    else if (close !== undefined) added.set(test, `runs the program with ${close}`);
    else if (run.length > 0) leftOut.push(test);
  }
  return { changedCount: changed.length, added, leftOut };
}

export const describeSelection = ({ changedCount, added, leftOut }: Selection): string[] => [
  `changed files: ${changedCount}; test files added for them: ${added.size}`,
  ...[...added].map(([path, why]) => `${path} ${why}`),
  ...(leftOut.length === 0
    ? []
    : [`left to npm run test:long: ${leftOut.length} more that run the whole program`]),
];

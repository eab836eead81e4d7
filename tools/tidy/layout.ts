// Limits on the layout of the repository as a whole (ARCHITECTURE.md, "Layout limits").
import { CHAIN_MECHANISMS } from '../../core/src/markets.js';
import type { Finding } from './finding.js';
import { roomOf } from './path.js';
import type { Source } from './source.js';

export const MAX_CLI_LINES = 13_000;
export const MAX_TOP_FOLDERS = 18;
export const MAX_LOOSE_FILES = 20;
export const MAX_NAME_COMPARISONS = 30;

const NAME = `'(${CHAIN_MECHANISMS.join('|')})'`;
/** A meter reading's `quality` can be "metered" too, which names no mechanism. */
const COMPARISON = new RegExp(`(?:(?<!quality )[!=]== |\\bcase )${NAME}`, 'gi');
const OPEN_BOOK = ['two-round', 'uniform', 'continuous'];

function isOwnFolder(path: string, mechanism: string): boolean {
  const folder = mechanism.replace('-r', 'R');
  return (
    path.includes(`/${folder}/`) || (OPEN_BOOK.includes(mechanism) && path.includes('/openBook/'))
  );
}

/** Lists `file:line` of each comparison with a mechanism's name outside that mechanism's folder. */
export function listNameComparisons(sources: readonly Source[]): readonly string[] {
  return sources
    .filter(({ path }) => roomOf(path) !== undefined)
    .flatMap(({ path, lines }) =>
      lines.flatMap((text, index) =>
        [...text.matchAll(COMPARISON)]
          .filter(([, mechanism = '']) => !isOwnFolder(path, mechanism))
          .map(() => `${path}:${index + 1}`),
      ),
    );
}

function countLooseFiles(paths: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const path of paths) {
    const folder = /^(.*\/src)\/[^/]+$/.exec(path)?.[1];
    // Programs outside the repository import the files of core by path, so core stays flat.
    if (folder !== undefined && folder !== 'core/src')
      counts.set(folder, (counts.get(folder) ?? 0) + 1);
  }
  return counts;
}

interface Measure {
  readonly file: string;
  readonly what: string;
  readonly count: number;
  readonly limit: number;
  readonly advice: string;
}

/** `paths` holds every file of the repository, `sources` its TypeScript files. */
export function measureLayout(
  paths: readonly string[],
  sources: readonly Source[],
): readonly Measure[] {
  const cli = sources.filter(({ path }) => path.startsWith('cli/src/'));
  const folders = new Set(paths.flatMap((path) => /^[^./][^/]*(?=\/)/.exec(path) ?? []));
  const comparisons = listNameComparisons(sources);
  return [
    {
      file: 'cli/src',
      what: 'lines',
      count: cli.reduce((sum, { text }) => sum + text.split('\n').length - 1, 0),
      limit: MAX_CLI_LINES,
      advice: 'move what does not parse, call or print to operator or lab',
    },
    {
      file: '.',
      what: 'top-level folders',
      count: folders.size,
      limit: MAX_TOP_FOLDERS,
      advice: 'put the new folder inside an existing one',
    },
    {
      file: 'core/src/mechanismTraits.ts',
      what: "comparisons with a mechanism's name outside its folder",
      count: comparisons.length,
      limit: MAX_NAME_COMPARISONS,
      advice: `declare a trait and call hasTrait in one of ${comparisons.join(', ')}`,
    },
    ...[...countLooseFiles(paths)].map(([file, count]) => ({
      file,
      what: 'loose files',
      count,
      limit: MAX_LOOSE_FILES,
      advice: 'sort them into folders by subsystem',
    })),
  ];
}

export const checkLayout = (measures: readonly Measure[]): readonly Finding[] =>
  measures
    .filter(({ count, limit }) => count > limit)
    .map(({ file, what, count, limit, advice }) => ({
      file,
      line: 0,
      rule: 'layout',
      instead: `${count} ${what}, at most ${limit}: ${advice}`,
    }));

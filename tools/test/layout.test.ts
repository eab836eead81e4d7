// Each layout limit accepts its maximum and reports one more.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  checkLayout,
  listNameComparisons,
  MAX_CLI_LINES,
  MAX_LOOSE_FILES,
  MAX_NAME_COMPARISONS,
  MAX_TOP_FOLDERS,
  measureLayout,
} from '../tidy/layout.js';
import { readSource, type Source } from '../tidy/source.js';

const listFaults = (paths: readonly string[], sources: readonly Source[] = []) =>
  checkLayout(measureLayout(paths, sources)).map(({ file }) => file);
const makePaths = (count: number, pattern: string) =>
  Array.from({ length: count }, (_, i) => pattern.replace('N', `${i}`));

test('top-level folders are limited; hidden ones and files do not count', () => {
  const allowed = [...makePaths(MAX_TOP_FOLDERS, 'fN/a.ts'), '.ci/run', 'README.md'];
  assert.deepEqual(listFaults(allowed), []);
  assert.deepEqual(listFaults([...allowed, 'more/a.ts']), ['.']);
});

test('loose files are limited in every src folder but that of core', () => {
  assert.deepEqual(listFaults(makePaths(MAX_LOOSE_FILES, 'node/src/N.ts')), []);
  for (const folder of ['node/src', 'tools/sim/src'])
    assert.deepEqual(listFaults(makePaths(MAX_LOOSE_FILES + 1, `${folder}/N.ts`)), [folder]);
  for (const folder of ['core/src', 'node/src/engine'])
    assert.deepEqual(listFaults(makePaths(MAX_LOOSE_FILES + 1, `${folder}/N.ts`)), []);
});

test('the lines of cli are limited', () => {
  const makeCli = (lines: number) => [readSource('cli/src/a.ts', 'f();\n'.repeat(lines))];
  assert.deepEqual(listFaults([], makeCli(MAX_CLI_LINES)), []);
  assert.deepEqual(listFaults([], makeCli(MAX_CLI_LINES + 1)), ['cli/src']);
});

test("comparisons with a mechanism's name count outside its folder", () => {
  const count = (path: string, text: string) =>
    listNameComparisons([readSource(path, text)]).length;
  assert.equal(count('home/src/a.ts', "m === 'call' || m !== 'two-round'; case 'metered':"), 3);
  assert.equal(count('state/src/markets/call/a.ts', "m === 'call' || m === 'metered'"), 1);
  assert.equal(count('market/src/twoRound/a.ts', "m === 'two-round'"), 0);
  assert.equal(count('home/src/a.ts', "quality === 'metered'"), 0);
  assert.equal(count('home/test/a.ts', "m === 'call'"), 0);
  const makeHome = (times: number) => [
    readSource('home/src/a.ts', "m === 'call';\n".repeat(times)),
  ];
  assert.deepEqual(listFaults([], makeHome(MAX_NAME_COMPARISONS)), []);
  assert.equal(listFaults([], makeHome(MAX_NAME_COMPARISONS + 1)).length, 1);
});

// Every test runs in exactly one of `npm test` and `npm run test:long`.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { assignSuites, findTestFiles, readSuites } from '../testSuites.js';

const listCommands = (...flags: string[]): readonly string[] =>
  execFileSync(process.execPath, ['dist/tools/test.js', '--list', ...flags], { encoding: 'utf8' })
    .trim()
    .split('\n');

test('the short and the long suite together run every test file and tool once', () => {
  const both = [...listCommands(), ...listCommands('--long')].sort();
  assert.equal(new Set(both).size, both.length);
  assert.deepEqual(both, [...listCommands('--all')].sort());
  assert.deepEqual(
    both.flatMap((line) => / --test dist\/(.*)\.js$/.exec(line)?.[1] ?? []).sort(),
    findTestFiles('.')
      .map((path) => path.replace(/\.tsx?$/, ''))
      .sort(),
  );
});

test('every folder with tests has some in the short suite', () => {
  const files = readSuites('.');
  const listFolders = (chosen: typeof files): ReadonlySet<string> =>
    new Set(chosen.map(({ path }) => path.replace(/\/test\/.*|\/[^/]*$/, '')));
  assert.deepEqual(listFolders(files.filter(({ suite }) => suite === 'short')), listFolders(files));
});

test('test files are found at any depth, but not among generated files', (t) => {
  const root = mkdtempSync(join(tmpdir(), 'busbar-suites-'));
  t.after(() => rmSync(root, { recursive: true }));
  const wanted = ['a/b/test/c/deep.test.ts', 'a/test/view.test.tsx'];
  const others = ['a/test/helper.ts', 'dist/a.test.ts', '.cache/a.test.ts'];
  for (const path of [...wanted, ...others, 'node_modules/a/a.test.ts']) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), '');
  }
  assert.deepEqual(findTestFiles(root), wanted);
});

test('a file is short unless it is listed as long, and the slowest comes first', () => {
  assert.deepEqual(assignSuites(['a', 'b', 'c'], '# comment\n\nshort  9 b\nlong 60 c\n'), [
    { path: 'c', suite: 'long', seconds: 60 },
    { path: 'b', suite: 'short', seconds: 9 },
    { path: 'a', suite: 'short', seconds: 0 },
  ]);
});

test('an entry that is malformed, repeated or matches no file is an error', () => {
  assert.throws(() => assignSuites(['a'], 'long a'), /instead of "long a"/);
  assert.throws(() => assignSuites(['a'], 'long 1 a\nshort 1 a'), /a is listed twice/);
  assert.throws(() => assignSuites(['a'], 'long 1 moved'), /moved is not a test file/);
});

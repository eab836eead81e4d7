// Every test runs in exactly one of `npm test` and `npm run test:long`.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { assignSuites, findTestFiles, MAIN_PATHS, readSuites } from '../testSuites.js';
import { readTimes, recordTimes, SLOW_TESTS, updateSlowTests } from '../testTimes.js';

const listCommands = (...flags: string[]): readonly string[] =>
  execFileSync(process.execPath, ['dist/tools/test.js', '--list', ...flags], { encoding: 'utf8' })
    .trim()
    .split('\n');

test('the short and the long suite together run every test file and tool once', () => {
  const both = [...listCommands(), ...listCommands('--long')].sort();
  assert.equal(new Set(both).size, both.length);
  assert.deepEqual(both, [...listCommands('--all')].sort());
  assert.deepEqual(
    both.flatMap((line) => /: node --test dist\/(.*)\.js$/.exec(line)?.[1] ?? []).sort(),
    findTestFiles('.')
      .map((path) => path.replace(/\.tsx?$/, ''))
      .sort(),
  );
});

test('every package with tests has some in the short suite', () => {
  const files = readSuites('.');
  const listFolders = (chosen: typeof files): ReadonlySet<string> =>
    new Set(chosen.map(({ path }) => path.replace(/\/.*/, '')));
  assert.deepEqual(listFolders(files.filter(({ suite }) => suite === 'short')), listFolders(files));
});

test('test files are found at any depth, but not among generated files and examples', (t) => {
  const root = mkdtempSync(join(tmpdir(), 'busbar-suites-'));
  t.after(() => rmSync(root, { recursive: true }));
  const wanted = ['a/b/test/c/deep.test.ts', 'a/test/view.test.tsx'];
  const others = ['a/test/helper.ts', 'dist/a.test.ts', '.cache/a.test.ts', 'examples/a.test.ts'];
  for (const path of [...wanted, ...others, 'node_modules/a/a.test.ts']) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), '');
  }
  assert.deepEqual(findTestFiles(root), wanted);
});

test('a slow file is long unless it is a main path, and the slowest comes first', () => {
  const [main = ''] = MAIN_PATHS;
  const slow = new Map([
    [main, { cpuSeconds: 20, wallSeconds: 9 }],
    ['c', { cpuSeconds: 2, wallSeconds: 60 }],
    ['deleted', { cpuSeconds: 2, wallSeconds: 70 }],
  ]);
  assert.deepEqual(assignSuites(['a', main, 'c'], slow), [
    { path: 'c', suite: 'long', seconds: 60 },
    { path: main, suite: 'short', seconds: 9 },
    { path: 'a', suite: 'short', seconds: 0 },
  ]);
});

test('every main path is a test file', () => {
  const paths = findTestFiles('.');
  for (const path of MAIN_PATHS) assert.ok(paths.includes(path), path);
});

test('the list of slow files follows the newest times, and keeps what was not measured', () => {
  const root = createTempFolder('times');
  const list = join(root, SLOW_TESTS);
  mkdirSync(dirname(list));
  writeFileSync(list, '# comment\n9 9 faster\n9 9 unmeasured\n9 9 deleted\n');
  recordTimes(root, 'faster', { cpuSeconds: 50, wallSeconds: 50 });
  recordTimes(root, 'faster', { cpuSeconds: 0.1, wallSeconds: 0.1 });
  recordTimes(root, 'computes', { cpuSeconds: 30.04, wallSeconds: 0.1 });
  recordTimes(root, 'waits', { cpuSeconds: 0.1, wallSeconds: 30 });
  const paths = ['computes', 'faster', 'new', 'unmeasured', 'waits'];
  assert.match(updateSlowTests(root, paths), /lists 3 of 5 .* 3 were measured/);
  assert.deepEqual(Object.fromEntries(readTimes(list)), {
    computes: { cpuSeconds: 30, wallSeconds: 0.1 },
    unmeasured: { cpuSeconds: 9, wallSeconds: 9 },
    waits: { cpuSeconds: 0.1, wallSeconds: 30 },
  });
  assert.match(updateSlowTests(root, paths), /lists 3 of 5 .* 0 were measured/);
  writeFileSync(list, 'long 1 a\n');
  assert.throws(() => readTimes(list), /"long 1 a" is not "CPU WALL PATH"/);
});

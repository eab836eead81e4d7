// Which tier runs which test.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { test } from 'node:test';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { listJobs } from '../testJobs.js';
import { findTestFiles } from '../testSources.js';

const JOBS = listJobs();
const runRunner = (cwd: string, ...flags: string[]) =>
  spawnSync(process.execPath, [resolve('dist/tools/test.js'), ...flags], { cwd, encoding: 'utf8' });

test('the short suite and the parts of the long one run every test file and tool once', () => {
  const listed = [[], ['--long', '--part', '1/2'], ['--long', '--part', '2/2']].flatMap((flags) =>
    runRunner('.', '--list', ...flags)
      .stdout.trim()
      .split('\n'),
  );
  const tools = JOBS.filter(({ tool, suite }) => tool && suite !== 'sample');
  assert.deepEqual(
    listed.map((line) => line.replace(/^\w+: /, '')).sort(),
    [...findTestFiles('.'), ...tools.map(({ name }) => name)].sort(),
  );
});

test('every package with tests has some in the short suite', () => {
  const listFolders = (jobs: typeof JOBS) => new Set(jobs.map(({ file }) => file?.split('/')[1]));
  assert.deepEqual(listFolders(JOBS.filter(({ suite }) => suite === 'short')), listFolders(JOBS));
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

test("a file's name decides its tier, and a line in a long file selects the gate's sample", () => {
  const root = createTempFolder('tiers');
  mkdirSync(join(root, 'test'));
  for (const name of ['foundSeeds.txt', 'a.test.ts', 'b.gate.test.ts', 'c.long.test.ts'])
    writeFileSync(join(root, 'test', name), '');
  writeFileSync(join(root, 'test/d.long.test.ts'), '// Title.\n// The gate runs: /^seed \\d/\n');
  const list = (...flags: string[]) =>
    runRunner(root, '--list', 'unit', ...flags).stdout.match(/(?<=^unit: test\/).*/gm);
  assert.deepEqual(list(), ['a.test.ts']);
  assert.deepEqual(list('--gate'), ['d.long.test.ts /^seed \\d/', 'b.gate.test.ts']);
  assert.deepEqual(list('--long'), ['c.long.test.ts', 'd.long.test.ts', 'b.gate.test.ts']);
});

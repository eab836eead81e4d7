// Which tier runs which test, and the check of their budgets.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { test } from 'node:test';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { checkBudgets } from '../testBudget.js';
import { GATE_FILES, SAMPLES } from '../testGate.js';
import { chooseSuite, listJobs, MAIN_PATHS } from '../testJobs.js';
import { findTestFiles } from '../testSources.js';
import { startScaling } from '../testSpeed.js';
import { readTimes, TEST_TIMES } from '../testTimes.js';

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

test('a slow file is in the gate only if it is randomised or named', () => {
  const choose = (path: string, cpuSeconds: number, isRandomised = false) =>
    chooseSuite(path, { cpuSeconds, wallSeconds: cpuSeconds }, isRandomised);
  assert.deepEqual([choose('a', 1), choose('a', 2), choose('a', 60)], ['short', 'gate', 'long']);
  assert.equal(choose('a', 60, true), 'gate');
  for (const path of GATE_FILES) assert.equal(choose(path, 60), 'gate');
  for (const path of MAIN_PATHS) assert.equal(choose(path, 60), 'short');
  for (const start of [...MAIN_PATHS, ...GATE_FILES, ...SAMPLES.keys()])
    assert.ok(
      JOBS.some(({ name }) => name.startsWith(start)),
      start,
    );
});

test('a planted test of 20 minutes exceeds the budget of each tier that runs it', () => {
  const plant = (suite: 'gate' | 'long') => {
    const times = { cpuSeconds: 1200, wallSeconds: 1200 };
    const slow = { name: 'slow', source: '', stage: 'e2e', suite, times };
    return checkBudgets([...JOBS, slow], () => {}).failures.join();
  };
  assert.match(plant('gate'), /the gate takes.*the full suite takes/s);
  assert.match(plant('long'), /^== failed: the full suite takes/);
});

test('a new test, a changed test and a typed time fail until the runner has measured', () => {
  const root = createTempFolder('times');
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    appendFileSync(join(root, path), text);
  };
  for (const { tool } of JOBS)
    write(tool?.args.find((arg) => arg.endsWith('.js')) ?? 'tools/build.js', '');
  const BUSY = 'while (process.cpuUsage().user < 300_000);';
  write('dist/tools/tidy.js', BUSY);
  write('test/foundSeeds.txt', '');
  write('test/e2e/a.test.ts', '');
  write('dist/test/e2e/a.test.js', `require('node:test')('a', () => { ${BUSY} });`);
  const assertMeasuredAgain = () => {
    const { status, stdout } = runRunner(root, 'budget');
    assert.equal(status, 1);
    assert.match(stdout, /no time is recorded.*a\.test\.ts\nRun npm run test:times/s);
    assert.equal(runRunner(root, '--times', '--serial').status, 0);
  };
  assertMeasuredAgain();
  const list = join(root, TEST_TIMES);
  assert.ok(Number(readTimes(list).get('test/e2e/a.test.ts')?.cpuSeconds) > 0);
  if (process.platform === 'linux')
    assert.ok(Number(readTimes(list).get('node dist/tools/tidy.js')?.cpuSeconds) > 0);
  write('test/e2e/a.test.ts', 'slower();');
  assertMeasuredAgain();
  writeFileSync(list, readFileSync(list, 'utf8').replace(/^ *\S+(?=.*a\.test)/m, '0.0'));
  assertMeasuredAgain();
});

test('a machine of half the speed records the same times', () => {
  assert.deepEqual(
    startScaling(() => 0.2)({ cpuSeconds: 20, wallSeconds: 40 }),
    startScaling(() => 0.1)({ cpuSeconds: 10, wallSeconds: 20 }),
  );
});

// `npm run explore` finds a seed that fails, and prints a line that makes the runner repeat it.
import assert from 'node:assert/strict';
import { execSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { FOUND_SEEDS, readFoundSeeds } from '../testSeeds.js';

const cwd = createTempFolder('explore');
const { BUSBAR_SEED: _, NODE_TEST_CONTEXT: __, ...env } = process.env;
const runNode = (...args: string[]) =>
  spawnSync(process.execPath, args, { cwd, env, encoding: 'utf8' });

mkdirSync(join(cwd, 'test'));
cpSync('dist/test/seed.js', join(cwd, 'dist/test/seed.js'));
writeFileSync(join(cwd, 'package.json'), '{ "type": "module" }');
writeFileSync(join(cwd, 'test/rare.test.ts'), '');
writeFileSync(
  join(cwd, 'dist/test/rare.test.js'),
  `import { SECOND_SEED } from './seed.js';
  console.log(SECOND_SEED);
  if (process.env.BUSBAR_SEED) throw new Error('a counterexample');`,
);

test('without BUSBAR_SEED, every run has the same seed', () => {
  const [first, second] = [1, 2].map(() => runNode('dist/test/rare.test.js').stdout);
  assert.match(String(first), /^\d+\n$/);
  assert.equal(first, second);
});

test('a failing seed is reported with commands that repeat it and keep it', () => {
  const { status, stdout } = runNode(resolve('dist/tools/explore.js'), '--minutes', '5', 'test/');
  assert.equal(status, 1, stdout);
  assert.match(stdout, /a counterexample.*of 1 of the 1 tests, 1 failed\n$/s);
  const [, repeat = '', keep = ''] = /repeat it: +(.*)\n +keep it for CI: +(.*)/.exec(stdout) ?? [];
  assert.throws(() => execSync(repeat, { cwd, env, stdio: 'pipe' }), /a counterexample/);
  execSync(keep, { cwd });
  const listed = runNode(resolve('dist/tools/test.js'), '--long', '--list').stdout;
  assert.ok(listed.includes(`sim: ${repeat}\n`), listed);
});

test('a kept seed of an unknown target is refused', () => {
  writeFileSync(join(cwd, FOUND_SEEDS), 'ties 5 # a comment\ntest/moved.test.ts 7\n');
  assert.throws(() => readFoundSeeds(cwd), /instead of "test\/moved.test.ts 7"/);
});

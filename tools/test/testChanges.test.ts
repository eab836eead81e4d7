// `npm test -- --changed` finds the changed files, and the tests that depend on them.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { listChangedFiles, selectAffected } from '../testChanges.js';

function writeFiles(root: string, files: Record<string, string>): string {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return root;
}

const root = writeFiles(createTempFolder('changes'), {
  'dist/a/src/outer.js': `export const load = () => import('./inner.js');`,
  'dist/a/test/imports.test.js': `import { load } from '../src/outer.js';`,
  'dist/a/test/start.js': `spawn('bin/busbar.js');`,
  'dist/a/test/runs.test.js': `import './start.js';`,
  'dist/b/test/reads.test.js': `readdirSync('docs/spec'); readFileSync('README.md');`,
});
const TESTS = ['a/test/imports.test.ts', 'a/test/runs.test.ts', 'b/test/reads.test.ts'];

function select(changed: string): string {
  const { added, leftOut } = selectAffected(root, TESTS, [changed]);
  const names = [...added.keys(), ...leftOut.map((path) => `${path} left out`)];
  return names.join(', ').replace(/\w\/test\/|\.test\.ts/g, '');
}

test('a test is added if it has changed, or imports or names a changed file', () => {
  assert.equal(select('b/test/reads.test.ts'), 'reads');
  assert.equal(select('a/test/start.ts'), 'runs');
  assert.equal(select('docs/spec/a (1).md'), 'reads');
  assert.equal(select('README.md'), 'reads');
  assert.equal(select('docs/other.md'), '');
});

test('a test that runs the program is added for its own package and the command line', () => {
  assert.equal(select('a/src/inner.ts'), 'imports, runs');
  assert.equal(select('cli/src/main.ts'), 'runs');
  assert.equal(select('b/src/other.ts'), 'runs left out');
});

test('catalogues, profiles, pages and the native module select the tests that use them', () => {
  for (const [changed, path] of [
    ['messages/catalogues/de.toml', 'community/test/invoicePdf.gate.test.ts'],
    ['formats/profiles/meters/new.toml', 'formats/test/profiles.test.ts'],
    ['web/src/kit/style.css', 'test/e2e/desk.long.test.ts'],
    ['node/native/src/lib.rs', 'node/test/native.gate.test.ts'],
    ['tools/codecs/reader.ts', 'state/test/codecs.gate.test.ts'],
  ] as const) {
    const { added } = selectAffected('.', [path, 'core/test/merkle.test.ts'], [changed]);
    assert.deepEqual([...added], [[path, `uses ${changed}`]]);
  }
});

test('changes are the edited and untracked files, and the commits since a given one', () => {
  const cwd = writeFiles(createTempFolder('changes'), { same: '', edited: '', committed: '' });
  const identity = ['-c', 'user.name=test', '-c', 'user.email=test@example.org'];
  const git = (...args: string[]) => execFileSync('git', [...identity, ...args], { cwd });
  git('init', '--quiet');
  git('add', '.');
  git('commit', '-m', 'first');
  writeFiles(cwd, { committed: 'x' });
  git('commit', '-am', 'second');
  writeFiles(cwd, { edited: 'x', untracked: '' });
  assert.deepEqual(listChangedFiles(cwd, 'HEAD'), ['edited', 'untracked']);
  assert.deepEqual(listChangedFiles(cwd, 'HEAD~'), ['committed', 'edited', 'untracked']);
  assert.throws(() => listChangedFiles(cwd, 'absent'), /cannot list the changes since absent/);
});

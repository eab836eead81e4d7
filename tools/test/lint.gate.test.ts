// The lint stage, run with the real Biome, git and biome.json on small repositories.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { hashOriginalPaths, LIST_PATH, parseExemptions } from '../lint/exemptions.js';
import { lintCheckout, type Outcome, updateExemptions } from '../lint/run.js';

const LIST = 'a.ts\nb.ts\nbiome.json\n';
const DIGEST = hashOriginalPaths(parseExemptions(LIST));

/** Biome reports a non-null assertion as a warning, not as an error. */
const createWarning = (name: string): string => `export const ${name} = [1].at(0)!;\n`;

function createRepository(t: TestContext) {
  const root = mkdtempSync(join(tmpdir(), 'busbar-lint-test-'));
  t.after(() => rmSync(root, { recursive: true }));
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  const identity = ['-c', 'user.name=test', '-c', 'user.email=test@example.org'];
  const git = (...args: string[]): string =>
    execFileSync('git', [...identity, ...args], { cwd: root, encoding: 'utf8' });
  const commit = (): void => {
    git('add', '--all');
    git('commit', '--no-gpg-sign', '--message', 'change');
  };
  write('biome.json', readFileSync('biome.json', 'utf8'));
  write('.gitignore', 'ignored/\n');
  write('a.ts', createWarning('first'));
  write('b.ts', createWarning('second'));
  write(LIST_PATH, LIST);
  git('init', '--quiet');
  commit();
  const release = git('rev-parse', 'HEAD').trim();
  const lint = (): Outcome => lintCheckout(root, DIGEST);
  const update = (): Outcome => updateExemptions(root, release);
  return { root, write, git, commit, lint, update };
}

function assertFails(outcome: Outcome, message: RegExp): void {
  assert.match(outcome.output, message);
  assert.equal(outcome.ok, false);
}

const assertPasses = (outcome: Outcome): void => assert.ok(outcome.ok, outcome.output);

test('a warning fails in a new file, but not in an exempt or ignored one', (t) => {
  const { write, lint } = createRepository(t);
  write('ignored/c.ts', createWarning('third'));
  assertPasses(lint());
  write('test/new.test.ts', 'export const third = 3;\n');
  assertPasses(lint());
  write('test/new.test.ts', createWarning('third'));
  assertFails(lint(), /new\.test\.ts.*noNonNullAssertion/);
});

test('without a repository, new files are linted and cannot be added to the list', (t) => {
  const { root, write, lint } = createRepository(t);
  rmSync(join(root, '.git'), { recursive: true });
  assertPasses(lint());
  write('c.js', 'debugger;\n');
  assertFails(lint(), /c\.js.*noDebugger/);
  write(LIST_PATH, `${LIST}c.js\n`);
  assertFails(lint(), /New files cannot be exempt/);
  write(LIST_PATH, LIST.replace('b.ts', 'c.js'));
  assertFails(lint(), /New files cannot be exempt/);
});

test('the list follows committed and staged moves, and refuses to guess unstaged ones', (t) => {
  const { root, git, commit, lint, update } = createRepository(t);
  git('mv', 'a.ts', 'moved.ts');
  commit();
  assertFails(lint(), /a\.ts no longer exists.*npm run lint -- --update/);
  git('mv', 'moved.ts', 'moved twice.ts');
  renameSync(join(root, 'b.ts'), join(root, 'c.ts'));
  assertFails(update(), /b\.ts.*git add/);
  git('add', '--all');
  assertPasses(update());
  assert.equal(
    readFileSync(join(root, LIST_PATH), 'utf8'),
    'a.ts -> moved twice.ts\nb.ts -> c.ts\nbiome.json\n',
  );
  assertPasses(lint());
});

test('the exemption of a deleted file does not pass to a new file', (t) => {
  const { write, git, commit, lint, update } = createRepository(t);
  git('rm', 'a.ts');
  assertPasses(update());
  commit();
  write('a.ts', createWarning('other'));
  assertFails(lint(), /a\.ts.*noNonNullAssertion/);
  write(LIST_PATH, LIST);
  assertFails(lint(), /exemption of a\.ts has ended/);
});

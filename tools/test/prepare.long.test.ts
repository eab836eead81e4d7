// What each kind of install builds, with the real npm and tools/prepare.js in a tiny package.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { pathToFileURL } from 'node:url';

const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as {
  readonly scripts: { readonly prepare: string };
};
const PACKAGE = {
  name: 'tiny',
  version: '1.0.0',
  devDependencies: { typescript: 'file:compiler' },
};
const LOCKED = {
  '': PACKAGE,
  compiler: { name: 'typescript', version: '1.0.0', dev: true },
  'node_modules/typescript': { resolved: 'compiler', link: true },
};
const FILES = {
  'package.json': JSON.stringify({
    ...PACKAGE,
    bin: { tiny: 'built.sh' },
    files: ['built.sh'],
    scripts: { prepare: scripts.prepare, build: 'sh node_modules/typescript/build.sh' },
  }),
  'package-lock.json': JSON.stringify({ lockfileVersion: 3, packages: LOCKED }),
  'compiler/package.json': JSON.stringify({ name: 'typescript', version: '1.0.0' }),
  'compiler/build.sh': `printf '#!/bin/sh\\necho %s\\n' "$1" >built.sh`,
  'tools/prepare.js': readFileSync('tools/prepare.js', 'utf8'),
  'tools/package.json': JSON.stringify({ type: 'module' }),
};

function createCheckout(t: TestContext) {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-prepare-'));
  t.after(() => rmSync(dir, { recursive: true }));
  const [source, prefix] = [join(dir, 'source'), join(dir, 'prefix')];
  for (const [name, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(source, name)), { recursive: true });
    writeFileSync(join(source, name), text);
  }
  // Neither the user's settings nor those of the npm that runs the tests may reach these commands.
  const env = { PATH: process.env.PATH, HOME: dir, npm_config_update_notifier: 'false' };
  const run = (program: string, ...args: string[]): string =>
    execFileSync(program, args, { cwd: source, env, encoding: 'utf8', stdio: 'pipe' });
  return { source, prefix, run };
}

test('an install in a checkout builds the program, and any other command the package', (t) => {
  const { source, prefix, run } = createCheckout(t);
  const findGoal = (...args: string[]): string => {
    rmSync(join(source, 'built.sh'), { force: true });
    run('npm', ...args, '--offline', '--no-audit');
    return run('sh', 'built.sh').trim();
  };
  assert.equal(findGoal('ci'), 'program');
  assert.equal(findGoal('install'), 'program');
  assert.equal(findGoal('pack'), 'package');
  assert.equal(findGoal('install', '-g', '--prefix', prefix, '.'), 'package');
});

test('a global install from git leaves a built package', (t) => {
  const { source, prefix, run } = createCheckout(t);
  run('git', 'init', '--quiet');
  run('git', 'add', '.');
  run('git', '-c', 'user.name=test', '-c', 'user.email=test@example.org', 'commit', '-m', 'test');
  const url = `git+${pathToFileURL(source)}`;
  run('npm', 'install', '-g', '--offline', '--no-audit', '--prefix', prefix, url);
  assert.equal(run(join(prefix, 'bin', 'tiny')), 'package\n');
});

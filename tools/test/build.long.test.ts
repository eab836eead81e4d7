// The build does nothing twice, and never takes stale output for fresh. It runs here with the real
// compiler on a tiny project, in which small programs stand for the generators and the bundler.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { test } from 'node:test';
import { createTempFolder } from '../../test/support/tempFolder.js';

const root = createTempFolder('build');
const locate = (path: string): string => join(root, path);
const read = (path: string): string => fs.readFileSync(locate(path), 'utf8');

function write(path: string, text: string): void {
  fs.mkdirSync(dirname(locate(path)), { recursive: true });
  fs.writeFileSync(locate(path), text);
}

const PROJECTS = ['cli', 'community', 'sdk', 'tools', 'tools/messages', 'test'];
const FS = `// @ts-nocheck\nimport fs from 'node:fs';\n`;

for (const path of PROJECTS) {
  const compilerOptions = {
    composite: true,
    module: 'nodenext',
    lib: ['es5'],
    types: [],
    skipLibCheck: true,
    rootDir: root,
    outDir: locate('dist'),
    tsBuildInfoFile: locate(`dist/${path.replace('/', '-')}.tsbuildinfo`),
  };
  const isAbove = path === 'cli' || path === 'test';
  const references = isAbove ? [{ path: '../community' }, { path: '../sdk' }] : [];
  const project = { compilerOptions, references, include: ['*.ts', 'src'] };
  write(`${path}/tsconfig.json`, JSON.stringify(project));
}
write(
  'tsconfig.json',
  JSON.stringify({ files: [], references: PROJECTS.map((path) => ({ path })) }),
);
write('package.json', '{ "type": "module" }');
write('node_modules/.package-lock.json', '1');
write('messages/languages.txt', 'en');
write('cli/src/main.ts', 'export const value = 1;');
write('test/a.ts', 'export {};');
write('tools/messages/main.ts', 'export {};');
write('tools/codecs.ts', 'export {};');
write('community/src/route.ts', 'export type Result = number;');
write('sdk/src/sdk.ts', `export type { Result } from './consoleMethods.generated.js';`);
write(
  'tools/consoleApi/run.js',
  `${FS}fs.mkdirSync('dist/consoleApi', { recursive: true });
  for (const name of ['resultSchemas.json', 'sdkTypes.txt'])
    fs.copyFileSync('community/src/route.ts', 'dist/consoleApi/' + name);`,
);
write(
  'tools/bundle.ts',
  `${FS}fs.mkdirSync('dist/bundle/cli', { recursive: true });
  const texts = fs.readdirSync('dist/cli/src').filter((name) => name.endsWith('.js'))
    .map((name) => fs.readFileSync('dist/cli/src/' + name, 'utf8'));
  fs.writeFileSync('dist/bundle/cli/main.js', texts.join(''));
  if (fs.existsSync('hang')) { console.error('hanging'); setInterval(() => {}, 1000); }`,
);
for (const path of ['node_modules/typescript', 'tools/build'])
  fs.symlinkSync(resolve(path), locate(path));

const BUILD = resolve('tools/build.js');

/** Returns the first word of each step that ran. */
function build(goal = 'program', expectedStatus = 0): string {
  const { status, stdout, stderr } = spawnSync(process.execPath, [BUILD, goal], {
    cwd: root,
    encoding: 'utf8',
  });
  assert.deepEqual([status, stdout], [expectedStatus, ''], stderr);
  return (stderr.match(/^\w+(?=.* \.\.\.$)/gm) ?? []).join(' ');
}

const readBundle = (): string => read('dist/bundle/cli/main.js');

test('each step says what it does on stderr, and runs only once', () => {
  assert.equal(build(), 'Compiling Describing Compiling Generating Bundling');
  assert.ok(!fs.existsSync(locate('dist/test')));
  assert.equal(build(), '');
  assert.equal(build('tests'), 'Checking');
  assert.ok(fs.existsSync(locate('dist/test/a.js')));
  assert.equal(build('tests') + build(), '');
});

test('a changed, added or deleted source reaches the bundle, whatever its time', () => {
  for (const [path, value] of [
    ['cli/src/main.ts', 2],
    ['cli/src/added.ts', 3],
  ] as const) {
    write(path, `export const value = ${value};`);
    fs.utimesSync(locate(path), 1, 1);
    build();
    assert.match(readBundle(), new RegExp(`value = ${value}`));
  }
  fs.rmSync(locate('cli/src/added.ts'));
  build();
  assert.doesNotMatch(readBundle(), /value = 3/);
});

test('damaged output is built again', () => {
  const bundle = readBundle();
  write('dist/cli/src/main.js', 'damaged');
  build();
  assert.equal(readBundle(), bundle);
  fs.rmSync(locate('dist/bundle'), { recursive: true });
  assert.equal(build(), 'Bundling');
});

test('a changed route reaches the schemas in every goal, and the check of types', () => {
  const use = `import type { Result } from '../sdk/src/sdk.js'; export const one: Result = 1;`;
  write('test/a.ts', use);
  build('tests');
  write('community/src/route.ts', 'export type Result = string;');
  assert.equal(build(), 'Describing Compiling');
  assert.match(read('dist/consoleApi/resultSchemas.json'), /string/);
  assert.equal(build('tests', 1), 'Checking');
  write('community/src/route.ts', 'export type Result = number;');
  assert.equal(build('tests'), 'Describing Checking');
  fs.rmSync(locate('sdk/src/consoleMethods.generated.ts'));
  assert.equal(build(), '');
  assert.match(read('sdk/src/consoleMethods.generated.ts'), /number/);
});

test('other packages repeat every step, and the check of types', () => {
  write('node_modules/library/package.json', '{ "types": "index.d.ts" }');
  write('node_modules/library/index.d.ts', 'export declare const size: number;');
  write('test/a.ts', `import { size } from 'library'; export const copy: number = size;`);
  build('tests');
  write('node_modules/library/index.d.ts', 'export declare const size: string;');
  write('node_modules/.package-lock.json', '2');
  assert.equal(build('tests', 1), 'Compiling Describing Checking');
  assert.equal(build('tests', 1), 'Checking');
  assert.match(build(), /Generating Bundling$/);
});

test('an interrupted step runs again', async () => {
  write('hang', '');
  write('cli/src/main.ts', 'export const value = 4;');
  const child = spawn(process.execPath, [BUILD, 'program'], { cwd: root, detached: true });
  const exit = once(child, 'exit');
  for await (const text of child.stderr) if (String(text).includes('hanging')) break;
  process.kill(-Number(child.pid), 'SIGKILL');
  await exit;
  fs.rmSync(locate('hang'));
  assert.equal(build(), 'Bundling');
});

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { until } from '../../test/support/until.js';

const MODULE = new URL('../../test/support/fixture.js', import.meta.url);

/** The builder notes its name, and finishes once the file `go` exists. */
const PROGRAM = `
  import { appendFileSync, existsSync, writeFileSync } from 'node:fs';
  import { setTimeout } from 'node:timers/promises';
  import { copyFixture } from ${JSON.stringify(MODULE)};
  const [name] = process.argv.slice(1);
  const copied = copyFixture('sample', name, async (dir) => {
    writeFileSync(dir + '/' + name, '');
    appendFileSync('builders', name + ' ');
    if (name === 'failing') throw new TypeError('failed');
    while (!existsSync('go')) await setTimeout(10);
  });
  writeFileSync(name + '.asked', '');
  await copied;`;

function createRun({ isShared = true } = {}) {
  const cwd = createTempFolder('fixture');
  const env = { ...process.env, TEST_FIXTURES: isShared ? createTempFolder('run') : undefined };
  const has = (...path: string[]) => existsSync(join(cwd, ...path));
  async function ask(name: string) {
    const args = ['--input-type=module', '-e', PROGRAM, name];
    const child = spawn(process.execPath, args, { cwd, env, stdio: 'ignore' });
    const status = once(child, 'exit').then(([code]) => code);
    await until(`${name} asks`, () => has(`${name}.asked`));
    return { child, status };
  }
  return {
    ask,
    has,
    finish: () => writeFileSync(join(cwd, 'go'), ''),
    listBuilders: () => readFileSync(join(cwd, 'builders'), 'utf8').trim().split(' '),
  };
}

test('processes that ask at once get copies of one build', async () => {
  const { ask, has, finish, listBuilders } = createRun();
  const names = ['a', 'b', 'c'];
  const processes = await Promise.all(names.map(ask));
  finish();
  assert.deepEqual(await Promise.all(processes.map(({ status }) => status)), [0, 0, 0]);
  const [builder = '', ...others] = listBuilders();
  assert.deepEqual(others, []);
  for (const name of names) assert.ok(has(name, builder), name);
});

test('nothing is copied from a builder that failed or was killed', async () => {
  const { ask, has, finish, listBuilders } = createRun();
  assert.equal(await (await ask('failing')).status, 1);
  const killed = await ask('killed');
  await until('the second build', () => listBuilders().includes('killed'));
  const last = await ask('last');
  killed.child.kill('SIGKILL');
  await killed.status;
  finish();
  assert.equal(await last.status, 0);
  assert.deepEqual(
    listBuilders().map((name) => has('last', name)),
    [false, false, true],
  );
});

test('a file that runs without the runner builds afresh', async () => {
  const { ask, finish, listBuilders } = createRun({ isShared: false });
  finish();
  for (const name of ['a', 'b']) assert.equal(await (await ask(name)).status, 0);
  assert.deepEqual(listBuilders(), ['a', 'b']);
});

// `busbar/testing` in the test runners that docs/developers/test-a-program.md lists. .ci/prepare.sh
// installs them.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type TestContext, test } from 'node:test';
import { GENEROUS_MS } from '../support/until.js';

const RUNNERS = resolve('.cache/runners');
const skip = !existsSync(join(RUNNERS, 'node_modules')) && 'Vitest and Jest are not installed';
const MANUAL = readFileSync('docs/developers/test-a-program.md', 'utf8');

const IMPORTS = `import assert from 'node:assert/strict';
  import { hasCode } from 'busbar/sdk';
  import { startChain } from 'busbar/testing';`;
const REQUIRES = `const assert = require('node:assert/strict');
  const { hasCode } = require('busbar/sdk');
  const { startChain } = require('busbar/testing');`;

/** `fake`, `fakeDate` and `restore` are the runner's calls for its fake timers. */
const createTest = (fake: string, fakeDate: string, restore: string): string => `
  const namesTimers = (error) => hasCode(error, 'USAGE') && /fake timers/.test(error.message);
  test('trades', async () => {
    ${fake};
    await assert.rejects(startChain({ homes: [] }), namesTimers);
    ${restore};
    ${fakeDate};
    const chain = await startChain({ homes: ['seller', 'buyer'] });
    try {
      const { seller, buyer } = chain.homes;
      const prices = buyer.watchPrices({ signal: new AbortController().signal });
      await prices.next();
      await seller.placeOrder({ side: 'sell', kwh: '1', price: '0.10' });
      await buyer.placeOrder({ side: 'buy', kwh: '1', price: '0.20' });
      await chain.advanceTo('cleared');
      assert.equal((await prices.next()).value.price, '0.15');
      const [{ place }] = await buyer.getTrades();
      assert.equal((await buyer.verifyEvent({ genesis: chain.genesis, place })).kind, 'trade');
      ${restore};
      ${fake};
      await assert.rejects(chain.advanceBy(1), namesTimers);
      await assert.rejects(chain.close(), namesTimers);
    } finally {
      ${restore};
      await chain.close();
    }
  });`;

/** Runners transform a linked package as if it were the test's own code, so this one is a copy. */
function createProject(t: TestContext, parent: string, files: Record<string, string>): string {
  const dir = mkdtempSync(join(parent, 'project-'));
  t.after(() => rmSync(dir, { recursive: true }));
  const filter = (path: string): boolean => !path.endsWith('.map');
  for (const path of ['package.json', 'dist/bundle'])
    cpSync(path, join(dir, 'node_modules/busbar', path), { recursive: true, filter });
  for (const [name, text] of Object.entries({ 'package.json': '{"name":"project"}', ...files }))
    writeFileSync(join(dir, name), text);
  return dir;
}

/** Resolves with all output, also if tests fail. */
function runNode(t: TestContext, cwd: string, args: readonly string[]): Promise<string> {
  const env = { ...process.env, NO_COLOR: '1', NODE_TEST_CONTEXT: undefined };
  return new Promise((done) => {
    execFile(
      process.execPath,
      args,
      { cwd, env, signal: t.signal, timeout: GENEROUS_MS },
      (_, out, errors) => done(out + errors),
    );
  });
}

function assertListed(name: string, title: string): void {
  const { version } = JSON.parse(
    readFileSync(join(RUNNERS, 'node_modules', name, 'package.json'), 'utf8'),
  );
  assert.ok(
    MANUAL.includes(`${title} ${version.split('.')[0]}`),
    `the manual lists ${name} ${version}`,
  );
}

test('node:test, from CommonJS', async (t) => {
  const timers = createTest(
    'mock.timers.enable()',
    "mock.timers.enable({ apis: ['Date'] })",
    'mock.timers.reset()',
  );
  const dir = createProject(t, 'dist', {
    'trade.cjs': `${REQUIRES} const { mock, test } = require('node:test'); ${timers}`,
  });
  assert.match(
    await runNode(t, dir, ['--test-reporter=tap', 'trade.cjs']),
    /^# pass 1\n# fail 0$/m,
  );
});

test('Vitest, and its jsdom is named', { skip }, async (t) => {
  assertListed('vitest', 'Vitest');
  const timers = createTest(
    'vi.useFakeTimers()',
    "vi.useFakeTimers({ toFake: ['Date'] })",
    'vi.useRealTimers()',
  );
  const source = `${IMPORTS} import { test, vi } from 'vitest'; ${timers}`;
  const dir = createProject(t, RUNNERS, {
    'node.test.mjs': source,
    'page.test.mjs': `// @vitest-environment jsdom
      ${IMPORTS} import { test } from 'vitest';
      test('refuses', () => assert.rejects(startChain({ homes: [] }), /such as jsdom/));`,
  });
  const args = ['../node_modules/vitest/vitest.mjs', 'run', '--testTimeout=40000'];
  assert.match(await runNode(t, dir, args), /Tests {2}2 passed \(2\)/);
});

test('Jest, from both kinds of module, and its jsdom is named', { skip }, async (t) => {
  assertListed('jest', 'Jest');
  const onlyDate = `jest.useFakeTimers({ doNotFake: ['hrtime', 'nextTick', 'performance',
    'queueMicrotask', 'setImmediate', 'clearImmediate', 'setInterval', 'clearInterval',
    'setTimeout', 'clearTimeout'] })`;
  const timers = createTest('jest.useFakeTimers()', onlyDate, 'jest.useRealTimers()');
  const dir = createProject(t, RUNNERS, {
    'module.test.mjs': `${IMPORTS} import { jest } from '@jest/globals'; ${timers}`,
    'common.test.cjs': `${REQUIRES} ${timers}`,
    'page.test.mjs': "/** @jest-environment jsdom */\nimport 'busbar/testing';",
  });
  const jest = ['--experimental-vm-modules', '../node_modules/jest/bin/jest.js'];
  const output = await runNode(t, dir, [
    ...jest,
    '--runInBand',
    '--no-cache',
    '--testTimeout=40000',
  ]);
  assert.match(output, /Tests: +2 passed, 2 total/);
  assert.match(output, /FAIL \S*page.test.mjs.*cannot run in Jest's jsdom environment/s);
});

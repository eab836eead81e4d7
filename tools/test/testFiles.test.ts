// The runner of `npm test` counts what files report, and comes to an end whatever they do.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { runTestFiles } from '../testFiles.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-runner-'));
after(() => rmSync(dir, { recursive: true }));

const HEAD = `import { test } from 'node:test';
import { existsSync, writeFileSync } from 'node:fs';
const lockUp = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);\n`;

async function run(texts: Readonly<Record<string, string>>, silenceMs = 60_000) {
  const files = Object.entries(texts).map(([name, text]) => {
    writeFileSync(join(dir, `${name}.mjs`), HEAD + text);
    return join(dir, `${name}.mjs`);
  });
  const lines: string[] = [];
  const count = await runTestFiles(files, { atOnce: 3, silenceMs, print: (l) => lines.push(l) });
  return { count, told: lines.filter((line) => line.startsWith('==')).join('\n') };
}

test('tests are counted, and a file without any, or with a bad end, fails', async () => {
  const { count, told } = await run({
    good: `test('a', () => {}); test('b', () => {}); test.skip('c');`,
    bad: `test('a', () => {}); test('b', () => { throw 1; });`,
    empty: '',
    status: `test('a', () => {}); process.on('exit', () => { process.exitCode = 3; });`,
  });
  assert.deepEqual(count, { passed: 4, failed: 3 });
  assert.deepEqual(told.match(/\w+(?=\.mjs)/g)?.sort(), ['bad', 'empty', 'status']);
  assert.deepEqual((await run({})).count, { passed: 0, failed: 1 });
});

test('a file that locks up is named and tried once more, unless it had failed', async () => {
  const mark = JSON.stringify(join(dir, 'mark'));
  const { count, told } = await run(
    {
      once: `test('a', () => {});
        if (!existsSync(${mark})) { writeFileSync(${mark}, ''); process.on('exit', lockUp); }`,
      always: `test('a', () => {}); process.on('exit', lockUp);`,
      failed: `test('a', () => { throw 1; }); process.on('exit', lockUp);`,
    },
    5000,
  );
  assert.deepEqual(count, { passed: 1, failed: 2 });
  const again = told.match(/\w+(?=\.mjs printed nothing .* once more)/g);
  assert.deepEqual(again?.sort(), ['always', 'once']);
});

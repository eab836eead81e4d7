// The runner of `npm test` counts what files report, and comes to an end whatever they do.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { summariseFailures } from '../testFailures.js';
import { runTestFiles, runTool } from '../testFiles.js';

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
  const print = (line: string): number => lines.push(line);
  const { failures, ...count } = await runTestFiles(files, { atOnce: 3, silenceMs, print });
  return { count, failures, told: lines.filter((line) => line.startsWith('==')).join('\n') };
}

test('tests are counted, and a file without any, or with a bad end, fails', async () => {
  const { count, failures, told } = await run({
    good: `test('a', () => {}); test('b', () => {}); test.skip('c');`,
    bad: `test('a', () => {}); test('b', () => { throw 1; });`,
    empty: '',
    status: `test('a', () => {}); process.on('exit', () => { process.exitCode = 3; });`,
  });
  assert.deepEqual(count, { passed: 4, failed: 3, skipped: 1 });
  const named = failures.map((report) => /\w+(?=\.mjs)/.exec(report)?.[0]);
  assert.deepEqual(named.sort(), ['bad', 'empty', 'status']);
  assert.match(told, /^== \[\d\/4\] \S+good\.mjs: [\d.]+ s$/m);
  assert.match(told, /^== \[\d\/4\] \S+bad\.mjs: [\d.]+ s, FAILED$/m);
  assert.deepEqual((await run({})).count, { passed: 0, failed: 1, skipped: 0 });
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
  assert.deepEqual(count, { passed: 1, failed: 2, skipped: 0 });
  const again = told.match(/\w+(?=\.mjs printed nothing .* once more)/g);
  assert.deepEqual(again?.sort(), ['always', 'once']);
});

test('a failure is reported with its test, assertion and stack, in bounded length', async () => {
  const { failures } = await run({
    wordy: `import assert from 'node:assert/strict';
      function checkMeter() { assert.fail('wrong reading' + ('\\n' + 'x'.repeat(999)).repeat(99)); }
      test('reads the meter', checkMeter); test('passes', () => {});`,
  });
  const [report = ''] = failures;
  assert.equal(failures.length, 1);
  assert.match(report, /reads the meter.*wrong reading.*at \S*checkMeter .*wordy\.mjs:\d+/s);
  assert.ok(report.length < 7000, `${report.length}`);
  const summary = summariseFailures(Array.from({ length: 100 }, () => report));
  assert.equal(summary.filter((text) => text === report).length, 5);
  assert.match(summary.join(), /95 more failures/);
});

test('a crash and a failed tool are reported with their last lines', async () => {
  const { failures } = await run({ crash: `import './absent.mjs';` });
  assert.match(failures.join(), /crash\.mjs \(it ended with 1\).*absent\.mjs/s);
  const options = { atOnce: 1, silenceMs: 60_000, print: (): void => undefined };
  const tool = await runTool(['-e', 'console.error(6 * 7); process.exitCode = 3'], options);
  assert.equal(tool.failed, 1);
  assert.match(tool.failures.join(), /^== failed \(3\).*\n42$/);
  assert.deepEqual(await runTool(['-e', ''], options), {
    passed: 1,
    failed: 0,
    skipped: 0,
    failures: [],
  });
});

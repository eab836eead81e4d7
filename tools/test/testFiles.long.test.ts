// The runner of `npm test` counts what files report, and comes to an end whatever they do.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { runTestFiles, runTool } from '../testFiles.js';
import { needsOwnProcess } from '../testIsolation.js';
import { summariseFailures } from '../testOutcome.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-runner-'));
after(() => rmSync(dir, { recursive: true }));

const HEAD = `import { after, afterEach, before, mock, suite, test } from 'node:test';
import { existsSync, writeFileSync } from 'node:fs';
const lockUp = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);\n`;

interface Options {
  readonly stage?: 'unit' | 'e2e';
  readonly patterns?: readonly RegExp[];
  readonly atOnce?: number;
  readonly silenceMs?: number;
}

function writeTestFile(name: string, text: string): string {
  writeFileSync(join(dir, `${name}.mjs`), HEAD + text);
  return join(dir, `${name}.mjs`);
}

async function run(texts: Readonly<Record<string, string>>, options: Options = {}) {
  const { stage = 'unit', atOnce = 1, silenceMs = 60_000 } = options;
  const files = Object.entries(texts).map(([name, text]) => writeTestFile(name, text));
  const lines: string[] = [];
  const print = (line: string): number => lines.push(line);
  const { passed, failed, skips, failures } = await runTestFiles(
    files.map((file) => ({ stage, file, patterns: options.patterns })),
    { atOnce, silenceMs, print },
  );
  const select = (start: string): string[] => lines.filter((line) => line.startsWith(start));
  return {
    count: { passed, failed, skipped: skips.length },
    skips,
    failures,
    failedFiles: [...new Set(failures.map((report) => /\w+(?=\.mjs)/.exec(report)?.[0]))].sort(),
    told: select('==').join('\n'),
    logged: select('> ').map((line) => line.slice(2)),
  };
}

test('a sample runs only the tests that match, and fails if a pattern matches none', async () => {
  const texts = { sampled: `test('wanted', () => {}); test('other', () => { throw 1; });` };
  assert.deepEqual((await run(texts, { patterns: [/want/] })).count, {
    passed: 1,
    failed: 0,
    skipped: 0,
  });
  const { failures } = await run(texts, { patterns: [/want/, /renamed/] });
  assert.match(failures.join(), /no test matches .renamed/);
});

for (const stage of ['unit', 'e2e'] as const) {
  test(`${stage}: tests are counted; a file without any, or with a bad end, fails`, async () => {
    const texts = {
      good: `test('a', () => {}); test('b', () => {}); test.skip('c');`,
      bad: `test('a', () => {}); test('b', () => { throw 1; });`,
      empty: '',
      status: `test('a', () => {}); process.on('exit', () => { process.exitCode = 3; });`,
    };
    const { count, failedFiles, told } = await run(texts, { stage });
    assert.deepEqual(count, { passed: 4, failed: 3, skipped: 1 });
    assert.deepEqual(failedFiles, ['bad', 'empty', 'status']);
    assert.match(told, /^== \[\d\/4\] \S+good\.mjs: [\d.]+ s$/m);
    assert.match(told, /^== \[\d\/4\] \S+bad\.mjs: [\d.]+ s, FAILED$/m);
    assert.deepEqual((await run({})).count, { passed: 0, failed: 1, skipped: 0 });
  });

  test(`${stage}: every kind of skip is counted with its reason`, async () => {
    const text = `test('a', { skip: 'option' }, () => {}); test('b', (t) => t.skip('call'));
      suite('c', { skip: 'suite' }, () => { test('d', () => {}); }); test.todo('e');
      test('f', (t) => t.test('g', { skip: 'subtest' }, () => {}));`;
    const { skips } = await run({ skips: text }, { stage });
    assert.deepEqual(
      skips.map(({ reason }) => reason),
      ['option', 'call', 'suite', '', 'subtest'],
    );
  });

  test(`${stage}: an error outside a test fails its own file and no other`, async () => {
    const good = `test('a', () => {});`;
    const texts = {
      hook: `${good} after(() => { throw new Error('in the hook'); });`,
      late: `test('a', () => { setTimeout(() => { throw new Error('late'); }, 200); });`,
      afterLate: good,
      pending: `test('a', () => new Promise(() => {}));`,
      afterPending: good,
      exits: `${good} test('b', () => process.exit(0));`,
      last: good,
    };
    const { failedFiles } = await run(texts, { stage });
    assert.deepEqual(failedFiles, ['exits', 'hook', 'late', 'pending']);
  });
}

test('unit files share a process, and each keeps its hooks and mocks', async () => {
  const text = (name: string): string => `await new Promise((done) => setTimeout(done, 1));
    globalThis.count ??= 1;
    const log = (word) => console.log('> ${name}', word, globalThis.count++);
    before(() => log('before')); afterEach(() => log('each')); after(() => log('after'));
    const isMocked = 'mock' in Math.sign; mock.method(Math, 'sign');
    test('a', () => log(isMocked));`;
  const { logged, count } = await run({ one: text('one'), two: text('two') });
  assert.deepEqual(count, { passed: 2, failed: 0, skipped: 0 });
  assert.equal(
    logged.join(),
    'one before 1,one false 2,one each 3,one after 4,' +
      'two before 5,two false 6,two each 7,two after 8',
  );
});

test('a file that changes its process is the last to use it', async () => {
  const log = `test('a', () => console.log('> ' + process.pid));`;
  const { logged, told } = await run({
    env: `${log} process.env.BUSBAR_LEFT_BEHIND = '1';`,
    clock: `${log} Date.now = () => 0;`,
    clean: log,
    next: log,
  });
  assert.equal(new Set(logged).size, 3);
  assert.equal(logged[2], logged[3]);
  assert.match(told, /env\.mjs changed \$BUSBAR_LEFT_BEHIND.*clock\.mjs changed Date\.now/s);
});

test('a file gets its own process if it asks, or imports a module with a hook', () => {
  mkdirSync(join(dir, 'test'));
  writeTestFile('test/hook', 'after(() => {});');
  writeTestFile('test/between', `import './hook.mjs';`);
  const isAlone = (text: string, i: number): boolean =>
    needsOwnProcess(writeTestFile(`test/file${i}`, text));
  const texts = [
    'after(() => {});',
    `import {\n a,\n} from './between.mjs';`,
    '// Needs its own process: why',
  ];
  assert.deepEqual(texts.map(isAlone), [false, true, true]);
});

test('a file that locks up fails, even if a second try would pass', async () => {
  const mark = JSON.stringify(join(dir, 'mark'));
  const { failedFiles, failures } = await run(
    {
      once: `test('a', () => {});
        if (!existsSync(${mark})) { writeFileSync(${mark}, ''); process.on('exit', lockUp); }`,
      leaks: `test('a', () => { setInterval(() => {}, 1000); });`,
    },
    { atOnce: 2, silenceMs: 3000 },
  );
  assert.deepEqual(failedFiles, ['leaks', 'once']);
  for (const report of failures) assert.match(report, /it stopped printing/);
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
  const { failures } = await run({ crash: `import './absent.mjs';` }, { stage: 'e2e' });
  assert.match(failures.join(), /crash\.mjs \(it ended with 1\).*absent\.mjs/s);
  const shared = await run({ crash: `import './absent.mjs';` });
  assert.match(shared.failures.join(), /^== failed: .*crash\.mjs\n.*absent\.mjs/s);
  const options = { atOnce: 1, silenceMs: 60_000, print: (): void => undefined };
  const tool = await runTool(
    { args: ['-e', 'console.error(process.env.BUSBAR_SEED); process.exitCode = 3'], seed: 42 },
    options,
  );
  assert.equal(tool.failed, 1);
  assert.match(tool.failures.join(), /^== failed \(3\).*\n42$/);
  assert.deepEqual(await runTool({ args: ['-e', ''] }, options), {
    passed: 1,
    failed: 0,
    skips: [],
    failures: [],
  });
});

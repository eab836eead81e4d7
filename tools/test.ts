// `npm test`: everything that a change must pass, cheapest first, stopping at the first red stage.
// Its last line is 'N passed, N failed'. A stage that ran no test is a failure.
//   node dist/tools/test.js [stage ...]     stages: tidy lint docs unit sim e2e
// One more, by name only: `engine`, the unit tests for a second version of Node.js.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type Count, endAllFiles, runTestFiles } from './testFiles.js';

interface Stage {
  readonly name: string;
  readonly run: () => Promise<Count>;
}

const dist = (...parts: string[]): string => join('dist', ...parts);

/** Over twice as long as the longest test takes on two slow cores. */
const SILENCE_MS = 10 * 60_000;

/** Whether the tool ends with 0, and in time. */
async function succeeds(args: readonly string[]): Promise<boolean> {
  const child = spawn(process.execPath, args, {
    stdio: ['ignore', 'inherit', 'inherit'],
    timeout: SILENCE_MS,
    killSignal: 'SIGKILL',
  });
  const [status, signal] = await once(child, 'exit');
  if (status !== 0) console.log(`== failed (${signal ?? status}): node ${args.join(' ')}`);
  return status === 0;
}

const testFiles = (dir: string): readonly string[] =>
  existsSync(dir)
    ? readdirSync(dir, { recursive: true, encoding: 'utf8' })
        .filter((name) => name.endsWith('.test.js'))
        .sort()
        .map((name) => join(dir, name))
    : [];

/** Of every room, and of the second model of the rules. */
const unitFiles = (): readonly string[] =>
  [
    ...readdirSync('dist').map((room) => dist(room, 'test')),
    dist('tools', 'sim', 'test'),
    dist('test', 'naive'),
  ].flatMap(testFiles);

/** Many cases of pure rules: a quarter of the time, and the same on every engine. */
const MANY_CASES = /naive|-properties|model\.test|settlements|conformance\.test|parking|whole/;

/** What runs in a browser, or is no part of the program. */
const NOT_ON_NODE = /^dist.(web|tools)./;

const nodeTests = (files: readonly string[]): Promise<Count> =>
  runTestFiles(files, { atOnce: 2, silenceMs: SILENCE_MS, print: console.log });

/** Tools that check one thing each, at the same time: a pass or a failure of each. */
const tools =
  (...commands: readonly (readonly string[])[]) =>
  async (): Promise<Count> => {
    const ended = await Promise.all(commands.map(succeeds));
    const passed = ended.filter(Boolean).length;
    return { passed, failed: ended.length - passed };
  };

const seeds = (from: number, count: number): readonly string[] => [
  ...[dist('tools', 'sim', 'src', 'main.js'), '--from', `${from}`, '--seeds', `${count}`],
];

const STAGES: readonly Stage[] = [
  { name: 'tidy', run: tools([dist('tools', 'tidy.js')]) },
  { name: 'lint', run: tools([dist('tools', 'lint.js')]) },
  { name: 'docs', run: tools([dist('tools', 'docs.js'), '--check']) },
  { name: 'unit', run: () => nodeTests(unitFiles()) },
  {
    name: 'sim',
    run: tools(seeds(1, 50), seeds(51, 50), [dist('tools', 'sim', 'src', 'search', 'main.js')]),
  },
  // Most of their time they wait for blocks, periods and processes.
  { name: 'e2e', run: () => nodeTests(testFiles(dist('test', 'e2e'))) },
];

const ENGINE: Stage = {
  name: 'engine',
  run: () =>
    nodeTests(unitFiles().filter((file) => !MANY_CASES.test(file) && !NOT_ON_NODE.test(file))),
};

async function main(names: readonly string[]): Promise<void> {
  let [passed, failed] = [0, 0];
  const chosen = [...STAGES, ENGINE].filter(({ name }) => names.includes(name));
  for (const stage of names.length === 0 ? STAGES : chosen) {
    console.log(`\n== ${stage.name}`);
    const started = performance.now();
    const count = await stage.run();
    passed += count.passed;
    failed += count.failed;
    console.log(`== ${stage.name}: ${((performance.now() - started) / 1000).toFixed(1)} s`);
    if (count.failed > 0) break;
  }
  console.log(`${passed} passed, ${failed} failed`);
  process.exitCode = failed === 0 && passed > 0 ? 0 : 1;
}

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
  process.once(signal, () => {
    endAllFiles();
    process.kill(process.pid, signal);
  });
await main(process.argv.slice(2));

// npm run sim -- mutations [--only NAME or ROOM] [--seeds 200]: plants one bug after
// the other and says which check finds it. Ends with 1 where fewer than 95 % are found.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { MUTANTS, type Mutant } from '../mutants.js';
import { runSeeds } from '../seeds.js';
import { CODE_BUGS, type CodeBug } from './code.js';
import { environmentOf } from './plant.js';
import { SHEET_BUGS } from './sheetBugs.js';
import { STATE_FAULTS, type StateFault } from './stateFaults.js';
import { TIE_BUGS } from './tieBugs.js';

const { values } = parseArgs({
  options: { only: { type: 'string' }, seeds: { type: 'string', default: '200' } },
});

const DIST = fileURLToPath(new URL('../../../../', import.meta.url));
/** A test that hangs has found the bug as well. */
const TIMEOUT_MS = 300_000;
const LEAST_FOUND = 0.95;

function findBySeeds({ quirks, profile }: Mutant): string | undefined {
  const { failures } = runSeeds({
    ...{ from: 1, count: Number(values.seeds), quirks, stopAtFailure: true },
    ...(profile === undefined ? {} : { profile }),
  });
  const [found] = failures;
  return found && `simulator, ${found.profile}, seed ${found.seed}: ${found.failure?.rule ?? ''}`;
}

function commandOf(check: string): readonly string[] {
  const [, profile] = /^simulator (.*)$/.exec(check) ?? [];
  if (profile === undefined) return ['--test-reporter=tap', join(DIST, `${check}.test.js`)];
  const seeds = ['--seeds', values.seeds, '--profile', profile, '--first'];
  return [join(DIST, 'tools/sim/src/main.js'), ...seeds];
}

const run = (check: string, env: NodeJS.ProcessEnv) =>
  spawnSync(process.execPath, commandOf(check), {
    ...{ env, encoding: 'utf8', timeout: TIMEOUT_MS, stdio: 'pipe' },
  });

const sound = new Map<string, boolean>();
/** A test that fails without the bug as well says nothing about it. */
function isSound(check: string): boolean {
  const known = sound.get(check) ?? run(check, process.env).status === 0;
  sound.set(check, known);
  return known;
}

/** The first test that fails with the bug, and only with it. */
function findByTests(bug: CodeBug): string | undefined {
  for (const check of bug.checks) {
    const { status, stdout } = run(check, environmentOf(bug));
    if (status === 0 || !isSound(check)) continue;
    const [, name = 'stops'] = /^\s*(?:not ok \d+ -|FAILED) (.*)$/m.exec(stdout) ?? [];
    return `${check}: ${name}`;
  }
  return undefined;
}

const RANDOMISED = {
  state: { file: 'state/test/whole/main.js', title: 'the test of the whole state machine' },
  ties: { file: 'tools/sim/src/ties/main.js', title: 'the simulator of ties' },
};

/** The first seed of a randomised test that fails with the fault alone. */
function findByRandomisedTest(
  fault: StateFault,
  room: keyof typeof RANDOMISED,
): string | undefined {
  const { file, title } = RANDOMISED[room];
  const runSeedsWith = (env: NodeJS.ProcessEnv, flags: readonly string[]) =>
    spawnSync(process.execPath, [join(DIST, file), ...flags], {
      env,
      encoding: 'utf8',
    });
  const { stdout } = runSeedsWith(environmentOf(fault), ['--seeds', values.seeds, '--first']);
  const [, seed, message] = /^FAILED seed (\d+): (.*)$/m.exec(stdout) ?? [];
  if (seed === undefined) return undefined;
  const name = `${room} ${seed}`;
  if (!sound.has(name))
    sound.set(name, runSeedsWith(process.env, ['--from', seed, '--seeds', '1']).status === 0);
  if (sound.get(name) !== true) return undefined;
  return `${title}, seed ${seed}: ${message}`;
}

interface Planted {
  readonly name: string;
  readonly room: string;
  readonly breaks: string;
  readonly find: () => string | undefined;
}

const all: readonly Planted[] = [
  ...MUTANTS.map((m) => ({ ...m, room: 'consensus', find: () => findBySeeds(m) })),
  ...[...CODE_BUGS, ...SHEET_BUGS].map((bug) => ({ ...bug, find: () => findByTests(bug) })),
  ...STATE_FAULTS.map((one) => ({
    ...one,
    room: 'state',
    find: () => findByRandomisedTest(one, 'state'),
  })),
  ...TIE_BUGS.map((one) => ({
    ...one,
    room: 'ties',
    find: () => findByRandomisedTest(one, 'ties'),
  })),
];
const chosen = all.filter(
  ({ name, room }) => values.only === undefined || [name, room].includes(values.only),
);
let found = 0;
for (const { name, room, breaks, find } of chosen) {
  const by = find();
  if (by !== undefined) found += 1;
  process.stdout.write(`${by === undefined ? 'SURVIVED' : 'found'} ${room} ${name}: ${breaks}\n`);
  if (by !== undefined) process.stdout.write(`    by ${by}\n`);
}
process.stdout.write(`${found} of ${chosen.length} planted bugs found\n`);
process.exitCode = chosen.length > 0 && found >= LEAST_FOUND * chosen.length ? 0 : 1;

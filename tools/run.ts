// Starts a benchmark or a simulation by name, so that no document names a path inside dist.
//   npm run bench -- NAME [options]
//   npm run sim -- [NAME] [options]
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

interface Program {
  /** The compiled file, relative to this one. */
  readonly file: string;
  readonly summary: string;
}
type Programs = ReadonlyMap<string, Program>;

const BENCH_SOURCES = new URL('../../tools/bench/', import.meta.url);
const DEFAULT_SIMULATION = 'network';

const SIMULATIONS: Programs = new Map(
  Object.entries({
    network: { file: 'sim/src/main.js', summary: 'a whole network under random faults (default)' },
    scenarios: { file: 'sim/src/endings/main.js', summary: 'scripted failures of a network' },
    search: { file: 'sim/src/search/main.js', summary: 'every message order of one height' },
    light: { file: 'sim/src/light/main.js', summary: 'forged headers against a light client' },
    ties: { file: 'sim/src/ties/main.js', summary: 'chains that trade over ties, under faults' },
    mutations: { file: 'sim/src/planted/main.js', summary: 'known bugs that tests must find' },
    audit: { file: '../client/test/audit/main.js', summary: 'homes that recompute their bills' },
    drill: { file: '../test/drill/main.js', summary: 'real communities through random accidents' },
    books: { file: '../test/books/main.js', summary: "a treasurer's random year against a model" },
    state: {
      file: '../state/test/whole/main.js',
      summary: 'random histories of the state machine',
    },
  }),
);

/** Returns the first clause of a benchmark's header comment, without its usage line. */
function readSummary(source: string): string {
  const header =
    /^(\/\/.*\n)*/.exec(readFileSync(new URL(source, BENCH_SOURCES), 'utf8'))?.[0] ?? '';
  const text = header.replaceAll(/^\/\/\s*/gm, '').replaceAll('\n', ' ');
  return text.replace(/^npm run bench.*?: /, '').split(/[:.?] /)[0] ?? '';
}

/** A benchmark is a file directly in tools/bench. */
function listBenchmarks(): Programs {
  const sources = readdirSync(BENCH_SOURCES).filter((name) => name.endsWith('.ts'));
  return new Map(
    sources.sort().map((source) => {
      const name = source.slice(0, -'.ts'.length);
      return [name, { file: `bench/${name}.js`, summary: readSummary(source) }];
    }),
  );
}

function runProgram(script: string, programs: Programs, words: readonly string[]): number {
  const [name, ...args] = words;
  const program = programs.get(name ?? '');
  if (program !== undefined) {
    const file = fileURLToPath(new URL(program.file, import.meta.url));
    return spawnSync(process.execPath, [file, ...args], { stdio: 'inherit' }).status ?? 1;
  }
  const wantsList = name === undefined || name === '--help';
  if (!wantsList) console.error(`Unknown name "${name}". Choose one of those below.`);
  console.log(`Usage: npm run ${script} -- NAME [options]\n`);
  for (const [known, { summary }] of programs) console.log(`  ${known.padEnd(16)}${summary}`);
  return wantsList ? 0 : 2;
}

const [script, ...words] = process.argv.slice(2);
if (script === 'bench') process.exitCode = runProgram(script, listBenchmarks(), words);
else {
  const [first = '--'] = words;
  const isUnnamed = first.startsWith('--') && first !== '--help';
  const named = isUnnamed ? [DEFAULT_SIMULATION, ...words] : words;
  process.exitCode = runProgram('sim', SIMULATIONS, named);
}

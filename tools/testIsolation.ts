// Decides which test files may share a process. The rules on a file's text apply before it runs;
// the comparison of the process before and after each file catches what they miss.
import { listTestModules, readModule } from './testImports.js';

/** The tests of `core` check the JavaScript cryptography, which a shared process replaces. */
const PURE_CRYPTOGRAPHY = /(^|\/)core\/test\//;

/** In a test file: it replaces a clock or a backend, measures the heap, or gives its own reason. */
const CHANGES_PROCESS =
  /\binstall(Sha256|Bls|Commitments)\(|from 'node:v8'|^\/\/ Needs its own process: /m;

/** In a module that tests import: the hook would serve only the first file that loads it. */
const TOP_LEVEL_HOOK = /^(test\.)?(before|after)(Each)?\(/m;

export const needsOwnProcess = (file: string): boolean =>
  PURE_CRYPTOGRAPHY.test(file) ||
  CHANGES_PROCESS.test(readModule(file)) ||
  listTestModules(file)
    .slice(1)
    .some((path) => TOP_LEVEL_HOOK.test(readModule(path)));

export type ProcessState = ReadonlyMap<string, unknown>;

const GLOBALS = ['Date', 'fetch', 'setTimeout', 'setInterval', 'setImmediate', 'navigator'];
const EVENTS = ['SIGINT', 'SIGTERM', 'SIGHUP', 'uncaughtException', 'unhandledRejection'];

/** Returns the parts of the process that one test file could change for the next, by name. */
export function readProcessState(): ProcessState {
  return new Map<string, unknown>([
    ['the working directory', process.cwd()],
    ['process.exitCode', process.exitCode ?? 0],
    ['process.stdout.write', process.stdout.write],
    ['process.stderr.write', process.stderr.write],
    ['Date.now', Date.now],
    ['performance.now', performance.now],
    ['Math.random', Math.random],
    ...GLOBALS.map((name) => [name, Reflect.get(globalThis, name)] as const),
    ...EVENTS.map((name) => [`the listeners of ${name}`, process.listenerCount(name)] as const),
    ...Object.entries(process.env).map(([name, value]) => [`$${name}`, value] as const),
  ]);
}

export function listChangedState(before: ProcessState): readonly string[] {
  const after = readProcessState();
  const names = new Set([...before.keys(), ...after.keys()]);
  return [...names].filter((name) => before.get(name) !== after.get(name));
}

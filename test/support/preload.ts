// Loaded before the program (`node --import`) into the processes of a test run, and into those on a
// false clock. It saves CPU time, and changes no result.
import { registerHooks, syncBuiltinESMExports } from 'node:module';
import { fileURLToPath } from 'node:url';
import { rememberPasswordHashes } from './passwordHashes.js';

const HEAP_FLAG = /semi-space-growth-factor|heap-growing-percent|optimize-for-size|pretenuring/;
const DIST = new URL('../../', import.meta.url).href;
const RELATIVE_MODULE = /^\.\.?\/.*\.js$/;

/**
 * Nodes and homes trade CPU time for memory, and each change of such a flag makes V8 reject the
 * cached code of all later modules. node/test/heap.gate.test.ts runs without this file.
 */
function keepDefaultHeap(): void {
  const v8 = process.getBuiltinModule('node:v8');
  const setFlags = v8.setFlagsFromString;
  v8.setFlagsFromString = (flag: string): void => {
    if (!HEAP_FLAG.test(flag)) setFlags(flag);
  };
  syncBuiltinESMExports();
}

/** A test imports hundreds of compiled modules, and Node.js would look each one up on the disk. */
function resolveWithoutDisk(): void {
  registerHooks({
    resolve: (name, context, next) =>
      context.parentURL?.startsWith(DIST) && RELATIVE_MODULE.test(name)
        ? { url: new URL(name, context.parentURL).href, format: 'module', shortCircuit: true }
        : next(name, context),
  });
}

if (process.env.TEST_HEAP_FLAGS === undefined) keepDefaultHeap();
// The bundle is tested with its own lookup.
const entry = process.argv[1] ?? '';
if (entry.startsWith(fileURLToPath(DIST)) && !entry.includes('bundle')) resolveWithoutDisk();
if (process.env.TEST_FIXTURES !== undefined) rememberPasswordHashes(process.env.TEST_FIXTURES);

// The step that builds node/native into dist/native where Rust is installed: for this machine, and
// for each kind of Linux whose standard library Rust has here. Without it the program is slower.
import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { hasRustTarget } from '../release/prerequisites.js';
import { formatCrossCompiler, TARGETS } from '../release/targets.js';
import { listFiles } from './files.js';
import { runProgram, type Step } from './step.js';

export const NATIVE_FOLDER = 'dist/native';
export const CRATE = ['--locked', '--manifest-path', 'node/native/Cargo.toml'];

const CACHE = '.cache/native';
const HERE = `${process.platform}-${process.arch}`;

/** Rust's names of the machines that a package is for. */
const PACKED = Object.fromEntries(TARGETS.map(({ node, rust }) => [`linux-${node}`, rust]));

const locateBinary = (machine: string): string => `${NATIVE_FOLDER}/${machine}.node`;
const isBuilt = (machine: string): boolean => existsSync(locateBinary(machine));

export const listBinaries = (): string[] =>
  listFiles(NATIVE_FOLDER).filter((path) => path.endsWith('.node'));

export const listMissingMachines = (): string[] =>
  Object.keys(PACKED).filter((machine) => !isBuilt(machine));

/** Returns an empty text without Rust. */
const describeRust = (): string => spawnSync('rustc', ['-vV'], { encoding: 'utf8' }).stdout ?? '';

/** Lists each machine that Rust can build for here, with Rust's name for it. */
function listTargets(rust: string): [string, string][] {
  const host = /^host: (.+)$/m.exec(rust)?.[1];
  if (host === undefined) return [];
  return Object.entries({ ...PACKED, [HERE]: host }).filter(
    ([machine, target]) => machine === HERE || hasRustTarget(target),
  );
}

export const listBuiltTargets = (): string[] =>
  listTargets(describeRust()).flatMap(([machine, target]) => (isBuilt(machine) ? [target] : []));

async function buildModule(machine: string, target: string): Promise<boolean> {
  const args = ['build', '--release', '--quiet', '--target', target, '--target-dir', CACHE];
  // The library then takes AVX-512 on a processor that has it, and AVX2 or neither on others.
  if (target.startsWith('x86_64'))
    args.push('--config', `target.${target}.rustflags=['--cfg=curve25519_dalek_backend="avx512"']`);
  if (machine !== HERE)
    args.push('--config', `target.${target}.linker="${formatCrossCompiler(target)}"`);
  if (!(await runProgram('cargo', [...args, ...CRATE]).catch(() => false))) {
    console.error(`No native module for ${machine}: nodes work without it, and are slower.`);
    return false;
  }
  const binary = locateBinary(machine);
  const library = `libbusbar_native.${machine.startsWith('darwin') ? 'dylib' : 'so'}`;
  mkdirSync(NATIVE_FOLDER, { recursive: true });
  // Not in place: a node that has the old one loaded would crash.
  copyFileSync(join(CACHE, target, 'release', library), `${binary}.${process.pid}`);
  renameSync(`${binary}.${process.pid}`, binary);
  return true;
}

export function createNativeStep(): Step {
  const rust = describeRust();
  const targets = listTargets(rust);
  const machines = targets.map(([machine]) => machine).join(' and ');
  return {
    name: 'native',
    title:
      targets.length === 0
        ? 'Leaving out the optional native module, because Rust is not installed'
        : `Building the native module for ${machines}`,
    variant: `${rust}${machines}`,
    listInputs: () => listFiles('node/native', 'tools/build/native.ts'),
    listOutputs: listBinaries,
    async run() {
      const built: string[] = [];
      for (const [machine, target] of targets)
        if (await buildModule(machine, target)) built.push(locateBinary(machine));
      // Binaries from an earlier build may be outdated.
      for (const path of listBinaries()) if (!built.includes(path)) rmSync(path);
      return built.length === targets.length;
    },
  };
}

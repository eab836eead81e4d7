// Builds the programs in this folder that are written in Go, into .cache/peers.
import { execFileSync, spawnSync } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('../../../../', import.meta.url));
const PEER_SOURCES = join(ROOT, 'tools', 'bench', 'peers');
const PEER_PROGRAMS = join(ROOT, '.cache', 'peers');

/** The fastest for four nodes on two cores. With Go's own GOGC=100 they take half the memory. */
export const GO_TUNED = {
  GOGC: process.env.GOGC ?? '400',
  GOMAXPROCS: process.env.GOMAXPROCS ?? `${Math.ceil(availableParallelism() / 4)}`,
};

export const hasGo = (): boolean => spawnSync('go', ['version']).status === 0;

function runGo(args: readonly string[], cwd: string): void {
  const env = { GOAMD64: 'v3', ...process.env };
  execFileSync('go', args, { cwd, env, stdio: ['ignore', 'ignore', 'inherit'] });
}

/** The path of the program. */
export function buildGo(folder: string): string {
  const program = join(PEER_PROGRAMS, `${basename(folder)}-auction`);
  runGo(['build', '-buildvcs=false', '-o', program, '.'], join(PEER_SOURCES, folder));
  return program;
}

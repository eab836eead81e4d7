// Processes of this machine by their command line: which nodes of a directory run, and their end.
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

const STEP_MS = 100;
const TERM_MS = 10_000;

const ps = (...args: string[]): string => {
  try {
    return execFileSync('ps', args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
  } catch {
    return '';
  }
};

/** Command line of a process; empty where it does not run or cannot be seen. */
export function commandOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ');
  } catch {
    // Not on Linux, or no such process.
    return ps('-ww', '-o', 'command=', '-p', String(pid));
  }
}

function allPids(): readonly number[] {
  let names: readonly string[];
  try {
    names = readdirSync('/proc');
  } catch {
    names = ps('-A', '-o', 'pid=').split('\n');
  }
  return names.map((name) => Number.parseInt(name, 10)).filter((pid) => pid > 0);
}

const START = ' start';
/** Its last words: a shell or an editor that names the file in passing is no node. */
function isNode(pid: number, config: string): boolean {
  const words = commandOf(pid).trimEnd();
  const at = words.lastIndexOf(`${START} --config `);
  return (
    at >= 0 &&
    words
      .slice(at + START.length)
      .split(' --config ')
      .includes(config)
  );
}

/** Processes that run a node with these options. */
export const nodesWith = (config: string): readonly number[] =>
  allPids().filter((pid) => isNode(pid, config));

/** SIGTERM, and SIGKILL where that does not help. */
export async function endNode(pid: number, config: string): Promise<void> {
  signal(pid, 'SIGTERM');
  for (let waited = 0; isNode(pid, config); waited += STEP_MS) {
    if (waited >= TERM_MS) return signal(pid, 'SIGKILL');
    await sleep(STEP_MS);
  }
}

function signal(pid: number, name: 'SIGTERM' | 'SIGKILL'): void {
  try {
    process.kill(pid, name);
  } catch {
    // It ended meanwhile.
  }
}

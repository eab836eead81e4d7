// Starts the threads of the console. The node's own thread imports only this file, so a fault or a
// long computation in the console cannot stop or delay the chain.
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { ConsoleSetup } from './perform.js';

export interface ThreadData extends ConsoleSetup {
  readonly role: 'server' | 'jobs';
}

export interface LogEntry {
  readonly level: 'info' | 'error';
  readonly fields: Readonly<Record<string, string>>;
  readonly message: string;
}

/** A small nursery keeps an idle thread small. */
const RESOURCE_LIMITS = { maxYoungGenerationSizeMb: 8 } as const;
const RESTART_MS = 10_000;

export function startThread(role: ThreadData['role'], { config, seed }: ConsoleSetup): Worker {
  const workerData: ThreadData = { role, config, seed };
  const options = { workerData, resourceLimits: RESOURCE_LIMITS };
  return new Worker(new URL('./consoleWorker.js', import.meta.url), options);
}

/** Keeps the console's server running until the process ends. */
function superviseConsole(setup: ConsoleSetup, log: (entry: LogEntry) => void): void {
  startThread('server', setup)
    .on('message', log)
    .on('error', ({ message: error }) =>
      log({
        level: 'error',
        fields: { error },
        message: 'the console has stopped and will restart',
      }),
    )
    .on('exit', () => setTimeout(() => superviseConsole(setup, log), RESTART_MS).unref())
    .unref();
}

type Log = Readonly<Record<LogEntry['level'], (fields: LogEntry['fields'], text: string) => void>>;

/** `file` is the centre's node.toml or its folder. The node calls the result once it answers. */
export function createConsoleStarter(file: string): (seed: Uint8Array, log: Log) => void {
  const config = resolve(existsSync(`${file}/`) ? join(file, 'node.toml') : file);
  return (seed, log) =>
    superviseConsole({ config, seed }, ({ level, fields, message }) => log[level](fields, message));
}

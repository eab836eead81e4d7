// Starts the console in a thread. The node's own thread imports only this file, so a fault or a
// long computation in the console cannot stop or delay the chain.
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Worker } from 'node:worker_threads';
import { type ConsoleSetup, type LogEntry, RESOURCE_LIMITS } from './messages.js';

const RESTART_MS = 10_000;

/** Follows the start of the console's server or of a voting page. */
export interface PageWatcher {
  /** `origin` is undefined for a node that has neither. */
  onReady(origin: string | undefined): void;
  /** The first start has failed, and will be repeated. */
  onError(message: string): void;
}

/** Keeps the console's server running until the process ends. A lasting fault is logged once. */
function superviseConsole(setup: ConsoleSetup, log: (entry: LogEntry) => void): void {
  let lastError: string | undefined;
  const onMessage = (entry: LogEntry): void => {
    lastError = undefined;
    log(entry);
  };
  const onError = ({ message: error }: Error): void => {
    const message = 'the console has stopped and will restart';
    if (error !== lastError) log({ level: 'error', fields: { error }, message });
    lastError = error;
  };
  const options = { workerData: setup, resourceLimits: RESOURCE_LIMITS };
  const start = (): void =>
    new Worker(new URL('./serverWorker.js', import.meta.url), options)
      .on('message', onMessage)
      .on('error', onError)
      .on('exit', () => setTimeout(start, RESTART_MS).unref())
      .unref();
  start();
}

type Log = Readonly<Record<LogEntry['level'], (fields: LogEntry['fields'], text: string) => void>>;

export type ConsoleStarter = (secrets: Omit<ConsoleSetup, 'config'>, log: Log) => void;

/** `file` is the centre's node.toml or its folder. The node calls the result once it answers. */
export function createConsoleStarter(file: string, watcher?: PageWatcher): ConsoleStarter {
  const config = resolve(existsSync(`${file}/`) ? join(file, 'node.toml') : file);
  let waiting = watcher;
  return (secrets, log) =>
    superviseConsole({ config, ...secrets }, ({ level, fields, message }) => {
      log[level](fields, message);
      if (level === 'error') return waiting?.onError(fields.error ?? message);
      if (fields.url === undefined) return;
      waiting?.onReady(new URL(fields.url).origin);
      waiting = undefined;
    });
}

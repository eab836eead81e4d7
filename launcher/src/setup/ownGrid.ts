// Runs the DSO's program inside the node's process, for a community that is its own DSO.
import { ProtocolError } from '../../../core/src/errors.js';
import type { Log } from '../../../node/src/ports.js';
import { runGrid } from '../../../operator/src/grid/run.js';

const RESTART_MS = 30_000;
const WARNINGS: ReadonlySet<string> = new Set(['fault', 'refused', 'missed']);

/** It runs until the process ends, and no fault of it stops the node. */
export function startOwnGrid(config: string, key: string, log: Log): void {
  let lastError = '';
  const report = ({ what }: { readonly what: string }, text: string): void => {
    if (WARNINGS.has(what)) log.warn({ text }, "the DSO's program has a problem");
    else log.info({ text }, "the DSO's program reports");
  };
  const restart = (cause: unknown): void => {
    const error = cause instanceof Error ? cause.message : String(cause);
    const code = cause instanceof ProtocolError ? cause.code : 'OWN_FAULT';
    if (error !== lastError)
      log.error({ code, error }, "the DSO's program has stopped and will restart");
    lastError = error;
    setTimeout(start, RESTART_MS).unref();
  };
  const start = (): void =>
    void runGrid({ config, key, report, signal: new AbortController().signal }).catch(restart);
  start();
}

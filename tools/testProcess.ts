// A process that the test runner starts, and ends if it falls silent. `node --test` would wait for
// it for ever, and not say for which file.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Duplex, Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import type { TestMessage } from './testReporter.js';

export interface Exit {
  readonly status: number | string;
  readonly isSilent: boolean;
}

export interface ProcessOptions {
  /** A process that prints and reports nothing for so long is ended, with all that it started. */
  readonly silenceMs: number;
  /** Receives every line of stdout and stderr. */
  readonly onLine: (line: string) => void;
  /** The second seed of randomised tests (test/seed.ts). */
  readonly seed?: number | undefined;
  readonly onMessage?: (message: TestMessage) => void;
}

export interface TestProcess {
  readonly exit: Promise<Exit>;
  /** Sends a line to a shared process. */
  readonly send: (line: string) => void;
}

/** How long to wait for the rest of stderr, which a process left behind may keep open. */
const STDERR_MS = 1000;

/**
 * Node.js can deadlock when its event loop runs empty while V8 optimises code on another thread
 * (nodejs/node issue 54918). With this flag V8 does that work on the main thread.
 */
const WITHOUT_DEADLOCK = '--no-concurrent-recompilation';

const PRELOAD = `--import=${new URL('../test/support/preload.js', import.meta.url)}`;

/** The process groups under way. */
const groups = new Set<number>();

function endGroup(pid: number): void {
  try {
    process.kill(-pid, 'SIGKILL');
  } catch {
    // The group has no process left.
  }
}

/** Call this once, before the first process is started. */
export function prepareForProcesses(): void {
  // Each process would load these certificates, but only the installation of the package can need
  // them (test/e2e/installed.ts).
  if (process.env.NODE_EXTRA_CA_CERTS !== undefined)
    process.env.BUSBAR_REGISTRY_CA_CERTS = process.env.NODE_EXTRA_CA_CERTS;
  delete process.env.NODE_EXTRA_CA_CERTS;
  process.env.NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ''} ${PRELOAD}`;
  // The fixtures of this run (test/support/fixture.ts).
  const fixtures = mkdtempSync(join(tmpdir(), 'busbar-fixtures-'));
  process.env.TEST_FIXTURES = fixtures;
  const removeFixtures = (): void =>
    rmSync(fixtures, { recursive: true, force: true, maxRetries: 3 });
  process.once('exit', removeFixtures);
  // Ctrl-C reaches only the process group of the terminal.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.once(signal, () => {
      for (const pid of groups) endGroup(pid);
      removeFixtures();
      process.kill(process.pid, signal);
    });
}

/** Starts Node.js with `args`. */
export function startProcess(args: readonly string[], options: ProcessOptions): TestProcess {
  // Where a test calls this, its files must not report to that test's runner.
  const { NODE_TEST_CONTEXT: _, ...env } = process.env;
  if (options.seed !== undefined) env.BUSBAR_SEED = String(options.seed);
  const child = spawn(process.execPath, [WITHOUT_DEADLOCK, ...args], {
    env,
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  const { pid } = child;
  const [, stdout, stderr, channel] = child.stdio as unknown as [null, Readable, Readable, Duplex];
  if (pid !== undefined) groups.add(pid);
  let isSilent = false;
  const watchdog = setTimeout(() => {
    isSilent = true;
    if (pid !== undefined) endGroup(pid);
    stdout.destroy();
    channel.destroy();
  }, options.silenceMs);
  createInterface({ input: stdout }).on('line', (line) => {
    watchdog.refresh();
    options.onLine(line);
  });
  createInterface({ input: stderr }).on('line', options.onLine);
  createInterface({ input: channel })
    .on('line', (line) => {
      watchdog.refresh();
      // A process that is killed can leave half a line. Its exit status reports the failure.
      if (line.endsWith('}')) options.onMessage?.(JSON.parse(line));
    })
    .on('error', (error) => options.onLine(`the test process is unreachable: ${error.message}`));

  const waitForClose = (stream: Readable): Promise<void> =>
    new Promise((resolve) => stream.once('close', resolve));

  async function waitForExit(): Promise<Exit> {
    const stderrClosed = waitForClose(stderr);
    const ends = [once(child, 'exit'), waitForClose(stdout), waitForClose(channel)] as const;
    const [[status, signal]] = await Promise.all(ends);
    clearTimeout(watchdog);
    await Promise.race([stderrClosed, sleep(STDERR_MS, undefined, { ref: false })]);
    stderr.destroy();
    if (pid !== undefined) groups.delete(pid);
    return { status: signal ?? status, isSilent };
  }
  return { exit: waitForExit(), send: (line) => void channel.write(`${line}\n`) };
}

// Starts a command of any build that keeps running, and stops it at the latest with this process.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { AssertionFailure, present } from '../../../core/src/assert.js';

export interface RunningCommand {
  readonly pid: number;
  /** What it printed until it was ready. */
  readonly output: string;
  /** Rejects with its log if it ends before `stop` is called. */
  readonly failed: Promise<never>;
  stop(): Promise<unknown>;
}

export interface CommandOptions {
  /** Pins the process to this core, if `taskset` can. */
  readonly core?: number;
}

const canPinTo = (core: number): boolean =>
  spawnSync('taskset', ['-c', `${core}`, 'true']).status === 0;

/** By default, a command is ready once it has printed a JSON document. */
export async function startCommand(
  args: readonly string[],
  ready: RegExp = /[\]}]\n$/,
  { core }: CommandOptions = {},
): Promise<RunningCommand> {
  const child =
    core !== undefined && canPinTo(core)
      ? spawn('taskset', ['-c', `${core}`, process.execPath, ...args])
      : spawn(process.execPath, args);
  // The process must not write to its folder after a later listener has removed it.
  const kill = (): boolean => child.kill('SIGKILL');
  process.prependOnceListener('exit', kill);
  const ended = once(child, 'exit').finally(() => process.off('exit', kill));
  let [output, log, isStopped] = ['', '', false];
  child.stderr.on('data', (part) => {
    log += part;
  });
  const failed = new Promise<never>((_, reject) => {
    void ended.then(() => {
      if (!isStopped) reject(new AssertionFailure(`${args.join(' ')} ended:\n${output}${log}`));
    });
  });
  await new Promise<void>((resolve, reject) => {
    child.stdout.on('data', (part) => {
      output += part;
      if (ready.test(output)) resolve();
    });
    failed.catch(reject);
  });
  const stop = (): Promise<unknown> => {
    isStopped = true;
    // A benchmark may have paused the process.
    if (child.kill('SIGTERM')) child.kill('SIGCONT');
    return ended;
  };
  return { pid: present(child.pid, 'the process has started'), output, failed, stop };
}

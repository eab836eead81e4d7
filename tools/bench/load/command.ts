// Starts a command of any build that keeps running, and stops it at the latest with this process.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { AssertionFailure, present } from '../../../core/src/assert.js';

export interface RunningCommand {
  readonly pid: number;
  /** What it printed until it was ready. */
  readonly output: string;
  stop(): Promise<unknown>;
}

/** By default, a command is ready once it has printed a JSON document. */
export async function startCommand(
  args: readonly string[],
  ready: RegExp = /[\]}]\n$/,
): Promise<RunningCommand> {
  const child = spawn(process.execPath, args);
  // A benchmark may have paused the process.
  const kill = (): boolean => child.kill('SIGTERM') && child.kill('SIGCONT');
  process.once('exit', kill);
  const ended = once(child, 'exit').finally(() => process.off('exit', kill));
  let [output, log] = ['', ''];
  child.stderr.on('data', (part) => {
    log += part;
  });
  await new Promise<void>((resolve, reject) => {
    child.stdout.on('data', (part) => {
      output += part;
      if (ready.test(output)) resolve();
    });
    void ended.then(() =>
      reject(new AssertionFailure(`busbar ${args[1]} ended:\n${output}${log}`)),
    );
  });
  const stop = (): Promise<unknown> => {
    kill();
    return ended;
  };
  return { pid: present(child.pid, 'the process has started'), output, stop };
}

// Starts a command of any build that prints one JSON document and then keeps running.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { AssertionFailure, present } from '../../../core/src/assert.js';

export interface RunningCommand<Report> {
  readonly pid: number;
  readonly report: Report;
  stop(): Promise<unknown>;
}

const MAX_LOG_CHARS = 4000;

export async function startCommand<Report>(
  program: string,
  args: readonly string[],
): Promise<RunningCommand<Report>> {
  const child = spawn(process.execPath, [program, ...args, '--json']);
  // A benchmark may have paused the process.
  const kill = (): boolean => child.kill('SIGTERM') && child.kill('SIGCONT');
  process.once('exit', kill);
  const ended = once(child, 'exit').finally(() => process.off('exit', kill));
  let [output, log] = ['', ''];
  child.stderr.on('data', (part) => {
    log = (log + part).slice(-MAX_LOG_CHARS);
  });
  const report = await new Promise<Report>((resolve, reject) => {
    child.stdout.on('data', (part) => {
      output += part;
      if (/[\]}]\n$/.test(output)) resolve(JSON.parse(output));
    });
    void ended.then(() => reject(new AssertionFailure(`busbar ${args[0]} ended:\n${log}`)));
  });
  return {
    pid: present(child.pid, 'the process has started'),
    report,
    stop() {
      kill();
      return ended;
    },
  };
}

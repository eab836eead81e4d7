// Tells processes where to die (hook.ts), and gives commands that may. All in one folder: that of
// the network whose files are written.
import { execFile } from 'node:child_process';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ProtocolError } from '../../core/src/errors.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { ORDER, REACHED, watchedBy } from './hook.js';

export class Orders {
  readonly folder: string;

  constructor(folder: string) {
    this.folder = folder;
  }

  /** The first process dies that comes to this moment: 'after sync data/sign-state'. */
  give(moment: string): void {
    writeFileSync(join(this.folder, ORDER), moment);
  }

  /** Whether nobody had come there. */
  takeBack(): boolean {
    const order = join(this.folder, ORDER);
    const isOpen = existsSync(order);
    rmSync(order, { force: true });
    return isOpen;
  }

  /** Moments at which processes wrote since this was asked last. */
  reached(): readonly string[] {
    const file = join(this.folder, REACHED);
    const lines = existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n') : [];
    rmSync(file, { force: true });
    return [...new Set(lines)];
  }

  /** Runs a command: 'done', 'killed', or the code of the refusal. */
  run(...args: readonly string[]): Promise<string> {
    const env = watchedBy(this.folder);
    return new Promise((resolve) => {
      execFile(process.execPath, [PROGRAM, ...args, '--json'], { env }, (error, stdout) => {
        if (error === null) return resolve('done');
        if (error.signal === 'SIGKILL') return resolve('killed');
        const { error: told } = JSON.parse(stdout || '{}') as { error?: { code?: string } };
        resolve(told?.code ?? `status ${error.code}`);
      });
    });
  }

  /** To its end; `over`: the refusal that says that the one before came to it. */
  async finish(args: readonly string[], over?: string): Promise<void> {
    const ended = await this.run(...args);
    if (ended !== 'done' && ended !== over)
      throw new ProtocolError('CHECK_FAILED', `busbar ${args.join(' ')}: ${ended}`);
  }
}

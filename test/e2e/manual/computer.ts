// A user's computer: `busbar run` in its default folder, the requests of its pages, and a shell
// that takes its commands from the guides.
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { OPERATOR, TestConsole } from '../../../community/test/console.js';
import { folder } from '../../../community/test/wrongClock.js';
import { addressIn, openClient } from '../../../operator/src/connection/client.js';
import { PROGRAM } from '../../../operator/src/installation.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { until } from '../../support/until.js';
import { type Reply, TestLauncher } from '../launcher.js';
import { findCommand } from './guides.js';

export interface Typing {
  /** Replaces the page's placeholders and example values. */
  readonly fill?: Readonly<Record<string, string>>;
  /** Options that answer a prompt, or keep a port on loopback. */
  readonly add?: string;
  readonly cwd?: string;
  readonly status?: number;
}

export interface Typed {
  waitFor(pattern: RegExp): Promise<RegExpExecArray>;
  /** Checks the exit status, and returns stdout and stderr. */
  finish(): Promise<string>;
  interrupt(): Promise<void>;
}

export const YES: Typing = { add: '--yes' };
const PLACE = { name: 'Oak Street', country: 'AT', zone: 'UTC', language: 'en' };

const computers: Computer[] = [];
const commands: ChildProcess[] = [];

export async function switchAllOff(): Promise<void> {
  for (const child of commands.splice(0)) child.kill('SIGKILL');
  await Promise.all(computers.splice(0).map(({ launcher }) => launcher.stop('SIGKILL')));
}

export class Computer {
  readonly home: string;
  /** The node's folder, for the test's own checks. No command is told of it. */
  readonly dir: string;
  launcher!: TestLauncher;
  site!: TestConsole;
  #token = '';

  constructor(name: string, program: string = PROGRAM) {
    this.home = join(folder, name);
    this.dir = join(this.home, 'busbar', 'community');
    mkdirSync(join(this.home, 'bin'), { recursive: true });
    // No command may reach the services or the desktop of the machine that runs the test.
    for (const absent of ['systemctl', 'xdg-open']) this.#addProgram(absent, 'exit 1');
    this.install(program);
    computers.push(this);
  }

  get client(): RpcClient {
    return openClient({ dir: this.dir });
  }

  get rpc(): { readonly url: string; readonly token: string } {
    const { url, token = '' } = addressIn(join(this.dir, 'node.toml'), undefined);
    return { url, token };
  }

  get #env(): NodeJS.ProcessEnv {
    const PATH = `${join(this.home, 'bin')}:${process.env.PATH}`;
    return { ...process.env, HOME: this.home, PATH, TZ: 'UTC', BUSBAR_DIR: undefined };
  }

  #addProgram(name: string, script: string): void {
    writeFileSync(join(this.home, 'bin', name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  }

  install(program: string): void {
    this.#addProgram('busbar', `exec '${process.execPath}' '${program}' "$@"`);
    this.launcher = new TestLauncher(join(this.home, 'busbar'), program);
  }

  write(name: string, content: string | Uint8Array): void {
    mkdirSync(join(this.home, name, '..'), { recursive: true });
    writeFileSync(join(this.home, name), content);
  }

  read(name: string): string {
    return readFileSync(join(this.home, name), 'utf8');
  }

  async start(status = 'running'): Promise<void> {
    await this.launcher.start([], this.#env);
    if (this.#token === '') await this.launcher.signIn();
    this.#token ||= this.launcher.token;
    await this.launcher.waitForStatus(status);
  }

  async stop(): Promise<void> {
    assert.equal(await this.launcher.stop(), 0, this.launcher.log);
  }

  /** A request of the first page. */
  async press(name: string, body: object = {}): Promise<Reply['json']> {
    const reply = await this.launcher.request(`start/api/${name}`, { body, token: this.#token });
    assert.equal(reply.status, 200, reply.text);
    return reply.json;
  }

  /** Waits until the chosen work is done, or needs the decision `remedy`. */
  async finishChoice(remedy?: string): Promise<void> {
    const { failure } = await until(
      () => this.launcher.log,
      async () => {
        const { status } = await this.press('progress');
        return (status.isDone || status.failure) && status;
      },
    );
    assert.equal(failure?.remedy ?? failure, remedy, JSON.stringify(failure));
    if (remedy === undefined) await this.press('finish');
  }

  /** Returns the recovery code. */
  async found(answers: object): Promise<string> {
    await this.start('waiting');
    const { review } = await this.press('found', { ...PLACE, ...answers });
    await this.press('confirmFounding');
    await this.finishChoice();
    await this.openConsole();
    return review.recoveryCode;
  }

  /** Follows the first page's link, and chooses a password if that asks for one. */
  async openConsole(link: 'enter' | 'passwordLink' = 'enter'): Promise<void> {
    this.site = new TestConsole(this.dir, `http://127.0.0.1:${this.launcher.port}/`);
    const code = (await this.press(link)).url.split('=')[1];
    if (code !== undefined) await this.site.request('signUp', { ...OPERATOR, code });
    await this.site.signIn();
  }

  /** Starts a command of the guides; `quote` is as for `findCommand`. */
  begin(quote: string, { fill = {}, add = '', cwd = '', status = 0 }: Typing = {}): Typed {
    const command = findCommand(quote);
    let line = command.text;
    for (const [example, value] of Object.entries(fill)) {
      assert.ok(line.includes(example), `"${line}" has no "${example}"`);
      line = line.replace(example, value);
    }
    const child = spawn('sh', ['-c', `exec ${line} ${add}`], {
      cwd: join(this.home, cwd),
      env: this.#env,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    commands.push(child);
    command.hasRun = true;
    let [output, isOver] = ['', false];
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (part) => {
        output += part;
      });
    const closed = once(child, 'close').then(() => {
      isOver = true;
    });
    const describe = (): string => `${line}\n${output}`;
    return {
      waitFor: (pattern) =>
        until(describe, () => pattern.exec(output) ?? (isOver && assert.fail(describe()))),
      async finish() {
        await until(describe, () => isOver);
        assert.equal(child.exitCode, status, describe());
        return output;
      },
      async interrupt() {
        child.kill('SIGINT');
        await closed;
      },
    };
  }

  /** Runs a command of the guides to its end. */
  async type(quote: string, expected: RegExp, typing?: Typing): Promise<RegExpExecArray> {
    const output = await this.begin(quote, typing).finish();
    return expected.exec(output) ?? assert.fail(`${quote}: no ${expected} in\n${output}`);
  }
}

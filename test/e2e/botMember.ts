// A member who joins a test network by invitation, runs the home with `busbar run`, and starts the
// example programs from the installed package.
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { homePaths } from '../../home/src/folder/paths.js';
import { nodePaths } from '../../lab/src/network/files.js';
import { until } from '../support/until.js';
import type { DevNetwork } from './devNetwork.js';
import { scanned } from './household.js';
import type { Installed } from './installed.js';
import { TestLauncher } from './launcher.js';

export class BotMember {
  readonly launcher: TestLauncher;
  readonly #installed: Installed;
  readonly #children: ChildProcess[] = [];

  constructor(installed: Installed) {
    this.#installed = installed;
    this.launcher = new TestLauncher(join(installed.dir, 'ann'), installed.program);
  }

  async join(net: DevNetwork): Promise<void> {
    const installed = this.#installed;
    const operate = (...args: string[]): Promise<string> =>
      installed.busbar(...args, '--dir', net.dir);
    const text = scanned(await operate('invite', 'Ann', '--max-import', '17', '--money', '20'));
    const simulated = ['--simulated', '--roof', '0', '--number', '4711'];
    const joining = this.start([
      installed.program,
      'home',
      'join',
      text,
      '--dir',
      'ann',
      ...simulated,
    ]);
    await joining.waitFor(/[0-9]{3} [0-9]{3}/);
    await operate('admit', '--request', '1', '--key', nodePaths(net.dir, 'centre').key);
    await until(joining.read, () => joining.child.exitCode === 0);
    // A new home would otherwise wait for its meter's first periods before it has a forecast.
    const forecast = 'export default () => ({ low: -500, likely: -500, high: -500 });';
    writeFileSync(homePaths(this.launcher.dir).forecast, forecast);
    await this.launcher.start();
  }

  /** Makes a call of the member's page, from a browser that has signed in. */
  async call(method: string, params: object) {
    const { launcher } = this;
    await launcher.waitForStatus('running');
    if (launcher.token === '') await launcher.signIn();
    const body = { jsonrpc: '2.0', id: 1, method, params };
    const { json, text } = await launcher.request('', { body, token: launcher.token });
    assert.ok(json.result, text);
    return json.result;
  }

  async createToken(name: string, dailyLimit: string | null): Promise<string> {
    return (await this.call('my_program_add', { name, dailyLimit })).token;
  }

  readLog(): string {
    return readFileSync(homePaths(this.launcher.dir).log, 'utf8');
  }

  start(args: readonly string[], env: NodeJS.ProcessEnv = {}) {
    const options = { cwd: this.#installed.dir, env: { ...process.env, ...env } };
    const child = spawn(process.execPath, args, options);
    this.#children.push(child);
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (part) => {
        output += part;
      });
    const read = (): string => `${args[0]} printed:\n${output}`;
    const waitFor = (pattern: RegExp): Promise<RegExpExecArray> =>
      until(read, () => pattern.exec(output) ?? (child.stderr.closed && assert.fail(read())));
    return { child, read, waitFor };
  }

  async close(): Promise<void> {
    for (const child of this.#children) child.kill();
    await this.launcher.stop();
  }
}

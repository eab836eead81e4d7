// A member who joins a test network by invitation, and runs the home with `busbar run` of the
// installed package.
import assert from 'node:assert/strict';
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
    const joining = installed.start([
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

  async close(): Promise<void> {
    await this.#installed.stopAll();
    await this.launcher.stop();
  }
}

// A real home program that joins a test community, and runs only when the test says so.
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { TestConsole } from '../../community/test/console.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { createTempFolder } from '../support/tempFolder.js';
import { until } from '../support/until.js';

export class JoinedHome {
  readonly #cwd = createTempFolder('home');
  #child: ChildProcess | undefined;
  #log = '';

  readonly #site: TestConsole;
  id = 0;
  account = '';

  constructor(site: TestConsole) {
    this.#site = site;
  }

  async join(name: string, meterNumber: string) {
    const site = this.#site;
    const details = { name, address: 'Side Road 4\n1010 Town' };
    this.id = (await site.call('members_save', { details })).id;
    const plan = { name, maxImport: '17', maxExport: '0', money: '900' };
    const { file } = await site.call('members_invite', plan);
    writeFileSync(join(this.#cwd, 'invitation.txt'), file);
    const meter = ['--number', meterNumber, '--import', '1000', '--export', '0'];
    const joined = this.run('home', 'join', 'invitation.txt', ...meter);
    const { number, digits } = await until(
      'the request to join',
      async () => (await site.call('members_invitations', {})).requests[0],
    );
    await site.call('members_admit', { number, digits });
    await joined;
    this.account = (await site.call('members_get', { id: this.id })).details.account;
  }

  async run(...args: string[]) {
    const options = { cwd: this.#cwd };
    return (await promisify(execFile)(process.execPath, [PROGRAM, ...args], options)).stdout;
  }

  async start() {
    this.#child = spawn(process.execPath, [PROGRAM, 'home', 'start'], { cwd: this.#cwd });
    for (const stream of [this.#child.stdout, this.#child.stderr])
      stream?.on('data', (text) => {
        this.#log += text;
      });
    await this.waitForStatus(/"balanceAt"/);
  }

  async stop() {
    if (this.#child?.kill()) await once(this.#child, 'close');
  }

  /** Top-ups make the home check its balance sooner than once in half a period. */
  waitForAudit() {
    return this.waitForStatus(/"balanceAt":"2.*"confirmation"/, () =>
      this.#site.call('members_topUp', {
        id: this.id,
        amount: '1',
        reference: randomBytes(16).toString('hex'),
      }),
    );
  }

  async waitForStatus(wanted: RegExp, beforeLook?: () => Promise<unknown>) {
    let json = '';
    await until(
      () => `${wanted} in ${json}\n${this.#log}`,
      async () => {
        await beforeLook?.();
        json = await this.run('home', 'status', '--json').catch(({ stdout }) => stdout);
        return wanted.test(json);
      },
    );
    return JSON.parse(json);
  }
}

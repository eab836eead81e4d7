// A community of the drill: its machines, and the console at which its operator works.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { SetUpReport } from '../../cli/src/setup/report.js';
import type { ParamsOf, ResultOf, RouteName } from '../../community/src/console/routeTable.js';
import { OPERATOR, TestConsole } from '../../community/test/console.js';
import { until } from '../support/until.js';
import { Disk } from './disk.js';
import { Machine, Time } from './machine.js';

/** Any free ports, on this computer only. */
export const LOCAL = ['--port', '0', '--host', '127.0.0.1'];

export class Site {
  readonly root: string;
  readonly time: Time;
  readonly backupDisk: Disk;
  readonly nodes: Machine[] = [];
  readonly homes: Machine[] = [];
  readonly report: (line: string) => void;
  centre: Machine;
  recoveryCode = '';
  /** The operator has confirmed a wrong date, and has not repaired the chain yet. */
  isDateWrong = false;
  #console: TestConsole | undefined;

  constructor(root: string, startMs: number, report: (line: string) => void) {
    [this.root, this.report] = [root, report];
    this.time = new Time(startMs);
    this.backupDisk = new Disk(join(root, 'usb'));
    this.centre = new Machine('centre', root, this.time);
    this.nodes.push(this.centre);
  }

  get backups(): string {
    return join(this.backupDisk.path, 'backups');
  }

  get neighbours(): Machine[] {
    return this.nodes.filter((node) => node !== this.centre);
  }

  get console(): TestConsole {
    return this.#console ?? assert.fail('no console is open');
  }

  async found(market: readonly string[]): Promise<void> {
    const answers = ['--name', 'Drill', '--country', 'AT', '--zone', 'UTC', '--language', 'en'];
    const flags = [...answers, ...market, ...LOCAL];
    const report = await this.centre.setUp<SetUpReport>('setup', ...flags);
    this.recoveryCode = report.recoveryCode ?? assert.fail('setup shows no recovery code');
    await this.openConsole(report);
    mkdirSync(this.backups);
    await this.console.call('backups_setFolder', { folder: this.backups, code: this.recoveryCode });
  }

  async openConsole({ console: link, isSignUp }: SetUpReport): Promise<void> {
    this.#console = new TestConsole(this.centre.dir, `${new URL(link).origin}/`);
    if (!isSignUp) return;
    const response = await this.console.request('signUp', {
      ...OPERATOR,
      code: link.split('=')[1],
    });
    this.console.token = ((await response.json()) as { token: string }).token;
  }

  /** Signs in again where the console asks for it. */
  async signedIn<Result>(work: (site: TestConsole) => Promise<Result>): Promise<Result> {
    const site = this.console;
    try {
      return await work(site);
    } catch (error) {
      if ((error as { code?: string }).code !== 'RPC_TOKEN') throw error;
      await site.signIn();
      return work(site);
    }
  }

  call<Name extends RouteName>(name: Name, params: ParamsOf<Name>): Promise<ResultOf<Name>> {
    return this.signedIn((site) => site.call(name, params));
  }

  download<Name extends RouteName>(name: Name, params: ParamsOf<Name>): Promise<Buffer> {
    return this.signedIn((site) => site.download(name, params));
  }

  async upload(name: string, text: string): Promise<string> {
    await this.call('backups_list', {});
    return this.console.upload(name, text).catch((error: Error) => {
      // A refused upload is something to try again, not a broken promise.
      throw new Error(error.message);
    });
  }

  /** Invites a machine, which joins as a full node that others can reach. */
  async addMachine(): Promise<Machine> {
    const name = `node-${this.time.machines.size}`;
    const machine = new Machine(name, this.root, this.time);
    const { address } = await this.call('neighbours_list', {});
    const { text } = await this.call('neighbours_invite', { name, ...address });
    await machine.setUp('setup', '--join', text, '--address', '127.0.0.1', ...LOCAL);
    this.nodes.push(machine);
    await until(`${name} is online`, async () =>
      (await this.call('neighbours_list', {})).machines.some(
        (one) => one.name === name && one.isOnline,
      ),
    );
    return machine;
  }

  /** The disks vanish with the namespaces, so a failed drill leaves copies of them. */
  async keepDisks(): Promise<void> {
    const machines = [...this.time.machines];
    await Promise.all(machines.map((machine) => machine.switchOff()));
    for (const { path } of [this.backupDisk, ...machines.map(({ disk }) => disk)])
      spawnSync('cp', ['-a', path, `${path}.kept`]);
  }

  async close(): Promise<void> {
    const machines = [...this.time.machines];
    await Promise.all(machines.map((machine) => machine.switchOff()));
    for (const { disk } of machines) disk.remove();
    this.backupDisk.remove();
  }
}

// A prepaid community as `busbar setup` makes it, on four machines in network namespaces. The
// centre and machine-2 accept connections; the others only dial out. Two homes run on a fifth.
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createSignUpLink } from '../../community/src/access/operators.js';
import { OPERATOR, TestConsole } from '../../community/test/console.js';
import { changeSettings } from '../../home/src/folder/settings.js';
import { loadOptions } from '../../node/src/config.js';
import { addressIn, connectTo } from '../../operator/src/connection/client.js';
import type { RpcClient } from '../../rpc/src/client/typedClient.js';
import { until } from '../support/until.js';
import { type Machine, Namespaces } from './namespaces.js';

/** A machine with a node, whose JSON-RPC the test reaches. */
export interface Host {
  readonly machine: Machine;
  readonly dir: string;
  readonly client: RpcClient;
  readonly rpcUrl: string;
}

export interface Household {
  readonly dir: string;
  readonly account: string;
}

const FOUNDING = [
  ...['--name', 'Test Community', '--country', 'AT', '--market', 'call', '--language', 'en'],
  ...['--feed-in', '0.08', '--retail', '0.30', '--no-open'],
];
/** In kWh for each period, so that the homes trade at any time of day. */
const PROFILES = { seller: '0,1', buyer: '1,0' };
/** In Wh. The built-in forecast would first need some periods of readings. */
const SURPLUS = { seller: 1000, buyer: -1000 };

export class FourMachines {
  readonly folder = mkdtempSync(join(tmpdir(), 'busbar-four-'));
  /** The centre comes first. */
  readonly hosts: Host[] = [];
  readonly homes: Household[] = [];
  #namespaces: Namespaces | undefined;
  #street: Machine | undefined;
  #site: TestConsole | undefined;
  readonly #hasUsualPorts: boolean;

  /** `hasUsualPorts`: the neighbours get the default ports, so `openClient` cannot reach them. */
  constructor({ hasUsualPorts = false } = {}) {
    this.#hasUsualPorts = hasUsualPorts;
  }

  /** The centre's console, signed in. */
  get site(): TestConsole {
    return this.#site ?? assert.fail('the community has not been set up');
  }

  /** The machine of the homes. */
  get street(): Machine {
    return this.#street ?? assert.fail('the community has not been set up');
  }

  /** Like `until`, with the end of every machine's log in its failure. */
  waitUntil<T>(what: string, look: () => Promise<T | false | undefined> | T | false): Promise<T> {
    const machines = () => [...this.hosts.map(({ machine }) => machine), this.#street ?? []].flat();
    const logs = () => machines().map(({ name, log }) => `== ${name}\n${log.slice(-2500)}`);
    return until(() => [what, ...logs()].join('\n'), look);
  }

  /** Runs `busbar setup` with these arguments on a new machine, and keeps its node running. */
  async addHost(name: string, listArgs: (machine: Machine) => readonly string[]): Promise<Host> {
    this.#namespaces ??= await Namespaces.open(this.folder);
    const machine = await this.#namespaces.add(name);
    const dir = join(this.folder, name);
    const isUsual = this.#hasUsualPorts && name !== 'centre';
    const ports = isUsual ? [] : ['--port', '0'];
    const args = [...listArgs(machine), '--dir', dir, ...ports, '--no-service', '--json'];
    machine.start('setup', ...args);
    await until(
      () => `the report of ${name}:\n${machine.log}`,
      () => machine.log.includes('"runs"'),
    );
    const { port } = loadOptions(dir).rpc;
    const rpcUrl = `http://127.0.0.1:${await machine.expose(port, isUsual ? 0 : port)}`;
    const client = connectTo({ ...addressIn(dir, undefined), url: rpcUrl });
    const host = { machine, dir, client, rpcUrl };
    this.hosts.push(host);
    return host;
  }

  /** Signs up at the console of a host that has just become the centre. */
  async openConsole({ machine, dir }: Host): Promise<void> {
    const port = loadOptions(dir).console?.port ?? assert.fail('no console');
    await machine.expose(port);
    const site = new TestConsole(dir, `http://127.0.0.1:${port}/`);
    const link = await site.useOffice(({ register }) => createSignUpLink(register, site.url));
    const response = await site.post('signUp', { ...OPERATOR, code: link.split('=')[1] });
    site.token = ((await response.json()) as { token: string }).token;
    this.#site = site;
  }

  /** Returns the text of the invitation. */
  async invite(name: string): Promise<string> {
    const { address } = await this.site.call('neighbours_list', {});
    return (await this.site.call('neighbours_invite', { name, ...address })).text;
  }

  addNeighbour(name: string, invitation: string, isReachable: boolean): Promise<Host> {
    const listArgs = ({ ip }: Machine) => [
      '--join',
      invitation,
      ...(isReachable ? ['--address', ip] : []),
    ];
    return this.addHost(name, listArgs);
  }

  async #addHome(name: keyof typeof PROFILES): Promise<void> {
    const { site, street } = this;
    const invitation = await site.call('members_invite', {
      name,
      maxImport: '17',
      maxExport: '10',
      money: '50',
    });
    const [file, dir] = [join(this.folder, invitation.fileName), join(this.folder, name)];
    writeFileSync(file, invitation.file);
    const joining = street.run('home', 'join', file, '--dir', dir, '--simulated', '--json');
    const { number, digits } = await this.waitUntil(`${name} asks to join`, async () =>
      (await site.call('members_invitations', {})).requests.find((one) => one.name === name),
    );
    await site.call('members_admit', { number, digits });
    const output = await joining;
    assert.ok(existsSync(join(dir, 'home.json')), output);
    const rows = Array.from({ length: 96 }, () => PROFILES[name]);
    writeFileSync(join(dir, 'day.csv'), ['load_kwh,pv_kwh', ...rows].join('\n'));
    const [low, likely, high] = [SURPLUS[name], SURPLUS[name], SURPLUS[name]];
    const forecast = `export default () => (${JSON.stringify({ low, likely, high })});`;
    writeFileSync(join(dir, 'forecast.mjs'), forecast);
    changeSettings(dir, { meter: { kind: 'simulated', profile: 'day.csv' } });
    this.homes.push({ dir, account: /bb1[0-9a-z]+/.exec(output)?.[0] ?? assert.fail(output) });
  }

  startHomes(): void {
    for (const { dir } of this.homes) this.street.start('home', 'start', '--dir', dir, '--no-open');
  }

  /** The homes join while the centre is alone, so their home.json names no other node. */
  async setUp(): Promise<void> {
    const centre = await this.addHost('centre', () => FOUNDING);
    await this.openConsole(centre);
    this.#street = await this.#namespaces?.add('street');
    await Promise.all([this.#addHome('seller'), this.#addHome('buyer')]);
    const joining: Promise<Host>[] = [];
    for (const name of ['machine-2', 'machine-3', 'machine-4'])
      joining.push(this.addNeighbour(name, await this.invite(name), name === 'machine-2'));
    this.hosts.splice(1, 3, ...(await Promise.all(joining)));
    await this.waitUntil('the neighbours are online', async () =>
      (await this.site.call('neighbours_list', {})).machines.every(({ isOnline }) => isOnline),
    );
    const promoted = await centre.machine.run('validator', 'promote', '--dir', centre.dir, '--yes');
    assert.match(promoted, /now has four validators/);
    await this.waitForMesh();
    this.startHomes();
  }

  /** Waits until each of four validators is linked with the three others. */
  async waitForMesh(hosts: readonly Host[] = this.hosts): Promise<void> {
    for (const { machine, client } of hosts)
      await this.waitUntil(`${machine.name} has three peers`, async () => {
        const { peers, roles } = await client.call('node_status', {});
        return peers === '3' && roles.includes('validator');
      });
  }

  async close(): Promise<void> {
    await this.#namespaces?.close();
    rmSync(this.folder, { recursive: true, force: true });
  }
}

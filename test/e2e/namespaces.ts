// Machines for tests: network namespaces around a bridge that leads nowhere else, as root on Linux.
// They share this machine's disk. A namespace ends with the test's process, whose pipe it reads.
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { PROGRAM } from '../../operator/src/installation.js';

const canMake =
  process.getuid?.() === 0 &&
  spawnSync('nsenter', ['-V']).status === 0 &&
  spawnSync('unshare', ['--net', 'ip', 'link', 'add', 'hub', 'type', 'bridge']).status === 0;
/** For a test's option `skip`; tools/testSkips.ts knows the reason. */
export const noNamespaces = canMake ? false : 'only root on Linux can make machines';

/** Passes connections from a Unix socket, which every namespace sees, to a port on loopback. */
const TUNNEL = `const net = require('node:net');
net.createServer((outer) => {
  const inner = net.connect(Number(process.argv[2]), '127.0.0.1');
  for (const [from, to] of [[outer, inner], [inner, outer]])
    from.on('error', () => to.destroy()).pipe(to);
}).listen(process.argv[1], () => console.log());`;

const enter = (holder: ChildProcess): string[] => ['--target', String(holder.pid), '--net'];
const runIn = (holder: ChildProcess, script: string): void =>
  void execFileSync('nsenter', [...enter(holder), 'sh', '-euc', script]);

async function holdNamespace(): Promise<ChildProcess> {
  const script = 'ip link set lo up && echo && exec cat';
  const holder = spawn('unshare', ['--net', 'sh', '-c', script]);
  await once(holder.stdout, 'data');
  return holder;
}

async function kill(children: readonly ChildProcess[]): Promise<void> {
  await Promise.all(children.map((child) => child.kill('SIGKILL') && once(child, 'exit')));
}

export class Machine {
  readonly name: string;
  readonly ip: string;
  /** What its programs have printed. */
  log = '';
  readonly #folder: string;
  readonly #holder: ChildProcess;
  #wrapper: readonly string[] = [];
  readonly #programs: ChildProcess[] = [];
  readonly #tunnels: { readonly child: ChildProcess; readonly server: Server }[] = [];

  constructor(place: Record<'name' | 'ip' | 'folder', string>, holder: ChildProcess) {
    this.name = place.name;
    this.ip = place.ip;
    this.#folder = place.folder;
    this.#holder = holder;
  }

  /** Runs shell commands that change this machine's network. */
  configure(script: string): void {
    runIn(this.#holder, script);
  }

  /** Programs that start later see this text as /etc/hosts, in a mount namespace of their own. */
  setHosts(text: string): void {
    const file = join(this.#folder, `${this.name}.hosts`);
    writeFileSync(file, `127.0.0.1 localhost\n${text}`);
    const script = 'mount --bind "$0" /etc/hosts && exec "$@"';
    this.#wrapper = ['unshare', '--mount', '--propagation', 'private', 'sh', '-c', script, file];
  }

  /** Starts `busbar` here. */
  start(...args: readonly string[]): ChildProcess {
    return this.spawn([process.execPath, PROGRAM, ...args]);
  }

  /** Starts any program here. */
  spawn(command: readonly string[]): ChildProcess {
    const child = spawn('nsenter', [...enter(this.#holder), ...this.#wrapper, ...command]);
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (text) => {
        this.log += text;
      });
    this.#programs.push(child);
    return child;
  }

  /** Runs `busbar` here to its end, and returns what it printed. */
  async run(...args: readonly string[]): Promise<string> {
    const child = this.start(...args);
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream?.on('data', (text) => {
        output += text;
      });
    await once(child, 'close');
    return output;
  }

  /** Lets the test reach a loopback port of this machine, and returns the outer port; 0: any. */
  async expose(port: number, outerPort = port): Promise<number> {
    const path = join(this.#folder, `${this.name}-${port}.sock`);
    const tunnel = [process.execPath, '-e', TUNNEL, path, String(port)];
    const child = spawn('nsenter', [...enter(this.#holder), ...tunnel]);
    await once(child.stdout, 'data');
    const server = createServer((outer) => {
      const inner = connect(path);
      outer.on('error', () => inner.destroy()).pipe(inner);
      inner.on('error', () => outer.destroy()).pipe(outer);
    });
    this.#tunnels.push({ child, server });
    await once(server.listen(outerPort, '127.0.0.1'), 'listening');
    return (server.address() as AddressInfo).port;
  }

  /** The cable goes first, so that, as after a power cut, no peer is told that a socket closed. */
  async powerOff(): Promise<void> {
    runIn(this.#holder, 'ip link set eth0 down');
    await this.killPrograms();
  }

  plugIn(): void {
    runIn(this.#holder, 'ip link set eth0 up');
  }

  killPrograms(): Promise<void> {
    return kill(this.#programs.splice(0));
  }

  async close(): Promise<void> {
    for (const { server } of this.#tunnels) server.close();
    await kill([...this.#programs, ...this.#tunnels.map(({ child }) => child), this.#holder]);
  }
}

export class Namespaces {
  readonly #folder: string;
  readonly #hub: ChildProcess;
  readonly #machines: Machine[] = [];

  private constructor(folder: string, hub: ChildProcess) {
    this.#folder = folder;
    this.#hub = hub;
  }

  /** `folder`: for the sockets of tunnels. */
  static async open(folder: string): Promise<Namespaces> {
    const hub = await holdNamespace();
    runIn(hub, 'ip link add hub type bridge; ip link set hub up');
    return new Namespaces(folder, hub);
  }

  /** `name`: at most 15 characters, because it also names a network device. */
  async add(name: string, { isIpv6Only = false } = {}): Promise<Machine> {
    const holder = await holdNamespace();
    const number = this.#machines.length + 1;
    const ip = isIpv6Only ? `2001:db8::${number}:1` : `10.78.0.${10 + number}`;
    const machine = new Machine({ name, ip, folder: this.#folder }, holder);
    this.#machines.push(machine);
    runIn(this.#hub, `ip link add ${name} type veth peer name eth0 netns ${holder.pid}`);
    runIn(this.#hub, `ip link set ${name} master hub up`);
    runIn(
      holder,
      `ip addr add ${ip}/${isIpv6Only ? '64 nodad' : 24} dev eth0; ip link set eth0 up`,
    );
    return machine;
  }

  async close(): Promise<void> {
    await Promise.all([...this.#machines.map((machine) => machine.close()), kill([this.#hub])]);
  }
}

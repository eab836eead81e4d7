// Runs a root with systemd-nspawn, as a machine on a bridge. The process that uses this must be in
// a network namespace of its own.
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../support/until.js';
import { run } from './roots.js';

/** This process's address in the machines' network. */
export const OWN_ADDRESS = '10.84.0.1';
const PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
/** Without it, systemd-nspawn would hide the root's /tmp. */
const NSPAWN = ['env', 'SYSTEMD_NSPAWN_TMPFS_TMP=0', 'systemd-nspawn'].concat(
  ['--quiet', '--register=no', '--keep-unit', '--console=pipe'],
  ['--link-journal=no', '--timezone=off'],
);

export async function createBridge(): Promise<void> {
  const steps = ['ip link set lo up', 'ip link add hub type bridge', 'ip link set hub up'];
  await run('sh', '-ec', [...steps, `ip addr add ${OWN_ADDRESS}/23 dev hub`].join('\n'));
}

let started = 0;

/** Each systemd needs a control group to itself. These lie below those of this process. */
function createControlGroups(): readonly string[] {
  const own = readFileSync('/proc/self/cgroup', 'utf8');
  const name = `busbar-check-${process.pid}-${++started}`;
  const isHybrid = existsSync('/sys/fs/cgroup/unified');
  const trees = isHybrid ? { unified: '0:', systemd: 'name=systemd' } : { '': '0:' };
  return Object.entries(trees).map(([tree, key]) => {
    const parent = new RegExp(`${key}:(.*)`).exec(own)?.[1] ?? '/';
    const group = join('/sys/fs/cgroup', tree, parent, name);
    mkdirSync(group);
    return group;
  });
}

/** Starts systemd-nspawn. `ended` gives its exit status, once its control groups are removed. */
function spawnContainer(args: readonly string[]): {
  readonly child: ChildProcess;
  readonly ended: Promise<number>;
  readonly readLog: () => string;
} {
  const groups = createControlGroups();
  const enter = groups.map((group) => `echo $$ >'${group}/cgroup.procs'`).join('\n');
  const child = spawn('sh', ['-ec', `${enter}\nexec "$@"`, 'sh', ...NSPAWN, ...args], {
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let log = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (text) => {
      log += text;
    });
  const ended = once(child, 'close').then(async ([status]): Promise<number> => {
    await run('find', ...groups, '-depth', '-type', 'd', '-delete');
    return status;
  });
  return { child, ended, readLog: () => log };
}

async function createNetwork(ip: string): Promise<ChildProcess> {
  const holder = spawn('unshare', ['--net', 'sh', '-c', 'echo && exec cat']);
  await once(holder.stdout, 'data');
  const cable = `v${holder.pid}`;
  const inside = `nsenter --target ${holder.pid} --net ip`;
  const steps = [
    `ip link add ${cable} type veth peer name eth0 netns ${holder.pid}`,
    `ip link set ${cable} master hub up`,
    `${inside} link set lo up`,
    `${inside} addr add ${ip}/23 dev eth0`,
    `${inside} link set eth0 up`,
  ];
  await run('sh', '-ec', steps.join('\n'));
  return holder;
}

/** Finds process 1 of the container, once it has changed to `root`. */
function findLeader({ pid }: ChildProcess, root: string): number | undefined {
  try {
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ');
    return children
      .filter((child) => child !== '')
      .map(Number)
      .find(
        (child) =>
          /^NSpid:.*\t1$/m.test(readFileSync(`/proc/${child}/status`, 'utf8')) &&
          statSync(`/proc/${child}/root`).ino === statSync(root).ino,
      );
  } catch {
    return undefined;
  }
}

export interface Container {
  readonly ip: string;
  /** Runs a command inside, as root. */
  exec(...command: readonly string[]): Promise<string>;
  shell(script: string): Promise<string>;
  /** Kills process 1, and returns its exit status. */
  stop(): Promise<number>;
}

const running = new Set<Container>();
export const stopContainers = (): Promise<unknown> =>
  Promise.all([...running].map((container) => container.stop()));

/** `args` are further options of systemd-nspawn, and the command. */
export async function startContainer(
  root: string,
  ip: string,
  args: readonly string[],
): Promise<Container> {
  const holder = await createNetwork(ip);
  const network = [`--network-namespace-path=/proc/${holder.pid}/ns/net`, '--resolv-conf=off'];
  const place = ['--directory', root, `--machine=busbar-${holder.pid}`];
  const { child, ended, readLog } = spawnContainer([...place, ...network, ...args]);
  void ended.then(() => holder.kill());
  const leader = await until('the container starts', () => {
    assert.equal(child.exitCode, null, readLog());
    return findLeader(child, root);
  });
  const enter = ['nsenter', `--target=${leader}`, '--all', 'env', '-i', `PATH=${PATH}`];
  const container: Container = {
    ip,
    exec: (...command) => run(...enter, ...command),
    shell: async (script) => (await run(...enter, 'sh', '-ec', script)).trim(),
    stop() {
      running.delete(container);
      if (child.exitCode === null) process.kill(leader, 'SIGKILL');
      return ended;
    },
  };
  running.add(container);
  return container;
}

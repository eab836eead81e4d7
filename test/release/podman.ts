// Real Podman on a machine of its own: namespaces whose Podman folders lie in a given folder. It
// changes none of this machine's images, containers or firewall rules.
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { findCached, run } from './roots.js';

export const BASE = 'docker.io/library/node:26-slim';
/** The machine's address in its own network. */
export const ADDRESS = '10.84.0.1';
export const noPodman =
  !existsSync(findCached('slim')) && 'Podman is not prepared: npm run test:prepare';

const PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const CERTIFICATES = '/etc/ssl/certs/ca-certificates.crt';

/**
 * A boot empties the first three folders, as systemd would. /etc/resolv.conf may be a link into
 * /run. The machine runs until its standard input ends.
 */
const BOOT = `resolver=$(realpath -m /etc/resolv.conf); servers=$(cat "$resolver" || true)
for folder in /run /dev/shm /var/lib/cni; do mkdir -p $folder; mount -t tmpfs none $folder; done
[ -e "$resolver" ] || { mkdir -p "$(dirname "$resolver")"; echo "$servers" >"$resolver"; }
for folder in /var/lib/containers /etc/cni/net.d; do
  mkdir -p $folder ".$folder"; mount --bind ".$folder" $folder
done
cat >/run/containers.conf <<END
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
[containers]
log_driver = "k8s-file"
default_ulimits = ["nofile=$(ulimit -Hn):$(ulimit -Hn)", "nproc=4096:4096"]
END
[ "$1" = online ] || { ip link set lo up; ip addr add ${ADDRESS}/32 dev lo; }
echo booted; cat`;

export class PodmanMachine {
  readonly dir: string;
  #init: ChildProcess | undefined;

  constructor(dir: string) {
    this.dir = dir;
  }

  /** `online` shares this machine's network, which only a build needs. Cuts the power first. */
  async boot(network: 'online' | 'isolated'): Promise<void> {
    await this.#cutPower();
    mkdirSync(this.dir, { recursive: true });
    const namespaces = ['--mount', '--pid', '--fork', '--mount-proc'];
    if (network === 'isolated') namespaces.push('--net');
    const init = spawn('unshare', [...namespaces, 'bash', '-ec', BOOT, 'boot', network], {
      cwd: this.dir,
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    this.#init = init;
    const [said] = await Promise.race([once(init.stdout, 'data'), once(init, 'exit')]);
    assert.equal(String(said), 'booted\n');
  }

  /** When process 1 of a namespace ends, Linux kills all the others. */
  async #cutPower(): Promise<void> {
    const init = this.#init;
    this.#init = undefined;
    init?.stdin?.end();
    if (init?.exitCode === null) await once(init, 'exit');
  }

  /** Removes the containers first, because their control groups would outlast the machine. */
  async switchOff(): Promise<void> {
    try {
      if (this.#init !== undefined) await this.podman('rm', '--all', '--force', '--time=0');
    } finally {
      await this.#cutPower();
    }
  }

  async exec(...command: readonly string[]): Promise<string> {
    const namespaces = `/proc/${this.#init?.pid}/ns`;
    const enter = ['nsenter', `--mount=${namespaces}/mnt`, `--net=${namespaces}/net`];
    enter.push(`--pid=${namespaces}/pid_for_children`);
    const env = ['env', '-i', '-C', this.dir, `PATH=${PATH}`, 'HOME=/root'];
    return (await run(...enter, ...env, 'CONTAINERS_CONF=/run/containers.conf', ...command)).trim();
  }

  shell(script: string): Promise<string> {
    return this.exec('sh', '-ec', script);
  }

  podman(...args: readonly string[]): Promise<string> {
    return this.exec('podman', ...args);
  }

  /** Makes a folder the image `name`, in place of the registry's. */
  async importImage(root: string, name: string): Promise<void> {
    const archive = join(this.dir, 'image.tar');
    await run('tar', '-cf', archive, '-C', root, '.');
    const variables = [`PATH=${PATH}`, `NODE_EXTRA_CA_CERTS=${CERTIFICATES}`];
    const changes = variables.map((variable) => `--change=ENV ${variable}`);
    await this.podman('import', '--quiet', ...changes, archive, name);
    await run('rm', archive);
  }

  /** `args` are those of `podman build`. The build reaches npm's registry as this machine does. */
  async build(...args: readonly string[]): Promise<void> {
    const network = ['--network=host', `--volume=${CERTIFICATES}:${CERTIFICATES}:ro`];
    await this.podman('build', '--pull=never', ...network, ...args);
  }
}

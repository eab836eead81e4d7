// Builds the image in Podman, from the release and from the sources, and runs six nodes with each.
// test/e2e/podman.long.test.ts runs the default command and the add-on.
import assert from 'node:assert/strict';
import { chownSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { shipped } from '../../operator/src/installation.js';
import { RELEASE } from '../../tools/release/files.js';
import { BASE, PodmanMachine } from './podman.js';
import { findCached, report, run, WORK } from './roots.js';
import { waitFor } from './waiting.js';

const NODE_UID = 1000;
const NAMES = ['centre', 'standby', 'validator-1', 'validator-2', 'validator-3', 'validator-4'];

async function useMachine(
  network: 'online' | 'isolated',
  work: (machine: PodmanMachine) => Promise<void>,
): Promise<void> {
  const machine = new PodmanMachine(join(WORK, 'podman'));
  try {
    await machine.boot(network);
    await work(machine);
  } finally {
    await machine.switchOff();
  }
}

async function build(machine: PodmanMachine, context: string): Promise<void> {
  await machine.importImage(findCached('slim'), BASE);
  await machine.build('--format=docker', '--tag=busbar', context);
  report(`Podman builds the Dockerfile of ${context}, on stand-ins for its base images`);
}

/** This machine's rustup stands in for Rust's image. */
async function importRust(machine: PodmanMachine): Promise<void> {
  const root = join(WORK, 'rust');
  const home = (await run('rustup', 'show', 'home')).trim();
  const proxies = dirname((await run('sh', '-c', 'command -v rustup')).trim());
  mkdirSync(join(root, 'usr/local/cargo'), { recursive: true });
  const toolchain = (await run('rustc', '--print', 'sysroot')).trim();
  mkdirSync(join(root, 'usr/local/rustup/toolchains'), { recursive: true });
  await run('cp', join(home, 'settings.toml'), join(root, 'usr/local/rustup'));
  await run('cp', '--archive', toolchain, join(root, 'usr/local/rustup/toolchains'));
  await run('cp', '--archive', '--reflink=auto', proxies, join(root, 'usr/local/cargo/bin'));
  await machine.importImage(root, 'docker.io/library/rust:1.100-slim');
}

export const buildFromRelease = (): Promise<void> =>
  useMachine('online', (machine) => build(machine, RELEASE));

export const buildFromSource = (): Promise<void> =>
  useMachine('online', async (machine) => {
    await machine.importImage(findCached('compiler'), 'docker.io/library/node:26');
    await importRust(machine);
    await build(machine, shipped('.'));
  });

/** As deploy/compose.yaml does it. */
async function runSixNodes(machine: PodmanMachine): Promise<void> {
  const [community, password] = [join(WORK, 'community'), join(WORK, 'password')];
  mkdirSync(community);
  chownSync(community, NODE_UID, NODE_UID);
  writeFileSync(password, 'a long password\n');
  await machine.podman('network', 'create', '--subnet=172.30.84.0/24', 'community');
  const start = [
    'run',
    '--read-only',
    '--cap-drop=all',
    '--network=community',
    `--volume=${community}:/community`,
    `--volume=${password}:/run/secrets/password:ro`,
    '--env=BUSBAR_PASSWORD_FILE=/run/secrets/password',
  ];
  await machine.podman(...start, '--entrypoint=community.sh', 'busbar', '/community', '172.30.84');
  for (const [i, name] of NAMES.entries()) {
    const place = ['--detach', `--name=${name}`, `--ip=172.30.84.${11 + i}`];
    await machine.podman(...start, ...place, 'busbar', `/community/${name}`);
  }
  for (const name of NAMES) {
    await waitFor(`${name} is healthy`, () => machine.podman('healthcheck', 'run', name));
    assert.match(await machine.podman('logs', name), /"signatures":"module"/);
  }
  await machine.podman('stop', '--time=30', ...NAMES);
  for (const name of NAMES) assert.equal(await machine.podman('wait', name), '0');
  report('community.sh and a folder as the argument run six healthy nodes with the native module');
}

export const checkImage = (): Promise<void> => useMachine('isolated', runSixNodes);

// The image and the add-on in real Podman, with the commands of docs/install.md. Debian 13 with
// this machine's Node.js stands in for the base image. Each test builds on the last.
import assert from 'node:assert/strict';
import { chownSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { after, before, test } from 'node:test';
import { unzipSync } from 'fflate';
import { present } from '../../core/src/assert.js';
import { createAddOn, formatReleaseDockerfile } from '../../tools/release/container.js';
import { NAMES } from '../../tools/release/files.js';
import { ADDRESS, BASE, PodmanMachine, noPodman as skip } from '../release/podman.js';
import { findCached } from '../release/roots.js';
import { waitFor } from '../release/waiting.js';
import { createTempFolder } from '../support/tempFolder.js';
import { Installed } from './installed.js';

const machine = new PodmanMachine(createTempFolder('podman'));
const installed = new Installed();

function findCommand(page: string, pattern: RegExp): string {
  const text = readFileSync(`docs/${page}.md`, 'utf8').replaceAll('\\\n', '');
  return present(pattern.exec(text)?.[0], `${pattern} in ${page}.md`);
}

before(async () => {
  if (skip) return;
  await Promise.all([installed.install(), machine.boot('online')]);
  const files = unzipSync(createAddOn(join(installed.dir, NAMES.npm)));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(machine.dir, path)), { recursive: true });
    if (!path.endsWith('/')) writeFileSync(join(machine.dir, path), content);
  }
  await machine.importImage(findCached('slim'), BASE);
  writeFileSync(join(machine.dir, 'Dockerfile'), formatReleaseDockerfile());
  const options = findCommand('install', /(?<=^podman build ).*(?= \.$)/m).split(' ');
  await machine.build(...options, '--file=Dockerfile', 'busbar');
  await machine.build('--format=docker', '--tag=add-on', 'busbar');
  await machine.boot('isolated');
});

after(async () => {
  await machine.switchOff();
  installed.remove();
});

const ask = (...args: readonly string[]): Promise<string> =>
  machine.exec('curl', '--silent', '--show-error', '--fail-with-body', '--insecure', ...args);

const waitForStatus = (status: string): Promise<void> =>
  waitFor(`the status ${status}`, async () =>
    assert.deepEqual(JSON.parse(await ask(`http://${ADDRESS}:9500/health`)), { status }),
  );

async function stop(container: string): Promise<void> {
  await machine.podman('stop', container);
  assert.equal(await machine.podman('inspect', '--format={{.State.ExitCode}}', container), '0');
}

test('Podman needs no list of registries to find the base images', () => {
  const names = [
    ...(readFileSync('Dockerfile', 'utf8').match(/(?<=^FROM |--from=)\S+:\S+/gm) ?? []),
  ];
  assert.ok(names.includes(BASE));
  for (const name of names) assert.match(name, /^docker\.io\/library\//);
});

test('a community is founded through the published port, as the user node', { skip }, async () => {
  await machine.shell('install -d --owner=1000 stick');
  const run = findCommand('install', /^podman run .*/m);
  await machine.shell(run.replace(' -v ', ' -v "$PWD/stick:/backup" -v '));
  await waitForStatus('waiting');
  await machine.podman('healthcheck', 'run', 'my-busbar');
  assert.equal(await machine.podman('exec', 'my-busbar', 'stat', '-c%U', '/proc/1/'), 'node');
  const signedIn: string[] = [];
  const call = async (name: string, body: object = {}) => {
    const url = `https://${ADDRESS}:9500/start/api/${name}`;
    return JSON.parse(await ask(...signedIn, '--json', JSON.stringify(body), url));
  };
  const code = /Sign-in code: (\S+)/.exec(await machine.podman('logs', 'my-busbar'))?.[1];
  signedIn.push('--oauth2-bearer', (await call('claim', { code })).token);
  const place = { name: 'Oak Street', country: 'AT', zone: 'Europe/Vienna' };
  const answers = { ...place, market: 'sharing', price: '0.12', backups: '/backup' };
  const { recoveryCode } = (await call('found', answers)).review;
  await call('confirmFounding', { recoveryCode });
  await waitFor('the founding ends', () => call('finish'));
  assert.match(await machine.podman('logs', 'my-busbar'), /"signatures":"module"/);
});

test("after a power cut, Podman's unit starts the community again", { skip }, async () => {
  await machine.boot('isolated');
  // The backup disk is not mounted yet.
  await machine.shell('mv stick disk; mkdir stick');
  await assert.rejects(ask(`http://${ADDRESS}:9500/health`));
  const name = findCommand('install', /(?<=^systemctl --user enable --now )\S+/m);
  const unit = readFileSync(`/usr/lib/systemd/user/${name}.service`, 'utf8');
  await machine.shell(present(/^ExecStart=(.*)/m.exec(unit)?.[1], 'the command of the unit'));
  await waitForStatus('running');
});

test('a disk that is mounted too late needs a restart, and doctor says so', { skip }, async () => {
  const runDoctor = () => machine.shell('podman exec my-busbar busbar doctor || true');
  await machine.shell('mount --bind disk stick');
  await waitFor('the advice', async () => assert.match(await runDoctor(), /Restart the container/));
  await machine.podman('restart', 'my-busbar');
  await waitForStatus('running');
  const backUp = () => machine.podman('exec', 'my-busbar', 'busbar', 'rpc', 'backups_create');
  const { name } = JSON.parse(await waitFor('a new restore point', backUp));
  assert.ok(existsSync(join(machine.dir, 'disk', name)), `${name} is on the disk`);
  await waitFor('the end of the warning', async () => {
    const report = await runDoctor();
    assert.match(report, /centre/);
    assert.doesNotMatch(report, /backup in \S+ is missing/);
  });
});

test('a command finds the community of a stopped container', { skip }, async () => {
  await stop('my-busbar');
  const line = findCommand('operators/stop-and-restart', /(?<=`docker )run [^`]* doctor(?=`)/);
  const { name, running } = JSON.parse(await machine.shell(`podman ${line} --json || true`));
  assert.deepEqual([name, running], ['centre', false]);
});

/** Home Assistant OS gives serial ports to this group, which Debian does not know. */
const HOST_DIALOUT = 18;
const [GATEWAY, ADD_ON] = ['172.30.32.2', '172.30.33.1'];
const inAddOn = (script: string): Promise<string> =>
  machine.podman('exec', '--user=node', 'add-on', 'sh', '-ec', script);
const waitForAddOn = (): Promise<string> =>
  waitFor('the add-on answers', () => ask(`http://${ADD_ON}:9500/health`));

test("the add-on takes over root's /data, and may open a serial port", { skip }, async () => {
  await machine.shell(`mkdir data share; mknod -m 660 ttyUSB0 c 1 3
    echo {} >data/options.json; chmod 600 data/options.json
    podman network create --subnet=172.30.32.0/23 --gateway=${GATEWAY} hassio`);
  chownSync(join(machine.dir, 'ttyUSB0'), 0, HOST_DIALOUT);
  // The Supervisor sets both variables for every add-on (supervisor/docker/app.py).
  await machine.shell(`podman run -d --name add-on --network hassio --ip ${ADD_ON} \
    -e SUPERVISOR_TOKEN=given -e TZ=Europe/Vienna \
    -v ./data:/data -v ./share:/share -v ./ttyUSB0:/dev/ttyUSB0 add-on`);
  await waitForAddOn();
  await machine.podman('healthcheck', 'run', 'add-on');
  const status = await inAddOn('cat /proc/1/status');
  assert.match(status, /^Uid:\s+1000\b/m);
  assert.match(status, new RegExp(`^Groups:.*\\b${HOST_DIALOUT}\\b`, 'm'));
  const environment = (await inAddOn('cat /proc/1/environ')).split('\0');
  for (const variable of ['SUPERVISOR_TOKEN=given', 'TZ=Europe/Vienna'])
    assert.ok(environment.includes(variable), variable);
  assert.equal(await inAddOn('find /data /share/* ! -user node'), '/data/options.json');
});

test("its ingress needs no code, and answers only the Supervisor's address", { skip }, async () => {
  const config = JSON.parse(readFileSync('deploy/home-assistant/config.json', 'utf8'));
  const entry = `http://${ADD_ON}:${config.ingress_port}/${config.ingress_entry}`;
  const headers = ['-HX-Ingress-Path: /api/hassio_ingress/token', '-HX-Remote-User-Id: 1'];
  assert.match(await ask(...headers, entry), /<html/);
  const state = JSON.parse(await ask(...headers, '--json', '{}', `${entry}api/state`));
  assert.equal(state.needsCode, false);
  await assert.rejects(ask(...headers, '--interface', ADDRESS, entry), /curl: \((52|56)\)/);
});

test('the add-on starts Busbar again after a crash, and stops in order', { skip }, async () => {
  await inAddOn('kill -KILL $(cat /proc/1/task/1/children)');
  await waitForAddOn();
  assert.match(await machine.shell('podman logs add-on 2>&1'), /starts again/);
  await stop('add-on');
});

// Installs the amd64 package on three clean machines with systemd, plays the first start in a
// browser, and then updates, removes and purges the package.
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { present } from '../../core/src/assert.js';
import { shipped } from '../../operator/src/installation.js';
import { NAMES, RELEASE } from '../../tools/release/files.js';
import { type Installation, playFirstStart } from '../e2e/firstStartScenario.js';
import { type Container, OWN_ADDRESS, startContainer } from './container.js';
import { copyOwnNode } from './nodejs.js';
import { copyRoot, report, run, WORK } from './roots.js';
import { waitFor, waitForHealth } from './waiting.js';

const APT = 'apt-get install --yes --no-install-recommends';
const INSTALL = `${APT} /release/${NAMES.debian('amd64')} 2>&1`;
const UPDATE = `${APT} /updates/busbar.deb 2>&1`;
const BACKUP_DIR = '/media/usb/busbar';

async function boot(number: number): Promise<Container> {
  const root = await copyRoot('systemd', `machine-${number}`);
  const options = ['--boot', `--bind-ro=${RELEASE}:/release`, `--bind-ro=${WORK}/updates:/updates`];
  const machine = await startContainer(root, `10.84.0.${10 + number}`, options);
  await waitFor('systemd has booted', () => machine.shell('systemctl is-active multi-user.target'));
  assert.equal(await machine.shell('command -v node nodejs npm || true'), '');
  return machine;
}

const show = (machine: Container, property: string): Promise<string> =>
  machine.shell(`systemctl show busbar --value --property ${property}`);

async function install(machine: Container): Promise<void> {
  await assert.rejects(machine.shell(INSTALL), /Depends: nodejs \(>= \d+\)/);
  await machine.shell(`${APT} /updates/nodejs.deb`);
  const output = await machine.shell(INSTALL);
  assert.ok(output.includes(`open https://${machine.ip}:9500/`), output);
  assert.match(output, /journalctl -u busbar/);
  await waitForHealth(machine, 'waiting');
  assert.equal(await show(machine, 'UnitFileState'), 'enabled');
  const pid = await show(machine, 'MainPID');
  assert.equal(await machine.shell(`stat -c %U /proc/${pid}/`), 'busbar');
  assert.match(await machine.shell(`cat /proc/${pid}/status`), /^CapEff:\s+0+$/m);
}

/** A start command with the unit's own confinement stands in for a serial meter's reader. */
async function checkConfinement(machine: Container): Promise<void> {
  const probe = ': <>/dev/ttyUSB0; ! touch /var/backups/probe';
  await machine.shell(`mknod -m 660 /dev/ttyUSB0 c 1 3; chgrp dialout /dev/ttyUSB0
    install -d -o busbar /var/backups
    cd /run/systemd/system; mkdir busbar.service.d
    printf '[Service]\\nExecStartPre=sh -ec "${probe}"\\n' >busbar.service.d/probe.conf
    systemctl daemon-reload; systemctl restart busbar`);
  assert.equal(await show(machine, 'DevicePolicy,DeviceAllow'), 'auto');
  report(
    'the confined service opens a device of group dialout, and cannot write elsewhere in /var',
  );
}

async function checkOptions(machine: Container): Promise<void> {
  await machine.shell(`echo 'BUSBAR_OPTIONS="--allow-host busbar.example.org"' >/etc/default/busbar
    systemctl restart busbar`);
  await waitForHealth(machine, 'running');
  const certificate = 'openssl x509 -text -in /var/lib/busbar/access/certificate.pem';
  assert.match(await machine.shell(certificate), /DNS:busbar\.example\.org/);
  report('/etc/default/busbar allows a further host name');
}

async function checkCommands(machine: Container): Promise<void> {
  const asService = 'runuser -u busbar -- busbar';
  assert.match(await machine.shell(`${asService} status`), /^final +\d/m);
  const doctor = await machine.shell(`${asService} doctor --json || true`);
  assert.equal(JSON.parse(doctor).running, true);
  assert.doesNotMatch(doctor, /native module/);
  await machine.shell('busbar setup --dir /var/lib/busbar/community --service --no-open --json');
  assert.equal(await machine.shell('ls /etc/systemd/system | grep busbar || true'), '');
  await waitForHealth(machine, 'running');
  assert.equal(await machine.shell('find /var/lib/busbar ! -user busbar'), '');
  const completion = '. /usr/share/bash-completion/completions/busbar; complete -p busbar';
  assert.match(await machine.exec('bash', '-c', completion), /busbar/);
  report('status and doctor find the community; setup --service adds no second service');
}

const hashFiles = (machine: Container, filter = ''): Promise<string> =>
  machine.shell(`find /var/lib/busbar -type f ${filter} -exec sha256sum {} + | sort -k 2`);
/** What a running service does not change. */
const LASTING = "\\( -path '*/keys/*' -o -name genesis.json -o -name node.toml \\)";

async function checkUpdate(machine: Container): Promise<void> {
  const [files, pid] = [await hashFiles(machine, LASTING), await show(machine, 'MainPID')];
  assert.match(files, /\/keys\//);
  assert.doesNotMatch(await machine.shell(UPDATE), /To set up Busbar/);
  assert.match(await machine.shell('dpkg-query --show busbar'), /\+next$/);
  assert.notEqual(await show(machine, 'MainPID'), pid);
  await waitForHealth(machine, 'running');
  assert.equal(await hashFiles(machine, LASTING), files);
}

async function readHeight(centre: Container): Promise<number> {
  const status = await waitFor('the node answers', () =>
    centre.shell('runuser -u busbar -- busbar status --json'),
  );
  return Number(/"height": *"?(\d+)/.exec(status)?.[1]);
}

async function checkRemoval(machine: Container): Promise<void> {
  const lasting = await hashFiles(machine, LASTING);
  await machine.shell('apt-get remove --yes busbar');
  assert.equal(await show(machine, 'ActiveState'), 'inactive');
  assert.equal(await hashFiles(machine, LASTING), lasting);
  await machine.shell(INSTALL);
  await waitForHealth(machine, 'running');
  await machine.shell('systemctl stop busbar');
  const files = await hashFiles(machine);
  for (const action of ['remove', 'purge']) {
    await machine.shell(`apt-get ${action} --yes busbar`);
    assert.equal(await hashFiles(machine), files);
  }
  // The template unit belongs to deploy/service.sh.
  const left = 'find /usr/bin /usr/lib /usr/share /etc/systemd -name "*busbar*" ! -name "*@*"';
  assert.equal(await machine.shell(left), '');
  await machine.shell(INSTALL);
  await waitForHealth(machine, 'running');
}

/** Runs a chain of one node from deploy/service.sh, which takes `options`. */
async function checkSideBySide(machine: Container, options: string): Promise<void> {
  const address = `/ip4/${machine.ip}/tcp/9000`;
  await machine.shell(`cd /root; /usr/lib/busbar/deploy/service.sh own centre ${options}
    busbar keys new grid.json --password-file /etc/busbar/node.password
    busbar genesis new genesis.json --name own --currency EUR --feed-in 0.08 --retail 0.30 \\
      --grid grid.json --centre own.json --centre-address ${address}
    busbar genesis add-validator genesis.json --name own --organisation own \\
      --public-key own.json --address ${address}
    install -m 644 genesis.json /var/lib/busbar/node/
    systemctl enable --now busbar@node`);
  const ask = "fetch('http://127.0.0.1:9100/health').then((r) => process.exit(r.ok ? 0 : 1))";
  await waitFor('busbar@node is healthy', () => machine.exec('node', '-e', ask));
  await machine.shell('systemctl restart busbar');
  await waitForHealth(machine, 'running');
  await machine.exec('node', '-e', ask);
  await machine.shell('systemctl disable --now busbar@node');
}

/** Follows the manual, with the link that `npm install -g` would make. */
async function checkUserUnit(machine: Container): Promise<void> {
  const manual = readFileSync(shipped('docs/operators/stop-and-restart.md'), 'utf8');
  const steps = present(/^mkdir -p ~.*?enable --now busbar$/ms.exec(manual)?.[0], 'the unit');
  // logind needs its caller in one of the machine's control groups, where systemd-run puts it.
  await machine.shell(`systemctl stop busbar; useradd --uid 1000 --create-home volunteer
    ln -s /usr/lib/busbar/bin/busbar.js /usr/local/bin/busbar
    systemd-run --wait --pipe loginctl enable-linger volunteer; systemctl start user@1000`);
  const asUser = ['runuser', '-u', 'volunteer', '--', 'env', 'XDG_RUNTIME_DIR=/run/user/1000'];
  await machine.exec(...asUser, 'sh', '-ec', steps);
  await waitForHealth(machine, 'waiting');
  await machine.shell('systemctl restart user@1000');
  await waitForHealth(machine, 'waiting');
}

/** The same package with a later version. */
async function createUpdate(): Promise<void> {
  const content = join(WORK, 'updates/content');
  await run('mkdir', '-p', content);
  await run('dpkg-deb', '--raw-extract', join(RELEASE, NAMES.debian('amd64')), content);
  const control = join(content, 'DEBIAN/control');
  writeFileSync(control, readFileSync(control, 'utf8').replace(/^Version: .*/m, '$&+next'));
  await run('dpkg-deb', '-Znone', '--build', content, join(WORK, 'updates/busbar.deb'));
}

/** The package stands in for NodeSource's `nodejs`. */
async function buildNodePackage(file: string): Promise<void> {
  const content = join(WORK, 'nodejs');
  copyOwnNode(join(content, 'usr'));
  const control = [
    'Package: nodejs',
    `Version: ${process.versions.node}`,
    'Architecture: amd64',
    'Maintainer: The Busbar authors',
    'Depends: libatomic1, libstdc++6',
    'Description: Node.js for the check of a release',
  ];
  mkdirSync(join(content, 'DEBIAN'));
  writeFileSync(join(content, 'DEBIAN/control'), `${control.join('\n')}\n`);
  // Modes must not depend on the umask.
  await run('chmod', '--recursive', 'u=rwX,go=rX', content);
  await run('dpkg-deb', '--root-owner-group', '-Znone', '--build', content, file);
}

export async function checkDebian(): Promise<void> {
  await createUpdate();
  await buildNodePackage(join(WORK, 'updates/nodejs.deb'));
  const machines = [await boot(1), await boot(2), await boot(3)] as const;
  const [centre, first, second] = machines;
  // What deploy/service.sh has left on a machine that it set up.
  await second.shell(`useradd --system --home-dir /var/lib/busbar busbar
    install -d -m 755 /var/lib/busbar; install -d -o busbar /var/lib/busbar/node`);
  await Promise.all(machines.map(install));
  // A backup disk is plugged in while the service runs, and prepared as docs/install.md says.
  await centre.shell(`mkdir /media/usb; mount -t tmpfs none /media/usb
    install -d -o busbar ${BACKUP_DIR}`);
  report("on three Debian 13 machines, apt refuses the package, as Debian's Node.js is too old");
  report(`with Node.js ${process.versions.node}, apt installs it, and systemd starts it`);
  const describe = (machine: Container): Installation => ({
    url: `https://${machine.ip}:9500/`,
    readLog: () => machine.shell('journalctl -u busbar --output cat'),
  });
  await playFirstStart({
    centre: describe(centre),
    homes: [describe(first), describe(second)],
    meterHost: OWN_ADDRESS,
    backupDir: BACKUP_DIR,
  });
  report(
    'with no command of Busbar, a browser founds a community, and two households join and trade',
  );

  assert.notEqual(await centre.shell(`find ${BACKUP_DIR} -type f`), '');
  report('the centre writes its backups to a disk in /media');
  const height = await readHeight(centre);
  for (const machine of [centre, first]) await checkUpdate(machine);
  assert.ok((await readHeight(centre)) >= height);
  report('an update restarts the centre and a home, with their keys and the chain');
  await checkCommands(centre);
  await waitFor('doctor finds the home well', async () => {
    const found = await first.shell('runuser -u busbar -- busbar doctor --dir /var/lib/busbar');
    assert.match(found, / runs: /);
  });
  assert.match(await first.shell('runuser -u busbar -- busbar balance'), /^available /m);
  assert.match(await first.shell('busbar balance 2>&1 || true'), /sudo -u busbar/);
  await checkOptions(first);
  await checkConfinement(first);
  await checkSideBySide(second, '');
  await checkSideBySide(centre, '--listen /ip4/0.0.0.0/tcp/9001 --homes none');
  report('busbar@node runs beside a home, and with other ports beside a community');
  for (const machine of [centre, second]) await checkRemoval(machine);
  assert.ok((await readHeight(centre)) >= height);
  report('remove and purge change no file in /var/lib/busbar; a new installation runs it again');
  await checkUserUnit(first);
  report(
    'the user unit of docs/operators/stop-and-restart.md runs Busbar while nobody is logged in',
  );
}

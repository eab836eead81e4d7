// The shipped units and the services that `busbar setup` and `busbar home service` install, with
// stand-ins for the service managers' commands.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { makeKeys, writeKeys } from '../../home/src/folder/keys.js';
import { writeSettings } from '../../home/src/folder/settings.js';
import { PROGRAM, shipped } from '../../operator/src/installation.js';
import {
  type HomeServiceOptions,
  installHomeService,
  startHomeService,
} from '../src/setup/homeService.js';
import { PACKAGE_DIR } from '../src/setup/defaultDir.js';
import { describeService } from '../src/setup/service.js';

const root = mkdtempSync(join(tmpdir(), 'busbar-service-'));
after(() => rmSync(root, { recursive: true }));
const [bin, calls, dir] = [join(root, 'bin'), join(root, 'calls'), join(root, 'a "b" 5% $c <&>')];
for (const folder of [bin, dir]) mkdirSync(folder);
const REAL_ENV = { ...process.env };
process.env.PATH = bin;

/** Commands that contain `failing` fail. */
function prepare(platform: string, uid: number, failing = 'nothing') {
  writeFileSync(calls, '');
  const script = `#!/bin/sh
echo "\${0##*/} $*" >> '${calls}'
case "$*" in *${failing}*) echo refused >&2; exit 1;; esac\n`;
  for (const name of ['systemctl', 'loginctl', 'launchctl'])
    writeFileSync(join(bin, name), script, { mode: 0o755 });
  return describeService(dir, { platform, uid, servicesDir: mkdtempSync(join(root, 'units-')) });
}

const listCalls = (): string[] => readFileSync(calls, 'utf8').trim().split('\n');

function createHome(home: string, password?: string): string {
  writeKeys(home, makeKeys(), password);
  const node = { name: 'v1', publicKey: 'ab'.repeat(32), address: '/ip4/127.0.0.1/tcp/9200' };
  writeSettings(home, { format: 1, name: 'Oak', chainId: 'cd'.repeat(32), nodes: [node] });
  return home;
}

const home = createHome(join(dir, 'home'));

function installHome(uid: number, options: HomeServiceOptions = { dir: home }, failing?: string) {
  prepare('linux', uid, failing);
  const servicesDir = mkdtempSync(join(root, 'units-'));
  const installed = installHomeService(options, { platform: 'linux', uid, servicesDir });
  return { ...installed, text: readFileSync(installed.file, 'utf8') };
}

test('an ordinary user gets a user unit that outlives the session', () => {
  const service = prepare('linux', 1000);
  assert.ok(!service.isInstalled());
  assert.deepEqual(service.install(), []);
  assert.ok(service.isInstalled());
  assert.deepEqual(listCalls(), [
    'systemctl --user daemon-reload',
    `systemctl --user enable ${service.name}`,
    `systemctl --user restart ${service.name}`,
    'loginctl enable-linger 1000',
  ]);
  const quoted = `${root}/a \\"b\\" 5%% $$c <&>`;
  const start = `ExecStart="${process.execPath}" "${PROGRAM}" "start" "--dir" "${quoted}"\n`;
  assert.ok(readFileSync(service.file, 'utf8').includes(start));
});

test('what the service manager refuses is reported', () => {
  assert.ok(!prepare('linux', 1000, 'show-environment').isAvailable());
  assert.match(prepare('linux', 1000, 'linger').install().join(), /stops when you log out/);
  const message = /restart .* failed \(refused\)/;
  assert.throws(() => prepare('linux', 1000, 'restart').install(), { code: 'CONFIG', message });
});

test("the Debian package's user is told how to restart its service", () => {
  const machine = { platform: 'linux', uid: 999, servicesDir: root, packageUnit: calls };
  const install = () => describeService(join(PACKAGE_DIR, 'community'), machine).install();
  prepare('linux', 999, 'enable');
  assert.match(install().join(), /sudo systemctl restart busbar$/);
  prepare('linux', 0);
  assert.deepEqual(install(), []);
});

test("a home's unit needs no PATH, and leaves the serial ports visible", () => {
  const { text, name } = installHome(1000);
  const quoted = `${root}/a \\"b\\" 5%% $$c <&>/home`;
  const start = `"${process.execPath}" "${PROGRAM}" "home" "start" "--dir" "${quoted}"`;
  assert.ok(text.includes(`ExecStart=${start}\n`), text);
  assert.ok(listCalls().includes(`systemctl --user restart ${name}`));
  assert.match(text, /^StartLimitIntervalSec=0$/m);
  assert.doesNotMatch(installHome(0).text, /PrivateDevices/);
});

test('a home that could not start gets no service', (t) => {
  const locked = createHome(join(root, 'locked'), 'a long password');
  const passwordFile = join(root, 'password.txt');
  writeFileSync(passwordFile, 'a long password\n');
  for (const [options, code] of [
    [{ dir: bin }, 'NOT_FOUND'],
    [{ dir: locked }, 'KEY_FILE'],
    [{ dir: locked, passwordFile: '/dev/stdin' }, 'USAGE'],
  ] as const) {
    assert.throws(() => installHome(1000, options), { code });
    assert.deepEqual(listCalls(), ['']);
  }
  assert.throws(() => installHome(1000, { dir: home }, 'show-environment'), { code: 'CONFIG' });
  const { text } = installHome(1000, { dir: locked, passwordFile });
  assert.ok(text.includes(`"--password-file" "${passwordFile}"\n`));
  assert.ok(!text.includes('a long password'));
  process.env.BUSBAR_PASSWORD_FILE = passwordFile;
  t.after(() => delete process.env.BUSBAR_PASSWORD_FILE);
  assert.equal(installHome(1000, { dir: locked }).text, text);
  assert.doesNotMatch(installHome(1000).text, /password/);
});

test('a home service that does not stay active is an error', async () => {
  const machine = { platform: 'linux', uid: 1000, servicesDir: mkdtempSync(join(root, 'units-')) };
  prepare('linux', 1000);
  const { name } = await startHomeService({ dir: home }, machine, 0);
  assert.equal(listCalls().at(-1), `systemctl --user is-active ${name}`);
  prepare('linux', 1000, 'is-active');
  const refusal = { code: 'CONFIG', message: /not running.*journalctl --user -u busbar-home/ };
  await assert.rejects(startHomeService({ dir: home }, machine, 0), refusal);
});

function listUnits(): readonly string[] {
  const generated = [0, 1000].flatMap((uid) => {
    const service = prepare('linux', uid);
    service.install();
    assert.equal(listCalls().join().includes('--user'), uid !== 0);
    return [service.file, installHome(uid).file];
  });
  const names = readdirSync(shipped('deploy')).filter((name) => name.endsWith('.service'));
  return [
    ...generated,
    ...[...names, 'debian/busbar.service'].map((name) => shipped(`deploy/${name}`)),
  ];
}

/** Each is in the manual of systemd 247. Look a new one up there before you add it. */
const OLD_DIRECTIVES =
  `After CapabilityBoundingSet Description Documentation Environment EnvironmentFile ExecStart
  LimitNOFILE StateDirectory StateDirectoryMode
  LoadCredential LockPersonality MemoryMax NoNewPrivileges PrivateDevices PrivateTmp ProtectClock
  ProtectControlGroups ProtectHome ProtectKernelModules ProtectKernelTunables ProtectSystem
  ReadWritePaths Restart RestartSec RestrictAddressFamilies RestrictNamespaces RestrictRealtime
  RestrictSUIDSGID StartLimitIntervalSec SyslogIdentifier SystemCallArchitectures
  TasksMax TimeoutStopSec UMask User WantedBy Wants`.split(/\s+/);

test('no unit needs a newer systemd than that of Ubuntu 22.04', () => {
  for (const file of listUnits()) {
    const text = readFileSync(file, 'utf8');
    for (const [name] of text.matchAll(/^\w+(?==)/gm))
      assert.ok(OLD_DIRECTIVES.includes(name), `${file}: ${name}`);
    for (const [specifier] of text.matchAll(/%./g)) assert.match(specifier, /%[%i]/, file);
  }
});

test('no service gives up restarting, and an older unit is brought up to date', () => {
  for (const file of listUnits()) {
    const [unit = '', service = ''] = readFileSync(file, 'utf8').split('[Service]');
    assert.match(unit, /^StartLimitIntervalSec=0$/m, file);
    assert.match(service, /^Restart=always$/m, file);
  }
  const service = prepare('linux', 1000);
  service.refresh();
  assert.ok(!service.isInstalled());
  writeFileSync(service.file, '[Unit]\nStartLimitIntervalSec=10min\nStartLimitBurst=10\n');
  service.refresh();
  service.refresh();
  assert.deepEqual(listCalls(), ['systemctl --user daemon-reload']);
  assert.match(readFileSync(service.file, 'utf8'), /^StartLimitIntervalSec=0$/m);
  const agent = prepare('darwin', 501);
  agent.install();
  assert.match(readFileSync(agent.file, 'utf8'), /<key>KeepAlive<\/key><true\/>/);
});

test('systemd accepts every unit, also with a quote in the path of Node.js', (t) => {
  const { execPath } = process;
  process.execPath = join(root, "o'brien", 'node');
  const quoted = installHome(1000).file;
  process.execPath = execPath;
  const options = { env: REAL_ENV, encoding: 'utf8' } as const;
  // Of several units with one name, systemd would check only one.
  const copies = [...listUnits(), quoted].map((file, i) => {
    const copy = join(root, `busbar-${i}${file.includes('@.') ? '@' : ''}.service`);
    // Busbar need not be installed on this machine.
    writeFileSync(
      copy,
      readFileSync(file, 'utf8').replace(/=(\/usr\/bin\/)?busbar /, `=${PROGRAM} `),
    );
    return copy;
  });
  const { error, stderr } = spawnSync('systemd-analyze', ['verify', ...copies], options);
  if (error !== undefined) return t.skip('systemd-analyze is not installed');
  assert.doesNotMatch(stderr, /busbar-/);
});

test('macOS gets a launch agent, which is loaded once and restarted afterwards', () => {
  const service = prepare('darwin', 501, 'print');
  service.install();
  assert.equal(listCalls().at(-1), `launchctl bootstrap gui/501 ${service.file}`);
  assert.ok(readFileSync(service.file, 'utf8').includes('5% $c &lt;&amp;&gt;</string></array>'));
  prepare('darwin', 501).install();
  assert.equal(listCalls().at(-1), `launchctl kickstart -k gui/501/${service.name}`);
});

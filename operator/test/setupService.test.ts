// The service that `busbar setup` installs, with stand-ins for the service managers' commands.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { PROGRAM } from '../src/installation.js';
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

test('systemd accepts both units', (t) => {
  for (const uid of [0, 1000]) {
    const service = prepare('linux', uid);
    service.install();
    assert.equal(listCalls().join().includes('--user'), uid !== 0);
    const options = { env: REAL_ENV, encoding: 'utf8' } as const;
    const { error, stderr } = spawnSync('systemd-analyze', ['verify', service.file], options);
    if (error !== undefined) return t.skip('systemd-analyze is not installed');
    assert.ok(!stderr.includes(service.name), stderr);
  }
});

test('macOS gets a launch agent, which is loaded once and restarted afterwards', () => {
  const service = prepare('darwin', 501, 'print');
  service.install();
  assert.equal(listCalls().at(-1), `launchctl bootstrap gui/501 ${service.file}`);
  assert.ok(readFileSync(service.file, 'utf8').includes('5% $c &lt;&amp;&gt;</string></array>'));
  prepare('darwin', 501).install();
  assert.equal(listCalls().at(-1), `launchctl kickstart -k gui/501/${service.name}`);
});

// The cheap checks of a release. `npm run release:check` installs and runs its files.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { after, test } from 'node:test';
import { strFromU8, unzipSync } from 'fflate';
import { z } from 'zod';
import { present } from '../../core/src/assert.js';
import { programVersion } from '../../operator/src/installation.js';
import { checkBinaries, removeForeignBinaries } from '../release/binaries.js';
import { createAddOn, formatReleaseDockerfile } from '../release/container.js';
import { writeDebianFiles } from '../release/debian.js';
import { listFiles, NAMES } from '../release/files.js';
import { TARGETS } from '../release/targets.js';
import { createParser } from './manual/parser.js';

const root = mkdtempSync(join(tmpdir(), 'busbar-release-'));
after(() => rmSync(root, { recursive: true }));
const createFolder = (): string => mkdtempSync(join(root, 'a-'));
const [X64, ARM64] = [present(TARGETS[0], 'x64'), present(TARGETS[1], 'arm64')];
const parseCommand = await createParser(true);

function put(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content, { mode: 0o755 });
}

test("a tag gets its version's notes, and is refused if it is wrong or undated", () => {
  const cwd = createFolder();
  const env = { ...process.env, GITHUB_SERVER_URL: 'https://host', GITHUB_REPOSITORY: 'a/b' };
  const run = (tag: string) =>
    spawnSync(resolve('.ci/release-notes'), [tag], { cwd, env, encoding: 'utf8' });
  cpSync('CHANGELOG.md', join(cwd, 'CHANGELOG.md'));
  put(join(cwd, 'package.json'), '{ "version": "0.7.0" }');
  const { stdout } = run('v0.7.0');
  assert.match(stdout, /^\nRules version 6/);
  assert.ok(stdout.includes('](https://host/a/b/blob/v0.7.0/docs/') && !stdout.includes('0.1.0'));
  assert.equal(run('v0.7.1').status, 1);
  put(join(cwd, 'CHANGELOG.md'), '## 0.7.0 (unreleased)\n\n- A change.\n');
  assert.equal(run('v0.7.0').status, 1);
});

test('without its tools, a release stops at once and says how to get each', () => {
  const env = { PATH: createFolder() };
  const options = { env, encoding: 'utf8' } as const;
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['dist/tools/release.js'],
    options,
  );
  assert.deepEqual([status, stdout], [1, '']);
  assert.match(stderr, /Debian 12/);
  if (process.platform === 'linux') assert.match(stderr, /rustup target add aarch64-unknown/);
});

test('a package keeps only its own binaries, and fails if one is missing or too new', () => {
  const folder = createFolder();
  for (const name of ['classic-level', 'sodium-native', '@serialport/bindings-cpp']) {
    const path = `node_modules/${name}/prebuilds`;
    cpSync(path, join(folder, path), { recursive: true });
  }
  put(join(folder, 'dist/native/linux-x64.node'), '');
  assert.throws(() => checkBinaries(folder, ARM64), /not a binary for Linux on arm64/);
  removeForeignBinaries(folder, ARM64);
  const kept = listFiles(folder);
  assert.equal(kept.length, 3, kept.join());
  const binary = readFileSync(join(folder, present(kept[0], 'a binary')));
  for (const path of ['node_modules/@photostructure/a.node', 'node_modules/@chainsafe/a.node'])
    put(join(folder, path), binary);
  assert.throws(() => checkBinaries(folder, ARM64), /no binary for arm64 is in dist\/native$/);
  const module = join(folder, 'dist/native/linux-arm64.node');
  put(module, Buffer.concat([binary, Buffer.from('\0GLIBC_2.36\0')]));
  assert.equal(checkBinaries(folder, ARM64), '2.36');
  assert.throws(() => checkBinaries(folder, X64), /not a binary for Linux on amd64/);
  put(module, Buffer.concat([binary, Buffer.from('\0GLIBC_2.38\0')]));
  assert.throws(() => checkBinaries(folder, ARM64), /needs glibc 2\.38/);
});

test('the Debian package has its service, command and completions, and owns no data', () => {
  const folder = createFolder();
  writeDebianFiles(folder, ARM64, '2.34');
  const read = (path: string): string => readFileSync(join(folder, path), 'utf8');
  const control = read('DEBIAN/control');
  assert.ok(control.includes(`Version: ${programVersion()}\nArchitecture: arm64\n`));
  assert.match(control, /^Depends: .*libc6 \(>= 2\.34\)/m);
  const { engines } = JSON.parse(readFileSync('package.json', 'utf8'));
  assert.ok(control.includes(`Depends: nodejs (${engines.node.replace('>=', '>= ')}),`));
  assert.doesNotMatch(control, /@|undefined/);
  for (const script of ['usr/bin/busbar', 'DEBIAN/postinst', 'DEBIAN/prerm', 'DEBIAN/postrm']) {
    assert.equal(statSync(join(folder, script)).mode & 0o777, 0o755);
    execFileSync('sh', ['-n', join(folder, script)]);
    assert.doesNotMatch(read(script), /\brm .*\/var\/lib|userdel|deluser/);
  }
  const files = listFiles(folder);
  assert.equal(files.filter((path) => /completions/.test(path) && read(path) !== '').length, 3);
  assert.ok(!files.some((path) => path.startsWith('var/')));
  const unit = read('usr/lib/systemd/system/busbar.service');
  assert.match(unit, /^User=busbar$/m);
  assert.doesNotMatch(unit, /^(PrivateDevices|ProtectClock|DeviceAllow|DevicePolicy)=/m);
  const words = present(/^ExecStart=\/usr\/bin\/busbar (.*)/m.exec(unit)?.[1], 'a command');
  assert.equal(parseCommand(words.replace('$BUSBAR_OPTIONS', '--host ::').split(' ')), undefined);
});

test("the image's entry point gives a node's folder to start.sh, and all else to busbar", () => {
  const folder = createFolder();
  for (const name of ['busbar', 'start.sh'])
    put(join(folder, name), `#!/bin/sh\necho ${name} "$@"`);
  put(join(folder, 'centre/node.toml'), '');
  const enter = (line: string): string => {
    const options = { cwd: folder, env: { PATH: folder }, encoding: 'utf8' } as const;
    return execFileSync(realpathSync('deploy/entrypoint.sh'), line.split(' '), options).trim();
  };
  for (const line of ['/community/centre', 'centre']) assert.equal(enter(line), `start.sh ${line}`);
  for (const line of ['doctor', '--help']) assert.equal(enter(line), `busbar ${line}`);
  assert.equal(enter('run --port 9600'), 'busbar run --dir /data --port 9600');
  assert.equal(parseCommand(enter('run --dir /other').split(' ').slice(1)), undefined);
  assert.equal(realpathSync('Dockerfile'), realpathSync('deploy/Containerfile'));
});

// The keys that the add-on uses, with the types and values that these sources allow:
// - home-assistant/supervisor at 090ef31e: `_SCHEMA_APP_CONFIG` and `SCHEMA_APP_TRANSLATIONS` in
//   supervisor/apps/validate.py. The Supervisor drops an unknown key silently, so this is strict.
// - home-assistant/developers.home-assistant at 186ad063: docs/apps/configuration.md, and "Ingress"
//   in docs/apps/presentation.md. Both sources accept JSON, and have deprecated build.yaml.
const port = z.int().min(1).max(65_535);
const portName = z.string().regex(/^\d+\/(tcp|udp)$/);
const CONFIG = z.strictObject({
  name: z.string(),
  version: z.string(),
  slug: z.string().regex(/^[\w.-]+$/),
  description: z.string(),
  arch: z.array(z.enum(['aarch64', 'amd64'])),
  stage: z.enum(['stable', 'experimental', 'deprecated']),
  ingress: z.boolean(),
  ingress_port: port,
  // The Supervisor appends it to an address that ends with a slash (supervisor/apps/app.py).
  ingress_entry: z.string().regex(/^[^/]/),
  ingress_stream: z.boolean(),
  panel_icon: z.string().startsWith('mdi:'),
  panel_admin: z.boolean(),
  services: z.array(z.string().regex(/^(mqtt|mysql):(provide|want|need)$/)),
  homeassistant_api: z.literal(true),
  uart: z.boolean(),
  ports: z.record(portName, port.nullable()),
  map: z.array(z.strictObject({ type: z.enum(['share', 'media']), read_only: z.boolean() })),
  options: z.strictObject({ allow_hosts: z.tuple([]) }),
  schema: z.strictObject({ allow_hosts: z.tuple([z.string().regex(/^match\(.*\)$/)]) }),
  backup: z.enum(['hot', 'cold']),
  timeout: z.int().min(10).max(300),
});
const TRANSLATION = z.strictObject({
  configuration: z.strictObject({
    allow_hosts: z.strictObject({ name: z.string(), description: z.string() }),
  }),
  network: z.record(portName, z.string().min(1)),
});

test("the add-on's files agree with Home Assistant's schema, and wrap the one Dockerfile", () => {
  const npmPackage = join(createFolder(), NAMES.npm);
  put(npmPackage, 'the package');
  const files = unzipSync(createAddOn(npmPackage));
  const read = (path: string): string => strFromU8(present(files[`busbar/${path}`], path));
  const config = CONFIG.parse(JSON.parse(read('config.json')));
  assert.equal(config.version, programVersion(), 'update deploy/home-assistant/config.json');
  assert.ok(config.ingress && config.uart && config.panel_admin && config.backup === 'cold');
  assert.deepEqual(config.services, ['mqtt:want']);
  assert.ok(!(`${config.ingress_port}/tcp` in config.ports), 'ingress must not be published');
  for (const language of ['en', 'de', 'zh-Hans']) {
    const { network } = TRANSLATION.parse(JSON.parse(read(`translations/${language}.json`)));
    assert.deepEqual(Object.keys(network), Object.keys(config.ports));
    const forEvcc = Object.keys(network).filter((name) => network[name]?.includes('evcc'));
    assert.deepEqual(forEvcc, ['9130/tcp']);
  }
  assert.match(read('DOCS.md'), /^# Busbar/);

  const dockerfile = read('Dockerfile');
  assert.ok(dockerfile.startsWith(formatReleaseDockerfile()));
  assert.deepEqual(dockerfile.match(/^FROM \S+/gm), [
    'FROM scratch',
    'FROM docker.io/library/node:26-slim',
  ]);
  for (const [, source = ''] of dockerfile.matchAll(/^COPY ([^-]\S*)/gm)) assert.ok(read(source));
  for (const name of Object.keys(config.ports))
    assert.match(dockerfile, new RegExp(`^EXPOSE .*${name.replace('/tcp', '')}`, 'm'));
  // With NONE the Supervisor would wait for a health report for ever (supervisor/apps/app.py).
  assert.doesNotMatch(dockerfile, /HEALTHCHECK NONE|BUILD_FROM/);
  const commands = [...dockerfile.matchAll(/^CMD (.*)/gm)].map(([, json = '']) => JSON.parse(json));
  assert.deepEqual(commands.map(parseCommand), [undefined, undefined]);
  assert.ok(commands.at(-1).includes('--ingress'));
});

test("the add-on's host names become options of busbar run", () => {
  const file = join(createFolder(), 'options.json');
  const lines = /^if \[ -f .*?^fi$/ms.exec(readFileSync('deploy/home-assistant/run.sh', 'utf8'));
  const script = `${lines?.[0].replaceAll('/data/options.json', file)}; echo "$@"`;
  const run = (options: object): string => {
    put(file, JSON.stringify(options));
    return execFileSync('sh', ['-euc', script, 'sh', 'run'], { encoding: 'utf8' }).trim();
  };
  assert.equal(run({}), 'run');
  const line = run({ allow_hosts: ['a.example', 'b.example'] });
  assert.equal(line, 'run --allow-host a.example --allow-host b.example');
});

// `busbar doctor` before a start: a sound folder is called sound, and each planted fault is named.
import assert from 'node:assert/strict';
import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { writeSettings } from '../../home/src/folder/settings.js';
import { probeNativeModule } from '../../platform/src/crypto/native.js';
import { writeKeyFile } from '../../platform/src/keyfile.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import * as doctor from '../src/commands/doctor.js';
import { communityFindings } from '../../operator/src/doctor/community.js';
import type { Finding } from '../../operator/src/doctor/finding.js';
import {
  diskFindings,
  diskLine,
  firstStartOf,
  lookAtDisk,
} from '../../operator/src/doctor/disk.js';
import { type Speed, speedFindings } from '../../operator/src/doctor/limits.js';
import {
  clockFindings,
  listNativeFindings,
  memoryFindings,
} from '../../operator/src/doctor/machine.js';
import { type Drawn, oddsOfBad } from '../../operator/src/doctor/odds.js';
import { reservePorts } from '../../operator/src/connection/tcpPorts.js';
import { runCommand } from './run.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-doctor-'));
after(() => rmSync(dir, { recursive: true }));

const NAMES = ['v1', 'v2', 'v3', 'v4'];
/** Small limits: measuring them is quick. */
const consensus = { maxBlockBytes: 100_000, proposeTimeoutMs: 100, voteTimeoutMs: 100 };
const [p2p = 0, rpc = 0] = await reservePorts(2);
const addressOf = (name: string): string => `/ip4/127.0.0.1/tcp/${name === 'v1' ? p2p : 9}`;
const chain = (change: object = {}): object =>
  testGenesis([], {
    validators: NAMES.map((name) => ({
      ...{ name, organisation: name, publicKey: toHex(person(name).key) },
    })),
    peers: NAMES.map((name) => ({
      ...{ publicKey: toHex(person(name).key), address: addressOf(name) },
    })),
    consensus: { ...consensus, driftMs: 200 },
    ...change,
  });

const write = (name: string, text: string): void => writeFileSync(join(dir, name), text);
const options = (more = '', role = 'validator'): void =>
  write(
    'node.toml',
    `name = "one"\nrole = "${role}"\ndataDir = "data"\ngenesis = "genesis.json"\n` +
      `listen = "/ip4/127.0.0.1/tcp/${p2p}"\n${more}\n[keys]\nfile = "key.json"\n` +
      `allowPlain = true\n[rpc]\nport = ${rpc}\n`,
  );
const { seed: secret, key: publicKey } = person('v1');
writeKeyFile(join(dir, 'key.json'), { kind: 'ed25519', secret, publicKey }, 'plain');

interface Said {
  readonly ok: boolean;
  readonly findings: readonly Finding[];
}
async function ask(...args: readonly string[]): Promise<Said> {
  const { code, out } = await runCommand([doctor], ['doctor', ...args, '--json']);
  const said = JSON.parse(out) as Said;
  assert.equal(code, said.ok ? undefined : 'CHECK_FAILED');
  return said;
}
const faults = ({ findings }: Said): readonly string[] =>
  findings.filter(({ weight }) => weight === 'fault').map(({ about }) => about);

test('a sound folder can start, and is left as it was', async () => {
  write('genesis.json', JSON.stringify(chain()));
  options();
  const before = readdirSync(dir, { recursive: true });
  const said = await ask('--dir', dir);
  assert.deepEqual([said.ok, faults(said)], [true, []]);
  const { out } = await runCommand([doctor], ['doctor', '--dir', dir]);
  assert.match(out.replace(/\s+/g, ' '), /a year needs [^;]* with \d+ active homes?;/);
  assert.deepEqual(readdirSync(dir, { recursive: true }), before);
});

test('a store that was set aside is named, and is no fault', async (t) => {
  const folder = join(dir, 'data', 'store.set-aside');
  mkdirSync(folder, { recursive: true });
  t.after(() => rmSync(join(dir, 'data'), { recursive: true }));
  const { ok, findings } = await ask('--dir', dir);
  assert.ok(ok && findings.some(({ what }) => what.startsWith(folder)));
});

test('an unfinished restore is a fault, with the command that finishes it', async (t) => {
  write('restore.part', '');
  t.after(() => rmSync(join(dir, 'restore.part')));
  const { ok, findings } = await ask('--dir', dir);
  assert.deepEqual([ok, findings[0]?.next], [false, `finish it: busbar setup --dir ${dir}`]);
});

test('a native module that is off, absent or broken is a warning with its cost', async (t) => {
  write('broken.node', 'not a library');
  const describe = (name: string): string =>
    listNativeFindings(probeNativeModule(name))
      .map(({ weight, what, next }) => `${weight}: ${what}: ${next}`)
      .join();
  assert.match(describe('#native/none.node'), /^warning: .*no native module.*ten times.*release/);
  assert.match(describe(join(dir, 'broken.node')), /failed to load \(.*broken\.node.*reinstall/s);
  assert.equal(describe('sodium-native'), '');
  process.env.BUSBAR_NATIVE = 'off';
  t.after(() => delete process.env.BUSBAR_NATIVE);
  const { ok, findings } = await ask('--dir', dir);
  assert.ok(ok && findings.some(({ what }) => what.startsWith('BUSBAR_NATIVE=off disables')));
});

test('the folder of `busbar run` is examined in the role that it has', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'busbar-doctor-run-'));
  t.after(() => rmSync(folder, { recursive: true }));
  for (const name of ['access', 'home']) mkdirSync(join(folder, name));
  assert.equal((await runCommand([doctor], ['doctor', '--dir', folder])).code, 'NOT_FOUND');
  const nodes = [{ name: 'v1', publicKey: 'ab'.repeat(32), address: addressOf('v2') }];
  writeSettings(join(folder, 'home'), { format: 1, name: 'Oak', chainId: 'cd'.repeat(32), nodes });
  const { ok, findings } = await ask('--dir', folder);
  assert.ok(ok && findings.some(({ what }) => what.includes('home program is not running')));
  writeFileSync(join(folder, 'home', 'home.json'), '{');
  assert.deepEqual(faults(await ask('--dir', folder)), ['options']);
  mkdirSync(join(folder, 'community'));
  writeFileSync(join(folder, 'community', 'node.toml'), 'name = 5');
  assert.match((await ask('--dir', folder)).findings[0]?.what ?? '', /^name: /);
});

test('a genesis file that is found from the current folder only is named', async (t) => {
  const [here, other] = [process.cwd(), mkdtempSync(join(dir, 'other-'))];
  renameSync(join(dir, 'genesis.json'), join(other, 'genesis.json'));
  process.chdir(other);
  t.after(() => {
    process.chdir(here);
    write('genesis.json', JSON.stringify(chain()));
  });
  const { findings } = await ask('--dir', dir);
  assert.ok(findings.some(({ what }) => what.includes('only in the current folder')));
});

test("a year's disk space allows for the archive, but not twice", (t) => {
  const dataDir = mkdtempSync(join(tmpdir(), 'busbar-disk-'));
  t.after(() => rmSync(dataDir, { recursive: true }));
  mkdirSync(join(dataDir, 'store'));
  writeFileSync(join(dataDir, 'store', 'blocks'), new Uint8Array(1000));
  writeFileSync(firstStartOf(dataDir), '');
  const estimateAfter = (days: number): number => {
    utimesSync(firstStartOf(dataDir), 0, Date.now() / 1000 - days * 86_400);
    const needs = { dataDir, genesis: readGenesis(chain()), speed: undefined, homes: 0 };
    return Math.round(lookAtDisk(needs).yearBytes / 1000);
  };
  assert.deepEqual([5, 365].map(estimateAfter), [44, 1]);
  const needs = { dataDir, genesis: readGenesis(chain()), speed: undefined, homes: 0 };
  const withBackups = lookAtDisk({ ...needs, backupRatio: 2 });
  assert.equal(Math.round(withBackups.yearBytes / 1000), 3);
  assert.match(diskLine(withBackups), /of it for backups\)$/, 'an old store assumes no homes');
  const busy = { ...needs, homes: 200, speed: { homes: { bytesPerHome: 1e6 } } as never };
  const forecast = (keptDays: number): number => lookAtDisk({ ...busy, keptDays }).yearBytes;
  // After a year, 35 days of growth are left at the centre, and only headers at a neighbour.
  assert.deepEqual([0, 400, 45].map(forecast).map(Math.round), [1000, 232, 589]);
  const warnings = ['tree', 'sheets'].map((layout) => memoryFindings(500, 1e9, layout).length);
  assert.deepEqual(warnings, [1, 0]);
});

test('a fast clock is told of, and frightens nobody', () => {
  const disk = { freeBytes: 82e9, syncedWriteMs: 1, yearBytes: 433e9 };
  const { consensus: params } = readGenesis(chain());
  assert.match(diskFindings({ ...disk, rate: 1 }, params)[0]?.what ?? '', /needs 433 GB a year/);
  assert.deepEqual(diskFindings({ ...disk, rate: 60 }, params), []);
  assert.match(diskLine({ ...disk, rate: 60 }), /a week needs 8.3 GB/);
  const genesis = readGenesis(chain({ clock: { wallStartMs: 0, chainStartMs: 0, rate: 60 } }));
  const slow = { payments: { count: 1, ms: 60_000 }, homes: undefined };
  assert.deepEqual(speedFindings(slow as unknown as Speed, genesis, 0), []);
  assert.equal(speedFindings(slow as unknown as Speed, { ...genesis, rate: 1 }, 0).length, 1);
});

test('it names a port in use, a key for all to read, and peers that nobody can call', async () => {
  const other = createServer();
  await new Promise<void>((done) => other.listen(p2p, '127.0.0.1', done));
  chmodSync(join(dir, 'key.json'), 0o644);
  const peers = [{ publicKey: toHex(person('v2').key), address: '/ip4/0.0.0.0/tcp/9000' }];
  write('genesis.json', JSON.stringify(chain({ peers })));
  const said = await ask('--dir', dir);
  chmodSync(join(dir, 'key.json'), 0o600);
  await new Promise((done) => other.close(done));
  assert.deepEqual(faults(said).toSorted(), ['addresses', 'key', 'ports']);
});

test('it names an IPv6 address at which the node does not listen', async () => {
  write('genesis.json', JSON.stringify(chain()));
  options(`address = "/ip6/::1/tcp/${p2p}"`);
  const { findings } = await ask('--dir', dir);
  assert.match(findings.find(({ about }) => about === 'addresses')?.what ?? '', /only on IPv4/);
});

test('it names a role that the key does not have, and a genesis file that is none', async () => {
  write('genesis.json', JSON.stringify(chain()));
  options('', 'centre');
  assert.deepEqual(faults(await ask('--dir', dir)), ['key']);
  write('genesis.json', '{}');
  assert.deepEqual(faults(await ask('--dir', dir)), ['genesis']);
  assert.deepEqual(faults(await ask(join(dir, 'none.json'))), ['genesis']);
});

test('consensus 1.1b: who can stop the chain alone', () => {
  const about = (...organisations: readonly string[]): readonly string[] =>
    communityFindings(
      organisations.map((organisation) => ({
        ...{ organisation, credit: 100, correct: 0, wrong: 0, suspended: false },
      })),
    ).map(({ what }) => what);
  assert.deepEqual(about('a', 'b', 'c', 'd'), []);
  assert.match(about('a', 'b', 'c')[0] ?? '', /all 3 validators are needed/);
  assert.match(about('a', 'a', 'b', 'c')[0] ?? '', /a runs 2 of 4 .* stop the chain alone/);
  assert.match(about('a', 'a', 'a', 'b')[0] ?? '', /finalise any block alone/);
});

test('a wrong clock is a fault', () => {
  const weights = (found: readonly Finding[]) => found.map(({ weight }) => weight);
  const clock = { isKept: false, aheadMs: null };
  assert.deepEqual(weights(clockFindings(clock, 1000)), ['warning']);
  assert.deepEqual(weights(clockFindings({ isKept: true, aheadMs: -1200 }, 1000)), ['fault']);
});

/** Every order of draws, one by one, in floating point. */
function counted(set: readonly Drawn[], places: number, least: number): number {
  if (places === 0) return least <= 0 ? 1 : 0;
  const total = set.reduce((sum, { weight }) => sum + Number(weight), 0);
  return set.reduce((sum, one, i) => {
    const rest = set.filter((_, j) => j !== i);
    const odds = counted(rest, places - 1, least - (one.isBad ? 1 : 0));
    return sum + (Number(one.weight) / total) * odds;
  }, 0);
}

test('consensus 4.4: the odds of a bad committee are exact, or never worse', () => {
  const alike = Array.from({ length: 20 }, (_, i) => ({ weight: 5n, isBad: i < 4 }));
  // 4 of 20: (C(4,3) x 16 + 1) of C(20,4) draws.
  const exact = { part: 13n, whole: 969n, isExact: true };
  assert.deepEqual(oddsOfBad(alike, { places: 4, least: 3 }), exact);
  const weighed = [9n, 7n, 7n, 3n, 2n, 1n].map((weight, i) => ({ weight, isBad: i % 2 === 0 }));
  const { part, whole } = oddsOfBad(weighed, { places: 4, least: 3 }) ?? assert.fail();
  assert.ok(Math.abs(Number(part) / Number(whole) - counted(weighed, 4, 3)) < 1e-12);
  const many = Array.from({ length: 60 }, (_, i) => ({ weight: 90n + BigInt(i), isBad: i > 40 }));
  const most = oddsOfBad(many, { places: 12, least: 9 }) ?? assert.fail();
  const same = many.map(({ isBad }) => ({ weight: 1n, isBad }));
  const middle = oddsOfBad(same, { places: 12, least: 9 }) ?? assert.fail();
  assert.deepEqual([most.isExact, middle.isExact], [false, true]);
  assert.ok(most.part * middle.whole > middle.part * most.whole);
});

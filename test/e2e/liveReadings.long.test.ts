// A real home and a real gateway send their readings to the register of a sharing community, and
// nothing of them reaches the chain (meters-and-grid "Live readings").
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import * as admit from '../../cli/src/commands/admit.js';
import * as invite from '../../cli/src/commands/invite.js';
import { runCommand } from '../../cli/test/run.js';
import { fromHex, toHex } from '../../core/src/bytes.js';
import { sign } from '../../core/src/ed25519.js';
import { asHash } from '../../core/src/hash.js';
import { accountIdOf, printAccount } from '../../core/src/ids.js';
import { encodeLiveReadings } from '../../core/src/liveReadings.js';
import { selectBatch } from '../../home/src/run/live.js';
import { writeNodeFiles } from '../../lab/src/network/files.js';
import { loadHomes } from '../../lab/src/network/keys.js';
import { makeNetwork } from '../../lab/src/network/local.js';
import { writeKeyFile } from '../../platform/src/keyfile.js';
import { openClient } from '../../operator/src/connection/client.js';
import { networkPaths, readJson } from '../../operator/src/connection/networkPaths.js';
import { PROGRAM } from '../../operator/src/installation.js';
import type { Register } from '../../community/src/register/database.js';
import { createLiveSink } from '../../community/src/office/liveSink.js';
import { eraseMember } from '../../community/src/office/erase.js';
import { addMember, listMembers } from '../../community/src/register/members.js';
import { savePoint } from '../../community/src/register/points.js';
import { openRegister } from '../../community/src/office/openRegister.js';
import { writeSettings } from '../../community/src/register/settings.js';
import { LIVE_SOURCE, listValueDays, readDayValues } from '../../community/src/register/values.js';
import type { RpcClient } from '../../rpc/src/client/typedClient.js';
import { until } from '../support/until.js';

const INTERVAL_MS = 900_000;
const NUMBER = '1ABC0098765432';
const dir = mkdtempSync(join(tmpdir(), 'busbar-live-'));
const centreDir = join(dir, 'centre');
let client: RpcClient;
const stops: (() => Promise<unknown>)[] = [];
let register: Register;
let node: ReturnType<typeof start>;

function start(...args: readonly string[]) {
  const child = spawn(process.execPath, [PROGRAM, ...args], { cwd: dir });
  let said = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (data) => {
      said += data;
    });
  const ended = once(child, 'close');
  const stop = () => {
    child.kill('SIGTERM');
    return ended;
  };
  stops.push(stop);
  const says = (pattern: RegExp) => until(`${pattern}`, () => pattern.exec(said) ?? undefined);
  const succeeds = async () => assert.equal((await ended)[0], 0, said);
  return { output: () => said, says, succeeds, stop };
}

before(async () => {
  const wanted = { kind: 'dev', market: 'sharing', rate: 900, homes: 2 } as const;
  const { plan } = await makeNetwork(
    dir,
    { ...wanted, validators: 1, centresValidate: true },
    {
      names: ['home-1', 'home-2'],
      green: () => true,
      retail: '0.30',
      feedIn: '0.08',
      currency: 'EUR',
      rate: 900,
      wallStartMs: Date.now(),
      chainStartMs: Date.UTC(2026, 3, 1, 12),
    },
  );
  writeNodeFiles(dir, plan, 'debug');
  node = start('start', '--dir', centreDir);
  client = openClient({ dir: centreDir });
  await until('a block', async () =>
    (await client.call('node_status', {})).height.final === '0' ? undefined : true,
  );
  register = openRegister(dir, { create: true });
  const community = { community: 'Test', currency: 'EUR', key: 'dynamic', market: 'spot' } as const;
  writeSettings(register, { ...community, zone: 'UTC', intervalMs: INTERVAL_MS });
});
after(async () => {
  await Promise.all(stops.map((stop) => stop()));
  register.close();
  rmSync(dir, { recursive: true });
});

/** The live values of a point's consumption, in order of time. */
const listValues = (id: string): bigint[] =>
  listValueDays(register).flatMap((day) => {
    const found = readDayValues(register, {
      id,
      direction: 'consumption',
      quantity: 'metered',
      day,
    });
    assert.deepEqual(found?.sources ?? [LIVE_SOURCE], [LIVE_SOURCE]);
    return found?.microKwh.filter((_, i) => found.qualities[i] === 'provisional') ?? [];
  });
const awaitValues = (id: string, count: number) =>
  until(`values of ${id}`, () => (listValues(id).length >= count ? listValues(id) : undefined));

/** Makes a home of the genesis file a member with one point. */
async function enterHome(index: number, point: string) {
  const keys = loadHomes(readJson(networkPaths(dir).homes))[index];
  assert.ok(keys);
  const status = await client.call('node_status', {});
  const chainId = asHash(fromHex(status.chainId) as Uint8Array);
  const account = printAccount(accountIdOf(chainId, keys.owner.publicKey));
  const member = addMember(register, { name: `Member ${index}`, account });
  savePoint(register, { id: point, direction: 'consumption', member: member.id });
  return { keys, chainId, member, timeMs: Number(status.time) };
}

test('a node without a register takes no readings', () => {
  const sink = createLiveSink(join(dir, 'standby', 'node.toml'));
  const batch = { account: '', stored: '', maxPowerW: 0n, readings: [] };
  assert.throws(() => sink(batch), { code: 'NOT_SUPPORTED' });
});

test('a batch continues the stored reading, and never spans a fall', () => {
  const waiting = [5n, 6n, 1n, 2n].map((importWh, i) => ({ endMs: i + 1, importWh, exportWh: 0n }));
  const listEnds = (untilMs: number) =>
    selectBatch(waiting.slice(Math.max(0, untilMs - 1)), untilMs).map(({ endMs }) => endMs);
  assert.deepEqual([0, 1, 2, 3, 4].map(listEnds), [[1, 2], [1, 2], [3, 4], [3, 4], []]);
});

test('the node stores signed readings once, and refuses the others', async () => {
  const { keys, chainId, member, timeMs } = await enterHome(0, 'P0');
  const meter = accountIdOf(chainId, keys.meter.publicKey);
  const firstMs = (Math.floor(timeMs / INTERVAL_MS) - 9) * INTERVAL_MS;
  const send = (rows: readonly (readonly [number, number])[], { seed = keys.meter.seed } = {}) => {
    const readings = rows.map(([i, wh]) => ({
      endMs: BigInt(firstMs + i * INTERVAL_MS),
      importWh: BigInt(wh),
      exportWh: 0n,
    }));
    return client.call('meter_submitLive', {
      meter: printAccount(meter),
      readings: readings.map((one) => ({
        endMs: `${one.endMs}`,
        importWh: `${one.importWh}`,
        exportWh: '0',
      })),
      signature: toHex(sign(seed, encodeLiveReadings(chainId, meter, readings))),
    });
  };
  const first = [
    [0, 100],
    [1, 350],
    [2, 360],
  ] as const;
  await assert.rejects(send(first, { seed: keys.owner.seed }), { code: 'BAD_SIGNATURE' });
  assert.equal((await send(first)).untilMs, `${firstMs + 2 * INTERVAL_MS}`);
  await assert.rejects(send(first), { code: 'READING_REPLAYED' });
  await assert.rejects(
    send([
      [2, 359],
      [3, 400],
    ]),
    { code: 'READING_FALLING' },
  );
  await assert.rejects(
    send([
      [2, 360],
      [3, 359],
    ]),
    { code: 'READING_FALLING' },
  );
  await assert.rejects(
    send([
      [2, 360],
      [1e6, 400],
    ]),
    { code: 'READING_PERIOD' },
  );
  // A gap and a leap give no value.
  await send([
    [2, 360],
    [4, 400],
    [5, 9_000_000],
    [6, 9_000_007],
  ]);
  assert.deepEqual(listValues('P0'), [250_000n, 10_000n, 7000n]);
  eraseMember(register, member, true);
  assert.deepEqual([listValues('P0'), register.all('SELECT * FROM live_meters')], [[], []]);
  await assert.rejects(send([[7, 9_000_008]]), { code: 'NOT_FOUND' });
});

test('a gateway sends what a meter counts', async () => {
  const { seed: secret, publicKey } = (await enterHome(1, 'P1')).keys.meter;
  writeKeyFile(join(dir, 'meter.json'), { kind: 'ed25519', secret, publicKey }, 'plain');
  const simulator = start(
    'meter',
    'simulate',
    'dlt645',
    '--port',
    'tcp://127.0.0.1:0',
    '--power',
    '90',
  );
  const [port] = await simulator.says(/tcp:\/\/127\.0\.0\.1:[0-9]+/);
  const meter = { kind: 'dlt645', port, everySeconds: 0.05 };
  const meters = [{ key: 'meter.json', meter }];
  writeFileSync(join(dir, 'gateway.json'), JSON.stringify({ meters }));
  const gateway = start('meter', 'gateway', 'gateway.json', '--dir', centreDir);
  await until('energy is counted', () => listValues('P1').find((value) => value > 0n));
  await Promise.all([gateway.stop(), simulator.stop()]);
});

test('a home keeps its readings until the register takes them; no node keeps any', async () => {
  const operate = async (...args: readonly string[]) =>
    assert.equal(
      (await runCommand([admit, invite], [...args, '--dir', centreDir, '--json'])).message,
      '',
    );
  await operate('invite', 'Member 9', '--max-import', '17', '--out', dir);
  const simulated = ['--simulated', '--roof', '0', '--number', NUMBER];
  const joining = start('home', 'join', 'invitation-1-member-9.txt', ...simulated);
  await joining.says(/request 1/);
  await operate('admit', '--request', '1');
  await joining.succeeds();
  const home = start('home', 'start');
  await home.says(/readings wait for the register: NOT_FOUND/);
  const listKept = () =>
    [
      ...readFileSync(join(dir, 'home/state/kept.jsonl'), 'utf8').matchAll(
        /"meter\/[0-9]+","([0-9]+) /g,
      ),
    ].map(([, wh = '']) => BigInt(wh));
  const kept = await until('readings wait', () => (listKept().length > 2 ? listKept() : undefined));
  const member = listMembers(register).find(({ name }) => name === 'Member 9');
  assert.ok(member);
  savePoint(register, { id: NUMBER, direction: 'consumption', member: member.id });
  const counted = kept.slice(1).map((wh, i) => (wh - (kept[i] ?? 0n)) * 1000n);
  assert.deepEqual((await awaitValues(NUMBER, counted.length)).slice(0, counted.length), counted);
  await home.stop();
  const { meter } = await client.call('account_get', { account: member.account });
  assert.deepEqual([meter?.sequence, meter?.importWh, meter?.market], ['0', '0', '']);
  assert.ok(!node.output().includes(NUMBER));
  for (const file of readdirSync(centreDir, { recursive: true, encoding: 'utf8' })) {
    const path = join(centreDir, file);
    if (statSync(path, { throwIfNoEntry: false })?.isFile())
      assert.ok(!readFileSync(path).includes(NUMBER), path);
  }
});

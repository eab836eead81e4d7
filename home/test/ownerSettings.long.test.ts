// What a household sets up in its web UI, against a running home: meters, alerts, payouts and the
// recovery file.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import type { AddressInfo, Server } from 'node:net';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { deflateSync } from 'node:zlib';
import modbus from 'modbus-serial';
import { toHex } from '../../core/src/bytes.js';
import { ProtocolError } from '../../core/src/errors.js';
import { RECOVERY } from '../../core/src/joining.js';
import type { Method } from '../../rpc/src/server/method.js';
import { person } from '../../state/test/harness.js';
import { until } from '../../test/support/until.js';
import { readSecret } from '../src/alerts/settings.js';
import { makeKeys, readKeys } from '../src/folder/keys.js';
import { keepMeterNumber } from '../src/folder/meterNumber.js';
import { homePaths } from '../src/folder/paths.js';
import { readSettings } from '../src/folder/settings.js';
import { changeTerms, readTerms } from '../src/folder/terms.js';
import { listSerialDevices } from '../src/meters/choices.js';
import { secretIn } from '../src/meters/secret.js';
import { MODBUS_MODELS } from '../src/meters/settings.js';
import { derivePassphrase, parseRecoveryFile } from '../src/recovery/file.js';
import { recoverHome } from '../src/recovery/recover.js';
import { createRecoveryFile, readRecoveryState } from '../src/recovery/save.js';
import { collectSettings } from '../src/recovery/settings.js';
import type { Program } from '../src/run/program.js';
import { SETUP_METHODS, type SetupMethods } from '../src/setup/methods.js';
import { mailServer, mqttServer, type Published, type Taken, webServer } from './alertServers.js';
import { Community, type Lie } from './community.js';
import { connectOwner, type OwnerCall } from './ownerCalls.js';

const PATIENCE_MS = 60_000;
const PASSWORD = 'password of the broker';
/** Base units. */
const YUAN = 1_000_000n;

let community: Community;
let broker: Taken<Published>;
let program: Program;
let my: OwnerCall;
let dir = '';
let losesAnswers = false;

/** A node that takes a transaction, and whose response is then lost. */
const losing: Lie = (honest) => {
  const submit = honest.tx_submit as Method;
  const call: Method['call'] = async (...args) => {
    const answer = await submit.call(...args);
    if (losesAnswers) throw new ProtocolError('RPC_UNREACHABLE', 'the connection broke');
    return answer;
  };
  return { ...honest, tx_submit: { ...submit, call } };
};

before(async () => {
  broker = await mqttServer('addon', PASSWORD);
  community = await Community.open({ homes: ['ann'], rate: 1, nodes: { v1: losing } });
  community.view.homes = community.homePort;
  dir = community.folder('ann', { uses: 0, makes: 0 });
  const offered = { server: `mqtt://${broker.address}`, user: 'addon', password: PASSWORD };
  program = await community.start(dir, [], { broker: offered });
  my = connectOwner(program, dir);
  await waitForChain();
});
after(async () => {
  await community.close();
  await broker.stop();
});

const waitForChain = () => until('the chain', () => program.status.money ?? undefined, PATIENCE_MS);

test('only the owner may change anything or see a setting', () => {
  const open = Object.entries(SETUP_METHODS).filter(([, { scope }]) => scope !== 'operate');
  assert.deepEqual(
    open.map(([name]) => name),
    ['my_payee', 'my_notices', 'my_first_day'],
  );
});

test('serial devices are listed by id, with whether they can be opened', () => {
  const root = join(community.dir, 'dev');
  mkdirSync(join(root, 'serial', 'by-id'), { recursive: true });
  writeFileSync(join(root, 'ttyUSB0'), '');
  assert.deepEqual(listSerialDevices(root), [{ path: join(root, 'ttyUSB0'), isAccessible: true }]);
  symlinkSync('../../ttyUSB0', join(root, 'serial', 'by-id', 'usb-P1'));
  // In a container, the folder may be there without the device.
  symlinkSync('../../ttyUSB1', join(root, 'serial', 'by-id', 'usb-RS485'));
  assert.deepEqual(
    listSerialDevices(root).map(({ path, isAccessible }) => [
      path.slice(root.length),
      isAccessible,
    ]),
    [
      ['/serial/by-id/usb-P1', true],
      ['/serial/by-id/usb-RS485', false],
    ],
  );
});

async function setUpMeter(asked: SetupMethods['my_meter_try']['params']): Promise<void> {
  const { id } = await my('my_meter_try', asked);
  const trial = await until(
    'the end of the test',
    async () => {
      const { trial: found } = await my('my_meter', { of: asked.of });
      return found === null || found.state === 'running' ? undefined : found;
    },
    PATIENCE_MS,
  );
  assert.equal(trial.problem, null);
  await my('my_meter_save', { id });
}

test('a roof gets a Modbus meter with a shipped mapping, and loses it again', async (t) => {
  assert.deepEqual(
    readdirSync('examples/meters').sort(),
    MODBUS_MODELS.map((name) => `${name}.json`).sort(),
  );
  // 1234.56 and 89.01 as float32.
  const inputs: Record<number, number> = { 72: 0x449a, 73: 0x51ec, 74: 0x42b2, 75: 0x051f };
  const registers = { getInputRegister: (address: number) => inputs[address] ?? 0 };
  const server = new modbus.ServerTCP(registers, { host: '127.0.0.1', port: 0, unitID: 1 });
  await once(server, 'initialized');
  t.after(() => server.close(() => undefined));
  const { port } = (server as unknown as { _server: Server })._server.address() as AddressInfo;
  const meter = {
    kind: 'modbus',
    port: `tcp://127.0.0.1:${port}`,
    swapped: true,
    everySeconds: 0.05,
  };
  const waitForValue = (exportWh: string) =>
    until(
      "the roof's value",
      async () => (await my('my_meter', { of: 'roof' })).exportWh === exportWh || undefined,
      PATIENCE_MS,
    );
  await assert.rejects(my('my_meter_try', { of: 'roof', meter }), { code: 'USAGE' });
  await setUpMeter({ of: 'roof', meter, model: 'sdm120' });
  await waitForValue('1234560');
  // The running meter hands its connection to the test.
  await setUpMeter({ of: 'roof', meter, model: 'sdm120' });
  assert.equal(readSettings(dir).meter.kind, 'simulated');
  await my('my_meter_remove', { of: 'roof' });
  assert.equal((await my('my_meter', { of: 'roof' })).kind, 'none');
  assert.equal(readSettings(dir).roof, undefined);
});

test('alerts are set, tested and removed, and no secret comes back', async (t) => {
  const [web, mail] = [
    await webServer(),
    await mailServer({ authOptional: true, hideSTARTTLS: true }),
  ];
  t.after(() => Promise.all([web.stop(), mail.stop()]));
  const secret = `http://${web.address}/secret-path`;
  const mailboxes = { from: 'home@example.org', to: 'me@example.org' };
  await assert.rejects(my('my_alert_test', { channel: 'mail' }), { code: 'CONFIG' });
  await assert.rejects(my('my_alert_set', { channel: 'webhook', secret: 'ftp://x' }), {
    code: 'USAGE',
  });
  await assert.rejects(
    my('my_alert_set', { channel: 'webhook', secret, certificate: 'none' }),
    /certificate/,
  );
  assert.deepEqual((await my('my_alerts', {})).channels, []);
  await my('my_alert_set', { channel: 'webhook', secret });
  await my('my_alert_set', { channel: 'webhook', format: 'text' });
  await my('my_alert_set', { channel: 'mail', server: `smtp://${mail.address}`, ...mailboxes });
  await my('my_alert_set', { channel: 'mqtt', useBroker: true });
  for (const channel of ['mail', 'mqtt', 'webhook'] as const)
    assert.equal((await my('my_alert_test', { channel })).problem, null, channel);
  assert.match(web.got[0]?.type ?? '', /^text\/plain/);
  assert.match(mail.got[0] ?? '', /This is a test/);
  assert.ok(broker.got.some(({ topic }) => topic.endsWith('/message')));
  assert.doesNotMatch(JSON.stringify(await my('my_alerts', {})), /secret-path|password of/);

  const elsewhere = { channel: 'mqtt', server: `mqtt://${web.address}`, user: 'addon' } as const;
  await assert.rejects(my('my_alert_set', elsewhere), /give the user's password/);
  await my('my_alert_set', { ...elsewhere, server: `mqtt://${broker.address}`, secret: 'wrong' });
  assert.match((await my('my_alert_test', { channel: 'mqtt' })).problem ?? '', /user and password/);
  for (const channel of ['mail', 'mqtt'] as const) await my('my_alert_remove', { channel });
  assert.deepEqual(
    (await my('my_alerts', {})).channels.map(({ channel }) => channel),
    ['webhook'],
  );
  assert.ok(!existsSync(join(homePaths(dir).keys, 'alerts-mqtt')));
});

test('a payout whose response is lost is paid once, also across a restart', async () => {
  await waitForChain();
  const readBalance = (): bigint => community.view.test.balance(person('ann')).available;
  const payOut = (key: string, amount: bigint) => my('my_payout', { key, amount: String(amount) });
  await assert.rejects(payOut('too-much', 101n * YUAN), { code: 'INSUFFICIENT_FUNDS' });
  for (const amount of [0n, YUAN + 1n])
    await assert.rejects(payOut('no-cents', amount), { code: 'AMOUNT_RANGE' });
  const before = readBalance();
  losesAnswers = true;
  await assert.rejects(payOut('first-key', 20n * YUAN), { code: 'OUTCOME_UNKNOWN' });
  const repeated = await payOut('first-key', 20n * YUAN).then(
    ({ payout }) => payout.state,
    ({ code }) => code,
  );
  assert.match(repeated, /^(booked|OUTCOME_UNKNOWN)$/, 'no node has said that it took it');
  losesAnswers = false;
  await program.applySettings({});
  await until(
    'the booking',
    async () => {
      const repeated = await Promise.all([
        payOut('first-key', 20n * YUAN),
        payOut('first-key', 20n * YUAN),
      ]);
      return repeated.every(({ payout }) => payout.state === 'booked') || undefined;
    },
    PATIENCE_MS,
  );
  await assert.rejects(payOut('first-key', 5n * YUAN), { code: 'CONFLICT' });
  await waitForChain();
  await Promise.all([payOut('second-key', 5n * YUAN), payOut('second-key', 5n * YUAN)]);
  const isBooked = async () =>
    (await my('my_payouts', {})).payouts.every(({ state }) => state === 'booked');
  await until('the second booking', async () => (await isBooked()) || undefined, PATIENCE_MS);
  assert.equal(before - readBalance(), 25n * YUAN);
});

test('a recovery file restores keys, settings and secrets, and gets outdated', async () => {
  writeFileSync(join(community.dir, 'outside'), 'token of the battery\n');
  const tokenFile = join(community.dir, 'outside');
  await program.applySettings({
    battery: { kind: 'poll', export: { url: `${program.url}/none` }, tokenFile },
  });
  keepMeterNumber(dir, '1ABC0012345678');
  assert.equal((await my('my_recovery', {})).savedAt, null);
  const { passphrase } = await my('my_recovery_passphrase', {});
  const other = { passphrase: derivePassphrase(makeKeys()) };
  await assert.rejects(my('my_recovery_file', other), { code: 'KEY_FILE' });
  await my('my_recovery_file', { passphrase });
  changeTerms(dir, { paused: true });
  assert.equal((await my('my_recovery', {})).isCurrent, true);
  changeTerms(dir, { buyUpTo: '0.25' });
  assert.equal((await my('my_recovery', {})).isCurrent, false);
  const { text } = await my('my_recovery_file', { passphrase });
  assert.equal((await my('my_recovery', {})).isCurrent, true);

  const target = join(community.dir, 'restored');
  // A restore that is cut short must not look finished.
  mkdirSync(homePaths(target).terms, { recursive: true });
  await assert.rejects(recoverHome({ dir: target, text, passphrase }));
  assert.ok(!existsSync(homePaths(target).settings));
  rmSync(homePaths(target).terms, { recursive: true });
  assert.deepEqual(await recoverHome({ dir: target, text, passphrase }), {
    account: program.account,
    settings: 'restored',
  });
  assert.deepEqual(readKeys(target), readKeys(dir));
  assert.deepEqual(collectSettings(target), collectSettings(dir));
  assert.equal(readTerms(target).buyUpTo, '0.25');
  assert.match(readSecret(target, 'webhook'), /secret-path$/);
  assert.match(readFileSync(homePaths(target).meterNumber, 'utf8'), /1ABC0012345678/);
  const { battery } = readSettings(target);
  const restored = (battery?.kind === 'poll' && battery.tokenFile) || '';
  assert.equal(secretIn(target, restored), 'token of the battery');
  assert.equal(statSync(join(target, restored)).mode & 0o077, 0);
  assert.equal(readRecoveryState(target).isCurrent, true);
  await assert.rejects(recoverHome({ dir: target, text, passphrase }), { code: 'CONFIG' });
});

test('a file of a release, or one with damaged settings, still restores the keys', async () => {
  const { passphrase } = await my('my_recovery_passphrase', {});
  const { text } = await my('my_recovery_file', { passphrase });
  assert.equal(RECOVERY.read(text), undefined);
  const { chain, keys } = parseRecoveryFile(text, passphrase) ?? assert.fail();
  const heading = 'Recovery file of Home 1, the home in home, on chain 1.';
  const released = `${heading}\n\n${RECOVERY.print({ ...chain, ...keys })}\n`;
  const packWith = (files: object): string => {
    const json = JSON.stringify({ ...collectSettings(dir), files });
    const block = deflateSync(json).toString('base64');
    return `${released}\n-----BEGIN BUSBAR HOME SETTINGS-----\n${block}`;
  };
  const recover = async (name: string, given: string, typed?: string) =>
    (await recoverHome({ dir: join(community.dir, name), text: given, passphrase: typed }))
      .settings;
  assert.equal(await recover('released', released), 'absent');
  assert.equal(readSettings(join(community.dir, 'released')).name, 'Home 1');
  assert.equal(await recover('cut', text.slice(0, -200), passphrase), 'damaged');
  assert.equal(
    await recover('paths', packWith({ '../escaped': 'x', 'strategy.mjs': 'x' })),
    'restored',
  );
  const { isCurrent, isUnencrypted } = readRecoveryState(join(community.dir, 'paths'));
  assert.deepEqual([isCurrent, isUnencrypted], [false, true]);
  assert.ok(!existsSync(join(community.dir, 'escaped')));
  assert.ok(!existsSync(homePaths(join(community.dir, 'paths')).strategy));
  const locked = join(community.dir, 'locked');
  await recoverHome({ dir: locked, text, passphrase, password: 'typed' });
  for (const wrong of [undefined, 'other'])
    assert.throws(() => createRecoveryFile(locked, passphrase, wrong), { code: 'KEY_FILE' });
  const again = createRecoveryFile(locked, passphrase, 'typed');
  assert.deepEqual(parseRecoveryFile(again.text, passphrase)?.keys, keys);
  await assert.rejects(recover('nothing', 'a shopping list'), { code: 'FILE_FORMAT' });
  const named = { dir: join(community.dir, 'nothing'), text: '', file: 'list.txt' };
  await assert.rejects(recoverHome(named), { message: /^list.txt is/, data: { file: 'list.txt' } });
  assert.ok(!existsSync(join(community.dir, 'nothing')));
});

test("the operator's block becomes the checkpoint", async () => {
  const tip = community.view.tip();
  const checkpoint = { height: String(tip.height), hash: toHex(tip.hash) };
  await assert.rejects(my('my_trust', { ...checkpoint, hash: 'abc' }), { code: 'USAGE' });
  await my('my_trust', checkpoint);
  assert.deepEqual(readSettings(dir).checkpoint, checkpoint);
  await until(
    'a later block',
    () => BigInt(program.status.proved?.height ?? 0) > tip.height || undefined,
    PATIENCE_MS,
  );
});

test('a member of a sharing community has no money steps, and moves out without any', async (t) => {
  const meter = { number: '000000000001', publicKey: toHex(person('ann meter').key) };
  const ann = {
    publicKey: toHex(person('ann').key),
    balance: '0',
    pMaxImport: '17',
    pMaxExport: '17',
    meter,
  };
  const change = { markets: [{ id: 'share', mechanism: 'sharing' }], accounts: [ann] };
  const sharing = await Community.open({ homes: [], rate: 1, nodes: { v1: undefined }, change });
  t.after(() => sharing.close());
  const folder = sharing.folder('ann', { uses: 0.1, makes: 0 });
  const home = await sharing.start(folder);
  const call = connectOwner(home, folder);
  await until('the chain', () => home.status.money ?? undefined, PATIENCE_MS);
  assert.deepEqual(
    (await call('my_first_day', {})).steps.map(({ step }) => step),
    ['meter', 'reading', 'bill'],
  );
  await call('my_move_out_set', { state: 'started' });
  const { isInvoiced, openUntil, billedUntil } = await call('my_move_out', {});
  assert.deepEqual([isInvoiced, openUntil, billedUntil], [true, null, null]);
  await call('my_move_out_set', { state: 'finished' });
  assert.equal((await call('my_first_day', {})).isMovedOut, true);
  await call('my_move_out_set', { state: 'none' });
  await until('the meter', () => home.status.meter.heardAt, PATIENCE_MS);
});

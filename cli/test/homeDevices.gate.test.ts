// A running home with a battery and a car, as their owner has it: real servers for MQTT and web,
// reports that are published and posted, and the commands.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { Aedes } from 'aedes';
import type { SentTarget, ShownPlan } from '../../home/src/devices/running.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { askRunning } from '../../home/src/serve/door.js';
import { closed, webServer } from '../../home/test/alertServers.js';
import { Community } from '../../home/test/community.js';
import type { Look } from '../../test/support/until.js';
import * as home from '../src/commands/home.js';
import { runCommand } from './run.js';

const SECRET = 'open-sesame';
const BATTERY = { capacityKwh: 100, mostKw: 5, wearPerKwh: '0.04' };
/** It cannot be charged within a day, whenever the test runs. */
const CAR = { pluggedFrom: '18:00', readyBy: '07:00', needsKwh: 90, mostKw: 3 };

async function folder(t: TestContext) {
  const community = await Community.open({
    homes: ['ann'],
    rate: 'step',
    nodes: { v1: undefined },
  });
  t.after(() => community.close());
  // 2 kW are over, day and night.
  const dir = community.folder('ann', { uses: 0.1, makes: 0.6 });
  const { settings } = homePaths(dir);
  const plain = JSON.parse(readFileSync(settings, 'utf8')) as object;
  return {
    ...{ community, dir },
    set: (devices: object) => writeFileSync(settings, JSON.stringify({ ...plain, devices })),
    secret: (file: string, text: string) => writeFileSync(join(dir, file), text, { mode: 0o600 }),
    run: (...args: string[]) => runCommand([home], ['home', ...args, '--dir', dir]),
  };
}

async function broker(t: TestContext) {
  const targets: SentTarget[] = [];
  const aedes = await Aedes.createBroker({
    authenticate: (_client, name, secret, done) =>
      done(null, name === 'ann' && secret?.toString() === SECRET),
  });
  aedes.on('publish', ({ topic, payload }) => {
    if (topic === 'cellar/battery/target') targets.push(JSON.parse(payload.toString()));
  });
  const server = createServer((socket) => void aedes.handle(socket));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  t.after(() => closed(aedes).then(() => closed(server)));
  const say = (topic: string, value: object): void => {
    const packet = { cmd: 'publish', qos: 0, dup: false, retain: false } as const;
    aedes.publish({ ...packet, topic, payload: JSON.stringify(value) }, () => undefined);
  };
  return { server: `mqtt://127.0.0.1:${(server.address() as AddressInfo).port}`, targets, say };
}

test('targets go out, reports come back, and the owner is told what goes wrong', async (t) => {
  const { community, dir, set, secret, run } = await folder(t);
  const [{ server, targets, say }, web] = [await broker(t), await webServer()];
  t.after(() => web.stop());
  secret('mqtt', SECRET);
  secret('hook', `http://ann:${SECRET}@${web.address}/${SECRET}`);
  const mqtt = { server, user: 'ann', passwordFile: 'mqtt', topic: 'cellar' };
  set({ battery: BATTERY, car: CAR, mqtt, webhookFile: 'hook' });
  const log: string[] = [];
  const program = await community.start(dir, log);
  // A battery that reports, and whose counters never move.
  const stuck = { percent: '55.5', chargedKwh: 812.4, dischargedKwh: 730 };
  let isReporting = true;
  const advanceUntil = <T>(what: string, look: Look<T>): Promise<T> =>
    community.advanceUntil(what, () => {
      if (isReporting) say('cellar/battery/report', stuck);
      return look();
    });
  const logged = (words: RegExp) =>
    advanceUntil(String(words), () => log.find((line) => words.test(line)));
  const post = (device: string, body: object) =>
    askRunning(homePaths(dir), `/devices/${device}`, body) as Promise<{
      target?: SentTarget | null;
      error?: { code: string; message: string };
    }>;

  const isSun = ({ reason, powerW, meterLeastW, meterMostW }: SentTarget) =>
    reason === 'surplus' && Math.abs(powerW - 2000) < 100 && meterLeastW === 0 && meterMostW === 0;
  const target = await advanceUntil('a target', () => targets.find(isSun));
  assert.match(target.until, /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/);
  await advanceUntil('a post', () => web.got.find(({ body }) => isSun(JSON.parse(body))));
  const printed = (command: string, words: RegExp) =>
    advanceUntil(command, async () => words.exec((await run(command)).out)?.[0]);
  await printed('plan', /\d\d:\d\d +56 % +[\d.]+ +stores surplus energy from the roof/);
  await printed('plan', /\nTimes are in the time zone UTC\.\n$/);
  await printed('status', /battery +56 % full; .*\ncar +no report received yet/);
  await logged(
    /battery does not follow its power targets: .* asked to take 0\.\d+ kWh but took 0 kWh/,
  );

  const { error } = await post('battery', { ...stuck, percent: 140 });
  assert.equal(error?.code, 'FILE_FORMAT');
  assert.match(error.message, /^percent: expected a number from 0 to 100; a report of the battery/);
  const plugged = { plugged: true, chargedKwh: 0 };
  const charging = async () => (await post('car', plugged)).target ?? undefined;
  assert.equal((await advanceUntil('a target of the car', charging)).device, 'car');
  const planned = async () => {
    await charging();
    const plan = JSON.parse((await run('plan', '--json')).out) as ShownPlan;
    return plan.periods[1]?.car?.energy === '0.75' ? plan : undefined;
  };
  const { attention } = await advanceUntil('a plan of the car', planned);
  assert.match(attention.join(), /the car will be [\d.]+ kWh short at \S+T07:00:00Z/);

  isReporting = false;
  await logged(/the battery has sent no report since .*, so it gets no power targets/);
  await printed(
    'status',
    /no report since [\d-]{10} [\d:]{8}, .*\nTimes are in the time zone UTC/s,
  );
  await advanceUntil('silence', () => program.status.devices?.[0]?.isSilent || undefined);
  assert.equal((await post('battery', {})).error?.code, 'FILE_FORMAT');
  assert.match(program.status.attention.join(), /battery has sent no report/);
  assert.ok(!`${log}${JSON.stringify(program.status)}`.includes(SECRET));
});

test('a heat pump, an appliance and a generator get targets and a plan', async (t) => {
  const { community, dir, set, run } = await folder(t);
  // Their hours are the whole day, so the test does not depend on the time.
  const load = { from: '00:00', readyBy: '00:00', needsKwh: 1, mostKw: 1 };
  set({ heatPump: load, appliance: load, generator: { mostKw: 3, costPerKwh: '0.001' } });
  await community.start(dir, []);
  const reports = {
    heatPump: { usedKwh: 20 },
    appliance: { loaded: true, usedKwh: 5 },
    generator: { generatedKwh: 7 },
  };
  const post = async ([device, body]: [string, object]): Promise<SentTarget | null> =>
    (
      (await askRunning(homePaths(dir), `/devices/${device}`, body)) as {
        target: SentTarget | null;
      }
    ).target;
  const planned = async (): Promise<string | undefined> => {
    const targets = await Promise.all(Object.entries(reports).map(post));
    const { out } = await run('plan');
    // The feed-in price exceeds this generator's cost, so it exports.
    const isWhole = !targets.includes(null) && Number(targets[2]?.powerW) < 0;
    return isWhole ? /Heat pump\n.*Appliance\n.*Generator\n/s.exec(out)?.[0] : undefined;
  };
  await community.advanceUntil('targets and a plan of all three', planned);
  assert.match((await run('status')).out, /\nappliance +\S.*\nheat pump +\S.*\ngenerator +\S/);
});

test('settings that cannot be are refused, and a home without devices has no plan', async (t) => {
  const { community, dir, set, secret, run } = await folder(t);
  const plain = readFileSync(homePaths(dir).settings);
  secret('hook', `ftp://${SECRET}`);
  const battery = BATTERY;
  for (const [devices, code, words] of [
    [{}, 'FILE_FORMAT', /devices: expected at least one of "battery", "car", /],
    [{ car: { ...CAR, readyBy: '24:30' } }, 'FILE_FORMAT', /readyBy: expected a time of day/],
    [{ battery: { ...battery, wearPerKwh: '0.0401' } }, 'AMOUNT_GRAMMAR', /wearPerKwh: at most 3/],
    [
      { battery, mqtt: { server: `mqtt://ann:${SECRET}@127.0.0.1` } },
      'FILE_FORMAT',
      /user and password separately/,
    ],
    [{ battery, webhookFile: 'none' }, 'KEY_FILE', /write the URL that receives power targets/],
    [{ battery, webhookFile: 'hook' }, 'FILE_FORMAT', /must begin with https:/],
  ] as const) {
    set(devices);
    await assert.rejects(community.start(dir), (error: Error & { code: string }) => {
      assert.equal(error.code, code);
      assert.match(error.message, words);
      return !error.message.includes(SECRET);
    });
  }
  writeFileSync(homePaths(dir).settings, plain);
  const program = await community.start(dir);
  assert.ok(!('devices' in program.status));
  const { code, message } = await run('plan');
  assert.equal(code, 'NOT_FOUND');
  assert.match(message, /no device to plan: describe it under "devices" in home.json/);
});

// `busbar home connect evcc`, and a running home that drives a mock of evcc.
import assert from 'node:assert/strict';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { openMeter } from '../../home/src/meters/open.js';
import { toHex } from '../../core/src/bytes.js';
import { HOUR_MS, MINUTE_MS } from '../../core/src/time.js';
import { EvccApi } from '../../home/src/devices/evcc/api.js';
import { type CarAtPoint, createCarReport } from '../../home/src/devices/evcc/car.js';
import type { ShownPlan } from '../../home/src/devices/running.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { changeSettings, readSettings } from '../../home/src/folder/settings.js';
import { RunningSignal } from '../../home/src/run/signal.js';
import { askRunning } from '../../home/src/serve/door.js';
import { Community } from '../../home/test/community.js';
import { MockEvcc } from '../../home/test/evccServer.js';
import { person } from '../../state/test/harness.js';
import { until } from '../../test/support/until.js';
import * as home from '../src/commands/home.js';
import { runCommand } from './run.js';

const PATIENCE_MS = 180_000;
const waitFor = (what: string, holds: () => unknown) =>
  until(what, async () => (await holds()) || undefined, PATIENCE_MS);

async function setUp(t: TestContext, change: object = {}) {
  const nodes = { v1: undefined };
  const community = await Community.open({ homes: ['ann'], rate: 1, nodes, change });
  const evcc = await MockEvcc.start();
  t.after(() => community.close().finally(() => evcc.close()));
  const dir = community.folder('ann', { uses: 0.1, makes: 0 });
  const run = (...args: string[]) => runCommand([home], ['home', ...args, '--dir', dir]);
  // As copied from a browser.
  const address = `${evcc.url}/#/`;
  const connect = (...args: string[]) => run('connect', 'evcc', address, ...args);
  /** The battery is far below its reserve; the car's deadline is far off, inside a period. */
  const start = async (more: object = {}, left: object = {}) => {
    await connect();
    const { devices } = readSettings(dir);
    const readyBy = new Date(Date.now() + 6 * HOUR_MS + 7 * MINUTE_MS).toTimeString().slice(0, 5);
    changeSettings(dir, {
      devices: {
        battery: { ...devices?.battery, reservePercent: 90 },
        car: { ...devices?.car, readyBy },
        evcc: { ...devices?.evcc, everySeconds: 0.05, ...more },
        ...left,
      },
    });
    return community.start(dir);
  };
  /** The roof's meter reads the state too, but at most once meanwhile. */
  const passTurns = (): Promise<unknown> => {
    const reads = evcc.reads + 3;
    return waitFor('turns', () => evcc.reads >= reads);
  };
  const listPlans = (): string[] => evcc.commands.filter((one) => one.includes('/plan/'));
  return { community, evcc, dir, run, connect, start, passTurns, listPlans };
}

test('connect shows what evcc has, and bills by its meter only on request', async (t) => {
  const { evcc, dir, run, connect } = await setUp(t);
  assert.equal((await connect('--meter')).code, 'CONFIG', 'there is no export register');
  assert.equal(readSettings(dir).devices, undefined);
  evcc.grid.returnEnergy = 77;
  const { out } = await connect();
  assert.match(out, /grid +0\.4 kW; not used for billing without --meter/);
  assert.match(out, /battery +10 kWh, 4 % full; modes normal, hold, charge/);
  assert.match(out, /car +charging point 1 \(Carport\), 1\.4 kW to 11 kW/);
  assert.match(out, /check them in home\.json.*:\n +devices\.battery\.mostKw: 5/);
  const { meter, roof, devices } = readSettings(dir);
  assert.equal(meter.kind, 'simulated');
  assert.match(JSON.stringify(roof), /"pv\.0\.energy".*"pv\.1\.energy"/);
  assert.deepEqual(evcc.commands, []);

  const own = { ...devices, battery: { capacityKwh: 9, mostKw: 3 } };
  changeSettings(dir, { devices: own });
  assert.deepEqual(JSON.parse((await connect('--meter', '--json')).out).assumed, {});
  assert.equal(readSettings(dir).devices?.battery?.mostKw, 3);
  assert.match(JSON.stringify(readSettings(dir).meter), /"grid\.energy".*"grid\.returnEnergy"/);
  assert.match((await connect()).out, /grid +0\.4 kW; "meter" in home\.json reads evcc, and stays/);

  const moved = await MockEvcc.start();
  t.after(() => moved.close());
  changeSettings(dir, {
    roof: { kind: 'poll', export: { url: `${evcc.url}/api/state`, path: 'pv.1.energy' } },
  });
  await run('connect', 'evcc', moved.url);
  const after = readSettings(dir);
  assert.ok(!JSON.stringify(after).includes(`${evcc.url}/`), 'nothing reads the old address');
  assert.match(JSON.stringify(after.meter), /"grid\.energy".*"grid\.returnEnergy"/);
  assert.doesNotMatch(JSON.stringify(after.roof), /pv\.0/, "the owner's choice of inverter stays");
});

test('the roof never falls when one inverter goes to sleep', async (t) => {
  const { evcc, dir, connect } = await setUp(t);
  const sum = { kind: 'poll', export: { url: `${evcc.url}/api/state`, path: 'pvEnergy' } };
  changeSettings(dir, { roof: sum });
  const awake = evcc.inverters;
  evcc.inverters = [{ energy: 830.25 }, {}];
  assert.match((await connect()).out, /roof .*not changed.*connect again in daylight/);
  evcc.inverters = awake;
  await connect();
  const values: (bigint | string)[] = [];
  const meter = await openMeter(readSettings(dir).roof ?? assert.fail(), {
    dir,
    now: Date.now,
    take: ({ exportWh }: { exportWh: bigint }) => values.push(exportWh),
    trouble: () => values.push('no value'),
  } as never);
  t.after(() => meter.close());
  for (const inverters of [[{ energy: 831 }, {}], [{ energy: 832 }, { energy: 120 }], awake]) {
    const count = values.length;
    await waitFor('a value', () => values.length > count);
    await setImmediate();
    evcc.inverters = inverters;
    meter.readAgain?.();
  }
  assert.deepEqual(values, [950_250n, 'no value', 952_000n]);
});

test('connect reads the old form, keeps a token private and refuses to guess', async (t) => {
  const { evcc, dir, run, connect } = await setUp(t);
  Object.assign(evcc, { isOld: true, token: 'open-sesame' });
  evcc.battery.controllable = false;
  evcc.loadpoints.push({ ...evcc.point, chargerFeatureHeating: true });
  evcc.loadpoints.push({ ...evcc.point, title: 'Garage', phasesConfigured: 3 });
  assert.equal((await connect()).code, 'RPC_UNREACHABLE');
  const token = ['--token-file', join(dir, 'token.txt')] as const;
  writeFileSync(token[1], 'open-sesame\n');
  assert.equal((await connect(...token)).code, 'USAGE', 'there are two charging points');
  assert.equal((await connect(...token, '--loadpoint', '2')).code, 'USAGE', 'it is a heat pump');
  assert.match((await connect(...token, '--loadpoint', '3')).out, /\(Garage\), 4\.1 kW to 11 kW/);
  const { devices, roof } = readSettings(dir);
  const expected = { tokenFile: 'keys/evcc', batteryModes: ['normal'], loadpoint: 3 };
  assert.deepEqual(devices?.evcc, { url: evcc.url, loadpointTitle: 'Garage', ...expected });
  assert.match(JSON.stringify(roof), /"result\.pv\.0\.energy"/);
  assert.equal(statSync(join(dir, 'keys/evcc')).mode & 0o077, 0);
  assert.doesNotMatch(readFileSync(homePaths(dir).settings, 'utf8'), /sesame/);
  evcc.battery.soc = 140;
  assert.equal((await connect()).code, 'FILE_FORMAT');
  assert.equal((await run('connect', 'evcc', evcc.url.replace('//', '//a:b@'))).code, 'USAGE');
});

test('the home uses only controls that end by themselves, and releases the battery', async (t) => {
  const { evcc, dir, run, start, passTurns, listPlans } = await setUp(t);
  const program = await start();
  await waitFor('charging', () => evcc.mode === 'charge');
  assert.match(listPlans().join(), /^POST vehicles\/golf\/plan\/soc\/64\/[\d-]+T[\d:]+Z$/);
  const readPlan = async () => JSON.parse((await run('plan', '--json')).out) as ShownPlan;
  await waitFor("evcc's hour of charging in the home's plan", async () => {
    const { periods } = await readPlan();
    const kWh = periods.reduce((sum, { car }) => sum + Number(car?.energy), 0);
    return periods[0]?.battery?.mode === 'charge' && Math.abs(kWh - 11.04) < 0.01;
  });
  const report = { percent: 50, chargedKwh: 0, dischargedKwh: 0 };
  const answer = await askRunning(homePaths(dir), '/devices/battery', report);
  assert.match(JSON.stringify(answer), /evcc reports the battery/);

  // A mode that arrives between expiry and evcc's next cycle would never expire.
  evcc.isBetweenCycles = true;
  // The mock refuses modes for a moment, since one may be on its way already.
  evcc.battery.controllable = false;
  evcc.expireMode();
  await passTurns();
  evcc.battery.controllable = true;
  await passTurns();
  assert.equal(evcc.external, 'unknown');
  evcc.isBetweenCycles = false;
  await waitFor('charging after the expiry', () => evcc.external === 'charge');

  await run('pause');
  await waitFor('the normal mode', () => evcc.mode === 'normal');
  await waitFor('a plan without modes', async () =>
    (await readPlan()).periods.every(({ battery }) => battery?.mode === 'normal'),
  );
  await run('resume');
  await waitFor('charging after the pause', () => evcc.mode === 'charge');
  await program.close();
  assert.equal(evcc.external, 'unknown');
  const kinds = new Set(evcc.commands.map((one) => one.replace(/\/soc\/.*/, '')));
  const expected = ['DELETE batterymode', 'POST batterymode/charge', 'POST vehicles/golf/plan'];
  assert.deepEqual([...kinds].sort(), expected);
  assert.equal(listPlans().length, 1);
});

test("the owner's settings in evcc come first, and the home says so", async (t) => {
  const { evcc, start, passTurns, listPlans } = await setUp(t);
  const ownPlan = new Date(Date.now() + 9 * HOUR_MS).toISOString();
  Object.assign(evcc, { mode: 'hold', isOld: true });
  Object.assign(evcc.point, { effectivePlanTime: ownPlan, effectivePlanSoc: 80 });
  const program = await start();
  const waitForNote = (words: RegExp) =>
    waitFor(String(words), () => words.test(program.status.attention.join()));
  await waitForNote(/does not switch the battery to "charge" while evcc's own settings/);
  Object.assign(evcc.point, { effectivePlanTime: null, effectivePlanSoc: 0 });
  await passTurns();
  assert.deepEqual(evcc.commands, [], 'a plan that the owner deleted stays deleted');

  evcc.point.connected = false;
  await passTurns();
  Object.assign(evcc.point, { connected: true, mode: 'off', vehicleName: '', limitEnergy: 8 });
  await waitForNote(/switched off in evcc/);
  evcc.point.mode = 'eco';
  await waitForNote(/does not know evcc's charging mode "eco"/);
  await waitFor('a plan', () => listPlans().length > 0);
  evcc.point.mode = 'smart';
  await waitFor('no warning', () => !/charging mode/.test(program.status.attention.join()));
  assert.match(listPlans().join(), /^POST loadpoints\/1\/plan\/energy\/8\//);

  evcc.battery.controllable = false;
  evcc.mode = 'normal';
  await waitForNote(/did not accept the battery mode "charge"/);
  evcc.close();
  await waitForNote(/evcc: .*does not respond/);
});

test("a held battery is released for evcc's grid charging, and after a power cut", async (t) => {
  const { community, evcc, dir, run, start, passTurns, listPlans } = await setUp(t);
  // A car that charges at full power is a demand from the first period on.
  evcc.point.mode = 'now';
  // The owner's earlier MQTT setup has no device left, and is not used.
  const mqtt = { server: evcc.url.replace('http', 'mqtt') };
  const program = await start({ batteryModes: ['normal', 'hold'] }, { mqtt });
  await waitFor('holding', () => evcc.mode === 'hold');
  evcc.isGridCharging = true;
  await waitFor('the release', () => evcc.external === 'unknown');
  await waitFor('a note', () => /during evcc's grid charging/.test(`${program.status.attention}`));
  evcc.isGridCharging = false;
  await waitFor('holding again', () => evcc.applied === 'hold' && evcc.external === 'hold');

  evcc.isStarting = true;
  await waitFor('one note', () => `${program.status.attention}` === 'evcc is still starting');
  evcc.crash();
  await program.close();
  await run('pause');
  evcc.isStarting = false;
  // The car's charge level is still that of its last stay.
  Object.assign(evcc.point, { mode: 'pv', vehicleSoc: 100 });
  await community.start(dir);
  await waitFor('the normal mode', () => evcc.applied === 'normal' && evcc.external === 'unknown');
  await passTurns();
  evcc.point.vehicleSoc = 40;
  await waitFor('a plan, although trading is paused', () => listPlans().length > 0);
});

for (const [kind, stored] of [
  ['connected now', {}],
  ['that has only its number', { loadpointTitle: undefined }],
] as const)
  test(`a home ${kind} follows its charging point, and never plans another`, async (t) => {
    const { community, evcc, dir, connect, start, passTurns, listPlans } = await setUp(t);
    Object.assign(evcc.point, { title: 'Garage', connected: false, vehicleName: '' });
    const tenant = { ...evcc.point, title: 'Tenant', connected: true };
    const first = await start(stored);
    await passTurns();
    await first.close();
    evcc.loadpoints.unshift(tenant);
    const program = await community.start(dir);
    await passTurns();
    assert.deepEqual(listPlans(), []);
    evcc.point.connected = true;
    await waitFor('a plan', () => listPlans().length > 0);
    assert.match(listPlans().join(), /^POST loadpoints\/2\/plan\/energy\/[^,]+$/);
    assert.match((await connect()).out, /charging point 2 \(Garage\)/);

    evcc.point.connected = false;
    await passTurns();
    evcc.loadpoints.splice(1, 1, { ...tenant, title: 'Visitors' });
    const note = /no charging point "Garage".*connect/;
    await waitFor('a note', () => note.test(program.status.attention.join()));
    evcc.loadpoints.pop();
    await passTurns();
    assert.equal(listPlans().length, 1);
    assert.equal((await connect()).code, 'USAGE', 'the only one that is left is not assumed');
    assert.match((await connect('--loadpoint', '1')).out, /\(Tenant\)/);
  });

test('charging points with one title are refused, or named in a warning', async (t) => {
  const { evcc, connect, start } = await setUp(t);
  const program = await start();
  evcc.loadpoints.push({ ...evcc.point });
  await waitFor('a note', () => /same title/.test(program.status.attention.join()));
  assert.equal((await connect('--loadpoint', '2')).code, 'CONFIG');
});

test('in a sharing community the car gets its plan, and the battery is left alone', async (t) => {
  const sharing = { markets: [{ id: 'share', mechanism: 'sharing' }], accounts: [] };
  const { evcc, run, connect, start, listPlans } = await setUp(t, sharing);
  assert.match((await connect()).out, /4 % full; not switched in a sharing community/);
  await start();
  await waitFor('a plan', () => listPlans().length > 0);
  assert.match((await run('plan')).out, /A home in a sharing community makes no plan/);
  assert.deepEqual(evcc.commands, listPlans());
});

test('a sharing home asks for no money, and says why its signal fails', async (t) => {
  const meter = { number: '000000000001', publicKey: toHex(person('ann meter').key) };
  const connection = { pMaxImport: '17', pMaxExport: '17', meter };
  const accounts = [{ publicKey: toHex(person('ann').key), balance: '0', ...connection }];
  const markets = [{ id: 'share', mechanism: 'sharing' }];
  const { community, dir, run } = await setUp(t, { markets, accounts });
  assert.equal((await run('topup', '20')).code, 'USAGE');
  const program = await community.start(dir);
  await waitFor('the account', () => program.status.money);
  const { out } = await run('status');
  assert.match(out, /market share, sharing\nmoney +your operator invoices you afterwards/);
  assert.doesNotMatch(out, /top up|not known|trade|orders/);
  assert.match((await run('plan')).out, /^A home in a sharing community makes no plan/);
  t.mock.getter(RunningSignal.prototype, 'attention', () => ['unknown tariff group']);
  assert.match((await run('status')).out, /^! {2}unknown tariff group$/m);
});

test('a car that charges without a pause is recognised in both forms of the API', async (t) => {
  const evcc = await MockEvcc.start();
  t.after(() => evcc.close());
  const api = new EvccApi('.', { url: evcc.url });
  for (const [mode, alwaysCharge, expected] of [
    ['minpv', undefined, true],
    ['pv', undefined, false],
    ['smart', 'on', true],
    ['smart', 'once', true],
    ['smart', 'off', false],
    ['off', 'on', false],
  ] as const) {
    Object.assign(evcc.point, { connected: true, mode, alwaysCharge });
    const [point] = (await api.readState()).loadpoints;
    const report = createCarReport({ car: { needsWh: 12_000n }, point } as CarAtPoint, (ms) => ms);
    assert.equal(report?.charger?.isAlwaysOn, expected, `${mode}, ${alwaysCharge}`);
  }
});

// A running home at a real mosquitto, held to what Home Assistant 2026.12 was seen to require.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { DAY_MS, HOUR_MS } from '../../core/src/time.js';
import { until } from '../../test/support/until.js';
import { MemoryKeep } from '../../client/src/agent/keep.js';
import { MeterPast } from '../../client/src/agent/past.js';
import { listMetered, splitBill } from '../src/alerts/homeAssistant/figures.js';
import { Totals } from '../src/alerts/homeAssistant/totals.js';
import { send } from '../src/alerts/send.js';
import { setUpAlerts } from '../src/alerts/setUp.js';
import { makeFolder } from '../src/folder/durable.js';
import { readSettings } from '../src/folder/settings.js';
import { readTerms } from '../src/folder/terms.js';
import { startHome } from '../src/run/program.js';
import { Community } from './community.js';
import {
  createFolder,
  createSender,
  NEEDS_MOSQUITTO,
  startMosquitto,
  watchTopics,
} from './mosquitto.js';

type Fields = Readonly<Record<string, unknown>>;
interface Config extends Fields {
  readonly components: Readonly<Record<string, Fields>>;
}

/** The units and state classes that Home Assistant accepts for a sensor's device class. */
const ACCEPTED: Readonly<Record<string, readonly [RegExp, readonly unknown[]]>> = {
  energy: [/^kWh$/, ['total', 'total_increasing']],
  power: [/^W$/, ['measurement']],
  monetary: [/^[A-Z]{3}$/, ['total', undefined]],
};

function checkConfig(config: Config, state: Fields): void {
  assert.ok((config.origin as Fields).name && (config.device as Fields).identifiers);
  assert.deepEqual(Object.keys(config.components).sort(), Object.keys(state).sort());
  for (const [key, one] of Object.entries(config.components)) {
    assert.equal(one.value_template, `{{ value_json.${key} }}`);
    assert.match(String(one.unique_id), new RegExp(`^busbar_bb1\\w+_${key}$`));
    if (one.platform !== 'sensor') assert.match(String(state[key]), /^(ON|OFF|null)$/, key);
    else if (one.unit_of_measurement !== undefined)
      assert.ok(state[key] === null || typeof state[key] === 'number', key);
    const accepted = ACCEPTED[String(one.device_class)];
    if (accepted === undefined) continue;
    assert.match(String(one.unit_of_measurement), accepted[0]);
    assert.ok(accepted[1].includes(one.state_class), key);
  }
}

test('a home announces itself, obeys the switch, and leaves a will', NEEDS_MOSQUITTO, async (t) => {
  const server = `mqtt://${await startMosquitto(t)}`;
  const community = await Community.open({ homes: ['anna'], rate: 1, nodes: { v1: undefined } });
  const dir = community.folder('anna', { uses: 0.5, makes: 0 });
  const [list, say] = [await watchTopics(t, server), createSender(server)];
  setUpAlerts(dir, { mqtt: { server } }, undefined);
  const start = () => startHome({ dir, echo: () => undefined });
  let program = await start();
  t.after(() => program.close().finally(() => community.close()));
  const { account } = program;
  const own = `busbar/${account}`;
  const configs = ['', '_figures'].map(
    (end) => `homeassistant/device/busbar_${account}${end}/config`,
  );
  const readLast = (topic: string): Config => JSON.parse(list(topic).at(-1) ?? '{}');
  const wait = (what: string, holds: () => boolean) => until(what, () => holds() || undefined);
  const waitUntil = (state: string) =>
    wait(state, () => list(`${own}/availability`).at(-1) === state);
  await waitUntil('online');

  await wait('the market', () => program.status.market !== null);
  await say('homeassistant/status', 'online');
  await wait('a second announcement', () => list(`${own}/availability`).length >= 2);
  const message = { home: 'anna', account, about: 'test', isOn: true, text: '' } as const;
  await send({ ...message, standing: [] }, 'mqtt', {
    dir,
    settings: readSettings(dir).alerts ?? {},
  });
  await wait('the alert', () => list(`${own}/message`).length > 0);
  for (const topic of configs) {
    assert.ok(list(topic).length >= 2);
    assert.equal(new Set(list(topic)).size, 1, 'an alert changes no document');
    const config = readLast(topic);
    assert.equal(config.availability_topic, `${own}/availability`);
    checkConfig(config, readLast(String(config.state_topic)));
  }
  const figures = readLast(`${own}/figures`);
  assert.equal(figures.balance, Number(program.status.money?.available));
  assert.equal(figures.fromNeighboursKwh, 0);

  const command = String(readLast(configs[1] ?? '').components.paused?.command_topic);
  await say(command, 'OFF', true);
  await say(command, 'ON');
  await wait('the pause', () => readLast(`${own}/figures`).paused === 'ON');
  assert.equal(program.status.isPaused, true);

  await program.close();
  await waitUntil('offline');
  program = await start();
  await waitUntil('online');
  const count = list(`${own}/availability`).length;
  await say('homeassistant/status', 'online');
  await wait('another announcement', () => list(`${own}/availability`).length > count);
  assert.equal(readTerms(dir).paused, true, 'the retained command is ignored');
});

test('totals neither fall nor count twice through corrections, restarts and pruning', (t) => {
  const dir = createFolder(t);
  makeFolder(join(dir, 'state'));
  const update = (today: number, whByDay: Record<number, number>): number | undefined => {
    const periods = Object.entries(whByDay).map(([day, fromGrid]) => ({
      startMs: Number(day) * DAY_MS,
      flows: { fromGrid },
    }));
    new Totals(dir).update(periods, today * DAY_MS + 1);
    return new Totals(dir).shown.fromGrid;
  };
  assert.equal(update(100, { 99: 7 }), 0, 'it begins at zero');
  assert.equal(update(102, { 99: 7, 102: 500 }), 500);
  assert.equal(update(102, { 99: 7, 101: 100, 102: 500 }), 600, 'settled out of order');
  assert.equal(update(103, { 99: 7, 101: 100, 102: 200 }), 600, 'a correction');
  assert.equal(update(103, { 99: 7, 101: 100, 102: 200, 103: 350 }), 650, 'made up');
  assert.equal(update(130, { 102: 200, 103: 350, 130: 50 }), 700, 'old days are closed');
  assert.equal(update(104, { 102: 200, 103: 350 }), 700, 'the time went back');
  assert.equal(update(300, { 300: 1, 900: 5 }), 701, 'after a long break');
  rmSync(join(dir, 'state', 'energy-totals.json'));
  assert.equal(update(300, { 300: 1 }), 0);
});

test("the meter's totals include a break of the home, but no exchange of the meter", () => {
  const past = new MeterPast(new MemoryKeep());
  const whByHour = { 1: 100, 2: 600, 6: 1800, 8: 9_000_000, 9: 9_000_010, 11: 5, 12: 25 };
  for (const [hour, wh] of Object.entries(whByHour))
    past.add({ endMs: Number(hour) * HOUR_MS, importWh: BigInt(wh), exportWh: 0n });
  const imports = listMetered(past, HOUR_MS).map(({ flows }) => flows.import);
  assert.deepEqual(imports, [500, 1200, 10, 20]);
});

test('the four flows add up to what the meter counted', () => {
  const bill = { startMs: 0, money: 0n, gridOnly: 0n, importWh: 300n, exportWh: 50n };
  assert.deepEqual(splitBill({ ...bill, boughtWh: 200n, soldWh: 80n }).flows, {
    fromNeighbours: 200,
    fromGrid: 100,
    toNeighbours: 50,
    toGrid: 0,
  });
});

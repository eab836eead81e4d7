// Home Assistant's sensors as a meter, against a mock of its REST API.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { DAY_MS } from '../../core/src/time.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { until } from '../../test/support/until.js';
import { readFirstValue } from '../src/meters/firstValue.js';
import { listEnergySensors } from '../src/meters/homeAssistant.js';
import { openMeter } from '../src/meters/open.js';
import { behindForm, meterForm } from '../src/meters/settings.js';
import { MockStates } from './homeAssistantStates.js';

const states = new MockStates();
const server = createServer((request, response) =>
  states.serve(request, response, request.url?.startsWith('/core/') ? '/core' : ''),
);
await once(server.listen(0, '127.0.0.1'), 'listening');
after(() => server.close().closeAllConnections());
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
process.env.BUSBAR_SUPERVISOR_URL = url;
const dir = createTempFolder('sensors');
writeFileSync(join(dir, 'token.txt'), `${states.token}\n`);
const METER = { kind: 'homeAssistant', url, tokenFile: 'token.txt', import: 'sensor.in' };

async function read(change: object = {}): Promise<bigint[]> {
  const options = { dir, seconds: 60, advice: '', needs: 'import' } as const;
  const { shown } = await readFirstValue(meterForm.parse({ ...METER, ...change }), options);
  return [shown.importWh, shown.exportWh];
}

test('each sensor is read in its own unit, and tariffs are summed', async () => {
  for (const shown of ['1.001 kWh', '1001.9 Wh', '1.001e-03 MWh', '1001000 mWh']) {
    states.set('sensor.in', shown);
    assert.deepEqual(await read(), [1001n, 0n], shown);
  }
  states.set('sensor.day', '0.0005 kWh');
  states.set('sensor.night', '2.5 Wh');
  const change = { url: `${url}/lovelace/0`, export: ['sensor.day', 'sensor.night'] };
  assert.deepEqual(await read(change), [1001n, 3n]);
});

test('a register that stands still keeps reporting, and an outage is never a zero', async (t) => {
  const heard: (bigint | string)[] = [];
  const meter = await openMeter(meterForm.parse(METER), {
    dir,
    now: Date.now,
    chainAt: (ms) => ms,
    began: { atMs: 0, importWh: 0n, exportWh: 0n },
    everyMs: 1000,
    take: ({ importWh }) => heard.push(importWh),
    trouble: (why) => heard.push(/^sensor\.in: .*"(\w+)"/.exec(why)?.[1] ?? why),
  });
  t.after(() => meter.close());
  await until('the first value', () => heard.pop());
  for (const [i, shown] of ['2 kWh', '2 kWh', 'unavailable', 'unknown kWh', '2001 Wh'].entries()) {
    states.set('sensor.in', shown);
    meter.readAgain?.();
    await until(shown, () => heard[i]);
  }
  assert.deepEqual(heard, [2000n, 2000n, 'unavailable', 'unknown', 2001n]);
});

test('a wrong sensor is refused with advice', async () => {
  for (const shown of ['350 W', '12', '-1 kWh', ' kWh', 'nan kWh', '0x10 kWh']) {
    states.set('sensor.in', shown);
    await assert.rejects(read(), /sensor\.in: .*choose a sensor that counts/, shown);
  }
  await assert.rejects(read({ import: 'sensor.absent' }), /sensor\.absent: .*no such sensor/);
  for (const change of [
    { import: 'sensor.in/../..' },
    { import: ['sensor.in', 'sensor.in'] },
    { import: undefined, export: 'sensor.out' },
    { export: 'sensor.in' },
    { url: undefined },
  ])
    assert.ok(!meterForm.safeParse({ ...METER, ...change }).success, JSON.stringify(change));
  assert.ok(behindForm.safeParse({ kind: 'homeAssistant', export: 'sensor.roof' }).success);
});

const ago = (days: number): string => new Date(Date.now() - days * DAY_MS).toISOString();
const HELPER = { state_class: 'total_increasing', last_period: '0', last_reset: ago(0.01) };
const RESETTING = [
  [{ ...HELPER, next_reset: '2031-01-09T00:00:00+01:00' }, 'resets, next at 2031-01-08T23:00Z'],
  [{ ...HELPER, 'cron pattern': '0 0 * * *' }, 'resets on the schedule "0 0 '],
  [{ ...HELPER, last_period: '12.5' }, `was reset at ${HELPER.last_reset.slice(0, 16)}Z`],
  [{ state_class: 'total', last_reset: ago(300) }, 'was reset at'],
] as const;

test('a sensor that resets is refused and not listed, but one that began once is', async () => {
  process.env.SUPERVISOR_TOKEN = states.token;
  const isListed = async () => (await listEnergySensors()).some(({ id }) => id === 'sensor.in');
  for (const [attributes, reset] of RESETTING) {
    states.set('sensor.in', '6.42 kWh', attributes);
    await assert.rejects(read(), {
      code: 'METER_FAULT',
      message: RegExp(`^sensor.in: .*${reset}`),
    });
    assert.equal(await isListed(), false);
  }
  const begun = [ago(400), '1970-01-01T00:00:00+00:00', null, 'None'];
  for (const attributes of [HELPER, ...begun.map((time) => ({ last_reset: time }))]) {
    states.set('sensor.in', '6.42 kWh', attributes);
    assert.deepEqual([await read(), await isListed()], [[6420n, 0n], true]);
  }
});

test('a home that has such a sensor warns once, and reads it only until it resets', async (t) => {
  const heard: (bigint | string)[] = [];
  const own = { atMs: Date.now() - DAY_MS, importWh: 5000n, exportWh: 0n };
  states.set('sensor.in', '6 kWh', { last_reset: ago(200) });
  const meter = await openMeter(meterForm.parse(METER), {
    dir,
    now: Date.now,
    chainAt: (ms) => ms,
    began: own,
    everyMs: 1000,
    findCounted: () => ({ own }),
    take: ({ importWh }) => heard.push(importWh),
    trouble: (why) => heard.push(/was reset/.exec(why)?.[0] ?? why),
  });
  t.after(() => meter.close());
  await until('the first value', () => heard.includes(6000n));
  for (const days of [200, 0.5]) {
    const { length } = heard;
    states.set('sensor.in', '7 kWh', { last_reset: ago(days) });
    meter.readAgain?.();
    await until('the next turn', () => heard[length]);
  }
  assert.deepEqual(heard, ['was reset', 6000n, 7000n, 'was reset']);
});

test("the add-on's token goes only to the Supervisor", async () => {
  const inAddOn = { url: undefined, tokenFile: undefined };
  states.set('sensor.in', '1 kWh');
  delete process.env.SUPERVISOR_TOKEN;
  await assert.rejects(read(inAddOn), /not running as an add-on/);
  process.env.SUPERVISOR_TOKEN = states.token;
  assert.deepEqual(await read(inAddOn), [1000n, 0n]);
  await assert.rejects(read({ tokenFile: undefined }), /long-lived access token/);
});

test("the list has the registers of a large installation, but not the home's own", async () => {
  process.env.SUPERVISOR_TOKEN = states.token;
  states.set('sensor.in', '1.5 MWh', { friendly_name: 'Grid', state_class: 'total_increasing' });
  states.set('sensor.day', 'unavailable kWh');
  states.set('sensor.night', '350 W', { forecast: 'x'.repeat(2 << 20) });
  states.set('sensor.stored', '5 kWh', { state_class: 'measurement' });
  states.set('sensor.busbar_home_1_meter_import', '5 kWh');
  states.set('number.limit', '5 kWh');
  assert.deepEqual(await listEnergySensors(), [
    { id: 'sensor.in', name: 'Grid', energyWh: '1500000' },
    { id: 'sensor.day', name: 'sensor.day', energyWh: null },
  ]);
});

// Meters over real sockets and serial devices, opened as a home opens them.
import assert from 'node:assert/strict';
import { generateKeyPairSync, sign } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { type TestContext, test } from 'node:test';
import { Aedes } from 'aedes';
import modbus from 'modbus-serial';
import { BadWire, FAULT_NAMES, type Fault } from '../../operator/src/meters/faults.js';
import { type SimulatorOptions, startSimulator } from '../../operator/src/meters/simulator.js';
import { until } from '../../test/support/until.js';
import { noTerminals, terminalPair } from '../../test/terminalPair.js';
import { chainClock } from '../../client/src/agent/clock.js';
import { MemoryKeep } from '../../client/src/agent/keep.js';
import { MeterPast } from '../../client/src/agent/past.js';
import { HomeEvents } from '../../client/src/events.js';
import type { MeterContext, MeterShows, WireCounts } from '../src/meters/meter.js';
import { openMeter } from '../src/meters/open.js';
import { behindForm, meterForm } from '../src/meters/settings.js';
import { Gauge, type GaugeOptions } from '../src/run/gauge.js';
import { closed } from './alertServers.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-wires-'));
test.after(() => rmSync(dir, { recursive: true }));
const SEED = 19;
const SHOWS = { importWh: 1_234_560n, exportWh: 89_010n };
const NUMBER = '000000000161';
const QUICK = { everySeconds: 0.05, waitMs: 150 };

async function opened(t: TestContext, json: object, more: Partial<MeterContext> = {}) {
  const values: Omit<MeterShows, 'atMs'>[] = [];
  const troubles: string[] = [];
  const form = more.needs === 'export' ? behindForm : meterForm;
  const meter = await openMeter(form.parse(json), {
    ...{ dir, now: Date.now, chainAt: (ms) => ms, everyMs: 1000 },
    began: { atMs: 0, importWh: 0n, exportWh: 0n },
    take: ({ importWh, exportWh }) => void values.push({ importWh, exportWh }),
    trouble: (why) => void troubles.push(why),
    ...more,
  });
  t.after(() => meter.close());
  return {
    ...{ meter, values, troubles },
    /** Waits for so many values, and holds every one to that. */
    async shows(expected: object, count = 1): Promise<void> {
      await until(`${count} values`, () => values.length >= count);
      for (const value of values) assert.deepEqual(value, expected, `seed ${SEED}`);
    },
    says: (why: RegExp) => until(`${why}`, () => troubles.some((one) => why.test(one))),
  };
}

const wireWith = (percent: number, faults: readonly Fault[] = FAULT_NAMES): BadWire =>
  new BadWire({ percent, faults, seed: SEED });

async function simulated(t: TestContext, options: Partial<SimulatorOptions>) {
  const simulator = await startSimulator({
    ...{ kind: 'dlt645', port: 'tcp://127.0.0.1:0', baud: 9600, bits: '8N1', everyMs: 5 },
    ...{ addresses: [NUMBER], shows: () => SHOWS, wire: wireWith(0) },
    ...options,
  });
  t.after(simulator.close);
  return simulator;
}

/** The two ends of a wire; the reader's is known once the simulator listens. */
async function endsOf(way: string) {
  const pair = way === 'TCP' ? undefined : await terminalPair();
  if (pair !== undefined) cables.push(pair);
  return { meter: pair?.ends[0] ?? 'tcp://127.0.0.1:0', reader: pair?.ends[1] };
}
const cables: { close(): Promise<void> }[] = [];
test.after(() => Promise.all(cables.map((cable) => cable.close())));

for (const way of ['TCP', 'a serial device'])
  for (const kind of ['dlt645', 'p1', 'sml', 'iec62056'] as const) {
    const skip = way !== 'TCP' && noTerminals;
    test(`${kind} by ${way}, with damaged frames: no other value`, { skip }, async (t) => {
      const ends = await endsOf(way);
      const { port } = await simulated(t, { kind, port: ends.meter, wire: wireWith(20) });
      const timing = kind === 'p1' || kind === 'sml' ? {} : QUICK;
      const { shows } = await opened(t, { kind, port: ends.reader ?? port, ...timing });
      await shows(SHOWS, { dlt645: 5, p1: 30, sml: 30, iec62056: 1 }[kind]);
    });
  }

const COUNTED_AS: Readonly<Record<Fault, keyof WireCounts>> = {
  noise: 'strayBytes',
  half: 'unanswered',
  echo: 'echoes',
  glued: 'damaged',
  checksum: 'damaged',
  address: 'foreign',
  value: 'doubted',
  silence: 'unanswered',
};
for (const fault of FAULT_NAMES)
  test(`DL/T 645: the fault ${fault} is survived and counted`, async (t) => {
    const { port } = await simulated(t, { wire: wireWith(25, [fault]) });
    const { meter, shows } = await opened(t, { kind: 'dlt645', port, address: '161', ...QUICK });
    await until(COUNTED_AS[fault], () => (meter.counts?.[COUNTED_AS[fault]] ?? 0) > 0);
    await shows(SHOWS, 2);
  });

test('meters on one wire take turns, and one that is not there stops no other', async (t) => {
  const shows = (address: string) => ({ importWh: BigInt(address) * 10n, exportWh: 0n });
  const { port } = await simulated(t, { addresses: [NUMBER, '000000000162'], shows });
  const at = (address: string, more = {}) => ({ kind: 'dlt645', port, address, ...QUICK, ...more });
  const absent = await opened(t, at('163'));
  const main = await opened(t, at('161'));
  const roof = await opened(t, at('162', { swapped: true, hasExport: false }), { needs: 'export' });
  const unswapped = await opened(t, at('162', { hasExport: false }), { needs: 'export' });
  await absent.says(/no meter responds at .*: check the address/);
  await main.shows({ importWh: 1610n, exportWh: 0n });
  await roof.shows({ importWh: 0n, exportWh: 1620n });
  await unswapped.says(/reports no export register.*"swapped": true/);
});

async function listening(t: TestContext, server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => void server.close());
  return (server.address() as AddressInfo).port;
}

test('a wire that is missing or speaks another language is named, with what to do', async (t) => {
  const missing = await opened(t, { kind: 'dlt645', port: join(dir, 'ttyUSB0') });
  await missing.says(/ttyUSB0 does not exist: plug the cable in/);
  const { port } = await simulated(t, { kind: 'sml' });
  await (await opened(t, { kind: 'p1', port, waitMs: 200 })).says(
    /data arrives, but no P1 telegram/,
  );
  await (await opened(t, { kind: 'dlt645', port })).says(/this meter sends SML: use the kind sml/);
});

test('a converter that hangs up is called again', async (t) => {
  let calls = 0;
  const server = createServer((socket) => {
    calls++;
    socket.destroy();
  });
  const port = `tcp://127.0.0.1:${await listening(t, server)}`;
  await (await opened(t, { kind: 'sml', port })).says(/the connection was closed/);
  await until('a second call', () => calls > 1);
});

const SDM630 = resolve('examples', 'meters', 'sdm630.json');
/** 1234.56 and 89.01 as float32. */
const INPUTS: Readonly<Record<number, number>> = { 72: 0x449a, 73: 0x51ec, 74: 0x42b2, 75: 0x051f };
const registers = {
  getInputRegister: (address: number) => INPUTS[address] ?? 0,
  getHoldingRegister(address: number) {
    if (address > 3) throw Object.assign(new Error('no such register'), { modbusErrorCode: 2 });
    return address;
  },
};

test('Modbus by TCP: the shipped mapping, tariffs that are added, a wrong register', async (t) => {
  const server = new modbus.ServerTCP(registers, { host: '127.0.0.1', port: 0, unitID: 7 });
  await once(server, 'initialized');
  t.after(() => server.close(() => undefined));
  const { port } = (server as unknown as { _server: Server })._server.address() as AddressInfo;
  const at = (map: string) => ({
    kind: 'modbus',
    port: `tcp://127.0.0.1:${port}`,
    address: 7,
    map,
  });
  await (await opened(t, { ...at(SDM630), ...QUICK })).shows(SHOWS, 2);
  const place = (address: number) => ({ table: 'holding', address, type: 'uint32', unit: 'Wh' });
  const withMap = (map: object) => {
    writeFileSync(join(dir, 'map.json'), `\uFEFF${JSON.stringify(map, null, 1)}\r\n`);
    return opened(t, { ...at('map.json'), ...QUICK });
  };
  await (await withMap({ import: [place(0), place(2)] })).shows({
    importWh: 0x2_0004n,
    exportWh: 0n,
  });
  await (await withMap({ import: place(8) })).says(/holding register 8 cannot be read.*map\.json/);
  await assert.rejects(withMap({ import: { ...place(0), type: 'x' } }), /map.json: import.0.type/);
  await assert.rejects(opened(t, at('none.json')), { code: 'NOT_FOUND' });
});

test('Modbus by a serial device', { skip: noTerminals }, async (t) => {
  const { meter: path, reader: port } = await endsOf('a serial device');
  const server = new modbus.ServerSerial(registers, { path, baudRate: 9600, unitID: 1 });
  await once(server, 'initialized');
  const { shows } = await opened(t, { kind: 'modbus', port, map: SDM630, ...QUICK });
  t.after(() => server.close(() => undefined));
  await shows(SHOWS);
});

/** The answers of a meter with INPUTS, by the register asked for, as on the serial wire. */
const RTU: Readonly<Record<number, string>> = {
  72: '010404449a51ecf346',
  74: '01040442b2051f0d43',
};

test('Modbus: an answer that comes late is not taken for the next register', async (t) => {
  let isLate = true;
  const server = createServer((socket) => {
    const owed: Buffer[] = [];
    socket.on('error', () => undefined);
    socket.on('data', (question: Buffer) => {
      owed.push(Buffer.from(RTU[question.readUInt16BE(2)] ?? '', 'hex'));
      // The first comes with that to the repeated question.
      if (!isLate) socket.write(Buffer.concat(owed.splice(0)));
      isLate = false;
    });
  });
  const port = `tcp://127.0.0.1:${await listening(t, server)}`;
  const settings = { kind: 'modbus', port, map: SDM630, rtuOverTcp: true, ...QUICK };
  await (await opened(t, settings)).shows(SHOWS);
});

test('Modbus: an answer that counts fewer bytes than were asked for is no value', async (t) => {
  const server = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.on('data', (question) =>
      socket.write(Buffer.from(`${question.toString('hex', 0, 4)}0007010402449a51ec`, 'hex')),
    );
  });
  const port = `tcp://127.0.0.1:${await listening(t, server)}`;
  const { values, troubles } = await opened(t, { kind: 'modbus', port, map: SDM630, ...QUICK });
  await until('a value or a trouble', () => values.length + troubles.length > 0);
  assert.deepEqual(values, []);
});

const PASSWORD = 'sesame-1234';
writeFileSync(join(dir, 'password'), `\uFEFF${PASSWORD}\r\n`);

async function broker(t: TestContext) {
  const aedes = await Aedes.createBroker({
    authenticate: (_client, _name, secret, done) => done(null, secret?.toString() === PASSWORD),
  });
  t.after(() => closed(aedes));
  const port = await listening(
    t,
    createServer((socket) => void aedes.handle(socket)),
  );
  const server = `mqtt://127.0.0.1:${port}`;
  return {
    settings: { kind: 'mqtt', server, user: 'home', passwordFile: 'password' },
    subscribed: new Promise((done) => aedes.once('subscribe', done)),
    publish: (topic: string, payload: string, retain = false) =>
      new Promise((done) =>
        aedes.publish({ cmd: 'publish', qos: 0, dup: false, topic, payload, retain }, done),
      ),
  };
}

test('MQTT: a post needs its signature, and a kept one its time', async (t) => {
  const { settings, subscribed, publish } = await broker(t);
  const { publicKey, privateKey } = generateKeyPairSync('ed25519');
  const signedBy = publicKey.export({ format: 'der', type: 'spki' }).subarray(-32).toString('hex');
  const signed = (body: string) =>
    `${sign(null, Buffer.from(body), privateKey).toString('hex')}\n${body}`;
  await publish('meter', signed('{"importKwh": 1}'), true);
  const { shows, says } = await opened(t, { ...settings, topic: 'meter', signedBy });
  await subscribed;
  const body = '{"importKwh": 1234.56, "exportKwh": "89.01"}';
  await publish('meter', '{"importKwh": 2}');
  await publish('meter', signed(body).replace('1234.56', '1234.57'));
  await says(/^meter: the signature/);
  await publish('meter', signed(body));
  await shows(SHOWS);
});

test('MQTT: a topic for each register, as a bare number or inside JSON', async (t) => {
  const { settings, subscribed, publish } = await broker(t);
  await publish('vzlogger/data/chn1/raw', '89010.000000', true);
  const { shows, says } = await opened(t, {
    ...settings,
    import: { topic: 'tele/meter/SENSOR', path: 'ENERGY.Total' },
    export: { topic: 'vzlogger/data/chn1/raw', unit: 'Wh' },
  });
  await subscribed;
  await publish('tele/meter/SENSOR', 'unavailable');
  await says(/^tele\/meter\/SENSOR: the message is not JSON/);
  await publish(
    'tele/meter/SENSOR',
    '{"Time": "2026-12-21T12:00:00", "ENERGY": {"Total": 1234.56}}',
  );
  await shows(SHOWS);
});

test('MQTT: a wrong password is named, and no password is ever said', async (t) => {
  const { settings } = await broker(t);
  writeFileSync(join(dir, 'wrong'), 'open-5678');
  const { says, troubles } = await opened(t, { ...settings, passwordFile: 'wrong', topic: 'a' });
  await says(/check the address, user and password/);
  assert.doesNotMatch(troubles.join(), /open-5678/);
  const { error } = meterForm.safeParse({
    ...settings,
    server: 'mqtt://a:open-5678@b',
    topic: 'a',
  });
  assert.match(error?.message ?? '', /not in the address/);
  assert.doesNotMatch(error?.message ?? '', /open-5678/);
});

test('a home that starts without a node goes on keeping the ends of its periods', async (t) => {
  const { port } = await simulated(t, {});
  const keep = new MemoryKeep();
  const clock = chainClock({ wallStartMs: BigInt(Date.now()), chainStartMs: 0n, rate: 9000 });
  for (const market of [
    { periodMs: 900_000n, params: { readingDeadlineMs: 600_000n } },
    undefined,
  ]) {
    const past = new MeterPast(keep);
    const before = past.since(0).length;
    const gauge = new Gauge({
      ...{ dir, home: { clock }, keep, past, events: new HomeEvents(), onChain: () => undefined },
      settings: meterForm.parse({ kind: 'dlt645', port, ...QUICK }),
      market: (() => market) as GaugeOptions['market'],
    });
    t.after(() => gauge.close());
    await gauge.open({ endMs: 0n, ...SHOWS });
    await until('an end of a period', () => past.since(0).length > before);
    gauge.close();
    assert.equal(new MeterPast(keep).since(0).at(-1)?.importWh, SHOWS.importWh);
  }
});

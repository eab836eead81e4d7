// How registers reach a home, over real HTTP where they do, and what it makes of them at the ends
// of periods.
import assert from 'node:assert/strict';
import { generateKeyPairSync, sign } from 'node:crypto';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import { DAY_MS } from '../../core/src/time.js';
import { MemoryKeep } from '../../client/src/agent/keep.js';
import { MeterPast } from '../../client/src/agent/past.js';
import { HomeEvents } from '../../client/src/events.js';
import { Counter } from '../src/meters/counter.js';
import type { MeterContext, MeterShows } from '../src/meters/meter.js';
import { openMeter } from '../src/meters/open.js';
import { behindForm, meterForm } from '../src/meters/settings.js';
import { Flows } from '../../client/src/my/flows.js';
import { BehindMeters } from '../src/run/behind.js';
import { Gauge, type GaugeOptions } from '../src/run/gauge.js';

const PERIOD_MS = 900_000;
const none = { atMs: 0, importWh: 0n, exportWh: 0n };

function contextOf(take: (registers: MeterShows) => void, troubles: string[] = []): MeterContext {
  const now = (): number => 10 * PERIOD_MS;
  const trouble = (why: string): void => void troubles.push(why);
  return { ...{ dir: '.', now, take, trouble, began: none, everyMs: 1000 }, chainAt: (ms) => ms };
}

/** What a meter showed, and what was made of it; `clock` is that of the chain. */
function counted() {
  const ends: MeterShows[] = [];
  const clock = { nowMs: Number.POSITIVE_INFINITY };
  const counter = new Counter({
    periodMs: () => PERIOD_MS,
    last: undefined,
    onEnd: (registers) => ends.push(registers),
    now: () => 0,
    chainNow: () => clock.nowMs,
    onRetract: () => ends.splice(0),
  });
  const show = (atMs: number, importWh: bigint): void =>
    counter.take({ atMs, importWh, exportWh: 5n });
  return { ends, clock, show };
}

test('a meter that shows 0 while it starts has counted all the same', () => {
  const { ends, show } = counted();
  show(PERIOD_MS - 100_000, 1000n);
  show(PERIOD_MS - 50_000, 0n);
  show(PERIOD_MS + 100_000, 1200n);
  show(PERIOD_MS + 150_000, 1250n);
  assert.deepEqual(ends, [{ atMs: PERIOD_MS, importWh: 1100n, exportWh: 5n }]);
});

test('a meter counts on after a clock that was a year ahead', () => {
  const { ends, clock, show } = counted();
  show(40_000 * PERIOD_MS, 1000n);
  clock.nowMs = 3 * PERIOD_MS;
  show(PERIOD_MS - 100_000, 1000n);
  show(PERIOD_MS + 100_000, 1200n);
  show(PERIOD_MS + 150_000, 1250n);
  assert.deepEqual(
    ends.map(({ importWh }) => importWh),
    [1100n],
  );
});

test('registers at the end of a period lie between what the meter showed around it', () => {
  const { ends, show } = counted();
  show(PERIOD_MS - 100_000, 1050n);
  show(PERIOD_MS - 50_000, 1100n);
  assert.deepEqual(ends, []);
  show(PERIOD_MS + 50_000, 1300n);
  assert.deepEqual(ends, [], 'the value after the end is not confirmed yet');
  show(PERIOD_MS + 100_000, 1350n);
  assert.deepEqual(ends, [{ atMs: PERIOD_MS, importWh: 1200n, exportWh: 5n }]);
  // A new meter counts from its own beginning.
  show(2 * PERIOD_MS + 50_000, 7n);
  assert.equal(ends.length, 1);
});

test('where home.json names the key of a device, only what it signed counts', async () => {
  const { publicKey, privateKey } = generateKeyPairSync('ed25519');
  const signedBy = publicKey.export({ format: 'der', type: 'spki' }).subarray(-32).toString('hex');
  const taken: MeterShows[] = [];
  const settings = meterForm.parse({ kind: 'post', signedBy });
  const meter = await openMeter(
    settings,
    contextOf((registers) => taken.push(registers)),
  );
  const text = '{"importKwh": "1234.5678", "exportWh": 42}';
  const signature = sign(null, Buffer.from(text), privateKey).toString('hex');
  assert.throws(() => meter.post?.(text, undefined), { code: 'BAD_SIGNATURE' });
  assert.throws(() => meter.post?.(text.replace('42', '43'), signature), { code: 'BAD_SIGNATURE' });
  meter.post?.(text, signature);
  assert.deepEqual(taken, [{ atMs: 10 * PERIOD_MS, importWh: 1_234_567n, exportWh: 42n }]);
});

test('what the connection cannot have carried is left out; the next value counts', async () => {
  const known = { endMs: BigInt(PERIOD_MS), importWh: 10_234_000n, exportWh: 0n };
  const events = new HomeEvents();
  const said: string[] = [];
  events.listen((event) => said.push(event.text));
  const keep = new MemoryKeep();
  const clock = { nowMs: 1.5 * PERIOD_MS, now: () => clock.nowMs, rate: 1 };
  const gauge = new Gauge({
    ...{ dir: '.', settings: { kind: 'post' }, home: { clock }, events, keep },
    past: new MeterPast(keep),
    market: () => ({ periodMs: BigInt(PERIOD_MS), params: { readingDeadlineMs: 600_000n } }),
    onChain: () => ({ known, connection: { pMaxImportW: 17_000n, pMaxExportW: 0n } }),
  } as unknown as GaugeOptions);
  await gauge.open(known);
  const post = (importKwh: number) => gauge.post?.(JSON.stringify({ importKwh }), undefined);
  post(10_234.5);
  for (let i = 0; i < 3; i++) assert.throws(() => post(20_000), { code: 'READING_IMPLAUSIBLE' });
  assert.match(
    gauge.wrong ?? '',
    /20000 kWh imported is implausible: .* recorded 10234 kWh, .* 17 kW/,
  );
  assert.equal(said.length, 1);
  clock.nowMs = 2.5 * PERIOD_MS;
  post(10_235);
  assert.deepEqual([gauge.wrong, gauge.counter.newest?.importWh], [undefined, 10_235_000n]);
});

test('a device that shows JSON is asked; what is wrong with its answer is told', async (t) => {
  const server = createServer((_, response) => response.end('{"em": [{"in": 7.25, "out": "x"}]}'));
  await new Promise<void>((done) => void server.listen(0, '127.0.0.1', () => done()));
  t.after(() => server.close());
  const { port } = server.address() as AddressInfo;
  const url = `http://me:secret@127.0.0.1:${port}/?password=secret`;
  const settings = (exported?: object) =>
    meterForm.parse({
      kind: 'poll',
      import: { url, path: 'em.0.in' },
      ...(exported && { export: exported }),
    });
  const shown = await new Promise<MeterShows>((done) => {
    void openMeter(settings(), contextOf(done)).then((meter) => t.after(() => meter.close()));
  });
  assert.equal(shown.importWh, 7250n);
  const trouble = await new Promise<string>((done) => {
    const context = { ...contextOf(() => undefined), trouble: done };
    void openMeter(settings({ url, path: 'em.0.out' }), context).then((meter) =>
      t.after(() => meter.close()),
    );
  });
  assert.match(trouble, /at "em\.0\.out": expected a register value in kWh, not "x"/);
  assert.doesNotMatch(trouble, /secret/);
});

test('meters of roof and battery tell where energy came from', async () => {
  const keep = new MemoryKeep();
  const clock = { nowMs: PERIOD_MS, now: () => clock.nowMs, rate: 1 };
  const flows = new Flows();
  const behind = new BehindMeters({
    ...{ keep, flows, events: new HomeEvents(), periodMs: () => PERIOD_MS, now: clock.now },
    settings: { battery: behindForm.parse({ kind: 'post' }) },
  });
  await behind.open({ ...contextOf(() => undefined), now: clock.now });
  const post = (text: string) => behind.postOf('battery')?.(text, undefined);
  assert.throws(() => post('{"importKwh": 1}'), /exportKwh is missing/);
  assert.equal(behind.postOf('roof'), undefined);
  for (const [i, exportKwh] of [5, 5.1, 5.3, 5.4, 5.7, 5.8].entries()) {
    clock.nowMs = (1 + i / 2) * PERIOD_MS;
    post(JSON.stringify({ exportKwh, importWh: 40 * i }));
  }
  // 400 Wh came out of it in that period, and 80 went in.
  assert.deepEqual(behind.aside?.(2 * PERIOD_MS), { roofWh: undefined, batteryWh: 320n });
  assert.equal(flows.battery.watts(clock.nowMs, 1)?.exportW, 2080);
});

test('what a roof made is known after a restart, and is guessed only for the future', () => {
  const keep = new MemoryKeep();
  const past = new MeterPast(keep, 'roof/');
  past.add({ endMs: 0, importWh: 0n, exportWh: 0n });
  past.add({ endMs: PERIOD_MS, importWh: 0n, exportWh: 500n });
  const { aside } = new BehindMeters({
    ...{ keep, flows: new Flows(), events: new HomeEvents(), periodMs: () => PERIOD_MS },
    ...{ settings: { roof: behindForm.parse({ kind: 'post' }) }, now: () => 2 * DAY_MS + 1 },
  });
  assert.deepEqual(
    [0, 1, 2, 3].map((day) => aside?.(day * DAY_MS).roofWh),
    [500n, undefined, undefined, 500n],
  );
});

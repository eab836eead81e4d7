// One wrong value from a meter adapter changes no period, and true readings still meet their
// deadline. The meter reader is that of homes and gateways; it gets posts, on a clock that the test
// moves.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import { ProtocolError } from '../../core/src/errors.js';
import type { MarketConfig } from '../../core/src/markets.js';
import { chance } from '../../client/src/agent/draw.js';
import { MemoryKeep } from '../../client/src/agent/keep.js';
import { MeterPast } from '../../client/src/agent/past.js';
import { HomeEvents } from '../../client/src/events.js';
import type { ChainMeter } from '../src/meters/carried.js';
import { behindForm, type MeterSettings, meterForm } from '../src/meters/settings.js';
import { Gauge } from '../src/run/gauge.js';
import { listRuns } from '../../test/seed.js';

const PERIOD = 900_000;
const DEADLINE = 600_000;
const TURN = 10_000;
const START_WH = 5_000_000;
const market = { periodMs: BigInt(PERIOD), params: { readingDeadlineMs: BigInt(DEADLINE) } };
const connection = { pMaxImportW: 17_000n, pMaxExportW: 17_000n };

/** A meter reader with its notebook, its clock and its log. */
class Reader {
  readonly keep = new MemoryKeep();
  readonly log: string[] = [];
  readonly events = new HomeEvents();
  /** By period end: the import register, and when it was ready to be sent. */
  readonly readings = new Map<number, { wh: number; readyMs: number }>();
  nowMs = 0;
  chain: ChainMeter | undefined;
  gauge: Gauge;
  readonly #settings: MeterSettings;

  constructor(settings: MeterSettings = { kind: 'post' }) {
    this.#settings = settings;
    this.events.listen((event) => this.log.push(event.text));
    this.gauge = this.#createGauge();
  }

  #createGauge(): Gauge {
    const { keep, events } = this;
    return new Gauge({
      dir: '.',
      settings: this.#settings,
      keep,
      events,
      past: new MeterPast(keep),
      behind: { roof: behindForm.parse({ kind: 'post' }) },
      home: { clock: { rate: 1, now: () => this.nowMs, wallAt: (ms) => ms } },
      market: () => market as MarketConfig,
      onChain: () => this.chain,
      onCounted: (what, { atMs, importWh }) => {
        if (what === 'kept') this.readings.set(atMs, { wh: Number(importWh), readyMs: this.nowMs });
      },
    });
  }

  async start(): Promise<this> {
    this.gauge.close();
    this.gauge = this.#createGauge();
    await this.gauge.open({ endMs: 0n, importWh: 0n, exportWh: 0n });
    return this;
  }

  waitUntil(atMs: number): void {
    while (this.nowMs < atMs) {
      this.nowMs = Math.min(atMs, this.nowMs + TURN);
      this.gauge.check(false);
    }
  }

  post(atMs: number, importWh: number): void {
    this.waitUntil(atMs);
    try {
      this.gauge.post?.(JSON.stringify({ importWh }), undefined);
    } catch (error) {
      if (!(error instanceof ProtocolError) || error.code !== 'READING_IMPLAUSIBLE') throw error;
    }
  }

  /** Posts once a minute, from the present until `untilMs`. */
  follow(untilMs: number, show: (atMs: number) => number): void {
    for (let atMs = this.nowMs + 60_000; atMs <= untilMs; atMs += 60_000)
      this.post(atMs, show(atMs));
  }

  /** The energies that the home's forecasts are made from. */
  get history(): readonly number[] {
    return new MeterPast(this.keep).of(PERIOD).map(({ importWh }) => importWh);
  }

  get warning(): string {
    return this.events.standing.get('meterSilent') ?? '';
  }
}

const startReader = (): Promise<Reader> => new Reader().start();
/** The register of a home that draws 400 W: 100 Wh a period. */
const drawSteadily = (atMs: number): number => START_WH + Math.round(atMs / 9000);
const knowChain = (endMs: number, importWh: number): ChainMeter => ({
  known: { endMs: BigInt(endMs), importWh: BigInt(importWh), exportWh: 0n },
  connection,
});

/** Interpolation rounds to whole Wh. */
function assertSteady(energies: readonly number[]): void {
  assert.ok(energies.length >= 4 && energies.every((wh) => Math.abs(wh - 100) <= 1), `${energies}`);
}

const PERIODS = 8;
const WRONG = {
  high: (wh: number, by: number) => wh + by,
  low: (wh: number, by: number) => wh - by,
  zero: () => 0,
};

/**
 * The power changes in the middle of each period, so a straight line between values near a period
 * end is the true curve, and the energies can be compared exactly.
 */
function drawCurve(draw: (low: number, high: number) => number): (atMs: number) => number {
  const whPer10s = Array.from({ length: PERIODS + 2 }, () => (draw(0, 4) === 0 ? 0 : draw(1, 10)));
  return (atMs) =>
    whPer10s.reduce((sum, rate, i) => {
      const from = Math.max(0, (i - 0.5) * PERIOD);
      return sum + (rate * Math.max(0, Math.min(atMs, (i + 0.5) * PERIOD) - from)) / TURN;
    }, START_WH);
}

for (const { seed, count: runs } of listRuns(Number(process.env.BUSBAR_RUNS ?? 400)))
  test(`one wrong value anywhere leaves every period its true energy, seed ${seed}`, async () => {
    for (let run = 0; run < runs; run++) {
      let draws = 0;
      const draw = (low: number, high: number): number =>
        low + Math.floor(chance(seed, run, draws++) * (high - low + 1));
      const curve = drawCurve(draw);
      const everyMs = TURN * draw(1, 9);
      const firstMs = PERIOD - 3 * everyMs - TURN * draw(0, 5);
      const count = Math.ceil((PERIODS * PERIOD + DEADLINE - firstMs) / everyMs);
      const nearEnd = Math.floor((draw(1, PERIODS) * PERIOD - firstMs) / everyMs) + draw(-1, 2);
      const wrongAt = [0, nearEnd, nearEnd, draw(0, count - 1)][draw(0, 3)] ?? 0;
      const kind = (['high', 'low', 'zero'] as const)[draw(0, 2)] ?? 'high';
      // A value between its neighbours cannot be told from a true one: the error exceeds that.
      const by = draw(3, 9) * 10 ** draw(2, 5);
      const restartAt = draw(0, 1) === 0 ? wrongAt + draw(0, 2) : -1;
      const about = JSON.stringify({ seed, run, everyMs, wrongAt, kind, by, restartAt });
      const reader = await startReader();
      for (let i = 0; i < count; i++) {
        const atMs = firstMs + i * everyMs;
        if (i === restartAt) await reader.start();
        reader.post(atMs, i === wrongAt ? WRONG[kind](curve(atMs), by) : curve(atMs));
      }
      for (let endMs = PERIOD; endMs <= PERIODS * PERIOD; endMs += PERIOD) {
        const { wh = 0, readyMs = 0 } = reader.readings.get(endMs) ?? {};
        assert.equal(wh, curve(endMs), `${about}: the register at ${endMs}`);
        assert.ok(readyMs < endMs + DEADLINE, `${about}: ${endMs} is late`);
      }
    }
  });

test('a wrong value that an adapter repeats for a minute does not confirm itself', async () => {
  const reader = await startReader();
  for (let atMs = 10_000; atMs < 4 * PERIOD; atMs += 20_000) {
    const isWrong = atMs > 2 * PERIOD && atMs < 2 * PERIOD + 80_000;
    reader.post(atMs, isWrong ? START_WH + 4200 : drawSteadily(atMs));
  }
  assert.deepEqual(reader.history, [100, 100]);
  assert.match(reader.log.join('\n'), /5004.2 kWh imported .* was ignored/);
});

test('one value a period: true readings are in time, also across restarts', async () => {
  const reader = await startReader();
  for (let period = 1; period <= 6; period++) {
    reader.post(period * PERIOD + 9000, drawSteadily(period * PERIOD + 9000));
    if (period % 2 === 0) await reader.start();
    reader.waitUntil(period * PERIOD + DEADLINE * 0.6);
    if (period > 1) assert.ok(reader.readings.has(period * PERIOD), `period ${period}`);
  }
});

test('one value a period: a wrong one at any position reaches no reading', async () => {
  for (const wrong of Object.values(WRONG))
    for (let wrongAt = 1; wrongAt <= 5; wrongAt++) {
      const reader = await startReader();
      for (let period = 1; period <= 8; period++) {
        const wh = drawSteadily(period * PERIOD);
        reader.post(period * PERIOD, period === wrongAt ? wrong(wh, 4000) : wh);
      }
      reader.waitUntil(8 * PERIOD + DEADLINE - TURN);
      assert.ok(reader.readings.size >= 5, `${wrong.name} at ${wrongAt}`);
      for (const [endMs, { wh, readyMs }] of reader.readings) {
        assert.equal(wh, drawSteadily(endMs), `${wrong.name} at ${wrongAt}`);
        if (wrongAt > 2) assert.ok(readyMs < endMs + DEADLINE, `${wrong.name} at ${wrongAt}`);
      }
    }
});

test('one value a period: a new peak waits for the next value, only once', async () => {
  const reader = await startReader();
  let wh = START_WH;
  for (const [i, energy] of [0, 100, 100, 2750, 2750, 100, 2750, 100].entries()) {
    wh += energy;
    reader.post((i + 1) * PERIOD, wh);
  }
  const late = [...reader.readings].filter(([endMs, { readyMs }]) => readyMs >= endMs + DEADLINE);
  assert.deepEqual(
    late.map(([endMs]) => endMs / PERIOD),
    [4],
  );
  assert.deepEqual(reader.history, [100, 2750, 2750, 100, 2750]);
});

test('a source polled once a period is asked again in time', {
  timeout: 60_000,
}, async (t) => {
  // 11 kW: far above the usual power of a meter without history.
  const show = (): number => START_WH + (reader.nowMs * 11) / 3600;
  const server = createServer((_, response) => response.end(`${show()}`));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const settings = { kind: 'poll', everySeconds: 900, import: { url, unit: 'Wh' } };
  const reader: Reader = new Reader(meterForm.parse(settings));
  new MeterPast(reader.keep).add({ endMs: PERIOD, importWh: 5_002_750n, exportWh: 0n });
  reader.nowMs = 2 * PERIOD;
  await reader.start();
  t.after(() => reader.gauge.close());
  const waitForValue = async (): Promise<void> => {
    while (reader.gauge.counter.newest?.atMs !== reader.nowMs)
      await pause(5, undefined, { signal: t.signal });
  };
  await waitForValue();
  assert.equal(reader.readings.size, 0);
  reader.waitUntil(2 * PERIOD + DEADLINE / 4);
  await waitForValue();
  assert.equal(reader.readings.get(2 * PERIOD)?.wh, 5_005_500);
});

test('0 for 45 minutes is reported, and leaves no trace in the history', async () => {
  for (const fromMs of [0, 3.2 * PERIOD]) {
    const reader = await startReader();
    reader.chain = knowChain(0, START_WH);
    const show = (atMs: number): number =>
      atMs >= fromMs && atMs < fromMs + 3 * PERIOD ? 0 : drawSteadily(atMs);
    reader.follow(fromMs + 2.9 * PERIOD, show);
    // Where 0 is the first value, the waiting readings are below the chain's.
    reader.gauge.check(fromMs === 0);
    assert.match(reader.warning, /shows 0 kWh imported .* Check the meter adapter/);
    assert.doesNotMatch(reader.warning, /meter replace/);
    reader.follow(10 * PERIOD, show);
    assert.equal(reader.warning, '');
    assertSteady(reader.history);
  }
});

test("a roof's register that shows 0 at night makes no period of its whole total", async () => {
  const reader = await startReader();
  for (let atMs = 60_000; atMs < 12 * PERIOD; atMs += 60_000) {
    reader.waitUntil(atMs);
    const exportWh = atMs > 4 * PERIOD && atMs < 7.5 * PERIOD ? 0 : drawSteadily(atMs);
    reader.gauge.behind.postOf('roof')?.(JSON.stringify({ exportWh }), undefined);
  }
  const made = new MeterPast(reader.keep, 'roof/').of(PERIOD).map(({ exportWh }) => exportWh);
  assertSteady(made);
});

test('registers that stand still and then leap are reported, also across restarts', async () => {
  const reader = await startReader();
  const draw = (atMs: number): number => START_WH + Math.round(atMs / 1800);
  const show = (atMs: number) =>
    draw(atMs > 3 * PERIOD && atMs < 10.8 * PERIOD ? 3 * PERIOD : atMs);
  reader.follow(10 * PERIOD, show);
  await reader.start();
  reader.follow(14 * PERIOD, show);
  const stall =
    /did not change from \S+00:45:00Z to \S+02:42:00Z and then jumped by 3.9 kWh.*busbar correct/;
  assert.match(reader.log.join('\n'), stall);
  assert.deepEqual(new Set(reader.history), new Set([500]));
  await reader.start();
  assert.match(reader.gauge.stalled ?? '', stall);
});

test('an idle home, a large load after it, and a meter of whole kWh are no stalls', async () => {
  const shows = [
    (atMs: number) => START_WH + Math.round((Math.max(0, atMs - 6 * PERIOD) * 22) / 3600),
    (atMs: number) => Math.floor(drawSteadily(atMs) / 1000) * 1000,
  ];
  for (const show of shows) {
    const reader = await startReader();
    reader.follow(24.5 * PERIOD, show);
    assert.deepEqual([reader.log, reader.readings.size], [[], 24]);
  }
});

test('advice: `correct` for a wrong reading, `meter replace` for an exchange', async () => {
  const wrong = await startReader();
  wrong.chain = knowChain(PERIOD, START_WH + 3812);
  wrong.follow(3 * PERIOD, drawSteadily);
  wrong.gauge.check(true);
  assert.match(wrong.warning, /busbar correct, with --end 900000/);
  assert.doesNotMatch(wrong.warning, /replace/);

  const exchanged = await startReader();
  exchanged.chain = knowChain(0, START_WH);
  const show = (atMs: number): number => drawSteadily(atMs) - (atMs > 2 * PERIOD ? START_WH : 0);
  exchanged.follow(6.5 * PERIOD, show);
  assert.match(exchanged.warning, /busbar meter replace/);
  assert.equal(exchanged.readings.get(6 * PERIOD)?.wh, 600, 'the new meter is counted');
  exchanged.chain = knowChain(2 * PERIOD, 200);
  exchanged.follow(7 * PERIOD, show);
  assert.equal(exchanged.warning, '');
});

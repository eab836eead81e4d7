// A simulated meter, for trying things out: its registers are a function of chain time alone, so
// they go on over restarts as those of a real one do. A profile of days repeats itself.
import { resolve } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { DAY_MS } from '../../../core/src/time.js';
import { MAX_HOME_FILE_BYTES } from '../../../core/src/limits.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import { between, chance } from '../../../client/src/agent/draw.js';
import type { Meter, MeterContext, MeterShows } from './meter.js';
import type { SimulatedSettings } from './settings.js';

/** What a home takes from the grid and gives to it, step by step, from midnight UTC on. */
export interface Cycle {
  readonly stepMs: number;
  /** Wh. */
  readonly imports: readonly number[];
  readonly exports: readonly number[];
  /** What the roof makes. */
  readonly roof: readonly number[];
}

const STEP_MS = 900_000;
const STEPS_PER_DAY = DAY_MS / STEP_MS;
const HOURS = 24 / STEPS_PER_DAY;
const DAYS = 7;

/** Sum of a cycle up to a place between its steps. */
function sumTo(values: readonly number[], place: number): number {
  const whole = Math.floor(place);
  let sum = (values[whole] ?? 0) * (place - whole);
  for (let i = 0; i < whole; i++) sum += values[i] ?? 0;
  return sum;
}

/** Wh from the first of all midnights to a moment. */
function countedTo(values: readonly number[], steps: number): number {
  const cycles = Math.floor(steps / values.length);
  const whole = sumTo(values, values.length);
  return cycles * whole + sumTo(values, steps - cycles * values.length);
}

/** Both registers of a meter that counts on from `began`. */
export function registersAt({ stepMs, imports, exports }: Cycle, atMs: number, began: MeterShows) {
  const count = (values: readonly number[]): bigint => {
    const to = countedTo(values, Math.max(atMs, began.atMs) / stepMs);
    return BigInt(Math.floor(to - countedTo(values, began.atMs / stepMs) + 1e-6));
  };
  const importWh = began.importWh + count(imports);
  return { atMs, importWh, exportWh: began.exportWh + count(exports) };
}

/** Each household lives in its own way, or none would have anything for the others. */
export const simulatedHome = (meterNumber: string, roofKw: number): SimulatedSettings => ({
  kind: 'simulated',
  seed: Number(meterNumber.replace(/\D/g, '').slice(-6)),
  roofKw,
});

/** What the roof has made since the first of all midnights. */
export function roofAt({ stepMs, roof }: Cycle, atMs: number): MeterShows {
  return { atMs, importWh: 0n, exportWh: BigInt(Math.floor(countedTo(roof, atMs / stepMs))) };
}

const peak = (hour: number, at: number, width: number): number =>
  Math.exp(-(((hour - at) / width) ** 2) / 2);

/** A made-up week: a base load, mornings, evenings, now and then an oven; a roof under clouds. */
export function madeUp({ seed, roofKw }: Pick<SimulatedSettings, 'seed' | 'roofKw'>): Cycle {
  const draw = (what: string, low: number, high: number): number =>
    between(low, high, chance(seed, what));
  const [baseW, morningW, eveningW] = [
    draw('base', 150, 350),
    draw('morning', 400, 1200),
    draw('evening', 800, 2200),
  ];
  const [morningH, eveningH] = [draw('morning hour', 5, 7), draw('evening hour', 16, 20)];
  const roof: number[] = [];
  const net = Array.from({ length: DAYS * STEPS_PER_DAY }, (_, i) => {
    const hour = ((i + 0.5) * HOURS) % 24;
    const oven = hour > 8 && chance(seed, 'oven', i) < 0.04 ? 1500 : 0;
    const used =
      baseW + morningW * peak(hour, morningH, 0.8) + eveningW * peak(hour, eveningH, 1.5);
    const sun = Math.max(0, Math.sin((Math.PI * (hour - 4)) / 15)) ** 1.5;
    const clouds = between(0.4, 1, chance(seed, 'clouds', Math.floor(i / STEPS_PER_DAY)));
    const noise = between(0.85, 1.15, chance(seed, 'noise', i));
    const made = 850 * roofKw * sun * clouds;
    roof.push(made * HOURS);
    return Math.round((used * noise + oven - made) * HOURS);
  });
  return {
    stepMs: STEP_MS,
    imports: net.map((wh) => Math.max(0, wh)),
    exports: net.map((wh) => Math.max(0, -wh)),
    roof,
  };
}

/**
 * Columns load_kwh and pv_kwh, a line per quarter of an hour from midnight on, whole days; of the
 * household that its column `household` names first. Throws FILE_FORMAT.
 */
export function readCycle(path: string): Cycle {
  const refuse = (why: string): ProtocolError =>
    new ProtocolError('FILE_FORMAT', `${path}: ${why}`, { path });
  let text: string;
  try {
    text = readTextFile(path, MAX_HOME_FILE_BYTES);
  } catch (cause) {
    throw refuse((cause as Error).message);
  }
  const [head = [], ...rows] = text
    .trim()
    .split(/\r?\n/)
    .map((line) => line.split(','));
  const [load, pv, household] = ['load_kwh', 'pv_kwh', 'household'].map((n) => head.indexOf(n));
  if (load === undefined || load < 0) throw refuse('expected the columns load_kwh and pv_kwh');
  const whose = (row: readonly string[]): string | undefined => row[household ?? -1];
  const own = rows.filter((row) => whose(row) === whose(rows[0] ?? []));
  if (own.length === 0 || own.length % STEPS_PER_DAY !== 0)
    throw refuse(`expected whole days of ${STEPS_PER_DAY} lines, not ${own.length} lines`);
  const net = own.map((row, i) => {
    const wh = 1000 * (Number(row[load]) - Number(row[pv ?? -1] ?? 0));
    if (!Number.isFinite(wh)) throw refuse(`line ${i + 2}: expected numbers with a decimal point`);
    return wh;
  });
  return {
    stepMs: STEP_MS,
    imports: net.map((wh) => Math.max(0, wh)),
    exports: net.map((wh) => Math.max(0, -wh)),
    roof: own.map((row) => 1000 * Number(row[pv ?? -1] ?? 0)),
  };
}

export function openSimulated(settings: SimulatedSettings, context: MeterContext): Meter {
  const { profile } = settings;
  const cycle = profile === undefined ? madeUp(settings) : readCycle(resolve(context.dir, profile));
  const show = (): void => {
    try {
      const nowMs = context.now();
      context.take(registersAt(cycle, nowMs, context.began));
      if (cycle.roof.some((wh) => wh > 0)) context.takeRoof?.(roofAt(cycle, nowMs));
    } catch (error) {
      context.trouble((error as Error).message);
    }
  };
  const timer = setInterval(show, context.everyMs);
  show();
  return { about: 'simulated', readAgain: show, close: () => clearInterval(timer) };
}

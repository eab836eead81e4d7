// What flows at the moment, from registers that meters show now and then: the energy of the last
// minutes by their length. A register counts whole Wh, so a shorter while would tell nothing.
import { HOUR_MS } from '../../../core/src/time.js';
import type { Registers } from '../agent/past.js';

/** W. */
export interface Flow {
  /** Of the newest reading, chain ms. */
  readonly atMs: number;
  readonly importW: number;
  readonly exportW: number;
  readonly roofW?: number | undefined;
  readonly batteryW?: number | undefined;
}

type Watts = Pick<Flow, 'atMs' | 'importW' | 'exportW'>;

/** Chain ms that are looked at: 20 W are one Wh. */
const WHILE_MS = 180_000;
/** Readings that are kept of them. */
const KEPT = 12;
/** Some meters tell every quarter of an hour; older than this is not now, wall ms. */
const OLD_MS = 40 * 60_000;
/** Some devices show whole kWh: of such steps nothing can be said. */
const COARSE_WH = 1000n;

/** The newest readings of one meter. */
export class Shown {
  /** Oldest first. */
  #readings: Registers[] = [];

  note(reading: Registers): void {
    const newest = this.#readings.at(-1);
    const before = this.#readings.at(-2);
    if (newest !== undefined && reading.endMs <= newest.endMs) return;
    // The newest one is always there; those before it are some time apart.
    if (before !== undefined && reading.endMs - before.endMs < WHILE_MS / KEPT)
      this.#readings.pop();
    this.#readings.push(reading);
    const from = this.#readings.findLastIndex(({ endMs }) => endMs <= reading.endMs - WHILE_MS);
    this.#readings = this.#readings.slice(Math.max(0, from));
  }

  get newest(): Registers | undefined {
    return this.#readings.at(-1);
  }

  /** undefined: it showed too little, too long ago, or counts anew. */
  watts(nowMs: number, rate: number): Watts | undefined {
    const [first, last] = [this.#readings[0], this.#readings.at(-1)];
    if (first === undefined || last === undefined || first === last) return undefined;
    if (nowMs - last.endMs > OLD_MS * rate || this.#readings.every(isCoarse)) return undefined;
    const hours = (last.endMs - first.endMs) / HOUR_MS;
    const [imported, exported] = [last.importWh - first.importWh, last.exportWh - first.exportWh];
    if (imported < 0n || exported < 0n) return undefined;
    // In these minutes both may have counted; at a moment power has one direction.
    const net = Number(imported - exported) / hours;
    return { atMs: last.endMs, importW: Math.max(0, net), exportW: Math.max(0, -net) };
  }
}

const isCoarse = ({ importWh, exportWh }: Registers): boolean =>
  importWh % COARSE_WH === 0n && exportWh % COARSE_WH === 0n && importWh + exportWh > 0n;

/** The meter of the home, and those of its roof and its battery where there are some. */
export class Flows {
  readonly home = new Shown();
  readonly roof = new Shown();
  readonly battery = new Shown();

  now(nowMs: number, rate: number): Flow | undefined {
    const home = this.home.watts(nowMs, rate);
    if (home === undefined) return undefined;
    const roof = this.roof.watts(nowMs, rate);
    const battery = this.battery.watts(nowMs, rate);
    return {
      ...home,
      // What a roof draws at night is no sun.
      roofW: roof?.exportW,
      batteryW: battery && battery.exportW - battery.importW,
    };
  }
}

// What the meter of a home counted, period by period: what its forecasts are made from.
import { DAY_MS } from '../../../core/src/time.js';
import type { Keep } from './keep.js';
import type { Series } from './series.js';

/** What flowed in a period, Wh. */
export interface Counted {
  /** Chain ms. */
  readonly startMs: number;
  readonly importWh: number;
  readonly exportWh: number;
}

/** What a forecast is asked with. */
export interface ForecastQuery {
  /** Start of the period, chain ms. */
  readonly startMs: number;
  readonly periodMs: number;
  /** What the meter counted in periods of that length, oldest first; some may be missing. */
  readonly past: readonly Counted[];
  /** In W/m², for past and coming days, by chain ms. Only a home with a weather source has it. */
  readonly irradiance?: Series | undefined;
}

/** What the meter showed at a moment: it only ever rises. */
export interface Registers {
  /** Chain ms. */
  readonly endMs: number;
  readonly importWh: bigint;
  readonly exportWh: bigint;
}

export interface Past {
  /** Periods of a length that both ends are known of, oldest first. */
  of(periodMs: number): readonly Counted[];
  add(registers: Registers): void;
  /** Registers that were read after a moment, chain ms. */
  since(atMs: number): readonly Registers[];
}

/** Older days say little about the next one. */
export const PAST_DAYS = 28;
/** Of the meter of the home; others behind it have names of their own. */
const NAME = 'meter/';

interface Cut {
  readonly periodMs: number;
  readonly counted: readonly Counted[];
}

/** Registers as they were read, for PAST_DAYS; they outlive a restart. */
export class MeterPast implements Past {
  readonly #keep: Keep;
  readonly #name: string;
  /** In order of time. */
  #registers: Registers[] = [];
  #cut: Cut | undefined;

  constructor(keep: Keep, name = NAME) {
    this.#keep = keep;
    this.#name = name;
    for (const [kept, value] of keep.entries()) {
      if (!kept.startsWith(name)) continue;
      const [importWh = '0', exportWh = '0'] = value.split(' ');
      const endMs = Number(kept.slice(name.length));
      this.#registers.push({ endMs, importWh: BigInt(importWh), exportWh: BigInt(exportWh) });
    }
    this.#registers.sort((a, b) => a.endMs - b.endMs);
  }

  add(registers: Registers): void {
    const last = this.#registers.at(-1);
    if (last !== undefined && registers.endMs <= last.endMs) return;
    const { endMs, importWh, exportWh } = registers;
    this.#keep.put(`${this.#name}${endMs}`, `${importWh} ${exportWh}`);
    this.#registers.push(registers);
    const first = this.#registers.findIndex((one) => one.endMs >= endMs - PAST_DAYS * DAY_MS);
    const old = this.#registers.slice(0, first);
    if (old.length > 0) {
      this.#keep.drop(old.map((one) => `${this.#name}${one.endMs}`));
      this.#registers.splice(0, old.length);
    }
    this.#cut &&= movedOn(this.#cut, this.#registers);
  }

  /** Drops what was noted while the clock was ahead, or while the meter had stalled. */
  forgetAfter(atMs: number): void {
    const wrong = this.#registers.filter(({ endMs }) => endMs > atMs);
    this.#keep.drop(wrong.map(({ endMs }) => `${this.#name}${endMs}`));
    this.#registers = this.#registers.filter(({ endMs }) => endMs <= atMs);
    this.#cut = undefined;
  }

  since(atMs: number): readonly Registers[] {
    return this.#registers.filter(({ endMs }) => endMs > atMs);
  }

  of(periodMs: number): readonly Counted[] {
    if (this.#cut?.periodMs !== periodMs)
      this.#cut = { periodMs, counted: countedOf(this.#registers, periodMs) };
    return this.#cut.counted;
  }
}

/** After one more reading, without going through all days again. */
function movedOn({ periodMs, counted }: Cut, registers: readonly Registers[]): Cut {
  const [firstMs, lastMs] = [registers[0]?.endMs ?? 0, registers.at(-1)?.endMs ?? 0];
  const since = registers.findLastIndex(({ endMs }) => endMs < lastMs - periodMs) + 1;
  const first = counted.findIndex(({ startMs }) => startMs >= firstMs);
  const kept = first === 0 ? counted : counted.slice(first < 0 ? counted.length : first);
  return { periodMs, counted: kept.concat(countedOf(registers.slice(since), periodMs)) };
}

/** Differences of registers that are one period apart. */
function countedOf(registers: readonly Registers[], periodMs: number): Counted[] {
  const ends = new Map(registers.map((one) => [one.endMs, one]));
  return registers.flatMap(({ endMs, importWh, exportWh }): Counted[] => {
    const before = ends.get(endMs - periodMs);
    // A new meter counts from its own beginning.
    if (before === undefined || importWh < before.importWh || exportWh < before.exportWh) return [];
    return [
      {
        startMs: endMs - periodMs,
        importWh: Number(importWh - before.importWh),
        exportWh: Number(exportWh - before.exportWh),
      },
    ];
  });
}

/** Wh fed in less Wh taken. */
export const netOf = ({ exportWh, importWh }: Counted): number => exportWh - importWh;

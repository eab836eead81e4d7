// What a device has told of itself: how it stands, and what it moved in each period. Its counters
// may begin anew, with each charge or after a restart, so the home keeps sums of its own.
import { largest } from '../../../../core/src/amount.js';
import { DEVICE_SILENT_MS } from '../../../../core/src/limits.js';
import { HOUR_MS } from '../../../../core/src/time.js';
import type { Keep } from '../keep.js';
import { type Counted, MeterPast, netOf } from '../past.js';
import type { Charger } from './car.js';
import type { DeviceName } from './names.js';
import { energyOf } from './slot.js';

export interface Report {
  /** Chain ms. */
  readonly atMs: number;
  /** Its counters: all that it took from the house, and gave to it. */
  readonly takenWh: bigint;
  readonly givenWh: bigint;
  /** Of a battery. */
  readonly storedWh?: bigint | undefined;
  /** A car is plugged in, an appliance is loaded, a heat pump is within its hours. */
  readonly isPlugged?: boolean | undefined;
  /** What a car still needs, where it knows. */
  readonly needsWh?: bigint | undefined;
  readonly charger?: Charger | undefined;
}

/** The newest report, with the home's own sums; `needsWh` is known. */
interface Standing extends Report {
  readonly importWh: bigint;
  readonly exportWh: bigint;
}

export interface HeardOptions {
  readonly name: DeviceName;
  readonly keep: Keep;
  readonly mostW: bigint;
  /** Of a car that is plugged in and does not say. */
  readonly needsWh?: bigint;
  /** When the need of a load that is never unplugged next begins anew, chain ms. */
  readonly findRenewalMs?: ((afterMs: number) => number) | undefined;
}

/** A counter that rises faster than so many times the device's power has jumped. */
const JUMP = 2n;
/** Counters may count in steps so large. */
const STEP_WH = 1000n;
/** In a longer silence a car may have left and come back: better to offer it too much than none. */
const TRIP_MS = 2 * HOUR_MS;

const written = (standing: Standing): string =>
  JSON.stringify(standing, (_, value) => (typeof value === 'bigint' ? String(value) : value));
const read = (text: string): Standing =>
  JSON.parse(text, (_, value) => (typeof value === 'string' ? BigInt(value) : value)) as Standing;

export class Heard {
  readonly #options: HeardOptions;
  readonly #key: string;
  readonly #past: MeterPast;
  #last: Standing | undefined;
  #moved: { readonly of: readonly Counted[]; readonly wh: Map<number, bigint> } | undefined;

  constructor(options: HeardOptions) {
    const { name, keep } = options;
    this.#options = options;
    this.#key = `devices/last/${name}`;
    this.#past = new MeterPast(keep, `devices/${name}/`);
    for (const [key, text] of keep.entries()) if (key === this.#key) this.#last = read(text);
  }

  get last(): Standing | undefined {
    return this.#last;
  }

  /** undefined: it is silent. */
  standing(nowMs: number): Standing | undefined {
    const last = this.#last;
    return last && Math.abs(nowMs - last.atMs) <= DEVICE_SILENT_MS ? last : undefined;
  }

  /** `periodMs` undefined: not known yet. */
  take(report: Report, periodMs: number | undefined): void {
    const { atMs, isPlugged } = report;
    const before = this.#last;
    if (before !== undefined && atMs < before.atMs) this.#past.forgetAfter(atMs);
    const now = this.#after(before, report);
    const isCounted = periodMs !== undefined && this.#count(before ?? now, now, periodMs);
    // A disk is spared: what is lost in a kill comes back with the device's counters.
    if (isCounted || before === undefined || isPlugged !== before.isPlugged)
      this.#options.keep.put(this.#key, written(now));
    this.#last = now;
  }

  /**
   * What it took in a period, less what it gave. 0 before it was first heard and while it is
   * silent: it is a part of the house then. undefined: nobody knows, as of a silence that is over.
   */
  movedIn(startMs: number, periodMs: number, nowMs: number): bigint | undefined {
    const of = this.#past.of(periodMs);
    if (this.#moved?.of !== of)
      this.#moved = { of, wh: new Map(of.map((one) => [one.startMs, -BigInt(netOf(one))])) };
    const [known, last] = [this.#moved.wh.get(startMs), this.#last];
    if (known !== undefined) return known;
    if (last === undefined || startMs + periodMs < (of[0]?.startMs ?? last.atMs)) return 0n;
    if (startMs + periodMs <= last.atMs) return undefined;
    if (this.standing(nowMs) === undefined) return 0n;
    // The meter often tells of a period's end before the device does: the rest went on alike.
    const [begin] = this.#past.since(startMs - 1);
    const heardMs = last.atMs - startMs;
    if (begin?.endMs !== startMs || 2 * heardMs < periodMs) return undefined;
    const wh = last.importWh - begin.importWh - (last.exportWh - begin.exportWh);
    return (wh * BigInt(periodMs)) / BigInt(heardMs);
  }

  #after(before: Standing | undefined, report: Report): Standing {
    const { mostW, needsWh: usualWh } = this.#options;
    const mostWh = STEP_WH + JUMP * energyOf(mostW, report.atMs - (before?.atMs ?? report.atMs));
    const risen = (counter: 'takenWh' | 'givenWh'): bigint => {
      const [was, is] = [before?.[counter] ?? report[counter], report[counter]];
      const wh = is < was ? is : is - was;
      return wh > mostWh ? 0n : wh;
    };
    const takenWh = risen('takenWh');
    const hasStayed = before?.isPlugged === true && report.atMs - before.atMs <= TRIP_MS;
    const renewalMs = before && this.#options.findRenewalMs?.(before.atMs);
    const isRenewed = renewalMs !== undefined && renewalMs <= report.atMs;
    const neededWh = hasStayed ? before.needsWh : usualWh;
    const leftWh = isRenewed ? usualWh : neededWh && largest(0n, neededWh - takenWh);
    return {
      ...report,
      needsWh: report.needsWh ?? leftWh,
      importWh: (before?.importWh ?? 0n) + takenWh,
      exportWh: (before?.exportWh ?? 0n) + risen('givenWh'),
    };
  }

  /** The sums at the ends of periods between two reports; false: there is none. */
  #count(before: Standing, now: Standing, periodMs: number): boolean {
    const gapMs = now.atMs - before.atMs;
    const fromMs = gapMs > Math.max(DEVICE_SILENT_MS, periodMs) ? now.atMs : before.atMs;
    const firstMs = Math.ceil(fromMs / periodMs) * periodMs;
    for (let endMs = firstMs; endMs <= now.atMs; endMs += periodMs) {
      const at = (sum: 'importWh' | 'exportWh'): bigint =>
        now[sum] - ((now[sum] - before[sum]) * BigInt(now.atMs - endMs)) / BigInt(gapMs || 1);
      this.#past.add({ endMs, importWh: at('importWh'), exportWh: at('exportWh') });
    }
    return firstMs <= now.atMs;
  }
}

// What goes wrong in an experiment: reveals that are lost, outages of the centre, and a home that
// cheats (docs/research/experiments.md).
import { sumOf } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MINUTE_MS } from '../../../core/src/time.js';
import { chance } from '../../../client/src/agent/draw.js';
import type { AgentEvent } from '../../../client/src/agent/events.js';
import { type Forecast, middleOf } from '../../../client/src/agent/forecast.js';
import type { Parcel } from '../../../client/src/agent/outbox.js';
import { balanceOf, type HomeProfile, type Profiles } from '../demo/profiles.js';

export interface Cheat {
  /** A home's name, or `exporter` or `importer` for the largest one. */
  readonly home: string;
  /** It bids this multiple of the energy that it expects. */
  readonly factor?: number | undefined;
  /** `missed`: with foresight, the reveals of bids of which its meter will show less than half. */
  readonly withholds?: 'all' | 'missed' | undefined;
}

export interface FaultPlan {
  /** The part of all reveals that never arrive, from 0 to 1. */
  readonly lostReveals?: number | undefined;
  readonly outages?: number | undefined;
  readonly cheat?: Cheat | undefined;
}

/** `off`: the centre makes no blocks. `cut`: it does, but only the first home reaches it. */
type Outage = 'off' | 'cut';

const OUTAGE_MS = 10 * MINUTE_MS;
/** An outage begins this long into a period, when the bids for the next one are sealed. */
const OUTAGE_DELAY_MS = 10_000;

/** Throws USAGE. */
export function findCheat({ homes }: Profiles, name: string): HomeProfile {
  const named = homes.find((home) => home.name === name);
  if (named !== undefined) return named;
  if (name !== 'exporter' && name !== 'importer')
    throw new ProtocolError(
      'USAGE',
      `cheat: there is no home ${name}; write "exporter", "importer" or a name such as ` +
        `"${homes[0]?.name}"`,
    );
  const flow = name === 'exporter' ? 'exportWh' : 'importWh';
  return homes.reduce((a, b) => (sumOf(b[flow]) > sumOf(a[flow]) ? b : a));
}

/** Cuts the run into equal parts, and finds in each the period with the most tradable energy. */
function listBusiestPeriods(profiles: Profiles, parts: number): readonly number[] {
  const busiest = new Map<number, { readonly index: number; readonly boundWh: bigint }>();
  for (let index = 0; index < profiles.periods && parts > 0; index++) {
    const part = Math.floor((index * parts) / profiles.periods);
    const { boundWh } = balanceOf(profiles, index);
    if (boundWh > (busiest.get(part)?.boundWh ?? -1n)) busiest.set(part, { index, boundWh });
  }
  return [...busiest.values()].map(({ index }) => index);
}

export interface FaultOptions extends FaultPlan {
  readonly profiles: Profiles;
  readonly periodMs: number;
  readonly seed: number;
}

export class Faults {
  readonly #options: FaultOptions;
  readonly #cheat: HomeProfile | undefined;
  readonly #outageStarts: readonly number[];
  /** The starts of the periods whose reveals the cheat keeps back. */
  readonly #withheld = new Set<number>();

  constructor(options: FaultOptions) {
    const { profiles, periodMs, cheat, outages = 0 } = options;
    this.#options = options;
    this.#cheat = cheat && findCheat(profiles, cheat.home);
    this.#outageStarts = listBusiestPeriods(profiles, outages).map(
      (index) => profiles.startMs + (index - 1) * periodMs + OUTAGE_DELAY_MS,
    );
  }

  /** The two kinds take turns. */
  findOutage(nowMs: number): Outage | undefined {
    const index = this.#outageStarts.findIndex((ms) => ms <= nowMs && nowMs < ms + OUTAGE_MS);
    if (index < 0) return undefined;
    return index % 2 === 0 ? 'cut' : 'off';
  }

  /** When an outage next ends; infinite if none does. */
  findRecoveryMs(nowMs: number): number {
    return Math.min(...this.#outageStarts.map((ms) => ms + OUTAGE_MS).filter((ms) => ms > nowMs));
  }

  inflateForecast(forecast: Forecast, home: string): Forecast {
    const factor = home === this.#cheat?.name ? this.#options.cheat?.factor : undefined;
    if (factor === undefined) return forecast;
    // The whole range is scaled, so that the bid changes its energy and keeps its price.
    return (query) => {
      const guess = forecast(query);
      if (guess === undefined) return undefined;
      const { low, likely, high } = guess;
      const middle = factor * middleOf(guess);
      return { low: factor * low, likely: factor * likely, middle, high: factor * high };
    };
  }

  noteEvent(event: AgentEvent, home: string): void {
    const { profiles, periodMs, cheat } = this.#options;
    if (event.what !== 'bid' || home !== this.#cheat?.name || !cheat?.withholds) return;
    const flows = event.side === 'sell' ? this.#cheat.exportWh : this.#cheat.importWh;
    const meteredWh = flows[(event.startMs - profiles.startMs) / periodMs] ?? 0n;
    if (cheat.withholds === 'all' || 2n * meteredWh < event.energyWh)
      this.#withheld.add(event.startMs);
  }

  isDropped({ kind, about, fromMs }: Parcel, home: string): boolean {
    const { seed, lostReveals = 0 } = this.#options;
    if (kind !== 'reveal' || about === undefined) return false;
    if (home === this.#cheat?.name && this.#withheld.has(about.startMs)) return true;
    return lostReveals > 0 && chance(seed, home, 'reveal', fromMs) < lostReveals;
  }
}

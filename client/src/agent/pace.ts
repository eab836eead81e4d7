// Whether the network is quick enough for sealed bids: one that cannot be opened in time loses its
// bond (settlement 2.2), so homes rather sit a period out. Told by what the newest transactions
// waited; before there are any, by the blocks before the clock starts.
import { quantile } from './quantile.js';

/** Blocks that must fit into the shortest phase: closing, opening, and one that was under way. */
export const BLOCKS_PER_PHASE = 3;

export interface PaceOptions {
  /** Length of the reveal window, wall ms. */
  readonly windowMs: number;
  /** What transactions waited so far, wall ms, oldest first. */
  readonly waits: () => readonly number[];
  /** What an empty block took before the clock started; undefined: not measured. */
  readonly finalityMs: number | undefined;
  /** How many homes contribute to `waits`; 1 if absent. */
  readonly homes?: number;
}

/** About the readings or bids of a period of a few homes: an old one says nothing about now. */
const RECENT = 12;
/**
 * Waits that must fit into the window: that of the opening, and half a block, since the one that
 * closes the orders is under way by then. Six homes at rate 360 (a window of 833 ms) opened all
 * bids with a typical wait of 482 ms; where they opened none, what was given up had waited longer.
 */
const WAITS_PER_WINDOW = 1.5;

/**
 * A bond is worth the gain of many periods, so occasional stalls count too: this quantile of the
 * recent waits must fit into the window. Of twelve waits it is the second longest.
 */
const STALL_QUANTILE = 0.9;

/** Waits of other moments may be so many times as long. */
const ROOM = 1.5;
/** Waits that are looked at after a bond was lost, before the next bid; more after each loss. */
const CALM = 4;
const LONGEST_CALM = 96;
const RATES = [300, 240, 180, 120, 60, 30, 20, 10, 5, 2];

export class Pace {
  readonly #options: PaceOptions;
  /** Waits before the newest loss say nothing any more. */
  #from = 0;
  #calm = 0;

  constructor(options: PaceOptions) {
    this.#options = options;
  }

  /** Wall ms that a transaction waits; undefined: nobody knows. */
  get waitMs(): number | undefined {
    const { waits, finalityMs } = this.#options;
    const recent = waits().slice(this.#from).slice(-RECENT);
    if (recent.length > 0) return quantile(recent, 0.5);
    return finalityMs && (finalityMs * BLOCKS_PER_PHASE) / WAITS_PER_WINDOW;
  }

  /** The shortest window, in wall ms, that both typical waits and recent stalls fit into. */
  get #neededMs(): number {
    const { waits, homes = 1 } = this.#options;
    const all = waits();
    const recent = all.slice(Math.max(this.#from, all.length - RECENT * homes));
    // With fewer waits the quantile is a single outlier, such as the first block after a start.
    const stallMs = recent.length < RECENT * homes ? 0 : quantile(recent, STALL_QUANTILE);
    return Math.max((this.waitMs ?? 0) * WAITS_PER_WINDOW, stallMs);
  }

  /** A rate at which bids could be opened with room to spare; `rate` is that of the window. */
  slower(rate: number): number {
    const room = this.#options.windowMs / (this.#neededMs * ROOM);
    return RATES.find((one) => one < rate && one <= rate * room) ?? 1;
  }

  /** A bid was opened too late although typical waits fitted: one such bond is enough. */
  lost(): void {
    this.#from = this.#options.waits().length;
    this.#calm = Math.min(LONGEST_CALM, Math.max(CALM, 2 * this.#calm));
  }

  /** Notes that the oldest `count` entries were removed from `waits`. */
  forget(count: number): void {
    this.#from = Math.max(0, this.#from - count);
  }

  /** A bid that is sealed now would probably be opened too late. */
  get isLate(): boolean {
    const { waits, windowMs, homes = 1 } = this.#options;
    return waits().length < this.#from + this.#calm * homes || this.#neededMs > windowMs;
  }
}

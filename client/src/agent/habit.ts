// How a home trades in a market of one mechanism. Each is a file of markets/ and a line of HABITS.
import type { MarketConfig } from '../../../core/src/markets.js';
import type { PhaseName } from '../../../state/src/boundary/schedule.js';
import type { PeriodWork } from './periodWork.js';
import type { HomeOptions } from './home.js';
import type { PeriodNews } from './news.js';
import type { Promised } from './promises.js';

export interface Habit {
  /** In which a home says what it would sell or buy. */
  readonly phase: PhaseName;
  /** What it says is opened later, or a bond is lost. */
  readonly isSealed?: boolean;
  /** The price of a bid is never conceded later, so the bid can carry flexible energy. */
  readonly keepsPrice?: boolean;
  /** It cannot be changed, only taken back. */
  readonly isSaidOnce?: boolean;
  /**
   * The bid is on the disk. Said once in each life of the program, with the same bytes, and anew
   * where its owner has changed it; 0 Wh: what was said is taken back.
   */
  readonly say: (work: PeriodWork, bid: Promised) => void;
  /** What time makes due later in that phase. */
  readonly go?: (work: PeriodWork, bid: Promised) => void;
  /** What the final state makes due. */
  readonly follow?: (work: PeriodWork, bid: Promised, news: PeriodNews) => void;
  /** Until when a traded period is looked at, chain ms; absent: until it is cleared. */
  readonly lastsMs?: (work: PeriodWork) => number;
  /** Until when what was said can be changed, chain ms; absent: until the phase ends. */
  readonly changesUntilMs?: (market: MarketConfig, period: bigint) => bigint;
  /** Whether the home has what it takes to trade there; absent: every home has. */
  readonly isOpenTo?: (home: HomeOptions) => boolean;
  /** Delivery periods between the one that comes next and the one that is traded. */
  readonly ahead?: (work: Pick<PeriodWork, 'market'>) => bigint;
}

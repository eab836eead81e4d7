// Boundary steps: their numbers, when one is due, and their shape. A step does one part and says
// whether more parts follow, and how much work it was (orders + readings + accounts touched,
// consensus 5a.2).
import type { ChainMs, PeriodIndex } from '../../../core/src/amount.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { Chain } from '../chain.js';
import type { Ledger } from '../ledger/ledger.js';
import type { PeriodKey } from '../schema.js';
import type { World } from '../world.js';

/** Numbers of the steps (consensus 5a.1a); of bidding round n it is that + 32 x (n - 1). */
export const STEPS = {
  settle: 1,
  pay: 2,
  markReading: 3,
  closeOrders: 4,
  markReveal: 5,
  clear: 6,
  adjust: 7,
  expire: 8,
  active: 13,
  correct: 16,
  receipt: 9,
  board: 10,
  signed: 11,
  close: 12,
  reviewed: 14,
  begun: 15,
  unwind: 17,
} as const;
export type StepName = keyof typeof STEPS;
const NAMES = new Map<number, StepName>(
  Object.entries(STEPS).map(([name, n]) => [n, name as StepName]),
);
const STEPS_OF_ROUND = 32;

export const stepNumber = (step: StepName, biddingRound: number): number =>
  STEPS[step] + STEPS_OF_ROUND * (biddingRound - 1);

/** Name and bidding round of a step number; undefined for 0, the cursor of genesis. */
export function stepOf(number: number): { step: StepName; biddingRound: number } | undefined {
  const step = NAMES.get(((number - 1) % STEPS_OF_ROUND) + 1);
  return step && { step, biddingRound: Math.floor((number - 1) / STEPS_OF_ROUND) + 1 };
}

export interface Due {
  readonly timeMs: ChainMs;
  readonly market: string;
  readonly period: PeriodIndex;
  readonly step: StepName;
  /** 1 where the step has none. */
  readonly biddingRound: number;
  readonly part: number;
}

export interface StepContext {
  readonly world: World;
  readonly chain: Chain;
  readonly ledger: Ledger;
  readonly due: Due;
  /** Time of the block that executes the step; in a retry, the time at which it would have run. */
  readonly timeMs: ChainMs;
  /** Time of the block, where the step is retried. Deadlines that the step sets count from it. */
  readonly retriedMs?: ChainMs;
  /** The period was parked during the phase before this step, so nobody could act in it. */
  readonly isExcused?: boolean;
}

export interface MarketStep extends StepContext {
  readonly market: MarketConfig;
}

export interface StepResult {
  readonly work: number;
  readonly unfinished: boolean;
}

/** The delivery period that a step is of. */
export const periodKey = ({ due }: Pick<StepContext, 'due'>): PeriodKey => ({
  market: due.market,
  period: due.period,
});

/** Lets a transaction correct a settled period with the functions of the step `correct`. */
export function createCorrectionStep(
  { world, chain, ledger, timeMs }: Pick<StepContext, 'world' | 'chain' | 'ledger' | 'timeMs'>,
  market: MarketConfig,
  period: PeriodIndex,
): MarketStep {
  const due: Due = { market: market.id, period, timeMs, step: 'correct', biddingRound: 1, part: 0 };
  return { world, chain, ledger, market, timeMs, due };
}

/** Accounts that one part of a long step touches. */
export const PART_ACCOUNTS = 512;

export const done = (work: number): StepResult => ({ work: Math.max(1, work), unfinished: false });

// Which time a proposer stamps (consensus 5.2): its clock, but not before parent + 1; and, holding
// a reveal for a window that closed a moment ago, the last millisecond of that window, so that no
// reveal is lost between two blocks.
import type { ChainMs, PeriodIndex } from '../../../core/src/amount.js';
import { findBiddingRound, isReveal, type Tx, type TxOf } from '../../../core/src/tx.js';
import { type Chain, marketOf } from '../chain.js';
import { periodTimes, windowOf } from './timing.js';
import { scheduleOf } from '../schedules.js';

export interface StampData {
  readonly chain: Chain;
  readonly parentMs: bigint;
  /** The proposer's chain clock. */
  readonly nowMs: bigint;
  /** Chain ms of the propose timeout. */
  readonly graceMs: bigint;
  readonly pending: Iterable<Tx>;
}

export function stampOf(data: StampData): ChainMs {
  const { parentMs, nowMs } = data;
  let stamp = nowMs > parentMs ? nowMs : parentMs + 1n;
  // Thousands of reveals share one window, which is looked up once for each run of them.
  let run: { readonly tx: Reveal; readonly last: ChainMs | undefined } | undefined;
  for (const tx of data.pending) {
    if (!isReveal(tx)) continue;
    if (run === undefined || !isSameWindow(run.tx, tx)) run = { tx, last: findMissedEnd(data, tx) };
    const last = limitToValidity(tx, run.last);
    if (last !== undefined && last < stamp) stamp = last;
  }
  return stamp as ChainMs;
}

/** The last moment for a reveal whose window closed after the parent, and a moment ago. */
export function missedReveal(data: Omit<StampData, 'pending'>, tx: Tx): ChainMs | undefined {
  return isReveal(tx) ? limitToValidity(tx, findMissedEnd(data, tx)) : undefined;
}

type Reveal = TxOf<'revealBid'> | TxOf<'revealFor'>;

const isSameWindow = (a: Reveal, b: Reveal): boolean =>
  a.body.period === b.body.period &&
  a.body.market === b.body.market &&
  findBiddingRound(a) === findBiddingRound(b);

const limitToValidity = (tx: Reveal, last: ChainMs | undefined): ChainMs | undefined =>
  last !== undefined && tx.validFrom <= last && last <= tx.validUntil ? last : undefined;

function findMissedEnd(
  { chain, parentMs, nowMs, graceMs }: Omit<StampData, 'pending'>,
  tx: Reveal,
): ChainMs | undefined {
  const market = marketOf(chain, tx.body.market);
  if (market === undefined) return undefined;
  const window = windowOf(market, tx.body.period, 'reveal', findBiddingRound(tx));
  if (window === undefined) return undefined;
  const last = (window.endMs - 1n) as ChainMs;
  const isMissed = parentMs < last && last < nowMs && nowMs - last <= graceMs;
  return isMissed ? last : undefined;
}

/**
 * Time of the next boundary of any market after `afterMs`, or undefined where there is no market.
 */
export function nextBoundaryMs(chain: Chain, afterMs: bigint): bigint | undefined {
  let next: bigint | undefined;
  for (const market of chain.markets) {
    const around = afterMs / market.periodMs;
    for (let period = around - 1n; period <= around + 2n; period++) {
      const { markReading, settle } = periodTimes(market, period as PeriodIndex);
      const times = scheduleOf(market, period as PeriodIndex).steps.map(({ timeMs }) => timeMs);
      for (const time of [...times, markReading, settle])
        if (time > afterMs && (next === undefined || time < next)) next = time;
    }
  }
  return next;
}

// A bid or an order as it is said to the chain, and said anew where its owner changes it: a later
// one takes the place of an earlier one, or that is cancelled first (settlement 2.2, 2.5).
import type { MarketConfig } from '../../../../core/src/markets.js';
import type { PhaseName } from '../../../../state/src/boundary/schedule.js';
import { tradesAtOnce } from '../../../../state/src/markets/openBook/schedule.js';
import type { Bid } from '../bid.js';
import { type PeriodWork, idOf } from '../periodWork.js';
import type { Habit } from '../habit.js';
import type { Kind } from '../outbox.js';
import type { Promised } from '../promises.js';
import type { Draft } from '../wallet.js';

export interface Saying {
  readonly kind: Kind;
  readonly phase: PhaseName;
  /** `version`: how often its owner has changed it. */
  readonly txOf: (work: PeriodWork, bid: Bid, version: number) => Omit<Draft, 'name'>;
  /** Whether the chain puts a later one in the place of an earlier one by itself. */
  readonly replaces: (market: MarketConfig, before: Bid, now: Bid) => boolean;
}

/** The first has the name that it has had in every release: its bytes stay the same. */
export const versionName = (version: number): string => (version === 0 ? '' : String(version));

export const saying = ({ kind, phase, txOf, replaces }: Saying): Pick<Habit, 'phase' | 'say'> => ({
  phase,
  say(work, bid) {
    const { earlier = [], energyWh } = bid;
    const within = work.window(phase);
    const last = earlier.findLastIndex((one) => one.energyWh > 0n);
    const before = earlier[last];
    const isReplaced = before && energyWh > 0n && replaces(work.market, before, bid);
    let after: string | undefined;
    if (before !== undefined && !isReplaced) {
      const said = { ...txOf(work, before, last), name: versionName(last) };
      const cancelled = cancel(work, phase, work.sign(said).id);
      // Where orders trade as they come, what was traded cannot be cancelled any more.
      if (!tradesAtOnce(work.market)) after = cancelled;
    }
    if (energyWh === 0n) return;
    const tx = { name: versionName(earlier.length), ...txOf(work, bid, earlier.length) };
    work.send({ kind, tx, within, after });
  },
});

/** Id of the cancellation. */
export function cancel(work: PeriodWork, phase: PhaseName, order: string): string | undefined {
  const { market, period } = work;
  const body = { market: market.id, period, order: idOf(order) };
  const tx = { kind: 'cancel' as const, body, name: order };
  return work.send({ kind: 'cancel', tx, within: work.window(phase) })?.id;
}

/** What was said last, and all before it. */
export const versionsOf = (bid: Promised): readonly Bid[] => [...(bid.earlier ?? []), bid];

// What a home will have over and what it will need, by its forecast, and how much of both is
// promised to neighbours, stands in a market, or is still free.
import type { MyPeriod } from '../../../../client/src/my/my.js';
import type { Stake } from './stakes.js';

/** Wh */
export interface Parts {
  /** By contract with neighbours. */
  readonly promised: number;
  /** Of orders that stand. */
  readonly open: number;
  /** Of the rest the forecast, which may be wrong. */
  readonly free: number;
}

export interface Standing {
  readonly over: Parts;
  readonly needed: Parts;
  /** End of what is known ahead, chain ms; undefined: nothing is. */
  readonly untilMs: number | undefined;
}

export const sumOfParts = ({ promised, open, free }: Parts): number => promised + open + free;

const whOf = (stakes: readonly Stake[]): number => stakes.reduce((sum, { wh }) => sum + wh, 0);

interface Side {
  readonly stakes: readonly Stake[];
  readonly planned: readonly MyPeriod[];
  readonly likely: 'exportWh' | 'importWh';
}

/** More may be promised than the forecast has: then nothing is free. */
const partsOf = ({ stakes, planned, likely }: Side): Parts => ({
  promised: whOf(stakes.filter(({ is }) => is === 'promised')),
  open: whOf(stakes.filter(({ is }) => is === 'open')),
  free: planned.reduce((sum, period) => {
    const taken = whOf(stakes.filter(({ startMs }) => startMs === Number(period.start)));
    return sum + Math.max(0, Number(period[likely]) - taken);
  }, 0),
});

/** `periods`: single ones; of them those that have not begun count. */
export function standingOf(
  periods: readonly MyPeriod[],
  stakes: readonly Stake[],
  periodMs: number,
): Standing {
  const planned = periods.filter(({ state }) => state === 'planned');
  const last = planned.at(-1);
  const of = (side: Stake['side']) => stakes.filter((stake) => stake.side === side);
  return {
    over: partsOf({ planned, stakes: of('sell'), likely: 'exportWh' }),
    needed: partsOf({ planned, stakes: of('buy'), likely: 'importWh' }),
    untilMs: last && Number(last.start) + periodMs,
  };
}

// How many periods are confirmed, and who was drawn, for RPC methods, metrics and homes.
import { isConfirmed } from '../../../core/src/countersigning.js';
import type { World } from '../world.js';
import { CONFIRMED_DAYS, COUNTERSIGNING, ROSTERS, TALLIES, TALLY_NUMBERS } from './tables.js';

export interface PeriodCounts {
  readonly settled: number;
  readonly confirmed: number;
}

/** Both days count. */
export function countConfirmed(
  world: Pick<World, 'get'>,
  firstDay: bigint,
  lastDay: bigint,
): PeriodCounts {
  const sum = { settled: 0, confirmed: 0 };
  for (let day = firstDay < 0n ? 0n : firstDay; day <= lastDay; day++) {
    const counts = world.get(CONFIRMED_DAYS, day);
    sum.settled += counts?.settled ?? 0;
    sum.confirmed += counts?.confirmed ?? 0;
  }
  return sum;
}

/** The newest settled periods, newest first. */
export function listDraws(world: Pick<World, 'get'>, most: number) {
  const next = world.get(COUNTERSIGNING, '')?.tallies ?? 0n;
  const numbers = Array.from({ length: most }, (_, i) => next - 1n - BigInt(i));
  return numbers.flatMap((number) => {
    const key = number < 0n ? undefined : world.get(TALLY_NUMBERS, number);
    const tally = key && world.get(TALLIES, key);
    if (key === undefined || tally === undefined) return [];
    const candidates = (tally.roster && world.get(ROSTERS, tally.roster.number))?.candidates ?? [];
    const verifiers = tally.verifiers.flatMap((index) => {
      const [hasSigned, hasReviewed] = [
        tally.signed.includes(index),
        tally.reviewed.includes(index),
      ];
      const candidate = candidates[index];
      return candidate ? [{ hasSigned, hasReviewed, ...candidate }] : [];
    });
    return [{ number, isConfirmed: isConfirmed(tally), verifiers, ...key }];
  });
}

// Who gets the bookkeeping right (market-reputation 1.14).
import type { WattHour } from '../../../core/src/amount.js';

/** Least metered energy of a quarter, so that an idle node does not win by emitting nothing. */
const MIN_ENERGY_WH = 1_000_000n;

export interface Candidate {
  /** g CO2 of the quarter. */
  readonly emissionG: bigint;
  readonly meteredWh: WattHour;
  readonly votes: number;
  /** Ppm. */
  readonly reputation: bigint;
  /** Status normal. */
  readonly normal: boolean;
}

/** Indices of the elected, best first. Candidates come in the order of their ids. */
export function electionOf(
  candidates: readonly Candidate[],
  seats: number,
  minEnergyWh: bigint = MIN_ENERGY_WH,
): readonly number[] {
  const at = (index: number): Candidate => candidates[index] as Candidate;
  return candidates
    .map((_, index) => index)
    .filter((index) => at(index).normal && at(index).meteredWh >= minEnergyWh)
    .sort((i, j) => {
      const [a, b] = [at(i), at(j)];
      if (a.emissionG !== b.emissionG) return a.emissionG < b.emissionG ? -1 : 1;
      if (a.votes !== b.votes) return b.votes - a.votes;
      if (a.reputation !== b.reputation) return a.reputation > b.reputation ? -1 : 1;
      return i - j;
    })
    .slice(0, seats);
}
